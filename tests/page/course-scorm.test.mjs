// A course as a SCORM package, in a platform whose run-time is the independent scorm-again.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { extname } from "node:path";
import { test } from "node:test";
import { inflateRawSync } from "node:zlib";
import {
  GOAL_COURSE, OWN_STORY, answerInTour, answerOwnStory, answerProblem, bar, button, download, drop,
  heading, link, reachGoal, readTourUntil, rewritten, solveOwnStory, visit,
} from "./course-user.mjs";
import { CONTENT_TYPES, listen, servePage, slowTest } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

const COURSE = { title: "Week 3 <&>", items: [{ concept: "raft" }, { scenario: OWN_STORY }] };
const RUN_TIME = new URL("node_modules/scorm-again/dist/scorm12.min.js", import.meta.url);
/** The platform: it starts the package two frames below its `API`, with the data in its address. */
const PLATFORM = `<!doctype html><link rel="icon" href="data:,"><script src="run-time.js"></script>
<script>
  window.API = new Scorm12API({ logLevel: 5 });
  API.loadFromJSON(JSON.parse(decodeURIComponent(location.hash.slice(1))));
  window.calls = [];
  for (const name of ["LMSInitialize", "LMSGetValue", "LMSSetValue", "LMSCommit", "LMSFinish"]) {
    const original = API[name].bind(API);
    API[name] = (...given) => {
      const answer = original(...given);
      calls.push({ name, given, error: API.LMSGetLastError() });
      return answer;
    };
  }
</script><iframe style="width:1260px;height:780px" srcdoc="<body style='margin:0'>
<iframe src='package/index.html' style='width:1250px;height:760px;border:0'></iframe>"></iframe>`;

/** The files of the package, by their names. */
let files;

function unzip(zip) {
  const found = new Map();
  const end = zip.lastIndexOf("PK\x05\x06");
  for (let at = zip.readUInt32LE(end + 16); at < end;) {
    const [name, extra, comment] = [28, 30, 32].map((field) => zip.readUInt16LE(at + field));
    const header = zip.readUInt32LE(at + 42);
    const start = header + 30 + zip.readUInt16LE(header + 26) + zip.readUInt16LE(header + 28);
    const packed = zip.subarray(start, start + zip.readUInt32LE(at + 20));
    found.set(zip.toString("utf8", at + 46, at + 46 + name), inflateRawSync(packed));
    at += 46 + name + extra + comment;
  }
  return found;
}

/**
 * Saves a package in the page, as a teacher does.
 * @param {import("node:test").TestContext} t
 * @param {object} course
 */
async function savePackage(t, course) {
  const site = await servePage(t);
  const { page } = await visit(t, browser, site, "courses");
  await heading(page, "Courses").waitFor();
  await drop(page, { "course.json": JSON.stringify(course) }, ".course-page");
  await link(page, "Share").click();
  return unzip((await download(page, "SCORM package")).buffer);
}

/** Serves the platform with these files of a package, or else with those of `COURSE`. */
async function servePlatform(t, given) {
  const served = given ?? (files ??= await savePackage(t, COURSE));
  const own = { "/": PLATFORM, "/run-time.js": readFileSync(RUN_TIME) };
  return listen(t, ({ url }, response) => {
    const body = own[url] ?? served.get(url.replace("/package/", ""));
    response.setHeader("Content-Type", CONTENT_TYPES[extname(url) || ".html"] ?? "text/plain");
    response.writeHead(body ? 200 : 404).end(body);
  });
}

const hashOf = (cmi) => encodeURIComponent(JSON.stringify(cmi));
const launcherOf = (page) => page.frameLocator("iframe").frameLocator("iframe");
const courseOf = (page) => launcherOf(page).frameLocator("iframe");
const waitForValue = (page, name, value) => page.waitForFunction(([name, value]) =>
  globalThis.calls.some(({ given }) => given[0] === name && given[1] === value), [name, value]);

/** For `prepare`: the launcher never saves just because time has passed. */
const withoutIntervals = (page) => page.addInitScript(() => {
  if (location.pathname.endsWith("index.html")) globalThis.setInterval = () => 0;
});

/** The results in each record that the platform was given, without the places in tours. */
async function savedWork(page) {
  const records = await page.evaluate(() => globalThis.calls
    .filter(({ name, given }) => name === "LMSSetValue" && given[0] === "cmi.suspend_data")
    .map(({ given }) => given[1]));
  return records.map((record) => {
    let results;
    rewritten(record, (json) => {
      ({ results } = JSON.parse(json, (key, value) => (key === "place" ? undefined : value)));
      return json;
    });
    return JSON.stringify(Object.entries(results).filter(([, it]) => Object.keys(it).length));
  });
}

