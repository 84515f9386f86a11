// Random real clicks, strokes and keys in playgrounds. After each action no menu is open, nothing
// is selected, no node has moved, and the run has the intended input or the page says why not.
// In the whole network, only the subject of the gesture has changed.
//
// RANDOM_CLICKS_SEED makes other gestures, and RANDOM_CLICKS_ROUNDS more of them.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { inflateRawSync } from "node:zlib";
import { NIGHTLY, atNight, servePage } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { generator } from "./random.mjs";
import { browser } from "./shared-browser.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {{ x: number, y: number }} Point
 * @typedef {{ do: string, node?: string, after_steps?: number, groups?: string[][],
 *   from?: string, to?: string, both?: boolean }} Input
 * @typedef {{ user: PageUser, page: Page, random: () => number, tap: (at: Point) => Promise<void>,
 *   nodes: Record<string, Point>, log: string[] }} Hand
 * @typedef {{ kinds: string, node?: string } | "nothing" | "undo"} Intent
 */

const SEED = Number(process.env.RANDOM_CLICKS_SEED ?? 1);
const ROUNDS = Number(process.env.RANDOM_CLICKS_ROUNDS ?? (NIGHTLY ? 2 : 1));
const FEATURED = ["raft", "paxos", "rumour"];
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };
/** The kinds of input that a label promises. Every other label is one of the protocol's own. */
const PROMISES = Object.entries({
  Crash: "crash", Restart: "restart", Pause: "pause", Resume: "resume", "Lose disk": "lose-disk",
  "\\w+ clock": "clock", "Cut off": "cut", "Reconnect|Move to the .*": "cut heal",
  "Cut .*": "cut-link", "Heal the partition": "heal cut", "Heal.*": "heal-link",
  Drop: "drop", "Delay.*": "delay",
  Duplicate: "duplicate", Deliver: "deliver", "Time out: .*": "fire timeout",
});
/** These open something else, or replay the run with another setting. */
const NO_INPUT =
  /^(More|Why\?|Damage state…|.* message( to it)?|Client|Next client|Link .*|Make .*)$/;

/** @type {<T>(hand: Hand, list: T[]) => T} */
const pick = (hand, list) => list[Math.floor(hand.random() * list.length)];

/** Runs in the page. The places are those of the drawn nodes. */
function look() {
  /** @type {Record<string, Point>} */
  const nodes = {};
  for (const item of document.querySelectorAll(".node-list li")) {
    const { x, y, width, height } = item.getBoundingClientRect();
    const id = item.firstElementChild?.getAttribute("data-node");
    if (id && width > 0) nodes[id] = { x: x + width / 2, y: y + height / 2 };
  }
  const answer = document.querySelector(".action-answer:not([data-read])");
  answer?.setAttribute("data-read", "");
  const leftOpen =
    document.querySelectorAll(".actions, .drop-down[open], .highlights .selected").length;
  return { nodes, leftOpen, answer: answer?.textContent, fragment: location.hash.slice(1) };
}

/** The reader's inputs, from the address. @type {(fragment: string) => Input[]} */
function inputsOf(fragment) {
  const record = new URLSearchParams(fragment).get("s1");
  if (!record) return [];
  const run = JSON.parse(inflateRawSync(Buffer.from(record, "base64url")).toString());
  /** A change in the past begins a branch. @type {(id?: number, until?: number) => Input[]} */
  const along = (id, until = Infinity) => {
    const branch = run.branches?.find((/** @type {{ id: number }} */ it) => it.id === id);
    const all = branch ? [...along(branch.parent, branch.at.steps), ...branch.inputs] : run.inputs;
    return (all ?? []).filter((/** @type {Input} */ input) => Number(input.after_steps) < until);
  };
  return along(run.branch);
}

/**
 * The directed links that walls block after these inputs, and those that are cut one by one.
 * @type {(inputs: Input[], nodes: string[]) => { walls: string[], cuts: string[] }}
 */
