// The element <fault-line> of packages/npm, beside the page in dist/.

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { moduleScript } from "../../packages/npm/scripts.mjs";
import { temporaryFolder } from "./engines/programs.mjs";
import { DIST, openMonitoredPage, serveFolders, slowTest } from "./harness.mjs";
import { ROOT, blocks, read } from "./manual-pages.mjs";
import { browser } from "./shared-browser.mjs";
import { holdTimers } from "./timing.mjs";

const STORY = read("examples/story.toml");
/** The host's own policy must not be in the way. */
const POLICY = "default-src 'self'; img-src data:; script-src 'self' 'unsafe-eval'";

/** Opens a page with this body and these files. Its `heard` has the events of the elements. */
async function open(t, body, { files = {}, ...options } = {}) {
  const folder = await temporaryFolder({ push: (cleanUp) => t.after(cleanUp) });
  const html = `<!doctype html><html lang="en"><title>A course</title>
    <meta http-equiv="Content-Security-Policy" content="${POLICY}"><link rel="icon" href="data:,">
    <script type="module" src="/lab/fault-line.js"></script>${body}`;
  for (const [name, content] of Object.entries({ "index.html": html, ...files })) {
    await writeFile(join(folder, name), content);
  }
  const folders = { "/lab/": DIST, "/examples/": `${ROOT}examples`, "/": folder };
  const site = await serveFolders(t, folders);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
  page.setDefaultTimeout(60_000);
  await page.route("**/fault-line.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: moduleScript() }));
  await page.addInitScript(() => {
    globalThis.heard = {};
    for (const type of ["ready", "event", "size", "key", "answer", "progress", "error"]) {
      addEventListener(`faultline-${type}`, ({ target, detail }) =>
        (globalThis.heard[type] ??= []).push({ ...detail, target: target.id }));
    }
  });
  await page.goto(site);
  const hear = async (type) =>
    (await page.waitForFunction((type) => globalThis.heard[type], type)).jsonValue();
  return { page, pageErrors, hear, lab: page.locator("fault-line").first() };
}

test("two elements show their own runs, and each obeys its own methods", async (t) => {
  const { page, pageErrors, hear, lab } = await open(t, `
    <fault-line id="a" story="raft/leader-cut-off" autoplay="0" label="Raft">Fallback</fault-line>
    <fault-line id="b" link="https://example.org/?controls=none&theme=dark#p=paxos"
      autoplay="0" theme="light"></fault-line>`);
  const { states, link, refusal, missing } = await page.evaluate(async () => {
    const [a, b] = document.querySelectorAll("fault-line");
    // Before the frames are ready.
    await Promise.all([a.seek({ timeUs: 480_000 }), b.seek({ timeUs: 1_000 }), b.setSpeed()]);
    const refusal = await a.setSpeed(-1).catch((error) => [error.name, error.code]);
    const missing = (await a.hello()).features.filter((type) => typeof a[type] !== "function");
    const states = await Promise.all([a.getState(), b.getState()]);
    return { states, link: await a.getLink(), refusal, missing };
  });
  assert.deepEqual(states.map((it) => [it.protocol, it.timeUs]), [["raft", 480e3], ["paxos", 1e3]]);
  assert.match(link, /^s1=/);
  assert.deepEqual(refusal, ["FaultLineError", "command"]);
  assert.deepEqual(missing, [], "every message of the frame has a method");
  assert.equal((await hear("event")).find((it) => it.kind === "leads").target, "a");
  assert.match(await page.locator("#b iframe").getAttribute("src"),
    /^http:\/\/127.*\/lab\/index.html\?controls=none&theme=light&embed=1&autoplay=0#p=paxos$/);
  assert.equal(await lab.locator("iframe").getAttribute("title"), "Raft");
  assert.equal(await lab.evaluate((it) => it.innerText), "", "the fallback is not shown");
  const { height } = (await hear("size")).find((it) => it.target === "a");
  assert.equal((await lab.boundingBox()).height, height);
  await lab.evaluate((it) => { it.style.height = "333px"; });
  assert.equal((await lab.locator("iframe").boundingBox()).height, 333);
  assert.deepEqual(pageErrors, []);
});

slowTest("it can be changed, moved and removed, and no promise is left waiting", async (t) => {
  const { lab, pageErrors } = await open(t, `<fault-line autoplay="0"></fault-line><p></p>`);
  const { first, ...seen } = await lab.evaluate(async (lab) => {
    const outcome = () => lab.getState().then((it) => [it.protocol, it.timeUs], (it) => it.code);
    const seen = { replaced: outcome() };
    lab.setAttribute("story", "paxos");
    seen.first = await outcome();
    await lab.seek({ timeUs: 1_000 });
    seen.replaced = await seen.replaced;
    lab.setAttribute("label", "Paxos");
    document.body.moveBefore(lab, null);
    seen.kept = await outcome();
    document.querySelector("p").append(lab);
    seen.anew = await outcome();
    const waiting = outcome();
    lab.remove();
    return { ...seen, waiting: await waiting, removed: await outcome() };
  });
  assert.notDeepEqual(first, seen.kept);
  assert.deepEqual(seen, {
    replaced: "closed", kept: ["paxos", 1_000], anew: first,
    waiting: "closed", removed: "closed",
  });
  assert.deepEqual(pageErrors, []);
});

slowTest("a file opens however it was saved, and its answers reach the page", async (t) => {
  const windows = Buffer.from(`\ufeff${STORY.replaceAll("\n", "\r\n")}`, "utf16le");
  const files = { "little.toml": windows, "big.toml": Buffer.from(windows).swap16() };
  const { page, lab, hear, pageErrors } = await open(t, `
    <fault-line src="little.toml" t="225"></fault-line><fault-line src="big.toml"></fault-line>`,
  { files });
  const states = await page.evaluate(() =>
    Promise.all([...document.querySelectorAll("fault-line")].map((it) => it.getState())));
  assert.deepEqual(states.map((it) => [it.title, it.timeUs]),
    [["A write behind a partition", 225_000], ["A write behind a partition", 0]]);
  await lab.frameLocator("iframe").getByRole("button", { name: "No", exact: true }).click();
  const [{ step, chosen, correct }] = await hear("answer");
  assert.deepEqual([step, chosen, correct], [2, 2, true]);
  assert.equal((await lab.evaluate((it) => it.getResults())).score, 1);
  assert.deepEqual(pageErrors, []);
});

slowTest("a frame without an origin answers although it is far below, or not shown", async (t) => {
  const { page, pageErrors } = await open(t, `${"<br>".repeat(400)}
    <fault-line sandbox="allow-scripts" src="examples/story.toml"></fault-line>
    <fault-line sandbox="allow-scripts" story="paxos" hidden></fault-line>`);
  await page.evaluate(() => void Promise.all([...document.querySelectorAll("fault-line")]
    .map((it) => it.getState())).then((states) => { globalThis.states = states; }));
  const states = await (await page.waitForFunction(() => globalThis.states)).jsonValue();
  assert.deepEqual(states.map((it) => it.protocol), ["raft", "paxos"]);
  assert.deepEqual(pageErrors, []);
});

test("a course file opens, and tells its progress", async (t) => {
  const { hear, pageErrors } = await open(t, `<fault-line src="examples/course.toml">`);
  const [{ done, count }] = await hear("progress");
  assert.ok(done === 0 && count > 1, `${done} of ${count}`);
  assert.deepEqual(pageErrors, []);
});

slowTest("what cannot be shown leaves the fallback and the cause", async (t) => {
  const files = { "huge.toml": "#".repeat(3_000_000), "wrong.toml": "<b>no</b>", "other.html": "" };
  const prepare = holdTimers(20_000);
  const { page, lab } = await open(t, "<fault-line>In words</fault-line>", { files, prepare });
  const failure = (name, value) => lab.evaluate((lab, [name, value]) => {
    lab.removeAttribute("src");
    lab.setAttribute(name, value);
    const outcome = lab.play().catch((error) => `${error.code}: ${error.message}`);
    // Only another page is silent for good.
    const frame = value === "other.html" && lab.shadowRoot.querySelector("iframe");
    if (frame) frame.addEventListener("load", () => globalThis.fireHeldTimers());
    return outcome;
  }, [name, value]);
  for (const [name, value, cause] of [
    ["src", "missing.toml", /^file: missing.toml cannot be read: its server answers 404/],
    ["src", "huge.toml", /^file: .*larger than a scenario may be/],
    ["src", "wrong.toml", /^scenario: /],
    ["site", "other.html", /^site: Faultline does not answer at \/other.html/],
    ["site", "javascript:void 0", /^site: .*is not the address of a folder or a page/],
  ]) {
    const told = await failure(name, value);
    assert.match(told, cause);
    assert.ok(await page.getByText("In words").isVisible(), value);
    assert.equal(await lab.locator("iframe").isVisible(), false);
    assert.ok(told.endsWith(await lab.locator("[part=error]").textContent()));
  }
  await lab.evaluate((it) => it.setAttribute("site", "lab"));
  assert.equal((await lab.evaluate((it) => it.getState())).protocol, "raft");
  assert.equal(await lab.evaluate((it) => it.innerText), "");
});

test("the element's manual has a page and a script that work", async (t) => {
  const [[html], [script]] = ["html", "js"].map((it) => blocks("packages/npm/README.md", it));
  const { page, pageErrors } = await open(t, html.replace("/faultline/", "/lab/"));
  const logged = page.waitForEvent("console", (it) => it.text() === "1 leader");
  await Promise.all([logged, page.evaluate(`(async () => { ${script} })()`)]);
  assert.deepEqual(pageErrors, []);
});

test("its module needs no document, and its types and its manual name all its methods",
  async () => {
    const module = await import(`data:text/javascript,${encodeURIComponent(moduleScript())}`);
    assert.deepEqual(Object.keys(module), ["FaultLineElement", "FaultLineError"]);
    const { prototype, observedAttributes } = module.FaultLineElement;
    const methods = Object.getOwnPropertyNames(prototype)
      .filter((name) => !/^(constructor|focus|.*Callback)$/.test(name));
    const [types, manual] = ["types.d.ts", "README.md"].map((it) => read(`packages/npm/${it}`));
    assert.ok(methods.length > 10);
    assert.deepEqual(methods.filter((name) => !types.includes(`  ${name}(`)), []);
    assert.deepEqual(methods.filter((name) => !manual.includes(`\`${name}(`)), []);
    assert.deepEqual(observedAttributes.filter((name) => !manual.includes(`\`${name}\``)), []);
    const events = (text) => [...new Set(text.match(/(?<=^(\| `| {2}"))faultline-\w+/gm))];
    assert.deepEqual(events(manual), events(types));
  });
