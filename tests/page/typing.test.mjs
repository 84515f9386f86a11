// Texts are typed key by key, so that every listener for keys gets its chance to take one.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button } from "./course-user.mjs";
import { NIGHTLY } from "./harness.mjs";
import { blocks } from "./manual-pages.mjs";
import { open } from "./script-author.mjs";

const PRINTABLE = String.fromCharCode(...Array.from({ length: 95 }, (_, index) => 32 + index));

/** The keys that zoom and pan are loaded after the page, together with these buttons. */
const waitForStageKeys = (page) => page.locator(".zoom-buttons").waitFor({ state: "attached" });

test("every printable key reaches a script, and no key moves its picture", async (t) => {
  const { page, pageErrors, type, text, field } = await open(t);
  await waitForStageKeys(page);
  await type(`raft S1-S5\n#${PRINTABLE}`);
  assert.equal(await text(), `raft S1-S5\n#${PRINTABLE}`);
  // Outside the field, Shift and an arrow pan a picture that is zoomed.
  await button(page, "Play").press("+");
  await field.press("Shift+ArrowLeft");
  await page.keyboard.type("0");
  assert.equal(await text(), `raft S1-S5\n#${PRINTABLE.replace("~", "0")}`);
  assert.deepEqual(pageErrors, []);
});

test("every printable key reaches a program, and any field in a shadow root", async (t) => {
  const { page, pageErrors } = await open(t, "p=code");
  const program = page.getByRole("textbox", { name: /^The program of every node/ });
  await waitForStageKeys(page);
  await program.press("Control+a");
  await page.keyboard.type(`//${PRINTABLE}`);
  // After the cursor are the quotation marks that the editor has closed.
  assert.equal((await program.textContent()).slice(2, 2 + PRINTABLE.length), PRINTABLE);
  for (const name of ["input", "textarea"]) {
    const field = await page.evaluateHandle((name) => {
      const host = document.body.appendChild(document.createElement("div"));
      return host.attachShadow({ mode: "open" }).appendChild(document.createElement(name));
    }, name);
    await field.focus();
    await page.keyboard.type(PRINTABLE);
    assert.equal(await field.inputValue(), PRINTABLE);
  }
  assert.deepEqual(pageErrors, []);
});

test("the scripts of the README and the manual can be typed as they are printed", async (t) => {
  const { page, pageErrors, type, text } = await open(t);
  await waitForStageKeys(page);
  const ofManual = blocks("docs/scripts.md", "faultline")
    .filter((script) => NIGHTLY || script.includes("round\n  "));
  assert.notEqual(ofManual.length, 0);
  for (const script of [...blocks("README.md", "faultline"), ...ofManual]) {
    await type(script);
    assert.equal(await text(), script);
    await page.locator(".script-hint").waitFor();
    assert.deepEqual(await page.locator(".remark").allTextContents(), []);
  }
  assert.deepEqual(pageErrors, []);
});

test("Enter ends a whole line, even if its last word begins a suggestion", async (t) => {
  const { page, type, text } = await open(t);
  await type("raft A B C\nset pre_v");
  await page.getByRole("option", { name: "pre_vote" }).waitFor();
  // "x" is also the beginning of a node's name.
  const script = "raft Xavier Yuki Zoe\nZoe times out\nread x";
  await type(script);
  // Suggestions come after a pause, and ignore keys in their first moment.
  await page.waitForTimeout(500);
  await page.keyboard.press("Enter");
  assert.equal(await text(), `${script}\n`);
});
