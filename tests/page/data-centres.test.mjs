// The cards of data centres and links, by pointer and by keys.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

/** Opens Raft's playground, paused after its election. */
async function open(t) {
  const options = { fragment: scenarioFragment("sandbox", "raft"), story: true, query: "t=300" };
  const user = await PageUser.open(t, browser, await servePage(t), options);
  const { page } = user;
  const enter = async (text) => {
    await page.keyboard.type(text);
    await page.keyboard.press("Enter");
  };
  return { user, page, enter, drawn: (text) => page.locator(".picture").getByText(text) };
}

test("two data centres are made, changed, merged, and chosen in Setup", async (t) => {
  const { user, page, enter, drawn } = await open(t);
  await user.actOnNode("n4", "Move to a new data centre");
  await user.actOnNode("n5", "Move to data centre 2");
  await user.waitUntilStill();
  await drawn("40 ms").click({ force: true });
  await page.getByRole("textbox", { name: "to data centre 1, one way" }).click();
  await enter("80");
  await drawn("80 ms").waitFor();
  const centre = page.getByRole("button", { name: "Data centre 2: n4" });
  for (const action of ["Cut off", "Reconnect", "Crash all", "Restart all", "Merge centres"]) {
    await centre.press("Enter");
    await user.act(action);
  }
  await centre.waitFor({ state: "detached" });
  await user.press("Undo");
  await drawn("80 ms").waitFor();
  await page.getByRole("button", { name: "You crashed data centre 2." }).waitFor();
  const choice = (await user.openTab("Setup")).getByRole("group", { name: "Data centres" });
  const chosen = (name) => choice.getByRole("button", { name, exact: true, pressed: true });
  await chosen("3 + 2").waitFor();
  await user.press("2 + 2 + 1");
  await drawn("data centre 3").waitFor();
  await user.press("Undo");
  await chosen("3 + 2").waitFor();
  await user.press("Custom");
  await user.act("Move to data centre 1");
  await chosen("Custom").waitFor();
  await user.press("One");
  await centre.waitFor({ state: "detached" });
  assert.doesNotMatch(await page.locator("body").ariaSnapshot(), /\bn[6-9]\b/);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a drag changes a node's data centre, and a card is near and legible", async (t) => {
  const { user, page } = await open(t);
  await user.actOnNode("n4", "Move to a new data centre");
  await user.waitUntilStill();
  await user.node("n5").dragTo(user.node("n4"));
  await page.getByRole("button", { name: "You moved n5 to data centre 2." }).waitFor();
  await user.waitUntilStill();
  await page.getByRole("button", { name: "Data centre 1: n1" }).press("Enter");
  const parts = [".card-form span", ".card-form button", ".actions", '[data-centre="1"]'];
  const [unit, apply, card, area] = await Promise.all(
    parts.map((part) => page.locator(part).boundingBox()),
  );
  assert.ok(unit.x + unit.width <= apply.x, "the unit is clear of the button");
  assert.ok(card.x < area.x + area.width + 150, "the card is near its data centre");
});

slowTest("keys reach a link, which refuses an impossible loss and takes another", async (t) => {
  const { user, page, enter } = await open(t);
  const [latency, loss] = ["latency", "loss"].map((name) => page.getByRole("textbox", { name }));
  const openLink = async () => {
    await user.node("n1").press("Enter");
    for (const name of ["More", "Link to n2…"]) {
      await page.locator(".actions").getByRole("button", { name }).press("Enter");
    }
    return [await latency.inputValue(), await loss.inputValue()];
  };
  assert.deepEqual(await openLink(), ["10–15", "0"]);
  await page.keyboard.type("33.5");
  await page.keyboard.press("Tab");
  await enter("200");
  await page.getByRole("alert").getByText("from 0 to 100").waitFor();
  assert.deepEqual(await axeViolations(page), []);
  await page.keyboard.press("Backspace");
  await enter("");
  assert.deepEqual(await openLink(), ["33.5", "20"]);
  await user.act("Reset latency and loss");
  assert.deepEqual(await openLink(), ["10–15", "0"]);
  await page.keyboard.press("Escape");
  await latency.waitFor({ state: "detached" });
  assert.deepEqual(user.pageErrors, []);
});

slowTest("a click on a link that carries a heartbeat offers to cut it", async (t) => {
  const { user, page, drawn } = await open(t);
  const [from, to] = await Promise.all(["n1", "n3"].map((node) => user.node(node).boundingBox()));
  await page.mouse.click((from.x + to.x + to.width) / 2, (from.y + to.y + to.height) / 2);
  await page.locator(".actions-row").getByRole("button", { name: "Cut the link" }).click();
  await drawn("link cut").waitFor();
});
