// One short journey in Chromium, Firefox and WebKit. A browser that does not know a style raises no
// error, so the journey also measures styles and rectangles.

import assert from "node:assert/strict";
import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { classicScript } from "../../packages/npm/scripts.mjs";
import { temporaryFolder } from "./engines/programs.mjs";
import { ENGINES, Tab, serveWatchedPage } from "./engines/tab.mjs";
import { DIST, launch, listenFarAway, serveHost, servePage, slowTest } from "./harness.mjs";
import { LAB_PANELS, PageUser } from "./page-object.mjs";

const UNDERLINE = ["text-decoration-line", "text-decoration-style"];

const overlap = (a, b) =>
  a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 1 && b.top < a.bottom - 1;

/** Runs in the page: what a screen reader is told of the nodes and of the moment. */
const moment = () => [".node-button", ".sentence", ".clock"]
  .flatMap((selector) => [...document.querySelectorAll(selector)])
  .map((it) => it.getAttribute("aria-label") ?? it.textContent);

const nodeLabels = () =>
  [...document.querySelectorAll(".node-button")].map((it) => it.getAttribute("aria-label"));

async function goToTheQuestion(tab) {
  await tab.until(() => {
    const isAsked = document.querySelector(".current .answer:enabled") !== null;
    if (!isAsked) document.querySelector(".story-continue[data-state=ready]")?.click();
    return isAsked;
  });
}

async function followsAStory({ tab, site }) {
  await tab.goto(`${site}?speed=1&motion=full&theme=light#p=raft&scene=leader-cut-off`);
  await tab.waitFor(".story-continue");
  assert.deepEqual(await tab.style("body", "background-color"), ["rgb(255, 255, 255)"]);
  const [story, stage] = [await tab.box(".story"), await tab.box(".stage")];
  assert.ok(stage.width > 600 && stage.height > 400 && !overlap(story, stage));
  const nodes = await tab.evaluate(() => [...document.querySelectorAll(".node-button")]
    .map((it) => it.getBoundingClientRect().toJSON()));
  assert.ok(nodes.length >= 5 && nodes.every((node) => node.width > 20 && overlap(node, stage)));
  assert.deepEqual(await tab.style(".word", ...UNDERLINE), ["underline", "dotted"]);
  await goToTheQuestion(tab);
  await tab.click(".current .answer");
  await tab.until(() =>
    /Right: |The answer is /.test(document.querySelector(".current").innerText));
  await tab.screenshot("story");
}

async function crashesANodeAndAsksWhy({ tab, site }) {
  await tab.goto(`${site}?autoplay=0&theme=dark${LAB_PANELS}#p=raft&scene=first-leader&t=439800`);
  await tab.click(".tool", "Crash");
  await tab.click(".node-button[data-node=n2]");
  await tab.until(() =>
    /crashed/.test(document.querySelector("[data-node=n2]").getAttribute("aria-label")));
  await tab.click("button", "One step forward");
  assert.deepEqual(await tab.style(".explain-button", "color"), ["rgb(179, 155, 255)"]);
  await tab.click(".sentence-bar .explain-button");
  await tab.waitFor(".why-diagram text");
  await tab.screenshot("why");
  assert.deepEqual(await tab.style("body", "background-color"), ["rgb(13, 19, 38)"]);
  const inks = await tab.evaluate(() => [...document.querySelectorAll(".picture [fill^=var]")]
    .map((shape) => getComputedStyle(shape).fill));
  assert.ok(new Set(inks).size > 2 && !inks.includes("rgb(0, 0, 0)"), `${[...new Set(inks)]}`);
}

async function leavesWhileAFileArrives({ tab, site }) {
  await tab.goto(`${site}?autoplay=0`);
  await tab.waitFor(".node-button");
  await tab.evaluate(() => {
    const read = ReadableStreamDefaultReader.prototype.read;
    ReadableStreamDefaultReader.prototype.read = async function () {
      const part = await read.call(this);
      globalThis.hasBegun ||= part.value?.every((byte) => byte === "x".charCodeAt(0));
      return part;
    };
    globalThis.faultlineLoader.read("endless").catch(() => {});
  });
  await tab.until(() => globalThis.hasBegun);
  await tab.goto(`${site}?autoplay=0`);
}

async function leavesWhileTheProgramArrives({ tab, site, t }) {
  const slowSite = await listenFarAway(t, async (request, response) => {
    const answer = await fetch(new URL(request.url.replace(/^\/$/, ""), site));
    const body = Buffer.from(await answer.arrayBuffer());
    response.writeHead(answer.status, { "Content-Type": answer.headers.get("Content-Type") });
    if (request.url.includes(".wasm")) response.write(body.subarray(0, body.length >> 1));
    else response.end(body);
  });
  // A compiler that is left waiting keeps one of the browser's few threads each time.
  for (let visit = 0; visit < 2; visit += 1) {
    await tab.goto(slowSite);
    await tab.until(() => document.querySelector("progress").value > 0.3);
    await tab.goto(`${site}?autoplay=0`);
    await tab.waitFor(".node-button");
  }
}

