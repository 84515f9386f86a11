// Tours as homework. The tests find their steps by kind, and quote no tour.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { PROGRAM, folderWith } from "./built-site.mjs";
import {
  answerInTour, bar, button, courseFragment, download, drop, items, link, readTourUntil, rewritten,
  visit,
} from "./course-user.mjs";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";
import { findScript, scriptsOf } from "./tour-scripts.mjs";

const CRASHES = /^ +solution\s+crash((?: n\d)+)$(?!\n {4})/m;
/** A script whose task is solved by crashing nodes. */
const SCRIPT = findScript(CRASHES);
const CHAPTER = { tour: SCRIPT.tour, chapter: SCRIPT.chapter };
const OTHER = SCRIPT.tour === "raft" ? "paxos" : "raft";

const task = (page) => page.locator(".tour .exercise:not(.your-move)", {
  hasText: /(?<=^task ).{12,30}/m.exec(SCRIPT.text.replaceAll("*", ""))?.[0],
});
const score = async (page) => parseInt(await page.locator(".course-score").innerText(), 10);

async function solve(page) {
  const crash = page.locator(".actions").getByRole("button", { name: "Crash" });
  for (const name of CRASHES.exec(SCRIPT.text)?.[1].trim().split(" ") ?? []) {
    const node = page.locator(`.node-button[data-node="${name}"]`);
    const crashed = node.and(page.locator('[aria-label*="crashed" i]'));
    await node.click();
    // The click takes effect when the handling of the stage has been loaded.
    await crashed.or(crash).first().waitFor();
    if (await crash.count()) await crash.click();
    await crashed.waitFor();
  }
  await readTourUntil(page, page.locator(".exercise.done"));
}

test("two tours are resumed, handed in, and graded alike in page and terminal", async (t) => {
  const course = { title: "Tours", items: [CHAPTER, { tour: OTHER }] };
  const { page, pageErrors } = await visit(t, browser, await servePage(t), courseFragment(course));
  await link(page, /^Start: /).click();
  await readTourUntil(page, task(page));
  const forAnswers = await score(page);
  await button(page, "Show me (0 points)").click();
  await readTourUntil(page, page.locator(".exercise.done"));
  await page.reload();
  await page.locator(".exercise.done.shown").waitFor();
  assert.equal(await score(page), forAnswers);
  await button(page, "Try again").click();
  await solve(page);
  await page.reload();
  await page.locator(".exercise.done").waitFor();
  const address = page.url();
  await page.goto("about:blank");
  await page.goto(address);
  await page.getByText("You have already solved this").waitFor();
  assert.equal(await score(page), forAnswers + 1);

  await readTourUntil(page, button(page, "Go to the next item"));
  await button(page, "Go to the next item").click();
  await bar(page).getByText("2 of 2", { exact: true }).waitFor();
  await answerInTour(page);
  const verdict = page.locator(".tour :is(.decided, .question .verdict)");
  await readTourUntil(page, verdict);
  const said = await verdict.first().innerText();
  await page.reload();
  assert.equal(await verdict.first().innerText(), said);
  await link(page, "Hand in").click();
  await page.locator(".receipt-name:focus").fill("Ada");
  const points = Number(/· (\d+)/.exec(await page.locator(".course-standing").innerText())?.[1]);
  const receipt = (await download(page, "Save the receipt")).buffer.toString();
  const forged = rewritten(receipt, (it) => it.replace("Ada", "Eve").replace('"crash', '"restart'));
  const receipts = { "ada.txt": receipt, "eve.txt": forged };

  await drop(page, receipts, ".course-page");
  await page.getByText("2 receipts were graded.").waitFor();
  const rows = (csv) => csv.toString().trim().split(/\r?\n/);
  const inPage = rows((await download(page, "Save as CSV")).buffer);
  assert.deepEqual(inPage.slice(1).map((row) => row.split(",", 2).join()),
    [`"Ada",${points}`, `"Eve",${points - 1}`]);
  const cwd = await folderWith(t, { ...receipts, "course.json": JSON.stringify(course) });
  const command = ["grade", "course.json", ...Object.keys(receipts)];
  const { stdout, stderr } = spawnSync(PROGRAM, command, { cwd, encoding: "utf8" });
  assert.match(stderr, /Eve: the replay refutes 1 solution/);
  assert.deepEqual(rows(stdout), inPage);
  assert.deepEqual(pageErrors, []);
});

