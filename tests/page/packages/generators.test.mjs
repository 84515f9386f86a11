// Real generators and the wheel build the example sites, with the commands of their README.

import assert from "node:assert/strict";
import { appendFileSync, cpSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import {
  LECTURE, button, captionsOf, liveFrame, printedCaptions, readThrough, servePlainly, step,
} from "../built-site.mjs";
import { ROOT, blocks, read } from "../manual-pages.mjs";
import { emptyFolder, installWheel, run, visit } from "./installed.mjs";

const venv = installWheel(emptyFolder({ after }));
const fence = (script, info = "") => `\`\`\`faultline${info}\n${script.trim()}\n\`\`\`\n\n`;

/** Builds an example with these texts appended to its files, and opens it. */
async function openExample(t, name, additions = {}) {
  const folder = emptyFolder(t);
  cpSync(`${ROOT}examples/${name}`, join(folder, name), { recursive: true });
  for (const [file, text] of Object.entries(additions)) {
    mkdirSync(dirname(join(folder, name, file)), { recursive: true });
    appendFileSync(join(folder, name, file), text);
  }
  const commands = blocks("examples/README.md", "sh").find((it) => it.startsWith(`cd ${name}`));
  run(folder, "sh", ["-ec", commands], venv);
  renameSync(join(folder, name, commands.match(/figures (\S+)/)[1]), join(folder, "notes"));
  return openNotes(t, folder);
}

async function openNotes(t, folder) {
  const options = { colorScheme: "dark", reducedMotion: "reduce" };
  return visit(t, `${await servePlainly(t, folder)}notes/`, options);
}

async function readLecture(t, { page, pageErrors }) {
  await assertPrintsLecture(t, page);
  assert.deepEqual(await printedCaptions(page), LECTURE.flatMap(captionsOf));
  for (const [index, script] of LECTURE.entries()) {
    const figure = page.locator("fault-line").nth(index);
    await figure.scrollIntoViewIfNeeded();
    await readThrough(liveFrame(figure), script);
    await liveFrame(figure).locator("html[data-theme=dark]").waitFor();
  }
  await page.getByText("P2 needs promises from a majority").waitFor();
  assert.deepEqual(pageErrors, []);
}

/** Presents the slides of these scripts with a clicker. `shown` selects the current slide. */
async function present(page, shown, scripts) {
  const figure = page.locator(`${shown} fault-line`);
  for (const script of scripts) {
    for (const [index, caption] of captionsOf(script).entries()) {
      // After a click, the frame has the keyboard.
      if (index === 2) await button(liveFrame(figure), "Next").click();
      else await page.keyboard.press("PageDown");
      await step(liveFrame(figure), caption).waitFor();
    }
    assert.equal(await figure.locator(".steps").count(), 1, "it has found its pictures");
    const { y, height } = await figure.boundingBox();
    assert.ok(y > 0 && height > 400 && y + height <= page.viewportSize().height, `${y} ${height}`);
  }
}

/** Only a real PDF shows what the end of a page cuts off. */
async function assertPrintsLecture(t, page) {
  await page.locator(".steps ~ .strip").nth(1).waitFor({ state: "attached" });
  const folder = emptyFolder(t);
  await page.pdf({ path: join(folder, "all.pdf"), preferCSSPageSize: true });
  const text = run(folder, "pdftotext", ["-raw", "all.pdf", "-"]).replace(/\s+/g, " ");
  assert.deepEqual(LECTURE.flatMap(captionsOf).filter((caption) => !text.includes(caption)), []);
}

for (const name of ["hugo", "jekyll"]) {
  test(`${name} gives a lecture that is printed and read`, async (t) =>
    readLecture(t, await openExample(t, name)));
}

test("Hugo with guessSyntax works with the manual's render hook", async (t) => {
  const [, file, hook] = read("docs/embedding.md").match(/`(layouts\/.*?)`.*?`(.*?)`/);
  const settings = "[markup.highlight]\nlineNos = true\nguessSyntax = true\n";
  await readLecture(t, await openExample(t, "hugo", { "hugo.toml": settings, [file]: hook }));
});

test("MkDocs Material gives a lecture that follows its switch for the theme", async (t) => {
  const { page, pageErrors } = await openExample(t, "mkdocs");
  await readLecture(t, { page, pageErrors });
  await page.getByTitle("Switch to light mode").click();
  await liveFrame(page.locator("fault-line").last()).locator("html[data-theme=light]").waitFor();
});

test("VitePress keeps its text, changes pages in place, and shows one tab", async (t) => {
  const tabs = ["One", "Two"].map((name) => fence(`raft 3\n> ${name}.`, ` [${name}]`)).join("");
  const { page, pageErrors } = await openExample(t, "vitepress",
    { "index.md": "\n[Next week](week/2.md)\n", "week/2.md": `::: code-group\n\n${tabs}:::\n` });
  await page.waitForFunction(() => document.querySelector("#app").__vue_app__);
  await readLecture(t, { page, pageErrors });
  await page.getByRole("link", { name: "Next week" }).click();
  for (const name of ["One", "Two"]) {
    await page.locator("label", { hasText: name }).click();
    await step(liveFrame(page.locator("fault-line:visible")), name).waitFor();
  }
  assert.deepEqual([await page.locator(".steps").count(), pageErrors], [2, []]);
});

test("in reveal.js a clicker goes through figures and slides, with line numbers too", async (t) => {
  const numbered = "raft A B C\n> One.\n\nB times out\n  RequestVote to C is lost\n> Two.";
  const { page, pageErrors } = await openExample(t, "reveal",
    { "slides.md": `\n---\n\n## Numbered\n\n${fence(numbered, " [1-2]")}` });
  await page.locator(".reveal.ready").waitFor();
  await present(page, "section.present", [...LECTURE, numbered]);
  await step(liveFrame(page.locator("section.present fault-line")), "Two.").click();
  for (const caption of ["One.", "C reports foo", "foo is chosen"]) {
    await page.keyboard.press("ArrowLeft");
    await step(liveFrame(page.locator("section.present fault-line")), caption).waitFor();
  }
  assert.deepEqual(pageErrors, []);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.waitForFunction(() => document.querySelector(".scroll-page fault-line")?.shadowRoot
    .querySelector(".next")?.getBoundingClientRect().height > 30);

  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(new URL("?print-pdf", page.url()).href);
  await page.locator(".pdf-page").first().waitFor();
  await assertPrintsLecture(t, page);
});

test("in Marp a clicker goes through figures and slides", async (t) => {
  const folder = emptyFolder(t);
  const slides = LECTURE.map((script) => `---\n\n# A run\n\n${fence(script)}`);
  writeFileSync(join(folder, "talk.md"), `# A talk\n\n${slides.join("")}`);
  run(folder, "sh", ["-ec", `npm install --prefix . --ignore-scripts @marp-team/marp-cli@4.5.1
    npx marp --no-stdin talk.md -o notes/index.html && faultline figures notes`], venv);
  const { page } = await openNotes(t, folder);
  await assertPrintsLecture(t, page);
  await present(page, ".bespoke-marp-active", LECTURE);
});
