// The inputs of the page's records about courses, programs, recordings and the element.

import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import {
  OWN_STORY, answerOwnStory, button, courseFragment, link, solveOwnStory, visit,
} from "../../page/course-user.mjs";

/** @typedef {[name: string, given: object]} Input */

const COURSE = { title: "Ada's week", items: [{ scenario: OWN_STORY }, { concept: "quorum" }] };
const OWN_COURSE_TITLE = "Ada's next week";
const CODE_MARK = "written by Ada";
/** Its node fails at the first request, so the state shows that the program has run. */
const PROGRAM = {
  format: 1, protocol: "code", version: 1, engine: 1, seed: 1, open_us: 900_000,
  config: { nodes: 2 },
  program: `const node = require('faultline');
node.on('echo', req => {
  if (node.nodeId() === 'n1') throw new Error('no');
  node.reply(req, { type: 'echo_ok', echo: req.body.echo });
});
node.main();`,
};

/** @param {object} scenario */
const fragmentOf = (scenario) =>
  `s1=${deflateRawSync(JSON.stringify(scenario)).toString("base64url")}&p=${scenario.protocol}`;

/**
 * Does homework, begins a course and writes a program, and returns what the page has stored.
 * @param {import("node:test").TestContext} t
 * @param {import("playwright-core").Browser} browser
 * @param {string} site
 */
async function storedWork(t, browser, site) {
  const course = courseFragment(COURSE);
  const { page } = await visit(t, browser, site, course);
  await link(page, `Start: ${OWN_STORY.title}`).click();
  await answerOwnStory(page, "It will");
  await solveOwnStory(page);
  await link(page, COURSE.title).click();
  await page.getByLabel("Your name").fill("Ada");
  await page.goto(`${site}#courses`);
  await button(page, "New course").click();
  await page.getByLabel("Title", { exact: true }).fill(OWN_COURSE_TITLE);
  const search = page.getByRole("searchbox", { name: "Find a story" });
  await search.fill("the first leader");
  await search.press("Enter");
  await page.goto(`${site}#p=code`);
  await page.getByRole("textbox", { name: /^The program of every node/ }).click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.insertText(`// ${CODE_MARK}\n`);
  /** @param {string} mark */
  const isStored = (mark) => Object.values(localStorage).join().includes(mark);
  await page.waitForFunction(isStored, CODE_MARK);
  const local = await page.evaluate(() => ({ ...localStorage }));
  return { local, course, titles: [COURSE.title, OWN_COURSE_TITLE], code: CODE_MARK };
}

/** @returns {Input[]} */
function elementInputs() {
  const attributes = {
    story: "echo/there-and-back", label: "An echo", loading: "eager", sandbox: "allow-scripts",
    controls: "play", autoplay: "0", loop: "0", edit: "", embed: "1", theme: "dark", t: "30",
    until: "900", panels: "sentence", speed: "1/50", motion: "reduced",
  };
  const calls = [
    ["hello"], ["getState"], ["step"], ["stepBack"], ["seek", { timeUs: 200_000 }], ["getState"],
    ["setSpeed", 0.0001], ["play"], ["pause"], ["setSpeed", -1], ["getLink"], ["key", "PageUp"],
    ["resume", { name: "Ada" }], ["load", { link: "p=chess" }], ["request", "explode", {}],
    ["load", { link: fragmentOf(OWN_STORY) }], ["getResults"],
  ];
  const [src, file] = ["story.json", JSON.stringify(OWN_STORY)];
  const others = { label: "A run", start: "" };
  return [
    ["element/story", { attributes, calls, events: ["ready", "size", "key"] }],
    ["element/file", { attributes: { ...others, src }, file, calls: [["getState"]], events: [] }],
    ["element/bad-file",
      { attributes: { ...others, src }, file: "{", calls: [["play"]], events: ["error"] }],
    ["element/concept",
      { attributes: { label: "A concept", concept: "quorum" }, calls: [], events: [] }],
    ["element/course", {
      attributes: { label: "A course", link: "?theme=dark#course=introduction" },
      calls: [["hello"]],
      events: ["progress"],
    }],
  ];
}

/**
 * @param {import("node:test").TestContext} t
 * @param {import("playwright-core").Browser} browser
 * @param {string} site
 * @param {URL} folder that of the release
 * @returns {Promise<Input[]>}
 */
export async function workInputs(t, browser, site, folder) {
  /** @param {string} name */
  const read = (name) => readFileSync(new URL(`files/${name}`, folder), "utf8").trim();
  const resumed = [
    { type: "resume", record: "nonsense" },
    { type: "resume", record: read("courses/scorm-record.txt"), name: "Ann" },
    { type: "load", link: `${read("courses/link.txt")}&item=3` },
  ];
  const keys = ["PageDown", "PageUp", "PageUp"].map((key) => ({ type: "key", key }));
  const homework = `${courseFragment(COURSE)}&item=1`;
  return [
    ["concept/region", { fragment: "c=map-time", leadsTo: "causal-order" }],
    ["file/recording", { text: read("recordings/order.json") }],
    ["frame/program", { fragment: fragmentOf(PROGRAM), asks: ["getState"] }],
    ["frame/ready-course", { fragment: "course=introduction&item=3" }],
    ["frame/resumed", { fragment: "", requests: resumed }],
    ["frame/homework", { fragment: homework, doesHomework: true, asks: ["getResults"] }],
    ["frame/keys", { fragment: fragmentOf({ ...OWN_STORY, steps: [] }), requests: keys }],
    ["work/all", await storedWork(t, browser, site)],
    ...elementInputs(),
  ];
}
