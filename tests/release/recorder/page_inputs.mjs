// The inputs for what the latest release added to the page: playgrounds, problems, graded homework,
// assignments, diagrams and languages.

import { readFileSync } from "node:fs";
import { answerProblem, button, visit } from "../../page/course-user.mjs";

/** @typedef {[name: string, given: object]} Input */

const STUDENT = "s4711";
const CODE_MARK = "written by Ada";
const DIAGRAM = "oslo: a b\nlima: c\na -> c: parcel";
/** A line that is not finished is only in the storage, and not in the address. */
const HALF_TYPED = `${DIAGRAM}\nb ->`;

/**
 * Answers a problem, edits an assignment, types a diagram and chooses a language. Returns inputs
 * with what the page has stored.
 * @param {import("playwright-core").Page} page
 * @param {{ site: string, homework: string, assignment: string }} links
 * @returns {Promise<Input[]>}
 */
async function storedWork(page, { site, homework, assignment }) {
  /** @param {string} mark */
  const storedWith = async (mark) => {
    await page.waitForFunction((mark) => Object.values(localStorage).join().includes(mark), mark);
    return page.evaluate(() => ({ ...localStorage }));
  };
  await page.goto(`${site}#${homework}&item=4`);
  await page.getByLabel("Your student ID").fill(STUDENT);
  await page.keyboard.press("Enter");
  await answerProblem(page);
  await page.goto(`${site}#${homework}`);
  await page.getByLabel("Your name").fill("Ada");
  const answered = { local: await storedWith("Ada"), fragment: homework };
  await page.goto(`${site}?autoplay=0#${assignment}&item=1`);
  await page.getByRole("textbox", { name: /^The program of every node/ }).click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.insertText(`// ${CODE_MARK}\n`);
  const edited = { local: await storedWith(CODE_MARK), fragment: `${assignment}&item=1` };
  await page.evaluate(() => localStorage.clear());
  await page.goto(`${site}#p=diagram`);
  await page.getByRole("textbox").fill(DIAGRAM);
  await page.waitForURL(/#s1=/);
  await page.getByRole("textbox").fill(HALF_TYPED);
  const typed = { local: await storedWith(HALF_TYPED), fragment: page.url().split("#")[1] };
  await button(page, /^Help/).click();
  await page.getByText("Español").click();
  await page.locator("html[lang=es]").waitFor();
  const program = [CODE_MARK, "never hear about this element"];
  return [
    ["screen/homework", { ...answered, texts: [STUDENT], hasReceipt: true }],
    ["screen/assignment", { ...edited, texts: program }],
    ["screen/without-storage", { ...edited, query: "storage=0", texts: program }],
    ["screen/typed-diagram", { ...typed, texts: [HALF_TYPED] }],
    ["screen/diagram", { fragment: typed.fragment, query: "embed=1", texts: ["oslo", "parcel"] }],
    ["screen/chosen-language", { local: await storedWith("es"), fragment: "p=echo" }],
  ];
}

/** @returns {Input[]} */
function addresses() {
  const practice = ["", "=paxos-value", "=paxos-value&variant=7&page=solution", "=chess",
    "&page=exam&problems=paxos-value,raft-commit"];
  return [
    ...practice.map((rest) => [`screen/practice${rest}`, { fragment: `practice${rest}` }]),
    ["screen/variant", { fragment: "practice=paxos-value&variant=7&version=1", texts: ["violet"] }],
    ["screen/lang=zh", { query: "lang=zh", fragment: "p=echo" }],
    ["screen/playground",
      { query: "embed=1&controls=play&panels=playground&lang=es", fragment: "p=echo&scene=none" }],
  ];
}

/**
 * @param {import("node:test").TestContext} t
 * @param {import("playwright-core").Browser} browser
 * @param {string} site
 * @param {URL} folder that of the release
 * @returns {Promise<Input[]>}
 */
export async function inputs(t, browser, site, folder) {
  /** @param {string} name */
  const read = (name) => readFileSync(new URL(`files/courses/${name}.txt`, folder), "utf8").trim();
  const [homework, assignment] = ["homework/link", "assignment/link"]
    .map((name) => read(name).slice(1));
  /** @type {(course: string, student: string) => object} */
  const resumed = (course, student) => ({
    fragment: "",
    requests: [
      { type: "resume", record: read(`${course}/scorm-s701`), name: "Ann", student },
      { type: "load", link: read(`${course}/link`) },
    ],
  });
  const { page } = await visit(t, browser, site, "map");
  page.setDefaultTimeout(120_000);
  const stored = await storedWork(page, { site, homework, assignment });
  await page.goto("about:blank");
  return [
    ...addresses(),
    ...stored,
    ["frame/playground", { fragment: "p=raft&scene=playground&t=300000", asks: ["getState"] }],
    ["frame/graded", resumed("homework", "s701")],
    ["frame/graded-for-another-student", resumed("homework", STUDENT)],
    ["frame/problems", resumed("problems", "S701")],
    ["element/language", {
      attributes: { label: "An echo", story: "echo/playground", lang: "es", autoplay: "0" },
      calls: [["resume", { name: "Ada", student: STUDENT }]],
      events: [],
    }],
  ];
}
