// Builds the pages of examples/ with the commands of its README, and opens them.

import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { launch, openMonitoredPage, serveFolders } from "../harness.mjs";
import { ROOT, blocks } from "../manual-pages.mjs";
import { folderWithPackage, shell } from "./installing.mjs";

let browser;
before(async () => { browser = await launch(); });
after(() => browser?.close());

/** Runs the commands that begin in the example's folder, and returns that. */
async function build(t, name) {
  const folder = await folderWithPackage(t);
  await cp(`${ROOT}examples`, folder, { recursive: true });
  await shell(folder, blocks("examples/README.md", "sh").find((it) => it.startsWith(`cd ${name}`)));
  return join(folder, name);
}

/** Opens a folder's page from disk, without a network. */
async function openFromDisk(t, folder) {
  const start = pathToFileURL(folder).href;
  const opened = await openMonitoredPage(t, browser, [start], { offline: true });
  await opened.page.goto(`${start}/index.html`);
  return opened;
}

/** Follows the story of the first frame to its question, and answers it. */
async function answerNo(page) {
  const frame = page.frameLocator("iframe").first();
  await page.locator("fault-line").first().evaluate((lab) => lab.setSpeed(1));
  const [next, answers] = [".story-continue[data-state=ready]", ".answer:enabled"]
    .map((it) => frame.locator(it));
  for (;;) {
    await next.or(answers).first().waitFor();
    if (await answers.count() > 0) break;
    await next.click();
  }
  await answers.getByText("No", { exact: true }).click();
  await frame.getByText(/^Right/).first().waitFor();
}

test("the plain page opens from disk and from a server, and hears the answer", async (t) => {
  const folder = await build(t, "plain");
  const site = await serveFolders(t, { "/week-5/": folder }, {});
  const served = await openMonitoredPage(t, browser, [site]);
  await served.page.goto(`${site}week-5/`);
  for (const open of [() => served, () => openFromDisk(t, folder)]) {
    const { page, pageErrors } = await open();
    await answerNo(page);
    await page.getByRole("status").getByText("Right.").waitFor();
    const second = await page.locator("fault-line").last().evaluate((lab) => lab.getState());
    assert.equal(second.protocol, "paxos");
    assert.deepEqual(pageErrors, []);
  }
});

test("a clicker goes through the slides and their story, without a network", async (t) => {
  const { page, pageErrors } = await openFromDisk(t, await build(t, "slides"));
  const [lab, frame] = [page.locator("fault-line"), page.frameLocator("iframe")];
  const step = frame.locator(".story-steps .current");
  const clickIntoStory = () => step.click({ position: { x: 12, y: 2 } });
  const slide = () => page.evaluate(() => globalThis.Reveal.getIndices().h);
  // A click misses the frame while its slide is still moving in.
  const waitForSlide = (index) => page.waitForFunction((index) =>
    globalThis.Reveal.getIndices().h === index && document.getAnimations().length === 0, index);
  await page.locator(".reveal.ready").waitFor();
  await page.keyboard.press("PageDown");
  await waitForSlide(1);
  await lab.evaluate((it) => it.setSpeed(1));
  const texts = new Set();
  for (let presses = 0; (await slide()) === 1; presses += 1) {
    assert.ok(presses < 60, "the story ends");
    // After a click the frame has the keys.
    if (presses === 3) await clickIntoStory();
    await page.keyboard.press("PageDown");
    while ((await lab.evaluate((it) => it.getState())).playing && (await slide()) === 1);
    texts.add(await step.textContent());
  }
  assert.ok(texts.size >= 5, `the clicker has shown ${texts.size} steps`);
  assert.equal(await slide(), 2);
  // The arrow keys belong to the slides again: at the story's end, and after Escape.
  await page.keyboard.press("ArrowLeft");
  await waitForSlide(1);
  await clickIntoStory();
  await page.waitForFunction(() => document.activeElement.localName === "fault-line");
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => document.activeElement === document.body);
  await page.keyboard.press("ArrowLeft");
  await waitForSlide(0);
  assert.deepEqual(pageErrors, []);
});
