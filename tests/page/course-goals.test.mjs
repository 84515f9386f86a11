// A goal of a playground as homework: from the editor to the table of grades.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  GOAL_COURSE, bar, button, courseFragment, download, drop, items, link, reachGoal, rewritten,
  visit,
} from "./course-user.mjs";
import { axeViolations, openMonitoredPage, servePage, slowTest } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";
import { holdTimers } from "./timing.mjs";

const stored = () => localStorage.getItem("faultline-progress");

/** Reaches a goal while the chunk that stores it is blocked, and then unblocks that. */
async function reachGoalWithoutKeeper(t) {
  const site = await servePage(t);
  const { page } = await openMonitoredPage(t, browser, [site], { prepare: holdTimers(1_500) });
  await page.route(/goal_keeper/, (route) => route.abort());
  await page.goto(`${site}?t=600&autoplay=0&speed=1#p=raft&scene=sandbox`);
  await page.locator(".node-button[data-node=n1]").click();
  assert.equal(await page.evaluate(stored), null);
  await page.locator(".actions-row").getByRole("button", { name: "Crash" }).click();
  // After its last try, the page asks whether the site was updated.
  const gaveUp = page.waitForRequest((request) => new URL(request.url()).pathname === "/");
  await page.locator(".playback-controls .play").click();
  await gaveUp;
  return { site, page };
}

test("a goal outside a course is stored, also after a failed request", async (t) => {
  const { page } = await reachGoalWithoutKeeper(t);
  await page.unrouteAll();
  await page.waitForFunction(stored);
});

test("a goal that waits for its chunk reaches a course in a later visit", async (t) => {
  const { site, page } = await reachGoalWithoutKeeper(t);
  await page.goto("about:blank");
  await page.unrouteAll();
  await page.goto(`${site}#${courseFragment(GOAL_COURSE)}`);
  assert.match(await page.locator(".course-standing").innerText(), /1 of 1 done/);
});

slowTest("a goal is set as homework, reached, handed in and graded by its replay", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await visit(t, browser, site, "courses");
  await button(page, "New course").click();
  await page.getByLabel("Title", { exact: true }).fill("Homework");
  await page.getByRole("searchbox", { name: "Find a tour" }).fill("raft goal");
  await button(page, /Get another server elected/).click();
  await page.reload();
  await items(page).getByText("Raft · Playground goal").waitFor();
  await button(page, "Share").click();
  await page.goto(await page.getByLabel("Link to this course").inputValue());

  await reachGoal(page);
  assert.deepEqual(await axeViolations(page), []);
  await link(bar(page), "Homework").click();
  await page.getByLabel("Your name").waitFor();
  await page.reload();
  await page.getByText("1 of 1 done · 1 of 1 point").waitFor();
  // Key by key: the field must keep the focus when the first letter makes the receipt appear.
  await page.getByLabel("Your name").pressSequentially("Ada", { delay: 50 });
  assert.equal(await page.getByLabel("Your name").inputValue(), "Ada");
  const receipt = (await download(page, "Save the receipt")).buffer.toString();

  await link(page, "Grade receipts").click();
  await page.locator(".course-drop").waitFor();
  const forged = rewritten(receipt, (json) =>
    json.replace("Ada", "Eve").replace('"run":{', '"run":{"disks":{"n2":{"term":7}},'));
  await drop(page, { "ada.txt": receipt, "eve.txt": forged }, ".course-drop");
  await page.getByText("2 receipts were graded.").waitFor();
  /** @param {string} file */
  const row = (file) => page.getByRole("row").filter({ hasText: file }).getByRole("cell");
  assert.equal(await row("ada.txt").first().innerText(), "1 of 1");
  assert.equal(await row("eve.txt").first().innerText(), "0 of 1");
  assert.match(await row("eve.txt").nth(1).innerText(), /“disks”, which a reader cannot/);
  assert.deepEqual(pageErrors, []);
});
