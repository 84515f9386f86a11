// The tours: from the first screen to the recap, with any input, and with no dead end.

import assert from "node:assert/strict";
import { test } from "node:test";
import { NIGHTLY, atNight, axeViolations, openMonitoredPage, servePage } from "./harness.mjs";
import { tourLink } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { waitForRedraw } from "./timing.mjs";
import { openShare } from "./sharing.mjs";
import {
  LAST_STEP, TOURS, captionOf, findScript, resumeAt, scriptsOf, turnUntil,
} from "./tour-scripts.mjs";

const MAIN = ".tour .story-controls .story-continue";
const PHONE = { viewport: { width: 320, height: 568 }, hasTouch: true, isMobile: true };
const STEPS_MAX = 80;
const IDS = TOURS.map(({ id }) => id);

/** Opens an address, or with its options a step of a script. */
async function open(t, address = "", options = {}, script, step = 0) {
  const site = await servePage(t);
  const profile = { reducedMotion: "reduce", ...options };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], profile);
  await (script ? resumeAt(page, site + address, script, step) : page.goto(site + address));
  const card = page.locator(".tour .current");
  /** Does something, and waits until the run has reached another caption. */
  const changed = async (act) => {
    const before = await captionOf(card);
    await act();
    await page.waitForFunction((before) =>
      (document.querySelector(".tour .current:is(:not(.dimmed), :has(.done))")?.innerText
        .replace(/\s*Why\?$/, "") ?? before) !== before,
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

/** How far the buttons reach beyond the screen. */
const overflow = (page) => page.locator(".tour .story-controls")
  .evaluate((buttons) => buttons.getBoundingClientRect().bottom - innerHeight);

/** A task that is solved by crashing several nodes, and a way to do that. */
function crashTask() {
  const solution = /^ +solution\s+crash (\w+(?: \w+)+)\n(?! {4}(?!expect))/m;
  const script = findScript(/using crashes$/m, /^ +hint/m, solution);
  return { script, solution: solution.exec(script.text)?.[1].split(" ") ?? [] };
}

const node = (page, name) => page.locator(`.node-button[aria-label^="${name},"]`);

/** Crashes nodes for a task, and lets the run show the outcome. */
async function attempt(page, names) {
  for (const name of names) await node(page, name).click();
  const run = page.getByRole("button", { name: "Run and watch" });
  const again = page.getByRole("button", { name: "Try again" });
  await run.or(again).or(page.locator(".exercise.done")).first().waitFor();
  if (await run.isVisible()) await run.press("Enter");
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
const BY_DAY = [["raft", "mouse"], ["paxos", "keyboard"], ["rumour", "phone"]];
const AT_NIGHT = IDS.flatMap((tour) => Object.keys(INPUTS).map((input) => [tour, input]));

for (const [tour, input] of NIGHTLY ? AT_NIGHT : BY_DAY) {
  test(`the tour of ${tour} is read to its recap: ${input}`, async (t) => {
    const [profile, press, point] = INPUTS[input];
    const { page, pageErrors, card, changed, has, goOn } = await open(t, "", profile);
    await tourLink(page).waitFor();
    const link = `a[href="#tour=${tour}"]`;
    if (!(await page.locator(link).first().isVisible())) await press(page, ".menu-button");
    await press(page, input === "keyboard" ? link : `${link}:visible`);
    await card.waitFor();
    let steps = 0;
    for (; !(await has(".tour.recap")); steps += 1) {
      assert.ok(steps < STEPS_MAX, "the tour does not end");
      await waitForRedraw(page);
      assert.ok(await overflow(page) <= 1, `the caption does not fit: ${await card.innerText()}`);
      if (point && await has(".your-move")) await changed(() => makeMove(page, point));
      else await goOn(press);
    }
    assert.ok(steps > scriptsOf(tour).length);
    assert.equal(await page.locator(".tour-stories li").count(), 3);
    assert.equal(await page.locator(".tour-chapters .icon").count(),
      await page.locator(".tour-chapters li").count());
    assert.deepEqual(await axeViolations(page), []);
    await page.locator(`${MAIN}:not([aria-disabled])`).waitFor();
    await press(page, await has(".tour-offers > button") ? ".tour-offers > button" : MAIN);
    await page.locator(".guide .playground").waitFor();
    assert.equal(await page.locator(`.header-bar ${link}`).count(), 0, "it is finished");
    assert.deepEqual(pageErrors, []);
  });
}

test("a tour remembers its step, and Back crosses its scripts", async (t) => {
  const { page, site, card, changed, has } = await open(t, "#tour=raft&chapter=2&from=mail");
  const first = await captionOf(card);
  await changed(() => page.keyboard.press("PageDown"));
  const second = await captionOf(card);
  await page.goto(`${site}?theme=dark#tour=raft`);
  assert.equal(await captionOf(card), second);
  assert.deepEqual(await axeViolations(page), []);
  await changed(() => page.keyboard.press("PageUp"));
  assert.equal(await captionOf(card), first);
  await changed(() => page.locator(".story-back").click());
  await page.waitForURL(/chapter=1$/);
  // Its question was passed over, and can still be answered.
  while (!(await has(".tour .answer:enabled"))) {
    await changed(() => page.locator(".story-back").click());
  }
});

test("Playground leads to Raft while its tour shows another protocol", async (t) => {
  const script = scriptsOf("raft").find(({ text }) => !/^raft /m.test(text));
  const { page } = await open(t, "", PHONE, script, 1);
  await page.locator(".mode-menu > summary").tap();
  await page.locator(".mode-menu").getByRole("button", { name: "Playground" }).tap();
  await page.waitForURL(/p=raft/);
});

test("a failed task gives a hint, and can be tried again", async (t) => {
  const { script, solution } = crashTask();
  const { page, card } = await open(t, "", {}, script, LAST_STEP);
  await attempt(page, solution.slice(0, 1));
  await card.getByText("Hint:").waitFor();
  await card.getByRole("button", { name: "Show me" }).waitFor();
  await page.locator(`${MAIN}:focus:not([aria-disabled])`, { hasText: "Try again" }).press("Enter");
  await page.locator(".node-button:focus").waitFor();
  await card.getByText(/Not yet|That did not work/).waitFor({ state: "hidden" });
  assert.match(await card.innerText(), /Hint:/);
  await attempt(page, solution);
  await page.locator(".tour .exercise.done").waitFor();
});

test("a right first move gets no verdict, and the task keeps its caption", async (t) => {
  const script = findScript(/^task Make a read miss a finished write/m);
  const { page, card } = await open(t, "", {}, script, LAST_STEP);
  await node(page, "n2").press("Enter");
  await page.locator(".actions").getByRole("button", { name: /^Cut/ }).click();
  await page.getByRole("button", { name: "Run and watch" }).click();
  await card.getByText("Now make your next move.").waitFor();
  assert.doesNotMatch(await card.innerText(), /Not yet|Hint:/);
  assert.equal(await page.locator(".tour .primary-button").count(), 0);
  assert.ok(await card.locator(".caption-text").isVisible());
});

test("the name of the open chapter unfolds the others", async (t) => {
  const { page } = await open(t, "#tour=raft-hard-cases", PHONE);
  const names = page.locator(".tour-chapter:not(.visually-hidden)");
  const [{ title }] = scriptsOf("raft-hard-cases").filter(({ chapter }) => chapter === 2);
  await names.tap();
  await names.getByText(title).waitFor();
  assert.ok(await overflow(page) <= 1);
  assert.deepEqual(await axeViolations(page), []);
  await names.getByText(title).tap();
  await page.waitForURL(/chapter=2$/);
  assert.deepEqual(await names.allInnerTexts(), [title]);
});

test("a phone asks for a tap, and its slider stays under the finger", async (t) => {
  const move = await open(t, "", PHONE, findScript(/^your move Click/m));
  await turnUntil(move.page, ".your-move:has-text('Tap ')");
  const { page, card } = await open(t, "", PHONE, findScript(/^ +using \w+ from/m), LAST_STEP);
  const slider = page.locator(".task-slider input");
  const before = await slider.boundingBox();
  await slider.press("ArrowRight");
  await card.locator(".done, .verdict:has-text('Hint:')").first().waitFor();
  assert.deepEqual(await slider.boundingBox(), before);
});

test("a slider stays under the mouse when it begins a new run", async (t) => {
  const { page, card } = await open(t, "", {}, findScript(/^ +using k from/m), LAST_STEP);
  const slider = page.locator(".task-slider input");
  const before = await slider.boundingBox();
  await card.getByRole("button", { name: "Try this value" }).click();
  await card.getByText("Hint:").waitFor();
  assert.deepEqual(await slider.boundingBox(), before);
});

test("the focus of a keyboard follows the tour", async (t) => {
  const { page, has, changed } = await open(t);
  await page.locator('.tour-list a[href="#tour=raft"]').press("Enter");
  await page.locator(`${MAIN}:focus`).waitFor();
  while (!(await has(".tour .answer:enabled"))) await changed(() => page.keyboard.press("Enter"));
  await page.keyboard.press("ArrowRight");
  assert.ok(await has(".tour .answer:first-child:focus"));
  const tops = await page.locator(".node-button")
    .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
  await page.locator(".node-button").nth(tops.indexOf(Math.max(...tops))).press("ArrowUp");
  assert.ok((await page.locator(".node-button:focus").boundingBox()).y < Math.max(...tops) - 1);
});

test("a new run is announced before and when it begins, and the recap is none", async (t) => {
  const { page, card, has, goOn } = await open(t, "", {}, scriptsOf("raft").at(-3), LAST_STEP);
  await turnUntil(page, `${MAIN}:has-text("Continue with a new run")`);
  await goOn();
  assert.match(await card.innerText(), /^A new run begins/);
  while (!(await has(".tour.recap"))) {
    assert.doesNotMatch(await page.locator(MAIN).innerText(), /new run/);
    await goOn();
    assert.doesNotMatch(await card.innerText(), /A new run begins/);
  }
});

test("a task can be solved in a frame that otherwise only shows runs", async (t) => {
  const { script, solution } = crashTask();
  for (const option of ["controls=play", ...atNight("edit=0")]) {
    const { page } = await open(t, `?embed=1&${option}`, {}, script, LAST_STEP);
    await attempt(page, solution);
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
  const [{ title }] = scriptsOf("paxos").filter(({ chapter }) => chapter === 3);
  assert.ok((await text("Markdown")).includes(`\ntitle ${title}\n`));
  await page.getByRole("button", { name: "Edit the captions" }).click();
  await page.locator(".script-field").getByText(`title ${title}`).waitFor();
});

const KEYS = ["PageDown", "PageDown", "PageUp", "Space", "ArrowRight", "ArrowLeft", "End", "Home",
  "Control+z", "Shift+L", "n", "w", "m", "Escape", "Delete"];

for (const [seed, tour] of [[1, "raft"], ...atNight(...IDS.map((it, at) => [at + 2, it]))]) {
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
