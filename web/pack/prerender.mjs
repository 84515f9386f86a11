// Runs the page's program in Node, in a document that is not displayed, and takes what it shows
// before any time has passed.

import { setImmediate } from "node:timers/promises";
import { asClassic, requirePackage } from "./tools.mjs";

/**
 * @typedef {object} Visit
 * @property {string} fragment
 * @property {string} language its entry in `<meta name="languages">`
 * @property {boolean} isTouch
 * @property {number[]} scene the picture's width and height, because this document has no layout
 *
 * @typedef {Omit<Opening, "pages"> & { page: string }} Rendering
 */

/** How long the program has for one page. */
const RENDERING_MS = 120_000;
/** What cannot be seen before the page is live. */
const UNSEEN = "[hidden], details > :not(summary), .overlays, .node-list, .key-hint, " +
  "[aria-live], .notices, .first-screen :is(.tools-area, .header-action)";

/**
 * Gives a function that renders one visit of a page.
 * @param {import("./plain-page.mjs").PlainPage} page
 * @returns {Promise<(visit: Visit) => Promise<Rendering>>}
 */
export async function prerenderer({ html, names, read }) {
  const script = asClassic(String(read(names.script)));
  const program = await WebAssembly.compile(read(names.program));
  return async (visit) => {
    const window = windowFor(visit, read);
    const { document } = window;
    document.head.innerHTML = html.match(/<meta name[^>]*>|<title>.*?<\/title>/g)?.join("");
    const isBuilt = watch(window);
    window.eval(script);
    // wasm-bindgen accepts only an object that was made in its own window.
    await window.eval("(it) => faultlineLoader.exports.default({ module_or_path: it })")(program);
    const deadline = Date.now() + RENDERING_MS;
    while (!await isBuilt()) {
      if (Date.now() > deadline) throw new Error(`#${visit.fragment} was not drawn`);
    }
    const rendering = {
      title: document.title,
      styles: document.adoptedStyleSheets.map((/** @type {any} */ it) => it.rules).join(""),
      stored: { ...window.localStorage },
      page: markupOf(document.querySelector(".page")),
    };
    await window.happyDOM.close();
    return rendering;
  };
}

/** A window in which time stands still. @type {(visit: Visit, read: Function) => any} */
function windowFor({ fragment, language, isTouch, scene }, read) {
  const window = new (requirePackage("happy-dom").Window)({ url: `http://localhost/#${fragment}` });
  Object.defineProperties(window.HTMLElement.prototype, {
    clientWidth: { configurable: true, value: scene[0] },
    clientHeight: { configurable: true, value: scene[1] },
  });
  Object.defineProperty(window.document, "adoptedStyleSheets", { writable: true, value: [] });
  return Object.assign(window, {
    setTimeout: () => 0,
    performance: { now: () => 0, mark() {} },
    matchMedia: (/** @type {string} */ query) => ({ matches: isTouch && query.includes("coarse") }),
    // The global object of a script is not the instance that stands for it.
    Window: { [Symbol.hasInstance]: () => true },
    // It only marks what is not translated, and the library's records lack methods.
    MutationObserver: class { observe() {} },
    // The library would drop the rules that it does not know.
    CSSStyleSheet: class {
      replaceSync(/** @type {string} */ rules) { this.rules = rules; }
    },
    faultlineLoader: {
      query: () => "",
      fragment: () => fragment,
      hasFirstScreen: () => true,
      isSingleFile: () => false,
      language: () => language,
      async mainTranslations() {},
      async onTranslations() {},
      async quotedTranslations() {},
      read: async (/** @type {string} */ name) => new Uint8Array(read(name)).buffer,
      text: async (/** @type {string} */ name) => String(read(name)),
    },
  });
}

/**
 * Gives a function that lets the program draw a frame, and says whether its page is complete.
 * @type {(window: any) => () => Promise<boolean>}
 */
function watch(window) {
  /** @type {Map<number, Function>} */
  const frames = new Map();
  let [count, before, panic] = [0, "", ""];
  window.faultlinePanic = (/** @type {string} */ message) => { panic = message; };
  window.requestAnimationFrame = (/** @type {Function} */ draw) => {
    frames.set(++count, draw);
    return count;
  };
  window.cancelAnimationFrame = (/** @type {number} */ id) => frames.delete(id);
  // A chunk that is asked for in one frame is then there in the next.
  window.eval(`WebAssembly.instantiate = async (code, imports) => new WebAssembly.Instance(
    code.byteLength ? new WebAssembly.Module(code) : code, imports)`);
  return async () => {
    for (const [id, draw] of [...frames]) if (frames.delete(id)) draw(0);
    await setImmediate();
    const { body } = window.document;
    const failure = panic || window.happyDOM.virtualConsolePrinter.readAsString();
    if (failure) throw new Error(`${window.location.hash} cannot be drawn: ${failure}`);
    const hasChanged = before !== (before = body.innerHTML);
    return !hasChanged && Boolean(body.querySelector(".picture text"));
  };
}

/** The page without what only the program needs. @type {(page: any) => string} */
function markupOf(page) {
  page.classList.add("prerendered");
  for (const element of page.querySelectorAll(UNSEEN)) element.remove();
  // The content security policy forbids this attribute.
  for (const element of page.querySelectorAll("[style]")) element.removeAttribute("style");
  // Only the nodes need to say what they stand for, so that an early click finds them.
  for (const group of page.querySelectorAll(".picture g:not(.node)")) {
    for (const name of ["data-of", "data-to"]) group.removeAttribute(name);
  }
  return page.outerHTML.replace(/><\/(rect|path|polyline|circle|line)>/g, "/>");
}
