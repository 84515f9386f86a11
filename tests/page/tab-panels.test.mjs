// The tabs Events, Setup and Guarantees, the views, and the released options that name panels.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser, scenarioFragment, showTools } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

const open = async (t, options) =>
  PageUser.open(t, browser, await servePage(t), { story: true, ...options });
const region = (user, name) => user.page.getByRole("region", { name, exact: true });
const hasFocus = (locator) => locator.and(locator.page().locator(":focus")).waitFor();

for (const [width, height] of [[1280, 800], ...atNight([320, 568], [800, 700], [667, 375])]) {
  test(`keys open and close the tabs of a story: ${width} pixels`, async (t) => {
    const user = await open(t, { scene: "first-leader", viewport: { width, height } });
    await showTools(user.page);
    await user.button("Events").press("Enter");
    await region(user, "Events").getByRole("listitem").first().waitFor();
    await user.page.keyboard.press("Tab");
    await user.page.keyboard.press("Enter");
    await region(user, "Setup").getByText("Protocol", { exact: true }).waitFor();
    assert.deepEqual(await axeViolations(user.page), []);
    await user.page.keyboard.press("Enter");
    await region(user, "Setup").waitFor({ state: "detached" });
    await hasFocus(user.button("Setup"));
    assert.deepEqual(user.pageErrors, []);
  });
}

test("a protocol with one picture has four views, and shows one at a time", async (t) => {
  const user = await open(t, { fragment: scenarioFragment("none", "canbus") });
  assert.deepEqual(await user.page.locator(".views button").allTextContents(),
    ["Graph", "State", "Sequence", "Chart"]);
  for (const name of ["Clients", "Chart"]) {
    await user.chooseView(name);
    await region(user, name).waitFor();
    assert.equal(await user.page.locator(".lower-view").count(), 1);
  }
  await user.chooseView("Graph");
  await user.page.locator(".lower-view").waitFor({ state: "detached" });
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a scenario's view opens with its story", async (t) => {
  const user = await open(t, { scene: "sandbox" });
  const steps = [{ at_us: 1_000, text: "Five servers start." }];
  const story = { format: 1, protocol: "raft", version: 3, seed: 1, steps };
  for (const [view, name] of [["logs", "Logs"], ["space-time", "Space-time diagram"]]) {
    await user.dropFile(JSON.stringify({ ...story, view }));
    await region(user, name).waitFor();
  }
  await user.openTab("Events");
  assert.deepEqual([await axeViolations(user.page), user.pageErrors], [[], []]);
});

test("the tab that an address names outlives Escape and the story", async (t) => {
  const query = "autoplay=0&panels=library,events,captions";
  const user = await open(t, { scene: "first-leader", query });
  await user.page.keyboard.press("Escape");
  await user.waitForRedraw();
  assert.ok(await region(user, "Events").isVisible());
  await user.visit(user.page.url().replace(/#.*/, `#${scenarioFragment("leader-cut-off")}`));
  await user.heading(/cut off/).waitFor();
  assert.ok(await region(user, "Events").isVisible());
});

for (const [edit, width] of [[0, 800], [1, 480]]) {
  slowTest(`a frame with panels has the views: edit=${edit}`, async (t) => {
    const query = `embed=1&autoplay=0&panels=events&edit=${edit}`;
    const user = await open(t, { scene: "first-leader", query, viewport: { width, height: 460 } });
    await user.chooseView("Chart");
    await region(user, "Chart").waitFor();
  });
}
