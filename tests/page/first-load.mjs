// What a first visit fetches, for the test of its limit and for the benchmark.

import { promisify } from "node:util";
import { brotliCompress, constants } from "node:zlib";
import { openMonitoredPage } from "./harness.mjs";
import { holdTimers } from "./timing.mjs";

/** The page fetches its glossary and two more chunks this long after it is built. */
const GLOSSARY_DELAY_MS = 1_500;

async function brotliSize(body) {
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 11,
    [constants.BROTLI_PARAM_SIZE_HINT]: body.length,
  };
  return (await promisify(brotliCompress)(body, { params })).length;
}

/**
 * Opens the page in a new profile, and returns each file that it fetches until it is built and the
 * network is idle: `path`, and its bytes `raw` and with `brotli` at the highest level. Later chunks
 * are held back, so that the result does not depend on the speed of the machine.
 */
export async function firstLoad(t, browser, site) {
  const prepare = holdTimers(GLOSSARY_DELAY_MS);
  const { page, close } = await openMonitoredPage(t, browser, [site], { prepare });
  const files = [];
  page.on("response", (response) => {
    files.push(response.body().then((body) => ({ path: response.url().slice(site.length), body })));
  });
  await page.goto(site, { waitUntil: "networkidle" });
  await page.getByRole("button", { name: "Share" }).waitFor();
  const fetched = await Promise.all(files);
  await close();
  return Promise.all(fetched.map(async ({ path, body }) =>
    ({ path, raw: body.length, brotli: await brotliSize(body) })));
}

/** The sum of `raw` or `brotli` over these files. */
export const total = (files, size) => files.reduce((sum, file) => sum + file[size], 0);
