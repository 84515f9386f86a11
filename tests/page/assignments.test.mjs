// A teacher writes a programming assignment, a student partly solves it, and the teacher grades it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { inflateRawSync } from "node:zlib";
import { bar, button, download, drop, items, link, visit } from "./course-user.mjs";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { scan } from "./qr-scanner.mjs";
import { browser } from "./shared-browser.mjs";

/** @typedef {import("playwright-core").Page} Page */

const EXAMPLE = readFileSync(new URL("../../examples/assignment.toml", import.meta.url), "utf8");
const SOLUTION = `// SECRET\n${/solution = '''([^]*?)'''/.exec(EXAMPLE)[1]}`;

/** @type {import("playwright-core").Browser} */
/** @param {string} text a text with at least one link to the course */
function assertOnlyStudentsCopy(text) {
  const links = [...text.matchAll(/k1=([\w-]{100,})/g)];
  assert.ok(links.length > 0 && !text.includes("SECRET"));
  for (const [, packed] of links) {
    const { assignment } = JSON.parse(inflateRawSync(Buffer.from(packed, "base64url"))).items[0];
    const { solution, runs, hidden_points } = assignment;
    assert.deepEqual([solution, runs.length, hidden_points], [undefined, 2, 4]);
  }
}

/** @param {Page} page */
async function writeAssignment(page) {
  await page.getByLabel("Title").fill("Week 6");
  await button(page, "New assignment").click();
  await page.getByLabel("Workload").selectOption("g-set");
  await page.getByLabel("Title").fill("A <b>set</b>");
  await page.getByLabel("Instructions").fill("Keep <i>every</i> element.");
  await page.getByLabel("Your solution").fill("throw 1");
  await button(page, "Add a hidden run").click();
  await button(page, "Add a visible run").click();
  const [second, hidden] = ["Run 2", "Run 3"].map((name) => page.getByRole("group", { name }));
  await hidden.getByLabel("Description").fill("SECRET");
  await hidden.getByLabel("Points").fill("4");
  await button(hidden, "Duplication").click();
  await button(second, "Partition").click();
  await button(second, "Heal").click();
  await page.reload();
  await button(page, "Save assignment").click();
  await page.getByText("Your solution has to pass every run.").waitFor();
  await page.getByLabel("Your solution").fill(SOLUTION);
  await button(page, "Try all runs").click();
  await page.getByText("The starting code earns 5 of 6 points.").waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await button(page, "Save assignment").click();
  await button(page, "Edit: A <b>set</b>").click();
  await second.getByLabel("Points").fill("2");
  await button(page, "Save assignment").click();
  await items(page).getByText("3 points, plus 4 for hidden runs").waitFor();
}

/** @param {Page} page */
async function handIn(page) {
  await link(page, /^Start: /).click();
  await page.getByText("Keep <i>every</i> element.").waitFor();
  const editor = page.getByRole("textbox", { name: /^The program of every node/ });
  await editor.getByText("require").click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.insertText("// Ann's work\n");
  await button(page, "Check").click();
  await page.getByText("Your program passes 1 of 2 runs, and goes").waitFor();
  await button(page, "Show run 2").click();
  await page.getByText(/lacks the element/).first().waitFor();
  await page.reload();
  await editor.getByText("Ann's work").waitFor();
  await link(bar(page), "Week 6").click();
  await items(page).getByText("1 of 3 points").waitFor();
  await page.getByLabel("Your name").fill("Ann");
  return (await download(page, "Save the receipt")).buffer.toString();
}

slowTest("an assignment earns points by run, and only the teacher has its secrets", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await visit(t, browser, site, "courses&page=edit&draft=1");
  await writeAssignment(page);
  await button(page, "Share").click();
  const url = await page.getByLabel("Link to this course").inputValue();
  await page.waitForURL(/page=share/);
  await page.reload();
  const teachers = (await download(page, "Teacher’s file")).buffer.toString();
  assert.equal(teachers.match(/SECRET/g).length, 2);
  assert.doesNotMatch((await download(page, "Course file")).buffer.toString(), /SECRET/);
  const html = (await download(page, "Web page")).buffer.toString();
  [url, page.url(), await page.content(), html].forEach(assertOnlyStudentsCopy);
  await button(page, "QR code").click();
  assert.equal(await scan({ page }, (await download(page, "Save as PNG")).buffer, 600), url);

  const other = await visit(t, browser, site, url.split("#")[1]);
  const receipt = await handIn(other.page);
  await link(other.page, "Grade receipts").click();
  const warning = other.page.getByText("This is the students’ copy");
  await warning.waitFor();
  await drop(other.page, { "ann.txt": receipt }, ".course-grades");
  await other.page.getByRole("cell", { name: "1 of 7" }).first().waitFor();
  const student = await other.page.getByRole("rowheader").evaluate((it) => it.firstChild.data);
  const worksheet = `Identifier,Name,ID,Grade,Maximum Grade\nParticipant 1,${student},701,,100.00`;
  await drop(other.page, { "worksheet.csv": worksheet }, ".course-grades");
  await other.page.getByText("cannot be saved for your platform").waitFor();
  assert.equal(await button(other.page, "Save for your platform").count(), 0);
  await drop(other.page, { "week.toml": teachers }, ".course-grades");
  await other.page.getByRole("cell", { name: "5 of 7" }).first().waitFor();
  const scores = (await download(other.page, "Save for your platform")).buffer.toString();
  assert.match(scores, /,701,71\.43\r\n$/);
  assert.equal(await warning.count(), 0);
  const forged = teachers.replace("points = 4", "points = 40");
  assert.notEqual(forged, teachers);
  await drop(other.page, { "eve.toml": forged }, ".course-grades");
  await other.page.getByText("This course file was not used").waitFor();
  await other.page.getByRole("cell", { name: "5 of 7" }).first().waitFor();
  const files = { "eve.toml": forged, "ann.txt": receipt };
  await drop(other.page, files, ".course-page");
  await other.page.getByText("Drop your own file first").first().waitFor();
  assertOnlyStudentsCopy(other.page.url());
  assert.doesNotMatch(await other.page.evaluate(() => JSON.stringify(localStorage)), /SECRET/);
  assert.deepEqual([...pageErrors, ...other.pageErrors], []);
});
