// Swarms of up to a million nodes: playing, stepping back, crashing nodes and sharing.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, axeViolations, openMonitoredPage, servePage, slowTest } from "./harness.mjs";
import { choose, openStory, openTab, press, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { waitUntilStill } from "./timing.mjs";

/** A slow machine needs a while for a million nodes. */
const TIMEOUT_MS = 60_000;

/** Without its story, so that nothing stops the swarm. */
const ALONE = "autoplay=0&panels=inspector,sentence";

async function open(t, scene, { query = ALONE, ...options } = {}) {
  const site = await servePage(t);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(`${site}?${query}#${scenarioFragment(scene, "rumour")}`);
  // There are counts once the first nodes have started.
  await page.getByRole("img", { name: /^(Cycle|[\d.]+ s).*: / }).waitFor();
  return { site, page, pageErrors };
}

/** The text of the diagram as an object: `{ clock, susceptible: 7, … }`. */
async function readCounts(page) {
  const text = await page.getByRole("img", { name: /^Cycle|^[\d.]+ s/ }).getAttribute("aria-label");
  const [, clock, parts] = /^(.*?)\. (.*)\.$/.exec(text);
  const pairs = parts.split("; ").map((part) => part.split(": "));
  const number = (digits) => Number(digits.replace(/\D/g, ""));
  return { clock, ...Object.fromEntries(pairs.map(([role, count]) => [role, number(count)])) };
}

/** How many pixels of the diagram have each colour, the highest number first. */
const countColours = (page) => page.evaluate(() => {
  const canvas = document.querySelector("canvas");
  // Reading pixels from the canvas itself would make its later drawings slower.
  const copy = document.createElement("canvas");
  [copy.width, copy.height] = [canvas.width, canvas.height];
  const context = copy.getContext("2d", { willReadFrequently: true });
  context.drawImage(canvas, 0, 0);
  const { data } = context.getImageData(0, 0, copy.width, copy.height);
  const counts = new Map();
  const pixels = new Uint32Array(data.buffer);
  for (const pixel of pixels) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  return [...counts.values()].sort((a, b) => b - a);
});

/** Waits until the clock shows this text. */
const waitForClock = (page, clock) => page.waitForFunction(
  (clock) => document.querySelector(".clock").textContent === clock, clock);

/** Waits until the counts add up to this number, whichever cycle is shown. */
const waitForNodes = (page, count) => page.waitForFunction((count) => {
  const counts = document.querySelector("canvas").ariaLabel.split(": ").slice(1);
  return counts.reduce((sum, text) => sum + Number(text.replace(/\D/g, "")), 0) === count;
}, count);

/** Pauses in the first frame with this cycle or a later one: a click from here may come late. */
const pauseAfter = (page, cycle) => page.waitForFunction((cycle) => {
  const isReached = Number(/\d+/.exec(document.querySelector(".clock").textContent)) >= cycle;
  if (isReached) document.querySelector("button[aria-label=Pause]").click();
  return isReached;
}, cycle);

test("a swarm runs with other settings", async (t) => {
  const { page, pageErrors } = await open(t, "ten-thousand");
  const settings = await openTab(page, "Setup");
  const sites = settings.getByRole("spinbutton", { name: "nodes", exact: true });
  await sites.fill("2000000");
  await page.keyboard.press("Tab");
  await settings.getByRole("alert").filter({ hasText: "1000000" }).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await sites.fill("400");
  await page.keyboard.press("Tab");
  await waitForNodes(page, 400);
  await page.goBack();
  await waitForNodes(page, 10_000);
  assert.deepEqual(pageErrors, []);
});

test("a swarm's story has the sliders, and a changed field stays in its open group", async (t) => {
  const { page } = await open(t, "ten-thousand", { query: "autoplay=0" });
  const settings = await openTab(page, "Setup");
  await settings.getByRole("slider", { name: "Nodes" }).waitFor();
  await settings.getByText("Exact values").click();
  const sites = settings.getByRole("spinbutton", { name: "nodes", exact: true });
  await sites.fill("4000");
  await sites.press("Enter");
  await waitForNodes(page, 4_000);
  assert.ok(await sites.and(page.locator(":focus")).isVisible());
});

const step = async (page, name, clock) => {
  await press(page, name);
  await waitForClock(page, clock);
};

slowTest("a million nodes spread a rumour, and a step back shows the slice before", async (t) => {
  const { page, pageErrors } = await open(t, "a-million");
  assert.deepEqual(await readCounts(page), { clock: "Cycle 0", susceptible: 1_000_000 });
  await choose(page, "Speed", { label: "100 slices/s" });
  await Promise.all([pauseAfter(page, 17), press(page, "Play")]);
  await waitUntilStill(page);
  const state = await readCounts(page);
  const cycle = Number(state.clock.replace("Cycle ", ""));
  assert.ok(state.susceptible < 950_000, `many nodes know it: ${JSON.stringify(state)}`);
  const colours = await countColours(page);
  // Every node has a cell, and every role a colour of its own.
  const roleCounts = Object.values(state).filter((count) => Number(count) > 0);
  for (const count of roleCounts) assert.ok(colours.includes(count), `${count} of ${colours}`);
  await step(page, "One slice back", `Cycle ${cycle - 1}`);
  const before = await readCounts(page);
  assert.ok(before.susceptible > state.susceptible);
  assert.notDeepEqual(await countColours(page), colours);
  await step(page, "One slice forward", `Cycle ${cycle}`);
  assert.deepEqual(await readCounts(page), state);
  assert.deepEqual(await countColours(page), colours);
  assert.deepEqual(pageErrors, []);
});

test("keys play, step and go to the start", async (t) => {
  const { page, pageErrors } = await open(t, "ten-thousand");
  await page.keyboard.press("l");
  await page.keyboard.press("l");
  await waitForClock(page, "Cycle 2");
  await page.keyboard.press("j");
  await waitForClock(page, "Cycle 1");
  await page.keyboard.press("k");
  await page.waitForFunction(() => /\d+/.exec(document.querySelector(".clock").textContent) >= 4);
  await page.keyboard.press("k");
  await page.keyboard.press("Home");
  await waitForClock(page, "Cycle 0");
  const slider = page.getByRole("slider", { name: "Timeline" });
  await slider.focus();
  await page.keyboard.press("ArrowRight");
  await waitForClock(page, "Cycle 1");
  assert.match(await page.getByRole("status").textContent(), /susceptible: /);
  assert.deepEqual(pageErrors, []);
});

test("a crash of a quarter of the nodes can be shared in a link and undone", async (t) => {
  const { page, site, pageErrors } = await open(t, "ten-thousand");
  for (let cycle = 1; cycle <= 12; cycle += 1) {
    await step(page, "One slice forward", `Cycle ${cycle}`);
  }
  await press(page, "Crash a quarter");
  await step(page, "One slice forward", "Cycle 13");
  const crashed = await readCounts(page);
  assert.ok(crashed.down > 2_200 && crashed.down < 2_800, JSON.stringify(crashed));
  await press(page, "Share");
  const link = await page.getByRole("textbox", { name: /^Link to this run/ }).inputValue();
  await page.keyboard.press("Escape");
  const other = await openMonitoredPage(t, browser, [site]);
  await other.page.goto(link.replace("#", "?autoplay=0#"));
  await other.page.getByRole("img", { name: /^Cycle 13/ }).waitFor();
  assert.deepEqual(await readCounts(other.page), crashed);
  await press(page, "Undo");
  await waitUntilStill(page);
  await step(page, "One slice forward", "Cycle 13");
  assert.equal((await readCounts(page)).down, undefined);
  assert.deepEqual([...pageErrors, ...other.pageErrors], []);
});

test("a partition shows how many know on each side, and can be healed and undone", async (t) => {
  const { page, pageErrors } = await open(t, "ten-thousand");
  const labels = async () => (await page.locator(".swarm-side p").allTextContents())
    .map((label) => label.replaceAll("\u202f", ""));
  await press(page, "Partition");
  await step(page, "One slice forward", "Cycle 1");
  assert.deepEqual(await labels(), ["1 of 5000 know", "0 of 5000 know"]);
  assert.deepEqual(await axeViolations(page), []);
  await press(page, "Heal");
  assert.deepEqual(await labels(), ["1 of 10000 know"]);
  await press(page, "Undo");
  assert.equal((await labels()).length, 2);
  assert.deepEqual(pageErrors, []);
});

test("cells have the colours that the roles have in the graph", async (t) => {
  const { page } = await open(t, "ten-thousand");
  for (const [cell, token] of [[1, "--good"], [2, "--link-color"]]) {
    const [own, wanted] = await page.locator(`[data-cell="${cell}"]`).evaluate((swatch, token) => {
      swatch.style.outlineColor = `var(${token})`;
      const { color, outlineColor } = getComputedStyle(swatch);
      return [color, outlineColor];
    }, token);
    assert.equal(own, wanted);
  }
  await page.getByRole("list", { name: "Nodes by role" }).getByText("spreads it").waitFor();
});

slowTest("one slider leads from the graph to a swarm and back, and keeps the focus", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site]);
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(`${site}?autoplay=0#${scenarioFragment("sandbox", "rumour")}`);
  await openTab(page, "Setup");
  await page.getByRole("slider", { name: "Nodes" }).press("End");
  await page.getByText(/of 1\s000\s000 know/).waitFor();
  await page.getByRole("region", { name: "What is going on" }).getByText(/rumour/).waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.keyboard.press("Home");
  await page.getByRole("list", { name: "Nodes", exact: true }).waitFor({ state: "attached" });
  await page.locator("[data-control=nodes] input[aria-valuetext='5']:focus").waitFor();
  await press(page, "Undo");
  await page.getByText(/of 1\s000\s000 know/).waitFor();
  await press(page, "Undo");
  await page.locator("[data-control=nodes] input[aria-valuetext='30']").waitFor();
  assert.ok(await page.getByRole("button", { name: "Undo" }).isDisabled());
  assert.deepEqual(pageErrors, []);
});

