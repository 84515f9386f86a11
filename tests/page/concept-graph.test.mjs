// The graph around a concept: its arrows, moving through it, its layouts, and embedding it.

import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { test } from "node:test";
import { courseFragment } from "./course-user.mjs";
import {
  NIGHTLY, atNight, axeViolations, openMonitoredPage, serveHost, servePage, slowTest,
} from "./harness.mjs";
import { browser } from "./shared-browser.mjs";
import { routeFromNow } from "./timing.mjs";

/** Opens an address, and waits for its graph. */
async function open(t, address, options = {}) {
  const site = await servePage(t);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site],
    { viewport: { width: 1280, height: 800 }, ...options });
  page.setDefaultTimeout(10_000);
  await page.goto(site + address);
  await page.locator(".concept-graph").waitFor();
  return { page, pageErrors };
}

const link = (scope, name) => scope.getByRole("link", { name, exact: true });
const box = (page, name) => link(page.getByRole("navigation", { name: "Neighbours" }), name);
const isCentre = (page, name) => box(page, name).and(page.locator("[aria-current]")).waitFor();
const group = (page, title) => page.locator(`.concept-graph h2:text-is("${title}") + ul a`);
const focused = (page) => page.evaluate(() => document.activeElement.textContent);

test("the first concept has its neighbours, and a click moves one to the centre", async (t) => {
  const { page, pageErrors } =
    await open(t, "#c=distributed-systems", { reducedMotion: "no-preference" });
  assert.deepEqual(await group(page, "Know this first").allInnerTexts(),
    ["Concurrency", "Operating systems"]);
  assert.ok((await group(page, "Leads to").allInnerTexts()).includes("Microservices"));
  const related = await group(page, "Related").allInnerTexts();
  for (const title of ["Cloud computing", "Blockchain", "Load balancing"]) {
    assert.ok(related.includes(title), title);
  }
  assert.ok(!await page.locator(".stage").isVisible(), "the page shows the graph or the run");

  // The graph needs no more code, so no click waits for a protocol.
  await routeFromNow(page, "**/*.wasm*", () => {});
  await page.getByText("Common mistakes").click();
  const start = await box(page, "Microservices").boundingBox();
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Animation.setPlaybackRate", { playbackRate: 0 });
  await box(page, "Microservices").click();
  await isCentre(page, "Microservices");
  await page.getByRole("heading", { level: 1, name: "Microservices" }).waitFor();
  assert.match(page.url(), /#c=microservices$/);
  assert.ok(await page.locator(".misconceptions").isVisible(), "a fold stays open");
  const { y, height } = await box(page, "Microservices").boundingBox();
  assert.ok(Math.abs(y + height / 2 - start.y - start.height / 2) < 2, "it starts where it was");
  await devTools.send("Animation.setPlaybackRate", { playbackRate: 1 });
  await box(page, "Microservices").evaluate((it) =>
    Promise.all(it.getAnimations().map((glide) => glide.finished)));
  assert.ok((await box(page, "Microservices").boundingBox()).x < start.x - 200, "and glides left");
  await page.goBack();
  await isCentre(page, "Distributed systems");
  assert.deepEqual(pageErrors, []);
});

test("the arrow keys follow the arrows, and the focus goes with the centre", async (t) => {
  const { page, pageErrors } = await open(t, "#c=distributed-systems", { reducedMotion: "reduce" });
  const press = async (...keys) => {
    for (const key of keys) await page.keyboard.press(key);
    return focused(page);
  };
  await box(page, "Distributed systems").focus();
  assert.ok((await group(page, "Leads to").allInnerTexts()).includes(await press("ArrowRight")));
  assert.equal(await press("ArrowLeft"), "Distributed systems");
  assert.ok((await group(page, "Related").allInnerTexts()).includes(await press("ArrowDown")));
  assert.equal(await press("ArrowLeft", "ArrowUp"), "Distributed systems");
  assert.equal(await press("ArrowLeft", "ArrowDown"), "Operating systems");
  await press("Enter");
  await isCentre(page, "Operating systems");
  assert.equal(await focused(page), "Operating systems");
  assert.equal(await page.evaluate(() => document.getAnimations().length), 0, "nothing glides");
  assert.equal(await press("Tab"), "Distributed systems");
  assert.equal(await press("Tab"), "See an example");
  await press("Enter");
  await page.getByRole("figure").filter({ hasText: "take turns on the processor" }).waitFor();
  await link(page, "Neighbours").click();
  await isCentre(page, "Operating systems");
  assert.deepEqual(pageErrors, []);
});

test("from the graph, the header opens the playground of the concept", async (t) => {
  const { page } = await open(t, "#c=paxos");
  await page.getByRole("button", { name: "Playground" }).click();
  await page.waitForURL(/#p=paxos&scene=sandbox/);
});

slowTest("in a course, the graph and the run are the same item", async (t) => {
  const items = [{ concept: "raft" }, { concept: "cap" }];
  const { page, pageErrors } =
    await open(t, `#${courseFragment({ title: "Week 1", items })}&item=1`);
  await link(page, "See it run").click();
  await page.getByRole("region", { name: "Story" }).waitFor();
  await link(page, "Neighbours").click();
  await isCentre(page, "Raft");
  await page.getByRole("link", { name: /^Next in the course/ }).waitFor();
  assert.match(page.url(), /item=1$/);
  assert.deepEqual(pageErrors, []);
});

test("as a figure the graph is alone, and a tap leaves the host's history alone", async (t) => {
  const site = await servePage(t);
  const host = await serveHost(t, `<!doctype html><title>Notes</title>
    <script defer src="${site}fault-line.classic.js"></script>
    <fault-line link="#c=quorum&graph" figure></fault-line>`);
  const { page, pageErrors } =
    await openMonitoredPage(t, browser, [site, host], { hasTouch: true });
  await page.goto(host);
  const frame = page.frameLocator("iframe");
  await isCentre(frame, "Quorum");
  const entries = await page.evaluate(() => history.length);
  await box(frame, "Consensus").tap();
  await isCentre(frame, "Consensus");
  assert.equal(await page.evaluate(() => history.length), entries);
  assert.equal(await frame.locator(".header-bar:visible, .fold").count(), 0);
  assert.equal(await link(frame, "Read more in Faultline").getAttribute("href"),
    `${site}index.html#c=consensus&graph`);
  assert.deepEqual(await axeViolations(page.frames()[1]), []);
  assert.deepEqual(pageErrors, []);
});

slowTest("in a frame or with options of the run, a concept opens with its run", async (t) => {
  const site = await servePage(t);
  const host = await serveHost(t, `<iframe src="${site}#c=paxos" width=1200 height=700></iframe>`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host]);
  for (const address of [`${site}?figure=1#c=paxos`, `${site}?autoplay=1#c=paxos`, host]) {
    await page.goto(address);
    await page.frames().at(-1).locator(".node-button").first().waitFor();
  }
  const frame = page.frames()[1];
  await link(frame, "Neighbours").click();
  await box(frame, "Multi-Paxos").click();
  await isCentre(frame, "Multi-Paxos");
  await frame.evaluate(() => { location.hash = "c=raft"; });
  await frame.locator(".node-button").first().waitFor();
  assert.deepEqual(pageErrors, []);
});

/** What is wrong with a graph: its boxes, its headings, and its arrows. */
function flaws(graph) {
  const all = (selector) => [...graph.querySelectorAll(selector)];
  const areaOfText = (element) => {
    const range = document.createRange();
    range.selectNodeContents(element);
    return range.getBoundingClientRect();
  };
  const isIn = (inner, outer) => inner.left >= outer.left && inner.right <= outer.right
    && inner.top >= outer.top && inner.bottom <= outer.bottom;
  const overlap = (a, b) =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const depth = ({ x, y }, { left, right, top, bottom }) =>
    Math.min(x - left, right - x, y - top, bottom - y);
  const { left, right, top } = graph.getBoundingClientRect();
  const picture = { left: Math.max(left, 0), right: Math.min(right, innerWidth), top,
    bottom: top + graph.scrollHeight };
  const parts = all("a, h2").map((it) =>
    ({ it, area: it.matches("a") ? it.getBoundingClientRect() : areaOfText(it) }));
  const found = [];
  for (const { it, area } of parts) {
    const name = it.textContent;
    if (!isIn(area, picture)) found.push(`${name} leaves the picture`);
    if (!isIn(areaOfText(it), area)) found.push(`${name} leaves its box`);
    if (parts.some((other) => other.it !== it && overlap(area, other.area))) {
      found.push(`${name} overlaps`);
    }
  }
  const centre = graph.querySelector("[aria-current]");
  const arrows = all("g");
  if (arrows.length !== all("li").length) return [...found, `there are ${arrows.length} arrows`];
  all("li a").forEach((neighbour, index) => {
    const [line, head] = arrows[index].children;
    const at = (path, length) => path.getPointAtLength(length).matrixTransform(path.getScreenCTM());
    const touches = (point, it) => Math.abs(depth(point, it.getBoundingClientRect())) < 2;
    const length = line.getTotalLength();
    const isRight = neighbour.closest(".after")
      ? touches(at(line, 0), centre) && touches(at(head, 0), neighbour)
      : touches(at(line, length), neighbour) && touches(at(head, 0), centre);
    if (!isRight) found.push(`the arrow of ${neighbour.textContent} is loose`);
    const points = Array.from({ length: 24 }, (_, step) => at(line, length * step / 24));
    const crossed = parts.find(({ area }) => points.some((point) => depth(point, area) > 2));
    if (crossed) found.push(`an arrow crosses ${crossed.it.textContent}`);
  });
  return found;
}

/** The concepts with the most neighbours on each side, with the longest titles, and the fewest. */
const HARDEST =
  ["consensus", "replication", "eventual-consistency", "state-machine", "fast-paxos"];
const FILES = (await readdir(new URL("../../crates/teaching/concepts/texts/", import.meta.url)))
  .filter((name) => name.endsWith(".toml"));

for (const language of ["es", ...atNight("en", "zh")]) {
  test(`no boxes overlap or leave the picture, and arrows join them: ${language}`, async (t) => {
    const { page, pageErrors } = await open(t, `?lang=${language}&motion=reduced#c=raft`);
    const ids = NIGHTLY ? FILES.map((name) => name.replace(".toml", "")) : HARDEST;
    for (const [width, height] of [[1280, 800], [320, 568], [640, 700], ...atNight([1030, 600])]) {
      await page.setViewportSize({ width, height });
      for (const id of ids) {
        await page.evaluate((fragment) => { location.hash = fragment; }, `c=${id}`);
        await page.locator(`.concept-graph [aria-current][href="#c=${id}"]`).waitFor();
        const graph = page.locator(".concept-graph");
        assert.deepEqual(await graph.evaluate(flaws), [], `${id} at ${width} pixels`);
        const scrolls = await graph.evaluate((it) => it.scrollHeight > it.clientHeight);
        assert.ok(width !== 1280 || !scrolls, `${id} fits without scrolling`);
      }
    }
    assert.deepEqual(pageErrors, []);
  });
}
