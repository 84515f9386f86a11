// A run as a figure: in a course page, on a phone, on paper and on a projector.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DIST, atNight, axeViolations, openMonitoredPage, serveFolders, serveHost, servePage, slowTest,
} from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { openShare, unfold } from "./sharing.mjs";

const EXAMPLES = new URL("../../examples/", import.meta.url).pathname;
const STORY = "p=raft&scene=leader-cut-off";
const GOSSIP = "p=rumour&scene=sandbox";
const SWARM = "p=rumour&scene=ten-thousand";

const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const caption = (scope) => scope.getByRole("region", { name: "Caption" });

/** Opens a figure in a window of the size of its frame. */
async function openFigure(t, address, options = {}) {
  const site = await servePage(t);
  const viewport = { width: 700, height: 600 };
  const opened = await openMonitoredPage(t, browser, [site], { viewport, ...options });
  await opened.page.goto(`${site}?figure=1${address}`);
  await caption(opened.page).filter({ hasText: /\w/ }).waitFor();
  return opened;
}

/** The picture's share of the frame, the number of rows of controls, and what is out of sight. */
function measure(frame) {
  return frame.evaluate(() => {
    const box = (element) => element.getBoundingClientRect();
    const all = (selector) => [...document.querySelectorAll(selector)];
    const { width, height } = box(document.querySelector(".scene, .swarm-stage"));
    const middles = all("button:not(.answer), a, input, [role=slider]")
      .filter((it) => !it.closest(".node-list, .heal-here"))
      .map(box).filter((it) => it.width > 0).map((it) => it.y + it.height / 2)
      .sort((a, b) => a - b);
    const overflows = (it) =>
      it.scrollWidth > it.clientWidth + 1 || it.scrollHeight > it.clientHeight + 1;
    return {
      share: width * height / (innerWidth * innerHeight),
      rows: middles.filter((y, index) => index === 0 || y - middles[index - 1] > 8).length,
      clipped: all(".page, .figure-caption, .figure-experiments").filter(overflows)
        .map((it) => it.className),
    };
  });
}

async function assertLayout(frame, { shareMin = 2 / 3, rowsMax = 1 } = {}) {
  const { share, rows, clipped } = await measure(frame);
  assert.ok(share >= shareMin, `${frame.url()}: the picture has ${share}`);
  assert.ok(rows >= 1 && rows <= rowsMax, `${frame.url()}: ${rows} rows`);
  assert.deepEqual(clipped, [], frame.url());
}

async function openLecture(t, options) {
  const site = await serveFolders(t, { "/dist/": DIST, "/examples/": EXAMPLES });
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
  await page.goto(`${site}examples/lecture.html`);
  const frames = page.mainFrame().childFrames();
  assert.equal(frames.length, 3);
  for (const frame of frames) await caption(frame).locator(".explanation strong").first().waitFor();
  return { page, pageErrors, frames };
}

slowTest("the lecture page has three figures that play, and that a reader can use", async (t) => {
  const viewport = { width: 900, height: 600 };
  const { page, pageErrors, frames } = await openLecture(t, { viewport });
  const [raft, paxos, gossip] = frames;
  assert.equal(await raft.evaluate(() => innerWidth), 700);
  assert.match(await raft.getByRole("heading", { level: 1 }).textContent(), /^Raft/);
  await raft.getByRole("button", { name: /^n\d, leader/ }).waitFor();
  await button(raft, "Pause").click();
  await raft.getByRole("button", { name: /^n2, / }).click();
  await raft.getByRole("button", { name: /^n2, crashed/ }).click();
  await raft.getByRole("button", { name: /^n2, follower/ }).waitFor();
  await assertLayout(raft);

  await assertLayout(paxos);
  await paxos.getByRole("button", { name: /blue/ }).click();
  await caption(paxos).filter({ hasText: /blue.* (is|was|has been) chosen/i }).waitFor();

  await page.locator("#gossip iframe").scrollIntoViewIfNeeded();
  await assertLayout(gossip);
  const fanOut = gossip.getByRole("slider", { name: "Fan-out" });
  assert.equal(await gossip.getByRole("slider").count(), 2, "the timeline is the only other one");
  await fanOut.fill("3");
  await gossip.locator("[data-control=fanout] [aria-valuetext='3']").waitFor();
  await button(gossip, "Start again").click();
  await gossip.locator("[data-control=fanout] [aria-valuetext='1']").waitFor();
  await button(gossip, "Pause").click();
  assert.deepEqual(pageErrors, []);
});

