// What an author does in the editor of scripts, for the tests of it.

import { button, visit } from "./course-user.mjs";
import { servePage } from "./harness.mjs";
import { browser } from "./shared-browser.mjs";

/** @typedef {import("playwright-core").Page} Page */

/** The parts of the editor, and what a user does with them. @param {Page} page */
export function editorOf(page) {
  const field = page.getByRole("textbox", { name: "The text of the script" });
  const line = (text) => field.locator(".cm-line", { hasText: text });
  const node = (name) => page.locator(`.node-button[aria-label^="${name}"]`);
  return {
    field, line, node,
    caption: page.getByRole("region", { name: "Caption" }),
    status: page.locator(".script-status"),
    text: async () => (await field.locator(".cm-line").allTextContents()).join("\n"),
    cursorAt: (text) => field.locator(".cm-activeLine", { hasText: text }).waitFor(),
    leader: (name) => node(name).and(page.locator('[aria-label*="leader" i]')).waitFor(),
    async write(text) {
      await field.press("Control+a");
      await page.keyboard.insertText(text);
    },
    async type(text) {
      await field.press("Control+a");
      await page.keyboard.type(text);
    },
    async choose(name) {
      await page.getByText("Examples", { exact: true }).click();
      await button(page, name).click();
    },
  };
}

/** Serves the page, and opens a fragment. @param {import("node:test").TestContext} t */
export async function open(t, fragment = "write", options = {}) {
  const site = await servePage(t);
  const { page, pageErrors } = await visit(t, browser, site, fragment, options);
  return { site, page, pageErrors, ...editorOf(page) };
}
