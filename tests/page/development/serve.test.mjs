// `cargo xtask serve` gives a working page, and follows the files. `cargo xtask nightly serve` runs
// this. The tests change files of the checkout, put them back, and print how long each change took.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { launch, openMonitoredPage } from "../harness.mjs";
import { ROOT } from "../manual-pages.mjs";
import { emptyFolder } from "../packages/installed.mjs";
import { PageUser } from "../page-object.mjs";
import { BUILD, change, freePort, start, useEveryPart, waitForProbe } from "./server.mjs";
import { openShare } from "../sharing.mjs";

const RAFT = "crates/protocols/src/raft";

let browser;
let server;
let site;
let startSeconds;

const secondsSince = (started) => ((performance.now() - started) / 1_000).toFixed(1);

before(async () => {
  const port = await freePort();
  site = `http://127.0.0.1:${port}/`;
  const started = performance.now();
  server = await start("cargo", ["xtask", "serve", "--port", String(port)], "Faultline is at");
  startSeconds = secondsSince(started);
  browser = await launch({ isMeasured: true });
});
after(() => {
  server?.stop();
  return browser?.close();
});

/** Opens the page when the server has built what the test before has put back. */
async function open(t, fragment = "", options = {}) {
  const isReady = async () => {
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    return (await (await fetch(`${site}build.json`)).text()).includes('"state":"ready"');
  };
  while (!await isReady());
  return PageUser.open(t, browser, site, { story: true, fragment, ...options });
}

/** Changes a file, and prints how long it takes until `shown` has seen that in the page. */
async function timedChange(t, path, edit, shown) {
  const started = performance.now();
  const restore = change(t, path, edit);
  await shown();
  t.diagnostic(`${path}: ${secondsSince(started)} s`);
  return restore;
}

test("the page has protocols, dialogs, concepts and the editor", async (t) => {
  t.diagnostic(`from the start of the command to the page: ${startSeconds} s`);
  await useEveryPart(await open(t));
});

test("the page can be saved as one file, which opens from a disk", async (t) => {
  const user = await open(t, "p=paxos");
  await openShare(user.page, "Files");
  await user.page.getByRole("radio", { name: "Web page (HTML)" }).check();
  const download = user.page.waitForEvent("download", BUILD);
  await user.press("Save");
  const file = `${emptyFolder(t)}/saved.html`;
  await (await download).saveAs(file);
  const { page, pageErrors } = await openMonitoredPage(t, browser, ["file:"]);
  await page.goto(pathToFileURL(file).href);
  await page.getByRole("heading", { level: 1, name: /Paxos/ }).waitFor({ timeout: 60_000 });
  assert.deepEqual(pageErrors, []);
});

test("a style sheet is exchanged without a reload", async (t) => {
  const { page, pageErrors } = await open(t);
  await page.evaluate(() => { globalThis.isFirstLoad = true; });
  const addRule = (rules) => `${rules}body { --probe: changed; }\n`;
  await timedChange(t, "web/styles/main.css", addRule, () => waitForProbe(page, "changed"));
  assert.equal(await page.evaluate(() => globalThis.isFirstLoad), true);
  assert.deepEqual(pageErrors, []);
});

test("a style sheet inside the program shows before the program is built", async (t) => {
  const { page } = await open(t);
  await page.evaluate(() => { globalThis.isFirstLoad = true; });
  const addRule = (rules) => `${rules}body { --probe: inside; }\n`;
  await timedChange(t, "web/src/dialog/share.css", addRule, () => waitForProbe(page, "inside"));
  assert.equal(await page.evaluate(() => globalThis.isFirstLoad), true);
});

test("a changed story shows at the same address, also behind a service worker", async (t) => {
  const user = await open(t, "p=raft&scene=first-leader", { serviceWorkers: "allow" });
  // A release that was served on this port has left its worker.
  const worker = new URL("../../../web/loading/service-worker.js", import.meta.url).pathname;
  const answer = (route) => route.fulfill({ path: worker });
  await user.page.context().route("**/service-worker.js", answer);
  await user.page.evaluate(() => navigator.serviceWorker.register("service-worker.js"));
  await user.page.waitForFunction(() => navigator.serviceWorker.controller);
  // The page adds the time of the run to its address a moment after it has opened.
  await user.page.waitForURL(/&t=\d+$/);
  const address = user.page.url();
  const rename = (story) => story.replace("The first leader", "A changed title");
  const shown = () => user.heading(/A changed title/).waitFor(BUILD);
  await timedChange(t, `${RAFT}/scenarios/first-leader.toml`, rename, shown);
  assert.equal(user.page.url(), address);
});