test("the story of a swarm waits, asks what the counts answer, and leads on", async (t) => {
  const { page, pageErrors } = await open(t, "ten-thousand", { query: "theme=light" });
  const cycles = [10, 14, 17];
  for (const cycle of cycles) {
    await press(page, "Continue");
    await waitForClock(page, `Cycle ${cycle}`);
    await page.getByRole("img", { name: `Cycle ${cycle}.` }).waitFor();
  }
  assert.ok(await page.getByRole("button", { name: "Show the answer" }).isVisible(), "it asks");
  await press(page, "Yes, every one");
  await page.locator(".story").getByText("The answer is “No, some never do”.").waitFor();
  assert.match(await page.locator(".current").textContent(), /will never hear it/);
  await page.getByText("Next: A million nodes", { exact: true }).waitFor();
  await press(page, "Back");
  await waitForClock(page, "Cycle 17");
  await press(page, "Crash a quarter");
  await press(page, "One slice forward");
  await press(page, "Back to the story");
  await waitForClock(page, "Cycle 17");
  assert.deepEqual(pageErrors, []);
});

test("with edit=0 no key changes a swarm", async (t) => {
  const { page, pageErrors } = await open(t, "a-quarter-lost", { query: `${ALONE}&edit=0` });
  await page.keyboard.press("Control+z");
  await page.getByRole("alert").getByText("only lets you watch").waitFor();
  assert.equal(await page.getByRole("region", { name: "Tools" }).isVisible(), false);
  assert.deepEqual(pageErrors, []);
});