function networkOf(inputs, nodes) {
  const groups = inputs.findLast((input) => ["cut", "heal"].includes(input.do))?.groups ?? [];
  /** @param {string} node */
  const side = (node) => groups.findIndex((group) => group.includes(node));
  const walls = nodes.flatMap((from) =>
    nodes.filter((to) => side(to) !== side(from)).map((to) => `${from} ${to}`));
  const cuts = new Set();
  for (const { do: kind, from, to, both } of inputs) {
    if (kind === "heal") cuts.clear();
    for (const link of both ? [`${from} ${to}`, `${to} ${from}`] : [`${from} ${to}`]) {
      if (kind === "cut-link") cuts.add(link);
      if (kind === "heal-link") cuts.delete(link);
    }
  }
  return { walls, cuts: [...cuts] };
}

/** @type {(intent: Exclude<Intent, string>, runs: Input[][], nodes: string[]) => void} */
function checkNetwork({ kinds, node }, runs, nodes) {
  const [before, after] = runs.map((inputs) => networkOf(inputs, nodes));
  /** @type {(one: string[], other: string[]) => string[]} */
  const without = (one, other) => one.filter((link) => !other.includes(link));
  const raised = without(after.walls, before.walls);
  const removed = without(before.walls, after.walls);
  const [cut, healed] = [without(after.cuts, before.cuts), without(before.cuts, after.cuts)];
  const elsewhere = [...raised, ...removed].filter((link) => !link.split(" ").includes(node ?? ""));
  /** What must be empty after each kind of gesture. @type {Record<string, string[][]>} */
  const unasked = {
    "cut": [elsewhere, removed, cut, healed],
    "cut heal": [elsewhere, cut, healed],
    "cut cut-link": [removed, healed],
    "cut-link": [raised, removed, healed, cut.slice(2)],
    "heal-link": [raised, removed, cut, healed.slice(2)],
    "heal cut": [raised, cut, healed],
    "heal": [after.walls, after.cuts],
  };
  assert.deepEqual((unasked[kinds] ?? [raised, removed, cut, healed]).flat(), [], kinds);
}

/** @type {(hand: Hand, control: import("playwright-core").Locator) => Promise<void>} */
async function press(hand, control) {
  await hand.tap(await control.evaluate((element) => {
    element.scrollIntoView({ block: "nearest", inline: "nearest" });
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  }));
}

/** @type {(hand: Hand, label: string, node?: string) => Intent} */
function promise(hand, label, node) {
  hand.log.push(`“${label}” ${node ?? ""}`);
  const known = PROMISES.find(([pattern]) => new RegExp(`^(${pattern})$`).test(label));
  return { kinds: known?.[1] ?? "request fire", node };
}

/** Chooses from the menu, if one has opened. @type {(hand: Hand) => Promise<Intent>} */
async function choose(hand) {
  const { page, user } = hand;
  await user.waitForRedraw();
  const menu = page.locator(".actions");
  if (await menu.count() === 0) {
    // A click on a violation asks *Why?*, which takes the place of a phone's tools.
    await page.keyboard.press("Escape");
    return "nothing";
  }
  await page.locator(".actions[aria-busy=false]").waitFor();
  await user.waitForRedraw();
  const actions = menu.locator(":is(.actions-row, .more-actions) button:not([aria-expanded])");
  const row = menu.locator(".actions-row");
  const [place, more] = [await row.boundingBox(), row.locator("[aria-expanded]")];
  assert.ok(await actions.count() <= 3);
  if (hand.random() < 0.5 && await more.count() > 0) await press(hand, more);
  await user.waitForRedraw();
  const now = await row.boundingBox();
  assert.ok(place && now);
  // The card grows away from its row, and is placed in whole pixels.
  const shifts = [now.x - place.x, now.y - place.y, now.width - place.width];
  assert.ok(shifts.every((it) => Math.abs(it) <= 1), `the row of actions moves by ${shifts}`);
  const button = pick(hand, await actions.filter({ hasNotText: NO_INPUT }).all());
  if (!button) return page.keyboard.press("Escape").then(() => "nothing");
  const node = await page.evaluate(() =>
    document.querySelector(".node-button[aria-pressed=true]")?.getAttribute("data-node"));
  const intent = promise(hand, await button.innerText(), node ?? undefined);
  await press(hand, button);
  return intent;
}

