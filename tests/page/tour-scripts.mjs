// The tours' scripts, so that a test can find a step by its kind instead of quoting it.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";

const FOLDER = new URL("../../examples/tours/", import.meta.url);
const read = (path) => readFileSync(new URL(path, FOLDER), "utf8");

/** A step beyond the end of any script, which stands for its last. */
export const LAST_STEP = 999;

/** The entries of `tours.toml`. `list` gives the texts in one of their arrays. */
export const TOURS = read("tours.toml").split("[[tour]]").slice(1).map((entry) => {
  const [id, title] = ["id", "title"].map((key) => entry.match(`\n${key} = "(.*)"`)?.[1] ?? "");
  const list = (key) => {
    const items = RegExp(`^${key} = \\[(.*?),?\\s*\\]$`, "ms").exec(entry)?.[1] ?? "";
    return JSON.parse(`[${items}]`);
  };
  return { id, title, list };
});

/** The scripts of a tour, each with the title and the number of its chapter. */
export function scriptsOf(tour) {
  const titles = new Set();
  return readdirSync(new URL(tour, FOLDER)).sort().map((file) => {
    const text = read(`${tour}/${file}`);
    const title = /^title (.*)/m.exec(text)?.[1] ?? "";
    return { tour, text, title, chapter: titles.add(title).size };
  });
}

/** The first script of any tour that matches all patterns. */
export function findScript(...patterns) {
  const all = TOURS.flatMap(({ id }) => scriptsOf(id));
  const found = all.find(({ text }) => patterns.every((pattern) => pattern.test(text)));
  assert.ok(found, `no tour has a script with ${patterns.join(" and ")}`);
  return found;
}

/** Opens a tour at a step of a script, as for a reader who left it there. */
export async function resumeAt(page, address, { tour, text, chapter }, step = 0) {
  const sum = Buffer.from(text).reduce((sum, byte) => (sum * 31 + byte) % 2 ** 32, 0);
  await page.addInitScript(([key, record]) => { localStorage[key] ??= record; },
    [`faultline-tour-${tour}.place`, `${chapter} 0 ${sum} ${step}`]);
  await page.goto(`${address}#tour=${tour}`);
  await page.locator(".tour .current[aria-current]").waitFor();
}

/** Presses a clicker until the page has an element. */
export async function turnUntil(page, selector) {
  for (let presses = 0; ; presses += 1) {
    await page.locator(".tour .current:is(:not(.dimmed), :has(.exercise))").waitFor();
    if (await page.locator(selector).count()) return;
    assert.ok(presses < 120, `the tour has no ${selector}`);
    await page.keyboard.press("PageDown");
  }
}

/** The text of a tour's card, without the button *Why?*, which comes when its chunk has. */
export const captionOf = async (card) => (await card.innerText()).replace(/\s*Why\?$/, "");
