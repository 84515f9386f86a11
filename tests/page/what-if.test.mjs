// A reader changes a step of a tour, sees what comes of it, and returns to that step.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, openMonitoredPage, servePage } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";
import { captionOf, findScript, turnUntil } from "./tour-scripts.mjs";

const PHONE = { viewport: { width: 320, height: 568 }, hasTouch: true, isMobile: true };

async function open(t, address, options = {}) {
  const site = await servePage(t);
  const profile = { reducedMotion: "reduce", ...options };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], profile);
  await page.goto(site + address);
  const card = page.locator(".tour .current");
  await card.waitFor();
  const node = (id) => page.locator(`.node-button[data-node=${id}]`);
  const button = (name) => page.getByRole("button", { name, exact: true });
  /** All that a what-if must leave as it was. */
  const step = async () => [
    await captionOf(card),
    await page.locator(".node-button").evaluateAll((all) => all.map((it) => it.ariaLabel)),
    await page.evaluate(() =>
      Object.entries(localStorage).filter(([key]) => /tour|progress/.test(key)).sort()),
  ];
  return { page, pageErrors, card, node, button, step };
}

for (const [input, options, press] of [
  ["mouse", { reducedMotion: "no-preference" }, (control) => control.click()],
  ["keyboard", {}, (control) => control.press("Enter")],
  ["phone", PHONE, (control) => control.tap()],
]) {
  test(`three servers crash in the middle of a tour: ${input}`, async (t) => {
    const { page, pageErrors, card, node, button, step } =
      await open(t, "#tour=raft&chapter=3", options);
    const [before, stage] = [await step(), await page.locator(".stage").boundingBox()];
    // The leader is the last, so that no election can come in between.
    for (const id of ["n3", "n4", "n1"]) {
      await press(node(id));
      await press(button("Crash"));
      await card.locator(".journal button", { hasText: RegExp(`You crashed.*${id}`) }).waitFor();
      if (input === "keyboard") await node(id).and(page.locator(":focus")).waitFor();
    }
    await card.locator(".explanation", { hasText: "No leader can be elected." }).waitFor();
    await press(button("Pause"));
    assert.deepEqual(await page.locator(".stage").boundingBox(), stage, "the picture stays");
    assert.deepEqual(await axeViolations(page), []);
    await press(button("Undo"));
    await button(/^n1, leader/).waitFor();
    await press(button("Why?"));
    await page.locator(".why").waitFor();
    // On a phone, the answer has the place of the guide.
    if (input === "phone") await press(button("Close “Why?”"));
    await press(button("Back to the tour"));
    await page.locator(".why").waitFor({ state: "detached" });
    assert.deepEqual(await step(), before);
    assert.deepEqual(pageErrors, []);
  });
}

test("a question, a solved task and the recap are there again after a what-if", async (t) => {
  const { page, card, node, button, step } = await open(t, "#tour=raft&chapter=4");
  for (const part of [".tour .answer:enabled", ".tour .done", ".recap"]) {
    await turnUntil(page, part);
    // The task ends the chapter, and the chunk that notes this may not have been loaded yet.
    if (part === ".tour .done") {
      await page.waitForFunction(() => localStorage.getItem("faultline-progress"));
    }
    const before = await step();
    await node("n2").click();
    await button(/^(Crash|Restart)$/).click();
    await card.locator(".explanation").waitFor();
    await button("Back to the tour").click();
    await page.locator(part).first().waitFor();
    assert.deepEqual(await step(), before);
  }
});

test("a tour explains its words and its events", async (t) => {
  const { page, card, node, button } = await open(t, "#tour=raft&chapter=3");
  await card.locator(".word").first().click();
  await card.locator(".meaning a").waitFor();
  await node("n1").click();
  await page.locator(".actions").getByText("More").click();
  await button("Why?").click();
  await page.locator(".why-diagram").waitFor();
});

test("a frame that only shows runs allows nothing but the tour's own move", async (t) => {
  const { tour, chapter } = findScript(/^your move Click \w+ to/m, /^(gossip|paxos) /m);
  const { page, card, step } = await open(t, `?embed=1&edit=0#tour=${tour}&chapter=${chapter}`);
  await turnUntil(page, ".your-move");
  const [before, move] = [await step(), await card.locator(".your-move").innerText()];
  const wanted = `[aria-label^="${/Click (\w+)/.exec(move)?.[1]},"]`;
  await page.locator(`.node-button:not(${wanted})`).first().click();
  await page.locator(".action-answer", { hasText: "Not that one." }).waitFor();
  assert.deepEqual(await step(), before);
  await page.locator(`.node-button${wanted}`).click();
  await card.getByText(move).waitFor({ state: "hidden" });
});

test("a reload keeps a what-if in its tour, and Ask does not take the opening toy", async (t) => {
  const { page, card, node, button } = await open(t, "#tour=raft");
  const first = await card.innerText();
  await button("Ask").click();
  await page.locator(".ask").getByText(/an example/i).first().waitFor();
  await button("Tour").click();
  assert.equal(await card.innerText(), first);
  await page.goto(page.url().replace(/#.*/, "#tour=raft&chapter=3"));
  for (const isReloaded of [false, true]) {
    await page.waitForURL(/#tour=raft/);
    await node("n3").click();
    await button("Crash").click();
    await page.waitForURL(/#s1=/);
    await (isReloaded ? page.reload() : button("Back to the tour").click());
  }
  await button(/^n3, .*crashed/).waitFor();
  await button("Back to the tour").click();
  await page.waitForURL(/#tour=raft&chapter=3$/);
  await button(/^n3, follower/).waitFor();
});

test("the changed run of a concept can be shared", async (t) => {
  const site = await servePage(t);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site]);
  await page.goto(`${site}#c=partition`);
  await page.getByRole("link", { name: "See it run" }).click();
  await page.locator(".node-button[data-node=n3]").click();
  await page.getByRole("group", { name: /^n3 · / }).getByRole("button", { name: "Crash" }).click();
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.goto(await page.getByRole("textbox", { name: /^Link/ }).inputValue());
  await page.reload();
  await page.getByRole("button", { name: /^n3, .*crashed/ }).waitFor();
  assert.deepEqual(pageErrors, []);
});

test("a story with one step is played again from its start", async (t) => {
  const site = await servePage(t);
  const { page } = await openMonitoredPage(t, browser, [site]);
  await page.goto(`${site}#script=${encodeURIComponent("raft A B C\nC times out\n> C leads.")}`);
  await page.getByRole("button", { name: "Go to the start", disabled: false }).click();
  await page.getByRole("button", { name: /^C, (follower|candidate)/ }).waitFor();
  await page.getByRole("button", { name: /^C, leader/ }).waitFor();
});
