// Handling the picture: nodes are dragged, the stage is zoomed and panned, and figures are used.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, openMonitoredPage, serveHost, servePage, slowTest } from "./harness.mjs";
import { PageUser, scenarioFragment, showTools } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { holdChunk, holdTimers } from "./timing.mjs";

const FRAGMENT = `${scenarioFragment("leader-cut-off")}&t=200000`;
const open = async (t, options) =>
  PageUser.open(t, browser, await servePage(t), { fragment: FRAGMENT, ...options });

/** The centre and the width of a node as it is drawn, which its button shares. */
async function drawn(user, id) {
  await user.waitForRedraw();
  await user.scope.locator(".picture.moving").waitFor({ state: "detached" });
  const boxes = [user.scope.locator(`.picture .node[data-of=${id}] > rect`).first(), user.node(id)];
  const [card, button] = await Promise.all(boxes.map(async (it) => {
    const { x, y, width, height } = await it.boundingBox();
    return { x: x + width / 2, y: y + height / 2, width };
  }));
  assertNear(button, card, "the button lies on its node");
  return card;
}

function assertNear(one, other, what) {
  const text = `${what}: ${JSON.stringify([one, other])}`;
  assert.ok(Math.hypot(one.x - other.x, one.y - other.y) < 2, text);
}

const shifted = ({ x, y }, right, down) => ({ x: x + right, y: y + down });

/** Moves fingers from their first points to their second ones. */
async function touch(page, ...fingers) {
  const debug = await page.context().newCDPSession(page);
  const send = (type, share) => debug.send("Input.dispatchTouchEvent", {
    type,
    touchPoints: type === "touchEnd" ? [] : fingers.map(([from, to], id) =>
      ({ id, ...shifted(from, (to.x - from.x) * share, (to.y - from.y) * share) })),
  });
  await send("touchStart", 0);
  for (const share of [0.25, 0.5, 0.75, 1]) await send("touchMove", share);
  await send("touchEnd");
}

