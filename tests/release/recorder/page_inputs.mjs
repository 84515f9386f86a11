// The inputs for what the latest release added to the page: tours, their courses, and comparisons.

import { readFileSync } from "node:fs";
import { answerInTour, courseFragment, readTourUntil, visit } from "../../page/course-user.mjs";

/** @typedef {[name: string, given: object]} Input */
/** @typedef {import("playwright-core").Page} Page */

const LIST = readFileSync(new URL("../../../examples/tours/tours.toml", import.meta.url), "utf8");
const TOURS = [...LIST.matchAll(/^id = "(.*)"/gm)].map(([, id]) => id);
const CURRENT_STEP = ".tour .current[aria-current]";

/**
 * What the browser has stored under these keys.
 * @param {Page} page
 * @param {RegExp} keys
 */
async function stored(page, keys) {
  const entries = await page.evaluate(() => Object.entries(localStorage));
  return Object.fromEntries(entries.filter(([key]) => keys.test(key)));
}

/**
 * Reads a tour from a chapter on, until its record matches. Returns what is stored of it.
 * @param {Page} page
 * @param {string} site
 * @param {[tour: string, chapter: number, record: RegExp]} reading
 */
async function progress(page, site, [tour, chapter, record]) {
  const [key, fragment] = [`faultline-tour-${tour}`, `tour=${tour}`];
  await page.goto(`${site}#${fragment}&chapter=${chapter}`);
  for (;;) {
    await page.locator(CURRENT_STEP).waitFor();
    await page.waitForTimeout(500);
    const local = await stored(page, RegExp(`^${key}(\\.place)?$`));
    if (record.test(local[`${key}.place`])) return { fragment, local };
    if (local[`${key}.place`]) await page.keyboard.press("PageDown");
  }
}

/**
 * Answers a question in the fourth chapter of Raft's tour, in the ready course.
 * @param {Page} page
 * @param {string} site
 * @returns {Promise<Input[]>}
 */
async function homework(page, site) {
  const fragment = "course=tours&item=10";
  await page.goto("about:blank");
  await page.goto(`${site}#${fragment}`);
  await page.locator(".tour-chapters button").nth(3).click();
  await page.locator(".tour-chapters li:nth-child(4) [aria-current]").waitFor();
  await answerInTour(page);
  await readTourUntil(page, page.locator(".tour :is(.decided, .question .verdict)"));
  await page.waitForTimeout(2_000);
  const local = await stored(page, /^faultline-progress/);
  return [
    ["tour/in-course", { fragment, local }],
    ["screen/tour-receipt", {
      fragment: courseFragment({ title: "Week 3", items: [{ tour: "raft", chapter: 4 }] }),
      local: { ...local, "faultline-student-name": "Ada" },
      texts: ["Ada"],
      hasReceipt: true,
    }],
  ];
}

/**
 * Each tour in its last chapter. The first is read to its end instead.
 * @param {Page} page
 * @param {string} site
 */
async function tours(page, site) {
  /** @type {Input[]} */
  const inputs = [[`tour/${TOURS[0]}/finished`, await progress(page, site, [TOURS[0], 1, /^0 /])]];
  for (const tour of TOURS.slice(1)) {
    inputs.push([`tour/${tour}/progress`, await progress(page, site, [tour, 4, /^5 .* [1-9]$/])]);
  }
  inputs.push(["tour/by-system", { fragment: "tour=services&system=queue" }]);
  return inputs;
}

/**
 * @param {import("node:test").TestContext} t
 * @param {import("playwright-core").Browser} browser
 * @param {string} site
 * @returns {Promise<Input[]>}
 */
export async function inputs(t, browser, site) {
  const { page } = await visit(t, browser, site, "map", { reducedMotion: "reduce" });
  page.setDefaultTimeout(120_000);
  const kept = [...await homework(page, site), ...await tours(page, site)];
  await page.goto("about:blank");
  const choices = ["pre_vote", "ballots", "200"];
  const comparison = { fragment: `p=raft&ask=compare.${choices.join(".")}`, choices };
  return [...kept, ["screen/comparison", comparison]];
}
