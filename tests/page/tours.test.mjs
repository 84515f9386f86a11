// The tours: from the first screen to the recap, with any input, and with no dead end.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { NIGHTLY, atNight, axeViolations, openMonitoredPage, servePage } from "./harness.mjs";
import { tourLink } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { waitForRedraw } from "./timing.mjs";
import { openShare } from "./sharing.mjs";

const MAIN = ".tour .story-controls .story-continue";
const PHONE = { viewport: { width: 320, height: 568 }, hasTouch: true, isMobile: true };
const STEPS_MAX = 80;
const TASK = ".tour .exercise:not(.your-move)";
const TOURS = readdirSync(new URL("../../examples/tours/", import.meta.url))
  .filter((name) => !name.includes("."));

async function open(t, address = "", options = {}) {
  const site = await servePage(t);
  const profile = { reducedMotion: "reduce", ...options };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], profile);
  await page.goto(site + address);
  const card = page.locator(".tour .current");
  /** Does something, and waits until the run has reached another caption. */
  const changed = async (act) => {
    const before = await card.innerText();
    await act();
    await page.waitForFunction((before) =>
      (document.querySelector(".tour .current:is(:not(.dimmed), :has(.done))")?.innerText
        ?? before) !== before,
    before);
  };
  const has = async (selector) => (await page.locator(selector).count()) > 0;
  /** Gives the first answer, or else presses the main button. */
  const goOn = async (press = (page, selector) => page.locator(selector).first().click()) => {
    const asks = await has(".tour .answer:enabled");
    await changed(() => press(page, asks ? ".tour .answer" : MAIN));
    if (asks) await page.locator(".tour :is(.decided, .your-move)").first().waitFor();
  };
  return { page, pageErrors, site, card, changed, has, goOn };
}

/** The words on the screen, and how far the buttons reach beyond it. */
function measure(page) {
  return page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    let words = 0;
    while (walker.nextNode()) {
      const element = walker.currentNode.parentElement;
      const isShown = element.checkVisibility({ visibilityProperty: true })
        && element.getBoundingClientRect().width > 1 && !element.closest(".visually-hidden")
        && getComputedStyle(element).fontSize !== "0px";
      if (isShown) words += walker.currentNode.data.match(/\S*[\p{L}\p{N}]\S*/gu)?.length ?? 0;
    }
    const buttons = document.querySelector(".tour .story-controls").getBoundingClientRect();
    return { words, overflow: buttons.bottom - innerHeight };
  });
}

/** Tabs to an element, and presses it. */
async function pressByKeys(page, selector) {
  const isThere = () => page.evaluate((it) => document.activeElement.matches(it), selector);
  for (let presses = 0; !(await isThere()); presses += 1) {
    assert.ok(presses < 40, `Tab does not reach ${selector}`);
    await page.keyboard.press(selector.includes(".answer") && presses < 3 ? "Shift+Tab" : "Tab");
  }
  await page.locator(":focus:not([aria-disabled])").waitFor();
  await page.keyboard.press("Enter");
}

/** Points at whatever the picture marks, until the move is made. */
async function makeMove(page, point) {
  const marked = page.locator(".awaited, .heal-here button");
  await marked.first().waitFor({ state: "attached" });
  for (const box of await Promise.all((await marked.all()).map((it) => it.boundingBox()))) {
    await point(page, box.x + box.width / 2, box.y + box.height / 2);
  }
}

const INPUTS = {
  mouse: [{}, (page, selector) => page.locator(selector).first().click(),
    (page, x, y) => page.mouse.click(x, y)],
  keyboard: [{}, pressByKeys],
  phone: [PHONE, (page, selector) => page.locator(selector).first().tap(),
    (page, x, y) => page.touchscreen.tap(x, y)],
};
const BY_DAY = [["raft", "mouse"], ["paxos", "keyboard"], ["rumour", "phone"], ["time", "mouse"]];
const AT_NIGHT = TOURS.flatMap((tour) => Object.keys(INPUTS).map((input) => [tour, input]));

for (const [tour, input] of NIGHTLY ? AT_NIGHT : BY_DAY) {
  test(`the tour of ${tour} is read to its recap: ${input}`, async (t) => {
    const [profile, press, point] = INPUTS[input];
    const { page, pageErrors, card, changed, has, goOn } = await open(t, "", profile);
    await tourLink(page).waitFor();
    const link = `a[href="#tour=${tour}"]`;
    if (!(await page.locator(link).first().isVisible())) await press(page, ".menu-button");
    await press(page, input === "keyboard" ? link : `${link}:visible`);
    await card.waitFor();
    const words = [];
    while (!(await has(".tour.recap"))) {
      assert.ok(words.length < STEPS_MAX, "the tour does not end");
      await waitForRedraw(page);
      const seen = await measure(page);
      words.push(seen.words);
      assert.ok(seen.overflow <= 1, `the caption does not fit: ${await card.innerText()}`);
      if (point && await has(".your-move")) await changed(() => makeMove(page, point));
      else await goOn(press);
    }
    words.sort((one, other) => one - other);
    const median = words[words.length >> 1];
    t.diagnostic(`${words.length} steps; words: median ${median}, most ${words.at(-1)}`);
    assert.ok(words.length > 20 && median <= 80, `${words}`);
    assert.equal(await page.locator(".tour-offers li").count(), 3);
    assert.equal(await page.locator(".tour-chapters .icon").count(),
      await page.locator(".tour-chapters li").count());
    assert.deepEqual(await axeViolations(page), []);
    await page.locator(`${MAIN}:not([aria-disabled])`).waitFor();
    await press(page, await has(".tour-offers > button") ? ".tour-offers > button" : MAIN);
    await page.locator(".with-playground").waitFor();
    assert.equal(await page.locator(`.header-bar ${link}`).count(), 0, "it is finished");
    assert.deepEqual(pageErrors, []);
  });
}

