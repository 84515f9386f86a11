// Using the page with a screen reader and the keyboard, without seeing the diagram.

import assert from "node:assert/strict";
import { test } from "node:test";
import { servePage } from "./harness.mjs";
import { EVENTS } from "./expected-texts.mjs";
import { PageUser } from "./page-object.mjs";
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
