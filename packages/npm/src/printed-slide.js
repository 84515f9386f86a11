// Prints the strip of a figure that is on a slide. The slide has as many steps as stay readable,
// and the others follow on pages of their own.

import { STRIP_STYLES } from "./step-styles.js";

/** What reveal.js and Marp print as one page. */
const PRINTED_PAGE = ".pdf-page, [data-marpit-svg]";
const SEQUEL = "fault-line-sequel";
const SEQUEL_STYLES = `:host { display: none } ${STRIP_STYLES}
  @media print { :host { display: block; break-before: page; break-after: page; background: #fff }
    .strip { padding: 0 32px; row-gap: 0 } figure { padding-top: 16px }
    figure img { max-height: 280px } }`;
/** The labels of a picture that is shrunk further cannot be read. */
const PRINTED_SCALE_MIN = 0.6;
/** Sizes in the strip, in pixels: between panels, and of a caption's lines and letters. */
const [PANEL_GAP, LINE_HEIGHT, LETTER_WIDTH] = [16, 19, 6.5];

/** The pages that follow the slide of each figure. @type {WeakMap<Element, Element>} */
const sequels = new WeakMap();

/**
 * How large the picture of a panel can be, compared with its own size. The height of the caption is
 * estimated, because the strip is not laid out before it is printed.
 * @param {Element} panel @param {number} width @param {number} height
 */
function scaleIn(panel, width, height) {
  const lettersPerLine = Math.max(1, width / LETTER_WIDTH - 6);
  const lines = [...panel.querySelectorAll("figcaption > div > div")]
    // Chinese characters are twice as wide.
    .map(({ textContent }) => (textContent ?? "").replace(/[\u2e80-\uffff]/g, "..").length)
    .reduce((sum, letters) => sum + Math.ceil(letters / lettersPerLine), 0.5);
  const [ownWidth, ownHeight] =
    ["width", "height"].map((name) => Number(panel.querySelector("img")?.getAttribute(name)));
  return Math.min(width / ownWidth, (height - lines * LINE_HEIGHT) / ownHeight);
}

/**
 * The number of columns that gives the largest pictures in this space.
 * @param {Element[]} panels @param {number} width @param {number} height
 */
function bestGrid(panels, width, height) {
  const grids = panels.map((_, index) => {
    const [columns, rows] = [index + 1, Math.ceil(panels.length / (index + 1))];
    const scales = panels.map((panel) =>
      scaleIn(panel, width / columns - PANEL_GAP, height / rows - PANEL_GAP));
    return { columns, scale: Math.min(...scales) };
  });
  return grids.reduce((best, grid) => (grid.scale > best.scale ? grid : best));
}

/** @param {Element[]} panels @param {Element} page */
function addSequel(panels, page) {
  const [sequel, strip] = [SEQUEL, "div"].map((name) => document.createElement(name));
  const [root, sheet] = [sequel.attachShadow({ mode: "open" }), new CSSStyleSheet()];
  const width = page.querySelector("section")?.offsetWidth ?? 0;
  const columns = Math.floor(scaleIn(panels[0], 0.9 * width, Infinity) / PRINTED_SCALE_MIN);
  sheet.replaceSync(SEQUEL_STYLES);
  root.adoptedStyleSheets = [sheet];
  strip.className = "strip";
  strip.style.setProperty("--columns", String(Math.min(Math.max(columns, 1), 3)));
  root.appendChild(strip).append(...panels);
  // The slide may have several figures.
  let last = page;
  while (last.nextElementSibling?.matches(SEQUEL)) last = last.nextElementSibling;
  last.after(sequel);
  return sequel;
}

/** Puts all steps back into the strip of a figure. @param {Element} element */
export function gatherStrip(element) {
  const panels = sequels.get(element)?.shadowRoot?.querySelectorAll("figure") ?? [];
  element.shadowRoot?.querySelector(".strip")?.append(...panels);
  sequels.get(element)?.remove();
  sequels.delete(element);
}

/** Arranges the steps of a figure for paper. @param {HTMLElement} element */
export function spreadStrip(element) {
  const strip = element.shadowRoot?.querySelector(".strip");
  const page = element.closest(PRINTED_PAGE);
  const { offsetWidth: width, offsetHeight: height } = element;
  if (!(strip instanceof HTMLElement) || !width || sequels.has(element)) return;
  const panels = [...strip.children];
  /** @param {number} count */
  const gridOf = (count) => bestGrid(panels.slice(0, count), width, height);
  let count = page ? 1 : panels.length;
  while (count < panels.length && gridOf(count + 1).scale >= PRINTED_SCALE_MIN) count++;
  strip.style.setProperty("--slide-columns", String(gridOf(count).columns));
  if (page && count < panels.length) sequels.set(element, addSequel(panels.slice(count), page));
}
