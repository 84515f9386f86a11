// A reload keeps the reader's answers, also in a swarm and in a frame, and gives them to no other.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, visit } from "./course-user.mjs";
import { listen, openMonitoredPage, servePage } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

const SWARM = "p=rumour&scene=ten-thousand&t=1700000";
const STORY = "p=raft&scene=leader-cut-off";
const VERDICT = ".story :is(.verdict, .decided):has(b)";

const told = (scope) => scope.locator(".story").innerText();

/** Reads on until a question is open, and returns the button of its first answer. */
async function firstAnswer(scope) {
  const first = scope.locator(".story .answers button:enabled").first();
  await continueUntil(scope, first);
  return first;
}

async function continueUntil(scope, wanted) {
  await scope.locator(".story").waitFor();
  while (!(await wanted.isVisible())) {
    // A question takes the place of the button.
    await Promise.any([wanted.waitFor(), button(scope, "Continue").click()]);
  }
}

/** Gives the first answer, and returns what the story says once the run has decided. */
async function answer(scope) {
  await (await firstAnswer(scope)).click();
  const verdict = scope.locator(VERDICT);
  await continueUntil(scope, verdict);
  return verdict.innerText();
}

test("a swarm's story has the same verdict after a reload", async (t) => {
  const { page, pageErrors } = await visit(t, browser, await servePage(t), SWARM);
  await answer(page);
  const before = await told(page);
  await page.reload();
  await page.locator(VERDICT).waitFor();
  assert.equal(await told(page), before);
  assert.deepEqual(pageErrors, []);
});

/** Opens a page that has two frames with the same address. */
async function openFrames(t, fragment) {
  const site = await servePage(t);
  const frame = `<iframe title="Story" width="600" height="600"
    src="${site}?embed=1&autoplay=0#${fragment}"></iframe>`;
  const host = await listen(t, (_, response) => {
    response.setHeader("Content-Type", "text/html");
    response.end(`<!doctype html><title>A course</title>${frame}${frame}`);
  });
  const options = { reducedMotion: "reduce" };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host], options);
  await page.goto(host);
  const [first, second] = [0, 1].map((index) => page.locator("iframe").nth(index).contentFrame());
  return { page, pageErrors, host, first, second };
}

async function answerInFrame(t) {
  const opened = await openFrames(t, STORY);
  return { ...opened, verdict: await answer(opened.second) };
}

async function assertUnanswered(frame) {
  await firstAnswer(frame);
  assert.equal(await frame.locator(VERDICT).count(), 0);
}

test("a frame keeps its verdict when it or its host is reloaded, and the next has none",
  async (t) => {
    const { page, pageErrors, first, second, verdict } = await answerInFrame(t);
    const own = await (await page.locator("iframe").nth(1).elementHandle()).contentFrame();
    const reloadOwn = async () => {
      await own.evaluate(() => { globalThis.isOld = true; location.reload(); });
      await own.waitForFunction(() => !globalThis.isOld);
    };
    for (const reload of [reloadOwn, () => page.reload()]) {
      await reload();
      assert.equal(await second.locator(VERDICT).innerText(), verdict);
      await assertUnanswered(first);
    }
    assert.deepEqual(pageErrors, []);
  });

test("a frame in the same place of another page gets no answers, also after a reload",
  async (t) => {
    const { page, host, second } = await answerInFrame(t);
    await page.goto(`${host}?another`);
    await assertUnanswered(second);
    await page.reload();
    await assertUnanswered(second);
  });

test("a problem in a frame keeps its verdict and tally when the host is reloaded", async (t) => {
  const { page, first, second } = await openFrames(t, "practice=paxos-value&variant=7");
  await second.getByRole("radio", { name: "blue" }).check();
  await button(second, "Check answer").click();
  await second.getByText("Have another look.").waitFor();
  await page.reload();
  await second.getByText("Have another look.").waitFor();
  await second.getByText("0 of 1 right on the first try").waitFor();
  await button(first, "Check answer").waitFor();
  assert.equal(await first.locator(".practice-tally").count(), 0);
});