slowTest("a swarm and a run of events take each other's place without a reload", async (t) => {
  const { page, pageErrors } = await open(t, "ten-thousand", { query: "autoplay=0" });
  await page.evaluate(() => { globalThis.isSamePage = true; });
  await openStory(page, "Gossip", "A rumour spreads");
  await page.getByRole("list", { name: "Nodes" }).getByRole("button").first().waitFor();
  await openStory(page, "Gossip", "Ten thousand nodes");
  await page.getByRole("img", { name: /^Cycle/ }).waitFor();
  await page.goBack();
  await page.getByRole("list", { name: "Nodes" }).getByRole("button").first().waitFor();
  assert.ok(await page.evaluate(() => globalThis.isSamePage));
  assert.deepEqual(pageErrors, []);
});

for (const theme of ["light", ...atNight("dark", "contrast")]) {
  for (const viewport of [[1280, 800], ...atNight([390, 844], [320, 568])]) {
    const [width, height] = viewport;
    test(`axe finds nothing in a swarm: ${theme}, ${width} pixels wide`, async (t) => {
      const query = `autoplay=0&theme=${theme}`;
      const { page, pageErrors } =
        await open(t, "a-quarter-lost", { query, viewport: { width, height } });
      await page.keyboard.press("Shift+L");
      await page.keyboard.press("l");
      const wide = await page.evaluate(() => document.documentElement.scrollWidth);
      assert.ok(wide <= width, `the page is ${wide} pixels wide`);
      assert.deepEqual(await axeViolations(page), []);
      assert.deepEqual(pageErrors, []);
    });
  }
}

test("an embedded swarm shows the cells, the legend and the chart", async (t) => {
  const query = "autoplay=0&embed=1";
  const { page, pageErrors } =
    await open(t, "ten-thousand", { query, viewport: { width: 560, height: 315 } });
  await page.getByRole("list", { name: "Nodes by role" }).waitFor();
  await page.getByRole("img", { name: "Number of nodes in each role over time" }).waitFor();
  for (const selector of ["canvas", ".curve"]) {
    const box = await page.locator(selector).boundingBox();
    assert.ok(box.width > 100 && box.height > 50, `${selector}: ${JSON.stringify(box)}`);
  }
  assert.equal(await page.getByRole("banner").count(), 0);
  assert.deepEqual(pageErrors, []);
});
