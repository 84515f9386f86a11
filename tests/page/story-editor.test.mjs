// Writing a story about a run, reading it, and sharing it.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { atNight, axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

for (const [width, height] of [[1280, 800], ...atNight([390, 844], [320, 568])]) {
  test(`a teacher writes a story with a question and shares it: ${width} pixels`, async (t) => {
    const site = await servePage(t);
    const fragment = `${scenarioFragment("leader-cut-off")}&t=330000`;
    const [query, viewport] = ["autoplay=0&speed=1&until=650", { width, height }];
    const user = await PageUser.open(t, browser, site, { fragment, query, viewport });
    const { page } = user;
    const editor = page.getByRole("region", { name: "Story", exact: true });
    const open = async () => {
      const button = page.getByRole("button", { name: "Story", exact: true });
      // On narrow windows the settings lead there.
      if (!await button.isVisible()) await user.press("Settings");
      await button.click();
      await editor.waitFor();
    };
    await open();
    // The story of the library is there to be changed; this one begins anew.
    while (await editor.getByRole("button", { name: "Remove", exact: true }).count()) {
      await editor.getByRole("button", { name: "Remove", exact: true }).first().click();
    }
    await editor.getByLabel("Title").fill("Who leads now?");
    await editor.getByRole("button", { name: "Add a step at this moment" }).click();
    await editor.getByRole("button", { name: "Read the story" }).click();
    await editor.getByRole("alert").getByText("A text of step 1 is still empty.").waitFor();
    await editor.getByLabel("What there is to say").fill("The network splits.");
    await editor.getByRole("button", { name: "Ask a question" }).click();
    await editor.getByLabel("Question", { exact: true }).fill("Is there another leader soon?");
    await editor.getByLabel("Why it is so").fill("Three servers are a majority.");
    assert.deepEqual(await axeViolations(page), []);

    // The run decides: n4 leads after 0.6 seconds.
    await page.keyboard.press("Escape");
    await user.press("Play");
    await user.waitUntilStill();
    assert.equal(await user.seconds(), 0.65);
    await open();
    const condition = editor.getByLabel("is right if").first();
    await condition.focus();
    const leads = "n4: role leader";
    await condition.locator("option", { hasText: leads }).waitFor({ state: "attached" });
    await condition.selectOption({ label: leads });
    await editor.getByRole("button", { name: "Share it" }).click();
    const link = await page.getByRole("textbox", { name: "Link" }).inputValue();

    const reader = await PageUser.open(t, browser, site, {
      fragment: new URL(link).hash.slice(1), query: "speed=1", story: true, viewport,
    });
    await reader.page.locator(".story").getByText("Is there another leader soon?").waitFor();
    await reader.press("Yes");
    await reader.page.locator(".story").getByText("Three servers are a majority.").waitFor();
    await reader.page.locator(".verdict").getByText(/^Right: “Yes”/).waitFor();
    assert.deepEqual([...user.pageErrors, ...reader.pageErrors], []);
  });
}

slowTest("a story that is being written survives a reload", async (t) => {
  const site = await servePage(t);
  const fragment = `${scenarioFragment("first-leader")}&t=200000`;
  const user = await PageUser.open(t, browser, site, { fragment });
  const editor = user.page.getByRole("region", { name: "Story", exact: true });
  await user.press("Story");
  await editor.getByLabel("Title").fill("My lecture");
  await user.press("Run");
  await user.press("Story");
  assert.equal(await editor.getByLabel("Title").inputValue(), "My lecture");
  await user.page.reload();
  await user.press("Story");
  assert.equal(await editor.getByLabel("Title").inputValue(), "My lecture");

  // The button at the top shares it too, without reading it first.
  await editor.getByLabel("What there is to say").first().fill("Welcome to my lecture.");
  await user.press("Share");
  const link = await user.page.getByRole("textbox", { name: "Link" }).inputValue();
  const reader = await PageUser.open(t, browser, site, {
    fragment: new URL(link).hash.slice(1), query: "", story: true,
  });
  await reader.page.locator(".story").getByText("Welcome to my lecture.").waitFor();
  assert.deepEqual(user.pageErrors, []);
});

test("a changed setting says what it does to interventions and to the story", async (t) => {
  const site = await servePage(t);
  const fragment = `${scenarioFragment("first-leader")}&t=300000`;
  const user = await PageUser.open(t, browser, site, { fragment });
  const editor = user.page.getByRole("region", { name: "Story", exact: true });
  await user.press("Story");
  await editor.getByLabel("Title").fill("Five servers");
  const doubt = user.page.getByText("You have changed the settings since you wrote these steps.");
  await user.press("Crash");
  await user.page.getByRole("button", { name: /^n5,/ }).click();
  await user.press("Settings");
  const settings = user.page.getByRole("region", { name: "Settings" });
  // What was done in the diagram is in the list at once.
  await settings.getByRole("spinbutton", { name: /^n5 crashes/ }).waitFor();
  const servers = settings.getByRole("spinbutton", { name: "servers", exact: true });
  assert.equal(await doubt.count(), 0);
  await servers.fill("3");
  await servers.press("Enter");
  await settings.getByText(/interventions? ha.* been removed/).waitFor();
  await doubt.waitFor();
  await user.press("Share");
  await user.page.getByRole("dialog").getByText("You have changed the settings").waitFor();
  assert.deepEqual(user.pageErrors, []);
});

