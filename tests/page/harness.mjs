// What all browser tests need: servers for the page and for a page that embeds it, and a browser.
// The browser is the Chromium at `CHROMIUM`, or one on the path.

import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { extname, join, normalize } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "playwright-core";
import { chromiumPath } from "./chromium-path.mjs";
import { openTab } from "./profiles.mjs";

export const DIST = new URL("../../dist/", import.meta.url).pathname;
/** Whether that is the page that is released, and not the larger one that is built for tests. */
export const IS_RELEASE_PAGE = !existsSync(join(DIST, ".for-tests"));
export const CONTENT_TYPES = {
  ".css": "text/css",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".mjs": "text/javascript",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};
const FLAGS = [
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-gpu",
  "--disable-quic",
  "--disable-sync",
  "--no-first-run",
  // Chromium refuses to run its own sandbox as root, as most containers do.
  "--no-sandbox",
];
/**
 * A page of a test lives for seconds: optimising its code and collecting its garbage often cost
 * more than they gain. WebAssembly that stays hot is still optimised.
 */
const THRIFTY_JS_FLAGS = [
  "--max-optimized-bytecode-size=0",
  "--min-semi-space-size=32",
  "--no-maglev",
  "--wasm-tiering-budget=200000000",
];
/** With these a test takes a fifth less processor time. */
const THRIFTY_FLAGS = [
  `--js-flags=${THRIFTY_JS_FLAGS.join()}`,
  "--in-process-gpu",
  "--disable-gpu-compositing",
  "--disable-software-rasterizer",
  // Each tile is a task of its own, which costs more than painting it.
  "--default-tile-width=1280",
  "--default-tile-height=512",
  // It replaces the list of Playwright, which has the first.
  "--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2",
];

/** Whether `cargo xtask nightly` runs the tests. Then the long ones are not cut short. */
export const NIGHTLY = Boolean(process.env.FAULTLINE_NIGHTLY);
/** Further cases of a test, which run only at night. */
export const atNight = (...cases) => (NIGHTLY ? cases : []);
/** Declares a test that runs only at night. By day it is reported as skipped. */
export const slowTest = NIGHTLY ? test : test.skip;
/** What the page loads on demand: all but the files that every visit begins with. */
const ON_DEMAND = /^(?!page|boot|index|faultline_bench).*\.(wasm|json)(\.[gx]z)?$/;
/** At night these arrive late, so that a test which does not wait for them fails every time. */
const LATE_MS = 400;
/** `NEAR_MS` of `web/loading/site.js`. */
const FAR_MS = 100;

/** Starts a server that stops with its test: otherwise a failed test would never end. */
export async function listen(t, handler) {
  const server = createServer(handler);
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  return `http://127.0.0.1:${server.address().port}/`;
}

/**
 * The same for a server that the page takes to be on another machine, because its first answer is
 * late. From its own machine the page takes the program as it is, and shows no progress.
 */
export function listenFarAway(t, handler) {
  return listen(t, async (request, response) => {
    if (request.headers.accept?.includes("text/html")) await sleep(FAR_MS);
    await handler(request, response);
  });
}

/** Serves `dist/` below `prefix`, and returns the address of the server. */
export function servePage(t, prefix = "/") {
  return serveFolders(t, { [prefix]: DIST });
}

/** Serves each folder below its prefix. If several prefixes match, the first one counts. */
export function serveFolders(
  t, folders, headers = { "Access-Control-Allow-Origin": "*" }, frameDelayMs = 0,
) {
  return listen(t, async (request, response) => {
    if (frameDelayMs && request.headers["sec-fetch-dest"] === "iframe") await sleep(frameDelayMs);
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    const { pathname } = new URL(request.url, "http://localhost");
    // A file that begins to arrive and never ends.
    if (pathname.startsWith("/endless")) return void response.write("x".repeat(5_000));
    const prefix = Object.keys(folders).find((start) => pathname.startsWith(start));
    const name = normalize(pathname.slice(prefix?.length)) || "index.html";
    const path = prefix && join(folders[prefix], name === "." ? "index.html" : name);
    const body = path && (await readFile(path).catch(() => null));
    if (NIGHTLY && ON_DEMAND.test(name)) await sleep(LATE_MS);
    const type = CONTENT_TYPES[extname(path ?? "")] ?? "application/octet-stream";
    response.setHeader("Content-Type", type);
    response.writeHead(body ? 200 : 404).end(body || "");
  });
}