slowTest("on a phone the figures fit, and on paper they are a picture and a caption", async (t) => {
  const phone = { viewport: { width: 352, height: 640 }, hasTouch: true, colorScheme: "dark" };
  const { page, frames } = await openLecture(t, { ...phone, reducedMotion: "reduce" });
  for (const frame of frames) {
    assert.equal(await frame.evaluate(() => innerWidth), 320);
    await button(frame, "Play").waitFor();
    await assertLayout(frame, { shareMin: 0.55, rowsMax: 2 });
  }
  await page.emulateMedia({ media: "print" });
  // Two of them have never been in view.
  for (const frame of frames) {
    await button(frame, "Play").waitFor({ state: "hidden" });
    assert.equal((await measure(frame)).rows, 0);
    assert.ok(await frame.locator(".picture .layer-nodes > *").count() >= 5);
    assert.ok(await caption(frame).isVisible());
    const ink = await caption(frame).evaluate((it) => getComputedStyle(it).color);
    assert.ok(ink.match(/\d+/g).every((channel) => channel < 80), ink);
  }
});

test("a story plays by itself, asks its question in the caption, and opens in full", async (t) => {
  const { page, pageErrors } = await openFigure(t, `&speed=1#${STORY}`);
  await button(page, "Pause").click();
  const question = caption(page).getByRole("group");
  for (let step = 0; step < 4 && !(await question.count()); step += 1) {
    const before = await caption(page).innerText();
    await page.keyboard.press("PageDown");
    await caption(page).locator("[aria-current=step]").filter({ hasNotText: before }).waitFor();
    await assertLayout(page);
  }
  // Where both do not fit, the caption begins at its first word, and the answers are in sight.
  await page.setViewportSize({ width: 320, height: 420 });
  const box = (selector) => caption(page).locator(selector).first().boundingBox();
  const [frame, text, answers] =
    [await caption(page).boundingBox(), await box(".caption-text"), await box(".answers")];
  assert.ok(text.y >= frame.y && answers.y + answers.height <= frame.y + frame.height + 1);
  await page.setViewportSize({ width: 700, height: 600 });
  await button(question, "No").click();
  const verdict = await question.locator(".verdict b").innerText();
  assert.ok((await page.locator(".story-announcer").textContent()).includes(verdict));
  const link = page.getByRole("link", { name: "Open in Faultline" });
  await link.dispatchEvent("mousedown");
  assert.match(await link.getAttribute("href"), /\/#p=raft&scene=leader-cut-off&t=\d+/);
  assert.deepEqual(pageErrors, []);
  assert.deepEqual(await axeViolations(page), []);
  // Other captions, or none, leave the stage where it is.
  const stage = await page.locator(".stage-area").boundingBox();
  for (const fragment of ["p=raft&scene=first-leader", "p=raft&scene=sandbox"]) {
    const title = await page.locator("h1").textContent();
    await page.evaluate((it) => { location.hash = it; }, fragment);
    await page.waitForFunction((old) => document.querySelector("h1").textContent !== old, title);
    assert.deepEqual(await page.locator(".stage-area").boundingBox(), stage, fragment);
  }
});

slowTest("a figure that opens at a step leaves time to read it", async (t) => {
  const { page } = await openFigure(t, `&speed=1#${STORY}&t=310000`);
  await button(page, "Pause").waitFor();
  const user = new PageUser(page, page, []);
  for (let frames = 0; frames < 5; frames += 1) await user.waitForRedraw();
  await user.press("Pause");
  assert.equal(await user.seconds(), 0.31);
});

test("with edit=0 a figure explains its run, and the reader cannot change it", async (t) => {
  const { page } = await openFigure(t, "&edit=0&autoplay=0&sliders=loss#p=raft&scene=sandbox");
  await caption(page).locator(".explanation").waitFor();
  assert.equal(await page.getByRole("slider", { name: "Loss" }).count(), 0);
  await page.getByRole("button", { name: /^n2, / }).click();
  await page.getByRole("button", { name: /^n2, follower/, pressed: true }).waitFor();
});

/** Puts a finger on a share of the width of a control, moves it, and lifts it. */
async function touch(page, control, share, [dx, dy] = [0, 0]) {
  const debug = await page.context().newCDPSession(page);
  const { x, y, width, height } = await control.boundingBox();
  const at = (part) => [{ x: x + width * share + dx * part, y: y + height / 2 + dy * part }];
  const send = (type, touchPoints) => debug.send("Input.dispatchTouchEvent", { type, touchPoints });
  await send("touchStart", at(0));
  for (const part of dx || dy ? [0.25, 0.5, 0.75, 1] : []) await send("touchMove", at(part));
  await send("touchEnd", []);
}

test("a swipe on a timeline or a slider scrolls the host, and changes nothing", async (t) => {
  const site = await servePage(t);
  const host = await serveHost(t, `<body style="margin:0;height:9000px"><iframe width=380 height=560
    style="position:fixed" src="${site}?figure=1&autoplay=0&sliders=loss#p=raft&scene=sandbox">
    </iframe>`);
  const options = { viewport: { width: 390, height: 664 }, hasTouch: true };
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host], options);
  await page.goto(host);
  const [loss, time] = ["Loss", "Timeline"].map((name) =>
    page.frameLocator("iframe").getByRole("slider", { name }));
  const value = (control) => control.getAttribute("aria-valuetext");
  const changes = async (control, ...gesture) => {
    const before = await value(control);
    await touch(page, control, ...gesture);
    await control.and(page.frameLocator("iframe").locator(`:not([aria-valuetext="${before}"])`))
      .waitFor();
  };
  for (const control of [time, loss]) {
    await changes(control, 0.8);
    await changes(control, 0.8, [-28, 2]);
  }
  for (const control of [time, loss]) {
    const [before, top] = [await value(control), await page.evaluate(() => scrollY)];
    await touch(page, control, 0.2, [6, -120]);
    await page.waitForFunction((from) => scrollY > from, top);
    assert.equal(await value(control), before);
  }
  assert.deepEqual(pageErrors, []);
});

