// A story waits for its reader, asks, sets exercises, and can be left and found again.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, axeViolations, servePage, slowTest } from "./harness.mjs";
import {
  AT_REST, PageUser, hasStepsAhead, scenarioFragment, storyProgress,
} from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

/** A page with its story, as a first visitor sees it. */
async function open(t, options = {}) {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { query: "speed=1", story: true, ...options });
  const steps = user.scope.getByRole("region", { name: "Story" });
  const current = steps.locator("[aria-current=step]");
  /** Waits until the run has stopped and there is something to press. */
  const stopped = async () => {
    const button = steps.locator(`${AT_REST}, .answer:enabled`).first();
    await button.waitFor();
    return (await current.innerText()).trim();
  };
  /** Goes on, with *Continue* unless said, and waits until the run has stopped at another step. */
  const continued = async (press = () => user.press("Continue")) => {
    const before = await stopped();
    await press();
    const text = await stopped();
    assert.notEqual(text, before);
    return text;
  };
  return { user, site, steps, current, stopped, continued };
}

const SIZES = [[1280, 800, 0], ...atNight([390, 844, 0], [320, 568, 0], [640, 400, 1])];
for (const [width, height, embed] of SIZES) {
  test(`a reader answers, is told why, and comes to the next story: ${width} pixels`, async (t) => {
    const options = { viewport: { width, height }, query: `speed=1&embed=${embed}` };
    const { user, steps, current, stopped } = await open(t, options);
    const texts = new Set();
    let answered = 0;
    let text = await stopped();
    while ((await user.button("Next story").count()) === 0) {
      texts.add(text);
      assert.ok(texts.size < 30, "the story ends");
      const answer = current.locator(".answer:enabled").first();
      if (await answer.isVisible()) {
        // A frame has no timeline until its reader asks for the tools.
        const moment = () => (embed ? user.nodes() : user.seconds());
        const asked = await moment();
        assert.equal(await steps.locator(".story-continue").textContent(), "Show the answer");
        await user.page.keyboard.press("l");
        await user.waitForRedraw();
        assert.deepEqual(await moment(), asked, "no key shows the answer");
        await answer.click();
        const verdict = await current.getByRole("group").locator(".verdict").innerText();
        assert.match(verdict, /^(Right: |Not quite\. The answer is )“.+”/);
        answered += 1;
      }
      await user.press("Continue");
      text = await stopped();
    }
    assert.ok(answered > 0 && texts.size >= 5, `${answered} questions, ${texts.size} steps`);
    assert.equal(await hasStepsAhead(steps), false);
    await user.press("Next story");
    await current.getByText(/ran out at the same moment/).waitFor();
    await stopped();
    assert.deepEqual(user.pageErrors, []);
  });
}

test("a story shows one step at a time, and Back leads through all earlier ones", async (t) => {
  const fragment = "p=raft&scene=first-leader&t=439800";
  const { user, steps, current } = await open(t, { fragment });
  const { steps: count } = await storyProgress(steps);
  let later = "none";
  for (let step = count; step > 0; step -= 1) {
    await user.waitUntilStill();
    assert.deepEqual(await storyProgress(steps), { step, steps: count });
    assert.ok(!(await steps.textContent()).includes(later), `step ${step} stands alone`);
    later = await current.locator(".caption-text").textContent();
    assert.equal(await user.button("Back").isDisabled(), step === 1);
    if (step > 1) await user.button("Back").press("Enter");
  }
  assert.ok(await user.button("Back").evaluate((it) => it.matches(":focus")));
});

slowTest("a verdict that comes together with the next step stands above it", async (t) => {
  const { user, current } = await open(t);
  const isLeader = { at_us: 176_900, node: "n4", field: "role", value: "leader" };
  const answers = [{ text: "It wins", if: isLeader }, { text: "It loses" }];
  const question = { text: "Does n4 win?", because: "It has three votes.", answers };
  await user.dropFile(JSON.stringify({
    format: 1, protocol: "raft", version: 3, seed: 4, open_us: 170_000, steps: [
      { at_us: 170_000, text: "n4 waits.", question },
      { at_us: 176_900, text: "The election is over." },
      { at_us: 176_900, text: "Heartbeats begin." },
    ],
  }));
  await user.press("It loses");
  await current.getByText("The election is over.").waitFor();
  assert.match(await current.innerText(), new RegExp("^Not quite. The answer is “It wins”. " +
    "It has three votes.\\s+The election is over.\\s+Heartbeats begin."));
});

test("an intervention leaves the story, and one press leads back", async (t) => {
  const { user, stopped } = await open(t, { fragment: "p=raft&scene=figure-8-lost" });
  const [text, positions] = [await stopped(), await user.nodePositions()];
  const at = await user.seconds();
  const place = await user.button("Continue").boundingBox();
  await user.actOnNode("n1", "Crash");
  await user.page.locator(".what-if .journal").getByText("You crashed n1.").waitFor();
  await user.press("Pause");
  assert.deepEqual(await user.button("Back to the story").boundingBox(), place);
  await user.page.locator(".current .explanation [data-sentence]:visible").waitFor();
  assert.deepEqual(await user.nodePositions(), positions);
  await user.press("Back to the story");
  await user.button("Continue").waitFor();
  assert.deepEqual([await user.seconds(), await stopped()], [at, text]);
  assert.deepEqual(await user.nodesInRole("crashed"), ["n5"]);
});

