// The inputs for what the latest release added to the page: tours, drafts, and a figure's steps.

import { readFileSync } from "node:fs";
import { visit } from "../../page/course-user.mjs";

/** @typedef {[name: string, given: object]} Input */
/** @typedef {import("playwright-core").Page} Page */

const SCRIPT = "2pc coordinator Oslo, participants Lima Pune\n> Nothing is booked.\n"
  + "your move Book it.\nOslo starts a transaction\n> All have *committed*.";
const UNMET = "raft A B C\nB times out\nexpect C is leader";
const LIST = readFileSync(new URL("../../../examples/tours/tours.toml", import.meta.url), "utf8");
const TOURS = [...LIST.matchAll(/^id = "(.*)"/gm)].map(([, id]) => id);

/** @param {string} script */
const readable = (script) => `script=${script.replaceAll(" ", "+").replaceAll("\n", ";")}`;

/** @param {Page} page */
const stored = (page) =>
  page.evaluate(() => ({ local: { ...localStorage }, session: { ...sessionStorage } }));

/**
 * Writes a script. Returns inputs with what the browser and the tab have stored.
 * @param {Page} page
 * @param {string} site
 * @returns {Promise<Input[]>}
 */
async function scriptDrafts(page, site) {
  await page.goto("about:blank");
  await page.goto(`${site}#write`);
  await page.getByRole("textbox", { name: "The text of the script" }).press("Control+a");
  await page.keyboard.insertText(SCRIPT);
  await page.waitForFunction((text) => Object.values(localStorage).join().includes(text), SCRIPT);
  const { local, session } = await stored(page);
  const editor = { fragment: "write", texts: SCRIPT.split("\n") };
  const unsaved = { ...session, "faultline-open-script-unsaved": "" };
  return [
    ["screen/draft", { local, ...editor }],
    ["screen/open-draft", { session, ...editor }],
    ["screen/unsaved-draft", { session: unsaved, ...editor }],
  ];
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
    await page.locator(".tour .current[aria-current]").waitFor();
    await page.waitForTimeout(500);
    const entries = Object.entries((await stored(page)).local);
    const local = Object.fromEntries(entries.filter(([name]) => name.split(".")[0] === key));
    if (record.test(local[`${key}.place`])) return { fragment, local };
    if (local[`${key}.place`]) await page.keyboard.press("PageDown");
  }
}

/**
 * Each tour in its second chapter, and the address of its last. One is also read to its end.
 * @param {Page} page
 * @param {string} site
 */
async function tours(page, site) {
  /** @type {Input[]} */
  const inputs = [];
  for (const tour of TOURS) {
    inputs.push([`tour/${tour}/progress`, await progress(page, site, [tour, 1, /^2 .* [1-9]$/])]);
    const last = `${tour}&chapter=${await page.locator(".tour-chapters li").count()}`;
    inputs.push([`tour/${last}`, { fragment: `tour=${last}` }]);
  }
  inputs.push(["tour/commit/finished", await progress(page, site, ["commit", 2, /^0 /])]);
  inputs.push(["tour/by-protocol", { query: "embed=1", fragment: "tour=2pc&chapter=2" }]);
  return inputs;
}

/** @returns {Input[]} */
function hostMessages() {
  const requests = [
    { type: "getSteps" }, ...["next", "back"].map((button) => ({ type: "focus", button })),
  ];
  const attributes = { label: "A booking", autoplay: "0" };
  return [
    ["frame/steps", { fragment: readable(SCRIPT), requests, asks: ["hello"] }],
    ["host/script-plays", { fragment: readable(UNMET), requests: [] }],
    ["element/steps", { attributes, script: SCRIPT, calls: [["getSteps"]], events: [] }],
    ["element/failing-check",
      { attributes, script: UNMET, calls: [["pause"]], events: ["error"] }],
  ];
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
  const kept =
    [...await scriptDrafts(page, site), ...await tours(page, site)];
  await page.goto("about:blank");
  return [...kept, ...hostMessages()];
}
