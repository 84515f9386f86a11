// What both forms of the page are made with: minifiers, hashes, and changes to `index.html`.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { promisify } from "node:util";
import zlib from "node:zlib";

/** Loads one of the packages of Node, which are installed beside the browser tests. */
export const requirePackage = createRequire(new URL("../../tests/page/", import.meta.url));

/** A file of the repository. @param {string} path */
export const source = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

/** @type {(content: Buffer) => Promise<any>} */
export const gzip = (content) => promisify(zlib.gzip)(content, { level: 9 });

/** The part of a name that changes with the content. @param {string | Buffer} content */
export const nameHash = (content) =>
  createHash("sha256").update(content).digest("hex").slice(0, 16);

/** @type {(script: string, module?: boolean) => Promise<string>} */
export async function minified(script, module = false) {
  const options = { module, ecma: 2020, compress: { passes: 2 }, format: { ascii_only: true } };
  return (await requirePackage("terser").minify(script, options)).code;
}

/** One classic script, in which each part has its own scope. @param {string[]} parts */
export async function joined(parts) {
  const scopes = parts.map((part) => `(() => {"use strict";${part}\n})();`);
  const script = await minified(scopes.join(""));
  if (/<\/script|<!--/i.test(script)) throw new Error("the script cannot stand in a page");
  return script;
}

/**
 * Removes the spaces that mean nothing. Those before a colon or around `+` may mean something, and
 * so do all in a string.
 * @param {string} sheet
 */
export function minifiedStyles(sheet) {
  const tight = (/** @type {string} */ rules) => rules.replace(/\s+/g, " ")
    .replace(/ ?([{};,>~]) ?/g, "$1").replace(/([:(]) /g, "$1").replace(/ ([)!])/g, "$1")
    .replace(/;}/g, "}").replace(/([ :,(])0\.(?=\d)/g, "$1.");
  const parts = sheet.replace(/\/\*.*?\*\//gs, " ").split(/("[^"]*"|'[^']*')/);
  return parts.map((part, place) => (place % 2 ? part : tight(part))).join("").trim();
}

/** No text of `index.html` ends with a line. @param {string} html */
export const minifiedHtml = (html) => html.replace(/<!--.*?-->/gs, "")
  .replace(/>\s*\n\s*</g, "><").replace(/\s+/g, " ").replace(/ \/>/g, "/>").trim();

/**
 * Replaces the first match, which must exist. Nothing in `replacement` has a special meaning.
 * @type {(text: string, pattern: string | RegExp, replacement: string) => string}
 */
export function replaced(text, pattern, replacement) {
  const isThere = typeof pattern === "string" ? text.includes(pattern) : pattern.test(text);
  if (!isThere) throw new Error(`${pattern} was not found`);
  return text.replace(pattern, () => replacement);
}

/**
 * Lets the content security policy allow this inline script or style.
 * @type {(html: string, kind: "script" | "style", content: string) => string}
 */
export function allowing(html, kind, content) {
  const hash = createHash("sha256").update(content).digest("base64");
  return replaced(html, `${kind}-src `, `${kind}-src 'sha256-${hash}' `);
}

/** wasm-bindgen's module as a part of a classic script. @param {string} module */
export function asClassic(module) {
  const [exports, start] = /export\s*\{[^}]*?([\w$]+) as default[^}]*\};?/.exec(module) ?? [];
  const handOver = `faultlineLoader.exports = { default: ${start} };`;
  return replaced(module, exports ?? "export", handOver).replaceAll("import.meta.url", '""');
}
