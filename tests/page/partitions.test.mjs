// The toolbar, the ways to make, change and heal a partition, and the motion that shows it.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

const RAFT = "p=raft&scene=sandbox&t=100000";
const open = async (t, options) =>
  PageUser.open(t, browser, await servePage(t), { fragment: RAFT, story: true, ...options });

/** The ids of the nodes in each of these tinted areas. */
const nodesIn = (areas) => areas.evaluateAll((all) => all.map((area) =>
  [...document.querySelectorAll(".picture .node > rect:first-child")].filter((outline) => {
    const { x, y, width, height } = outline.getBBox();
    return area.isPointInFill(new DOMPoint(x + width / 2, y + height / 2));
  }).map((outline) => outline.parentElement.dataset.of)).sort());

/** The ids of the nodes on each side of the partition. */
async function sides(user) {
  await user.page.locator(".tool.heal").waitFor();
  await user.waitUntilStill();
  return nodesIn(user.page.locator(".picture .partition > polyline[fill]"));
}

async function cutOff(user, nodes) {
  await user.press("Partition");
  for (const node of nodes) await user.node(node).click();
  await user.press(/^Cut off/);
}

const boxes = (user, selector) => user.page.locator(selector).evaluateAll((all) =>
  all.map((it) => it.getBoundingClientRect().toJSON()));

test("clicked nodes are cut off, change sides by a drag, and are healed in place", async (t) => {
  const user = await open(t);
  assert.equal(await user.nodeButtons().count(), 5, "spare nodes have no buttons");
  await cutOff(user, ["n1", "n2", "n5", "n2"]);
  assert.deepEqual(await sides(user), [["n1", "n5"], ["n2", "n3", "n4"]]);
  const { n2, n5 } = await user.nodePositions();
  const { mouse } = user.page;
  await mouse.move(n2.x, n2.y);
  await mouse.down();
  await mouse.move(n5.x, n5.y - 120, { steps: 8 });
  await user.page.locator(".drop-target").waitFor();
  await mouse.up();
  assert.deepEqual(await sides(user), [["n1", "n2", "n5"], ["n3", "n4"]]);
  assert.ok(Math.abs((await user.nodePositions()).n2.x - n5.x) < 2, "it stays where it was put");
  await user.press("Undo");
  assert.deepEqual(await sides(user), [["n1", "n5"], ["n2", "n3", "n4"]]);
  await user.actOnNode("n1", "Move to the other side");
  assert.deepEqual(await sides(user), [["n1", "n2", "n3", "n4"], ["n5"]]);
  await user.page.keyboard.press("Escape");
  await user.press("Heal the partition");
  await user.button("Heal").waitFor({ state: "hidden" });
  assert.deepEqual(user.pageErrors, []);
});

test("strokes show their sides and move no node, and each wall heals by itself", async (t) => {
  const user = await open(t);
  const { page } = user;
  const before = await user.nodePositions();
  const { n5 } = before;
  await user.stroke({ x: n5.x - 70, y: n5.y - 50 }, { x: n5.x - 70, y: n5.y + 50 });
  await page.locator(".action-answer").getByText(/separate any nodes/).waitFor();
  await user.stroke(...await user.partitionStroke());
  await page.mouse.move(n5.x - 70, n5.y);
  await page.mouse.down();
  for (const [x, y] of [[-70, -70], [70, -70], [70, 70], [-70, 70], [-70, 10]]) {
    await page.mouse.move(n5.x + x, n5.y + y, { steps: 2 });
  }
  const three = [["n1", "n4"], ["n2", "n3"], ["n5"]];
  assert.deepEqual(await nodesIn(page.locator(".highlights .side")), three);
  await page.mouse.up();
  assert.deepEqual([await sides(user), await user.nodePositions()], [three, before]);
  await user.button(/^Heal the partition between n1.*n4 and n2/).press("Enter");
  assert.deepEqual(await sides(user), [["n1", "n2", "n3", "n4"], ["n5"]]);
  await user.press("Heal the partition");
  await user.button("Heal").waitFor({ state: "hidden" });
  assert.deepEqual([await user.nodePositions(), user.pageErrors], [before, []]);
});

