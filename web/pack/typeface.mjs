// The bundled typeface: its files, which come from an npm package, and the rules that name them.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { nameHash, requirePackage } from "./tools.mjs";

const PACKAGE = "@fontsource/arimo";
/** The name of the style sheet in the plain page. */
const SHEET = "typeface.css";

/**
 * Each writing system, regular and bold. `crates/drawing/typeface/src/lib.rs` names the same.
 * They are WOFF, because a PDF needs the font unpacked, and the page cannot unpack WOFF2.
 */
export const faces = () => ["latin", "greek", "cyrillic"].flatMap((system) =>
  [400, 700].map((weight) => {
    const file = `arimo-${system}-${weight}-normal.woff`;
    const content = readFileSync(requirePackage.resolve(`${PACKAGE}/files/${file}`));
    /** @type {string} */
    const range = requirePackage(`${PACKAGE}/unicode.json`)[system];
    return { file, weight, range, content };
  }));

/**
 * Writes the fonts into a folder, and gives their rules. A browser fetches only those for the
 * characters that it shows, and uses another font until they have arrived.
 * @param {string} folder
 * @param {(file: string) => string} named
 */
export function writeFonts(folder, named = (file) => file) {
  return faces().map(({ file, weight, range, content }) => {
    writeFileSync(join(folder, named(file)), content);
    return `@font-face{font-family:Arimo;font-weight:${weight};font-display:swap;` +
      `unicode-range:${range};src:url(${named(file)})}`;
  }).join("");
}

/** Adds the fonts and their style sheet to the plain page. @param {string} folder */
export const writeTypeface = (folder) => writeFileSync(join(folder, SHEET), writeFonts(folder));

/**
 * The same for a site, in which all these files have the same hash in their names.
 * @param {string} folder
 */
export function writeHashedTypeface(folder) {
  const hash = nameHash(JSON.stringify(faces()) + String(writeFonts));
  const named = (/** @type {string} */ file) => file.replace(".", `-${hash}.`);
  writeFileSync(join(folder, named(SHEET)), writeFonts(folder, named));
  const sizes = faces().map(({ file, content }) => [named(file), content.length]);
  /** @type {Record<string, number>} */
  const bytes = Object.fromEntries(sizes);
  return { sheet: named(SHEET), bytes };
}