test("a tour remembers its step, and Back crosses its scripts", async (t) => {
  const { page, site, card, changed } = await open(t, "#tour=raft&chapter=2");
  const first = await card.innerText();
  await changed(() => page.locator(".node-button").first().click());
  const second = await card.innerText();
  await page.goto(`${site}?theme=dark#tour=raft`);
  assert.equal(await card.innerText(), second);
  assert.deepEqual(await axeViolations(page), []);
  await changed(() => page.keyboard.press("PageUp"));
  assert.equal(await card.innerText(), first);
  await changed(() => page.locator(".story-back").click());
  assert.match(await card.innerText(), /Raft solves it/);
  await page.waitForURL(/chapter=1$/);
  // Its question was passed over, and can still be answered.
  for (let step = 0; step < 3; step += 1) await changed(() => page.locator(".story-back").click());
  await page.locator(".tour .answer:enabled").first().waitFor();
});

test("the menus are about Raft while its tour shows another protocol", async (t) => {
  const { page, card, goOn } = await open(t, "#tour=raft&from=mail", PHONE);
  while (!/three servers/.test(await card.innerText())) await goOn();
  await page.locator(".menu-button").tap();
  await page.getByRole("dialog").getByRole("button", { name: "Playground" }).tap();
  await page.getByRole("button", { name: "Fresh playground" }).tap();
  await page.waitForURL(/p=raft/);
});

test("a failed task gives a hint, and can be tried again", async (t) => {
  const { page, card, has, goOn } = await open(t, "#tour=raft&chapter=3");
  await card.waitFor();
  while (!(await has(TASK))) await goOn();
  const crash = (node) => page.locator(`.node-button[data-node=${node}]`).click();
  await crash("n2");
  await page.getByRole("button", { name: "Run and watch" }).press("Enter");
  await card.getByText("Hint:").waitFor();
  await card.locator("button:focus", { hasText: "Try again" }).press("Enter");
  await page.locator(".node-button:focus").waitFor();
  await card.getByText("That did not work.").waitFor({ state: "hidden" });
  assert.match(await card.innerText(), /Hint:/);
  for (const node of ["n2", "n3", "n5"]) await crash(node);
  await page.locator(".tour .exercise.done").waitFor();
  await goOn();
  assert.match(await card.innerText(), /heartbeats/);
});

test("the name of the open chapter unfolds the others", async (t) => {
  const { page } = await open(t, "#tour=raft-hard-cases", PHONE);
  const names = page.locator(".tour-chapter:not(.visually-hidden)");
  await names.tap();
  await names.getByText("Figure 8").waitFor();
  assert.ok((await measure(page)).overflow <= 1);
  assert.deepEqual(await axeViolations(page), []);
  await names.getByText("Figure 8").tap();
  await page.waitForURL(/chapter=2$/);
  assert.deepEqual(await names.allInnerTexts(), ["Figure 8"]);
});

test("a phone asks for a tap, and its slider stays under the finger", async (t) => {
  const { page, card, has, goOn } = await open(t, "#tour=rumour&chapter=2", PHONE);
  assert.match(await card.innerText(), /Tap n1/);
  while (!(await has(TASK))) await goOn();
  const slider = page.locator(".task-slider input");
  const before = await slider.boundingBox();
  await slider.press("ArrowRight");
  await card.getByText("Hint:").waitFor();
  assert.deepEqual(await slider.boundingBox(), before);
});

test("the focus of a keyboard follows the tour", async (t) => {
  const { page, has, changed } = await open(t);
  await page.locator('a[href="#tour=commit"]').press("Enter");
  await page.locator(`${MAIN}:focus`).waitFor();
  while (!(await has(".tour .answer:enabled"))) await changed(() => page.keyboard.press("Enter"));
  await page.keyboard.press("ArrowRight");
  assert.ok(await has(".tour .answer:first-child:focus"));
  await page.locator(".node-button[data-node=n3]").press("ArrowUp");
  assert.ok(await has(".node-button[data-node=n1]:focus"), "the coordinator is above the hotel");
});

