// Scripts in a course page: inside the element, and in the fenced blocks of Markdown sites.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import {
  addFigures, button, captionsOf, fenced, folderWith, liveFrame, printedCaptions, step,
} from "./built-site.mjs";
import {
  DIST, NIGHTLY, axeViolations, openMonitoredPage, serveFolders, serveHost,
} from "./harness.mjs";
import { blocks, read } from "./manual-pages.mjs";
import { PageUser } from "./page-object.mjs";
import { browser } from "./shared-browser.mjs";
import { openShare } from "./sharing.mjs";

const LECTURES = {
  hugo: "hugo/content/_index.md", mkdocs: "mkdocs/docs/index.md", jekyll: "jekyll/index.md",
  vitepress: "vitepress/index.md",
};
const [RAFT, PAXOS] = blocks(`examples/${LECTURES.mkdocs}`, "faultline").map((it) => it.trim());
const STILL = `<img alt="A still" width="300" height="200"
  src="data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg'/>">`;
const GAP = '<p style="height: 4000px"></p>';

const escaped = (text) => text.replaceAll("<", "&lt;").replaceAll(">", "&gt;");
const inside = (script) =>
  `<script type="text/faultline">\n${script.replace(/^/gm, "\t  ")}\n\t</script>`;
const theme = (frame, name) => frame.locator(`html[data-theme=${name}]`).waitFor();

/** Opens a page whose script tag names another origin, whose server sends no headers. */
async function open(t, body, options) {
  const site = await serveFolders(t, { "/lab/": DIST }, {});
  const host = await serveHost(t, `<!doctype html><html lang="en"><title>Notes</title>
    <script src="${site}lab/fault-line.classic.js"></script>
    <body style="max-width: 700px">${body}`);
  const opened = await openMonitoredPage(t, browser, [site, host], options);
  opened.page.setDefaultTimeout(60_000);
  await opened.page.goto(host);
  return { ...opened, lab: opened.page.locator("fault-line").first() };
}

test("the markup of every generator gives the script, also when the page changes", async (t) => {
  const script = "raft A B C\nB times out\n  RequestVote to C is lost\n\n> B & <C>";
  const text = escaped(script.replace("&", "&amp;"));
  const lines = (write) => text.split("\n").map(write).join("");
  const markups = {
    jekyll: `<pre><code class="language-faultline">${text}\n</code></pre>`,
    hugo: `<div class="highlight"><pre><code class="language-faultline">${text}</code></pre></div>`,
    mdbook: `<pre><div class="buttons"><button>Copy</button></div>` +
      `<code class="language-faultline hljs">${text}\n</code></pre>`,
    vitepress: `<div class="language-faultline"><button>Copy</button><span>faultline</span>` +
      `<pre><code>${lines((line) => `<span class="line">${line}</span>\n`)}</code></pre></div>`,
    docusaurus: `<div class="language-faultline"><div><pre class="language-faultline"><code>` +
      `${lines((line) => `<span class="token-line">${line}<br></span>`)}</code></pre></div></div>`,
    pandocAndMaterial: `<pre class="faultline"><code>${text}</code></pre>`,
    reveal: `<pre><code class="faultline">${text}\n</code></pre>`,
    marp: `<marp-pre><code class="language-faultline">${text}</code></marp-pre>`,
    quartz: `<pre data-language="faultline"><code data-language="faultline">${text}</code></pre>`,
    sphinx: `<div class="highlight-faultline"><div class="highlight"><pre><span></span>` +
      `${lines((line) => `<span class="linenos">7</span>${line}\n`)}</pre></div></div>`,
  };
  const others = '<code class="faultline">inline</code><pre><code class="sh">other</code></pre>';
  const { page, pageErrors } =
    await open(t, `${GAP}<main>${Object.values(markups).join("")}${others}</main>`);
  const shown = () => page.locator("main > :visible").evaluateAll((all) =>
    all.map((it) => it.shadowRoot?.querySelector("fault-line") ?? it)
      .map((it) => [it.localName, it.lastElementChild?.textContent ?? it.textContent]));
  const figures = Object.keys(markups).map(() => ["fault-line", script]);
  assert.deepEqual(await shown(), [...figures, ["code", "inline"], ["pre", "other"]]);
  assert.equal(await page.locator("iframe").count(), 0, "the reader is far away");

  const folder = await folderWith(t, { "index.html": Object.values(markups).join("") + others });
  const { stderr } = await addFigures(folder, "--site", "/lab/");
  assert.match(stderr, new RegExp(`drew ${figures.length} figures`));
  const files = readdirSync(`${folder}/faultline/figures`, { recursive: true });
  assert.equal(files.filter((it) => it.endsWith(".js")).length, 1, "the command reads the same");

  await page.locator("main").evaluate((main, html) => { main.innerHTML = html; }, markups.reveal);
  assert.deepEqual(await shown(), [["fault-line", script]]);
  await page.locator("code.faultline").evaluate((code) => { code.firstChild.data = "raft 3"; });
  assert.deepEqual(await shown(), [["fault-line", "raft 3"]]);
  await page.locator("main > pre").evaluate((block) => block.remove());
  assert.deepEqual([await shown(), pageErrors], [[], []]);
});

