// What a reader achieves while the chunk for results is missing still reaches a course.

import assert from "node:assert/strict";
import { test } from "node:test";
import { button, courseFragment, readTourUntil, rewritten, visit } from "./course-user.mjs";
import { servePage } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";
import { holdChunk } from "./timing.mjs";
import { LAST_STEP, findScript, resumeAt } from "./tour-scripts.mjs";

const RESULTS = /\/results-/;
const CRASHES = /^ +solution\s+crash((?: n\d)+)$(?!\n {4})/m;

const block = (page) => page.route(RESULTS, (route) => route.abort());
const follow = (page, fragment) => page.evaluate((hash) => { location.hash = hash; }, fragment);

/** Goes from the map to a course of one item, and returns its standing. */
async function standing(page, item) {
  await page.locator(".whole-map").waitFor();
  await follow(page, courseFragment({ title: "Late", items: [item] }));
  return page.locator(".course-standing").innerText();
}

/** The records in the stored progress, by their keys. */
async function records(page) {
  const stored = await page.waitForFunction(() => localStorage.getItem("faultline-progress"));
  let results;
  rewritten(await stored.jsonValue(), (json) => {
    ({ results } = JSON.parse(json));
    return json;
  });
  return results;
}

const readSecondChapter = (page) =>
  readTourUntil(page, page.locator(".tour-chapters li:nth-child(3) [aria-current]"));

test("a chapter and its answer wait for a chunk that is late", async (t) => {
  let arrive;
  const prepare = async (page) => { arrive = await holdChunk(page, "results"); };
  const { page, pageErrors } =
    await visit(t, browser, await servePage(t), "tour=raft&chapter=2", { prepare });
  assert.equal(await readSecondChapter(page), 1);
  await follow(page, "map");
  await page.locator(".whole-map").waitFor();
  await arrive();
  assert.match(await standing(page, { tour: "raft", chapter: 2 }), /1 of 1 done/);
  assert.equal(await page.evaluate(() => localStorage.getItem("faultline-waiting-results")), null);
  assert.deepEqual(pageErrors, []);
});

test("they outlast a reload, and a damaged line does not hold them up", async (t) => {
  const { page } =
    await visit(t, browser, await servePage(t), "tour=raft&chapter=2", { prepare: block });
  await page.evaluate(() => localStorage.setItem("faultline-waiting-results",
    "raft\t999\t\t1 0\t\nnone\t0\tend\t\t\np=raft&scene=none\t\t\t1 1\t[\nx\n"));
  await readSecondChapter(page);
  await follow(page, "map");
  await page.reload();
  await page.unroute(RESULTS);
  assert.match(await standing(page, { tour: "raft", chapter: 2 }), /1 of 1 done/);
  assert.equal(await page.evaluate(() => localStorage.getItem("faultline-waiting-results")), null);
});

test("the first answer in a story stays, although a later visit gives another", async (t) => {
  const [site, story] = [await servePage(t), "p=balancer&scene=one-slow"];
  const { page } = await visit(t, browser, site, story, { prepare: block });
  const answers = page.locator(".story .answer:enabled");
  // The first answer is the right one.
  for (const index of [0, 1]) {
    const next = page.locator(".story-continue[data-state=ready]");
    for (;;) {
      await answers.or(next).first().waitFor();
      if (await answers.count()) break;
      await next.click();
    }
    await answers.nth(index).click();
    await page.locator(".story :is(.decided, .question .verdict)").first().waitFor();
    await page.goto("about:blank");
    await page.goto(`${site}#${index ? "map" : story}`);
  }
  await page.unroute(RESULTS);
  assert.match(await standing(page, { story: "balancer/one-slow" }), /· 1 of/);
});

test("the solution of a task outlasts a reload", async (t) => {
  const [site, script] = [await servePage(t), findScript(CRASHES)];
  const { page } = await visit(t, browser, site, "map", { prepare: block });
  await page.goto("about:blank");
  await resumeAt(page, site, script, LAST_STEP);
  const names = CRASHES.exec(script.text)[1].trim().split(" ");
  const crash = button(page.locator(".actions"), "Crash");
  for (const name of names) {
    const node = page.locator(`.node-button[data-node="${name}"]`);
    const crashed = node.and(page.locator('[aria-label*="crashed" i]'));
    await node.click();
    await crashed.or(crash).first().waitFor();
    if (await crash.count()) await crash.click();
    await crashed.waitFor();
  }
  await page.locator(".exercise.done").waitFor();
  await page.goto("about:blank");
  await page.unroute(RESULTS);
  await page.goto(`${site}#map`);
  assert.match(await standing(page, { tour: script.tour, chapter: script.chapter }), /· 1 of/);
  const solutions = Object.values(await records(page)).flatMap((it) => it.solutions ?? []);
  assert.equal(JSON.stringify(solutions).match(/"do":"crash"/g).length, names.length);
});
