// What a student has typed, checked or brought from another browser is not lost.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { bar, button, download, link, rewritten, visit } from "./course-user.mjs";
import { axeViolations, openMonitoredPage, serveHost, servePage, slowTest } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} name */
const fixture = (name) => readFileSync(new URL(`homework/${name}`, import.meta.url), "utf8");
/** Its first item is a problem, and its second an assignment with a hidden run. */
const HOMEWORK = fixture("link.txt").trim();
/** The older file has the starting code, and only the newer one calls `setInterval`. */
const OLDER = fixture("progress-older-program.txt");
const NEWER = fixture("progress-newer-program.txt");

/** @param {Page} page */
const editor = (page) => page.getByRole("textbox", { name: /^The program of every node/ });

/** @type {(page: Page, text: string, shown: string) => Promise<void>} */
async function openProgress(page, text, shown) {
  const file = { name: "progress.txt", mimeType: "text/plain", buffer: Buffer.from(text) };
  await page.getByLabel("Open progress…").setInputFiles(file);
  await page.getByText(shown).waitFor();
}

/** @type {(page: Page, expected: RegExp) => Promise<void>} */
async function assertHandedIn(page, expected) {
  await page.getByLabel("Your name").fill("Ann");
  rewritten((await download(page, "Save the receipt")).buffer.toString(), (json) => {
    assert.match(json, expected);
    return json;
  });
}

slowTest("the newer of two progress files counts, and the other can be chosen", async (t) => {
  const site = await servePage(t);
  for (const [first, second] of [[OLDER, NEWER], [NEWER, OLDER]]) {
    const { page, pageErrors } = await visit(t, browser, site, HOMEWORK);
    await openProgress(page, first, "In the receipt:");
    await openProgress(page, second, "You have several programs");
    await assertHandedIn(page, /setInterval/);
    await page.reload();
    await page.getByText("Also kept: the unchanged starting code").click();
    assert.deepEqual(await axeViolations(page), []);
    await button(page, "Hand in this one instead").click();
    await assertHandedIn(page, /tells all others/);
    assert.deepEqual(pageErrors, []);
  }
});

test("the page says which program is handed in, and opens the newest", async (t) => {
  const { page, pageErrors } = await visit(t, browser, await servePage(t), `${HOMEWORK}&item=2`);
  await editor(page).getByText("require").waitFor();
  assert.equal(await page.getByRole("button", { name: /, crashed/ }).count(), 0);
  await button(page, "Check").click();
  await page.getByText("This program is in your receipt.").waitFor();
  await editor(page).press("Control+Home");
  await page.keyboard.insertText("// Improved\n");
  await page.getByText("Your receipt has a different program.").waitFor();
  await page.reload();
  await link(bar(page), /^Week 5/).click();
  await page.getByText("In the receipt: the unchanged starting code").waitFor();
  await link(page, "Open it to check it").click();
  await button(page, "Check").click();
  await page.getByText("This program is in your receipt.").waitFor();
  await link(bar(page), /^Week 5/).click();
  await assertHandedIn(page, /Improved/);

  const later = rewritten(NEWER, (it) => it.replace('"runs"', `"time_ms":${Date.now()},"runs"`));
  await openProgress(page, later, "Also kept:");
  assert.equal(await link(page, "Open it to check it").count(), 0);
  await link(page, "A replicated set").click();
  await editor(page).getByText("setInterval").waitFor();
  assert.deepEqual(pageErrors, []);
});

slowTest("an id, an answer and the code of an exam outlast a reload", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await visit(t, browser, site, `${HOMEWORK}&item=1`);
  const field = page.getByRole("textbox").first();
  /** @param {string} text */
  const typeAndReload = async (text, input = field) => {
    await input.fill(text);
    await page.reload();
    assert.equal(await input.inputValue(), text);
  };
  await typeAndReload("20261004");
  await field.press("Enter");
  await button(page, "Submit answer").waitFor();
  await typeAndReload("all");
  assert.equal(await page.locator(".problem-items [aria-pressed=true]").count(), 5);
  await page.goto(`${site}#practice=raft-election&variant=7`);
  await button(page, "Check answer").waitFor();
  assert.equal(await field.inputValue(), "");
  await typeAndReload("S1 and");
  await link(page, "Practice problems").click();
  await link(page, "Make exam sheets").click();
  await page.waitForURL(/exam/);
  await typeAndReload("quiz-2", page.getByLabel("Code", { exact: true }));
  assert.deepEqual(pageErrors, []);
});

test("a frame that may not download offers the text of each file", async (t) => {
  const site = await servePage(t);
  const host = await serveHost(t, `<iframe sandbox="allow-scripts" width="1100" height="700"
    src="${site}?embed=1#${HOMEWORK}"></iframe>`);
  const { page } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  const frame = page.frames()[1];
  await frame.getByLabel("Your name").fill("Ann");
  await frame.getByLabel("Or copy the receipt as text").waitFor();
  for (const [name, kind] of [["Save the receipt", "RECEIPT"], ["Save progress", "PROGRESS"]]) {
    await button(frame, name).click();
    await frame.getByRole("alert").getByText("this site blocks downloads").waitFor();
    assert.match(await frame.getByLabel(/\.txt$/).inputValue(), new RegExp(`${kind} 1 BEGIN`));
  }
  await button(frame, "Close").click();
  assert.equal(await frame.getByText("blocks downloads").count(), 0);
});

test("no key of a composition opens a result, closes a dialog or submits an answer", async (
  t,
) => {
  const { page } = await visit(t, browser, await servePage(t), "practice=raft-election&variant=7");
  const inputMethod = await page.context().newCDPSession(page);
  const compose = async () => {
    for (const key of ["Enter", "Escape"]) {
      const typed = { text: "raft", selectionStart: 4, selectionEnd: 4 };
      await inputMethod.send("Input.imeSetComposition", typed);
      await page.keyboard.press(key);
      // Safari has ended the composition when it reports the key.
      await page.locator(":focus").dispatchEvent("keydown", { key, keyCode: 229 });
    }
    await page.keyboard.insertText("raft");
  };
  await page.getByRole("textbox").first().focus();
  await compose();
  assert.equal(await page.locator(".unreadable").count(), 0);
  await page.keyboard.press("Enter");
  await page.locator(".unreadable").waitFor();

  await page.getByRole("button", { name: /^Find/ }).click();
  await page.getByRole("dialog").getByRole("option").first().waitFor();
  await compose();
  assert.equal(await page.getByRole("dialog").getByRole("combobox").inputValue(), "raft");
  await page.keyboard.press("Enter");
  await page.getByRole("dialog").waitFor({ state: "detached" });
});