for (const protocol of ["raft", "paxos", "rumour"]) {
  slowTest(`Why? keeps the arrangement of the graph: ${protocol}`, async (t) => {
    const viewport = { width: 1100, height: 640 };
    const user = await open(t, { fragment: `p=${protocol}&scene=sandbox&t=100000`, viewport });
    const shares = (positions) => ["x", "y"].flatMap((axis) => {
      const all = Object.values(positions).map((it) => it[axis]);
      return all.map((it) => (it - Math.min(...all)) / (Math.max(...all) - Math.min(...all)));
    });
    const before = await user.nodePositions();
    await user.button("Why?").first().click();
    const why = user.page.getByRole("region", { name: "Why?" });
    await why.waitFor();
    const now = shares(await user.nodePositions());
    assert.ok(shares(before).every((share, index) => Math.abs(share - now[index]) < 0.13));
    await why.getByRole("button", { name: /^Close/ }).click();
    assert.deepEqual(await user.nodePositions(), before);
  });
}

test("keys cut a node off and move it back, which heals the network", async (t) => {
  const user = await open(t);
  await user.button("Partition").press("Enter");
  await user.node("n1").press("ArrowLeft");
  await user.page.keyboard.press("Enter");
  assert.deepEqual(await axeViolations(user.page), []);
  await user.button("Cut off 1 node").press("Enter");
  assert.deepEqual(await sides(user), [["n1", "n2", "n3", "n4"], ["n5"]]);
  await user.page.keyboard.press("Enter");
  await user.button("Reconnect").press("Enter");
  await user.button("Heal").waitFor({ state: "hidden" });
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a finger drags a node across a partition", async (t) => {
  const user = await open(t, { viewport: { width: 390, height: 844 }, hasTouch: true });
  await cutOff(user, ["n1"]);
  const { n1, n3 } = await user.nodePositions();
  const debug = await user.page.context().newCDPSession(user.page);
  for (const [type, ...touchPoints] of [["touchStart", n1], ["touchMove", n3], ["touchEnd"]]) {
    assert.ok(await user.button("Heal").isVisible());
    await debug.send("Input.dispatchTouchEvent", { type, touchPoints });
  }
  await user.button("Heal").waitFor({ state: "hidden" });
});

slowTest("where editing is not allowed, a drag changes no side", async (t) => {
  const author = await open(t);
  await cutOff(author, ["n1", "n5"]);
  const fragment = (await author.link()).split("#")[1];
  const user = await open(t, { fragment, query: "autoplay=0&edit=0&t=110" });
  await user.page.locator(".picture .partition").first().waitFor();
  const before = await user.nodePositions();
  await user.stroke(before.n2, before.n5);
  assert.deepEqual(await user.nodePositions(), before);
  assert.equal(await user.button("Heal the partition").count(), 0);
  assert.equal(await user.page.getByRole("alert").count(), 0);
});

slowTest("200 nodes are split in half by a button, or in two by a short stroke", async (t) => {
  const user = await open(t, { fragment: "p=rumour&scene=sandbox&n=200&t=1000" });
  const nodes = await boxes(user, ".node-button");
  const [x, y] = ["x", "y"].map((axis) => nodes.reduce((sum, it) => sum + it[axis], 0) / 200);
  await user.press("Partition");
  await user.press("Split in half");
  assert.deepEqual((await sides(user)).map((side) => side.length), [100, 100]);
  await user.press("Heal");
  await user.press("Partition");
  await user.stroke({ x: x - 60, y: y - 40 }, { x: x - 60, y: y + 40 });
  const left = nodes.filter((it) => it.x + it.width / 2 < x - 60).length;
  assert.ok(Math.abs((await sides(user))[0].length - left) <= 2, `${left} are on the left`);
  assert.deepEqual(user.pageErrors, []);
});

/** Runs in the page: how far each end of these links is from the edge of the nearest node. */
function endGaps(lines) {
  const discs =
    [...document.querySelectorAll(".node > rect:first-child")].map((it) => it.getBBox());
  const gap = (end) => Math.min(...discs.map(({ x, y, width }) =>
    Math.hypot(end.x - x - width / 2, end.y - y - width / 2) - width / 2));
  return lines.flatMap(({ points }) => [points[0], points[points.length - 1]].map(gap));
}

