// Divides each language of a site into parts. A translation goes with every file of the page that
// contains its English text, so no list says which chunk needs which texts.
// `web/loading/translations.js` fetches the parts.

import { globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { protocolNames } from "./link-names.mjs";
import { gzip, nameHash, replaced, source } from "./tools.mjs";

/** @typedef {import("./plain-page.mjs").PlainPage} PlainPage */
/** @typedef {{ part: string, context: string, needles: string[] }} Origin */

/** The chunks with a whole language, which only the single file keeps. */
const WHOLE_LANGUAGES = { es: "spanish", "zh-Hans": "chinese" };
/** The part of the program itself, and that for scenarios from elsewhere. */
const [MAIN, QUOTED] = ["page", "quoted"];
const KEY_DIGITS = 10;
/** A part with fewer texts is not worth a request, and joins the main one. */
const TEXTS_MIN = 8;
/** A text up to this length may be the name of a node in anybody's script. */
const NAME_LENGTH_MAX = 24;
/** Needles are looked up by so many bytes. Shorter ones are in every file. */
const PREFIX_BYTES = 3;

/**
 * The pages of all concepts share one part. This function is also copied into `translations.js`.
 * @param {string} file
 */
function partOf(file) {
  if (file.startsWith("concepts/")) return file.endsWith("/map.json") ? "map" : "concept_pages";
  return file.replace("./", "").split("-")[0];
}

/** @param {string} file */
const isWholeLanguage = (file) => Object.values(WHOLE_LANGUAGES).includes(partOf(file));

/**
 * Replaces the whole languages by their parts, in `folder` and in `page.packed`. Gives the script
 * that fetches them. The arguments are those of `writeSite`.
 * @type {(folder: string, page: PlainPage, chunks: string, builds: string) => Promise<string>}
 */
export async function divideLanguages(folder, page, chunks, builds) {
  const all = languageParts(page, chunks, builds);
  for (const name of [...page.packed.keys()].filter(isWholeLanguage)) {
    page.packed.delete(name);
    for (const file of [name, `${name}.xz`]) rmSync(join(folder, file));
  }
  const ending = `-${nameHash(JSON.stringify(all))}.txt`;
  for (const { tag, part, text } of all) {
    const name = `language-${tag}-${part}${ending}`;
    writeFileSync(join(folder, name), text);
    page.packed.set(name, await gzip(page.read(name)));
  }
  const parts = JSON.stringify([...new Set(all.map(({ part }) => part))]);
  const settings = `{ ending: "${ending}", parts: ${parts}, partOf: ${partOf} }`;
  return replaced(source("web/loading/translations.js"), 'JSON.parse("{}")', settings);
}

/**
 * @type {(page: PlainPage, chunks: string, builds: string) =>
 *   { tag: string, part: string, text: string }[]}
 */
function languageParts(page, chunks, builds) {
  const [[firstProtocol]] = protocolNames();
  const folder = outputFolder(page, builds);
  const read = (/** @type {string} */ name) => readFileSync(join(folder, name), "utf8");
  /** @type {Record<string, Origin>} */
  const origins = JSON.parse(read("origins.json"));
  const parts = keysOfParts(page, origins);
  const main = parts.get(MAIN);
  // A tour may share a text with a story, which is then its origin.
  const tourFiles = chunks.match(/^tour_.*/gm)?.flatMap((line) => line.split(" "));
  const ofTours = new Set(tourFiles?.flatMap((file) => [...parts.get(file) ?? []]));
  return Object.keys(WHOLE_LANGUAGES).flatMap((tag) => {
    const [, plurals, ...entries] = read(`${tag}.pack`).split("\0");
    /** @type {(part: string, key: string) => boolean | undefined} */
    const has = (part, key) => (part === QUOTED
      ? !main?.has(key) && (ofTours.has(key) || mayBeQuoted(origins[key], firstProtocol))
      : parts.get(part)?.has(key));
    return [...parts.keys(), QUOTED].map((part) => {
      const own = entries.filter((entry) => has(part, entry.slice(0, KEY_DIGITS)));
      return { tag, part, text: [tag, part === MAIN ? plurals : "", ...own].join("\0") };
    });
  });
}

/**
 * Whether a link or a file may bring this text along without the chunk that has it. A text without
 * an origin is from an earlier release.
 * @type {(origin: Origin | undefined, firstProtocol: string) => boolean}
 */
function mayBeQuoted(origin, firstProtocol) {
  if (!origin) return true;
  const { part, context, needles } = origin;
  const mayBeName = context.includes(".") && needles[0]?.length <= NAME_LENGTH_MAX;
  return mayBeName || part === "tours" || context.includes(".figure.") ||
    context.startsWith(`${firstProtocol}/`);
}

/**
 * What the build script of `crates/teaching/languages` has written. Cargo keeps the folders of
 * earlier builds, so this takes the one whose packs are in the page. @type {(page: PlainPage,
 * builds: string) => string}
 */
function outputFolder({ packed, read }, builds) {
  const chunks = [...packed.keys()].filter(isWholeLanguage).map(read);
  const isInPage = (/** @type {string} */ pack) =>
    chunks.some((chunk) => chunk.includes(readFileSync(pack)));
  const found = globSync("**/origins.json", { cwd: builds })
    .map((origins) => join(builds, dirname(origins)))
    .find((out) => Object.keys(WHOLE_LANGUAGES).every((tag) => isInPage(join(out, `${tag}.pack`))));
  if (!found) throw new Error(`the languages of the page are not in ${builds}`);
  return found;
}

/**
 * A text that is found nowhere is put together by code, and belongs to the main part.
 * @type {(page: PlainPage, origins: Record<string, Origin>) => Map<string, Set<string>>}
 */
function keysOfParts({ packed, read }, origins) {
  const keysIn = finder(origins);
  /** @type {Map<string, Set<string>>} */
  const found = new Map();
  for (const file of [...packed.keys()].filter((name) => !isWholeLanguage(name))) {
    found.set(partOf(file), new Set([...found.get(partOf(file)) ?? [], ...keysIn(read(file))]));
  }
  const anywhere = new Set([...found.values()].flatMap((keys) => [...keys]));
  const nowhere = Object.keys(origins).filter((key) => !anywhere.has(key));
  const main = new Set([...found.get(MAIN) ?? [], ...nowhere]);
  const parts = new Map([[MAIN, main]]);
  for (const [part, keys] of found) {
    const own = [...keys].filter((key) => !main.has(key));
    if (own.length >= TEXTS_MIN) parts.set(part, new Set(own));
    else own.forEach((key) => main.add(key));
  }
  return parts;
}

/**
 * Makes a function that finds the keys of all texts in a file, in one pass.
 * @type {(origins: Record<string, Origin>) => (file: Buffer) => Set<string>}
 */
function finder(origins) {
  /** @type {Map<number, { key: string, needle: string }[]>} */
  const byPrefix = new Map();
  for (const [key, { needles }] of Object.entries(origins)) {
    const all = needles.map((needle) => Buffer.from(needle));
    for (const bytes of all.filter(({ length }) => length >= PREFIX_BYTES)) {
      const prefix = bytes.readUIntLE(0, PREFIX_BYTES);
      if (!byPrefix.has(prefix)) byPrefix.set(prefix, []);
      byPrefix.get(prefix)?.push({ key, needle: bytes.toString("latin1") });
    }
  }
  return (file) => {
    const [text, keys] = [file.toString("latin1"), new Set()];
    for (let index = 0; index + PREFIX_BYTES <= file.length; index += 1) {
      const candidates = byPrefix.get(file.readUIntLE(index, PREFIX_BYTES));
      if (!candidates) continue;
      for (const { key, needle } of candidates) if (text.startsWith(needle, index)) keys.add(key);
    }
    return keys;
  };
}