async function opensASharedLink({ tab, site, shared }) {
  await tab.goto(`${site}?autoplay=0&panels=sentence#${shared.fragment}`);
  await tab.waitFor(".sentence", shared.moment.at(-2));
  // The clock is written in the first frame, which may come after the sentence.
  await tab.waitFor(".clock", shared.moment.at(-1));
  await tab.waitFor(".node-button");
  assert.deepEqual(await tab.evaluate(moment), shared.moment);
  // A link has a digest of its events, and the page would say that they differ.
  assert.equal(await tab.evaluate(() => document.querySelector(".banner")?.innerText ?? ""), "");
}

async function runsASharedProgram({ tab, site, shared }) {
  await tab.goto(`${site}?autoplay=0#${shared.program.fragment}`);
  await tab.waitFor("h2, h3", "Wrong in this run");
  await tab.until(() => [...document.querySelectorAll(".code-panel *")]
    .some((it) => it.shadowRoot?.textContent.includes("node.")));
  await tab.waitFor(".node-button");
  assert.deepEqual(await tab.evaluate(nodeLabels), shared.program.nodes);
  await tab.screenshot("program");
}

async function readsAConcept({ tab, site }) {
  await tab.goto(`${site}?autoplay=0#c=raft&graph`);
  await tab.waitFor("h1", "Raft");
  await tab.screenshot("concept-graph");
  assert.ok(!overlap(await tab.box(".concept-text"), await tab.box(".concept-graph")));
  await tab.goto(`${site}?autoplay=0&lang=en#c=raft&run`);
  await tab.waitFor(".opening");
  await tab.waitFor(".node-button");
  await tab.screenshot("concept");
  assert.ok(!overlap(await tab.box(".concept-text"), await tab.box(".stage")));
}

async function playsASwarm({ tab, site }) {
  await tab.goto(`${site}?autoplay=0&panels=inspector,sentence#p=rumour&scene=a-million`);
  await tab.waitFor("canvas", "Cycle 0");
  await tab.click("button", "One slice forward");
  await tab.waitFor("canvas", "Cycle 1");
  await tab.screenshot("swarm");
  const cells = await tab.box(".cells");
  assert.ok(cells.height > 300, `the cells are ${cells.height} pixels high`);
  for (const other of [".legend", ".curve"]) {
    assert.ok(!overlap(cells, await tab.box(other)), `the cells cover ${other}`);
  }
  const [chart, stage] = [await tab.box(".curve"), await tab.box(".stage-area")];
  assert.ok(chart.height > 60 && chart.bottom <= stage.bottom, `the chart ends at ${chart.bottom}`);
  await tab.click(".tab", "Setup");
  await tab.waitFor(".tab-panel input[type=number]");
  const hidden = await tab.evaluate(() => [...document.querySelectorAll("input[type=number]")]
    .filter((it) => it.scrollWidth > it.clientWidth).map((it) => it.value));
  assert.deepEqual(hidden, [], "no digit of a setting is cut off");
  const [colour] = await tab.style(".legend .swatch", "color");
  assert.match(colour, /^rgb\((228, 232, 243|34, 44, 82)\)$/);
}

async function obeysItsHost({ tab, t }, page, sandbox) {
  await tab.goto(await serveHost(t, `<!doctype html><title>A course</title><script>
    var heard = []; addEventListener("message", ({ data }) => heard.push(data));
    </script><iframe sandbox="${sandbox}" width="660" height="560"
    src="${page}?embed=1&autoplay=0"></iframe>`));
  const hear = (type) => tab.until((type) => globalThis.heard.find((it) => it.type === type), type);
  await hear("ready");
  await tab.evaluate((messages) => {
    for (const it of messages) frames[0].postMessage({ app: "faultline", v: 1, ...it }, "*");
  }, [
    { type: "load", link: "p=paxos" }, { type: "seek", timeUs: 20_000 }, { type: "getState" },
  ]);
  const { protocol, timeUs, nodes } = await hear("state");
  assert.deepEqual([protocol, timeUs, nodes.length > 2], ["paxos", 20_000, true]);
}

async function opensFromDisk({ tab, t }) {
  await tab.goto(`${pathToFileURL(join(DIST, "faultline.html"))}?speed=1#p=paxos`);
  await tab.waitFor("h1", "Paxos");
  await tab.click(".story-continue");
  const folder = await temporaryFolder({ push: (cleanUp) => t.after(cleanUp) });
  await copyFile(join(DIST, "faultline.html"), join(folder, "faultline.html"));
  await writeFile(join(folder, "fault-line.classic.js"), classicScript());
  await writeFile(join(folder, "host.html"), `<!doctype html><meta charset="utf-8">
    <script src="fault-line.classic.js"></script><fault-line story="paxos"></fault-line><script>
    document.querySelector("fault-line").getState().then((it) => { window.state = it; })</script>`);
  await tab.goto(pathToFileURL(join(folder, "host.html")).href);
  assert.equal((await tab.until(() => globalThis.state)).protocol, "paxos");
  assert.ok((await tab.box("fault-line")).height >= 300);
}

