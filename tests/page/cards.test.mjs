// A click opens a card, which says what a message carries and what its receiver does with it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, axeViolations, openMonitoredPage, servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { turnUntil } from "./tour-scripts.mjs";

/** @typedef {import("playwright-core").Locator} Locator */

/** n1 leads, and its heartbeats are in flight. */
const HEARTBEATS = "p=raft&scene=sandbox&t=333000";

/** @type {(t: import("node:test").TestContext, options?: object) => Promise<PageUser>} */
const open = async (t, options = {}) =>
  PageUser.open(t, browser, await servePage(t), { fragment: HEARTBEATS, story: true, ...options });

/** @param {Locator} locator */
const boxOf = (locator) => locator.first().evaluate((it) => it.getBoundingClientRect().toJSON());

/** Clicks a mark. @type {(user: PageUser, mark: Locator) => Promise<string>} */
async function verdictOf(user, mark) {
  await user.waitUntilStill();
  const { x, y, width, height } = await boxOf(mark);
  await user.page.mouse.click(x + width / 2, y + height / 2);
  const verdict = await user.page.locator(".card-verdict").innerText();
  await user.waitForRedraw();
  return verdict;
}

/** @type {(user: PageUser, mark: Locator) => Promise<void>} */
async function assertInSight(user, mark) {
  const card = await boxOf(user.page.locator(".actions"));
  const isCovered = await mark.first().evaluate((group, card) => [...group.children]
    .map((shape) => shape.getBoundingClientRect())
    .some((own) => card.left < own.right && own.left < card.right
      && card.top < own.bottom && own.top < card.bottom), card);
  assert.ok(!isCovered, `the card covers ${mark}`);
}

for (const [width, height] of [[1280, 800], ...atNight([700, 480], [390, 844], [320, 568])]) {
  test(`a card predicts, hides nothing, and leads to the rule: ${width} pixels`, async (t) => {
    const user = await open(t, { viewport: { width, height } });
    const { page } = user;
    await page.locator(".playground-buttons").waitFor();
    for (const node of ["n2", ...atNight("n3", "n4", "n5")]) {
      await page.keyboard.press("Escape");
      const dot = page.locator(`.picture .layer-dots .message[data-to=${node}]`);
      assert.match(await verdictOf(user, dot), new RegExp(`^${node} will `));
      await assertInSight(user, dot);
      await assertInSight(user, page.locator(`.picture .node[data-of=${node}]`));
    }
    assert.match(await page.locator(".card-fields").innerText(), /^term\s+1/);
    assert.deepEqual(await page.locator(".actions-row button").allInnerTexts(),
      ["Deliver", "Drop", "Delay", "More"]);
    assert.deepEqual(await axeViolations(page), []);
    await user.press("The rule");
    await page.getByRole("heading", { name: /^The rule that n\d will apply/ }).waitFor();
    assert.ok(await page.locator(".pseudocode [aria-current]").count() > 1);
    assert.deepEqual([await page.locator(".actions").count(), user.pageErrors], [0, []]);
  });
}

for (const [width, height] of [[390, 664], ...atNight([1366, 650], [320, 568])]) {
  test(`More scrolls inside a node's card, whose actions stay: ${width} pixels`, async (t) => {
    const user = await open(t, { viewport: { width, height } });
    const { page } = user;
    const more = page.locator(".actions-row").getByRole("button", { name: "More" });
    for (const node of ["n1", "n3"]) {
      await page.keyboard.press("Escape");
      await user.node(node).click();
      await page.locator(".card-verdict").waitFor();
      await user.waitUntilStill();
      const before = await boxOf(more);
      await more.click();
      await page.locator(".card-state").getByText("current term").waitFor();
      const [card, list] = await Promise.all([".actions", ".actions-more"]
        .map((part) => boxOf(page.locator(part))));
      assert.ok(card.top >= 0 && card.top < list.top && list.bottom < card.bottom);
      assert.ok(Math.abs((await boxOf(more)).top - before.top) <= 2, "More is under the pointer");
      const own = await boxOf(user.node(node));
      const isClear = own.bottom <= card.top || card.bottom <= own.top || own.right <= card.left
        || card.right <= own.left;
      assert.ok(isClear || height < 600, `the card covers ${node}`);
    }
    await page.locator(".request-form summary").click();
    await page.waitForFunction(() => document.querySelector(".actions-more")?.scrollTop);
    assert.deepEqual(await axeViolations(page), []);
    await page.locator(".request-form button").click();
    await page.locator(".actions").waitFor({ state: "detached" });
    assert.deepEqual(user.pageErrors, []);
  });
}

test("a past message has a card in every sequence diagram", async (t) => {
  const user = await open(t);
  const { page } = user;
  /** @param {string} diagram */
  const check = async (diagram) => {
    const label = page.locator(diagram).getByText(/^Vote for me/);
    await label.first().waitFor();
    if (diagram === ".why-diagram") await label.first().scrollIntoViewIfNeeded();
    assert.match(await verdictOf(user, label), /^n\d voted/);
  };
  await user.press(/wins the election/);
  await page.locator(".journal").getByRole("button", { name: "Why?" }).click();
  await check(".why-diagram");
  await assertInSight(user, page.locator(".selected-message"));
  await user.find("Space-time diagram");
  await user.press("Show more time");
  await check(".space-time .surface");
  await user.chooseView("Sequence");
  await check(".picture");
  assert.deepEqual(user.pageErrors, []);
});

slowTest("in a tour, a message's card says what it carries", async (t) => {
  const site = await servePage(t);
  const profile = { reducedMotion: "reduce" };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], profile);
  const user = new PageUser(page, page, pageErrors);
  await page.goto(`${site}#tour=raft&chapter=2`);
  const message = ".picture .message";
  await turnUntil(page, message);
  await user.waitUntilStill();
  const { x, y, width, height } = await boxOf(page.locator(message).last());
  await page.mouse.click(x + width / 2, y + height / 2);
  assert.match(await page.locator(".card-fields").innerText(), /^term\s+\d/);
});

slowTest("keys reach the messages to a node, also past ones", async (t) => {
  const user = await open(t);
  await user.node("n2").press("Enter");
  for (const name of ["More", "Latest message to it", "More", "Previous message"]) {
    await user.button(name).press("Enter");
  }
  const verdict = user.page.locator(".actions:focus-within #card-facts .card-verdict");
  assert.match(await verdict.innerText(), /^n2 (?!will)/);
  await user.page.keyboard.press("Escape");
  assert.equal(await user.page.locator(":focus").getAttribute("data-node"), "n2");
});

test("one replica of PBFT lies, then two, and then one is honest again", async (t) => {
  const user = await open(t, { fragment: "p=pbft&scene=playground" });
  const traitors = user.nodeButtons().and(user.button(/traitor/));
  await user.actOnNode("n3", "Make it lie");
  await user.page.locator("b, strong").getByText("Replayed with n3 as a traitor.").waitFor();
  await traitors.first().waitFor();
  await user.actOnNode("n4", "Make it lie");
  await traitors.nth(1).waitFor();
  await user.actOnNode("n3", "Make it honest");
  await traitors.nth(1).waitFor({ state: "detached" });
  assert.deepEqual([await traitors.getAttribute("data-node"), user.pageErrors], ["n4", []]);
});
