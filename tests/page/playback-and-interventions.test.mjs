// Controlling a run: playing, stepping, crashing nodes, partitioning the network, and branching.

import assert from "node:assert/strict";
import { test } from "node:test";
import { servePage, slowTest } from "./harness.mjs";
import { EVENTS } from "./expected-texts.mjs";
import { PageUser, choose } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { controlClock } from "./timing.mjs";

async function open(t, scene, options) {
  const site = await servePage(t);
  return PageUser.open(t, browser, site, { scene, ...options });
}

test("a run plays, and stays where it is when it is paused", async (t) => {
  const user = await open(t, "first-leader");
  const before = await user.seconds();
  await user.press("Play");
  await user.waitUntilAfter(before);
  await user.press("Pause");
  await user.waitForRedraw();
  const paused = await user.seconds();
  await user.waitUntilStill();
  assert.equal(await user.seconds(), paused);
  assert.deepEqual(user.pageErrors, []);
});

test("the marks of the timeline follow its scale while no event happens", async (t) => {
  const options = { fragment: "p=commit&scene=sandbox", prepare: controlClock };
  const user = await open(t, undefined, options);
  const position = async (part, attribute) =>
    parseFloat(await user.page.locator(`.timeline ${part}`).first().getAttribute(attribute));
  await user.page.locator(".timeline").click();
  await user.waitUntilStill();
  await user.actOnNode("n1", "Crash");
  const before = await position(".intervention", "cx");
  await user.press("Play");
  for (let presses = 0; presses < 4; presses += 1) await user.page.keyboard.press(".");
  for (let frames = 0; (await position(".intervention", "cx")) > before / 1.9; frames += 1) {
    assert.ok(frames < 200, "the mark has moved to the left with each new scale");
    await user.page.clock.fastForward(100);
  }
  const lag = (await position(".playhead", "x")) - (await position(".branch-lane", "x2"));
  assert.ok(await user.seconds() > 0.6 && lag < 25, "the slider and its lane follow too");
  assert.deepEqual(user.pageErrors, []);
});

test("Space plays and pauses, and arrow keys step, while no control has the focus", async (t) => {
  const user = await open(t, "first-leader");
  const { keyboard } = user.page;
  const seconds = [await user.seconds()];
  for (const key of ["ArrowRight", "ArrowRight", "ArrowLeft"]) {
    await keyboard.press(key);
    await user.waitForRedraw();
    seconds.push(await user.seconds());
  }
  assert.ok(seconds[2] > seconds[0] && seconds[3] < seconds[2], `${seconds}`);
  await keyboard.press("Space");
  await user.button("Pause").waitFor();
  await keyboard.press("Space");
  await user.button("Play").waitFor();
  // On a focused button Space presses the button, and nothing else.
  await user.button("Crash").focus();
  await keyboard.press("Space");
  await user.waitForRedraw();
  assert.equal(await user.button("Crash").getAttribute("aria-pressed"), "true");
  assert.equal(await user.button("Play").count(), 1);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("the run plays on until something happens, and a click on its mark leads there again",
  async (t) => {
    const site = await servePage(t);
    const user = await PageUser.open(t, browser, site, { scene: "first-leader" });
    await choose(user.page, "Play until …", { label: "one node has the role “leader”" });
    const sentence = user.page.locator(".sentence-bar");
    await sentence.getByText(/becomes the leader of term 1/).waitFor();
    await user.page.keyboard.press("Home");
    const ring = await user.page.locator(".timeline-mark.leadership").first().boundingBox();
    // Beside its middle: the moment is that of the mark all the same.
    await user.page.mouse.click(ring.x + ring.width / 2 - 4, ring.y + ring.height / 2);
    await sentence.getByText(/becomes the leader of term 1/).waitFor();
    assert.deepEqual(user.pageErrors, []);
  });

slowTest("after a click on a tool, Space plays instead of pressing it again", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { scene: "first-leader" });
  await user.press("Crash");
  await user.page.keyboard.press("Space");
  await user.button("Pause").waitFor();
  assert.equal(await user.button("Crash").getAttribute("aria-pressed"), "true");
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a run that was playing goes on when the list of shortcuts is closed", async (t) => {
  const user = await open(t, "first-leader");
  for (const name of ["Play", "Pause"]) {
    await user.page.keyboard.press("?");
    await user.scope.getByRole("dialog", { name: "Help" }).waitFor();
    await user.closeDialog();
    await user.button(name).waitFor();
    if (name === "Play") await user.press("Play");
  }
});

slowTest("steps back show the same states again in reverse order", async (t) => {
  const user = await open(t, "first-leader");
  await user.leader();
  await user.scope.getByRole("checkbox", { name: "Show every message and timer" }).check();
  const states = [];
  const readState = async () => [await user.seconds(), await user.nodes(), await user.events()];
  for (let step = 0; step < 12; step += 1) {
    states.push(await readState());
    await user.press("One step forward");
    await user.waitForRedraw();
  }
  for (const state of states.reverse()) {
    await user.press("One step back");
    await user.waitForRedraw();
    assert.deepEqual(await readState(), state);
  }
  assert.deepEqual(user.pageErrors, []);
});

