// A moving message can be caught with a mouse, a finger or keys, and what was acted on is let go.

import assert from "node:assert/strict";
import { test } from "node:test";
import { servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

/** @type {(t: import("node:test").TestContext, options?: object) => Promise<PageUser>} */
async function open(t, options = {}) {
  const usual = { scene: "sandbox", story: true, query: "t=300&autoplay=0" };
  const user = await PageUser.open(t, browser, await servePage(t), { ...usual, ...options });
  await user.page.locator(".playground-buttons").waitFor();
  return user;
}

/** The centre of the first message. @param {PageUser} user */
async function message(user) {
  const dot = user.page.locator(".picture .layer-dots .message").first();
  const { x, y, width, height } = await dot.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

/** Plays from a moment at which heartbeats are in flight. @param {PageUser} user */
async function playHeartbeats(user) {
  await user.actOnNode("n2", "Catch a message");
  await user.press("Play");
  await user.page.locator(".actions-title").waitFor({ timeout: 60_000 });
  await user.page.keyboard.press("Escape");
}

test("keys catch a message, and time stands until its menu closes", async (t) => {
  const user = await open(t);
  const { page } = user;
  await user.node("n2").press("Enter");
  for (const name of ["More", "Catch a message"]) await user.button(name).press("Enter");
  await page.getByText("The run will stop at the next message to n2.").waitFor();
  await page.keyboard.press("k");
  await page.getByRole("group", { name: /n1 → n2$/ }).waitFor();
  await user.waitForRedraw();
  const place = await message(user);
  await user.waitForRedraw();
  assert.deepEqual(await message(user), place);
  for (const key of ["ArrowRight", "Enter"]) await page.keyboard.press(key);
  await user.button(/^You dropped .*n2/).waitFor();
  assert.equal(await page.locator(":focus").getAttribute("data-node"), "n2");
  await user.waitUntilAfter(await user.seconds());
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a mouse near a message slows the run, but not once it rests", async (t) => {
  const user = await open(t, { query: "t=327&autoplay=0&speed=0.001" });
  await playHeartbeats(user);
  /** How far the message gets in a few frames, in pixels per millisecond. */
  const speed = async () => {
    const [from, start] = [await message(user), Date.now()];
    for (let count = 0; count < 4; count += 1) await user.waitForRedraw();
    const to = await message(user);
    return Math.hypot(to.x - from.x, to.y - from.y) / (Date.now() - start);
  };
  const usual = await speed();
  const { x, y } = await message(user);
  await user.page.mouse.move(x, y);
  await user.waitForRedraw();
  assert.ok(await speed() < usual / 3);
  while (await speed() < usual / 3) {
    const now = await message(user);
    assert.ok(Math.hypot(now.x - x, now.y - y) < 20, "it speeds up while it is still near");
  }
});

slowTest("a tap beside a moving message catches it", async (t) => {
  const user = await open(t, { query: "t=327&autoplay=0&speed=0.001", hasTouch: true });
  await playHeartbeats(user);
  const { x, y } = await message(user);
  await user.page.touchscreen.tap(x + 18, y - 18);
  await user.button("Drop").tap();
  await user.button(/^You dropped/).waitFor();
});
