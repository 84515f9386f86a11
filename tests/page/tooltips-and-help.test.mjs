// The stage explains itself: what each mark means, and who asks whom for what.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, servePage } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { holdTimers } from "./timing.mjs";

/** The first story at the moment when n4 asks for votes. */
async function open(t, options = {}) {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { query: "speed=1", story: true, ...options });
  await user.page.locator(".story-continue:enabled").waitFor();
  const positions = await user.nodePositions();
  return { user, n4: positions.n4, tooltip: user.page.getByRole("tooltip") };
}

test("a pointer that rests on a mark is told what it means", async (t) => {
  // The pointer rests only where the test says so.
  // On this window the picture is magnified, and its cards have space for the sign of a disk.
  const viewport = { width: 1800, height: 800 };
  const { user, n4, tooltip } = await open(t, { viewport, prepare: holdTimers(450) });
  const { mouse } = user.page;
  const card = user.page.locator(".picture .node[data-of=n4]");
  const [message, status, term, votes, timer, disk] = await Promise.all([
    user.page.locator(".picture .message text").first(),
    card.getByText("candidate"),
    card.getByText(/^term/),
    card.getByText(/^\d of 5/),
    card.getByText("timeout"),
    user.page.locator(".picture .node[data-of=n1] > g").last(),
  ].map((part) => part.boundingBox()));
  const middle = ({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 });
  for (const [{ x, y }, text] of [
    [middle(status), /^candidate\s+It asks the other servers/],
    [middle(message), /^RequestVote\s+A candidate asks for a vote/],
    [middle(term), /^term \d\s/],
    [middle(votes), /^\d of 3 votes that it needs/],
    [middle(timer), /^election timer, .* left/],
    [middle(disk), /^on disk/],
  ]) {
    await mouse.move(x + 60, y - 60);
    await tooltip.waitFor({ state: "hidden" });
    await mouse.move(x, y);
    await user.page.evaluate(() => globalThis.fireHeldTimers());
    await tooltip.waitFor();
    assert.match(await tooltip.innerText(), text);
  }
  await mouse.click(n4.x, n4.y);
  await tooltip.waitFor({ state: "hidden" });
  assert.deepEqual(user.pageErrors, []);
});

test("a finger that rests on a mark is told too", async (t) => {
  const { user, tooltip } = await open(t, { hasTouch: true });
  const { x, y } = await user.page.locator(".picture").getByText("candidate").boundingBox();
  const at = { clientX: x + 10, clientY: y + 5 };
  const finger = { pointerType: "touch", pointerId: 7, bubbles: true, ...at };
  await user.node("n4").dispatchEvent("pointerdown", finger);
  await tooltip.waitFor();
  assert.match(await tooltip.innerText(), /^candidate/);
  await user.node("n4").dispatchEvent("pointerup", finger);
  await tooltip.waitFor({ state: "hidden" });
});

test("the help explains every role, message and sign that is on the stage", async (t) => {
  const { user } = await open(t);
  await user.press("Help");
  const dialog = user.page.getByRole("dialog", { name: "Help" });
  await dialog.waitFor();
  const names = await dialog.getByRole("term").evaluateAll((terms) =>
    terms.map((term) => term.lastChild.textContent));
  for (const name of ["follower", "candidate", "on disk", "RequestVote"]) {
    assert.ok(names.includes(name), `${name}: ${names}`);
  }
  const meanings = await dialog.getByRole("definition").allInnerTexts();
  assert.equal(meanings.filter((meaning) => meaning.endsWith(".")).length, names.length);
  assert.deepEqual(await axeViolations(user.page), []);
  assert.deepEqual(user.pageErrors, []);
});

test("the answer to Why? is in sight beside a story", async (t) => {
  const { user } = await open(t);
  await user.page.keyboard.press("w");
  const answer = user.page.getByRole("region", { name: "Why?" });
  await answer.getByRole("listitem").first().waitFor();
  const { x, width } = await answer.boundingBox();
  assert.ok(x >= 330 && x + width <= 1280 && width > 300, `from ${x}, ${width} wide`);
  assert.equal(await user.page.evaluate(() => document.querySelector(".page").scrollLeft), 0);
});

test("the details open without touching the clock, and show the latest events", async (t) => {
  const { user } = await open(t);
  const clock = user.page.locator(".clock");
  const before = await clock.innerText();
  await user.press("Details");
  const events = user.page.getByRole("region", { name: "Events" }).getByRole("listitem");
  await events.last().waitFor();
  assert.equal(await clock.innerText(), before);
  const { y, height } = await events.last().boundingBox();
  assert.ok(y + height < 730, `the last event ends at ${y + height}`);
});

test("clients, their requests and the written values are in sight", async (t) => {
  const { user } = await open(t, { fragment: "p=raft&scene=leader-cut-off" });
  const clients = user.page.getByRole("list", { name: "Clients" });
  const written = user.page.locator(".picture .in-figure text").filter({ hasText: /^x=\d$/ });
  await user.seekUntil(async () => {
    await user.waitForPictureText();
    return (await clients.getByText(/^c1 asks .* done$/).count()) > 0;
  });
  await written.first().waitFor();
  await user.seekUntil(() => user.page.locator(".picture .client", { hasText: "c1:" }).count());
  assert.deepEqual(user.pageErrors, []);
});