/** Where each kind of text is shown, an edit that shows "Edited", and a line with a mistake. */
const TEXTS = [
  { path: `${RAFT}/scenarios/first-leader.toml`, fragment: "p=raft&scene=first-leader",
    edit: (text) => text.replace('title = "', "$&Edited "), mistake: "colour = 1" },
  { path: `examples/tours/raft/${readdirSync(`${ROOT}/examples/tours/raft`).sort()[0]}`,
    fragment: "tour=raft", edit: (text) => text.replace(/^> /m, "$&Edited "), mistake: "crash Z" },
  { path: `${RAFT}/en.ftl`, fragment: "p=raft&scene=first-leader",
    edit: (text) => text.replaceAll("= follower", "= Edited"), mistake: "raft-open = {" },
  { path: "crates/teaching/languages/texts/es/raft.po", fragment: "p=raft", query: "?lang=es",
    edit: (text) => text.replaceAll('msgstr "seguidor', 'msgstr "Edited'), mistake: "wrong" },
];

for (const { path, fragment, query = "", edit, mistake } of TEXTS) {
  test(`${path} shows without compiling, and so does the line of a mistake`, async (t) => {
    const { page } = await open(t);
    await page.goto(`${site}${query}#${fragment}`);
    const before = server.output().length;
    const shown = () => page.getByText(/Edited/).filter({ visible: true }).first().waitFor(BUILD);
    (await timedChange(t, path, edit, shown))();
    const line = readFileSync(`${ROOT}/${path}`, "utf8").split("\n").length;
    const mend = change(t, path, (text) => `${text}${mistake}\n`);
    const notice = page.locator("#build-notice");
    await notice.getByText(`${path}: line ${line}`).waitFor();
    mend();
    await notice.waitFor({ state: "detached" });
    assert.doesNotMatch(server.output().slice(before), /Compiling/);
  });
}

test("a tour stays at the step whose caption is changed", async (t) => {
  const { page } = await open(t);
  await page.goto(`${site}#tour=raft`);
  await page.locator(".story-continue").click();
  const isAtSecondStep = () => localStorage.getItem("faultline-tour-raft.place")?.endsWith(" 1");
  await page.waitForFunction(isAtSecondStep);
  let count = 0;
  change(t, TEXTS[1].path, (text) => text.replace(/^> /gm, () => `> Caption ${++count}. `));
  await page.locator(".tour .current").getByText("Caption 2.").waitFor();
});

test("a compile error shows in the page and in the terminal, until it is mended", async (t) => {
  const user = await open(t);
  const notice = user.page.locator("#build-notice");
  const addError = (source) => `${source}compile_error!("a <b>test</b> of the watch");\n`;
  const shown = () => notice.getByText("error: a <b>test</b> of the watch").waitFor(BUILD);
  (await timedChange(t, `${RAFT}/mod.rs`, addError, shown))();
  assert.match(server.output(), /error: a <b>test<\/b> of the watch/);
  await notice.waitFor({ ...BUILD, state: "detached" });
  await user.heading(/The first leader/).waitFor(BUILD);
});

test("a change to a protocol reloads the page", async (t) => {
  const user = await open(t);
  // This moves every line, and so changes the places that panics name.
  const addLine = (source) => `\n${source}`;
  const shown = async () => {
    await user.page.waitForEvent("load", BUILD);
    await user.heading(/The first leader/).waitFor(BUILD);
  };
  await timedChange(t, `${RAFT}/mod.rs`, addLine, shown);
});

test("one protocol is served alone, and a change to it reloads the page", async (t) => {
  server.stop();
  const port = await freePort();
  site = `http://127.0.0.1:${port}/`;
  const options = ["--port", String(port), "--protocol", "paxos"];
  server = await start("cargo", ["xtask", "serve", ...options], "Faultline is at");
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site]);
  const isShown = () => page.getByRole("heading", { level: 1, name: /Paxos/ }).waitFor(BUILD);
  await page.goto(site);
  await isShown();
  assert.doesNotMatch(await page.locator("header").first().innerText(), /Raft/);
  const reloads = () => page.waitForEvent("load", BUILD).then(isShown);
  await timedChange(t, "crates/protocols/src/paxos/mod.rs", (source) => `\n${source}`, reloads);
  assert.deepEqual(pageErrors, []);
});
