// Measures `faultline figures`: how soon *Next* works in the course page of `bench-course.mjs`, and
// how its time and memory grow with a site.

import { execFileSync } from "node:child_process";
import { SCRIPTS, coursePage } from "./bench-course.mjs";
import { PROGRAM, WITH_PAGE, addFigures, fenced, folderWith, servePlainly } from "./built-site.mjs";
import { openMonitoredPage } from "./harness.mjs";

/** @import { Context } from "./built-site.mjs" */
/** @import { Browser } from "playwright-core" */

const RUNS = 5;
const BLOCKS_PER_PAGE = 4;
/** Prints the seconds of a command and its peak memory, which Linux gives in kB. */
const METER = `import resource, subprocess, sys, time
start = time.perf_counter()
subprocess.run(sys.argv[1:], check=True, capture_output=True)
print(time.perf_counter() - start, resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)`;

/** It runs in the page, and notes when a press of *Next* has brought the second picture. */
function pressNext() {
  const onFrame = async () => {
    const root = document.querySelector("fault-line")?.shadowRoot;
    if (!root?.querySelector(".next")) return void requestAnimationFrame(onFrame);
    root.querySelector(".next").click();
    await root.querySelector(".stage img").decode();
    globalThis.worksAt = performance.now();
  };
  if (self === top) onFrame();
}

/** @param {Browser} browser @param {Context} t @param {string} site @param {any} link */
async function untilNextWorks(browser, t, site, link) {
  const { page, close } = await openMonitoredPage(t, browser, [site]);
  const debug = await page.context().newCDPSession(page);
  await debug.send("Network.enable");
  await debug.send("Network.emulateNetworkConditions", link);
  await page.addInitScript(pressNext);
  await page.goto(site, { waitUntil: "commit" });
  const ms = await (await page.waitForFunction("globalThis.worksAt")).jsonValue();
  await close();
  return ms;
}

/** The cost of a new site, in which no two blocks are equal. @param {Context} t */
async function cost(t, /** @type {number} */ pages) {
  const files = Array.from({ length: pages }, (_, page) => [`${page}/index.html`, coursePage(
    SCRIPTS.slice(0, BLOCKS_PER_PAGE).map((script) => fenced(`${script}# Page ${page}`)))]);
  const command = [PROGRAM, "figures", await folderWith(t, Object.fromEntries(files))];
  const said = execFileSync("python3", ["-c", METER, ...command], WITH_PAGE);
  const [seconds, kilobytes] = String(said).split(" ").map(Number);
  return { ms: seconds * 1_000, mb: kilobytes / 1_024 };
}

/**
 * @param {Browser} browser @param {Context} t @param {object} slowLink
 * @param {(numbers: number[]) => object} summary
 */
export async function* measureSite(browser, t, slowLink, summary) {
  const folder = await folderWith(t, { "index.html": coursePage(SCRIPTS.map(fenced)) });
  await addFigures(folder);
  const [site, times] = [await servePlainly(t, folder), []];
  while (times.length < RUNS) times.push(await untilNextWorks(browser, t, site, slowLink));
  yield { measure: "figures.next_ms", ...summary(times) };
  for (const pages of [5, 50]) {
    const [costs, size] = [[], { pages, blocks: pages * BLOCKS_PER_PAGE }];
    while (costs.length < RUNS) costs.push(await cost(t, pages));
    yield { measure: "figures.command_ms", ...size, ...summary(costs.map(({ ms }) => ms)) };
    yield { measure: "figures.command_mb", ...size, ...summary(costs.map(({ mb }) => mb)) };
  }
}