/** @type {Record<string, (hand: Hand) => Promise<Intent>>} */
const GESTURES = {
  async node(hand) {
    await hand.tap(pick(hand, Object.values(hand.nodes)));
    assert.equal(await hand.page.locator(".actions").count(), 1);
    return choose(hand);
  },
  async linkOrMessage(hand) {
    const points = await hand.page.locator(".picture :is(.link, .message)").evaluateAll((marks) =>
      marks.map((mark) => mark.getBoundingClientRect())
        .map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 }))
        .filter(({ x, y }) => document.elementFromPoint(x, y)?.closest(".picture")));
    if (points.length > 0) await hand.tap(pick(hand, points));
    return choose(hand);
  },
  async keys(hand) {
    const { page, user } = hand;
    const node = pick(hand, Object.keys(hand.nodes));
    await user.node(node).press("Enter");
    if (hand.random() < 0.5) await page.keyboard.press("ArrowRight");
    const label = await page.locator(".actions :focus").innerText();
    await page.keyboard.press(NO_INPUT.test(label) ? "Escape" : "Enter");
    assert.equal(await page.locator(":focus").getAttribute("data-node"), node);
    return NO_INPUT.test(label) ? "nothing" : promise(hand, label, node);
  },
  async clickElsewhere(hand) {
    await hand.tap(pick(hand, Object.values(hand.nodes)));
    // In a corner that no sheet covers, with the mouse: the browser would move a tap to a button.
    const y = await hand.page.evaluate(() =>
      document.elementFromPoint(1, 20)?.closest(".actions") ? innerHeight - 1 : 1);
    await hand.page.mouse.click(1, y);
    return "nothing";
  },
  async toolbar(hand) {
    const buttons = hand.page.locator(".playground-buttons > button");
    const titles = () => buttons.evaluateAll((all) => all.map((it) => it.getAttribute("title")));
    const before = await titles();
    await hand.tap(pick(hand, Object.values(hand.nodes)));
    assert.deepEqual(await titles(), before, "the toolbar does not depend on the selection");
    // A sheet may be at the top, over the toolbar.
    const close = hand.page.locator(".actions > .icon-button");
    if (await close.isVisible()) await press(hand, close);
    const index = Math.floor(hand.random() * before.length);
    if (await buttons.nth(index).isVisible()) {
      await press(hand, buttons.nth(index));
    } else {
      // The menu has all buttons but the first.
      await press(hand, hand.page.locator(".more-buttons > summary"));
      await press(hand, hand.page.locator(".more-buttons button").nth(index - 1));
    }
    return { kinds: "request fire crash restart bandwidth" };
  },
  async crashTool(hand) {
    await press(hand, hand.page.locator(".tools > .tool", { hasText: "Crash" }));
    await hand.user.waitForRedraw();
    assert.deepEqual((await hand.page.evaluate(look)).nodes, hand.nodes, "the hint shifts nothing");
    const node = pick(hand, Object.keys(hand.nodes));
    await hand.tap(hand.nodes[node]);
    await hand.page.keyboard.press("Escape");
    return { kinds: "crash restart", node };
  },
  async stroke(hand) {
    const scene = await hand.page.locator(".stage > .scene").boundingBox();
    assert.ok(scene);
    const x = () => scene.x + scene.width * (0.1 + 0.7 * hand.random());
    const start = { x: x(), y: scene.y + 1 };
    /** @param {Point} point */
    const isOnButton = ({ x, y }) => Boolean(document.elementFromPoint(x, y)?.closest("button"));
    while (await hand.page.evaluate(isOnButton, start)) start.x = x();
    await hand.user.stroke(start, { x: x(), y: scene.y + scene.height - 1 });
    return { kinds: "cut cut-link" };
  },
  async heal(hand) {
    const buttons = await hand.page.locator(".heal-here button:visible, .heal:visible").all();
    if (buttons.length === 0) return "nothing";
    const button = pick(hand, buttons);
    const healsAll = await button.evaluate((it) => it.matches(".heal"));
    await press(hand, button);
    return { kinds: healsAll ? "heal" : "heal cut" };
  },
  async undo(hand) {
    await hand.page.keyboard.press("Control+z");
    return "undo";
  },
};

