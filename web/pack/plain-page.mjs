// Reads the page as Trunk or `page_files.rs` leaves it.

import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { gzip, minifiedHtml, minifiedStyles, replaced } from "./tools.mjs";

/**
 * @typedef {object} PlainPage
 * @property {string} html without the elements that name scripts, program and styles
 * @property {Record<"boot" | "script" | "program" | "styles" | "icon", string>} names
 * @property {string} styles
 * @property {(name: string) => Buffer} read
 * @property {Map<string, Buffer>} packed the program, its chunks and the concepts, in gzip
 */

const ELEMENTS = {
  boot: /<script [^>]*src="\.\/([^"]+)"><\/script>/,
  script: /<meta id="page-script"[^>]*content="\.\/([^"]+)"\/>/,
  program: /<meta id="page-program"[^>]*content="\.\/([^"]+)"\/>/,
  styles: /<link rel="stylesheet" href="\.\/([^"]+)"\/>/,
};

/** @type {(folder: string) => Promise<PlainPage>} */
export async function readPlainPage(folder) {
  /** @type {PlainPage["read"]} */
  const read = (name) => readFileSync(join(folder, name));
  const whole = minifiedHtml(String(read("index.html")));
  const nameIn = (/** @type {RegExp} */ element) => element.exec(whole)?.[1] ?? "";
  const html = Object.values(ELEMENTS).reduce((rest, it) => replaced(rest, it, ""), whole);
  const [boot, script, program, styles] = Object.values(ELEMENTS).map(nameIn);
  const icon = nameIn(/<link rel="icon" href="\.\/([^"]+)"/);
  const files = [
    ...readdirSync(folder).filter((name) => name.endsWith(".wasm")),
    ...readdirSync(join(folder, "concepts")).map((name) => `concepts/${name}`),
  ].sort();
  const contents = await Promise.all(files.map((name) => gzip(read(name))));
  return {
    html,
    names: { boot, script, program, styles, icon },
    styles: minifiedStyles(String(read(styles))),
    read,
    packed: new Map(files.map((name, place) => [name, contents[place]])),
  };
}
