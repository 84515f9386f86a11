// Practice problems: from a concept to a worked solution and back, and exam sheets.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, courseFragment, download, link, visit } from "./course-user.mjs";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

test("a student practises a problem, and a teacher prints it as an exam", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await visit(t, browser, site, "c=paxos");
  await page.getByText("Questions", { exact: true }).click();
  await page.locator('a[href="#practice=paxos-value"]').click();
  await button(page, "Check answer").click();
  await page.getByRole("alert").getByText("Choose an answer first.").waitFor();
  assert.equal(await page.locator(".practice-tally").count(), 0);

  // The manual has the terminal's answer to this variant, and the browser must agree.
  await page.goto(`${site}#practice=paxos-value&variant=7`);
  await page.getByText("Practice variant 7", { exact: true }).waitFor();
  await page.getByRole("radio", { name: "blue" }).check();
  await button(page, "Check answer").click();
  await page.getByText("Have another look.").waitFor();
  await page.reload();
  await page.getByText("Have another look.").waitFor();
  await page.getByText("0 of 1 right on the first try").waitFor();
  await page.getByRole("radio", { name: "violet" }).check();
  await page.getByRole("status").getByText("compare their ballots").waitFor();
  await button(page, "Check answer").click();
  await page.getByText("0 of 1 right on the first try").waitFor();
  await link(page, "Play the solution").click();
  await page.locator(".stage .pointer").first().waitFor();
  await link(page, "Back to the problem").click();
  await page.getByText("That’s right.").waitFor();
  await link(page, "Another one").click();
  await button(page, "Check answer").waitFor();

  await page.goto(`${site}#practice=concurrent-events&variant=7`);
  await page.locator(".problem-spot").first().click();
  const chip = page.locator(".problem-items").getByRole("button", { pressed: true });
  assert.equal(await chip.innerText(), await page.getByRole("textbox").inputValue());
  await page.getByRole("textbox").fill("what?");
  await page.keyboard.press("Enter");
  await page.getByRole("alert").getByText("“what?” is not one of these").waitFor();
  assert.deepEqual(await axeViolations(page), []);

  await link(page, "Practice problems").click();
  await link(page, "Make exam sheets").click();
  await button(page, /Paxos/).click();
  await page.getByLabel("Number of versions").fill("3");
  const key = (await download(page, "Save the key")).buffer.toString();
  assert.ok(key.includes(await page.getByLabel("Code", { exact: true }).inputValue()));
  await page.evaluate(() => { globalThis.print = () => {}; });
  await button(page, "Print the sheets").click();
  await page.locator(".handout").waitFor({ state: "attached" });
  const pdf = (await page.pdf({ format: "A4" })).toString("latin1");
  assert.equal(pdf.match(/\/Type \/Page\b/g)?.length, 3);
  assert.deepEqual(pageErrors, []);
});

slowTest("a practice course gives hints and more tries, but scores the first answer", async (t) => {
  const course = courseFragment({ title: "Week 6", items: [{ problem: "raft-lost-entry" }] });
  const { page, pageErrors } = await visit(t, browser, await servePage(t), `${course}&item=1`);
  await page.getByLabel("Your student ID").fill("701");
  await page.keyboard.press("Enter");
  const check = async (/** @type {number} */ index) => {
    await page.getByRole("textbox", { name: /^Highest index/ }).fill(String(index));
    await button(page, "Check answer").click();
    await page.locator(".problem-outcome :is(.is-right, .is-wrong)").waitFor();
  };
  await page.getByRole("radio", { name: "Yes" }).check();
  await check(99);
  await page.reload();
  await button(page, "Show the answer").waitFor();
  const solution = button(page, "Play the worked solution");
  assert.equal(await solution.count(), 0);
  if (await page.getByText("Counting the copies is not enough").count()) {
    await page.getByRole("radio", { name: "No" }).check();
  }
  await check(98);
  await page.getByText("Find every server that can win").waitFor();
  for (let index = 1; index <= 7 && !(await solution.count()); index++) await check(index);
  await page.getByText("That’s right.").waitFor();
  await page.reload();
  await page.getByText("That’s right.").waitFor();
  await link(page, "Go on").click();
  await page.getByText(/1 of 1 done · 0 of 1 point/).waitFor();
  assert.deepEqual(pageErrors, []);
});
