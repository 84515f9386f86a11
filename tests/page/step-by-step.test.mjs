// Deliver by hand: the reader delivers and drops messages, and fires timers, in the inboxes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { ADDRESS_MS, holdTimers } from "./timing.mjs";

/** Raft before its first election. */
const RAFT = "p=raft&scene=first-leader&t=1000";
const open = async (t, options) =>
  PageUser.open(t, browser, await servePage(t), { fragment: RAFT, story: true, ...options });

/** A phone folds the tools of a story away, but *Find* always has this one. */
const beginInStory = (user) => user.find("Deliver by hand: hold back all messages and timers");

/** The buttons with this name in a node's inbox that are not done yet. */
const waiting = (user, node, name) =>
  user.page.getByRole("group", { name: `Inbox of ${node}`, exact: true })
    .getByRole("button", { name, disabled: false });

for (const [width, height] of [[1280, 800], ...atNight([390, 844], [320, 568])]) {
  test(`the reader elects a leader by hand, and no button moves: ${width} pixels`, async (t) => {
    const user = await open(t, { viewport: { width, height } });
    await beginInStory(user);
    await waiting(user, "n3", /^Fire the timer/).click();
    assert.equal(await user.page.locator(".inbox").count(), 5);
    await waiting(user, "n1", /^Drop .* from n3/).click();
    for (const node of ["n2", "n4"]) await waiting(user, node, /^Deliver .* from n3/).click();
    await waiting(user, "n3", /^Deliver .* from n4/).waitFor();
    assert.equal(await waiting(user, "n3", /^Deliver/).count(), 2);
    assert.equal(await waiting(user, "n1", /^Deliver/).count(), 0);
    // The second click must not hit the next message.
    await waiting(user, "n3", /^Deliver .* from n2/).dblclick();
    await user.waitUntilStill();
    assert.deepEqual(await user.nodesInRole("leader"), []);
    for (const key of ["Tab", "Tab", "Tab", "Enter"]) await user.page.keyboard.press(key);
    await user.waitUntilStill();
    assert.deepEqual(await user.nodesInRole("leader"), ["n3"]);
    if (width === 1280) assert.deepEqual(await axeViolations(user.page), []);
    const seconds = await user.seconds();
    await user.press("Deliver by hand");
    await user.page.locator(".inboxes").waitFor({ state: "detached" });
    await user.waitUntilAfter(seconds);
    assert.deepEqual(user.pageErrors, []);
  });
}

test("the card of a waiting message delivers it, and one button delivers all", async (t) => {
  const user = await open(t);
  await beginInStory(user);
  await waiting(user, "n3", /^Fire the timer/).click();
  const message = user.page.locator(".picture .message[data-to=n5] polyline").last();
  const { x, y, width, height } = await message.boundingBox();
  await user.page.mouse.click(x + width / 2, y + height / 2);
  await user.page.locator(".card-verdict", { hasText: "n5" }).waitFor();
  await user.page.keyboard.press("Escape");
  await waiting(user, "n5", /^Look at/).click();
  await user.act("Deliver");
  await waiting(user, "n3", /^Deliver .* from n5/).waitFor();
  await user.press("Deliver all");
  await user.press("Deliver all");
  await user.waitUntilStill();
  assert.deepEqual(await user.nodesInRole("leader"), ["n3"]);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("of 200 nodes, the busy ones and the selected one have a column", async (t) => {
  const user = await open(t, { fragment: "p=rumour&scene=sandbox&n=200&t=1000" });
  await user.actOnNode("n7", "Request");
  await user.press("Deliver by hand");
  await waiting(user, "n7", /^Fire the timer/).click();
  await user.page.locator(".inbox-deliver").first().waitFor();
  await user.node("n150").press("Enter");
  await user.page.getByRole("group", { name: "Inbox of n150" }).waitFor();
  assert.ok(await user.page.locator(".inbox").count() < 10);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("the messages of a scenario with the input hold are handled and released", async (t) => {
  const user = await open(t, { fragment: "p=raft&n=3" });
  await user.dropFile(JSON.stringify({
    format: 1, protocol: "raft", version: 3, seed: 1, inputs: [
      { at_us: 0, do: "hold", on: true },
      { at_us: 0, do: "fire", node: "n1", timer: "election" },
    ],
  }));
  await user.node("n5").waitFor();
  await user.seekUntil(() => waiting(user, "n2", /^Deliver .* from n1/).count(), "l");
  await user.page.getByText("Timers keep running.").waitFor();
  await waiting(user, "n2", /^Deliver .* from n1/).click();
  await user.seekUntil(() => waiting(user, "n1", /^Deliver .* from n2/).count(), "l");
  await user.press("Deliver by hand");
  await user.page.locator(".inboxes").waitFor({ state: "detached" });
  await user.leader();
  assert.deepEqual(user.pageErrors, []);
});

test("a reload right after a move keeps it", async (t) => {
  const prepare = holdTimers(ADDRESS_MS);
  const user = await open(t, { fragment: "p=paxos&scene=sandbox", prepare });
  await user.press("Deliver by hand");
  await user.press(/^Propose blue/);
  const prepares = user.page.getByRole("button", { name: /^Deliver Prepare/, disabled: false });
  await prepares.first().waitFor();
  await user.reload();
  await prepares.first().click();
  await user.reload();
  await prepares.first().waitFor();
  assert.deepEqual([await prepares.count(), user.pageErrors], [2, []]);
});

test("the picture stays large enough when the page is magnified to 200 %", async (t) => {
  const viewport = { width: 640, height: 400 };
  const user = await open(t, { fragment: "p=paxos&scene=sandbox", viewport });
  await user.press("Deliver by hand");
  await user.press(/^Propose blue/);
  await waiting(user, "Acceptor 1", /^Deliver/).click();
  const { height } = await user.page.locator(".scene").boundingBox();
  assert.ok(height >= 140, `the picture is ${height} pixels high`);
});
