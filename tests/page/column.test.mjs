// Details and Settings in the column, the menu View, and the released options that name panels.

import assert from "node:assert/strict";
import { test } from "node:test";
import { atNight, axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

const open = async (t, options) =>
  PageUser.open(t, browser, await servePage(t), { story: true, ...options });
const region = (user, name) => user.page.getByRole("region", { name, exact: true });
const hasFocus = (locator) => locator.and(locator.page().locator(":focus")).waitFor();

/** The panel is to the left of the stage or below it, and nothing is to the right. */
async function assertOneColumn({ page }) {
  const panel = await page.locator(".column-panel").boundingBox();
  const stage = await page.locator(".stage").boundingBox();
  const boxes = JSON.stringify({ panel, stage });
  assert.equal(panel.x, 0);
  assert.equal(Math.round(stage.x + stage.width), page.viewportSize().width);
  assert.ok(panel.width <= stage.x + 1 || stage.y + stage.height <= panel.y + 1, boxes);
  assert.ok(stage.height > 120 && panel.height > 150, boxes);
}

slowTest("Details puts the tool away, so that a click selects a node", async (t) => {
  const user = await open(t, { scene: "sandbox" });
  await user.press("Crash");
  await user.chooseView("Details");
  await user.page.locator(".node-button[data-node=n5]").click();
  await user.page.locator(".inspector .field-table").first().waitFor();
  assert.equal(await user.button("You crashed n5.").count(), 0);
});

for (const [width, height] of [[1280, 800], ...atNight([320, 568], [800, 700], [667, 375])]) {
  test(`keys lead to Details and Settings, and back: ${width} pixels`, async (t) => {
    const user = await open(t, { scene: "first-leader", viewport: { width, height } });
    const heading = (name) => user.page.getByRole("heading", { name, exact: true });
    await user.button("Details").press("Enter");
    await hasFocus(heading("Details"));
    await region(user, "Events").waitFor();
    await assertOneColumn(user);
    await user.page.keyboard.press("Tab");
    await user.page.keyboard.press("Enter");
    await hasFocus(heading("Settings"));
    await user.page.getByRole("group", { name: "Protocol" }).waitFor();
    await assertOneColumn(user);
    await user.button("Back from Settings").press("Enter");
    await hasFocus(heading("Details"));
    await user.page.keyboard.press("Escape");
    await hasFocus(user.button("Details"));
    assert.equal(await region(user, "Details").count(), 0);
    assert.deepEqual(user.pageErrors, []);
  });
}

test("a playground keeps its picture and its explanation beside the settings", async (t) => {
  const user = await open(t, { scene: "sandbox" });
  const scene = await user.page.locator(".scene").boundingBox();
  await user.press("All settings");
  await user.page.getByRole("group", { name: "Protocol" }).waitFor();
  assert.deepEqual(await user.page.locator(".scene").boundingBox(), scene);
  assert.ok(await user.page.locator(".going-on").isVisible());
  await user.press("Back from Settings");
  await hasFocus(user.button("All settings"));
  assert.deepEqual(user.pageErrors, []);
});

test("View leaves out a lower view if a picture shows the same", async (t) => {
  const user = await open(t, { scene: "sandbox" });
  const listed = () => user.page.locator(".lower-views button").allTextContents();
  assert.deepEqual(await listed(), ["Chart"]);
  await user.visit(user.page.url().replace(/#.*/, `#${scenarioFragment("none", "canbus")}`));
  await user.heading(/CAN/).waitFor();
  assert.deepEqual(await listed(),
    ["Space-time diagram", "Table of all nodes", "Clients", "Chart"]);
  for (const name of ["Space-time diagram", "Clients", "Chart"]) {
    await user.chooseView(name);
    await region(user, name).waitFor();
    assert.equal(await user.page.locator(".lower-view").count(), 1);
  }
  assert.deepEqual(user.pageErrors, []);
});

const REGIONS = {
  inspector: "Nothing selected", properties: "Properties", events: "Events", captions: "Story",
};
for (const [panels, width] of [["events,captions", 1280], ["inspector,properties", 390],
  ...atNight(["inspector,captions", 800], ["properties", 1280], ["none", 1280])]) {
  test(`panels=${panels} shows what it names: ${width} pixels`, async (t) => {
    const query = `embed=1&autoplay=0&panels=${panels}`;
    const user = await open(t, { scene: "first-leader", query, viewport: { width, height: 700 } });
    if (width < 700) await user.press("Details");
    for (const [option, name] of Object.entries(REGIONS)) {
      assert.equal(await region(user, name).isVisible(), panels.includes(option), option);
    }
    if (panels !== "none") await assertOneColumn(user);
    assert.deepEqual(user.pageErrors, []);
  });
}

slowTest("a scenario's view opens below the picture, although View does not list it", async (t) => {
  const user = await open(t, { scene: "sandbox" });
  const steps = [{ at_us: 1_000, text: "Five servers start." }];
  const story = { format: 1, protocol: "raft", version: 3, seed: 1, steps };
  for (const [view, name] of [["logs", "Logs"], ["space-time", "Space-time diagram"]]) {
    await user.dropFile(JSON.stringify({ ...story, view }));
    await region(user, name).waitFor();
  }
  await user.chooseView("Details");
  await region(user, "Events").waitFor();
  assert.deepEqual([await axeViolations(user.page), user.pageErrors], [[], []]);
});

test("the panels that an address names outlive Escape and the story", async (t) => {
  const query = "autoplay=0&panels=library,events,captions";
  const user = await open(t, { scene: "first-leader", query });
  await user.chooseView("Details");
  await user.page.keyboard.press("Escape");
  await user.waitForRedraw();
  assert.ok(await region(user, "Events").isVisible());
  await user.chooseView("Details");
  await user.visit(user.page.url().replace(/#.*/, `#${scenarioFragment("leader-cut-off")}`));
  await user.heading(/cut off/).waitFor();
  assert.ok(await region(user, "Events").isVisible());
});

for (const [edit, width] of [[0, 800], [1, 480]]) {
  slowTest(`a frame with panels shows the way to lower views: edit=${edit}`, async (t) => {
    const query = `embed=1&autoplay=0&panels=events&edit=${edit}`;
    const user = await open(t, { scene: "first-leader", query, viewport: { width, height: 420 } });
    const menu = user.page.locator(".view-menu");
    assert.ok(await menu.evaluate((it) => it.checkVisibility({ checkOpacity: true })));
    // Up to 440 pixels there is no space below the picture.
    await user.page.setViewportSize({ width, height: 460 });
    await user.chooseView("Chart");
    await region(user, "Chart").waitFor();
  });
}
