// The questions “Is it safe with a changed rule?” and “How fast does gossip spread?”

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, visit } from "./course-user.mjs";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";
import { inViewer } from "./sharing.mjs";

/** @typedef {import("playwright-core").Page} Page */

const PHONE = { viewport: { width: 320, height: 640 }, colorScheme: "dark" };

/** @type {(page: Page, hasText: string | RegExp) => Promise<string>} */
const answer = (page, hasText) =>
  page.locator('.answer-card[aria-busy="false"]', { hasText }).innerText();
/** @param {Page} page */
const fits = (page) =>
  page.locator(".ask-content").evaluate((pane) => pane.scrollWidth <= pane.clientWidth);

test("a line is changed, and its answer follows a prediction and can be played", async (t) => {
  const { page, pageErrors } = await visit(t, browser, await servePage(t), "p=raft&ask=change");
  await button(page, "Change the line “remember whom I voted for”").press("Enter");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.waitForURL(/ask=change\.forget_vote/);
  assert.equal(await page.locator(".pseudocode del").innerText(), "remember whom I voted for");
  await button(page, "It breaks safety").click();
  const found = await answer(page, "That matches your prediction");
  assert.deepEqual(await axeViolations(page), []);
  await button(page, "Play this run").click();
  await button(page, "Continue").waitFor();
  await button(page, "Back to the question").click();
  assert.equal(await answer(page, "prediction"), found);
  await button(page, "Choose another line").click();
  await page.locator(".answer-card").waitFor({ state: "detached" });
  assert.equal(await page.locator(".pseudocode del").count(), 0);
  assert.deepEqual(pageErrors, []);
});

slowTest("a link names a change, whose search can be stopped", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await visit(t, browser, site, "p=raft&ask=change.unknown", PHONE);
  await page.getByRole("alert").getByText("does not have").waitFor();
  await page.goto(`${site}#p=raft&ask=change.back_up_by_one`);
  // Both clicks are made in the page, because a fast machine would finish the search in between.
  const pressed = await button(page, "Show the answer").evaluate(async (ask) => {
    ask.click();
    await new Promise((resolve) => setTimeout(resolve));
    const stop = document.querySelector(".answer-buttons button");
    const label = stop.textContent;
    stop.click();
    return label;
  });
  assert.equal(pressed, "Stop");
  await answer(page, "What do you think");
  assert.ok(await fits(page));
  assert.deepEqual(pageErrors, []);
});

/** The labels of the axes in the page and in the saved picture, each placed from the first. */
async function labelsOfChart(page) {
  await page.evaluate(() => {
    const { createObjectURL } = URL;
    URL.createObjectURL = (file) => {
      if (file.type === "image/svg+xml") globalThis.savedSvg = file.text();
      return createObjectURL(file);
    };
  });
  await Promise.all([page.waitForEvent("download"), button(page, "Save the picture").click()]);
  const places = (chart) => {
    const isFile = chart.parentNode === document.body;
    const labels = [...chart.querySelectorAll(isFile ? "text[transform]" : "text")];
    return labels.map((label) => {
      const [own, first] = [label, labels[0]].map((it) => it.getBoundingClientRect());
      return { text: label.textContent, x: own.right - first.right, y: own.top - first.top };
    });
  };
  const svg = await page.evaluate(() => globalThis.savedSvg);
  return [await page.locator(".spread-chart").evaluate(places), await inViewer(page, svg, places)];
}

test("gossip's answer follows the numbers, which are in the link, and is played", async (t) => {
  const link = "p=rumour&ask=spread.100.3.10.200.pull";
  const { page, pageErrors } = await visit(t, browser, await servePage(t), link, PHONE);
  assert.match(await answer(page, "99 % of the 100 nodes"), /median of 200 runs/);
  assert.equal(await page.getByLabel("Push or pull").inputValue(), "Pull");
  assert.equal(await page.locator(".spread-median path, .spread-predicted path").count(), 2);
  assert.ok(await fits(page));
  assert.deepEqual(await axeViolations(page), []);

  const [shown, saved] = await labelsOfChart(page);
  assert.ok(shown.length >= 10);
  shown.forEach(({ text, x, y }, index) => assert.ok(
    saved[index].text === text && Math.hypot(saved[index].x - x, saved[index].y - y) < 2, text));

  const nodes = page.getByRole("textbox", { name: "Nodes" });
  await nodes.fill("2000000");
  await page.getByRole("alert").getByText("“Nodes” must be a whole number from 2").waitFor();
  assert.equal(await nodes.inputValue(), "2000000");
  assert.equal(await page.locator(".answer-card").count(), 0);
  await nodes.fill("50");
  const found = await answer(page, "99 % of the 50 nodes");
  await page.waitForURL(/ask=spread\.50\.3\.10\.200\.pull/);
  await button(page, "Play this run").click();
  await page.locator("canvas").first().waitFor();
  await page.goBack();
  assert.equal(await answer(page, "99 %"), found);
  assert.deepEqual(pageErrors, []);
});
