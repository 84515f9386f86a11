// Sites that `faultline figures` has prepared, and what a reader does with their figures.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { promisify } from "node:util";
import { temporaryFolder } from "./engines/programs.mjs";
import { DIST } from "./harness.mjs";
import { ROOT, blocks } from "./manual-pages.mjs";
import { serving } from "./packages/installed.mjs";

/** @import { Locator, Page } from "playwright-core" */
/** @typedef {{ after(cleanUp: () => unknown): void }} Context */

export const PROGRAM = resolve(ROOT, process.env.FAULTLINE_PROGRAM ?? "target/debug/faultline");
export const WITH_PAGE = { env: { FAULTLINE_SITE: DIST, ...process.env } };
/** The scripts of the example sites. @type {string[]} */
export const LECTURE = blocks("examples/mkdocs/docs/index.md", "faultline");

/** @param {string} script */
export const captionsOf = (script) => script.match(/(?<=^> ).*/gm) ?? [];
/** @param {string} text */
export const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
/** @param {string} script */
export const fenced = (script) =>
  `<pre><code class="language-faultline">${escaped(script)}</code></pre>`;
/** @param {Locator} figure */
export const liveFrame = (figure) => figure.locator("iframe:not([inert])").contentFrame();
/** @param {Locator} scope @param {string} name */
export const button = (scope, name) => scope.getByRole("button", { name, exact: true });
/** @param {Locator} scope @param {string} text */
export const step = (scope, text) => scope.locator("[aria-current=step]", { hasText: text });

/** A new folder with these files. @param {Context} t @param {Record<string, string>} files */
export async function folderWith(t, files) {
  const folder = await temporaryFolder({ push: (cleanUp) => t.after(cleanUp) });
  for (const [name, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), text);
  }
  return folder;
}

/** @param {string[]} words the folder, and options */
export const addFigures = (...words) =>
  promisify(execFile)(PROGRAM, ["figures", ...words], WITH_PAGE);

/** Serves a folder with Python's server. @param {Context} t @param {string} folder */
export const servePlainly = (t, folder) =>
  serving(t, folder, "python3", ["-u", "-m", "http.server", "--bind", "127.0.0.1", "0"]);

/** The captions on paper whose pictures are there too. @param {Page} page */
export async function printedCaptions(page) {
  await page.emulateMedia({ media: "print" });
  const captions = await page.locator(".strip figure:visible").evaluateAll((panels) =>
    Promise.all(panels.map((panel) => panel.querySelector("img").decode()
      .then(() => panel.querySelector("figcaption > div").textContent))));
  assert.equal(await page.locator("iframe:visible, .steps:visible").count(), 0);
  await page.emulateMedia({ media: null });
  return captions;
}

/** Goes through all captions with *Next*. @param {Locator} scope @param {string} script */
export async function readThrough(scope, script) {
  for (const [index, caption] of captionsOf(script).entries()) {
    if (index > 0) await button(scope, "Next").click();
    await step(scope, caption).waitFor();
  }
}
