// With each file of a hosted page, fetches the translations of the texts in it. The program gets
// them before it gets the file. `web/pack/language-parts.mjs` divides a language into these parts.

/// <reference path="loader.d.ts" />
/* global faultlineLoader */

/**
 * Filled in by the build.
 * @type {{ ending: string, parts: string[], partOf: (file: string) => string }}
 */
const { ending, parts, partOf } = JSON.parse("{}");
const readFile = /** @type {Loader["read"]} */ (faultlineLoader.read);

/** The parts that are needed, and that the program does not have yet. @type {Set<string>} */
const wanted = new Set();
/** What is there or on its way, by the name of its file. @type {Map<string, Promise<string>>} */
const texts = new Map();
/** The tag of the language; empty if it has no parts. */
let tag = "";
/** @type {((text: string) => void) | undefined} */
let addToProgram;

/** A failure is forgotten, so that it can be tried again. @param {string} part */
function fetchPart(part) {
  const name = `language-${tag}-${part}${ending}`;
  const text = texts.get(name) ?? readFile(name).then((bytes) => new TextDecoder().decode(bytes));
  texts.set(name, text);
  text.catch(() => texts.delete(name));
  return text;
}

/** If a part does not arrive, its texts are English until it does. @param {string} part */
async function deliver(part) {
  const text = tag && await fetchPart(part).catch(() => "");
  if (text && addToProgram && wanted.delete(part)) addToProgram(text);
}

/** Waits for one part, and tries again those that have failed. @param {string} part */
async function need(part) {
  if (parts.includes(part)) wanted.add(part);
  wanted.forEach(deliver);
  if (wanted.has(part)) await deliver(part);
}

Object.assign(faultlineLoader, /** @type {Partial<Loader>} */ ({
  async read(name) {
    const [bytes] = await Promise.all([readFile(name), need(partOf(name))]);
    return bytes;
  },
  mainTranslations(chosen) {
    tag = chosen;
    const text = fetchPart("page");
    text.catch(() => (tag = ""));
    return text;
  },
  async onTranslations(add) {
    addToProgram = add;
    await Promise.all([...wanted].map(deliver));
  },
  quotedTranslations: () => need("quoted"),
}));
