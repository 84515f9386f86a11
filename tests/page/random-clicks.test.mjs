// A user who presses whatever there is. No sequence of clicks, keys and values may cause an error.
//
// RANDOM_CLICKS_SECONDS plays for longer, and RANDOM_CLICKS_SEED presses other things.

import assert from "node:assert/strict";
import { test } from "node:test";
import { NIGHTLY, atNight, servePage } from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { generator } from "./random.mjs";
import { browser } from "./shared-browser.mjs";

const SECONDS = Number(process.env.RANDOM_CLICKS_SECONDS ?? (NIGHTLY ? 12 : 4));
const SEED = Number(process.env.RANDOM_CLICKS_SEED ?? 1);
const KEYS = ["Space", "ArrowLeft", "ArrowRight", "Escape", "w", "n", "Shift+L", "Home", "End"];
const WIDTHS = [[1280, 800], ...atNight([390, 844])];

/** Presses, changes or drags something, and returns what it was. */
async function actAtRandom(page, random) {
  const roll = random();
  if (roll < 0.15) {
    const key = KEYS[Math.floor(random() * KEYS.length)];
    await page.keyboard.press(key);
    return `key ${key}`;
  }
  if (roll < 0.2) {
    const { width, height } = page.viewportSize();
    const point = () => [random() * width, random() * height];
    await page.mouse.move(...point());
    await page.mouse.down();
    await page.mouse.move(...point(), { steps: 3 });
    await page.mouse.up();
    return "stroke";
  }
  return page.evaluate(([first, second]) => {
    const all = "button, input, select, summary, textarea, [role=option]";
    const isThere = (element) => element.checkVisibility() && !element.disabled;
    const elements = [...document.querySelectorAll(all)].filter(isThere);
    const element = elements[Math.floor(first * elements.length)];
    if (!element) return "nothing";
    const name = element.getAttribute("aria-label") ?? element.textContent.trim();
    if (element.matches("select")) {
      element.selectedIndex = Math.floor(second * element.options.length);
      element.dispatchEvent(new Event("change", { bubbles: true }));
    } else if (element.matches("input[type=number], input[type=range], textarea")) {
      element.value = second < 0.2 ? "" : String(Math.floor(second * 40));
      element.dispatchEvent(new Event("input", { bubbles: true }));
      element.dispatchEvent(new Event("change", { bubbles: true }));
    } else if (element.type !== "file") {
      element.click();
    }
    return `${element.tagName.toLowerCase()} ${name.slice(0, 60)}`;
  }, [random(), random()]);
}

/**
 * Stands in for the dialog for printing. Without a screen Chromium closes that dialog at once, and
 * then writes a warning of its own if Print is pressed again within a few seconds.
 */
function closePrintDialogAtOnce() {
  globalThis.print = () => {
    for (const type of ["beforeprint", "afterprint"]) dispatchEvent(new Event(type));
  };
}

/** Choosing a language reloads the page, which would end the clicks. Its own test follows that. */
function stayOnReload() {
  globalThis.navigation.addEventListener("navigate", (event) => {
    if (event.navigationType === "reload") event.preventDefault();
  });
}

for (const [width, height] of WIDTHS) {
  test(`clicks at random cause no error: ${width} pixels, seed ${SEED}`, async (t) => {
    const site = await servePage(t);
    const fragment = scenarioFragment("leader-cut-off");
    const options = { fragment, story: true, viewport: { width, height } };
    const user = await PageUser.open(t, browser, site, options);
    await user.page.evaluate(closePrintDialogAtOnce);
    await user.page.evaluate(stayOnReload);
    const random = generator(SEED);
    const done = [];
    const end = Date.now() + SECONDS * 1_000;
    while (Date.now() < end && user.pageErrors.length === 0) {
      done.push(await actAtRandom(user.page, random));
    }
    const last = done.slice(-25).join("\n");
    assert.deepEqual(user.pageErrors, [], `after ${done.length} actions, the last ones:\n${last}`);
    // It still answers.
    await user.page.evaluate(() => new Promise(requestAnimationFrame));
  });
}
