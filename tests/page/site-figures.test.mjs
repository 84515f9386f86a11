// A site after `faultline figures`: the pictures come first, and the simulator follows.

import assert from "node:assert/strict";
import { readdirSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import {
  LECTURE, addFigures, button, captionsOf, fenced, folderWith, liveFrame, printedCaptions,
  readThrough, step,
} from "./built-site.mjs";
import {
  CONTENT_TYPES, DIST, axeViolations, listen, openMonitoredPage, serveFolders, slowTest,
} from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

const [RAFT, PAXOS] = LECTURE;
const MARKUP = 'raft A B C\n> </script><img src=x onerror="alert(1)"> & ok\nB times out\n> Zoë 领导';
const GAP = '<p style="height: 3000px"></p>';
const WASM = /\.wasm(\.\w+)?$/;

const html = (body) => `<!doctype html><html lang="en"><meta charset="utf-8"><title>Notes</title>
  <link rel="icon" href="data:,"><main style="max-width: 700px"><h1>Notes</h1>${body}</main>`;
const element = (script) => `<fault-line><script type="text/faultline">
${script.replace(/^/gm, "\t ").replace("</", "<\\/")}</script></fault-line>`;

/** Opens a page in a subfolder. No WebAssembly arrives until `release` is called. */
async function open(t, body, { hasCopy = false, ...options } = {}) {
  const folder = await folderWith(t, { "week/1.html": html(body) });
  await addFigures(folder, ...(hasCopy ? [] : ["--site", "/lab/"]));
  const site = await serveFolders(t, { "/notes/": folder, "/lab/": DIST }, {});
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
  page.setDefaultTimeout(60_000);
  let release;
  const released = new Promise((resolve) => { release = resolve; });
  await page.route(WASM, async (route) => route[await released]());
  await page.goto(`${site}notes/week/1.html`, { waitUntil: "domcontentloaded" });
  return { page, pageErrors, folder, release, figures: await page.locator("fault-line").all() };
}

test("the live figure takes over at the reader's step, with the focus and no jump", async (t) => {
  const { page, pageErrors, folder, release, figures: [figure] } =
    await open(t, fenced(RAFT), { hasCopy: true, reducedMotion: "reduce" });
  const captions = captionsOf(RAFT);
  await step(figure, captions[0]).waitFor();
  const box = await figure.boundingBox();
  await button(figure, "Next").click();
  await step(figure, captions[1]).waitFor();
  const next = await button(figure, "Next").boundingBox();
  release("continue");
  const frame = liveFrame(figure);
  await step(frame, captions[1]).waitFor();
  const focused = await frame.locator("button:focus").boundingBox();
  assert.ok(Math.hypot(focused.x - next.x, focused.y - next.y) < 6, "Next is where it was");
  await page.keyboard.press("Enter");
  await step(frame, captions[2]).waitFor();
  assert.deepEqual([await figure.boundingBox(), pageErrors], [box, []]);
  const files = readdirSync(folder, { recursive: true });
  const bytes = files.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
  assert.ok(bytes < 15e6, `the site has ${bytes} bytes`);
});

test("without WebAssembly every step is printed and can be read, as text", async (t) => {
  const scripts = [RAFT, PAXOS, MARKUP];
  const { page, release, figures } = await open(t,
    [fenced(RAFT), fenced(PAXOS), element(MARKUP)].join(GAP),
    { viewport: { width: 320, height: 640 } });
  release("abort");
  await page.locator(".strip").nth(2).waitFor({ state: "attached" });
  assert.deepEqual(await printedCaptions(page), scripts.flatMap(captionsOf));
  for (const [index, figure] of figures.entries()) await readThrough(figure, scripts[index]);
  await page.addStyleTag({ content: "body { background: #111; color: #eee }" });
  await figures[2].locator('.stage img[src*="0d1326"][src*="356"]').waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 320);
  assert.deepEqual(await axeViolations(page, { iframes: false }), []);
});

test("an answer is printed, and after a click on a node the run plays on", async (t) => {
  const script = "raft A B C\nA times out\n> A leads.\nask Does it stay?\n" +
    "- Yes if A is leader\n- No\nbecause Nothing fails.\nwait 1ms\n> It stays.";
  const { page, release, figures: [figure] } =
    await open(t, fenced(script), { reducedMotion: "no-preference" });
  release("continue");
  const frame = liveFrame(figure);
  await frame.getByRole("button", { name: /^A, leader/ }).click();
  await button(frame, "Back to the story").waitFor();
  await button(frame, "Pause").click();
  assert.match((await printedCaptions(page))[1], /^The answer is “Yes”. Nothing fails.It stays/);
});