/** Serves a page that embeds the lab, on an origin of its own, and returns its address. */
export function serveHost(t, html) {
  return listen(t, (request, response) => {
    const found = request.url === "/";
    response.setHeader("Content-Type", "text/html; charset=utf-8");
    // Browsers request an icon, and a missing one would be an error in the console.
    response.writeHead(found ? 200 : 204).end(found ? html : "");
  });
}

/** Starts a headless Chromium. One that is measured runs as a reader's does. */
export function launch({ isMeasured = false, flags = [] } = {}) {
  const executablePath = chromiumPath(process.env);
  const args = [...FLAGS, ...(isMeasured ? [] : THRIFTY_FLAGS), ...flags];
  return chromium.launch({ executablePath, args, chromiumSandbox: false });
}

/** Starts the Chromium in which the page in `dist/` is measured. */
export function launchForBenchmark() {
  if (!IS_RELEASE_PAGE) throw new Error("dist/ was built for the tests: run `cargo xtask build`");
  return launch({ isMeasured: true });
}

/**
 * Opens a page that has nothing stored. `pageErrors` collects its errors and warnings, and its
 * requests to addresses that begin with none of `allowed`. The option `prepare` is called with the
 * page before it loads anything; the others are those of the profile. Unless `serviceWorkers` is
 * "allow", the browser has none: one would answer and make requests where no test sees them.
 * Unless `prerendered` is set, the page shows no opening, which a test could take for live.
 */
export async function openMonitoredPage(t, browser, allowed, options = {}) {
  const { prepare, ...profile } = options;
  const { page, close } =
    await openTab(browser, allowed, { viewport: { width: 1280, height: 800 }, ...profile });
  t.after(close);
  const pageErrors = [];
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) pageErrors.push(message.text());
  });
  page.on("pageerror", (error) => pageErrors.push(String(error)));
  page.on("requestfailed", (request) => {
    // A page that restarts cancels its requests, which is no error.
    const cancelled = request.failure()?.errorText === "net::ERR_ABORTED";
    if (!cancelled) pageErrors.push(`failed: ${request.url()}`);
  });
  page.on("request", (request) => {
    const url = request.url();
    const own = url.startsWith("data:") || url.startsWith("blob:");
    const permitted = own || allowed.some((start) => url.startsWith(start));
    if (!permitted) pageErrors.push(`requested: ${url}`);
  });
  // A benchmark has no context of a test, and must not pay for the observer.
  if ("diagnostic" in t) await page.addInitScript(emptyFadingTexts);
  await prepare?.(page);
  return { page, pageErrors, close };
}

/**
 * Runs in the page. A text that has left the picture fades for a quarter of a second, and a test
 * that looks for texts must not depend on whether it comes before or after that.
 */
function emptyFadingTexts() {
  new MutationObserver((changes) => {
    for (const added of changes.flatMap((change) => [...change.addedNodes])) {
      if (added.localName === "text" && added.closest(".picture .fading")) added.textContent = "";
    }
  }).observe(document, { childList: true, subtree: true });
}

/** The violations that axe finds, one line each. The debugger adds axe to the page, which the
 * content security policy would not allow. The options are those of `axe.run`. */
export async function axeViolations(frame, options = {}) {
  if (await frame.evaluate(() => !globalThis.axe)) await addAxe(frame);
  // Describing and sending the elements that pass takes longer than checking them.
  const violations = await frame.evaluate(async (options) =>
    (await globalThis.axe.run({ ...options, resultTypes: ["violations"] })).violations, options);
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map(({ target }) => `${id}: ${help}: ${target.join(" ")}`));
}

async function addAxe(frame) {
  const source = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"));
  const expression = `${source}; undefined`;
  if (!frame.mainFrame) return frame.evaluate(expression);
  // Chromium keeps what it compiles for a script, but not for Playwright's `eval`.
  const debug = await frame.context().newCDPSession(frame);
  await debug.send("Runtime.evaluate", { expression });
  await debug.detach();
}