/** Closes the activity, and returns what the platform keeps for the next visit. */
async function leave(page) {
  await page.locator("iframe").evaluate((frame) => { frame.srcdoc = "Closed"; });
  await page.waitForFunction(() => globalThis.calls.at(-1).name === "LMSFinish");
  const [calls, { cmi }] =
    await page.evaluate(() => [globalThis.calls, globalThis.API.renderCMIToJSONObject()]);
  assert.deepEqual(calls.filter(({ error }) => error !== "0"), []);
  assert.equal(cmi.core.exit, "suspend");
  return { core: { ...cmi.core, entry: "resume", exit: "" }, suspend_data: cmi.suspend_data };
}

test("the manifest is XML, and names the launcher and every file", async (t) => {
  const { page } = await visit(t, browser, await servePlatform(t), hashOf({}));
  const manifest = await page.evaluate((text) => {
    const xml = new DOMParser().parseFromString(text, "text/xml");
    const [title, version] = ["title", "schemaversion"].map((it) => xml.querySelector(it));
    const hrefs = [...xml.querySelectorAll("resource, file")].map((it) => it.getAttribute("href"));
    return [xml.querySelector("parsererror"), title.textContent, version.textContent, ...hrefs];
  }, files.get("imsmanifest.xml").toString());
  const others = [...files.keys()].filter((name) => name !== "imsmanifest.xml");
  assert.deepEqual(manifest, [null, COURSE.title, "1.2", "index.html", ...others]);
});

test("the platform is told the score, and the course goes on in another browser", async (t) => {
  const site = await servePlatform(t);
  const first = await visit(t, browser, site, hashOf({ core: { student_name: "Østby, Ann" } }));
  await link(courseOf(first.page), /^Start: /).click();
  await button(bar(courseOf(first.page)), /^Next: /).click();
  await answerOwnStory(courseOf(first.page), "It will");
  await waitForValue(first.page, "cmi.core.score.raw", "50");
  const kept = await leave(first.page);
  assert.deepEqual(kept.core.score, { raw: "50", min: "0", max: "100" });
  const stored = await first.page.evaluate(() => Object.keys(localStorage));
  assert.deepEqual(stored.filter((key) => /progress|name/.test(key)), []);

  const { page, pageErrors } = await visit(t, browser, site, hashOf(kept));
  await waitForValue(page, "cmi.core.lesson_status", "incomplete");
  // It opens at the item that was left, and the first answer stays.
  await answerOwnStory(courseOf(page), "It will not");
  await solveOwnStory(courseOf(page));
  await waitForValue(page, "cmi.core.lesson_status", "completed");
  await link(bar(courseOf(page)), new RegExp(COURSE.title)).first().click();
  const saved = page.waitForEvent("download");
  await button(courseOf(page), "Save the receipt").click();
  rewritten(readFileSync(await (await saved).path(), "utf8"), (json) => {
    assert.match(json, /"name":"Østby, Ann".*"do":"crash"/);
    return json;
  });
  assert.equal((await leave(page)).core.score.raw, "100");
  assert.deepEqual([...first.pageErrors, ...pageErrors], []);
});

test("a tour goes on at its step in another browser, and keeps its answers", async (t) => {
  const course = { title: "Tours", mode: "graded", items: [{ tour: "raft" }, { tour: "paxos" }] };
  const site = await servePlatform(t, await savePackage(t, course));
  const first = await visit(t, browser, site, hashOf({}), { prepare: withoutIntervals });
  const before = courseOf(first.page);
  await link(before.locator(".course-items"), "Paxos").click();
  await answerInTour(before);
  await readTourUntil(before, before.locator(".answer:enabled"));
  const work = await savedWork(first.page);
  assert.match(work.at(-1), /"answers"/);
  assert.deepEqual(work, [...new Set(work)], "a step is no reason to save");
  const question = await before.locator(".question-text").innerText();
  const kept = await leave(first.page);

  const { page, pageErrors } = await visit(t, browser, site, hashOf(kept));
  assert.equal(await courseOf(page).locator(".question-text").innerText(), question);
  await answerInTour(courseOf(page));
  await bar(courseOf(page)).getByText(/^2 of \d+ answered/).waitFor();
  assert.deepEqual([...first.pageErrors, ...pageErrors], []);
});

