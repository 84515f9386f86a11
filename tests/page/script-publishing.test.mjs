// What an author has written reaches pictures, links and readers, and is not lost on the way.

import assert from "node:assert/strict";
import { test } from "node:test";
import markdownIt from "markdown-it";
import { programOf, serveChangingSite } from "./changing-site.mjs";
import { button, drop, visit } from "./course-user.mjs";
import { editorOf, open } from "./script-author.mjs";
import { browser } from "./shared-browser.mjs";
import { openShare, savePicture, unfold } from "./sharing.mjs";

const fragmentOf = (script) => String(new URLSearchParams({ script }));

test("the picture of a step has the author's caption or question", async (t) => {
  const { page, pageErrors, write, line } = await open(t);
  await write("raft A B C\nB times out\n> B *wins* easily.\nexpect B is leader\ncrash A\n" +
    "crash C\nask Is B alone?\n- Yes if A is down\n- No\nwait 1ms\n> It is.");
  const pictureAt = async (text, hasCaption = true) => {
    await line(text).click();
    await unfold(await openShare(page, "Picture"));
    await page.getByRole("checkbox", { name: "Title and caption" }).setChecked(hasCaption);
    const { bytes } = await savePicture(page, "SVG");
    await page.keyboard.press("Escape");
    return String(bytes);
  };
  assert.match(await pictureAt("easily"), />B wins easily\.</);
  assert.match(await pictureAt("expect B"), />B wins easily\.</);
  assert.match(await pictureAt("ask Is"), />Is B alone\?</);
  assert.doesNotMatch(await pictureAt("crash A"), /easily/);
  assert.doesNotMatch(await pictureAt("easily", false), /easily/);
  assert.deepEqual(pageErrors, []);
});

test("a script whose check fails plays from a link or a file, and names the line", async (t) => {
  const script = "raft A B C\nB times out\n> B leads.\nexpect A is leader";
  const { site, page, pageErrors } = await open(t, fragmentOf(script));
  const failure = (line) => page.getByRole("alert")
    .getByText(new RegExp(`^A check fails in line ${line} of this script: .*follower`));
  await button(page, "Continue").click();
  await page.locator(".story .current").getByText("B leads.").waitFor();
  const [banner, tools] = await Promise.all([failure(4), page.locator(".tools")]
    .map((part) => part.boundingBox()));
  assert.ok(banner.y >= tools.y + tools.height, "the banner covers no tool");
  await button(page, "Share").click();
  await page.getByRole("dialog").getByText(/^A check fails in line 4/).waitFor();
  const { hash } = new URL(await page.getByRole("dialog").getByRole("textbox").inputValue());
  await page.goto(`${site}?figure=1${hash}`);
  await failure(4).waitFor();
  await page.goto(`${site}#p=raft`);
  await button(page, "Share").waitFor();
  await drop(page, { "mine.txt": `# Mine\n${script}` });
  await failure(5).waitFor();
  await drop(page, { "mine.txt": script.replace("A is", "B is") });
  await page.getByRole("alert").waitFor({ state: "hidden" });
  assert.deepEqual(pageErrors, []);
});

test("a link that is written by hand as the manual says passes Markdown whole", async (t) => {
  const written = "script=raft+A+B+C;partition+A+%7C+B+C;B+times+out;%3E+B+leads%2E";
  const html = markdownIt({ linkify: true }).render(`See https://example.org/#${written}.`);
  const { page } = await open(t, /href=".*#(.*?)"/.exec(html)[1]);
  await button(page, "Continue").click();
  await page.locator(".story .current").getByText("B leads.", { exact: true }).waitFor();
});

test("titles, captions and questions run in the direction of their language", async (t) => {
  const [title, caption, question, answer] =
    ["Raft בקצרה!", "A שולח RequestVote.", "B هو القائد؟", "نعم!"];
  const script = `raft A B C\ntitle ${title}\nA times out\n> ${caption}\nask ${question}
- ${answer} if B is leader\n- No, שרת is another node\ncrash C\n> A เป็นผู้นำ`;
  const { site, page, line } = await open(t, fragmentOf(script));
  const directionOf = (part) => part.evaluate((it) => getComputedStyle(it).direction);
  const shown = (scope, text) => directionOf(page.locator(scope).getByText(text).first());
  await button(page, "Continue").click();
  for (const text of [title, caption, question, answer]) {
    assert.equal(await shown(".story", text), "rtl", text);
  }
  assert.equal(await shown(".story", "is another node"), "ltr");
  await button(page, "Edit script").click();
  assert.equal(await shown(".figure-caption", caption), "rtl");
  assert.equal(await directionOf(line(caption)), "rtl");
  assert.equal(await directionOf(line("เป็นผู้นำ")), "ltr");
  await page.goto(`${site}?figure=1#${fragmentOf(script)}`);
  assert.equal(await shown(".figure-caption", caption), "rtl");
});

test("the warning of a full storage outlasts a reload, until the script is stored", async (t) => {
  const { page, write, line, status, field } = await open(t);
  await field.waitFor();
  await page.evaluate(() => {
    for (let size = 1 << 23; size >= 1; size >>= 1) {
      try { localStorage.setItem(`${size}`, "x".repeat(size)); } catch { /* It is too large. */ }
    }
  });
  const warning = status.getByText("The browser does not keep this script.");
  await write("raft A B C\ntitle Mine");
  await warning.waitFor();
  await page.reload();
  await line("title Mine").waitFor();
  await warning.waitFor();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await line("title Mine").waitFor();
  assert.equal(await warning.count(), 0);
  assert.match(await page.evaluate(() => JSON.stringify(localStorage)), /title Mine/);
});

test("after an update of the site, the editor offers a reload that keeps the text", async (t) => {
  const site = await serveChangingSite(t);
  const { page } = await visit(t, browser, site.url, "write");
  const { write, text, node, status, field } = editorOf(page);
  await field.waitFor();
  await page.locator(".zoom-buttons").waitFor({ state: "attached" });
  const first = await programOf(page);
  site.release = "next";
  await write("paxos X Y Z\npropose foo at X");
  await button(status, "Reload").click();
  await node("Z").waitFor();
  assert.equal(await text(), "paxos X Y Z\npropose foo at X");
  assert.notEqual(await programOf(page), first);
});

test("a title from Share is written into the script, and so outlasts a reload", async (t) => {
  const { page, pageErrors, write, line, text } = await open(t);
  await write("raft A B C\nB times out\n> B leads.");
  const title = async () => (await openShare(page)).getByLabel("Title (optional)");
  await (await title()).pressSequentially("B is first");
  await line("title B is first").waitFor();
  await page.reload();
  await line("title B is first").waitFor();
  const field = await title();
  assert.equal(await field.inputValue(), "B is first");
  await field.clear();
  await line("title").waitFor({ state: "detached" });
  assert.equal(await text(), "raft A B C\nB times out\n> B leads.");
  assert.deepEqual(pageErrors, []);
});
