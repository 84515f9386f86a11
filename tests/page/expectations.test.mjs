// Controls are where a hand expects them, and what has happened is not left in doubt.

import assert from "node:assert/strict";
import { test } from "node:test";
import { servePage } from "./harness.mjs";
import { AT_REST, PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true };

/** @type {(t: import("node:test").TestContext, options?: object) => Promise<PageUser>} */
async function open(t, options = {}) {
  const usual = { fragment: "p=raft&scene=sandbox&t=300000", story: true };
  return PageUser.open(t, browser, await servePage(t), { ...usual, ...options });
}

test("the menu of a node opens where it was the last time", async (t) => {
  const user = await open(t);
  const place = async () => {
    await user.node("n1").click();
    await user.page.locator(".actions[aria-busy=false]").waitFor();
    await user.waitUntilStill();
    return user.button("Write here").boundingBox();
  };
  const first = await place();
  await user.act("Cut off");
  assert.deepEqual(await place(), first);
});

test("the nodes follow the toolbar, and get the focus when a key chooses a tool", async (t) => {
  const user = await open(t);
  await user.page.locator(".view-menu > summary").press("Tab");
  await user.page.locator(".node-button:focus").waitFor();
  await user.button("Crash").press("Enter");
  await user.page.keyboard.press("Enter");
  await user.button("You crashed n1.").waitFor();
});

test("the winning vote is drawn only while it travels, and a click explains it", async (t) => {
  const user = await open(t);
  await user.page.locator(".explanation").waitFor();
  await user.waitUntilStill();
  const vote = user.page.locator(".picture").getByText(/^Yes/);
  assert.equal(await vote.count(), 0);
  await user.press(/n1 wins the election/);
  await user.press("One step back");
  await user.waitUntilStill();
  await user.page.locator(".picture .message:has(> rect + polyline) > rect").first()
    .click({ force: true });
  await user.page.locator(".card-verdict", { hasText: /leader/ }).waitFor();
  await user.act("Why?");
  await user.page.getByRole("region", { name: "Why?" }).waitFor();
});

test("a phone says that a message was dropped, and what is undone", async (t) => {
  const user = await open(t, PHONE);
  await user.actOnNode("n2", "Catch a message");
  await user.press("Play");
  await user.act("Drop");
  const answer = user.page.locator(".action-answer");
  await answer.getByText(/^The message “.+” .* is dropped/).waitFor();
  await user.press("Undo");
  await answer.getByText(/^Undone: .* is dropped/).waitFor();
});

test("a tool that a finger has put down does not look active", async (t) => {
  const user = await open(t, PHONE);
  const tool = user.button("Crash");
  const look = () => tool.evaluate((it) => {
    const { borderColor, backgroundColor, color } = getComputedStyle(it);
    return { borderColor, backgroundColor, color };
  });
  const before = await look();
  await tool.tap();
  await tool.tap();
  await user.waitUntilStill();
  assert.deepEqual(await look(), before);
});

test("on a phone another tab makes way for the inboxes of Deliver by hand", async (t) => {
  const user = await open(t, { ...PHONE, fragment: "p=raft&scene=first-leader&t=300000" });
  const guarantees = await user.openTab("Guarantees");
  await user.press("Deliver by hand");
  await user.page.locator(".inboxes").waitFor();
  assert.equal(await guarantees.isVisible(), false);
});

test("hurried clicks on Continue stop at the end of the story", async (t) => {
  const user = await open(t, { fragment: "p=raft&scene=first-leader&t=439800" });
  await user.press("Back");
  await user.page.locator(".story-continue").evaluate(async (/** @type {HTMLElement} */ main) => {
    while (main.textContent !== "Next story") {
      main.click();
      await new Promise(requestAnimationFrame);
    }
    main.click();
  });
  await user.page.getByRole("button", { name: "Next story", disabled: false }).waitFor();
  assert.match(user.page.url(), /first-leader/);
});

test("on a phone a question leaves the story's buttons in their place", async (t) => {
  const user = await open(t, { ...PHONE, fragment: "p=raft&scene=first-leader", query: "speed=1" });
  const answer = user.page.locator(".answer:enabled").last();
  const place = await user.button("Back").boundingBox();
  while (!(await answer.isVisible())) {
    await user.page.locator(AT_REST).tap();
    await user.waitUntilStill();
  }
  assert.deepEqual(await user.button("Back").boundingBox(), place);
  const last = await answer.boundingBox();
  assert.ok(last && place && last.y + last.height <= place.y);
});