slowTest("a record that cannot be read stays until the student gives it up", async (t) => {
  const site = await servePlatform(t);
  const record = "FAULTLINE PROGRESS 2 BEGIN eNq FAULTLINE END";
  const earlier = { suspend_data: record, core: { score: { raw: "80" } } };
  const { page } = await visit(t, browser, site, hashOf(earlier));
  await link(courseOf(page), /^Start: /).click();
  await button(bar(courseOf(page)), /^Next: /).click();
  await answerOwnStory(courseOf(page), "It will");
  assert.match(await launcherOf(page).getByRole("alert").innerText(), /It stays as it is/);
  const kept = await leave(page);
  assert.deepEqual([kept.suspend_data, kept.core.score.raw], [record, "80"]);

  const again = (await visit(t, browser, site, hashOf(kept))).page;
  await heading(courseOf(again), COURSE.title).waitFor();
  await button(launcherOf(again), /^Give up/).click();
  await waitForValue(again, "cmi.core.score.raw", "0");
  assert.match((await leave(again)).suspend_data, /^FAULTLINE PROGRESS 1 BEGIN/);
  await again.goto(`${site}package/index.html`);
  await heading(again.frameLocator("iframe"), COURSE.title).waitFor();
  assert.match(await again.getByRole("alert").innerText(), /No learning platform/);
});

slowTest("a solution that had no space keeps its score, and is asked for again", async (t) => {
  const site = await servePlatform(t);
  const first = (await visit(t, browser, site, hashOf({}))).page;
  await link(courseOf(first), /^Start: /).click();
  await button(bar(courseOf(first)), /^Next: /).click();
  await answerOwnStory(courseOf(first), "It will");
  await solveOwnStory(courseOf(first));
  await waitForValue(first, "cmi.core.score.raw", "100");
  const cut = rewritten((await leave(first)).suspend_data, (json) =>
    JSON.stringify(JSON.parse(json, (_, value) => (value?.inputs ? {} : value))));

  const { page } = await visit(t, browser, site, hashOf({ suspend_data: cut }));
  await courseOf(page).getByText("1 of 2 done · 1 of 2 points").waitFor();
  await courseOf(page).getByText("there was no space to keep your solution").waitFor();
  await waitForValue(page, "cmi.core.score.raw", "100");
  await link(courseOf(page), "Go on: Our own election").click();
  await answerOwnStory(courseOf(page), "It will");
  await solveOwnStory(courseOf(page));
  await link(bar(courseOf(page)), new RegExp(COURSE.title)).first().click();
  await courseOf(page).getByText("Everything is done.").waitFor();
});

slowTest("a goal of a playground earns its score, and the platform keeps the run", async (t) => {
  const site = await servePlatform(t, await savePackage(t, GOAL_COURSE));
  const { page, pageErrors } = await visit(t, browser, site, hashOf({}));
  await reachGoal(courseOf(page));
  await waitForValue(page, "cmi.core.lesson_status", "completed");
  const kept = await leave(page);
  assert.equal(kept.core.score.raw, "100");
  rewritten(kept.suspend_data, (json) => {
    assert.match(json, /"goal\/raft\/new-leader".*"do":"crash"/);
    return json;
  });
  assert.deepEqual(pageErrors, []);
});

slowTest("graded homework follows the platform's id, and reports completion only", async (t) => {
  const homework = { title: "Week 5", mode: "graded", items: [{ problem: "paxos-value" }] };
  const site = await servePlatform(t, await savePackage(t, homework));
  const student = { core: { student_id: "ann7", student_name: "Østby, Ann" } };
  const first = (await visit(t, browser, site, hashOf(student))).page;
  await link(courseOf(first), /^Start: /).click();
  await answerProblem(courseOf(first));
  assert.equal(await button(courseOf(first), "Correct my ID").count(), 0);
  await waitForValue(first, "cmi.core.lesson_status", "completed");
  const kept = await leave(first);
  assert.equal(kept.core.score.raw, "");

  const { page, pageErrors } = await visit(t, browser, site, hashOf(kept));
  await link(courseOf(page), "Go on").click();
  const saved = page.waitForEvent("download");
  await button(courseOf(page), "Save the receipt").click();
  rewritten(readFileSync(await (await saved).path(), "utf8"), (json) => {
    assert.match(json, /"student":"ann7".*"variants":/);
    return json;
  });
  assert.deepEqual(pageErrors, []);
});