/** @type {(hand: Hand, gesture: (hand: Hand) => Promise<Intent>) => Promise<void>} */
async function check(hand, gesture) {
  const { page, user } = hand;
  const before = await page.evaluate(look);
  const intent = await gesture({ ...hand, nodes: before.nodes });
  // A request lets the run play.
  if (await page.locator(".play[aria-label=Pause]").count() > 0) await page.keyboard.press("k");
  await user.waitUntilStill();
  const after = await page.evaluate(look);
  assert.equal(after.leftOpen, 0, "no menu is open, and nothing is selected");
  // Nodes may make space for one that joins the picture.
  if (Object.keys(after.nodes).join() === Object.keys(before.nodes).join()) {
    const moved = Object.entries(after.nodes).filter(([id, { x, y }]) =>
      Math.hypot(x - before.nodes[id].x, y - before.nodes[id].y) > 1);
    assert.deepEqual(moved.map(([id]) => id), [], "no node has moved");
  }
  const [earlier, inputs] = [before, after].map(({ fragment }) => inputsOf(fragment));
  if (intent === "nothing") {
    assert.deepEqual(inputs, earlier);
  } else if (JSON.stringify(inputs) === JSON.stringify(earlier)) {
    assert.ok(after.answer, "the page says why nothing has happened");
  } else if (intent === "undo") {
    assert.deepEqual(inputs, earlier.slice(0, inputs.length));
  } else {
    checkNetwork(intent, [earlier, inputs], Object.keys(before.nodes));
    // After healing a wall, further inputs keep the links cut that were cut within a side.
    const input = inputs[earlier.length];
    assert.ok(intent.kinds.split(" ").includes(input.do), JSON.stringify(input));
    // A request about a node, such as to remove it, may go to another one.
    const concerned = [input.node, ...Object.values(input.request ?? {})];
    if (intent.node && input.node) assert.ok(concerned.includes(intent.node), `${concerned}`);
  }
}

/** The scene that the tab *Playground* opens, for each protocol. */
function playgrounds() {
  const paths = readdirSync(new URL("../../crates/protocols/src/", import.meta.url),
    { recursive: true, encoding: "utf8" });
  return new Map(["playground", "sandbox", "blank"].flatMap((scene) => paths
    .filter((path) => path.endsWith(`/presentation/${scene}.toml`))
    .map((path) => [path.split("/")[0], scene])));
}

for (const [protocol, scene] of playgrounds()) {
  for (const profile of FEATURED.includes(protocol) ? [{}, ...atNight(PHONE)] : atNight({})) {
    const isPhone = profile === PHONE;
    const where = `${protocol}${isPhone ? " on a phone" : ""}, seed ${SEED}`;
    test(`every gesture ends, moves no node and has its effect: ${where}`, async (t) => {
      // Time hardly passes but with the key L, whatever the speed of the machine.
      const query = "t=300&autoplay=0&speed=0.0001";
      const options = { fragment: `p=${protocol}&scene=${scene}`, story: true, query, ...profile };
      const user = await PageUser.open(t, browser, await servePage(t), options);
      const { page } = user;
      await page.locator(".playground-buttons").waitFor();
      const random = generator(Buffer.from(where).reduce((sum, byte) => sum * 31 + byte | 0));
      /** @param {Point} point */
      const tap = ({ x, y }) => (isPhone ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
      /** @type {Hand} */
      const hand = { user, page, random, tap, nodes: {}, log: [] };
      const names = Array(ROUNDS).fill(Object.keys(GESTURES)).flat();
      while (names.length > 0) {
        const [name] = names.splice(Math.floor(random() * names.length), 1);
        hand.log.push(name);
        await page.keyboard.press("l");
        await user.waitUntilStill();
        await check(hand, GESTURES[name]).catch((cause) => {
          throw new Error(`after ${hand.log.join(", ")}: ${cause.message}`);
        });
      }
      assert.deepEqual(user.pageErrors, []);
    });
  }
}