for (const [width, height, hasTouch] of [...atNight([1280, 800, false]), [390, 844, true]]) {
  test(`a teacher points at the picture, names a node and sets a task: ${width}`, async (t) => {
    const site = await servePage(t);
    const options = { story: true, viewport: { width, height }, hasTouch };
    const user = await PageUser.open(t, browser, site, options);
    const { page } = user;
    const editor = page.getByRole("region", { name: "Story", exact: true });
    const picture = page.locator(".scene > .picture");
    await user.press("Create");
    await user.press(/^Write your own story/);
    await editor.waitFor();
    const leader = await user.leader();
    await editor.getByText("Name and place the nodes").click();
    await editor.getByLabel(`Name of ${leader}`).fill("c1");
    await editor.getByText("Choose another name.").waitFor();
    await editor.getByLabel(`Name of ${leader}`).fill("Oslo");
    await user.press("Add a step at this moment");
    await page.keyboard.type("Oslo has won the election.");

    await user.press("Point at something");
    await user.waitForRedraw();
    const box = await picture.locator(".layer-nodes").getByText(/leader/).first().boundingBox();
    const centre = [box.x + box.width / 2, box.y + box.height / 2];
    await (hasTouch ? page.touchscreen.tap(...centre) : page.mouse.click(...centre));
    await editor.getByText(/^Points at “.*leader.*” on Oslo/).waitFor();
    await page.keyboard.type("Elected");
    await picture.getByText("Elected", { exact: true }).waitFor();

    // A second target, without a pointer.
    for (const key of ["Tab", "Enter", "Tab"]) await page.keyboard.press(key);
    await page.locator("select:focus").selectOption({ label: "all messages from Oslo" });
    for (const key of ["Tab", "Enter", "Enter"]) await page.keyboard.press(key);
    await user.press("Set a task");
    await page.keyboard.type("Make a client wait.");
    await editor.getByLabel(/^Hint/).fill("Cut Oslo off.");
    await editor.getByText("Limit what the reader may do").click();
    await editor.getByLabel("partition the network").check();
    await editor.getByLabel("View for this step").selectOption({ index: 2 });
    assert.deepEqual(await axeViolations(page), []);

    await user.press("Share it");
    const [file] = await Promise.all([page.waitForEvent("download"), user.press("Save as a file")]);
    const { names, steps: [step] } = JSON.parse(await readFile(await file.path(), "utf8"));
    assert.deepEqual(names, { [leader]: "Oslo" });
    assert.match(step.point.on.join(" "), new RegExp(`^${leader}#\\S+ ${leader}>\\*$`));
    assert.deepEqual([step.point.words, step.exercise.using], ["Elected", ["cut"]]);
    assert.ok(step.focus && step.exercise.hint);
    assert.deepEqual(user.pageErrors, []);
  });
}

test("an author who goes back is told what the story has lost, and gets it back", async (t) => {
  const fragment = `${scenarioFragment("sandbox")}&t=300000`;
  const user = await PageUser.open(t, browser, await servePage(t), { fragment });
  const { page } = user;
  const editor = page.getByRole("region", { name: "Story", exact: true });
  const dialog = page.getByRole("dialog");
  const deliver = (node) => page.getByRole("group", { name: `Inbox of ${node}` })
    .getByRole("button", { name: /^Deliver/, disabled: false }).last().click();
  const write = () => user.actOnNode("n1", "Request");
  await user.press("Story");
  await user.press("Step by step");
  for (const move of [write, () => deliver("n2"), () => deliver("n3")]) {
    await move();
    await user.press("Add a step at this moment");
    await page.keyboard.type("A move.");
  }
  await editor.getByRole("button", { name: "Go there" }).first().click();
  await write();
  const lacks = /lacks 2 interventions.*From step 2 on/;
  await editor.getByText(lacks).waitFor();
  await user.press("Read the story");
  await editor.getByRole("alert").getByText("First decide").waitFor();
  await user.press("Share it");
  await dialog.getByText(lacks).waitFor();
  await user.closeDialog();
  await user.press("Put them back");
  await editor.getByText(lacks).waitFor({ state: "detached" });
  await user.actOnNode("n3", "Crash");
  const idle = /One intervention has no effect.*n3/;
  await editor.getByText(idle).waitFor();
  await user.press("Share it");
  await dialog.getByText(idle).waitFor();
  const [file] = await Promise.all([page.waitForEvent("download"), user.press("Save as a file")]);
  const { inputs } = JSON.parse(await readFile(await file.path(), "utf8"));
  assert.deepEqual(inputs.slice(-5).map((input) => input.do),
    ["request", "request", "deliver", "crash", "deliver"]);
  assert.deepEqual(user.pageErrors, []);
});

slowTest("the form for a request follows the name of its node", async (t) => {
  const fragment = scenarioFragment("sandbox", "paxos");
  const user = await PageUser.open(t, browser, await servePage(t), { fragment });
  await user.nodeButtons().first().click();
  await user.press("Story");
  await user.page.getByText("Name and place the nodes").click();
  await user.page.getByLabel("Name of n1").fill("Oslo");
  await user.press("Run");
  assert.match(await user.page.locator(".request-form").textContent(), /to Oslo.*asks Oslo/);
});
