// Loads the pictures that `faultline figures` has drawn for a script.

/** @import { Steps } from "../types.js" */
import { FOLDER_ATTRIBUTE, loadedUrl } from "./address.js";

/** The other figures leave the connection to the first one for this long at most. */
const HEAD_START_MS = 500;

/** It is kept, because a site may change its URL without reloading. @type {URL | undefined} */
let storedFolder;
/** @type {Promise<unknown> | undefined} */
let headStart;

/** The folder of the pictures, if the command has added its tag to this page. */
export function folderOfSteps() {
  const name = document.querySelector(`[${FOLDER_ATTRIBUTE}]`)?.getAttribute(FOLDER_ATTRIBUTE);
  if (name) storedFolder ??= new URL(name, loadedUrl());
  return storedFolder;
}

/**
 * The same as `Block::key` in `crates/cli/src/figures/block.rs`.
 * @param {string} script @param {string} language
 */
function keyOf(script, language) {
  const text = script.replace(/[ \t\r]+$/gm, "").replace(/^[ \t\n]+|\n+$/g, "");
  let hash = 0xcbf29ce484222325n;
  for (const byte of new TextEncoder().encode(text)) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  }
  const shipped = /^(es|zh)\b/.exec(language.toLowerCase())?.[0] ?? "en";
  return `${shipped}-${hash.toString(16).padStart(16, "0")}`;
}

/** @param {string} key @returns {Promise<Steps>} */
async function fetchSteps(key) {
  const file = document.createElement("script");
  file.setAttribute("charset", "utf-8");
  file.src = new URL(`${key}.js`, folderOfSteps()).href;
  await new Promise((resolve) => {
    file.onload = file.onerror = resolve;
    document.head.append(file);
  });
  file.remove();
  const packed = Uint8Array.from(atob(file.dataset.steps ?? ""), (byte) => byte.charCodeAt(0));
  const json = new Blob([packed]).stream().pipeThrough(new DecompressionStream("deflate"));
  return new Response(json).json();
}

/**
 * The steps of a script, or `null` if it has not been drawn. Every figure loads them at once,
 * because a page does not wait for files when it is printed.
 * @param {string} script @param {string} language
 */
export function storedSteps(script, language) {
  const steps =
    Promise.resolve(headStart).then(() => fetchSteps(keyOf(script, language))).catch(() => null);
  headStart ??= Promise.race([steps, new Promise((resolve) => setTimeout(resolve, HEAD_START_MS))]);
  return steps;
}
