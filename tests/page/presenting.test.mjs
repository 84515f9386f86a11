// The reader sets the pace: the speed, dragging through time, and the controls on a projector.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openMonitoredPage, servePage } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

const PLAYGROUND = { fragment: "p=raft&scene=sandbox", query: "t=300&autoplay=0", story: true };

test("a lecturer presents from the first screen, slows down, steps and leaves", async (t) => {
  const site = await servePage(t);
  const viewport = { width: 1024, height: 768 };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], { viewport });
  const user = new PageUser(page, page, pageErrors);
  await user.visit(site);
  await user.press("Present");
  await user.button("Slower").click();
  await page.keyboard.press(",");
  await user.button("Play").waitFor();
  await page.keyboard.press("Space");
  await user.button("Pause").waitFor();
  assert.equal(await page.getByRole("status", { name: "Speed" }).innerText(), "25 %");
  await user.node("n2").press("Space");
  await user.button("Play").waitFor();
  assert.deepEqual(await user.nodesInRole("crashed"), []);
  const paused = await user.seconds();
  await user.button("One step forward").click({ clickCount: 8 });
  await user.waitUntilAfter(paused);
  await user.button("Help").click();
  for (const part of [page.getByRole("dialog"), page.locator(".presenter")]) {
    const { x, y, width, height } = await part.boundingBox();
    assert.ok(Math.min(x, y, viewport.width - x - width, viewport.height - y - height) >= 0);
  }
  await user.closeDialog();
  await user.button("Exit").click();
  await user.button("Share").waitFor();
  for (const speed of ["10 %", "10 %"]) {
    await page.keyboard.press(",");
    await page.locator(".action-answer", { hasText: `Speed: automatic, ${speed}` }).waitFor();
  }
  assert.deepEqual(pageErrors, []);
});

test("Present has one subtitle, also where the page has two sentences", async (t) => {
  const paxos = { fragment: "p=paxos&scene=playground", query: "autoplay=0", story: true };
  const user = await PageUser.open(t, browser, await servePage(t), paxos);
  await user.press("Present");
  const footer = user.page.locator(".figure-footer");
  await footer.getByText("Nothing has been proposed yet.").first().waitFor();
  await footer.getByRole("button", { name: /^Propose blue/ }).click();
  const shown = await user.page.waitForFunction(() => {
    const all = [...document.querySelectorAll(".figure-footer .explanation > p")];
    return all.length === 2 && all.map((sentence) => sentence.checkVisibility());
  });
  assert.deepEqual(await shown.jsonValue(), [true, false]);
});

test("a tour and a script are presented with the labels and the bar of a story", async (t) => {
  const site = await servePage(t);
  const viewport = { width: 1920, height: 1080 };
  const options = { viewport, reducedMotion: "reduce" };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
  const user = new PageUser(page, page, pageErrors);
  await page.goto(site);
  for (const [fragment, next] of [["tour=paxos&chapter=2", "Continue"], ["write", "Next"]]) {
    await page.goto(`${site}#${fragment}`);
    await user.button(next).waitFor();
    await user.press("Present");
    const bar = page.locator(".figure-controls");
    const exit = bar.getByRole("button", { name: "Exit" });
    await exit.waitFor();
    await user.waitUntilStill();
    const stage = await page.locator(".stage-area").boundingBox();
    await bar.getByRole("button", { name: next }).click();
    await user.waitUntilStill();
    assert.deepEqual(await page.locator(".stage-area").boundingBox(), stage);
    const labels = await page.locator(".scene > .picture").evaluate((picture) => {
      const scale = picture.getBoundingClientRect().height / picture.viewBox.baseVal.height;
      return [...picture.querySelectorAll("text")]
        .map((label) => Number.parseFloat(getComputedStyle(label).fontSize) * scale);
    });
    assert.ok(labels.length > 5 && Math.min(...labels) >= viewport.height / 40, String(labels));
    await exit.click();
    await user.button("Share").waitFor();
  }
  assert.deepEqual(pageErrors, []);
});

test("a click on the timeline skips ahead of what was played", async (t) => {
  const user = await PageUser.open(t, browser, await servePage(t), PLAYGROUND);
  const { x, y, width, height } = await user.page.locator(".timeline").boundingBox();
  await user.page.mouse.click(x + width * 0.9, y + height / 2);
  await user.waitUntilAfter(0.4);
  await user.button("Play").waitFor();
});

test("dragging the timeline pauses, and dragging the sequence diagram scrolls", async (t) => {
  const user = await PageUser.open(t, browser, await servePage(t), PLAYGROUND);
  /** @type {(selector: string, from: number, to: number) => Promise<void>} */
  const drag = async (selector, from, to) => {
    const { x, y, width, height } = await user.page.locator(selector).boundingBox();
    await user.stroke(...[from, to].map((at) => ({ x: x + width * at, y: y + height * 0.4 })));
  };
  await user.press("Play");
  await drag(".timeline", 0.2, 0.5);
  await user.button("Play").waitFor();
  await user.chooseView("Sequence");
  await user.page.locator(".views > [aria-current]", { hasText: "Sequence" }).waitFor();
  await user.waitUntilStill();
  const before = await user.seconds();
  await drag(".stage > .scene", 0.3, 0.7);
  assert.ok(await user.seconds() < before);
  await drag(".stage > .scene", 0.7, 0.3);
  assert.ok(Math.abs(await user.seconds() - before) < 0.002);
  assert.ok(await user.button("Undo").isDisabled(), "the run is unchanged");
});
