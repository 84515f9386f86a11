// Measures a course page with eight figures, opened at its top: the memory that they add, and how
// long a reader on a slow connection waits until *Next* works in the first one.

import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fenced } from "./built-site.mjs";
import { temporaryFolder } from "./engines/programs.mjs";
import { DIST, launchForBenchmark, openMonitoredPage, serveFolders } from "./harness.mjs";
import { read } from "./manual-pages.mjs";

const RUNS = 5;
const SETTLING_MS = 5_000;
const PATIENCE_MS = 600_000;
export const SCRIPTS = [
  "raft/two-leaders", "paxos/chosen-survives", "raft/split-vote", "gossip/pull", "raft/figure-8",
  "paxos/crossing-prepares", "raft/no-majority", "paxos/duelling-proposers",
].map((name) => read(`examples/scripts/${name}.txt`));
/** About ten lines. */
const PROSE = `<p>${"Any two majorities of the same servers have a server in common. ".repeat(14)}`;
/** It has the size of a figure, and the shapes and texts of a picture. */
const STILL = '<img src="still.svg" alt="A still picture" width="700" height="500">';
const DRAWING = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 700 500">${
  [1, 2, 3, 4, 5].map((n) => `<circle cx="${n * 115}" cy="250" r="34" fill="teal"/>
    <text x="${n * 115}" y="310">n${n}</text>`).join("")}</svg>`;

/** @type {Record<string, (script: string) => string>} */
const FORMS = {
  stills: () => STILL,
  figures: (script) =>
    `<fault-line><script type="text/faultline">\n${script}</script>${STILL}</fault-line>`,
  fences: fenced,
};

/** @typedef {{ after(cleanUp: () => unknown): void }} Context */

/** @param {string[]} figures */
export const coursePage = (figures, tag = "") => `<!doctype html><html lang="en">
  <meta charset="utf-8"><title>A course</title><link rel="icon" href="data:,">${tag}
  <body style="max-width: 700px; margin: auto; font: 16px/1.5 sans-serif"><h1>A course</h1>
  ${figures.map((figure) => `${PROSE}</p>${figure}`).join("")}`;

/**
 * Serves a page for each form, and returns the address of the server. Chromium's slow link leaves
 * out the document of a frame, so the server delays that. A frame that came at once would take the
 * server to be near, and fetch the unpacked program.
 * @param {Context} t @param {number} latencyMs
 */
async function serveCourse(t, latencyMs) {
  const folder = await temporaryFolder({ push: t.after });
  await writeFile(join(folder, "still.svg"), DRAWING);
  for (const [name, form] of Object.entries(FORMS)) {
    const tag = name === "stills" ? "" : '<script defer src="lab/fault-line.classic.js"></script>';
    await writeFile(join(folder, `${name}.html`), coursePage(SCRIPTS.map(form), tag));
  }
  return serveFolders(t, { "/lab/": DIST, "/": folder }, {}, latencyMs);
}

/** @param {import("playwright-core").Page} page */
const nextButton = (page) => page.locator("fault-line").first().locator("iframe:not([inert])")
  .contentFrame().getByRole("button", { name: "Next", exact: true });

/**
 * The proportional set size of all processes of a new browser that shows a page, in MB. Only Linux
 * tells it.
 * @param {string} site @param {string} form
 */
async function memory(site, form) {
  const browser = await launchForBenchmark();
  try {
    const { page } = await openMonitoredPage({ after() {} }, browser, [site]);
    await page.goto(`${site}${form}.html`);
    if (form !== "stills") await nextButton(page).waitFor({ timeout: PATIENCE_MS });
    await page.waitForTimeout(SETTLING_MS);
    const debug = await browser.newBrowserCDPSession();
    const { processInfo } = await debug.send("SystemInfo.getProcessInfo");
    const kilobytes = processInfo.map(({ id }) =>
      Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${id}/smaps_rollup`, "utf8"))?.[1]));
    return { mb: kilobytes.reduce((sum, it) => sum + it) / 1024, loaded: page.frames().length - 1 };
  } finally {
    await browser.close();
  }
}

/**
 * The milliseconds until the first figure is shown and its *Next* has set the run in motion,
 * and the files that were requested until then.
 * @param {import("playwright-core").Browser} browser @param {Context} t @param {string} site
 * @param {any} link the conditions of the network
 */
async function untilNextWorks(browser, t, site, link) {
  const { page, close } = await openMonitoredPage(t, browser, [site]);
  page.setDefaultTimeout(PATIENCE_MS);
  const debug = await page.context().newCDPSession(page);
  await debug.send("Network.enable");
  await debug.send("Network.emulateNetworkConditions", link);
  /** @type {string[]} */
  const files = [];
  page.on("request", (request) => files.push(new URL(request.url()).pathname));
  // The page presses the button itself, so that no polling is measured.
  await page.addInitScript(() => addEventListener("faultline-ready", (event) => {
    const frame = /** @type {any} */ (event.target).shadowRoot.querySelector("iframe");
    const steps = frame.contentDocument.querySelector(".story-turns");
    const onFrame = () => {
      const isMoving = steps.querySelector("[data-state=moving]");
      if (!isMoving && steps.textContent.includes("1 of")) requestAnimationFrame(onFrame);
      else Object.assign(globalThis, { worksAt: performance.now() });
    };
    steps.querySelector(".story-continue").click();
    onFrame();
  }, { once: true }));
  await page.goto(`${site}fences.html`, { waitUntil: "commit" });
  const ms = Number(await (await page.waitForFunction("globalThis.worksAt")).jsonValue());
  await close();
  return { ms, files };
}

/**
 * @param {import("playwright-core").Browser} browser @param {Context} t
 * @param {{ latency: number }} slowLink
 * @param {(numbers: number[]) => object} summary
 */
export async function* measureCourse(browser, t, slowLink, summary) {
  const site = await serveCourse(t, slowLink.latency);
  const [added, times] = /** @type {number[][]} */ ([[], []]);
  let [loaded, files] = [0, /** @type {string[]} */ ([])];
  for (let run = 0; run < RUNS; run += 1) {
    const [without, withFigures] = [await memory(site, "stills"), await memory(site, "figures")];
    added.push(withFigures.mb - without.mb);
    loaded = withFigures.loaded;
  }
  yield { measure: "page.course_added_mb", figures: SCRIPTS.length, loaded, ...summary(added) };
  for (let run = 0; run < RUNS; run += 1) {
    const visit = await untilNextWorks(browser, t, site, slowLink);
    times.push(visit.ms);
    files = visit.files;
  }
  yield { measure: "page.course_next_ms", ...summary(times), files };
}
