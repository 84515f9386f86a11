// The lab in a frame of another page. The frame may run scripts, and nothing else.

import assert from "node:assert/strict";
import { test } from "node:test";
import {
  DIST, axeViolations, openMonitoredPage, serveFolders, serveHost, servePage, slowTest,
} from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { ADDRESS_MS, controlClock } from "./timing.mjs";

async function openEmbedded(t, options = {}) {
  const { query = "embed=1&autoplay=0", scene = "first-leader" } = options;
  const { width = 640, height = 400, above = 0, prepare } = options;
  const site = await servePage(t);
  const { panels = query.includes("panels=") ? "" : "&panels=sentence" } = options;
  const url = `${site}?${query}${panels}#${scenarioFragment(scene)}`;
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>A course</title>
    <div style="height: ${above}px"></div>
    <iframe title="Faultline" sandbox="allow-scripts" width="${width}" height="${height}"
      src="${url}"></iframe>`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host], { prepare });
  await page.goto(host);
  const user = await PageUser.inFrame(page, page.frameLocator("iframe"), pageErrors);
  return { user, frame: page.frames()[1] };
}

test("it plays, steps and crashes a node without storage and without errors", async (t) => {
  const { user, frame } = await openEmbedded(t, { prepare: controlClock });
  const denied = await frame.evaluate(() => {
    try { return String(localStorage); } catch { return "denied"; }
  });
  assert.equal(denied, "denied");
  const before = await user.seconds();
  await user.press("Play");
  await user.waitUntilAfter(before);
  await user.press("Pause");
  await user.waitForRedraw();
  const paused = await user.seconds();
  await user.press("One step back");
  await user.waitForRedraw();
  assert.ok((await user.seconds()) < paused);
  const [node] = (await user.nodes()).map((node) => node.name);
  await user.actOnNode(node, "Crash");
  assert.deepEqual(await user.nodesInRole("crashed"), [node]);
  // The address would be updated after two seconds, which is not possible here.
  await user.page.clock.fastForward(ADDRESS_MS);
  assert.deepEqual(user.pageErrors, []);
});

test("it shows the diagram, the tools and the playback controls, and nothing else", async (t) => {
  const { user } = await openEmbedded(t);
  await user.button("Crash").waitFor();
  await user.button("Play").waitFor();
  for (const name of ["Events", "Guarantees"]) {
    assert.equal(await user.scope.getByRole("region", { name }).isVisible(), false, name);
  }
  assert.equal(await user.scope.getByRole("navigation").isVisible(), false);
});

slowTest("it fits the sizes of course pages", async (t) => {
  for (const [width, height] of [[640, 400], [560, 315], [340, 420]]) {
    const { user, frame } = await openEmbedded(t, { width, height });
    const over = await frame.evaluate(() => {
      const { scrollWidth, scrollHeight } = document.documentElement;
      return [scrollWidth - innerWidth, scrollHeight - innerHeight];
    });
    assert.ok(over.every((pixels) => pixels <= 0), `${width}x${height} overflows by ${over}`);
    assert.deepEqual(user.pageErrors, []);
    // After the check of the errors, because axe adds styles that the page does not allow.
    assert.deepEqual(await axeViolations(frame), []);
  }
});

test("it plays only while it is scrolled into view", async (t) => {
  // This clock gives frames also to a page that is out of view.
  const options = { query: "embed=1&motion=full", above: 4000, prepare: controlClock };
  const { user, frame } = await openEmbedded(t, options);
  // The page has asked earlier, and is told no later.
  await frame.evaluate(() => new Promise((resolve) => {
    new IntersectionObserver(() => resolve()).observe(document.documentElement);
  }));
  await user.page.clock.runFor(50);
  const before = await user.seconds();
  await user.page.clock.runFor(1_200);
  assert.equal(await user.seconds(), before);
  await user.page.locator("iframe").scrollIntoViewIfNeeded();
  await user.waitUntilAfter(before);
});

test("it shows the panels that the address names, and pauses at the moment in the address",
  async (t) => {
    const query = "embed=1&motion=full&panels=events&until=200&speed=1";
    const { user } = await openEmbedded(t, { query, width: 900 });
    await user.scope.getByRole("region", { name: "Events" }).waitFor();
    assert.equal(await user.button("Guarantees").count(), 0);
    await user.button("Play").waitFor();
    assert.equal(await user.seconds(), 0.2);
  });

test("with start=click it waits for a click on the start button", async (t) => {
  const { user } = await openEmbedded(t, { query: "embed=1&motion=full&start=click" });
  const before = await user.seconds();
  await user.press("Start");
  await user.button("Pause").waitFor();
  await user.waitUntilAfter(before);
  assert.equal(await user.button("Start").isVisible(), false);
});

test("a frame says what its server has to do if the program may not load", async (t) => {
  const site = await serveFolders(t, { "/": DIST }, {});
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>A course</title>
    <iframe title="Faultline" sandbox="allow-scripts" src="${site}?embed=1"></iframe>`);
  const { page } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  const help = page.frameLocator("iframe").getByText("Access-Control-Allow-Origin: *");
  await help.waitFor();
});

slowTest("a question and its answers are in sight where it is asked", async (t) => {
  for (const [width, height] of [[760, 560], [900, 560], [640, 560], [390, 560]]) {
    const asked = { query: "embed=1&controls=play&speed=1", panels: "", scene: "leader-cut-off" };
    const { user, frame } = await openEmbedded(t, { ...asked, width, height });
    const answers = user.scope.locator("[aria-current=step] .answer:enabled");
    const next = user.scope.locator(".story-continue[data-state=ready]");
    for (;;) {
      await next.or(answers).first().waitFor();
      if (await answers.count() > 0) break;
      await next.click();
    }
    const bottom = await answers.last().evaluate((button) => button.getBoundingClientRect().bottom);
    const inside = await frame.evaluate(() => innerHeight);
    assert.ok(bottom <= inside, `${width}x${height}: answers end at ${bottom} of ${inside}`);
  }
});