test("the markup of a generator that hydrates its page stays as it was sent", async (t) => {
  const block =
    '<div class="language-faultline"><pre><code>raft 3\nTitle: Three</code></pre></div>';
  const markup = `${block}${block}<p>Due on Friday.</p>`;
  const { page, lab, pageErrors } = await open(t, `<main>${markup}</main>`);
  await lab.getByTitle("Three", { exact: true }).waitFor();
  assert.equal(await page.locator("main").innerHTML(), markup);
  await page.locator("main > div").first().evaluate((reused) => {
    reused.className = "language-sh";
    reused.querySelector("code").textContent = "make all";
  });
  await page.getByText("make all").waitFor();
  assert.deepEqual([await page.locator("fault-line").count(), pageErrors], [1, []]);
});

test("a fenced block can hold a diagram", async (t) => {
  const { page, lab, pageErrors } = await open(t, fenced("p1: a b\np2: c d\nb -> c: m1"));
  await button(liveFrame(lab), "Event d of p2").click();
  await page.locator("code.language-faultline").evaluate((code) => {
    code.firstChild.data = "p1: a b\np2: c d\nb -> z";
  });
  await lab.getByText(/line 3/i).waitFor();
  assert.deepEqual(pageErrors, []);
});

test("a figure has its captions, Back and Next, and follows the page's colours", async (t) => {
  const { page, lab, pageErrors } = await open(t, `<style>.night { background: #222; color: #eee }
    </style><fault-line autoplay="0" speed="0.05">${inside(`# A comment\n${PAXOS}`)}</fault-line>`,
  { colorScheme: "dark" });
  const frame = page.frameLocator("iframe");
  await step(frame, "foo is chosen, but nobody knows.").waitFor();
  await theme(frame, "light");
  assert.ok(await button(frame, "Back").isDisabled());
  await frame.locator(".figure-caption").evaluate((caption) => {
    globalThis.texts = new Set();
    const note = () => globalThis.texts.add(caption.textContent);
    const changes = { subtree: true, characterData: true, childList: true };
    new MutationObserver(note).observe(caption, changes);
  });
  const scene = await frame.locator(".scene").boundingBox();
  await button(frame, "Next").click();
  await step(frame, "C reports foo").waitFor();
  await frame.getByText("2 of 2", { exact: true }).waitFor();
  assert.deepEqual(await frame.locator("html").evaluate(() => [...globalThis.texts]),
    ["C reports foo, so P2 has to propose it."]);
  assert.ok(await button(frame, "Next").isDisabled());
  assert.equal(await frame.locator(".inboxes").count(), 0);
  assert.equal((await frame.locator(".scene").boundingBox()).height, scene.height);
  const footer = (await lab.boundingBox()).height - scene.height;
  assert.ok(footer < 128, "two lines, what the reader can do, and the controls");

  const { timeUs } = await lab.evaluate((it) => it.getState());
  await page.evaluate(() => document.body.classList.add("night"));
  await theme(frame, "dark");
  await lab.evaluate((it) => it.setAttribute("theme", "contrast"));
  await theme(frame, "contrast");
  assert.equal((await lab.evaluate((it) => it.getState())).timeUs, timeUs, "it has not restarted");
  const refusal = await lab.evaluate((it) => it.setTheme("pink").catch(({ code }) => code));
  assert.equal(refusal, "message");
  await button(frame, "Back").click();
  await step(frame, "foo is chosen").waitFor();
  assert.deepEqual([pageErrors, await axeViolations(page.frames()[1])], [[], []]);
});

test("a figure asks, shows the verdict with the next caption, and sets its task", async (t) => {
  const { page, pageErrors } = await open(t, `<fault-line speed="1">${inside(`raft A B C
A times out
crash B C
ask Will A commit a write?
  - Yes if x=1 is committed
  - No
write x=1 at A
> The client has to wait.
restart B C
task Make two leaders.
  goal 2 leaders`)}</fault-line>`, { reducedMotion: "reduce" });
  const frame = page.frameLocator("iframe");
  await button(frame, "No").click();
  await step(frame, "The client has to wait.").getByText("Right: “No”.").waitFor();
  await button(frame, "Next").click();
  await step(frame, "Make two leaders.").waitFor();
  await button(frame, "Partition").click();
  await button(frame, "Choose the sides in a list").waitFor();
  assert.deepEqual(pageErrors, []);
});

test("a still picture stands in until the reader comes near, and is what prints", async (t) => {
  const { page, lab, pageErrors } =
    await open(t, `${GAP}<fault-line>${inside(RAFT)}${STILL}</fault-line>`);
  const [still, frame] = [page.getByAltText("A still"), page.locator("iframe")];
  await still.waitFor();
  assert.equal(await frame.count(), 0);
  await lab.scrollIntoViewIfNeeded();
  await still.waitFor({ state: "hidden" });
  // The figure is higher than its still, and starts when most of it is visible.
  await lab.evaluate((it) => it.scrollIntoView());
  await page.frameLocator("iframe").getByText("B leads five servers.", { exact: true }).waitFor();
  await page.emulateMedia({ media: "print" });
  assert.deepEqual([await still.isVisible(), await frame.isVisible()], [true, false]);
  assert.deepEqual(pageErrors, []);
});

