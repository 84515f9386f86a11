// A story that the address or the embedding page starts plays through its questions.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, openMonitoredPage, serveHost, servePage } from "./harness.mjs";
import { scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

const FIRST_LEADER = scenarioFragment("first-leader");
const SWARM = scenarioFragment("ten-thousand", "rumour");

/** Frames come only when `playUntil` asks for them, each a tenth of a second after the last. */
function takeOverFrames() {
  const waiting = new Map();
  let [count, now] = [0, 0];
  globalThis.requestAnimationFrame = (callback) => {
    waiting.set(count += 1, callback);
    return count;
  };
  globalThis.cancelAnimationFrame = (id) => waiting.delete(id);
  /** Returns whether the story shows the text, or not, before the page stands still. */
  globalThis.playUntil = async (text, isShown) => {
    for (let frame = 0; frame < 3_000; frame += 1) {
      if (document.querySelector(".story").textContent.includes(text) === isShown) return true;
      const callbacks = [...waiting.values()];
      if (callbacks.length === 0) return false;
      waiting.clear();
      now += 100;
      for (const callback of callbacks) await callback(now);
    }
    return false;
  };
}

async function open(t, address) {
  const site = await servePage(t);
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>A course</title>
    <iframe title="Faultline" width="760" height="560" src="${site}?embed=1&speed=1&${address}">
    </iframe>`);
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site, host]);
  await page.addInitScript(`if (top !== self) (${takeOverFrames})()`);
  await page.goto(host);
  const frame = page.frames()[1];
  await frame.locator(".story-continue").waitFor();
  const playUntil = (text, isShown = true) =>
    frame.evaluate((it) => globalThis.playUntil(...it), [text, isShown]);
  const ask = (type) => page.evaluate((type) => new Promise((resolve) => {
    addEventListener("message", ({ data }) => data.id === type.length && resolve());
    frames[0].postMessage({ app: "faultline", v: 1, id: type.length, type }, "*");
  }), type);
  const press = (selector) => frame.locator(selector).first().dispatchEvent("click");
  return { frame, pageErrors, playUntil, ask, press };
}

test("a loop plays the whole story again and again, and can be paused", async (t) => {
  const address = `autoplay=1&loop=1#${FIRST_LEADER}`;
  const { frame, pageErrors, playUntil, press } = await open(t, address);
  for (const round of [1, 2]) {
    assert.ok(await playUntil("The answer is"), `round ${round}`);
    assert.ok(await playUntil("Your turn."));
    assert.ok(await playUntil("Your turn.", false), "it begins again");
  }
  assert.equal(await frame.locator(".story-continue").innerText(), "Pause");
  await press(".story-continue");
  assert.equal(await playUntil("The answer is"), false);
  assert.deepEqual(pageErrors, []);
});

for (const address of [...atNight(`controls=none#${FIRST_LEADER}`), `autoplay=1&loop=1#${SWARM}`]) {
  test(`no question stops ${address}`, async (t) => {
    const { pageErrors, playUntil } = await open(t, address);
    assert.ok(await playUntil("The answer is"));
    assert.ok(await playUntil("The answer is", false), "another step takes its place");
    assert.equal(await playUntil("The answer is"), address.includes("loop"));
    assert.deepEqual(pageErrors, []);
  });
}

for (const fragment of [FIRST_LEADER, ...atNight(SWARM)]) {
  test(`a reader is asked, and the host plays on from there: ${fragment}`, async (t) => {
    const { frame, pageErrors, playUntil, ask, press } = await open(t, `autoplay=0#${fragment}`);
    assert.equal(await playUntil("The answer is"), false);
    await press("button[aria-label=Play]");
    assert.equal(await playUntil("The answer is"), false);
    assert.ok(await frame.locator(".answer:enabled").count() > 1);
    await ask("play");
    assert.ok(await playUntil("The answer is"));
    assert.deepEqual(pageErrors, []);
  });
}
