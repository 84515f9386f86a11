// Opening scenarios: the library, the address bar and the browser's history.

import assert from "node:assert/strict";
import { test } from "node:test";
import { servePage, slowTest } from "./harness.mjs";
import { PageUser, openStory, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { ADDRESS_MS, controlClock, holdTimers } from "./timing.mjs";

slowTest("the tab Stories lists those of the open protocol, and marks the open one", async (t) => {
  const site = await servePage(t);
  const fragment = scenarioFragment("there-and-back", "echo");
  const user = await PageUser.open(t, browser, site, { fragment, story: true });
  for (const [protocol, title] of [["Paxos", "Two phases"], ["Raft", "Two candidates at once"]]) {
    await openStory(user.page, protocol, title);
    await user.heading(new RegExp(`^${protocol}`)).waitFor();
    await user.press("Stories");
    const dialog = user.scope.getByRole("dialog", { name: protocol, exact: true });
    assert.equal(await dialog.locator("[aria-current] b").innerText(), title);
    await user.closeDialog();
  }
});

test("the browser's back button returns to the scenario before", async (t) => {
  const site = await servePage(t);
  const prepare = controlClock;
  const user = await PageUser.open(t, browser, site, { scene: "first-leader", prepare });
  await openStory(user.page, "Raft", "Two candidates at once");
  await user.heading(/Two candidates at once/).waitFor();
  await openStory(user.page, "Paxos", "Two phases");
  await user.heading(/Two phases/).waitFor();
  await user.page.goBack();
  await user.heading(/Two candidates at once/).waitFor();
  // The page updates the address from time to time, which must not add entries.
  await user.page.clock.fastForward(ADDRESS_MS);
  await user.page.goBack();
  await user.heading(/The first leader/).waitFor();
  await user.page.goForward();
  await user.heading(/Two candidates at once/).waitFor();
  assert.deepEqual(user.pageErrors, []);
});

test("an address that the user enters is not overwritten by the page's own update",
  async (t) => {
    const site = await servePage(t);
    const user = await PageUser.open(t, browser, site, { prepare: holdTimers(ADDRESS_MS) });
    await user.press("One step forward");
    // The update comes after the address has changed and before the page has been told so.
    await user.page.evaluate((fragment) => {
      location.hash = fragment;
      globalThis.fireHeldTimers();
    }, scenarioFragment("split-vote"));
    await user.heading(/Two candidates at once/).waitFor();
    assert.deepEqual(user.pageErrors, []);
  });

test("a run of one's own starts without a story, and has its events in sight", async (t) => {
  const site = await servePage(t);
  const user = await PageUser.open(t, browser, site, { query: "speed=1", story: true });
  await user.press("Stories");
  await user.page.getByRole("dialog").getByRole("button", { name: "Playground" }).click();
  await user.heading(/Playground/).waitFor();
  await user.scope.getByRole("region", { name: "Events" }).waitFor();
  assert.equal((await user.nodes()).length, 5);
  assert.equal(await user.scope.getByRole("region", { name: "Story" }).count(), 0);
  assert.deepEqual(user.pageErrors, []);
});
