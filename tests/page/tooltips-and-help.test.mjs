// The stage explains itself: what each mark means, and who asks whom for what.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { holdTimers } from "./timing.mjs";

/** The first story at the moment when n4 asks for votes. */
async function open(t, options = {}) {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { query: "speed=1", story: true, ...options });
  await user.page.locator(".story-continue[data-state=ready]").waitFor();
  await user.waitUntilStill();
  return { user, tooltip: user.page.getByRole("tooltip") };
}

/** Rests the pointer on each mark, at a share of its width and height, and checks the tooltip. */
async function assertTooltips({ page }, marks) {
  const tooltip = page.getByRole("tooltip");
  for (const [mark, text, across = 0.5, down = 0.5] of marks) {
    const box = await mark.boundingBox();
    const [x, y] = [box.x + across * box.width, box.y + down * box.height];
    await page.mouse.move(x + 60, y - 60);
    await tooltip.waitFor({ state: "hidden" });
    await page.mouse.move(x, y);
    await page.evaluate(() => globalThis.fireHeldTimers());
    await tooltip.waitFor();
    assert.match(await tooltip.innerText(), text);
  }
}

test("a pointer that rests on a mark of the graph is told what it means", async (t) => {
  const { user } = await open(t, { prepare: holdTimers(450) });
  const picture = user.page.locator(".picture");
  const status = picture.getByText("candidate, term 1");
  await assertTooltips(user, [
    [status, /^candidate\s+It asks the other servers/, 0.2],
    [picture.locator(".message text"), /^RequestVote\s+A candidate asks for a vote/],
    [picture.locator(".node[data-of=n4] > rect").first(), /^election timer, .* left/, 0.5, 0.05],
    [status, /^term 1\s/, 0.9],
    [picture.getByText(/^votes/), /^1 of 3 votes that it needs/],
  ]);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a pointer that rests on a row of a node is told what it means", async (t) => {
  // On this window the picture is magnified.
  const viewport = { width: 2000, height: 760 };
  const { user, tooltip } = await open(t, { viewport, prepare: holdTimers(450) });
  await user.showServersAndLogs();
  const node = user.page.locator(".picture .node[data-of=n4]");
  await assertTooltips(user, [
    [node.getByText("candidate, term 1"), /^candidate\s+It asks the other servers/, 0.2],
    [user.page.locator(".picture .message text").first(), /^RequestVote\s+A candidate asks/],
    [node.getByText("candidate, term 1"), /^term 1\s/, 0.9],
    [node.getByText(/\(3\sneeded\)/), /^\d of 3 votes that it needs/],
    [node.locator("> rect").first(), /^election timer, .* left/, 0.5, 0.05],
  ]);
  await user.node("n4").click();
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
  const stage = await user.page.locator(".stage-area").boundingBox();
  assert.ok(x >= 0 && x + width <= stage.x && width > 300, `from ${x}, ${width} wide`);
  assert.equal(await user.page.evaluate(() => document.querySelector(".page").scrollLeft), 0);
});

test("Events opens without touching the clock, and shows the latest events", async (t) => {
  const { user } = await open(t);
  const clock = user.page.locator(".clock");
  const before = await clock.innerText();
  const panel = await user.openTab("Events");
  const events = panel.getByRole("listitem");
  await events.last().waitFor();
  assert.equal(await clock.innerText(), before);
  const { y, height } = await events.last().boundingBox();
  const around = await panel.boundingBox();
  assert.ok(y >= around.y && y + height <= around.y + around.height, `the last event is at ${y}`);
});

slowTest("clients, their requests and the written values are in sight", async (t) => {
  const { user } = await open(t, { fragment: "p=raft&scene=leader-cut-off" });
  const clients = user.page.getByRole("list", { name: "Clients" });
  const written = user.page.locator(".picture .node text").filter({ hasText: /^x=\d$/ });
  await user.seekUntil(async () => {
    await user.waitForPictureText();
    return (await clients.getByText(/^c1 asks .* done$/).count()) > 0;
  });
  await written.first().waitFor();
  await user.seekUntil(() => user.page.locator(".picture .client", { hasText: "write" }).count());
  assert.deepEqual(user.pageErrors, []);
});