test("a swarm is a figure too", async (t) => {
  const { page, pageErrors } = await openFigure(t, `&sliders=fanout#${SWARM}`);
  await button(page, "Pause").click();
  await assertLayout(page);
  await page.getByRole("slider", { name: "Fan-out" }).press("ArrowRight");
  // The changed swarm has no story, and explains the change.
  await caption(page).locator("p > strong", { hasText: "2 random partners" }).waitFor();
  await page.locator("[data-control=fanout] b", { hasText: "2" }).waitFor();
  await page.setViewportSize({ width: 320, height: 600 });
  await assertLayout(page, { shareMin: 0.55, rowsMax: 2 });
  assert.deepEqual(pageErrors, []);
});

test("Share writes a figure with the chosen sliders, as its preview shows", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { fragment: GOSSIP, story: true });
  const pane = await openShare(user.page, "Embed");
  const html = () => user.page.getByRole("textbox", { name: /^HTML/ }).inputValue();
  const preview = pane.frameLocator("iframe");
  await preview.locator(".figure-caption").waitFor();
  assert.match(await html(), /\?figure=1#p=rumour&scene=sandbox" title="(Gossip|Rumour)/);
  assert.equal(await preview.locator("[data-control]").count(), 0);
  await user.page.getByRole("checkbox", { name: "Loss" }).check();
  await preview.locator("[data-control=loss]").waitFor();
  const host = await serveHost(t, await html());
  await unfold(pane);
  await user.page.getByRole("checkbox", { name: "Show it as a figure" }).uncheck();
  assert.match(await html(), /\?embed=1#/);
  assert.deepEqual(user.pageErrors, []);

  const { page } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  await page.frameLocator("iframe").getByRole("slider", { name: "Loss" }).waitFor();
  await button(page.frameLocator("iframe"), "Pause").click();
});