test("a dragged node stays where it was put, also in the link, until it is put back", async (t) => {
  const user = await open(t);
  const [home, events] = [await drawn(user, "n1"), await user.events()];
  const there = shifted(home, 40, 150);
  await user.stroke(home, there);
  assertNear(await drawn(user, "n1"), there, "it has followed the mouse");
  assert.equal(await user.node("n1").getAttribute("aria-pressed"), "false", "that was no click");
  assert.deepEqual(await user.events(), events, "and no stroke");
  const link = await user.link();
  await user.chooseView("Put the nodes back");
  assertNear(await drawn(user, "n1"), home, "it is back");
  const receiver = await open(t, { fragment: link.split("#")[1] });
  assertNear(await drawn(receiver, "n1"), there, "the link has its place");

  await user.node("n1").focus();
  for (const key of ["Shift+ArrowDown", "Shift+ArrowDown", "Shift+ArrowRight"]) {
    await user.page.keyboard.press(key);
  }
  assertNear(await drawn(user, "n1"), shifted(home, 16, 32), "keys move it");
  await user.page.keyboard.press("Delete");
  assertNear(await drawn(user, "n1"), home, "and put it back");
  assert.equal(await user.hasMovedNodes(), false);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("the places of a story are where its nodes are put back to", async (t) => {
  const user = await open(t, { fragment: scenarioFragment("newcomer") });
  assert.equal(await user.hasMovedNodes(), false);
  const home = await drawn(user, "n1");
  await user.node("n1").focus();
  await user.page.keyboard.press("Shift+ArrowRight");
  await user.page.keyboard.press("Shift+ArrowDown");
  await user.chooseView("Put the nodes back");
  assertNear(await drawn(user, "n1"), home, "it is back");
  assert.equal(await user.hasMovedNodes(), false);
});

test("wheel, keys and buttons zoom and pan, and marks are still hit", async (t) => {
  const user = await open(t);
  const { mouse, keyboard } = user.page;
  const whole = await drawn(user, "n2");
  await mouse.move(whole.x, whole.y);
  await keyboard.down("Control");
  for (let notch = 0; notch < 3; notch += 1) await mouse.wheel(0, -100);
  await keyboard.up("Control");
  await user.waitUntilStill();
  const near = await drawn(user, "n2");
  assertNear(near, whole, "what is under the pointer stays there");
  assert.ok(Math.abs(near.width / whole.width - 2) < 0.05, `${near.width} and ${whole.width}`);
  const events = await user.events();
  const ground = shifted(near, 0, 150);
  await user.stroke(ground, shifted(ground, -60, -30));
  assertNear(await drawn(user, "n2"), shifted(near, -60, -30), "the mouse pans");
  assert.deepEqual(await user.events(), events, "and cuts nothing");
  await keyboard.press("Shift+ArrowLeft");
  assertNear(await drawn(user, "n2"), shifted(near, 0, -30), "so does a key");
  await mouse.click(near.x, near.y - 30);
  await user.scope.getByRole("group", { name: /^n2 · / }).waitFor();
  assert.deepEqual(await axeViolations(user.page), []);
  await keyboard.press("Escape");

  await keyboard.press("ArrowLeft");
  await keyboard.press("ArrowLeft");
  const id = await user.page.locator(".node-button:focus").getAttribute("data-node");
  assert.notEqual(id, "n2");
  const focused = await drawn(user, id);
  const scene = await user.page.locator(".scene").boundingBox();
  assert.ok(focused.x - focused.width / 2 >= scene.x, "a node that gets the focus comes in sight");
  await keyboard.press("0");
  assert.deepEqual(await drawn(user, "n2"), whole);
  const byMenu = () => user.chooseView("Zoom in on the diagram");
  for (const zoomIn of [() => keyboard.press("+"), byMenu]) {
    await zoomIn();
    assert.ok((await drawn(user, "n2")).width > 1.4 * whole.width);
    await user.chooseView("Show the whole diagram");
    assert.deepEqual(await drawn(user, "n2"), whole);
  }
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a finger drags a node, and two fingers zoom", async (t) => {
  const user = await open(t, { viewport: { width: 390, height: 844 }, hasTouch: true });
  const home = await drawn(user, "n1");
  await touch(user.page, [home, shifted(home, 0, 80)]);
  const there = await drawn(user, "n1");
  assertNear(there, shifted(home, 0, 80), "it has followed the finger");
  const finger = (side) => [shifted(there, 30 * side, 60), shifted(there, 60 * side, 60)];
  await touch(user.page, finger(-1), finger(1));
  const { width } = await drawn(user, "n1");
  assert.ok(Math.abs(width / there.width - 2) < 0.1, `${width} and ${there.width}`);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("in a frame the wheel scrolls the page around it, also over a zoomed stage", async (t) => {
  const site = await servePage(t);
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>A course</title>
    <iframe title="Faultline" width="760" height="560"
      src="${site}?embed=1&autoplay=0#${FRAGMENT}"></iframe><div style="height: 3000px"></div>`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  const user = await PageUser.inFrame(page, page.frameLocator("iframe"), pageErrors);
  await user.chooseView("Zoom in on the diagram");
  await user.scope.locator(".scene.zoomed").waitFor();
  const inSight = () => user.scope.locator(".picture").getAttribute("viewBox");
  const before = await inSight();
  await page.mouse.move(300, 200);
  await page.mouse.wheel(0, 100);
  await page.waitForFunction(() => scrollY > 0);
  assert.equal(await inSight(), before);
  const touchActions = await user.node("n1").evaluate((button) =>
    [button, ...[".node-list", ".scene", ".stage"].map((outer) => button.closest(outer))]
      .map((element) => getComputedStyle(element).touchAction));
  assert.deepEqual(touchActions, ["auto", "auto", "auto", "pan-y"]);
});

slowTest("a stroke that is drawn while its part of the program loads is carried out", async (t) => {
  const site = await servePage(t);
  const options = { prepare: holdTimers(1_500) };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
  const arrive = await holdChunk(page, "stage_handling");
  await page.goto(`${site}?autoplay=0#${FRAGMENT}`);
  const user = new PageUser(page, page, pageErrors);
  await user.node("n1").waitFor();
  await user.stroke(...await user.partitionStroke());
  assert.equal(await user.button("Heal").isVisible(), false);
  await arrive();
  await page.locator(".picture .partition").first().waitFor();
  assert.deepEqual(pageErrors, []);
});

slowTest("a node offers its links that are not drawn, and a loop cuts it off", async (t) => {
  const user = await open(t, { fragment: "p=raft&n=9&t=1000" });
  assert.equal(await user.page.locator(".picture .link").count(), 0);
  const { n1, n5 } = await user.nodePositions();
  const between = (a, b) => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
  await user.node("n1").click();
  await user.page.keyboard.press("m");
  await user.page.locator(".offered-link").first().waitFor({ state: "attached" });
  const far = between(between(n1, n5), n5);
  await user.page.mouse.click(far.x, far.y);
  await user.scope.getByRole("group", { name: "n1 – n5" }).waitFor();
  await user.page.keyboard.press("Escape");
  await user.press("Partition");
  const centre = (await user.nodePositions()).n1;
  const { mouse } = user.page;
  await mouse.move(centre.x - 25, centre.y - 20);
  await mouse.down();
  for (const [right, down] of [[20, -20], [20, 20], [-20, 20], [-20, -25]]) {
    await mouse.move(centre.x + right, centre.y + down);
  }
  await mouse.up();
  await user.waitForRedraw();
  assert.match((await user.events()).at(-1), /The network splits: (n1 on one|.*side, n1 on the)/);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("in lanes a line between two partitions the network, and no node can be moved",
  async (t) => {
    const user = await open(t, { fragment: "p=locks&t=200000" });
    const { n1, n3 } = await user.nodePositions();
    await user.stroke(n1, shifted(n1, 100, 30));
    assertNear(await drawn(user, "n1"), n1, "it stays at its lane");
    assert.equal(await user.hasMovedNodes(), false);
    const middle = { x: n1.x + 300, y: (n1.y + n3.y) / 2 };
    await user.stroke(middle, shifted(middle, 120, 0));
    assert.match((await user.events()).at(-1), /The network splits: Lock service on one side/);
    await user.press("Crash");
    const lane = await user.page.locator(".picture .in-figure[data-of=n3]").first().boundingBox();
    await user.page.mouse.click(lane.x + 15, n3.y);
    await user.waitForRedraw();
    assert.deepEqual(await user.nodesInRole("crashed"), ["n3"]);
    assert.deepEqual(user.pageErrors, []);
  });

slowTest("a line between lanes partitions the network although others are set aside", async (t) => {
  const user = await open(t, { fragment: "p=partitioning&scene=copies-kept&t=160000" });
  const { n2, n6 } = await user.nodePositions();
  const middle = { x: n2.x + 150, y: (n2.y + n6.y) / 2 };
  await user.stroke(middle, shifted(middle, 120, 0));
  assert.match((await user.events()).at(-1), /: Server A on one side, .*Server E on the other/);
});

slowTest("on a phone and in a low frame the menu covers neither picture nor tools", async (t) => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, story: true };
  const low = { viewport: { width: 800, height: 400 }, query: "embed=1&autoplay=0", story: true };
  // The network is split, so Heal is among the tools.
  const fragment = `${scenarioFragment("leader-cut-off")}&t=400000`;
  for (const profile of [phone, low]) {
    const { page, pageErrors } = await open(t, { ...profile, fragment });
    await showTools(page);
    await page.locator(".scene").hover();
    await page.locator(".view-menu").waitFor();
    const boxes = (selector) => page.locator(selector).evaluateAll((all) =>
      all.map((it) => it.getBoundingClientRect().toJSON()).filter((it) => it.width > 0));
    const others = await boxes(".scene, .tool");
    assert.equal(others.length, 5);
    for (const button of await boxes(".view-menu > summary")) {
      const covers = (it) => Math.min(it.right, button.right) > Math.max(it.left, button.left)
        && Math.min(it.bottom, button.bottom) > Math.max(it.top, button.top);
      assert.deepEqual(others.filter(covers), [], JSON.stringify(button));
    }
    assert.deepEqual(pageErrors, []);
  }
});
