// Turns what a generator of sites has made of a fenced block `faultline` into a figure.
//
// The block stays as it is, because a framework may own it. Generators that hydrate their pages
// wrap it in a `div`, and take any new sibling for a part of their own text. So there the figure
// goes into a shadow root, which they do not see. A `pre` cannot have one: the figure is put before
// it, and a rule hides the block.

/** @import { FaultLineElement } from "../types.js" */
import { SCRIPT_TYPE } from "./children.js";
import { textOfCode } from "./code-text.js";

/** The generators put the name on the code, on its `pre`, or on a wrapper around both. */
const NAMED = `[class~=language-faultline i], [class~=lang-faultline i],
  [class~=highlight-faultline i], :is(pre, marp-pre, code):is([class~=faultline i],
  [data-language=faultline i], [data-lang=faultline i], [lang=faultline i])`;
const PRE = "pre, marp-pre";
/** The boxes that highlighters, Pandoc and Quarto put around one block. */
const BOX = ".highlight, .sourceCode, .code-copy-outer-scaffold";
/** A line that makes a step. A script without one has no *Next* to wait for. */
const STEP_LINE = /^[ \t]*(>|ask\b|task\b)/im;
const FIGURE = "fault-line[data-fence]";
const FENCE_STYLES = `${FIGURE} + * { display: none !important }
  .reveal ${FIGURE}:has(+ .fragment:not(.visible)) { visibility: hidden }
  :where(${FIGURE}) { margin-block: min(1em, 20px) } :where(${FIGURE} > pre) { overflow-x: auto }`;
/** The wrapper loses the looks of a code block. Whether it is displayed is left to the site. */
const WRAPPER_STYLES = `:host { background: none !important; color: inherit !important;
    border: 0 !important; box-shadow: none !important; padding: 0 !important;
    margin-inline: 0 !important }
  :host::before, :host::after { content: none !important } pre { overflow-x: auto }`;

/** The figures in shadow roots, by their blocks. @type {Map<Element, Element>} */
const shadowed = new Map();

/** @param {string} rules */
function styleSheet(rules) {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  return sheet;
}

/** Each block of the document with its script and its language. */
function fencedBlocks() {
  /** @type {Map<Element, { text: string, language?: string | null }>} */
  const blocks = new Map();
  for (const named of document.querySelectorAll(NAMED)) {
    // Line numbers may have a `pre` of their own, before that of the code.
    const pre = named.closest(PRE) ?? [...named.querySelectorAll(PRE)].at(-1);
    if (!pre || named.parentElement?.closest(`${NAMED}, fault-line, [contenteditable]`)) continue;
    let block = named.contains(pre) ? named : pre;
    while (block.parentElement?.matches(BOX)) block = block.parentElement;
    const language = named.closest("[lang]:not([lang=faultline i])")?.getAttribute("lang");
    blocks.set(block, { text: textOfCode(pre), language });
  }
  return blocks;
}

/** @param {string | null} [language] */
function newFigure(language) {
  const figure = /** @type {FaultLineElement} */ (document.createElement("fault-line"));
  figure.dataset.fence = "";
  figure.setAttribute("loading", "lazy");
  if (language && /^(es|zh)(-|$)/i.test(language)) figure.lang = language;
  const script = document.createElement("script");
  script.type = SCRIPT_TYPE;
  figure.append(script, document.createElement("pre"));
  figure.addEventListener("faultline-ready", () => {
    // If the frame has been replaced meanwhile, the next one gives the title.
    figure.getState().then(({ title }) => figure.setAttribute("label", title), () => {});
  });
  return figure;
}

/**
 * The figure of a block, which is added if there is none yet.
 * @param {Element} block @param {string | null} [language]
 */
function figureOf(block, language) {
  const present = shadowed.get(block) ?? block.previousElementSibling;
  if (present?.matches(FIGURE)) return present;
  const figure = newFigure(language);
  if (block.matches("div.language-faultline")) {
    const root = block.shadowRoot ?? block.attachShadow({ mode: "open" });
    figure.part.add("figure");
    figure.setAttribute("exportparts", "frame, error, script, steps, strip");
    root.adoptedStyleSheets = [styleSheet(WRAPPER_STYLES)];
    root.replaceChildren(figure);
    shadowed.set(block, figure);
  } else {
    block.before(figure);
    // Otherwise reveal.js tries all its languages on the hidden block, which takes seconds.
    block.querySelector(".reveal code")?.classList.add("nohighlight");
    // Each group of highlighted lines would take a press of the clicker.
    block.querySelector(".reveal code")?.removeAttribute("data-line-numbers");
  }
  return figure;
}

/** A framework may reuse a wrapper for other code, which has to show. @param {Element} figure */
function removeFigure(figure) {
  const root = figure.parentNode;
  figure.remove();
  if (!(root instanceof ShadowRoot)) return;
  shadowed.delete(root.host);
  root.adoptedStyleSheets = [];
  root.append(document.createElement("slot"));
}

/** Gives each block a figure with its script, and removes the figures of blocks that are gone. */
function showFences() {
  const unused = new Set([...document.querySelectorAll(FIGURE), ...shadowed.values()]);
  for (const [block, { text, language }] of fencedBlocks()) {
    const figure = figureOf(block, language);
    unused.delete(figure);
    for (const copy of block.querySelectorAll(".reveal code ~ code.fragment")) copy.remove();
    const [script, fallback] = figure.children;
    // The element takes the first line break for that of the tag. And a deck may copy its slides as
    // HTML, in which a caption must not end the script.
    const inside = `\n${text.replace(/<([/!])/g, "<\\$1")}`;
    if (script.firstChild?.nodeValue === inside) continue;
    if (STEP_LINE.test(text)) figure.setAttribute("autoplay", "0");
    else figure.removeAttribute("autoplay");
    script.replaceChildren(inside);
    fallback.replaceChildren(Object.assign(document.createElement("code"), { textContent: text }));
  }
  unused.forEach(removeFigure);
}

/** Shows the blocks of the document from now on, also where a site changes pages in place. */
export function watchFences() {
  if (!("adoptedStyleSheets" in Document.prototype)) return;
  if (document.readyState === "loading") {
    document.addEventListener("DOMContentLoaded", watchFences, { once: true });
    return;
  }
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, styleSheet(FENCE_STYLES)];
  const changes = { childList: true, characterData: true, subtree: true };
  new MutationObserver(showFences).observe(document, changes);
  showFences();
}
