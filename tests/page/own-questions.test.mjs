// A lecturer's own question has up to five answers, and texts have paragraphs, emphasis and code.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, openMonitoredPage, serveHost, servePage, slowTest } from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

/** @type {import("playwright-core").Browser} */
test("a question gets five answers, and its reader sees marks but no HTML", async (t) => {
  const site = await servePage(t);
  const [never, leads] = [9, 1].map((nodes) => ({ at_us: 650_000, role: "leader", nodes }));
  const choices = [["Yes", never], ["No", never], ["`third`", leads], ["Fourth", never], ["Fifth"]];
  const question = { text: "What comes *next*?", because: "One.\n\n*Two*.",
    answers: choices.map(([text, condition]) => ({ text, if: condition })) };
  const text = "No *majority* yet: 2*3*4, n1>* and a_b_c.\n\n<b>Not bold</b>, `n4 <i>`.";
  const steps = [{ at_us: 100_000, text, question }];
  const [fragment, viewport] = [scenarioFragment("none"), { width: 390, height: 844 }];
  const reader = await PageUser.open(t, browser, site,
    { fragment, query: "speed=1", story: true, viewport });
  const run = { format: 1, protocol: "raft", version: 3, seed: 1, open_us: 100_000 };
  await reader.dropFile(JSON.stringify({ ...run, steps }));
  const step = reader.page.locator("[aria-current=step]");
  await step.locator("em").getByRole("button", { name: "majority" }).waitFor();
  assert.equal(await step.locator(".caption-text").innerText(),
    "No majority yet: 2*3*4, n1>* and a_b_c.\n<b>Not bold</b>, n4 <i>.");
  assert.deepEqual(await step.locator("code").allInnerTexts(), ["n4 <i>", "third"]);
  const answers = step.getByRole("group", { name: "What comes next?" }).getByRole("button");
  assert.deepEqual(await answers.allInnerTexts(), ["Yes", "No", "third", "Fourth", "Fifth"]);
  await reader.press("third");
  await step.getByText("Right: “third”.").waitFor();
  assert.equal(await step.locator(".verdict").getByRole("paragraph").innerText(), "Two.");
  assert.deepEqual(reader.pageErrors, []);
  assert.deepEqual(await axeViolations(reader.page), []);
});

slowTest("the reader of a frame gets the link of a solution", async (t) => {
  const site = await servePage(t);
  const exercise = { text: "Crash *one* server.", goal: { role: "follower", down: 1 } };
  const steps = [{ at_us: 300_000, text: "Five servers run.", exercise }];
  const scenario = JSON.stringify({ format: 1, protocol: "raft", version: 3, seed: 1, steps });
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>Homework</title>
    <iframe title="Faultline" sandbox="allow-scripts" width="1100" height="700"
      src="${site}?embed=1&speed=1"></iframe>`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  const user = await PageUser.inFrame(page, page.frameLocator("iframe"), pageErrors);
  for (const message of [{ type: "load", scenario }, { type: "seek", timeUs: 300_000 }]) {
    await page.evaluate((it) => frames[0].postMessage({ app: "faultline", v: 1, ...it }, "*"),
      message);
  }
  await user.scope.locator(".story").getByText("Five servers run.").waitFor();
  await user.actOnNode("n2", "Crash");
  await user.press("Share your solution");
  const link = await user.scope.getByRole("textbox", { name: /^Link to/ }).inputValue();
  assert.ok(link.startsWith(`${site}#`), link);
  const teacher = await PageUser.open(t, browser, site,
    { fragment: link.split("#")[1], story: true });
  await teacher.page.locator(".story").getByText("Done.").waitFor();
  assert.deepEqual(await teacher.nodesInRole("crashed"), ["n2"]);
});
