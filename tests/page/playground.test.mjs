// The playground: the reader's own run explains itself, and keeps a few controls in sight.

import assert from "node:assert/strict";
import { test } from "node:test";
import { axeViolations, servePage } from "./harness.mjs";
import { PageUser, scenarioFragment } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";

/** Opens Raft's playground, paused while n1 leads, unless the options say otherwise. */
async function open(t, options = {}) {
  const site = await servePage(t);
  const usual = { scene: "playground", story: true, query: "t=300" };
  const user = await PageUser.open(t, browser, site, { ...usual, ...options });
  const situation = user.page.getByRole("region", { name: "What is going on" });
  return { user, page: user.page, site, situation };
}

test("a crash is explained and ticks a goal, and no control moves meanwhile", async (t) => {
  const { user, page, situation } = await open(t);
  const slider = page.getByRole("slider", { name: "Servers" });
  const place = await slider.boundingBox();
  assert.ok(await page.getByRole("region", { name: "Latest event" }).isHidden());
  await situation.getByText("n1", { exact: true }).first().hover();
  await page.locator(".highlights .lit").waitFor({ state: "attached" });
  await user.actOnNode("n1", "Crash");
  assert.match(await situation.innerText(), /n1 crashes.*n1, the leader of term 1, is down/s);
  await page.getByText("Now send a request").waitFor();
  assert.equal(await page.title(), "Raft · Faultline");
  await page.locator(".going-on [aria-live]").getByText(/is down/).waitFor();
  const leader = await user.leader("n1");
  assert.match(await situation.innerText(), new RegExp(`${leader} has won the election`));
  await page.getByText("Any majority can elect a leader").waitFor();
  assert.deepEqual(await slider.boundingBox(), place);
  await situation.getByRole("link", { name: /^More about/ }).waitFor();
  await situation.getByRole("button", { name: "Why?" }).first().click();
  await page.getByRole("region", { name: "Why?" }).waitFor();
  await page.keyboard.press("Home");
  await user.waitForRedraw();
  assert.doesNotMatch(await situation.innerText(), /crashes|has won/);
  await user.press("Start again");
  await user.button("Pause").waitFor();
  assert.ok(await user.button("Undo").isDisabled());
  assert.ok(await page.getByText("1 of 3 done").isVisible());
  assert.deepEqual(user.pageErrors, []);
});

test("a slider keeps the focus and the playing state, and a button plays the run", async (t) => {
  const { user, page, situation } = await open(t);
  const slider = page.getByRole("slider", { name: "Servers" });
  await slider.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await user.node("n7").waitFor();
  assert.ok(await user.button("Play").isVisible());
  await user.press(/^Write x/);
  await situation.getByRole("listitem").getByText(/asks.*write x/).waitFor();
  await situation.locator("p").getByText(/x = \d/).waitFor();
  await slider.press("ArrowLeft");
  await user.node("n7").waitFor({ state: "detached" });
  assert.equal(await slider.inputValue(), "6");
  await page.getByText("“Servers” changed from 7 to 6").waitFor();
  await user.press("Pause");
  await page.getByRole("tab", { selected: true }).press("ArrowRight");
  await page.keyboard.press("Enter");
  assert.equal(await page.getByRole("tab").nth(1).getAttribute("aria-selected"), "true");
  await user.actOnNode("n2", "Request");
  await user.press("All settings and details");
  await user.press("Run");
  assert.match((await user.events()).at(-1), /n2 answers c\d+: .*leader/);
  await user.press("Can this break?");
  await page.getByRole("dialog", { name: "Can this break?" }).waitFor();
  assert.deepEqual(user.pageErrors, []);
});

test("quorums that need not overlap are accepted, with a caution", async (t) => {
  const { user, page } = await open(t, { fragment: scenarioFragment("none", "leaderless") });
  await user.press("All settings and details");
  const fields = page.getByRole("group", { name: "Protocol" }).getByRole("spinbutton");
  const enter = async (place, value) => {
    await fields.nth(place).fill(value);
    await page.keyboard.press("Tab");
    await user.waitUntilStill();
    return Promise.all([0, 1, 2].map((place) => fields.nth(place).inputValue()));
  };
  assert.deepEqual(await enter(0, "5"), ["5", "3", "3"]);
  assert.deepEqual(await enter(1, "2"), ["5", "2", "3"]);
  const caution = page.locator(".playground .caution");
  await page.locator(".setting .warning").getByText(await caution.innerText()).waitFor();
  assert.deepEqual(await enter(2, "7"), ["7", "2", "7"]);
  await page.getByText(/^To make this possible, .* is now 7/).waitFor();
  assert.ok(await caution.isHidden());
  assert.deepEqual(user.pageErrors, []);
});

