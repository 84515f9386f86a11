// A reload keeps the reader's runs and scripts, or a warning comes first.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { inflateRawSync } from "node:zlib";
import { button, visit } from "./course-user.mjs";
import { servePage } from "./harness.mjs";
import { PageUser, openRecent } from "./page-object.mjs";
import { editorOf } from "./script-author.mjs";
import { browser } from "./shared-browser.mjs";
import { controlClock, routeFromNow } from "./timing.mjs";

const PLAYGROUND = "p=raft&scene=sandbox&t=100000";
const WRITER = /\/link_writer-/;

async function open(t, fragment, options = {}) {
  const all = { fragment, query: "autoplay=0", story: true, reducedMotion: "reduce", ...options };
  return PageUser.open(t, browser, await servePage(t), all);
}

const follow = (page, fragment) => page.evaluate((hash) => { location.hash = hash; }, fragment);
const crashed = (page, node) =>
  page.locator(`.node-button[data-node=${node}][aria-label*="crashed" i]`);
/** Whether the browser would ask before it leaves the page. */
const asks = (page) =>
  page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));

async function openMap(page) {
  await follow(page, "map");
  await page.locator(".whole-map").waitFor();
}

/** Crashes a node in each of two playgrounds, and writes both down. */
async function writeTwoDown(t) {
  const user = await open(t, PLAYGROUND);
  const { page } = user;
  const { line } = editorOf(page);
  for (const [node, next] of [["n1", "p=paxos&scene=sandbox&t=100000"], ["n2", "map"]]) {
    await user.actOnNode(node, "Crash");
    await user.press("Write this down");
    await line(/^at \S+ crash /).waitFor();
    await follow(page, next);
    await line(/^at \S+ crash /).waitFor({ state: "detached" });
  }
  return { user, page, line };
}

test("after a reload, each script that was left opens with its own text", async (t) => {
  const { user, page, line } = await writeTwoDown(t);
  await page.reload();
  await openRecent(page, /^Raft · Your script/);
  await line("from raft/").waitFor();
  await openRecent(page, /^Paxos · Your script/);
  await line("from paxos/").waitFor();
  assert.deepEqual(user.pageErrors, []);
});

test("the browser's back button leads to the script of that entry", async (t) => {
  const { page, line } = await writeTwoDown(t);
  await page.evaluate(() => history.go(-3));
  await line("from raft/").waitFor();
  await page.evaluate(() => history.go(3));
  await page.locator(".whole-map").waitFor();
  await page.reload();
  await page.locator(".whole-map").waitFor();
  await page.goBack();
  await line("from paxos/").waitFor();
});

test("without the writer of links a warning comes first, and with it the run stays", async (t) => {
  const prepare = (page) => page.route(WRITER, (route) => route.abort());
  const { page } = await visit(t, browser, await servePage(t), "tour=raft&chapter=3", { prepare });
  const alert = page.getByRole("alert").filter({ hasText: "could not be loaded" });
  await page.locator(".node-button[data-node=n3]").click();
  await alert.waitFor();
  assert.equal(await asks(page), false);
  await button(page, "Crash").click();
  await alert.getByText("you will lose it if you reload").waitFor();
  const asked = page.waitForEvent("dialog").then((dialog) => dialog.dismiss());
  await button(alert, "Reload").click();
  await asked;
  await crashed(page, "n3").waitFor();

  await openMap(page);
  assert.equal(await asks(page), true);
  await page.unroute(WRITER);
  await button(alert, "Try again").click();
  await page.waitForFunction(() => sessionStorage["faultline-left-runs"].includes("s1="));
  assert.equal(await asks(page), false);
  await page.reload();
  await openRecent(page);
  await crashed(page, "n3").waitFor();
});

test("the offer to reload for another scenario leaves a way back to the run", async (t) => {
  const user = await open(t, PLAYGROUND);
  const { page } = user;
  await user.actOnNode("n2", "Crash");
  await routeFromNow(page, /\/paxos-/, (route) => route.abort());
  await follow(page, "p=paxos&scene=two-phases");
  await user.button("Reload").waitFor();
  await page.unroute(/\/paxos-/);
  await user.press("Reload");
  await user.heading(/Two phases/).waitFor();
  await openRecent(page);
  await crashed(page, "n2").waitFor();
});