for (const viewport of [...atNight({ width: 1920, height: 1080 }), { width: 1024, height: 768 }]) {
  test(`a projector has a large picture, a caption and one bar: ${viewport.height}`, async (t) => {
    const options = { fragment: `${STORY}&t=545000`, query: "speed=1", story: true, viewport };
    const user = await PageUser.open(t, browser, await servePage(t), options);
    const { page } = user;
    await user.press("Present");
    // Between two steps, the caption is still that of the first.
    const before = await caption(page).locator(".dimmed").innerText();
    await page.keyboard.press("PageDown");
    assert.notEqual(await caption(page).locator(".current:not(.dimmed)").innerText(), before);
    await user.waitUntilStill();
    const { labels, captionSize, controls } = await page.evaluate(() => {
      const all = (selector) => [...document.querySelectorAll(selector)];
      const size = (element) => Number.parseFloat(getComputedStyle(element).fontSize);
      const [[picture], [text]] = [all(".picture"), all(".figure-caption")];
      const scale = picture.getBoundingClientRect().height / picture.viewBox.baseVal.height;
      return {
        labels: all(".picture text").map((label) => size(label) * scale),
        captionSize: size(text) * text.currentCSSZoom,
        controls: all("button:not(.node-button, .answer), a, [role=slider]")
          .filter((it) => !it.closest(".figure-controls"))
          .filter((it) => it.checkVisibility({ checkOpacity: true })).map((it) => it.outerHTML),
      };
    });
    assert.ok(labels.length > 10 && Math.min(...labels) >= viewport.height / 40, String(labels));
    assert.ok(captionSize >= viewport.height / 32, String(captionSize));
    assert.deepEqual([controls, (await measure(page)).clipped], [[], []]);
    await page.evaluate(() => document.exitFullscreen());
    await user.button("Share").waitFor();
    assert.equal(await page.evaluate(() => document.body.currentCSSZoom), 1);
    assert.deepEqual(user.pageErrors, []);
  });
}

slowTest("after a click on a node, the keys that scroll still scroll the host page", async (t) => {
  const site = await servePage(t);
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>Notes</title>
    <iframe title="Raft" sandbox="allow-scripts" width="700" height="500"
      src="${site}?figure=1#p=raft&scene=sandbox"></iframe><p style="height: 5000px">`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  const user = await PageUser.inFrame(page, page.frameLocator("iframe"), pageErrors);
  for (const [key, node] of [["Space", "n2"], ["PageDown", "n3"], ["PageDown", "n4"]]) {
    // With the keyboard, the focus stays on the node.
    await (node === "n4" ? user.node(node).press("Enter") : user.node(node).click());
    await user.node(node).and(user.scope.getByLabel(/crashed/)).waitFor();
    await page.evaluate(() => {
      globalThis.scrolledBy = 0;
      globalThis.onscrollend = () => { globalThis.scrolledBy = scrollY; };
    });
    await page.keyboard.press(key);
    await page.waitForFunction(() => globalThis.scrolledBy > 0);
    await page.evaluate(() => scrollTo(0, 0));
  }
  assert.deepEqual([await user.nodesInRole("crashed"), pageErrors], [["n2", "n3", "n4"], []]);
});
