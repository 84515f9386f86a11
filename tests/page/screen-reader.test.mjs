// Using the page with a screen reader and the keyboard, without seeing the diagram.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, servePage, slowTest } from "./harness.mjs";
import { EVENTS } from "./expected-texts.mjs";
import { AT_REST, PageUser, storyProgress } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { controlClock } from "./timing.mjs";

/** Presses a key until the live region announces a text that matches. */
async function pressUntilAnnounced(user, key, pattern) {
  const region = user.scope.getByRole("status");
  for (let presses = 0; presses < 40; presses += 1) {
    await user.waitForRedraw();
    // There is at most one announcement per second.
    await user.page.clock.fastForward(1_000);
    const match = pattern.exec(await region.innerText());
    if (match) return match;
    await user.page.keyboard.press(key);
  }
  throw new Error(`no announcement matches ${pattern}`);
}

test("a user finds the leader, crashes it and learns of the next one, all by keyboard and text",
  async (t) => {
    const site = await servePage(t);
    const options = { scene: "first-leader", prepare: controlClock };
    const user = await PageUser.open(t, browser, site, options);
    const { keyboard } = user.page;
    const [, first, term] = await pressUntilAnnounced(user, "Shift+L", EVENTS.becameLeader);

    await user.nodeButtons().first().focus();
    const focused = () => user.page.evaluate(() =>
      document.activeElement.getAttribute("aria-label") ?? document.activeElement.textContent);
    const pressUntilFocused = async (key, start) => {
      for (let presses = 0; !(await focused()).startsWith(start); presses += 1) {
        assert.ok(presses < 10, `${key} moves the focus to ${start}`);
        await keyboard.press(key);
      }
    };
    await pressUntilFocused("ArrowRight", `${first},`);
    await keyboard.press("Enter");
    await keyboard.press("m");
    await pressUntilFocused("Tab", "Crash");
    await keyboard.press("Enter");
    await pressUntilAnnounced(user, "l", EVENTS.crashed(first));

    const later = new RegExp(`^(?!${first})${EVENTS.becameLeader.source}`);
    const [, second, newTerm] = await pressUntilAnnounced(user, "Shift+L", later);
    assert.notEqual(second, first);
    assert.ok(Number(newTerm) > Number(term));
    await keyboard.press("j");
    await user.waitForRedraw();
    assert.deepEqual(await user.nodesInRole("leader"), []);
    assert.deepEqual(user.pageErrors, []);
  });

/** For `prepare`: `heard` gets each text that changes within a live region. */
const listen = (page) => page.addInitScript(() => {
  globalThis.heard = [];
  new MutationObserver((changes) => {
    for (const { target } of changes) {
      const element = target instanceof Element ? target : target.parentElement;
      if (element?.closest("[aria-live], [role=status]")) globalThis.heard.push(target.textContent);
    }
  }).observe(document, { subtree: true, childList: true, characterData: true });
});

/** Presses a key until the focus is on something that a locator finds. */
async function tabTo(locator, key = "Tab") {
  for (let presses = 0; !(await locator.and(locator.page().locator(":focus")).count()); presses++) {
    assert.ok(presses < 60, `${key} reaches ${locator}`);
    await locator.page().keyboard.press(key);
  }
}

async function assertHeard(page, locator) {
  const text = (await locator.innerText()).replace(/\s+/g, " ").trim();
  await page.waitForFunction((text) =>
    globalThis.heard.some((it) => it.replace(/\s+/g, " ").includes(text)), text);
}

for (const [width, height] of [[1280, 800], ...atNight([640, 400], [390, 844])]) {
  test(`a reader hears the first story and asks a question by keyboard: ${width}`, async (t) => {
    const options = { story: true, query: "speed=1", viewport: { width, height }, prepare: listen };
    const user = await PageUser.open(t, browser, await servePage(t), options);
    const { page, page: { keyboard } } = user;
    const [step, main] = [".story .current", ".story-continue"].map((it) => page.locator(it));
    const answers = step.locator(".answer:enabled");
    const stop = () => answers.or(page.locator(AT_REST)).first().waitFor();
    await stop();
    await tabTo(main);
    let [steps, questions] = [0, 0];
    while (await main.textContent() !== "Next story") {
      assert.ok(await main.evaluate((it) => it.matches(":focus")), `the focus in step ${steps}`);
      await keyboard.press("Enter");
      await stop();
      await assertHeard(page, step.locator(".caption-text"));
      steps += 1;
      if (!(await answers.count())) continue;
      await assertHeard(page, step.locator(".question-text"));
      // The answers come before the button. On a small page the question takes its place.
      if (await main.isVisible()) await tabTo(answers, "Shift+Tab");
      else await step.locator(".question:focus").waitFor();
      await tabTo(answers);
      await keyboard.press("Enter");
      await assertHeard(page, step.locator(".verdict"));
      if (width < 1280) await tabTo(main);
      questions += 1;
    }
    assert.equal(steps + 1, (await storyProgress(page)).steps);
    assert.ok(questions > 0);
    await assertHeard(page, step.locator(".exercise > p").first());
    await page.getByRole("button", { name: "Next story", disabled: false }).waitFor();
    await keyboard.press("Enter");
    await step.getByText(/ran out at the same moment/).waitFor();
    await assertHeard(page, step.locator(".caption-text"));
    assert.ok(await page.locator(".story :focus").isVisible());
    // A small page has no row of tabs.
    if (width < 1280) return assert.deepEqual(user.pageErrors, []);

    await tabTo(user.button("Ask"), "Shift+Tab");
    await keyboard.press("Enter");
    const headline = page.locator(".answer-card[aria-busy=false] .answer-headline");
    const first = await headline.innerText();
    await tabTo(user.button("What happens next?"));
    await keyboard.press("Enter");
    await assertHeard(page, headline.filter({ hasNotText: first }));
    await tabTo(user.button("Play this run"));
    await keyboard.press("Enter");
    await user.button("Back to the question").waitFor();
    assert.ok(await page.locator(":focus").isVisible());
    assert.deepEqual(user.pageErrors, []);
  });
}

slowTest("a control that goes leaves the focus nearby", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { story: true, query: "speed=1" });
  const { page } = user;
  const focused = () => page.evaluate(() =>
    document.activeElement.ariaLabel ?? document.activeElement.textContent.slice(0, 30));
  await page.locator(AT_REST).waitFor();
  await user.node("n2").press("Enter");
  await page.locator(".actions").getByRole("button", { name: "Crash" }).press("Enter");
  await page.keyboard.press("Escape");
  assert.match(await focused(), /^n2, crashed/);
  await user.button("Undo").press("Enter");
  assert.equal(await focused(), "Back");
  await user.button("Redo").press("Enter");
  assert.ok(await page.locator(".playback-controls :focus").isVisible());
  await user.button("Back to the story").press("Enter");
  assert.equal(await focused(), "Continue");
  await user.button("Share").press("Enter");
  await page.getByRole("dialog").waitFor();
  await user.closeDialog();
  assert.equal(await focused(), "Share");
  assert.deepEqual(user.pageErrors, []);
});
