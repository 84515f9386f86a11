// The page loads under any path and without other hosts, and shows an error screen after a panic.

import assert from "node:assert/strict";
import { test } from "node:test";
import { firstLoad, total } from "./first-load.mjs";
import {
  IS_RELEASE_PAGE, atNight, axeViolations, openMonitoredPage, servePage,
} from "./harness.mjs";
import { scenarioFragment, tourLink } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { controlClock } from "./timing.mjs";

/** What a first visit may fetch, in bytes, compressed with brotli. */
const FIRST_LOAD_MAX = 800_000;
/** The same where the page has only its own packed files. */
const PLAIN_FIRST_LOAD_MAX = 880_000;

test("the page opens with a running cluster, without errors and without requests to other hosts",
  async (t) => {
    const site = await servePage(t);
    const { page, pageErrors } =
      await openMonitoredPage(t, browser, [site], { prepare: controlClock });
    await page.goto(site);
    await page.getByRole("button", { name: "Pause" }).waitFor();
    assert.equal(await page.locator(".picture .node[data-of]").count(), 5);
    // Within a second a message is visible and moves.
    await page.evaluate(() => {
      const look = (lastMessage, lastPlace) => {
        const message = document.querySelector(".message");
        const place = JSON.stringify(message?.getBoundingClientRect());
        globalThis.hasMoved = Boolean(message) && message === lastMessage && place !== lastPlace;
        if (!globalThis.hasMoved) requestAnimationFrame(() => look(message, place));
      };
      look();
    });
    await page.clock.runFor(1_000);
    assert.ok(await page.evaluate(() => globalThis.hasMoved));
    assert.deepEqual(pageErrors, []);
  });

for (const [compresses, limit] of [[true, FIRST_LOAD_MAX], [false, PLAIN_FIRST_LOAD_MAX]]) {
  const server = compresses ? "with brotli" : "that does not compress";
  const skip = !IS_RELEASE_PAGE && "it needs FAULTLINE_RELEASE_PAGE=1";
  test(`the first load is within its limit, from a server ${server}`, { skip }, async (t) => {
    const files = await firstLoad(t, browser, { compresses });
    const programs = files.filter(({ path }) => path.includes(".wasm"));
    assert.equal(programs.length, 1, "the program is counted, and sent once");
    const table = files.map(({ path, bytes }) => `${bytes} ${path}`).join("\n");
    const bytes = total(files);
    t.diagnostic(`first load: ${bytes} of ${limit} bytes`);
    assert.ok(bytes <= limit, `${bytes} bytes, at most ${limit}:\n${table}`);
  });
}

/** Runs in the page before its own scripts: records where the first drawing is. */
function recordFirstDrawing() {
  globalThis.positions = () => {
    const { x, y, width, height } = document.querySelector(".stage").getBoundingClientRect();
    const node = document.querySelector(".node[data-of] > rect").getBoundingClientRect();
    return [x, y, width, height, node.toJSON()];
  };
  // Not in a frame: a busy machine may build the page before there is one.
  const observer = new MutationObserver(() => {
    if (!document.querySelector(".page:not(.prerendered) .node[data-of] > rect")) return;
    observer.disconnect();
    const pageIsBuilt = document.querySelector(".node-button") !== null;
    globalThis.atFirst = [...globalThis.positions(), pageIsBuilt];
  });
  observer.observe(document, { attributes: true, childList: true, subtree: true });
}

const SIZES = [[1280, 800, 0], [320, 568, 0, true],
  ...atNight([390, 844, 0], [320, 568, 0], [640, 400, 1])];
for (const [width, height, embed, hasTouch = false] of SIZES) {
  const size = `${width} pixels wide${hasTouch ? ", by touch" : ""}`;
  test(`the run is drawn before the page is built, which moves nothing: ${size}`,
    async (t) => {
      const site = await servePage(t);
      const options = { viewport: { width, height }, hasTouch };
      const { page, pageErrors } = await openMonitoredPage(t, browser, [site], options);
      await page.addInitScript(recordFirstDrawing);
      await page.goto(`${site}?embed=${embed}&motion=full#${scenarioFragment("first-leader")}`);
      await page.getByRole("button", { name: "Continue" }).waitFor();
      const [atFirst, now] =
        await page.evaluate(() => [globalThis.atFirst, globalThis.positions()]);
      assert.deepEqual(atFirst, [...now, false]);
      assert.deepEqual(pageErrors, []);
    });
}

test("the page works below any path of a server", async (t) => {
  const site = await servePage(t, "/teaching/lab/");
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site]);
  await page.goto(`${site}teaching/lab/`);
  await tourLink(page).waitFor();
  assert.deepEqual(pageErrors, []);
});

test("after a panic the page shows the version, the address and the message", async (t) => {
  const site = await servePage(t);
  const { page } = await openMonitoredPage(t, browser, [site]);
  await page.goto(`${site}#${scenarioFragment("leader-crash")}`);
  await page.getByRole("button", { name: "Share" }).waitFor();
  await page.evaluate(() => globalThis.faultlinePanic("index out of bounds"));
  await page.getByRole("heading", { name: "Faultline has stopped" }).waitFor();
  const report = await page.getByLabel("Error report").inputValue();
  assert.match(report, /^Faultline \d+\.\d+\.\d+\nhttp.*leader-crash\n\nindex out of bounds$/);
  assert.deepEqual(await axeViolations(page), []);
  await page.getByRole("button", { name: "Reload without the scenario" }).click();
  await tourLink(page).waitFor();
});
