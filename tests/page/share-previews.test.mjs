// Every screen has the same Share, and what it shows is what the user gets.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { DIST, axeViolations, openMonitoredPage, servePage, slowTest } from "./harness.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { openShare, previewedSvg, save, saveFile, savePicture } from "./sharing.mjs";
import { holdChunk } from "./timing.mjs";

const STORY = "p=raft&scene=leader-cut-off";
const FORMS = ["Link", "Embed", "Markdown", "Picture", "Strip", "Sequence diagram", "Film",
  "Handout", "Files"];

const open = async (t, fragment, options = {}) =>
  PageUser.open(t, browser, await servePage(t), { fragment, story: true, ...options });
const forms = (page) => page.getByRole("group", { name: "Share as" }).getByRole("button");
const textOf = (pane) => pane.locator("textarea").first().inputValue();

/** A playground in which a leader was elected long ago, and n2 has just been crashed. */
async function openOwnRun(t, options) {
  const user = await open(t, "p=raft&scene=sandbox&t=900000", options);
  await user.waitUntilStill();
  await user.actOnNode("n2", "Crash");
  return user;
}

test("a run without steps has every form, and each file is its preview", async (t) => {
  const { page, pageErrors } = await openOwnRun(t);
  for (const form of ["Picture", "Strip", "Sequence diagram"]) {
    const preview = await previewedSvg(await openShare(page, form));
    const file = await savePicture(page, "SVG", form);
    assert.equal(String(file.bytes), preview, form);
    const [shown, typeface] = preview.split("<style>");
    assert.match(typeface, /@font-face/, form);
    assert.match(file.name, /^raft-an-example-run\./, form);
    assert.match(shown, form === "Picture" ? /crashed/ : /\(a\)[^]*n2 crash/, form);
    if (form === "Picture") {
      const said = await page.locator(".explanation > p:not(.beside-journal)").textContent();
      const letters = (text) => text.replace(/<[^>]*>|&#?\w+;|\W/g, "");
      assert.ok(said && letters(shown).includes(letters(said)), said);
    }
    if (form === "Sequence diagram") assert.match(shown, /Vote/i, "it begins with the election");
  }
  assert.deepEqual(await forms(page).allInnerTexts(), FORMS);
  const film = await openShare(page, "Film");
  await film.locator("img[src*='n2 crashes.']").waitFor();

  const handout = await openShare(page, "Handout");
  const shown = await handout.locator(".handout").textContent();
  const saved = await save(handout, "Save as HTML");
  assert.match(saved.name, /^raft-an-example-run\./);
  const [, body] = String(saved.bytes).split("</style>");
  const inFile = await page.evaluate((html) =>
    new DOMParser().parseFromString(html, "text/html").body.textContent, body);
  assert.equal(inFile.trim(), shown.trim());
  assert.match(shown, /n2 crash/);

  const { bytes } = await saveFile(page, "Mermaid diagram");
  assert.equal(await page.locator(".share-preview pre").textContent(), String(bytes));

  await (await openShare(page)).getByLabel("Title").pressSequentially("My run");
  const picture = await savePicture(page, "SVG");
  assert.equal(picture.name, "my-run.svg");
  assert.match(String(picture.bytes), /<title>[^<]*My run/);
  assert.match(await textOf(await openShare(page, "Embed")), /title="[^"]*My run"/);
  assert.equal(JSON.parse((await saveFile(page)).bytes).title, "My run");
  assert.equal(await page.title(), "My run · Faultline");
  assert.deepEqual(pageErrors, []);
});

test("Markdown has the script of any run, which plays below it and can be edited", async (t) => {
  const { page, pageErrors } = await openOwnRun(t);
  const pane = await openShare(page, "Markdown");
  const block = await textOf(pane);
  assert.match(block, /^```faultline\n[^]*from raft\/sandbox\n[^]*crash n2\n[^]*```$/);
  const [, caption] = /^> (.+)/m.exec(block);
  await pane.frameLocator("iframe").locator(".figure-caption").getByText(caption).waitFor();
  await pane.getByRole("radio", { name: "GitHub" }).check();
  const { name, bytes } = await save(pane, "Save the picture");
  assert.equal(String(bytes), await previewedSvg(pane));
  assert.match(String(bytes), /@font-face/);
  assert.ok((await textOf(pane)).includes(`](${name})](http`));
  await pane.getByRole("button", { name: "Edit the captions" }).click();
  await page.locator(".cm-line", { hasText: "crash n2" }).waitFor();
  assert.equal(await textOf(await openShare(page, "Markdown")), block);
  assert.deepEqual(pageErrors, []);
});

test("the preview of an embed is its frame, which can be used and stores nothing", async (t) => {
  const { page, pageErrors } = await open(t, "tour=raft&chapter=2", { reducedMotion: "reduce" });
  const pane = await openShare(page, "Embed");
  const stored = () => page.evaluate(() => JSON.stringify(localStorage));
  const [before, frame] = [await stored(), pane.frameLocator("iframe")];
  const [, address] = /src="(.*?)"/.exec(await textOf(pane));
  const previewed = await pane.locator("iframe").getAttribute("src");
  assert.equal(previewed, address.replace("#", "&storage=0#"));
  await pane.getByText("This address works only on this computer.").waitFor();
  const caption = frame.locator("[aria-current=step]");
  const first = await caption.textContent();
  await frame.locator(".answer:enabled, .story-continue").first().click();
  await caption.filter({ hasNotText: first }).waitFor();
  assert.equal(await stored(), before);
  await page.keyboard.press("Escape");
  await pane.waitFor({ state: "detached" });
  assert.deepEqual(pageErrors, []);
});

test("a what-if in a tour is what its link opens", async (t) => {
  const user = await open(t, "tour=raft&chapter=4");
  await user.actOnNode("n2", "Crash");
  const pane = await openShare(user.page);
  assert.ok(await pane.getByRole("radio", { name: "Your what-if" }).isChecked());
  assert.deepEqual(await forms(user.page).allInnerTexts(),
    ["Link", "Set as homework", ...FORMS.slice(1)]);
  const reader = await open(t, (await textOf(pane)).split("#")[1]);
  await reader.waitUntilStill();
  assert.ok((await reader.nodesInRole("crashed")).includes("n2"));
  assert.deepEqual(await reader.exportedEvents(), await user.exportedEvents());
});

slowTest("the single file shows an embed too, and requests nothing for it", async (t) => {
  const file = pathToFileURL(join(DIST, "faultline.html")).href;
  const { page, pageErrors } = await openMonitoredPage(t, browser, [file]);
  await page.goto(`${file}#${STORY}`);
  const pane = await openShare(page, "Embed");
  await pane.frameLocator("iframe").locator(".figure-caption").waitFor();
  await pane.getByText("The link works only where that file is").waitFor();
  assert.deepEqual(pageErrors, []);
});

slowTest("a picture is copied as it is saved", async (t) => {
  const { page } = await open(t, STORY, { permissions: ["clipboard-read", "clipboard-write"] });
  const { bytes } = await savePicture(page, "PNG");
  await page.getByRole("button", { name: "Copy" }).click();
  await page.getByText("Copied", { exact: true }).waitFor();
  const size = await page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    const { width, height } = await createImageBitmap(await item.getType("image/png"));
    return [width, height];
  });
  assert.deepEqual(size, [bytes.readUInt32BE(16), bytes.readUInt32BE(20)]);
});

