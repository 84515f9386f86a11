// Links and files show another user exactly the same run.

import assert from "node:assert/strict";
import { test } from "node:test";
import { launch, servePage, slowTest } from "./harness.mjs";
import { VOTE_REQUEST } from "./expected-texts.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { ADDRESS_MS, controlClock } from "./timing.mjs";
import { openShare, saveFile, savePicture } from "./sharing.mjs";

/** Opens a run with a crash, and goes back from its end. */
async function openRunWithEvents(t, site, prepare) {
  const user = await PageUser.open(t, browser, site, { scene: "first-leader", prepare });
  const leader = await user.leader();
  await user.actOnNode(leader, "Crash");
  await user.leader(leader);
  await user.press("Previous milestone");
  await user.waitForRedraw();
  return user;
}

/** The current moment, the nodes, and all events so far. */
async function readRun(user) {
  await user.waitUntilStill();
  return [await user.seconds(), await user.nodes(), await user.exportedEvents()];
}

test("a link shows the same run at the same moment in another browser", async (t) => {
  const site = await servePage(t);
  const sender = await openRunWithEvents(t, site);
  const link = await sender.link();
  const other = await launch();
  t.after(() => other.close());
  const receiver = await PageUser.open(t, other, site, { fragment: link.split("#")[1] });
  assert.deepEqual(await readRun(receiver), await readRun(sender));
  assert.equal(await receiver.link(), link);
  await sender.press("Go to the latest moment");
  await receiver.press("Go to the latest moment");
  assert.deepEqual(await readRun(receiver), await readRun(sender));
  assert.deepEqual(receiver.pageErrors, []);
});

test("the address follows the run, so that it survives a reload", async (t) => {
  const site = await servePage(t);
  const user = await openRunWithEvents(t, site, controlClock);
  await user.page.clock.fastForward(ADDRESS_MS);
  await user.page.waitForURL(/#s1=/);
  const before = await readRun(user);
  // The second reload opens the address that the page wrote after the first.
  for (let reload = 1; reload <= 2; reload += 1) {
    await user.reload();
    assert.deepEqual(await readRun(user), before, `reload ${reload}`);
    await user.page.clock.fastForward(ADDRESS_MS);
  }
});

slowTest("every attempt to open an invalid file shows an error that no dialog covers",
  async (t) => {
    const site = await servePage(t);
    const user = await PageUser.open(t, browser, site, { scene: "first-leader" });
    const file = (text) =>
      ({ name: "run.json", mimeType: "application/json", buffer: Buffer.from(text) });
    for (const text of ["{", "{", "x".repeat(1_100_000)]) {
      await openShare(user.scope, "Files");
      await user.scope.locator("input[type=file]").setInputFiles(file(text));
      await user.scope.getByRole("dialog").waitFor({ state: "detached" });
      const alert = user.scope.getByRole("alert");
      assert.match(await alert.innerText(), /cannot be opened|too large/);
      await alert.getByRole("button", { name: "Close" }).click();
    }
    // A scenario of another protocol is kept while the page restarts, also if it is too long for an
    // address.
    const words = Array.from({ length: 9_000 }, (_, place) => (place * 7_919 % 9_973).toString(36));
    const long = { format: 1, protocol: "echo", version: 1, seed: 7, title: "Long",
      summary: words.join(" ") };
    await user.dropFile(JSON.stringify(long));
    await user.heading(/Echo.*Long/).waitFor();
    assert.deepEqual(user.pageErrors, []);
  });

test("a saved scenario file can be opened with the dialog, and by dropping it on the page",
  async (t) => {
    const site = await servePage(t);
    const sender = await openRunWithEvents(t, site);
    const { name, bytes } = await saveFile(sender.page);
    assert.match(name, /\.json$/);
    const text = String(bytes);
    await sender.page.keyboard.press("Escape");
    const nodes = (await sender.nodes()).length;

    const echo = { fragment: scenarioFragment("there-and-back", "echo") };
    const chooser = await PageUser.open(t, browser, site, echo);
    await openShare(chooser.scope, "Files");
    const file = { name: "run.json", mimeType: "application/json", buffer: Buffer.from(text) };
    await chooser.scope.locator("input[type=file]").setInputFiles(file);
    await chooser.heading(/The first leader/).waitFor();
    assert.equal((await chooser.nodes()).length, nodes);

    const dropper = await PageUser.open(t, browser, site, echo);
    await dropper.dropFile(text);
    await dropper.heading(/The first leader/).waitFor();
    assert.deepEqual(dropper.pageErrors, []);
  });

const EXPORTS = [
  ["SVG", /\.svg$/, /^<svg [^]*xmlns="http[^]*>n5</],
  ["Events (CSV)", /\.csv$/, /^\ufeffevent,time_us[^]*,"n\d crashes[^"]*",""\r\n$/],
  ["ShiViz log", /\.log$/,
    /^\(\?<host>.*\n\nn\d \{"n\d":1\}\nn\d starts [^]*"n\d":\d+,"n\d":\d+/],
  ["Mermaid diagram", /\.mmd$/,
    new RegExp(`^sequenceDiagram\n[^]*n\\d->>n\\d: ${VOTE_REQUEST}\n`)],
];
for (const [name, ending, content] of EXPORTS) {
  test(`a run is exported as ${name}`, async (t) => {
    const site = await servePage(t);
    const user = await PageUser.open(t, browser, site, { scene: "first-leader" });
    await user.actOnNode(await user.leader(), "Crash");
    const file = await (name === "SVG" ? savePicture : saveFile)(user.page, name);
    assert.match(file.name, ending);
    assert.match(String(file.bytes), content);
    assert.deepEqual(user.pageErrors, []);
  });
}

slowTest("for an invalid link the page says what is wrong and opens the first story", async (t) => {
  const site = await servePage(t);
  for (const fragment of [
    "s1=nonsense",
    "s1=____",
    "p=raft&scene=no-such-scene",
    "p=no-such-protocol",
    "s9=abc",
    "hello",
    `s1=${"A".repeat(40_000)}`,
  ]) {
    const user = await PageUser.open(t, browser, site, { fragment });
    const alert = user.scope.getByRole("alert");
    assert.match(await alert.innerText(), /cannot be opened .+/, fragment.slice(0, 30));
    assert.equal((await user.nodes()).length, 5);
    assert.deepEqual(user.pageErrors, []);
  }
});

test("a link with an unknown parameter opens, and the page names the parameter", async (t) => {
  const site = await servePage(t);
  const fragment = "p=raft&scene=first-leader&n=7&servers=3";
  const user = await PageUser.open(t, browser, site, { fragment });
  const alert = user.scope.getByRole("alert");
  assert.match(await alert.innerText(), /“servers=3”, which Faultline does not understand/);
  assert.equal((await user.nodes()).length, 7);
});

test("a readable link sets the values that it names", async (t) => {
  const site = await servePage(t);
  const fragment = "p=raft&scene=first-leader&n=7&seed=42";
  const user = await PageUser.open(t, browser, site, { fragment });
  assert.equal((await user.nodes()).length, 7);
});
