// The reader damages the state of a node from its menu.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, servePage } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

test("damage is checked, told in the journal, named by a violation, and undone", async (t) => {
  const options = { scene: "sandbox", story: true, query: "t=300" };
  const user = await PageUser.open(t, browser, await servePage(t), options);
  const dialog = user.page.getByRole("dialog", { name: "Damage the state of n2" });
  const value = dialog.getByLabel("New value");
  await user.node("n2").press("Enter");
  for (const name of ["More", "Damage state…"]) await user.button(name).press("Enter");
  await value.fill("7");
  await dialog.getByText("Enter a whole number from 0 to 1.").waitFor();
  assert.ok(await user.button("Damage").isDisabled());
  assert.deepEqual(await axeViolations(user.page), []);
  await value.fill("0");
  await value.press("Enter");
  await user.button("You damaged n2: “last log index” is set to 0.").waitFor();
  assert.equal(await user.page.locator(":focus").getAttribute("data-node"), "n2");

  await user.actOnNode("n2", "Damage state…");
  await dialog.getByLabel("What to change").selectOption("voted for");
  assert.equal(await value.inputValue(), "n1");
  await value.selectOption({ label: "n3" });
  await user.press("Damage");
  const violation = user.page.locator(".explanation").getByText(/violated after n2 was damaged/);
  await violation.waitFor();
  await user.press("Undo");
  await violation.waitFor({ state: "detached" });
  assert.deepEqual(user.pageErrors, []);
});