test("a new run is announced before and when it begins, and the recap is none", async (t) => {
  const { page, card, has, goOn } = await open(t, "#tour=raft&chapter=4");
  await card.getByText("A new run begins").waitFor();
  await goOn();
  assert.doesNotMatch(await card.innerText(), /new run/);
  while (!(await has(".tour .done"))) await goOn();
  assert.equal(await page.locator(MAIN).innerText(), "Continue with a new run");
  await goOn();
  assert.match(await card.innerText(), /^A new run begins\s+The network can fail/);
  assert.deepEqual(await page.locator(".tour-curtain").boundingBox(),
    await page.locator(".stage").boundingBox());
  while (!/x=3 replaces x=2/.test(await card.innerText())) await goOn();
  assert.equal(await page.locator(MAIN).innerText(), "Continue");
  await goOn();
  await waitForRedraw(page);
  assert.ok(await has(".tour.recap") && !(await has(".tour-new-run, .tour-curtain")));
  assert.equal(await page.locator(".picture text", { hasText: "x=3" }).count(), 5);
});

test("a task can be solved in a frame that otherwise only shows runs", async (t) => {
  for (const option of ["controls=play", ...atNight("edit=0")]) {
    const { page, card, changed, has, goOn } =
      await open(t, `?embed=1&${option}#tour=raft&chapter=3`);
    await card.waitFor();
    await changed(() => makeMove(page, INPUTS.mouse[2]));
    while (!(await has(TASK))) await goOn();
    for (const index of [1, 2, 4]) await page.locator(".node-button").nth(index).click();
    await page.locator(".tour .exercise.done").waitFor();
  }
});

test("a frame shows one chapter, and a wrong link says what is wrong", async (t) => {
  const address = "?embed=1#tour=gossip&chapter=4";
  const { page, site, card, goOn } = await open(t, address);
  const first = await card.innerText();
  assert.equal(await page.locator(".tour-chapters li").count(), 1);
  while (await page.locator(MAIN).innerText() !== "Go to the start") await goOn();
  await goOn();
  assert.equal(await card.innerText(), first);
  assert.equal(await page.evaluate(() => localStorage["faultline-tour-rumour.place"]), undefined);
  await page.goto(`${site}#tour=raft&chapter=9`);
  await page.getByText("the tour has 5 chapters").waitFor();
  await page.goto(`${site}#tour=<b>`);
  await page.getByText("there is no tour").waitFor();
});

test("Share offers the tour, its chapter, and its script", async (t) => {
  const { page, site } = await open(t, "#tour=paxos&chapter=3");
  await openShare(page);
  const text = (name) => page.getByRole("textbox", { name }).inputValue();
  assert.equal(await text("Link to this chapter"), `${site}#tour=paxos&chapter=3`);
  await openShare(page, "Embed");
  assert.match(await text("embeds this chapter"), /embed=1[^"]*#tour=paxos&chapter=3"/);
  await page.getByRole("radio", { name: "The whole tour" }).check();
  assert.match(await text("embeds the whole tour"), /embed=1[^"]*#tour=paxos"/);
  await openShare(page, "Markdown");
  assert.match(await text("Markdown"), /^title Higher ballots/m);
  await page.getByRole("button", { name: "Edit the captions" }).click();
  await page.locator(".with-script").getByText("title Higher ballots").waitFor();
});

const KEYS = ["PageDown", "PageDown", "PageUp", "Space", "ArrowRight", "ArrowLeft", "End", "Home",
  "Control+z", "Shift+L", "n", "w", "m", "Escape", "Delete"];

for (const [seed, tour] of [[1, "raft"], ...atNight(...TOURS.map((it, at) => [at + 2, it]))]) {
  test(`no random action leads to a dead end: ${tour}, seed ${seed}`, async (t) => {
    const { page, pageErrors, card, has } = await open(t, `#tour=${tour}`);
    await card.waitFor();
    let state = seed;
    const below = (count) => (state = state * 48_271 % 2_147_483_647) % count;
    const clickAny = (selector) => page.evaluate(([selector, draw]) => {
      const all = document.querySelectorAll(selector);
      all[draw % all.length]?.click();
    }, [selector, below(1_000)]);
    const actions = [
      () => page.keyboard.press(KEYS[below(KEYS.length)]),
      () => clickAny(".node-button"),
      () => clickAny(".tour:not(.recap) .current button, .tour .story-back"),
    ];
    // Two random actions for every three presses of a clicker, which alone has to reach the end.
    for (let round = 0; !(await has(".tour.recap")); round += 1) {
      assert.ok(round < 3 * STEPS_MAX, `stuck at: ${await card.innerText()}`);
      for (let count = 0; count < 2; count += 1) await actions[below(actions.length)]();
      await page.evaluate(() => document.activeElement.blur());
      for (let count = 0; count < 3; count += 1) await page.keyboard.press("PageDown");
      assert.notEqual((await card.innerText()).trim(), "");
    }
    assert.equal(await page.getByRole("alert").count(), 0);
    assert.deepEqual(pageErrors, []);
  });
}
