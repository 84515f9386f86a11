// A story that is being written is never lost.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { axeViolations, servePage, slowTest } from "./harness.mjs";
import { LAB_PANELS, PageUser, openStory, scenarioFragment } from "./page-object.mjs";
import { browser, ownBrowser } from "./shared-browser.mjs";

const FRAGMENT = `${scenarioFragment("first-leader")}&t=200000`;
const editor = (user) => user.page.getByRole("region", { name: "Story", exact: true });
const title = (user) => editor(user).getByLabel("Title");
const drafts = (user) => user.page.getByRole("region", { name: "Your drafts" });

async function draftTitles(user) {
  await drafts(user).waitFor();
  return drafts(user).locator("b").allInnerTexts();
}

async function open(t, prepare, within = browser) {
  const site = await servePage(t);
  return { site, user: await PageUser.open(t, within, site, { fragment: FRAGMENT, prepare }) };
}

/** Another tab of the same browser. */
async function openTab(user, site, fragment) {
  const page = await user.page.context().newPage();
  page.on("pageerror", (error) => user.pageErrors.push(String(error)));
  await page.goto(`${site}?autoplay=0${LAB_PANELS}#${fragment}`);
  return new PageUser(page, page, user.pageErrors);
}

async function reopen(user, name) {
  await user.press("Create");
  await drafts(user).getByRole("button", { name: new RegExp(`^${name}`) }).click();
  await editor(user).waitFor();
}

async function download(user, name) {
  const [file] = await Promise.all([user.page.waitForEvent("download"), user.press(name)]);
  return readFile(await file.path(), "utf8");
}

test("the file, the link and the frame have a story that is not finished", async (t) => {
  const { site, user } = await open(t);
  await user.press("Story");
  await title(user).fill("My lecture");
  await user.press("Add a step at this moment");
  await user.page.keyboard.type("n4 leads.");
  await user.press("Add a step at this moment");
  await editor(user).getByRole("listitem").nth(2).getByText("Ask a question").click();
  await user.page.keyboard.type("For how long?");
  await user.press("Share");
  const dialog = user.page.getByRole("dialog");
  await dialog.getByText("Your story is not finished.").waitFor();
  const saved = JSON.parse(await download(user, "Save as a file"));
  assert.equal(saved.title, "My lecture");
  assert.equal(saved.steps[2].text, "n4 leads. For how long? Yes / No");
  const link = await dialog.getByRole("textbox", { name: /^Link/ }).inputValue();
  const fragment = link.split("#")[1];
  await user.press("Embed");
  assert.ok((await dialog.getByRole("textbox", { name: /^HTML/ }).inputValue()).includes(fragment));
  const reader = await PageUser.open(t, browser, site, { fragment });
  await reader.press("Share");
  assert.deepEqual(JSON.parse(await download(reader, "Save as a file")).steps, saved.steps);
  assert.deepEqual([...user.pageErrors, ...reader.pageErrors], []);
});

test("saving a story about one branch loses no other", async (t) => {
  const { user } = await open(t);
  await user.press("One step back");
  await user.actOnNode("n2", "Crash");
  await user.press("Story");
  await title(user).fill("A crash");
  await user.press("Share");
  await user.page.getByRole("dialog").getByText("a second file with all branches").waitFor();
  const isWhole = (file) => file.suggestedFilename().endsWith(".branches.faultline.json");
  const whole = user.page.waitForEvent("download", isWhole);
  assert.equal(JSON.parse(await download(user, "Save as a file")).title, "A crash");
  assert.equal(JSON.parse(await readFile(await (await whole).path(), "utf8")).branches.length, 1);
});

slowTest("a draft outlives its tab with its run, and two tabs keep both versions", async (t) => {
  const { site, user } = await open(t, undefined, await ownBrowser(t));
  await user.press("Story");
  await title(user).fill("A crash");
  await user.actOnNode("n2", "Crash");
  await openStory(user.page, "Raft", "Two candidates at once");
  await user.heading(/Two candidates/).waitFor();
  await user.press("Story");
  await title(user).fill("A tie");
  const second = await openTab(user, site, scenarioFragment("ten-thousand", "rumour"));
  await reopen(second, "A tie");
  await title(second).fill("A tie, second tab");
  await title(user).fill("A tie, first tab");
  await editor(user).getByText("Both versions are kept").waitFor();
  await user.page.close();

  await second.press("Create");
  assert.deepEqual(await draftTitles(second), ["A tie, first tab", "A tie, second tab", "A crash"]);
  await second.press("Delete: A tie, first tab");
  await second.page.setViewportSize({ width: 320, height: 568 });
  assert.deepEqual(await axeViolations(second.page), []);
  await second.press("Delete for good: A tie, first tab");
  assert.deepEqual(await draftTitles(second), ["A tie, second tab", "A crash"]);
  await second.closeDialog();
  await reopen(second, "A crash");
  assert.equal(await title(second).inputValue(), "A crash");
  assert.equal(await second.page.locator(".node-button[aria-label^='n2, crashed']").count(), 1);
  assert.deepEqual(user.pageErrors, []);
});

test("the draft of release 0.1 opens, and a damaged one is listed and left alone", async (t) => {
  const earlier = { protocol: "raft", run: "The first leader", title: "Old", summary: "",
    steps: [{ at_us: 156_000, text: "From last term." }], settings: "" };
  const { user } = await open(t, (page) => page.addInitScript((draft) => {
    sessionStorage.setItem("faultline-story-draft", draft);
    sessionStorage.setItem("faultline-open-draft", "1");
    localStorage.setItem("faultline-draft-1", '{"format":1,"draft":{"title":"Cut o');
  }, JSON.stringify(earlier)));
  await user.press("Story");
  assert.equal(await editor(user).getByLabel("What there is").inputValue(), "From last term.");
  await title(user).fill("Old and new");
  await user.press("Create");
  assert.deepEqual(await draftTitles(user), ["Old and new", "A draft that cannot be read"]);
  assert.match(await download(user, /^Save its text/), /"Cut o$/);
  assert.deepEqual(user.pageErrors, []);
});

const STORAGES = {
  denied: () => {
    for (const name of ["localStorage", "sessionStorage"]) {
      Object.defineProperty(globalThis, name, { get() { throw new DOMException("denied"); } });
    }
  },
  full: () => {
    for (let size = 1 << 22; size >= 1; size >>= 1) {
      try { localStorage.setItem(size, "x".repeat(size)); } catch { /* A smaller one may fit. */ }
    }
  },
};
for (const [name, script] of Object.entries(STORAGES)) {
  test(`where storage is ${name} the page says so, and asks before it is left`, async (t) => {
    const { user } = await open(t, (page) => page.addInitScript(script));
    await user.press("Story");
    await title(user).fill("Nowhere");
    await editor(user).getByRole("alert").getByText(/^Not saved/).waitFor();
    await openStory(user.page, "Raft", "Two candidates at once");
    await user.heading(/Two candidates/).waitFor();
    await reopen(user, "Nowhere.*Not saved");
    await user.press("Keep it as a file or a link");
    assert.equal(JSON.parse(await download(user, "Save as a file")).title, "Nowhere");
    const asked = user.page.waitForEvent("dialog");
    await user.page.close({ runBeforeUnload: true });
    assert.equal((await asked).type(), "beforeunload");
    await (await asked).accept();
    assert.deepEqual(user.pageErrors, []);
  });
}
