// The launcher of a SCORM package loses no work in a platform that behaves as Moodle does. A stub
// takes the place of the course, which `course-scorm.test.mjs` follows for real.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { listen } from "./harness.mjs";
import { playerPage } from "./moodle.mjs";
import { browser } from "./shared-browser.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {import("./moodle.mjs").Tracks} Tracks */

const STATUS = "cmi.core.lesson_status";
const RECORD = "cmi.suspend_data";
const LOCATION = "cmi.core.lesson_location";
const SCORE = "cmi.core.score.raw";
const SOURCES = new URL("../../crates/teaching/teaching/src/course/scorm/", import.meta.url);
/** It loads when its button is pressed, and its other button earns one of two points. */
const COURSE = `<!doctype html><button id="load">Load</button><button id="earn" hidden>Earn</button>
<script>
  const post = (message) => parent.postMessage({ app: "faultline", v: 1, ...message }, "*");
  let score = 0;
  var report = (fields) => post({ type: "progress", course: "{id}", done: score, count: 2, score,
    max: 2, item: null, record: "earned " + score,
    improvable: top.location.pathname === "/assignment", ...fields });
  load.onclick = () => post({ type: "ready" });
  earn.onclick = () => { score += 1; report(); };
  onmessage = ({ data }) => {
    if (data.type === "resume") score = Number(data.record.split(" ")[1] ?? 0);
    post({ type: "reply", id: data.id });
    if (data.type === "load") { report(); earn.hidden = false; }
  };
</script>`;

/** @type {import("playwright-core").Browser} */
/**
 * Starts a platform with one attempt, and a browser profile for its student.
 * @param {import("node:test").TestContext} t
 * @param {Tracks} tracks
 */
async function startMoodle(t, tracks = {}) {
  const server = { tracks, isDown: false, commits: 0 };
  /** @type {import("node:http").RequestListener} */
  const answer = (request, response) => {
    const name = (request.url ?? "").replace("/package/", "");
    response.setHeader("Content-Type", name.endsWith(".js") ? "text/javascript" : "text/html");
    if (name === "/tracks") {
      void text(request).then((body) => {
        server.commits += 1;
        if (!server.isDown) Object.assign(tracks, JSON.parse(body));
        response.writeHead(server.isDown ? 503 : 200).end();
      });
    } else if (["index.html", "launcher.js"].includes(name)) {
      response.end(readFileSync(new URL(name, SOURCES)));
    } else {
      response.end(name === "faultline.html" ? COURSE : playerPage(tracks, name === "/preview"));
    }
  };
  const site = String(await listen(t, answer));
  const context = await browser.newContext();
  t.after(() => context.close());
  /** Opens the activity in a new tab. The course has not loaded yet. */
  const enter = async (path = "") => {
    const page = await context.newPage();
    await page.goto(site + path);
    await course(page).getByText("Load").waitFor();
    return page;
  };
  return { server, context, enter };
}

/** @param {Page} page */
const launcher = (page) => page.frameLocator("iframe");
/** @param {Page} page */
const course = (page) => launcher(page).frameLocator("iframe");
/** @param {Page} page */
const warning = (page) => launcher(page).getByRole("alert");

/** @type {(page: Page, name: "Load" | "Earn") => Promise<void>} */
async function press(page, name) {
  await course(page).getByText(name).click();
  await course(page).getByText("Earn").waitFor();
  await waitForLauncher(page);
}

/** @type {(page: Page, fields: object) => Promise<void>} */
async function tell(page, fields) {
  await course(page).locator("body").evaluate((_, fields) => globalThis.report(fields), fields);
  await waitForLauncher(page);
}

/** @param {Page} page */
async function waitForLauncher(page) {
  // Messages arrive in order, so after this one the launcher has handled those of the course.
  await course(page).locator("body").evaluate(() => new Promise((resolve) => {
    parent.addEventListener("message", ({ data }) => { if (data === "last") resolve(undefined); });
    parent.postMessage("last", "*");
  }));
}

/**
 * Leaves the activity. Browsers allow no synchronous request while a page unloads, for which Moodle
 * has another way to send; so the launcher only gets the event.
 * @param {Page} page
 */
async function leave(page) {
  await launcher(page).locator("body").evaluate(() => dispatchEvent(new Event("pagehide")));
  await page.close();
}

/** @param {Page} page */
const asksBeforeLeaving = (page) => launcher(page).locator("body")
  .evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

/** @param {Page} page */
async function earnAPoint(page) {
  await press(page, "Load");
  await press(page, "Earn");
}

test("a student who leaves while the course loads can go on later", async (t) => {
  const { server, enter } = await startMoodle(t);
  const first = await enter();
  assert.equal(server.tracks[STATUS], "incomplete");
  await leave(first);
  await earnAPoint(await enter());
  assert.deepEqual([server.tracks[STATUS], server.tracks[SCORE]], ["incomplete", "50"]);
});