async function fitsFrames({ tab, site, t }) {
  await tab.goto(await serveHost(t, `<!doctype html><title>A course</title>
    <iframe style="border: 0" width="640" height="560"
    src="${site}?embed=1&speed=1#p=raft&scene=leader-cut-off"></iframe>`));
  await tab.enterFrame(0);
  // Then Heal is among the tools.
  await goToTheQuestion(tab);
  // Columns of text, a wide one, and phones that are held sideways.
  for (const size of [[640, 560], [700, 560], [801, 560], [812, 351], [635, 337]]) {
    await tab.enterFrame(null);
    await tab.evaluate(([width, height]) =>
      void Object.assign(document.querySelector("iframe"), { width, height }), size);
    await tab.enterFrame(0);
    await tab.until((width) => innerWidth === width, size[0]);
    await tab.waitFor(".tool.heal");
    await tab.waitFor(".answer");
    const [tools, steps] = [await tab.box(".tools"), await tab.box(".story-steps")];
    if (size[1] > 440) {
      const title = await tab.box(".story-head h2");
      assert.ok(title.width > 120 && !overlap(title, tools), `the title in ${size}`);
    }
    assert.ok(tools.left >= 0 && !overlap(tools, steps), `the tools in ${size}`);
    const answers = await tab.box(".answers");
    assert.ok(answers.bottom <= steps.bottom + 1, `the answers in ${size}: ${answers.bottom}`);
    assert.ok(steps.bottom <= size[1] + 1, `the story in ${size}`);
    await tab.screenshot(`frame-${size[0]}`);
  }
}

const STAGES = {
  "a story plays to its question, which is answered": followsAStory,
  "a node is crashed, and Why? tells the cause": crashesANodeAndAsksWhy,
  "leaving the page while a file arrives is no error": leavesWhileAFileArrives,
  "nor is leaving it while the program arrives": leavesWhileTheProgramArrives,
  "a link that Chromium has shared gives the same run": opensASharedLink,
  "so does one with a program, whose fault is found again": runsASharedProgram,
  "a concept has its text beside its run": readsAConcept,
  "a million nodes leave their chart in sight": playsASwarm,
  "a sandboxed frame loads another protocol for its host": (journey) =>
    obeysItsHost(journey, journey.site, "allow-scripts allow-same-origin"),
  // There WebKit lets the site fetch nothing: its policy's 'self' matches no address.
  "so does the single file in a frame without an origin": (journey) =>
    obeysItsHost(journey, new URL("faultline.html", journey.site), "allow-scripts"),
  "the single file runs from disk, also in the element": opensFromDisk,
  "title, tools and question fit into frames": fitsFrames,
};

/** Finds a run in which the starting code fails, and returns its link and what its nodes show. */
async function shareProgram(t, browser, site) {
  const user = await PageUser.open(t, browser, site, { story: true, fragment: "p=code" });
  await user.press("Find a run that breaks it");
  await user.scope.getByRole("heading", { name: "Wrong in this run" }).waitFor({ timeout: 60_000 });
  await user.waitUntilStill();
  const link = await user.link({ atThisMoment: true });
  return { fragment: link.split("#")[1], nodes: await user.page.evaluate(nodeLabels) };
}

/** Changes a run of Paxos in Chromium, and returns its link and what it shows. */
async function share(t) {
  const site = await servePage(t);
  const browser = await launch();
  try {
    const fragment = "p=paxos&scene=none&seed=7";
    const query = "autoplay=0&panels=sentence";
    const user = await PageUser.open(t, browser, site, { query, fragment });
    const [first, second] = await user.nodes();
    await user.actOnNode(second.name, "Crash");
    await user.actOnNode(first.name, "Request");
    for (let step = 0; step < 6; step += 1) await user.press("One step forward");
    await user.waitUntilStill();
    const link = await user.link({ atThisMoment: true });
    const shown = await user.page.evaluate(moment);
    const program = await shareProgram(t, browser, site);
    return { fragment: link.split("#")[1], moment: shown, program };
  } finally {
    await browser.close();
  }
}

let shared;
for (const [engine, { skip }] of Object.entries(ENGINES)) {
  slowTest(`a journey in ${engine}`, { skip }, async (t) => {
    const site = await serveWatchedPage(t);
    shared ??= await share(t);
    const tab = await Tab.open(engine);
    t.after(() => tab.close());
    for (const [name, stage] of Object.entries(STAGES)) {
      await t.test(`${engine}: ${name}`, async (t) => {
        await stage({ tab, site, shared, t });
        assert.deepEqual(await tab.takeErrors(), []);
      });
    }
    await t.test(`${engine}: an error would have been noticed`, async () => {
      await tab.goto(site);
      await tab.evaluate(() => void setTimeout(() => {
        console.error("on purpose");
        globalThis.hasComplained = true;
      }));
      await tab.until(() => globalThis.hasComplained);
      assert.match((await tab.takeErrors()).join(), /on purpose/);
    });
  });
}