/** A story with this many captions, each of which takes about 400 characters of a link. */
function longStory(captions) {
  const word = (seed) => createHash("sha256").update(seed).digest("base64url").slice(0, 20);
  const text = (step) => Array.from({ length: 19 }, (_, it) => word(`${step} ${it}`)).join(" ");
  const steps = Array.from({ length: captions }, (_, step) =>
    ({ at_us: 1_000 * (step + 1), text: text(step) }));
  return JSON.stringify({ format: 1, protocol: "raft", version: 3, seed: 1, title: "Long", steps });
}

test("a run with a long link outlasts a reload, also after it was left", async (t) => {
  const user = await open(t, PLAYGROUND);
  const { page } = user;
  await user.dropFile(longStory(30));
  await user.heading(/Long/).waitFor();
  const opened = page.url();
  await user.actOnNode("n2", "Crash");
  await page.waitForURL((url) => url.href !== opened && url.hash.length > 8_000);
  assert.equal(await asks(page), false);
  await page.reload();
  await crashed(page, "n2").waitFor();

  await user.actOnNode("n3", "Crash");
  await openMap(page);
  assert.equal(await asks(page), false);
  await page.reload();
  await openRecent(page);
  await crashed(page, "n3").waitFor();
});

test("the browser asks before it loses a changed run that no link can hold", async (t) => {
  const user = await open(t, PLAYGROUND);
  const { page } = user;
  await user.dropFile(longStory(190));
  await user.heading(/Long/).waitFor();
  await page.getByText("too long for a link").waitFor();
  assert.equal(await asks(page), false);
  await user.actOnNode("n2", "Crash");
  await crashed(page, "n2").waitFor();
  assert.equal(await asks(page), true);
  await follow(page, "p=echo");
  await user.heading(/Echo/).waitFor();
  assert.equal(await asks(page), true);
  await openRecent(page, /Long/);
  await crashed(page, "n2").waitFor();
  assert.equal(await asks(page), true);
});

/** For `prepare`: notes the time of each write to the history, and refuses it on request. */
async function watchHistory(page) {
  await controlClock(page);
  await page.addInitScript(() => {
    globalThis.writes = [];
    for (const name of ["pushState", "replaceState"]) {
      const write = History.prototype[name];
      History.prototype[name] = function watched(...given) {
        globalThis.writes.push(performance.now());
        if (globalThis.refuses) throw new DOMException("too often", "SecurityError");
        write.apply(this, given);
      };
    }
  });
}

/** Presses undo and redo in turn, five times a second by the page's clock. */
async function undoAndRedo(page, presses) {
  for (let press = 0; press < presses; press++) {
    await page.keyboard.press(press % 2 ? "Control+Shift+z" : "Control+z");
    await page.clock.fastForward(200);
  }
}

test("the address changes under 100 times in 30 seconds, and gets the last state", async (t) => {
  const user = await open(t, PLAYGROUND, { prepare: watchHistory });
  const { page } = user;
  await user.actOnNode("n2", "Crash");
  await user.actOnNode("n3", "Crash");
  await user.actOnNode("n4", "Crash");
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5_000));
  await undoAndRedo(page, 111);
  await page.keyboard.press("Control+z");
  await page.clock.fastForward(1_000);
  const writes = await page.evaluate(() => globalThis.writes);
  assert.ok(writes.length > 40 && writes.every((time, at) => !(writes[at + 99] - time <= 30_000)),
    `${writes.length} writes`);
  const record = inflateRawSync(Buffer.from(/s1=([\w-]+)/.exec(page.url())[1], "base64url"));
  assert.equal(String(record).match(/"crash"/g).length, 1);
  assert.deepEqual(user.pageErrors, []);
});

test("a change that the browser refuses is written later, or after a reload", async (t) => {
  const user = await open(t, PLAYGROUND, { prepare: watchHistory });
  const { page } = user;
  const refuse = (refuses) => page.evaluate((it) => { globalThis.refuses = it; }, refuses);
  await refuse(true);
  await user.actOnNode("n2", "Crash");
  await page.clock.fastForward(5_000);
  assert.doesNotMatch(page.url(), /s1=/);
  await refuse(false);
  await page.clock.fastForward(1_000);
  await page.waitForURL(/#s1=/);
  await refuse(true);
  await user.actOnNode("n3", "Crash");
  await user.reload();
  await crashed(page, "n3").waitFor();
  assert.deepEqual(user.pageErrors, []);
});
