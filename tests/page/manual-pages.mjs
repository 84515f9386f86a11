// Reads the pages of the manual.

import { readFileSync } from "node:fs";

export const ROOT = new URL("../../", import.meta.url).pathname;

/**
 * The text of a file of the repository.
 * @param {string} path
 */
export const read = (path) => readFileSync(ROOT + path, "utf8");

/**
 * The texts of a page's fenced blocks in a language.
 * @param {string} page
 * @param {string} language
 */
export function blocks(page, language) {
  const found = [...read(page).matchAll(/^```(\w+).*\n([^]*?)^```$/gm)];
  return found.filter((block) => block[1] === language).map((block) => block[2]);
}