test("in graded homework a task is skipped or run, but never shown", async (t) => {
  const fragment = courseFragment({ title: "Tours", mode: "graded", items: [CHAPTER] });
  const { page } = await visit(t, browser, await servePage(t), `${fragment}&item=1`,
    { reducedMotion: "no-preference" });
  await readTourUntil(page, task(page));
  await button(page, "Skip this task").waitFor();
  await solve(page);
  await page.reload();
  await page.locator(".exercise.done").waitFor();
  assert.equal(await page.getByText("not available while graded").count(), 0);
  assert.deepEqual(await axeViolations(page), []);
  await readTourUntil(page, button(page, "Finish and hand in"));
  await button(page, "Finish and hand in").click();
  await page.locator(".receipt-name:focus").waitFor();
});

test("in graded homework, Back does not pass an open question", async (t) => {
  const fragment = courseFragment({ title: "Tours", mode: "graded", items: [{ tour: "raft" }] });
  const { page } = await visit(t, browser, await servePage(t), `${fragment}&item=1`);
  const scripts = scriptsOf("raft");
  const asks = scripts.findIndex(({ text }) => /^ask /m.test(text));
  const { chapter } = scripts[asks];
  await page.locator(".tour-chapters button").nth(chapter).click();
  await page.locator(`.tour-chapters li:nth-child(${chapter + 1}) [aria-current]`).waitFor();
  for (let steps = 0; !(await page.locator(".answer:enabled").count()); steps++) {
    assert.ok(steps < 40, "no question was open");
    assert.equal(await page.locator(".tour .decided").count(), 0);
    const caption = await page.locator(".tour-card").textContent();
    await button(page, "Back").click();
    // The script before may have to load its protocol.
    await page.locator(".tour-card", { hasNotText: caption }).waitFor();
  }
});

slowTest("a chapter is set as homework, and its tour takes its place", async (t) => {
  const { page } = await visit(t, browser, await servePage(t), "tour=raft&chapter=2");
  await button(page, "Share").click();
  await button(page, "Set as homework").click();
  await page.getByRole("radio", { name: "This chapter" }).check();
  await button(page, "Create the homework").click();
  await page.getByLabel(/^Note for students: Raft: /).fill("By Monday");
  await page.reload();
  await button(page, "Chapters: Raft").click();
  await button(page, /^Added: Raft: .* Chapter 2/).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await button(page, /^Add: Raft Tour/).click();
  await items(page).getByText(/^Tour · /).waitFor();
  assert.equal(await items(page).getByRole("textbox").inputValue(), "By Monday");
});

slowTest("the header's link to an assigned tour, and its recap, stay in the course", async (t) => {
  const fragment = courseFragment({ title: "Tours", items: [{ tour: "raft" }, { tour: "paxos" }] });
  const { page } = await visit(t, browser, await servePage(t), `${fragment}&item=1`);
  await link(page, "Paxos").click();
  await bar(page).getByText("2 of 2", { exact: true }).waitFor();
  await page.locator(".tour-chapters button").last().click();
  await page.locator(".tour-chapters li:last-child [aria-current]").waitFor();
  await readTourUntil(page, button(page, "Finish and hand in"));
  await button(page, "Go back to what you skipped").click();
  await page.locator(".tour-chapters li:not(:last-child) [aria-current]").waitFor();
  assert.match(page.url(), /&item=2$/);
});
