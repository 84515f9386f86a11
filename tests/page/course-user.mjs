// What teachers and students do with courses, for the tests of them.

import { readFile } from "node:fs/promises";
import { deflateRawSync, deflateSync, inflateSync } from "node:zlib";
import { openMonitoredPage } from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {Page | import("playwright-core").Frame} Scope */
/** @typedef {import("node:test").TestContext} TestContext */

/** A story of a teacher: one question, whose first answer is right, and one task. */
export const OWN_STORY = {
  format: 1,
  protocol: "raft",
  version: 3,
  title: "Our own election",
  seed: 4,
  open_us: 169_500,
  steps: [
    {
      at_us: 169_500,
      text: "n4 asks for votes.",
      question: {
        text: "Will n4 lead?",
        because: "It has three votes.",
        answers: [
          { text: "It will", if: { at_us: 176_900, node: "n4", field: "role", value: "leader" } },
          { text: "It will not" },
        ],
      },
    },
    {
      at_us: 180_000,
      text: "n4 leads.",
      exercise: {
        text: "Crash a follower.",
        goal: { role: "leader", down: 1 },
        using: ["crash"],
        interventions_max: 1,
      },
    },
  ],
};

/** A course with an item of every kind. */
export const COURSE = {
  title: "Week 3",
  items: [
    { scenario: OWN_STORY, note: "Begin here." },
    { concept: "raft" },
    { story: "rumour/ten-thousand" },
  ],
};

/** @param {object} course */
export const courseFragment = (course) =>
  `k1=${deflateRawSync(JSON.stringify(course)).toString("base64url")}`;

/**
 * Opens an address in a new browser profile. Without motion a story jumps from step to step.
 * @param {TestContext} t
 * @param {import("playwright-core").Browser} browser
 * @param {string} site
 * @param {string} fragment
 * @param {object} [options]
 */
export async function visit(t, browser, site, fragment, options = {}) {
  const profile = { reducedMotion: "reduce", ...options };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], profile);
  page.setDefaultTimeout(20_000);
  await page.goto(`${site}#${fragment}`);
  return { page, pageErrors };
}

/** @type {(scope: Scope, name: string | RegExp) => import("playwright-core").Locator} */
export const button = (scope, name) => scope.getByRole("button", { name, exact: true });
/** @type {typeof button} */
export const link = (scope, name) => scope.getByRole("link", { name, exact: true });
/** @type {typeof button} */
export const heading = (scope, name) => scope.getByRole("heading", { level: 1, name });
/** @param {Scope} scope */
export const bar = (scope) => scope.getByRole("navigation", { name: "Course", exact: true });
/** @param {Scope} scope */
export const items = (scope) => scope.getByRole("list", { name: "Items" }).getByRole("listitem");

/**
 * Answers the question of `OWN_STORY`, and goes on to its task.
 * @param {Scope} scope
 * @param {string} answer
 */
export async function answerOwnStory(scope, answer) {
  await button(scope, answer).click();
  await scope.locator(".story").getByText("It has three votes.").waitFor();
  const task = scope.locator(".story").getByText("Crash a follower.");
  if (!(await task.isVisible())) await button(scope, "Continue").click();
  await task.waitFor();
}

/** @param {Scope} scope */
export async function solveOwnStory(scope) {
  await button(scope, "Crash").click();
  await scope.locator(".zoom-buttons").waitFor({ state: "attached" });
  await scope.locator('.node-button[data-node="n2"]').click();
  await scope.locator(".exercise.done").waitFor();
}

/**
 * Submits the first choice in every part of a graded problem.
 * @param {Scope} scope
 */
export async function answerProblem(scope) {
  await button(scope, "Submit answer").waitFor();
  for (const field of await scope.locator(".problem-field").all()) {
    await field.getByRole("radio").or(field.getByRole("button")).first().click();
  }
  await button(scope, "Submit answer").click();
  await scope.getByText("Your answer has been recorded").waitFor();
}

/**
 * Presses the main button of a tour until an element is there. It gives the first answer to every
 * question on the way, and returns how many those were.
 * @param {Scope} scope
 * @param {import("playwright-core").Locator} wanted
 */
export async function readTourUntil(scope, wanted) {
  const answer = scope.locator(".tour .answer:enabled");
  // While the run moves, the button may get another meaning before a click arrives.
  const main = scope.locator(".tour .story-continue:not([aria-disabled], [data-state=moving])");
  const next = answer.or(main).first();
  for (let answers = 0, steps = 0; steps < 200; steps++) {
    await wanted.or(next).first().waitFor();
    if (await wanted.count()) return answers;
    answers += Math.sign(await answer.count());
    await next.click();
    await scope.locator("body").evaluate(() =>
      new Promise((done) => { requestAnimationFrame(() => requestAnimationFrame(done)); }));
  }
  throw new Error(`the tour never shows ${wanted}`);
}

/**
 * Reads a tour up to its next question, and gives the first answer.
 * @param {Scope} scope
 */
export async function answerInTour(scope) {
  const answers = scope.locator(".tour .answer:enabled");
  await readTourUntil(scope, answers);
  await answers.first().click();
}

/** A course whose only item is a goal of a playground. */
export const GOAL_COURSE = { title: "Play", items: [{ goal: "raft/new-leader" }] };

/**
 * Starts that course, crashes the first leader, and waits for the next one.
 * @param {Scope} scope
 */
export async function reachGoal(scope) {
  await link(scope, /^Start: /).click();
  await scope.locator(".guide").getByText("Your goal: ").waitFor();
  await button(scope, "Crash").click();
  await scope.locator(".zoom-buttons").waitFor({ state: "attached" });
  // A frame has no button for the next milestone.
  const next = () => button(scope, "Crash").press("Shift+L");
  const leader = scope.locator('.node-button[aria-label*="leader" i]');
  for (let marks = 0; marks < 20 && !(await leader.count()); marks++) await next();
  await leader.click();
  const reached = scope.locator(".guide").getByText("Goal reached: ");
  for (let marks = 0; marks < 20 && !(await reached.count()); marks++) await next();
  await reached.waitFor();
}

/**
 * Presses a button, and returns the file that it saves.
 * @param {Page} page
 * @param {string} name
 */
export async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  const buffer = await readFile(await file.path());
  return { name: file.suggestedFilename(), mimeType: "text/plain", buffer };
}

/**
 * Drops files on the page.
 * @param {Page} page
 * @param {Record<string, string>} files the texts by their names
 * @param {string} [selector]
 */
export const drop = (page, files, selector = ".stage") => page.evaluate(([files, selector]) => {
  const dataTransfer = new DataTransfer();
  for (const [name, text] of Object.entries(files)) dataTransfer.items.add(new File([text], name));
  const event = new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true });
  document.querySelector(selector).dispatchEvent(event);
}, [files, selector]);

/**
 * A receipt, or saved progress, with other contents and a checksum that fits them.
 * @param {string} receipt
 * @param {(json: string) => string} change
 */
export function rewritten(receipt, change) {
  const [, first, packed] = /(FAULTLINE \w+ 1 BEGIN)([^]*)FAULTLINE END/.exec(receipt);
  const json = change(inflateSync(Buffer.from(packed, "base64")).toString());
  const changed = deflateSync(json).toString("base64").replaceAll("=", "");
  return `${first}\n${changed}\nFAULTLINE END\n`;
}
