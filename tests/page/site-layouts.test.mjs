// The figures of a built site in unusual markup, layouts and slides, and on unusual servers.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { test } from "node:test";
import {
  addFigures, captionsOf, fenced, folderWith, liveFrame, printedCaptions, step,
} from "./built-site.mjs";
import { CONTENT_TYPES, DIST, listen, openMonitoredPage, serveFolders } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

const SCRIPT = "raft A B C\n> One.\n\nB times out\n> B leads.";
const HEAD = '<!doctype html><meta charset="utf-8">';

/** Opens a page whose figures have only their pictures. */
async function open(t, body, options) {
  const folder = await folderWith(t, { "index.html": HEAD + body });
  await addFigures(folder, "--site", "/lab/");
  const site = await serveFolders(t, { "/lab/": DIST, "/": folder });
  const { page } = await openMonitoredPage(t, browser, [site], options);
  await page.route(/lab\/index\.html/, () => {});
  await page.goto(site, { waitUntil: "domcontentloaded" });
  const figures = await page.locator("fault-line").all();
  for (const figure of figures) await figure.locator(".strip").waitFor({ state: "attached" });
  return { page, figures };
}

test("the page and the command read the same script and language from any markup", async (t) => {
  const lines = (text, write) => text.split("\n").map(write).join("");
  const named = (html) => `<pre data-language="faultline"><code>${html}</code></pre>`;
  const markups = [
    (text) => named(lines(text, (line) =>
      `<div><div><div class="ln">7</div></div><div>${line || "\n"}</div></div>`)),
    (text) => named(lines(text, (line) => `<div>${line}</div>\n`)),
    (text) => named(lines(text, (line) => `<span class="line">${line}</span>`)),
    (text) => named(`<table>${lines(text, (line) => `<tr><td>7<td>${line}\n`)}</table>`),
    (text) => named(`faultline\n${text}`),
    (text) => `<pre lang="faultline">${lines(text, (line) => `<code>${line}</code>\n`)}</pre>`,
    (text) => `<pre class="Faultline">${text.replace("> B", "> <code>B</code>")}</pre>`,
    (text) => `<svg><title/></svg><pre><code data-lang="faultline">${text}</code></pre>`,
    (text) => `<ul><li lang="es">${named(text)}`,
    (text) => `<li>${named(text)}</ul>`,
    (text) => `<p lang="es">Hola${named(text)}`,
  ];
  // Each has its own pictures, which the page finds only if it agrees with the command.
  const scripts = markups.map((_, index) => `${SCRIPT} ${index}`);
  const { page } = await open(t, markups.map((write, index) => write(scripts[index])).join(""));
  assert.deepEqual(await page.locator("fault-line > pre").allTextContents(), scripts);
  assert.equal(await page.getByRole("button", { name: "Siguiente" }).count(), 1);
});

test("a figure is usable where its content decides its width, and fits a phone", async (t) => {
  const styles = ["display: flex", "display: grid; place-items: center", "display: inline-block",
    "display: flex; flex-direction: column; align-items: center", "display: table", "float: left"];
  const { page, figures } = await open(t,
    styles.map((style) => `<div style="${style}">Text${fenced(SCRIPT)}</div>`).join(""));
  for (const [width, least] of [[1280, 700], [360, 300]]) {
    await page.setViewportSize({ width, height: 800 });
    for (const [index, figure] of figures.entries()) {
      const box = await figure.boundingBox();
      assert.ok(box.width >= least && box.x + box.width <= width, `${styles[index]}: ${box.width}`);
    }
  }
});

test("a clicker goes through bullets and a figure in their order, and back", async (t) => {
  const { page } = await open(t, `<div class="reveal"><div class="slides" style="height: 700px">
    <section class="present"><p class="fragment">Above</p>${fenced(SCRIPT)}
    <p class="fragment">Below</p></section></div></div><script>
    const all = (selector) => [...document.querySelectorAll(selector)];
    document.onkeydown = ({ key }) => (key === "PageUp" ? all(".visible").at(-1)
      : all(".fragment:not(.visible)")[0]).classList.toggle("visible");</script>`);
  for (const [key, shown] of [
    ["Down", "Above One."], ["Down", "Above B leads."], ["Down", "Above Below B leads."],
    ["Up", "Above B leads."], ["Up", "Above One."], ["Up", "One."],
  ]) {
    await page.keyboard.press(`Page${key}`);
    const texts = [".visible", "[aria-current]"].map((it) => page.locator(it).allTextContents());
    assert.equal((await Promise.all(texts)).flat().join(" "), shown);
  }
});

test("steps that would be too small on a printed slide follow on further pages", async (t) => {
  const steps = [1, 2, 3, 4, 5, 6, 7].map((it) => `write x=${it}\n> ${"A word. ".repeat(14)}${it}`);
  const script = ["raft A B C", "A times out", ...steps].join("\n");
  const { page } = await open(t, `<div class="reveal"><div class="slides" style="height: 500px">
    <div class="pdf-page"><section class="present">${fenced(script)}</section></div></div></div>`);
  await page.locator("fault-line[style*=fitted]").waitFor();
  await page.emulateMedia({ media: "print" });
  await page.locator("fault-line-sequel").waitFor();
  for (const picture of await page.locator(".strip img").all()) {
    const scale = (await picture.boundingBox()).height / await picture.getAttribute("height");
    assert.ok(scale >= 0.6, `${scale}`);
  }
  assert.deepEqual(await printedCaptions(page), captionsOf(script));
  await page.locator("fault-line-sequel").waitFor({ state: "detached" });
  assert.equal(await page.locator("fault-line figure").count(), steps.length);
});

for (const [name, head, options, path] of [
  ["in a page with a base", '<base href="../">', [], "week/"],
  ["with --base, at a URL without its last slash", "", ["--base", "/notes"], "week"],
]) {
  test(`the simulator loads from a server with clean URLs, ${name}`, async (t) => {
    const folder = await folderWith(t, { "notes/week/index.html": HEAD + head + fenced(SCRIPT) });
    await addFigures(join(folder, "notes"), ...options);
    // As `npx serve` does, it drops the last slash and the query together with `index.html`.
    const site = await listen(t, async ({ url }, response) => {
      const { pathname } = new URL(url, site);
      const location = pathname.replace("/index.html", "");
      if (location !== pathname) return void response.writeHead(301, { location }).end();
      const file = join(folder, pathname, extname(pathname) ? "" : "index.html");
      const body = await readFile(file).catch(() => "");
      response.writeHead(body ? 200 : 404, { "Content-Type": CONTENT_TYPES[extname(file)] ?? "" });
      response.end(body);
    });
    const { page } = await openMonitoredPage(t, browser, [site]);
    await page.goto(`${site}notes/${path}`);
    await step(liveFrame(page), "One.").waitFor({ timeout: 60_000 });
    assert.equal(await page.locator(".steps").count(), 1, "it has found its pictures");
  });
}