for (const motion of ["full", "reduced"]) {
  test(`nodes of a paused run glide, and its changes fade: ${motion} motion`, async (t) => {
    const prepare = (page) => page.clock.install();
    const user = await open(t, { query: `autoplay=0&motion=${motion}`, prepare });
    const { page } = user;
    await user.press("Partition");
    await user.press("Choose the sides in a list");
    const dialog = page.getByRole("dialog");
    for (const name of ["n1", "n3"]) {
      await dialog.getByRole("group", { name }).getByRole("radio", { name: "B" }).check();
    }
    await page.clock.pauseAt(await page.evaluate(() => Date.now() + 5_000));
    await dialog.getByRole("button", { name: "Partition" }).click();
    const positions = new Set();
    for (let frame = 0; frame < 6; frame += 1) {
      await page.clock.runFor(100);
      positions.add(await page.locator(".node[data-of=n3] > rect").first().getAttribute("x"));
      const gaps = await page.locator(".picture .link > polyline:only-child").evaluateAll(endGaps);
      assert.ok(gaps.length > 0 && Math.max(...gaps) < 12, `links hang in the air: ${gaps}`);
    }
    assert.ok(motion === "full" ? positions.size >= 4 : positions.size === 1, `${[...positions]}`);
    await page.clock.runFor(1_000);
    assert.equal(await page.locator(".picture.moving").count(), 0);
    await user.press("Crash");
    await user.node("n3").click();
    await page.clock.runFor(100);
    assert.ok(await page.locator(".picture.moving .fading").count() > 0);
    await page.clock.runFor(2_000);
    assert.equal(await page.locator(".picture.moving, .picture .fading").count(), 0);
    assert.deepEqual(user.pageErrors, []);
  });
}

const WINDOWS =
  [["es", 320, 800], ...atNight(["en", 1280, 800], ["es", 700, 600], ["zh", 320, 800])];
for (const [lang, width, height] of WINDOWS) {
  test(`no tool moves or is clipped: ${lang} at ${width} pixels`, async (t) => {
    const viewport = { width, height };
    // On a phone, a story has no tools.
    const isStory = width > height;
    const fragment = `p=raft&scene=${isStory ? "first-leader" : "playground"}`;
    const user = await open(t, { fragment, viewport, query: `autoplay=0&lang=${lang}` });
    const controls = ".tools > .tool:not(.heal), :is(.view-menu, .clock-area) > summary, .play";
    const before = await boxes(user, controls);
    assert.equal(before.length, 5);
    const tools = user.page.locator(".tools > .tool");
    const split = user.page.locator(".tool-hint .split");
    const toPlayground = isStory ? [user.page.locator(".story-ways button").last()] : [];
    const openTab = user.page.locator(".tab[aria-expanded=true]");
    const byHand = user.page.locator(".by-hand:visible");
    for (const button of [tools.nth(1), tools.nth(0), split, ...toPlayground, byHand]) {
      if (button === byHand && !await byHand.count()) await user.page.locator(".clock").click();
      await button.click();
      // On a phone the inboxes have the place of the tools, until their tab is closed.
      if (button === byHand && !isStory) await openTab.click();
      // The what-if plays on until it is paused.
      if (button === split && isStory) await user.page.keyboard.press("k");
      await user.waitUntilStill();
      assert.deepEqual(await boxes(user, controls), before);
      const clipped = await user.page.locator(".tools-area :is(button, summary):visible")
        .evaluateAll((all) => all.filter((it) => {
          const { left, right } = it.getBoundingClientRect();
          return left < 0 || right > innerWidth || it.scrollWidth > it.clientWidth;
        }).map((it) => it.textContent));
      assert.deepEqual(clipped, []);
    }
  });
}

test("a stroke that makes no partition cuts only links that are drawn", async (t) => {
  const user = await open(t, { fragment: "p=rumour&scene=spreads" });
  const { n5 } = await user.nodePositions();
  await user.stroke({ x: n5.x - 60, y: n5.y - 30 }, { x: n5.x - 60, y: n5.y + 30 });
  await user.page.locator(".action-answer").getByText(/separate any nodes/).waitFor();
  assert.deepEqual(user.pageErrors, []);
});
