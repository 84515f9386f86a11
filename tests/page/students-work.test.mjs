// A student's work reaches neither another student nor a hidden frame, and is not lost unasked.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { test } from "node:test";
import {
  OWN_STORY, answerOwnStory, bar, button, courseFragment, download, heading, link, rewritten, visit,
} from "./course-user.mjs";
import { CONTENT_TYPES, DIST, listen, serveHost, servePage } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {Page | import("playwright-core").Frame} Scope */
/** @typedef {import("node:test").TestContext} TestContext */

const LAUNCHER = new URL("../../crates/teaching/teaching/src/course/scorm/", import.meta.url);
const ITEMS = [{ scenario: OWN_STORY }, { exercise: "echo" }, { problem: "paxos-value" }];
const PRACTICE = courseFragment({ title: "Practice", items: ITEMS.slice(0, 2) });
const GRADED = courseFragment({ title: "Graded", mode: "graded", items: ITEMS });
/** A platform that has no record, for the student in its query. */
const PLATFORM = `<!doctype html><link rel="icon" href="data:,"><script>
  const values = { "cmi.core.student_id": location.search.slice(1),
    "cmi.core.lesson_location": "2" };
  const accept = () => "true";
  window.API = { LMSInitialize: accept, LMSSetValue: accept, LMSCommit: accept, LMSFinish: accept,
    LMSGetValue: (name) => values[name] ?? "" };
</script><iframe src="launcher.html" width="1250" height="780"></iframe>`;

/** @param {Scope} scope */
const editor = (scope) => scope.getByRole("textbox", { name: /^The program of every node/ });
/** @type {(scope: Scope, text: string) => Promise<void>} */
const remark = (scope, text) => scope.locator(".story").getByText(text).first().waitFor();
/** @param {Scope} scope */
const asksBeforeLeaving = (scope) =>
  scope.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

/** @type {(page: Page, scope: Scope, text: string) => Promise<void>} */
async function typeCode(page, scope, text) {
  await editor(scope).getByText("require").first().click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.insertText(`${text}\n`);
  await editor(scope).getByText(text).waitFor();
}

/**
 * Serves the launcher of a SCORM package around the site, which spares making the package.
 * @param {TestContext} t
 */
function servePlatform(t) {
  const source = (/** @type {string} */ name) => readFileSync(new URL(name, LAUNCHER), "utf8");
  /** @type {Record<string, string | Buffer>} */
  const files = {
    "/platform.html": PLATFORM,
    "/launcher.html": source("index.html").replace("{link}", PRACTICE),
    "/launcher.js": source("launcher.js"),
    "/faultline.html": readFileSync(join(DIST, "index.html")),
  };
  return listen(t, ({ url }, response) => {
    const { pathname } = new URL(url, "http://localhost");
    const path = join(DIST, pathname);
    const body = files[pathname] ?? (extname(path) && existsSync(path) && readFileSync(path));
    response.setHeader("Content-Type", CONTENT_TYPES[extname(path)] ?? "application/octet-stream");
    response.writeHead(body ? 200 : 404).end(body || "");
  });
}

/**
 * Opens a page of another origin that has this address in a frame.
 * @param {TestContext} t
 * @param {Page} page
 * @param {string} url
 */
async function embed(t, page, url) {
  await page.goto(await serveHost(t, `<!doctype html><script>
    const received = [];
    addEventListener("message", ({ data }) => received.push(data));
  </script><iframe src="${url}" width="1200" height="750"></iframe>`));
  /** @type {(condition: string) => Promise<Record<string, any>>} */
  const told = async (condition) =>
    (await page.waitForFunction(`received.findLast((it) => ${condition})`)).jsonValue();
  await told("it.type === 'ready'");
  let id = 0;
  /** @type {(type: string, fields?: object) => ReturnType<typeof told>} */
  const ask = async (type, fields = {}) => {
    const message = { app: "faultline", v: 1, id: ++id, type, ...fields };
    await page.evaluate((it) => frames[0].postMessage(it, "*"), message);
    return told(`it.id === ${id}`);
  };
  return { frame: page.frames()[1], told, ask };
}

/** @param {string} text a receipt or a record */
function resultsIn(text) {
  let results = {};
  rewritten(text, (json) => {
    ({ results } = JSON.parse(json));
    return json;
  });
  return Object.values(results);
}

test("each student of a platform finds only their own code in a shared browser", async (t) => {
  const site = await servePlatform(t);
  const { page } = await visit(t, browser, `${site}platform.html?ann`, "");
  const course = page.frameLocator("iframe").frameLocator("iframe");
  await typeCode(page, course, "// Written by Ann");
  await page.goto(`${site}platform.html?bob`);
  await editor(course).getByText("require").first().waitFor();
  await button(course, "Files").click();
  assert.equal(await course.locator(".code-files li").count(), 0);
  assert.doesNotMatch(await editor(course).innerText(), /Ann/);
  await page.goto(`${site}platform.html?ann`);
  await editor(course).getByText("Written by Ann").waitFor();
  const keys = await page.evaluate(() => Object.keys({ ...localStorage, ...sessionStorage }));
  assert.deepEqual(keys.filter((key) => !/^faultline-student:(ann|bob)\n/.test(key)), []);
});