test("an assignment can be corrected until the student hands in", async (t) => {
  const { server, enter } = await startMoodle(t, { [STATUS]: "incomplete", [RECORD]: "earned 1" });
  const first = await enter("assignment");
  await earnAPoint(first);
  await leave(first);
  assert.deepEqual([server.tracks[STATUS], server.tracks[SCORE]], ["incomplete", "100"]);
  const second = await enter("assignment");
  await earnAPoint(second);
  await launcher(second).getByRole("button", { name: "Hand in and finish" }).click();
  await warning(second).getByText("You have handed in.").waitFor();
  assert.deepEqual([server.tracks[STATUS], server.tracks[RECORD]], ["completed", "earned 3"]);
});

test("a preview says that it saves nothing, and does not finish the attempt", async (t) => {
  const { server, enter } = await startMoodle(t);
  const preview = await enter("preview");
  await earnAPoint(preview);
  assert.match(await warning(preview).innerText(), /preview, so nothing .* is saved/);
  assert.equal(await asksBeforeLeaving(preview), false);
  await leave(preview);
  assert.deepEqual(server.tracks, { [STATUS]: "browsed" });
  await earnAPoint(await enter());
  assert.equal(server.tracks[RECORD], "earned 1");
});

test("a finished attempt stays as it is, and says that new work is not saved", async (t) => {
  const finished = { [STATUS]: "completed", [RECORD]: "earned 1", [SCORE]: "50" };
  const { server, enter } = await startMoodle(t, { ...finished });
  const page = await enter();
  await earnAPoint(page);
  assert.match(await warning(page).innerText(), /for review, so nothing .* is saved/);
  assert.equal(await asksBeforeLeaving(page), true);
  await leave(page);
  assert.deepEqual(server.tracks, finished);
});

test("work that was done without a network is saved when the network is back", async (t) => {
  const { server, context, enter } = await startMoodle(t);
  const page = await enter();
  await earnAPoint(page);
  await context.setOffline(true);
  await press(page, "Earn");
  assert.match(await warning(page).innerText(), /has not saved your progress/);
  assert.equal(await asksBeforeLeaving(page), true);
  await context.setOffline(false);
  await warning(page).filter({ hasText: "has not saved" }).waitFor({ state: "detached" });
  const stored = [RECORD, SCORE, STATUS].map((name) => server.tracks[name]);
  assert.deepEqual(stored, ["earned 2", "100", "completed"]);
  assert.equal(await asksBeforeLeaving(page), false);
});

test("work that the server has refused is sent again when the student leaves", async (t) => {
  const { server, enter } = await startMoodle(t);
  const page = await enter();
  server.isDown = true;
  await earnAPoint(page);
  server.isDown = false;
  await leave(page);
  assert.deepEqual([server.tracks[RECORD], server.tracks[SCORE]], ["earned 1", "50"]);
});

test("work is committed at once, and the place now and then, when hidden, and on leaving", async (
  t,
) => {
  const { server, context, enter } = await startMoodle(t);
  await context.clock.install();
  const page = await enter();
  await earnAPoint(page);
  const { commits } = server;
  for (const step of [1, 2, 3]) await tell(page, { record: `earned 1 step ${step}`, moved: true });
  await tell(page, { record: "earned 1 step 3", item: 2 });
  assert.deepEqual([server.commits, server.tracks[RECORD]], [commits, "earned 1"]);
  await context.clock.runFor(60_000);
  assert.deepEqual([server.commits, server.tracks[RECORD], server.tracks[LOCATION]],
    [commits + 1, "earned 1 step 3", "2"]);
  // A wrong answer changes nothing but the record.
  await tell(page, { record: "earned 1 wrong" });
  assert.equal(server.tracks[RECORD], "earned 1 wrong");
  await tell(page, { record: "earned 1 step 4", moved: true });
  await launcher(page).locator("body").evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"));
  });
  assert.equal(server.tracks[RECORD], "earned 1 step 4");
  await tell(page, { record: "earned 1 step 5", moved: true });
  await leave(page);
  assert.equal(server.tracks[RECORD], "earned 1 step 5");
});

test("an earlier tab does not overwrite the work of a later one", async (t) => {
  const { server, enter } = await startMoodle(t);
  const earlier = await enter();
  await press(earlier, "Load");
  await tell(earlier, { record: "earned 0 step 1", moved: true });
  await earnAPoint(await enter());
  await warning(earlier).filter({ hasText: "another tab" }).waitFor();
  assert.ok(await launcher(earlier).locator("iframe").isHidden(), "it takes no more answers");
  await tell(earlier, { record: "earned 0 wrong" });
  await leave(earlier);
  assert.deepEqual([server.tracks[RECORD], server.tracks[SCORE]], ["earned 1", "50"]);
});

test("a launcher that is loaded again without having finished goes on saving", async (t) => {
  const { server, enter } = await startMoodle(t);
  const page = await enter();
  await page.evaluate("API.LMSFinish = () => 'false'");
  const loaded = page.waitForResponse(/faultline\.html/);
  await page.evaluate("frames[0].location.reload()");
  await loaded;
  await earnAPoint(page);
  assert.equal(server.tracks[RECORD], "earned 1");
});