test("a figure fits its slide, and gets the clicker's keys before the deck", async (t) => {
  const { page, figures: [figure] } = await open(t, `<div class="reveal">
    <div class="slides" style="height: 400px"><section class="present"><h2>Paxos</h2>
    ${fenced(PAXOS)}</section><section>${fenced(MARKUP)}</section></div></div><script>
    document.onkeydown = ({ keyCode }) => { document.title += keyCode; }</script>`);
  await step(figure, "foo is chosen").waitFor();
  await page.waitForFunction(() => document.querySelector("section").offsetHeight <= 400);
  await page.keyboard.press("PageDown");
  await step(figure, "C reports foo").waitFor();
  await page.keyboard.press("ArrowRight");
  assert.equal(await page.title(), "Notes39");
  // As reveal.js does when a phone is turned.
  await page.locator(".slides").evaluate((slides) => { slides.innerHTML += ""; });
  await step(page, captionsOf(MARKUP)[0]).waitFor();
});

slowTest("on a phone, a slide of Quarto shows all of its figure, and no box of code", async (t) => {
  const { page, figures: [figure] } = await open(t, `<div class="reveal"><div class="slides">
    <div class="scroll-page" style="--slide-scale: 0.3; --slide-height: 700px">
    <section class="present" style="position: fixed; top: 50%; left: 50%; width: 1050px;
      height: var(--slide-height); transform: translate(-50%, -50%) scale(0.3)">
    <div class="code-copy-outer-scaffold"><div class="sourceCode">${fenced(PAXOS)}</div>
    <button>Copy</button></div></section></div></div></div>`,
  { viewport: { width: 390, height: 700 } });
  await page.locator("fault-line[style*=zoom]").waitFor();
  const { y, height } = await button(figure, "Next").boundingBox();
  assert.ok(height > 30 && y + height < 700, `${y} ${height}`);
  assert.equal(await button(page, "Copy").count(), 0);
});

slowTest("a question waits for the live figure, in the language of its page", async (t) => {
  const script = "raft A B C\n> Uno.\nA times out\nask ¿Quién?\n  - Ana if A is leader\n  - Nadie" +
    "\nwrite x=1 at A\n> Fin.";
  const { release, figures: [figure] } = await open(t, `<div lang="es-MX">${fenced(script)}</div>`);
  await button(figure, "Siguiente").click();
  await step(figure, "¿Quién? Ana Nadie").waitFor();
  release("continue");
  await button(liveFrame(figure), "Ana").click();
  await step(liveFrame(figure), "Fin.").waitFor();
});

slowTest("a frame that stalls does not hold up the others", async (t) => {
  const { page, release, figures } = await open(t, GAP + fenced(RAFT) + fenced(PAXOS),
    { viewport: { width: 800, height: 1400 } });
  release("continue");
  await page.locator(".strip").nth(1).waitFor({ state: "attached" });
  await page.route(/lab\/index\.html/, () => {}, { times: 1 });
  await figures[1].scrollIntoViewIfNeeded();
  await page.locator("iframe:not([inert])").waitFor();
  assert.equal(await page.locator("iframe[inert]").count(), 1);
});

slowTest("the copy has all that the page asks of a server that compresses", async (t) => {
  const folder = await folderWith(t, { "index.html": html(fenced(PAXOS)) });
  await addFigures(folder);
  const site = await listen(t, async ({ url }, response) => {
    const { pathname } = new URL(url, site);
    const body = await readFile(join(folder, pathname)).catch(() => "");
    response.writeHead(body ? 200 : 404,
      { "Content-Encoding": "gzip", "Content-Type": CONTENT_TYPES[extname(pathname)] ?? "" });
    response.end(gzipSync(body));
  });
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site]);
  page.setDefaultTimeout(60_000);
  await page.goto(`${site}index.html`);
  await readThrough(liveFrame(page), PAXOS);
  assert.deepEqual(pageErrors, []);
});

slowTest("from disk the steps work, and the figure says that it is not live", async (t) => {
  const folder = await folderWith(t, { "index.html": html(fenced(RAFT)) });
  await addFigures(folder);
  const { page } = await openMonitoredPage(t, browser, [pathToFileURL(folder).href]);
  await page.goto(`${pathToFileURL(folder)}/index.html`);
  await page.getByText("The simulator could not be loaded.").waitFor({ timeout: 60_000 });
  await readThrough(page, RAFT);
});