test("a host learns of stored work only after a click, and its student gets none", async (t) => {
  const site = await servePage(t);
  const { page } = await visit(t, browser, site, `${PRACTICE}&item=1`);
  await answerOwnStory(page, "It will");
  await button(bar(page), /^Next: /).click();
  await typeCode(page, page, "// Written at home");
  await page.evaluate(() => localStorage.setItem("faultline-script-1", "1 raft Secret B C"));

  const writing = await embed(t, page, `${site}#write`);
  const script = writing.frame.getByRole("textbox", { name: "The text of the script" });
  await script.getByText("raft").first().waitFor();
  assert.doesNotMatch(await script.innerText(), /Secret/, "the host could read its run");

  const { frame, told, ask } = await embed(t, page, `${site}?embed=1#${PRACTICE}&item=2`);
  await told("it.type === 'progress'");
  await ask("load", { link: `${PRACTICE}&item=2` });
  await editor(frame).getByText("Written at home").waitFor();
  const { score, record } = await told("it.type === 'progress'");
  assert.deepEqual([score, resultsIn(record)], [0, []]);
  await editor(frame).click();
  await told("it.type === 'progress' && it.score === 1");
  await ask("resume", { student: "bob" });
  await editor(frame).getByText("Written at home").waitFor({ state: "detached" });
});

test("graded homework ignores practice, and names the answer that counts", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await visit(t, browser, site, `${PRACTICE}&item=1`);
  await answerOwnStory(page, "It will not");
  const second = await page.context().newPage();
  t.after(() => second.close());
  for (const tab of [page, second]) {
    await tab.goto(`${site}#${GRADED}&item=1`);
    await remark(tab, "only your first answer counts");
  }
  await button(page, "It will").click();
  await remark(page, "has been recorded");
  await page.goto("about:blank");
  await page.goto(`${site}#${GRADED}&item=1`);
  await remark(page, "You have already answered");
  for (const tab of [page, second]) {
    await button(tab, "It will not").click();
    await tab.locator(".story").getByText(/already answered “.?It will.?”/).first().waitFor();
    assert.equal(await tab.getByText("has been recorded").count(), 0);
  }
  assert.equal(await asksBeforeLeaving(page), false);
  await link(bar(page), "Hand in").click();
  await page.getByLabel("Your name").fill("Ann");
  const [{ answers }] = resultsIn((await download(page, "Save the receipt")).buffer.toString());
  assert.deepEqual(Object.values(answers).map((it) => it.chosen === it.right), [true]);
  assert.deepEqual(pageErrors, []);
});

test("the browser asks before an answer or a program that is not stored is lost", async (t) => {
  const site = await servePage(t);
  /** @param {Page} page */
  const prepare = (page) => page.addInitScript(() => {
    Storage.prototype.setItem = () => { throw new DOMException("full", "QuotaExceededError"); };
  });
  const { page } = await visit(t, browser, site, `${GRADED}&item=1`, { prepare });
  await button(page, "It will").waitFor();
  assert.equal(await asksBeforeLeaving(page), false);
  await button(page, "It will").click();
  await remark(page, "has been recorded");
  assert.equal(await asksBeforeLeaving(page), true);

  const { frame, ask } = await embed(t, page, `${site}?embed=1#p=code`);
  await editor(frame).waitFor();
  assert.equal(await asksBeforeLeaving(frame), false);
  await typeCode(page, frame, "// Not stored");
  assert.equal(await asksBeforeLeaving(frame), true);

  await ask("resume", { student: "ann" });
  await ask("load", { link: `${GRADED}&item=3` });
  const choice = frame.locator(".problem-field").first().getByRole("radio").first();
  await choice.waitFor();
  assert.equal(await asksBeforeLeaving(frame), false);
  await choice.click();
  assert.equal(await asksBeforeLeaving(frame), true);
});

test("in Safari a course leaves a foreign frame, unless the host keeps the progress", async (t) => {
  const site = await servePage(t);
  /** @param {Page} page */
  const prepare = (page) => page.addInitScript(() => {
    Object.defineProperty(navigator, "vendor", { value: "Apple Computer, Inc." });
  });
  const { page } = await visit(t, browser, site, PRACTICE, { prepare });
  await link(page, /^Start: /).waitFor();
  const url = `${site}?embed=1#${PRACTICE}&item=1`;
  const { frame } = await embed(t, page, url);
  const opened = page.context().waitForEvent("page");
  await link(frame, "Open the course in a new tab").click();
  const tab = await opened;
  await heading(tab, "Practice").waitFor();
  await tab.close();
  await button(frame, /^Work here/).click();
  await link(frame, /^Start: /).click();
  await answerOwnStory(frame, "It will");
  assert.equal(await asksBeforeLeaving(frame), true);
  await link(bar(frame), "Save progress").click();
  await frame.getByText("deletes your work here when you quit it").waitFor();

  const hosted = await embed(t, page, url);
  await hosted.ask("resume", { student: "ann" });
  await link(hosted.frame, /^Start: /).click();
  await answerOwnStory(hosted.frame, "It will");
  assert.equal(await asksBeforeLeaving(hosted.frame), false);
});