test("a wrong script shows its text, and its line with the reason", async (t) => {
  const { page } = await open(t, `<fault-line>${inside("raft A B C\n\ncrash Z")}</fault-line>
    <pre class="faultline">raft A B C\nrestart Y</pre>`);
  const [element, fence] = await page.locator("fault-line").all();
  assert.match(await element.locator("[part=error]").innerText(), /^line 3: .*Z/);
  assert.equal(await element.locator("pre").innerText(), "raft A B C\n\ncrash Z");
  assert.match(await fence.locator("[part=error]").innerText(), /^line 2: /);
  assert.ok(await fence.locator("pre").isVisible());
  assert.equal(await page.locator("iframe:visible").count(), 0);
});

test("a figure whose check fails plays, says so, and gives its host the error", async (t) => {
  const { page } = await open(t, `<script>globalThis.failure = new Promise((resolve) =>
    addEventListener("faultline-error", ({ detail }) => resolve(detail)))</script>
    <pre class="faultline">raft A B C\nexpect B is leader\n> One.\nB times out\n> Two.</pre>`,
  { reducedMotion: "reduce" });
  const frame = page.frameLocator("iframe");
  await button(frame, "Next").click();
  await step(frame, "Two.").waitFor();
  const failure = frame.getByText(/^A check fails in line 2 of this script: .*follower/);
  const picture = await frame.locator(".scene").boundingBox();
  const text = await failure.boundingBox();
  assert.ok(text.y >= picture.y + picture.height, "it does not cover the picture");
  const { code, message } = await page.evaluate(() => globalThis.failure);
  assert.equal(code, "scenario");
  assert.match(message, /^line 2: .*follower/);
});

test("Share offers a script as its text, in forms that a page shows", async (t) => {
  const site = await serveFolders(t, { "/": DIST }, {});
  const script = "raft A B C\nB times out\n> B leads </script>.";
  const fragment = String(new URLSearchParams({ script }));
  const user = await PageUser.open(t, browser, site, { fragment, story: true });
  const pane = await openShare(user.page, "Markdown");
  const text = (name) => user.page.getByRole("textbox", { name }).inputValue();
  const choose = (name) => user.page.getByRole("radio", { name }).check();
  assert.equal(await text(/^Markdown/), `\`\`\`faultline\n${script}\n\`\`\``);
  await choose("GitHub");
  assert.match(await text(/^Markdown/), /```\n\n\[!\[.+\]\(.+\.svg\)\]\(http.+#s1=[\w-]+\)$/);
  await choose("HTML page");
  await pane.getByText(/^It becomes the figure below/).click();
  const host = await serveHost(t, await text(/^The script tag/) + await text(/^HTML/));
  assert.deepEqual(user.pageErrors, []);

  const { page } = await openMonitoredPage(t, browser, [site, host]);
  await page.goto(host);
  await page.frameLocator("iframe").getByText("B leads </script>.", { exact: true }).waitFor();
});

test("the examples for Markdown sites have the same lecture", () => {
  const texts = Object.values(LECTURES)
    .map((path) => read(`examples/${path}`).replace(/^---\n[^]*?\n---\n\n/, ""));
  assert.equal(new Set(texts).size, 1);
});

test("with only the tag, a block waits at its first step and prints its strip", async (t) => {
  const { page, lab, pageErrors } = await open(t, fenced(RAFT));
  await step(liveFrame(lab), captionsOf(RAFT)[0]).waitFor();
  await lab.locator(".strip").waitFor({ state: "attached" });
  assert.equal((await lab.evaluate((it) => it.getState())).playing, false);
  assert.deepEqual([await printedCaptions(page), pageErrors], [captionsOf(RAFT), []]);
});

test("a figure plays only while most of it is visible, unless it has autoplay", async (t) => {
  const { page, lab } =
    await open(t, `<div style="height: 750px"></div><fault-line>${inside(RAFT)}</fault-line>`);
  const waitUntil = (plays) => lab.evaluate(async (it, plays) => {
    const end = performance.now() + 30_000;
    while ((await it.getState()).playing !== plays && performance.now() < end);
    return (await it.getState()).playing;
  }, plays).then((playing) => assert.equal(playing, plays));
  await waitUntil(false);
  await liveFrame(lab).getByText("1 of 4", { exact: true }).waitFor();
  await page.evaluate(() => scrollTo(0, 400));
  await waitUntil(true);
  await page.evaluate(() => scrollTo(0, 0));
  await waitUntil(false);
  if (!NIGHTLY) return;
  await lab.evaluate((it) => it.setAttribute("autoplay", ""));
  await step(liveFrame(lab), captionsOf(RAFT)[1]).waitFor();
});
