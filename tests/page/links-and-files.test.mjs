// Links as mail delivers them, and scenario files as editors save them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { openShare } from "./sharing.mjs";

/** Goes to another fragment, as a user does who pastes a link into the address bar. */
const paste = (user, fragment) => user.page.evaluate((it) => { location.hash = it; }, fragment);

test("a link that mail has touched opens the same run, with its options", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, {
    query: "autoplay=0&amp;theme=dark",
    fragment: "p=Raft&amp;scene=figure-8-%0D%0A%3E%20lost?utm_source=mail).",
  });
  await user.heading(/Figure 8/).waitFor();
  assert.equal(await user.page.locator("html").getAttribute("data-theme"), "dark");
  assert.equal(await user.scope.getByRole("alert").count(), 0);
  await paste(user, "p%253DEcho%2526n%253D4.");
  await user.heading(/Echo/).waitFor();
  assert.equal((await user.nodes()).length, 4);
  await paste(user, "c=gossip.");
  await user.heading(/Gossip/).waitFor();
  await user.visit(`${site}?autoplay=0%23p%3Dpaxos`);
  await user.heading(/Paxos/).waitFor();
  assert.deepEqual(user.pageErrors, []);
});

test("a cut link is called incomplete, and stays in the address", async (t) => {
  const site = await servePage(t);
  const cut = "p=paxos&sce";
  const user = await PageUser.open(t, browser, site, { fragment: cut });
  await user.page.clock.install();
  await user.page.reload();
  const staysAfterAStep = async (fragment, reason) => {
    await user.scope.getByRole("alert").filter({ hasText: reason }).waitFor();
    await user.actOnNode("n1", fragment === cut ? "Crash" : "Restart");
    // The address follows a run within two seconds.
    await user.page.clock.fastForward(3_000);
    assert.equal(new URL(user.page.url()).hash, `#${fragment}`);
  };
  await staysAfterAStep(cut, /incomplete: it ends in “sce”/);
  await paste(user, "s1=RY7dCsIwDIVfRXLd");
  await staysAfterAStep("s1=RY7dCsIwDIVfRXLd", /incomplete: its end is cut off/);
  assert.deepEqual(user.pageErrors, []);
});

test("the page reads TOML, other encodings, and a file with a link", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site);
  const choose = async (name, buffer) => {
    await openShare(user.scope, "Files");
    await user.scope.locator("input[type=file]").setInputFiles({ name, mimeType: "", buffer });
  };
  const toml = (title) => `format = 1\nprotocol = "Mutex"\nversion = 1\ntitle = "${title}"\n`
    + 'seed\u00a0= 1\nuntil = "2s"\n[config]\nalgorithm = "maekawa"\n';
  await choose("run.toml", Buffer.from(toml("Größe"), "latin1"));
  await user.heading(/Größe/).waitFor();
  await choose("run", Buffer.from(`\ufeff${toml("Замок")}`, "utf16le"));
  await user.heading(/Замок/).waitFor();
  await user.dropFile("See <https://example.org/lab/#p=echo>.\r\n");
  await user.heading(/Echo/).waitFor();
  await user.dropFile(toml("Late").replace('"2s"', "2"));
  await user.scope.getByRole("alert").filter({ hasText: /line 6.*2 has no unit/ }).waitFor();
  assert.deepEqual(user.pageErrors, []);
});

slowTest("each scenario of an older version is announced once, also if it plays", async (t) => {
  const site = await servePage(t);
  const older = (title) => JSON.stringify({
    format: 1, protocol: "raft", version: 1, seed: 1, title,
    moment: { events: 5, time_us: 0 }, check: "0",
  });
  const fragment = `s1=${deflateRawSync(older("First")).toString("base64url")}`;
  const user = await PageUser.open(t, browser, site, { query: "autoplay=1&p=123", fragment });
  const isAnnounced = async (title) => {
    await user.heading(title).waitFor();
    const text = await user.scope.getByRole("alert").innerText();
    const told = text.match(/made with version 1 of our simulation “Raft”|run is different/g);
    assert.equal(told.length, 2, text);
  };
  await isAnnounced(/First/);
  await user.dropFile(older("Second"));
  await isAnnounced(/Second/);
  assert.deepEqual(user.pageErrors, []);
});

test("a query of another program is no link", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site);
  await user.visit(`${site}?autoplay=0&p=123&c=newsletter`);
  await user.heading(/The first leader/).waitFor();
  assert.equal(await user.scope.getByRole("alert").count(), 0);
});
