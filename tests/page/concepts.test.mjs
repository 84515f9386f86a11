// The concepts: a map, a page with a live run for each, and words that are explained everywhere.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { NIGHTLY, axeViolations, launch, openMonitoredPage, servePage } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { holdTimers } from "./timing.mjs";

let browser;
before(async () => { browser = await launch(); });
after(() => browser?.close());

/** Opens a place of the map; nothing plays by itself. */
async function open(t, fragment, { query = "autoplay=0", ...options } = {}) {
  const site = await servePage(t);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
  page.setDefaultTimeout(10_000);
  await page.goto(`${site}?${query}#${fragment}`);
  await page.locator(".place").waitFor({ state: "attached" });
  const user = new PageUser(page, page, pageErrors);
  return { page, pageErrors, user };
}

/** The concepts of a map whose titles do not fit into their boxes. */
const cutTitles = (page) => page.locator(".concept").evaluateAll((boxes) => boxes
  .filter((box) => box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth)
  .map((box) => box.textContent));

/** Exactly this title: that of the page before may contain it. */
const heading = (page, name) => page.getByRole("heading", { level: 1, name, exact: true });
const map = (page) => page.getByRole("navigation", { name: "Map" });

test("from the first page to the map, to a concept, into the lab, and back again", async (t) => {
  const { page, pageErrors, user } = await open(t, "");
  await page.getByRole("link", { name: "Map" }).click();
  await heading(page, "How it all hangs together").waitFor();
  await map(page).getByRole("link", { name: "Quorum" }).click();
  await heading(page, "Quorum").waitFor();
  await user.actOnNode("n1", "Crash");
  await user.press("Open the lab");
  await heading(page, /Raft/).waitFor();
  assert.deepEqual(await user.nodesInRole("crashed"), ["n1"], "the lab keeps the moment");
  await page.getByRole("link", { name: "Quorum" }).click();
  await heading(page, "Quorum").waitFor();
  assert.deepEqual(await user.nodesInRole("crashed"), [], "a link opens the page anew");
  await page.goBack();
  await heading(page, /Raft/).waitFor();
  await page.goBack();
  await heading(page, "Quorum").waitFor();
  await page.goBack();
  await heading(page, "How it all hangs together").waitFor();
  await page.goBack();
  await heading(page, /The first leader/).waitFor();
  assert.deepEqual(pageErrors, []);
});

/** Looks at the page of a concept, and returns its title. */
async function readConcept(page, user) {
  const title = await page.getByRole("heading", { level: 1 }).innerText();
  assert.ok((await user.nodes()).length > 1, title);
  assert.deepEqual(await cutTitles(page), [], title);
  const shown = page.locator(".concept-text");
  assert.ok((await shown.innerText()).length > 1000, title);
  return title;
}

/** How many pages of the course, and how many beside it, are read. */
const PAGES_READ = NIGHTLY ? Infinity : 6;

test("links lead through the course, and back to it from the concepts beside it", async (t) => {
  const { page, pageErrors, user } = await open(t, "c=distributed-systems");
  const next = page.getByRole("link", { name: /^Next · \d+ of \d+/ });
  const [, count] = /of (\d+)/.exec(await next.innerText());
  const seen = new Set();
  for (;;) {
    const title = await readConcept(page, user);
    assert.ok(!seen.has(title), title);
    seen.add(title);
    if (seen.size === PAGES_READ || (await next.count()) === 0) break;
    const name = (await next.locator("b").innerText());
    await next.click();
    await heading(page, name).waitFor();
  }
  assert.equal(seen.size, Math.min(Number(count), PAGES_READ));
  const goToMap = () => page.getByRole("link", { name: "Map", exact: true }).click();
  await goToMap();
  await page.getByText(new RegExp(`You have read ${seen.size} of \\d+\\.`)).waitFor();
  const unread = map(page).locator(".band .concept:not(.read)");
  for (let read = 0; read < PAGES_READ && (await unread.count()) > 0; read += 1) {
    const name = await unread.first().evaluate((link) => link.firstChild.textContent);
    await unread.first().click();
    await heading(page, name).waitFor();
    await readConcept(page, user);
    assert.equal(await page.getByRole("link", { name: /^Next/ }).count(), 1, name);
    await goToMap();
    await heading(page, "How it all hangs together").waitFor();
  }
  assert.deepEqual(pageErrors, []);
});

for (const [width, height, embed] of [[1280, 800, 0], [390, 844, 0], [640, 400, 1]]) {
  test(`a word of a story says what it means, and leads on: ${width} pixels`, async (t) => {
    const options = { viewport: { width, height }, query: `autoplay=0&embed=${embed}` };
    const { page, pageErrors } = await open(t, "", { ...options, prepare: holdTimers(1_500) });
    // The glossary is fetched after this time.
    await page.evaluate(() => globalThis.fireHeldTimers());
    const story = page.getByRole("region", { name: "Story" });
    const word = story.getByRole("button", { name: "leader", exact: true });
    await word.click();
    await story.getByRole("status").filter({ hasText: "More about" }).waitFor();
    assert.equal(await word.getAttribute("aria-expanded"), "true");
    await story.getByRole("link", { name: /^More about / }).click();
    await heading(page, "Leader election").waitFor();
    assert.deepEqual(pageErrors, []);
  });
}

test("the map is walked with the arrow keys, and Enter opens a concept", async (t) => {
  const { page, pageErrors } = await open(t, "map");
  await map(page).getByRole("link", { name: "Distributed systems", exact: true }).focus();
  await page.keyboard.press("ArrowRight");
  const name = await page.evaluate(() => document.activeElement.firstChild.textContent);
  assert.notEqual(name, "Distributed systems");
  await page.keyboard.press("Enter");
  await heading(page, name).waitFor();
  // The map around a concept works in the same way.
  await map(page).getByRole("link", { name, exact: true }).focus();
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Enter");
  await heading(page, "Distributed systems").waitFor();
  assert.deepEqual(pageErrors, []);
});

test("the command palette finds concepts", async (t) => {
  const { page, pageErrors } = await open(t, "map");
  await heading(page, "How it all hangs together").waitFor();
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog", { name: "Find" }).waitFor();
  await page.keyboard.type("quorum");
  await page.keyboard.press("Enter");
  await heading(page, "Quorum").waitFor();
  assert.deepEqual(pageErrors, []);
});

test("an unknown concept is a message, and the page works", async (t) => {
  const { page } = await open(t, "c=../page");
  await page.getByRole("alert").getByText("the map has no concept “../page”").waitFor();
  await heading(page, /The first leader/).waitFor();
});

const SIZES = [[1920, 1080, "dark"], [1280, 800, "light"], [390, 844, "dark"], [320, 568, "light"]];
for (const [width, height, theme] of SIZES) {
  for (const place of ["map", "c=raft"]) {
    test(`${place} fits into ${width} pixels, and axe finds no violations`, async (t) => {
      const viewport = { width, height };
      const { page, pageErrors } =
        await open(t, place, { viewport, query: `autoplay=0&theme=${theme}` });
      await heading(page, place === "map" ? /hangs together/ : "Raft").waitFor();
      const wide = await page.evaluate(() => document.documentElement.scrollWidth);
      assert.ok(wide <= width, `the page is ${wide} pixels wide`);
      assert.deepEqual(await cutTitles(page), [], "every title fits into its box");
      assert.deepEqual(await axeViolations(page), []);
      assert.deepEqual(pageErrors, []);
    });
  }
}
