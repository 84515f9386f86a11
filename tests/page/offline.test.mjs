// After a visit the page works without a network, and on request all of it does.

import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { programOf, serveChangingSite } from "./changing-site.mjs";
import { axeViolations, openMonitoredPage, serveHost, slowTest } from "./harness.mjs";
import { PageUser, openStory, scenarioFragment } from "./page-object.mjs";
import { browser, ownBrowser } from "./shared-browser.mjs";
import { loadedFaces } from "./typeface.mjs";

const WITH_WORKERS = { serviceWorkers: "allow" };
const KEEP = "Keep everything for offline use";

/** The names of the files that the browser keeps for the folder of a page. */
const keptFiles = (frame) => frame.evaluate(async () => {
  const folder = new URL(".", location.href).href;
  const keys = await (await caches.open(`faultline ${folder}`)).keys();
  return keys.map(({ url }) => url.slice(folder.length));
});

/** Asks until the answer is true: a cache sends no events. */
async function until(isReached) {
  for (let tries = 0; !await isReached(); tries += 1) {
    assert.ok(tries < 600, `never true: ${isReached}`);
    await sleep(50);
  }
}

/** Waits until a visit without a network would open the release of this page. */
const waitUntilKept = (frame) => until(() => frame.evaluate(async () => {
  const index = await (await caches.match(new URL(".", location.href)))?.text();
  return index?.includes(document.querySelector('meta[name="page-offline"]').content);
}));

/** From now on only the page's own copy can answer. */
async function disconnect(site, page, network = "down") {
  site.network = network;
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
}

test("after one visit a reload, the dialogs and what was opened need no network", async (t) => {
  const site = await serveChangingSite(t);
  const fragment = scenarioFragment("two-phases", "paxos");
  const user = await PageUser.open(t, browser, site.url, { fragment, ...WITH_WORKERS });
  await waitUntilKept(user.page);
  const programs = site.requests.filter((path) => /^page-.*wasm/.test(path));
  assert.equal(programs.length, 1, "the program is fetched once");
  assert.ok(!site.requests.some((path) => /^(pbft|swarms|faultline)/.test(path)), "not unasked");
  await disconnect(site, user.page);
  await user.reload();
  await user.heading(/Two phases/).waitFor();
  assert.deepEqual(await loadedFaces(user.page), ["Arimo 400", "Arimo 700"]);
  for (const name of ["Share", "Help"]) {
    await user.press(name);
    await user.scope.getByRole("dialog").waitFor();
    await user.closeDialog();
  }
  await openStory(user.page, "Raft", "The first leader");
  await user.heading(/The first leader/).waitFor();
  await user.page.evaluate(() => { location.hash = "p=pbft"; });
  await user.scope.getByRole("alert").filter({ hasText: "could not be loaded" }).waitFor();

  // A network that takes requests and never answers.
  await disconnect(site, user.page, "dead");
  await user.visit(`${site.url}index.html?autoplay=0#${fragment}`);
  await user.heading(/Two phases/).waitFor();
});

slowTest("the editor and the engine are kept once they were opened", async (t) => {
  const site = await serveChangingSite(t);
  const user = await PageUser.open(t, browser, site.url, { fragment: "p=code", ...WITH_WORKERS });
  await waitUntilKept(user.page);
  await until(async () => (await keptFiles(user.page)).some((name) => name.startsWith("editor")));
  await disconnect(site, user.page);
  await user.reload();
  await user.scope.locator(".cm-content").waitFor();
  await user.scope.getByRole("heading", { name: "Correct while nothing fails" }).waitFor();
});

slowTest("on request everything is kept, also of the next release", async (t) => {
  const site = await serveChangingSite(t);
  const user = await PageUser.open(t, browser, site.url, WITH_WORKERS);
  await user.press("Help");
  await user.scope.getByText(/other protocols and concepts take\s\d\.\d MB/).waitFor();
  site.lacks = /^swim-/;
  await user.press(KEEP);
  await user.scope.getByText(/MB could not be kept/).waitFor({ timeout: 30_000 });
  site.lacks = null;
  await user.closeDialog();
  await user.page.keyboard.press("Control+k");
  await user.scope.getByRole("dialog").getByRole("combobox").fill("offline use");
  await user.scope.getByRole("option", { name: KEEP }).click();
  await user.press(KEEP);
  await user.scope.getByText("Everything is kept").waitFor({ timeout: 30_000 });
  assert.deepEqual(await axeViolations(user.page), []);

  const first = await programOf(user.page);
  site.release = "next";
  await user.reload();
  assert.notEqual(await programOf(user.page), first);
  await waitUntilKept(user.page);
  await until(async () => !(await keptFiles(user.page)).includes(first));
  await disconnect(site, user.page);
  for (const [fragment, title] of [["p=swim", /SWIM/], ["c=quorum", /Quorum/]]) {
    await user.page.goto("about:blank");
    await user.page.goto(`${site.url}#${fragment}`);
    await user.heading(title).waitFor();
  }
});

slowTest("a tab of the release before keeps its files, and a subfolder has its own", async (t) => {
  const browser = await ownBrowser(t);
  const site = await serveChangingSite(t);
  const old = await PageUser.open(t, browser, site.url, WITH_WORKERS);
  await waitUntilKept(old.page);
  const first = await programOf(old.page);
  const open = async (url) => {
    const page = await old.page.context().newPage();
    await page.goto(`${url}?autoplay=0`);
    await waitUntilKept(page);
    return page;
  };
  const nested = await open(`${site.url}next/`);
  assert.notEqual(await programOf(nested), first);
  site.release = "next";
  const next = await open(site.url);
  await disconnect(site, old.page);
  await old.press("Share");
  await old.scope.getByRole("dialog").waitFor();
  assert.equal(await programOf(old.page), first);
  await old.page.close();
  await next.reload();
  await until(async () => !(await keptFiles(next)).includes(first));
  await nested.reload();
  await nested.getByRole("button", { name: "Share" }).click();
  await nested.getByRole("dialog").waitFor();
});

slowTest("a frame keeps what it has used, and fetches no more", async (t) => {
  const site = await serveChangingSite(t);
  const host = await serveHost(t, `<iframe src="${site.url}?embed=1" width="900" height="600">`);
  const { page } = await openMonitoredPage(t, browser, [site.url, host], WITH_WORKERS);
  await page.goto(host);
  await waitUntilKept(page.frames()[1]);
  assert.deepEqual(site.requests.filter((path) => /^(dialogs|settings|raft)-/.test(path)), []);
  await disconnect(site, page);
  await page.reload();
  await page.frameLocator("iframe").locator(".node-button").first().waitFor();
});

slowTest("a browser that keeps no copy says what to do instead", async (t) => {
  const user = await PageUser.open(t, browser, (await serveChangingSite(t)).url);
  await user.press("Help");
  await user.scope.getByText("This browser cannot keep a copy of the page here").waitFor();
  assert.equal(await user.button(KEEP).count(), 0);
  assert.deepEqual(user.pageErrors, []);
});