test("after a crash another node becomes leader, and the old leader restarts as a follower",
  async (t) => {
    const user = await open(t, "first-leader");
    const first = await user.leader();
    await user.actOnNode(first, "Crash");
    assert.deepEqual(await user.nodesInRole("crashed"), [first]);
    const second = await user.leader(first);
    assert.notEqual(second, first);
    await user.actOnNode(first, "Restart");
    assert.ok((await user.nodesInRole("follower")).includes(first));
    assert.deepEqual(user.pageErrors, []);
  });

test("a change in the past creates a branch, and the old branch is kept", async (t) => {
  const user = await open(t, "first-leader");
  const leader = await user.leader();
  await user.seekUntil(async () => (await user.seconds()) > 0.3);
  const before = [await user.seconds(), await user.events()];
  await user.seekUntil(async () => (await user.seconds()) < 0.2, "Shift+J");
  await user.actOnNode(leader, "Crash");
  await user.scope.locator(".clock").click();
  const branches = user.scope.locator(".clock-area .branches");
  await branches.getByText(`Without: ${leader} crashes.`).waitFor();
  await branches.getByRole("button", { name: "Back to the original run" }).click();
  await user.waitForRedraw();
  assert.deepEqual([await user.seconds(), await user.events()], before);
  assert.deepEqual(await user.nodesInRole("crashed"), []);
  assert.deepEqual(user.pageErrors, []);
});

test("undo removes the last change, and redo brings it back", async (t) => {
  const user = await open(t, "first-leader");
  const leader = await user.leader();
  await user.actOnNode(leader, "Crash");
  await user.press("Undo");
  await user.waitForRedraw();
  assert.deepEqual(await user.nodesInRole("crashed"), []);
  await user.press("Redo");
  await user.waitForRedraw();
  assert.deepEqual(await user.nodesInRole("crashed"), [leader]);
});

test("a line drawn across the diagram partitions the network until it is healed", async (t) => {
  const user = await open(t, "first-leader");
  const leader = await user.leader();
  await user.stroke(...await user.partitionStroke());
  const cut = (await user.events()).at(-1);
  assert.match(cut, EVENTS.partitioned);
  await user.scope.getByRole("checkbox", { name: "Show every message and timer" }).check();
  const minority = ["n2", "n3"];
  const others = ["n1", "n4", "n5"];
  const [near, far] = minority.includes(leader) ? [minority, others] : [others, minority];
  // Messages that are in flight when the network is partitioned are lost, and so are later ones.
  await user.stepUntil(EVENTS.lostInFlight(leader, far.join("|")));
  await user.stepUntil(EVENTS.lostOnCutLink(leader, far.join("|")));
  const events = await user.exportedEvents();
  const deliveries = events.map((line) => EVENTS.received.exec(line));
  const partition = events.findIndex((line) => EVENTS.partitioned.test(line));
  const crosses = (it) => it && near.includes(it[1]) !== near.includes(it[2]);
  const crossing = deliveries.slice(partition).filter(crosses);
  assert.deepEqual(crossing, [], "no message reaches the other side");
  await user.press("Heal");
  await user.waitForRedraw();
  assert.match((await user.events()).at(-1), EVENTS.healed);
  await user.stepUntil(EVENTS.delivered(leader, far.join("|")));
  assert.deepEqual(user.pageErrors, []);
});

/** The number of log entries of a node, and how many of them are committed. */
async function logOf(user, name) {
  const { text } = (await user.nodes()).find((node) => node.name === name);
  const [, entries, committed] = /log (one|\d+) entr(?:y|ies), (\d+) committed/.exec(text);
  return [entries === "one" ? 1 : Number(entries), Number(committed)];
}

slowTest("a minority appends a request to its logs and does not commit it", async (t) => {
  const user = await open(t, "first-leader");
  const leader = await user.leader();
  await user.seekUntil(async () => (await user.seconds()) > 0.2);
  const companion = (await user.nodes()).map(({ name }) => name).find((name) => name !== leader);
  await user.partition([leader, companion]);
  const [entries, committed] = await logOf(user, leader);
  await user.actOnNode(leader, "Request");
  assert.deepEqual(await logOf(user, leader), [entries + 1, committed]);
  await user.leader(leader, companion);
  // By now the client of the scenario has sent requests, too.
  for (const name of [leader, companion]) {
    const [entriesNow, committedNow] = await logOf(user, name);
    assert.ok(entriesNow > entries, `${name} has the request in its log`);
    assert.equal(committedNow, committed, `${name} does not take it for committed`);
  }
  assert.deepEqual(user.pageErrors, []);
});

test("“Why?” shows the chain of causes, and a click on a cause goes to its moment",
  async (t) => {
    const user = await open(t, "first-leader");
    await user.leader();
    const now = await user.seconds();
    await user.page.keyboard.press("w");
    await user.press("List of causes");
    const chain = user.scope.locator(".cause-chain").getByRole("listitem");
    await chain.nth(2).waitFor();
    await chain.last().getByRole("button").click();
    await user.waitForRedraw();
    assert.ok((await user.seconds()) < now);
  });