test("a PNG is reported before its fonts are checked, and a later report stays", async (t) => {
  const { page } = await open(t, STORY, { permissions: ["clipboard-read", "clipboard-write"] });
  const arrive = await holdChunk(page, "document_makers");
  await savePicture(page, "PNG");
  await page.getByText(/^Look for .* in your downloads/).waitFor();
  await page.getByRole("button", { name: "Copy" }).click();
  const copied = page.getByText("Copied", { exact: true });
  await copied.waitFor();
  await arrive();
  assert.ok(await copied.isVisible());
});

slowTest("on a small phone the arrow keys reach every form, and its buttons are in sight",
  async (t) => {
    const viewport = { width: 320, height: 640 };
    const { page, pageErrors } = await openOwnRun(t, { viewport, colorScheme: "dark" });
    await page.getByRole("button", { name: "Share" }).press("Enter");
    for (const name of FORMS) {
      const pane = page.getByRole("dialog").getByRole("group", { name, exact: true });
      await pane.waitFor();
      await pane.locator("[aria-busy=true]").waitFor({ state: "detached" });
      assert.equal(await page.locator(":focus").innerText(), name);
      const box = await pane.getByRole("button", { name: /^(Copy|Save)/ }).last().boundingBox();
      assert.ok(box.x + box.width <= viewport.width && box.y + box.height <= viewport.height, name);
      assert.ok(await pane.evaluate((it) => it.scrollWidth <= it.clientWidth), name);
      assert.deepEqual(await axeViolations(page, { iframes: false }), [], name);
      await page.keyboard.press("ArrowDown");
    }
    assert.deepEqual(pageErrors, []);
  });

test("a link to the moment of an answer has its reason, and Back still asks", async (t) => {
  const user = await open(t, "p=paxos&scene=duel-ended&t=167300");
  const verdict = user.page.locator(".story .verdict");
  assert.match(await verdict.innerText(), /^The answer is .*red is chosen.*3\sms earlier/);
  await user.press("Back");
  await user.page.locator(".story .answer:enabled").first().waitFor();
  assert.deepEqual([await verdict.count(), user.pageErrors], [0, []]);
});