test("a second press of Continue arrives at once, and a mark jumps to its step", async (t) => {
  const options = { fragment: "p=raft&scene=figure-8-lost&t=56000", query: "speed=0.0001" };
  const { user, steps, current } = await open(t, options);
  await user.press("Continue");
  await steps.locator(".dimmed").getByText(/^Five servers keep/).waitFor();
  await user.press("Continue");
  await steps.locator(".current:not(.dimmed)").getByText(/is the leader of term 4/).waitFor();
  await user.page.locator(".step-ring").nth(4).click();
  assert.equal((await storyProgress(steps)).step, 5);
  await user.press("Show the answer");
  await user.press("Continue");
  await current.getByText("The answer is “Yes”.").waitFor();
  assert.deepEqual(user.pageErrors, []);
});

test("a task waits for the reader, says what is missing, and what it shows", async (t) => {
  const fragment = "p=raft&scene=first-leader&t=439800";
  const { user, current } = await open(t, { fragment });
  const verdict = current.locator(".exercise .verdict");
  await current.getByText("Your turn.").waitFor();
  const at = await user.seconds();
  await user.actOnNode("n1", "Crash");
  await user.actOnNode("n2", "Crash");
  await verdict.getByText("Time stands still").waitFor();
  assert.equal(await user.seconds(), at);
  await user.press("Run and watch");
  await verdict.getByText("Not yet.").waitFor();
  assert.match(await verdict.innerText(), /No client has waited.*Hint: /s);
  await user.actOnNode("n3", "Crash");
  await user.actOnNode("n4", "Request");
  await user.press("Run and watch");
  await verdict.getByText("Five servers survive two crashes.").waitFor();
  assert.match(await user.page.locator(".story-announcer").textContent(), /Done\..*Five servers s/);
  assert.deepEqual(user.pageErrors, []);
});

test("a story can be read with the keyboard alone", async (t) => {
  const { user, stopped, continued } = await open(t);
  const first = await stopped();
  await continued(() => user.page.keyboard.press("n"));
  await user.page.keyboard.press("Shift+N");
  assert.equal(await stopped(), first);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a story is shared from its beginning, or paused at a moment with its step", async (t) => {
  const { user, site, stopped, continued } = await open(t);
  const first = [await stopped(), await user.seconds()];
  const second = [await continued(), await user.seconds()];
  for (const [atThisMoment, [text, seconds]] of [[false, first], [true, second]]) {
    const fragment = (await user.link({ atThisMoment })).split("#")[1];
    const reader = await PageUser.open(t, browser, site, { query: "", story: true, fragment });
    await reader.waitUntilStill();
    assert.equal(await reader.seconds(), seconds);
    const story = reader.scope.getByRole("region", { name: "Story" });
    // Where the story asks, the link opens after the question.
    const step = await story.locator("[aria-current=step]").innerText();
    assert.equal(step.split("\n")[0], text.split("\n")[0]);
  }
});

const PLACES = [[320, 568, 0], [640, 400, 1],
  ...atNight([1280, 800, 0], [1920, 1080, 0], [390, 844, 0], [360, 225, 1])];
for (const [width, height, embed] of PLACES) {
  test(`the step and its buttons are in sight: ${width} by ${height} pixels, embed=${embed}`,
    async (t) => {
      const fragment = scenarioFragment("leader-cut-off");
      const query = `speed=1&embed=${embed}`;
      const viewport = { width, height };
      const { user, current, stopped } = await open(t, { fragment, query, viewport });
      await stopped();
      const boxes = [await current.boundingBox(), await user.button("Continue").boundingBox()];
      for (const { x, y, width: wide, height: high } of boxes) {
        assert.ok(x >= 0 && y >= 0 && x + wide <= width && y + Math.min(high, 44) <= height);
      }
      const overlaps = await user.page.evaluate(() => {
        const stage = document.querySelector(".stage").getBoundingClientRect();
        const story = document.querySelector(".story").getBoundingClientRect();
        return stage.bottom > story.top + 1 && stage.left < story.right - 1 && stage.height > 0;
      });
      assert.equal(overlaps, false, "the story covers no node");
      assert.deepEqual(user.pageErrors, []);
      assert.deepEqual(await axeViolations(user.page), []);
    });
}

slowTest("a phone in landscape has the picture, the step, and the controls", async (t) => {
  for (const viewport of [{ width: 667, height: 375 }, { width: 844, height: 390 }]) {
    const { user, stopped } = await open(t, { viewport });
    await stopped();
    const stage = await user.scope.locator(".stage").boundingBox();
    assert.ok(stage.width > viewport.width / 2 && stage.height > 200, JSON.stringify(stage));
    const controls = await user.scope.locator(".playback-controls").boundingBox();
    assert.ok(controls.y + controls.height <= viewport.height + 1, JSON.stringify(controls));
  }
});

slowTest("a phone shows the whole conclusion of a story", async (t) => {
  const fragment = "p=generals&scene=confirm-the-confirmation&t=251000";
  const viewport = { width: 390, height: 780 };
  const { user, steps, current } = await open(t, { fragment, viewport });
  await user.button("Next story").waitFor();
  const text = await current.boundingBox();
  const controls = await steps.locator(".story-controls").boundingBox();
  assert.ok(text.y + text.height <= controls.y, JSON.stringify([text, controls]));
});

slowTest("a long step on a phone stays at its start when the glossary arrives", async (t) => {
  const page = await browser.newPage({ viewport: { width: 330, height: 568 } });
  t.after(() => page.close());
  await page.goto(`${await servePage(t)}?autoplay=0#p=paxos&scene=stale-accept&t=312000`);
  await page.locator(".story .current .word").first().waitFor();
  // Long enough for a smooth scroll to begin.
  await page.waitForTimeout(300);
  const read = (list) => [list.scrollHeight > list.clientHeight, list.scrollTop];
  assert.deepEqual(await page.locator(".story-steps").evaluate(read), [true, 0]);
});
