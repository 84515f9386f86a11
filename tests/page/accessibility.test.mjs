// Accessibility: axe finds no violations on any screen size, and the structure matches a golden.

import assert from "node:assert/strict";
import { readFile, readdir, writeFile } from "node:fs/promises";
import { test } from "node:test";
import { NIGHTLY, atNight, axeViolations, servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { controlClock } from "./timing.mjs";

const WIDE = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 844 };
const SMALL = { width: 320, height: 568 };

async function open(t, options) {
  const site = await servePage(t);
  const { theme = "light", embed = "0", panels = "", ...more } = options;
  const query = `autoplay=0&theme=${theme}&embed=${embed}${panels}`;
  return PageUser.open(t, browser, site, { scene: "first-leader", query, ...more });
}

for (const theme of ["light", "dark", ...atNight("contrast")]) {
  const [usual, other] = theme === "dark" ? [SMALL, WIDE] : [WIDE, SMALL];
  for (const viewport of [usual, ...atNight(PHONE, other)]) {
    test(`axe finds no violations: ${theme}, ${viewport.width} pixels wide`, async (t) => {
      const user = await open(t, { theme, viewport });
      await user.actOnNode(await user.leader(), "Crash");
      const wide = await user.page.evaluate(() => document.documentElement.scrollWidth);
      assert.ok(wide <= viewport.width, `the page is ${wide} pixels wide`);
      assert.deepEqual(user.pageErrors, []);
      assert.deepEqual(await axeViolations(user.page), []);
    });
  }
}

const DIALOGS = [["?", "Help"], ["Control+k", "Find"], [null, "Share this run"]];
for (const [key, title] of DIALOGS) {
  test(`axe finds no violations in the dialog "${title}", and Escape closes it`, async (t) => {
    const user = await open(t, {});
    if (key) await user.page.keyboard.press(key);
    else await user.press("Share");
    await user.scope.getByRole("dialog", { name: title }).waitFor();
    assert.deepEqual(await axeViolations(user.page), []);
    await user.page.keyboard.press("Escape");
    await user.scope.getByRole("dialog").waitFor({ state: "detached" });
  });
}

for (const viewport of [WIDE, ...atNight(PHONE)]) {
  test(`axe finds no violations in dialogs, panels and messages: ${viewport.width} pixels wide`,
    async (t) => {
      const user = await open(t, { viewport });
      const check = async (what) => assert.deepEqual(await axeViolations(user.page), [], what);
      const leader = await user.leader();
      await user.press("Partition");
      await user.press("Choose the sides in a list");
      await user.scope.getByRole("dialog").waitFor();
      await check("the partition dialog");
      await user.page.keyboard.press("Escape");
      await user.page.keyboard.press("Escape");
      await user.partition([leader]);
      await check("a partition");
      await user.page.keyboard.press("w");
      await user.scope.getByRole("region", { name: "Why?" }).waitFor();
      await check("the answer to Why?");
      await user.dropFile("{");
      await user.scope.getByRole("alert").getByText("cannot be opened").waitFor();
      await check("an error message");
      await user.scope.getByRole("alert").getByRole("button", { name: "Close" }).click();
      await user.page.keyboard.press("Escape");
      for (const panel of ["Setup", "Guarantees", "Events"]) {
        await user.openTab(panel);
        await check(`the panel "${panel}"`);
      }
      assert.deepEqual(user.pageErrors, []);
    });
}

slowTest("all buttons on a phone are large enough for a finger", async (t) => {
  const user = await open(t, { viewport: SMALL, hasTouch: true });
  await user.node(await user.leader()).tap();
  await user.page.locator(".actions").getByRole("button", { name: "More" }).tap();
  const sizes = (buttons) => buttons.map((button) => {
    const { width, height } = button.getBoundingClientRect();
    return [button.getAttribute("aria-label") ?? button.textContent, width, height];
  });
  for (const [role, name] of [["region", /^Tools$/], ["group", /^n\d · /]]) {
    const buttons = user.scope.getByRole(role, { name }).getByRole("button");
    const found = await buttons.evaluateAll(sizes);
    assert.ok(found.length > 1);
    assert.deepEqual(found.filter(([, ...size]) => Math.min(...size) < 44), [], String(name));
  }
  const small = await user.page.getByRole("button").evaluateAll((buttons) =>
    buttons
      .map((button) => [button.getBoundingClientRect(), button])
      .filter(([{ width, height }]) => width > 0 && (width < 24 || height < 24))
      .map(([{ width, height }, button]) =>
        `${button.getAttribute("aria-label") ?? button.textContent}: ${width}x${height}`));
  assert.deepEqual(small, []);
});

/** Compares with a golden file. `FAULTLINE_UPDATE=1` writes the file; check the difference. */
async function assertGolden(t, name, actual) {
  const path = new URL(`goldens/${name}.yml`, import.meta.url);
  if (process.env.FAULTLINE_UPDATE) await writeFile(path, `${actual}\n`);
  const expected = await readFile(path, "utf8").catch(() => "");
  if (`${actual}\n` !== expected) t.diagnostic("FAULTLINE_UPDATE=1 writes the golden file");
  assert.equal(`${actual}\n`, expected);
}

for (const [name, embed] of [["page", "0"], ["embed", "1"]]) {
  test(`the accessibility tree of the ${name} matches its golden file`, async (t) => {
    // The lab with all its panels, and an embed with none.
    const panels = embed === "1" ? "&panels=sentence" : "";
    const user = await open(t, { embed, panels, prepare: controlClock });
    await user.actOnNode(await user.leader(), "Crash");
    // There is at most one announcement per second.
    await user.page.clock.fastForward(1_000);
    const tree = await user.page.locator("body").ariaSnapshot();
    await assertGolden(t, name, tree.replace(/( heading| button) "(\D+) \d+"/g, '$1 "$2 N"'));
  });
}

test("every button of a playground is named by the words that it shows", async (t) => {
  const user = await PageUser.open(t, browser, await servePage(t), { story: true });
  const folder = new URL("../../crates/protocols/src/", import.meta.url);
  const starts = (await readdir(folder, { recursive: true }))
    .map((path) => /^(\w+)\/presentation\/(playground|sandbox)\.toml$/.exec(path)).filter(Boolean)
    .map(([, protocol, scene]) => `p=${protocol}&scene=${scene}`);
  const gossip = starts.filter((start) => start.startsWith("p=rumour"));
  assert.equal(gossip.length, 2);
  for (const start of NIGHTLY ? starts : gossip) {
    await user.page.goto(`${user.page.url().split("#")[0]}#${start}`);
    await user.page.waitForURL(new RegExp(`${start}&t=`));
    await user.page.locator(".explanation [data-sentence]").first().waitFor({ state: "attached" });
    const options = { runOnly: ["label-content-name-mismatch"] };
    assert.deepEqual(await axeViolations(user.page, options), [], start);
  }
});
