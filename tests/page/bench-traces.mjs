// Measures how long a log with vector clocks takes from being given to the page until its first
// picture. If `SHIVIZ` names a checkout of ShiViz, that is given the same logs.

import { drop } from "./course-user.mjs";
import { launchForBenchmark, openMonitoredPage, serveFolders, servePage } from "./harness.mjs";

const EVENTS = [1_000, 10_000, 100_000];
const HOSTS = 8;
const RUNS = 3;
/** A log that has no picture by then counts as one that does not open. */
const PATIENCE_MS = 60_000;

/** Each host in turn takes a message that waits for it, or else writes to another. */
function log(events) {
  const clocks = Array.from({ length: HOSTS }, () => Array(HOSTS).fill(0));
  const inboxes = clocks.map(() => []);
  return Array.from({ length: events }, (_, event) => {
    const host = event % HOSTS;
    const to = (host + 1 + (Math.floor(event / HOSTS) % (HOSTS - 1))) % HOSTS;
    const other = inboxes[host].shift();
    clocks[host][host] += 1;
    if (other) clocks[host] = clocks[host].map((count, at) => Math.max(count, other[at]));
    else inboxes[to].push([...clocks[host]]);
    const known = clocks[host].map((count, at) => [`h${at}`, count]).filter(([, count]) => count);
    const words = other ? `has got message ${event}` : `writes to h${to}`;
    return `h${host} ${JSON.stringify(Object.fromEntries(known))}\n${words}\n`;
  }).join("");
}

/** Each side opens its page, and returns what hands the log over and waits for the picture. */
async function faultline(page, site, text) {
  await page.goto(`${site}?autoplay=0`);
  await page.getByRole("button", { name: "Share" }).waitFor();
  return async () => {
    await drop(page, { "bench.log": text });
    await page.locator(".picture text", { hasText: "h7" }).first().waitFor();
  };
}

async function shiviz(page, site, text) {
  await page.goto(site);
  await page.evaluate((text) => {
    globalThis.$("#parser").val(String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`);
    globalThis.$("#input").val(text);
    globalThis.$("#visualize").prop("disabled", false);
  }, text);
  return async () => {
    await page.evaluate(() => void setTimeout(() => globalThis.$("#visualize").click()));
    await page.locator("#vizContainer circle").first().waitFor({ state: "attached" });
  };
}

/** The time until the frame after the first picture, in ms; `null` if there is none. */
async function firstPicture(side, site, text) {
  const browser = await launchForBenchmark();
  try {
    const { page } = await openMonitoredPage({ after() {} }, browser, [site]);
    await page.route((url) => url.protocol.startsWith("http") && !url.href.startsWith(site),
      (route) => route.abort());
    page.setDefaultTimeout(PATIENCE_MS);
    const open = await side(page, site, text);
    const started = performance.now();
    await open();
    await page.evaluate(() => new Promise((resolve) => {
      requestAnimationFrame(() => requestAnimationFrame(resolve));
    }));
    return Math.round(performance.now() - started);
  } catch (error) {
    if (side === faultline) throw error;
    return null;
  } finally {
    await browser.close();
  }
}

const cleanups = [];
const t = { after: (cleanup) => cleanups.push(cleanup) };
try {
  const sides = [[faultline, await servePage(t)]];
  if (process.env.SHIVIZ) sides.push([shiviz, await serveFolders(t, { "/": process.env.SHIVIZ })]);
  for (const events of EVENTS) {
    const [text, times] = [log(events), sides.map(() => [])];
    for (let run = 0; run < RUNS; run += 1) {
      for (const [at, [side, site]] of sides.entries()) {
        if (!times[at].includes(null)) times[at].push(await firstPicture(side, site, text));
      }
    }
    const [ours, theirs] = times.map((it) => it.sort((a, b) => a - b)[Math.floor(it.length / 2)]);
    console.log(JSON.stringify({ measure: "page.trace_ms", events, median: ours, shiviz: theirs }));
  }
} finally {
  for (const cleanup of cleanups) await cleanup();
}
