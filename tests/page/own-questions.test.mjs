// A lecturer's own question has up to five answers, and texts have paragraphs, emphasis and code.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, openMonitoredPage, serveHost, servePage, slowTest } from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

/** @type {import("playwright-core").Browser} */
test("a question gets five answers, and its reader sees marks but no HTML", async (t) => {
  const site = await servePage(t);
  const fragment = `${scenarioFragment("none")}&t=100000`;
  const query = "autoplay=0&speed=1&until=650";
  const user = await PageUser.open(t, browser, site, { fragment, query });
  const editor = user.page.getByRole("region", { name: "Story", exact: true });
  await user.press("Story");
  await user.press("Add a step at this moment");
  await editor.getByLabel("What there is to say")
    .fill("No *majority* yet: 2*3*4, n1>* and a_b_c.\n\n<b>Not bold</b>, `n4 <i>`.");
  await user.press("Ask a question");
  await editor.getByLabel("Question", { exact: true }).fill("What comes *next*?");
  await editor.getByLabel("Why it is so").fill("One.\n\n*Two*.");
  for (const answer of ["Wrongly added", "`third`", "Fourth", "Fifth"]) {
    await user.press("Add another answer");
    await user.page.keyboard.type(answer);
    if (answer === "`third`") await user.press("Remove answer 3");
  }
  assert.equal(await user.button("Add another answer").isVisible(), false);
  await user.press("Play");
  await user.waitUntilStill();
  const conditions = editor.getByLabel("is right if");
  await conditions.first().selectOption({ label: "never: it is a wrong answer" });
  await conditions.nth(2).focus();
  await conditions.nth(2).selectOption({ label: "at least one node is leader" });
  await user.press("Share it");
  const link = await user.page.getByRole("textbox", { name: "Link" }).inputValue();

  const viewport = { width: 390, height: 844 };
  const reader = await PageUser.open(t, browser, site,
    { fragment: new URL(link).hash.slice(1), query: "speed=1", story: true, viewport });
  const step = reader.page.locator("[aria-current=step]");
  await step.locator("em").getByRole("button", { name: "majority" }).waitFor();
  assert.equal(await step.locator("> p").innerText(),
    "No majority yet: 2*3*4, n1>* and a_b_c.\n<b>Not bold</b>, n4 <i>.");
  assert.deepEqual(await step.locator("code").allInnerTexts(), ["n4 <i>", "third"]);
  const answers = step.getByRole("group", { name: "What comes next?" }).getByRole("button");
  assert.deepEqual(await answers.allInnerTexts(), ["Yes", "No", "third", "Fourth", "Fifth"]);
  await reader.press("third");
  await step.getByText("Right: “third”.").waitFor();
  assert.equal(await step.locator(".verdict").getByRole("paragraph").innerText(), "Two.");
  assert.deepEqual([...user.pageErrors, ...reader.pageErrors], []);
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
