// What a first visit fetches and how long it waits, for the tests of its limits and the benchmark.

import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants } from "node:zlib";
import { CONTENT_TYPES, DIST, listenFarAway, openMonitoredPage } from "./harness.mjs";
import { tourLink } from "./page-object.mjs";
import { holdTimers } from "./timing.mjs";

/**
 * The page fetches its glossary, three chunks, its typeface and its offline copy this long after it
 * is built.
 */
const GLOSSARY_DELAY_MS = 1_500;

/** Brotli at the highest level. */
function inBrotli(body) {
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 11,
    [constants.BROTLI_PARAM_SIZE_HINT]: body.length,
  };
  return promisify(brotliCompress)(body, { params });
}

/**
 * Opens the page in a new profile, and returns each file that the server sends until the page is
 * built and the network is idle: its `path` and its `bytes`. The server compresses all files with
 * brotli, or none. Later chunks are held back, so that the result does not depend on the speed of
 * the machine.
 */
export async function firstLoad(t, browser, { compresses }) {
  const files = [];
  const site = await listenFarAway(t, async (request, response) => {
    const path = join(DIST, request.url === "/" ? "index.html" : request.url);
    const plain = await readFile(path);
    const body = compresses ? await inBrotli(plain) : plain;
    files.push({ path: request.url, bytes: body.length });
    response.setHeader("Content-Type", CONTENT_TYPES[extname(path)] ?? "application/octet-stream");
    if (compresses) response.setHeader("Content-Encoding", "br");
    response.end(body);
  });
  const options = { prepare: holdTimers(GLOSSARY_DELAY_MS), serviceWorkers: "allow" };
  const { page, close } = await openMonitoredPage(t, browser, [site], options);
  await page.goto(site);
  await tourLink(page).waitFor();
  await page.waitForLoadState("networkidle");
  await close();
  return files;
}

/** The bytes of these files together. */
export const total = (files) => files.reduce((sum, file) => sum + file.bytes, 0);

/** The fragment of Raft's playground, paused after its reader has crashed the leader. */
export async function sharedPlayground(t, browser, site) {
  const { page, close } = await openMonitoredPage(t, browser, [site]);
  await page.goto(`${site}?t=600&autoplay=0#p=raft&scene=sandbox`);
  await page.locator(".node-button[data-node=n1]").click();
  await page.locator(".actions-row").getByRole("button", { name: "Crash" }).click();
  await page.waitForURL(/#s1=/);
  const { hash } = new URL(page.url());
  await close();
  return hash;
}