test("an intervention in a story opens the playground, but a task stays in sight", async (t) => {
  const { user, page, site, situation } = await open(t, { fragment: "", query: "autoplay=0" });
  const stage = await page.locator(".stage").boundingBox();
  await user.actOnNode("n1", "Crash");
  await situation.getByText(/crashes/).waitFor();
  assert.deepEqual(await page.locator(".stage").boundingBox(), stage);
  await page.getByRole("slider", { name: "Servers" }).press("ArrowRight");
  await user.actOnNode("n2", "Crash");
  await page.getByRole("slider", { name: "Servers" }).press("ArrowRight");
  await user.press("Back to the story");
  await user.button("Continue").waitFor();
  assert.equal(await situation.count(), 0);
  await page.goto(`${site}?autoplay=0#p=raft&scene=first-leader&t=439800`);
  await page.getByText("Your turn.").waitFor();
  await user.actOnNode("n1", "Crash");
  await situation.getByText(/lost contact with n1/).waitFor();
  assert.ok(await user.button("Run and watch").isVisible());
  assert.deepEqual([await axeViolations(page), user.pageErrors], [[], []]);
});

test("the first screen, the library, Find and a concept lead to a playground", async (t) => {
  const { user, page, site, situation } =
    await open(t, { fragment: "", query: "", reducedMotion: "reduce" });
  await user.press("Open the playground");
  await situation.waitFor();
  assert.ok(await user.button("Play").isVisible(), "with reduced motion it waits");
  await user.press(/^Find/);
  await page.getByRole("dialog").getByRole("combobox").fill("echo playground");
  await page.getByRole("option", { name: /Playground/ }).first().click();
  await page.waitForURL(/p=echo&scene=playground/);
  await page.goto(`${site}?#c=raft`);
  await page.locator(".concept-text").getByRole("button", { name: "Open the playground" }).click();
  await page.waitForURL(/p=raft&scene=playground/);
  await user.actOnNode("n1", "Crash");
  await user.press("Stories");
  await user.press(/^Open the playground/);
  await situation.getByText(/crashes/).waitFor({ state: "detached" });
  assert.deepEqual(user.pageErrors, []);
});

test("the sentences, the picture and the buttons are in sight at every size", async (t) => {
  const { user, page, situation } = await open(t, { colorScheme: "dark" });
  for (const [width, height] of [[1280, 800], [760, 600], [844, 390], [390, 844], [320, 568]]) {
    await page.setViewportSize({ width, height });
    const parts = [[situation, 90], [page.locator(".stage"), 200], [user.button(/^Read x/), 24]];
    for (const [part, least] of parts) {
      const box = await part.boundingBox();
      const fits = box.x + box.width <= width && box.y + box.height <= height;
      assert.ok(fits && box.height >= least, `${width}: ${JSON.stringify(box)}`);
    }
    if ([1280, 320].includes(width)) assert.deepEqual(await axeViolations(page), []);
  }
});

test("a frame has the playground only as far as its options allow", async (t) => {
  const { user, page, site, situation } = await open(t, { query: "embed=1&t=300", scene: "none" });
  await page.getByRole("slider", { name: "Servers" }).press("ArrowRight");
  await user.node("n6").waitFor();
  await user.press("Start again");
  await user.node("n6").waitFor({ state: "detached" });
  assert.match(await page.title(), /Your own run/);
  for (const [query, explains] of [["controls=play", false], ["edit=0&panels=playground", true]]) {
    await user.visit(`${site}?embed=1&t=300&${query}#${scenarioFragment("none")}`);
    assert.equal(await situation.isVisible(), explains, query);
    assert.equal(await user.button(/^(Write x|Start again|Can this break)/).count(), 0, query);
  }
  assert.deepEqual(user.pageErrors, []);
});

test("a shared run shows its goal as reached, but stores no progress", async (t) => {
  const stored = (page) => page.evaluate(() => localStorage.getItem("faultline-progress"));
  const sender = await open(t);
  await sender.user.actOnNode("n1", "Crash");
  await sender.user.leader("n1");
  const fragment = new URL(await sender.user.link({ atThisMoment: true })).hash.slice(1);
  assert.notEqual(await stored(sender.page), null);
  const { page } = await open(t, { fragment, query: "autoplay=0" });
  await page.getByText("1 of 3 done").waitFor();
  assert.equal(await stored(page), null);
});
