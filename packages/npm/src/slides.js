// A figure on a slide of reveal.js, Quarto or Marp: it fits its slide, rests while another one is
// shown, and gets the clicker's keys until its story has no more steps.

import { gatherStrip, spreadStrip } from "./printed-slide.js";

/**
 * What a slide needs of its figure.
 * @typedef {object} SlideFigure
 * @property {(forward: boolean) => Promise<boolean>} turn gives whether there was another step
 * @property {() => void} onShownOrLeft
 */

const SLIDE = ".reveal .slides section, [data-marpit-svg] section";
const LEFT_SLIDE =
  ".reveal section:not(.present), .bespoke-marp-slide:not(.bespoke-marp-active)";
/** The parts of a slide that appear one by one, before and after they have appeared. */
const COMING_PART = ".fragment:not(.visible), [data-bespoke-marp-fragment=inactive]";
const SHOWN_PART = ".fragment.visible, [data-bespoke-marp-fragment=active]";
/** The keys that clickers send, and whether each goes on. */
const CLICKER_KEYS = new Map([
  ["PageDown", true], ["ArrowRight", true], [" ", true], ["PageUp", false], ["ArrowLeft", false],
]);
/** The height below which a figure would be of no use, in pixels of the slide. */
const FITTED_HEIGHT_MIN = 260;

/** @type {Map<Element, SlideFigure>} */
const slideFigures = new Map();
/** Presses are carried out in their order. @type {Promise<unknown>} */
let presses = Promise.resolve();
let isPassingOn = false;

/** Whether an element is on a slide that is not shown. @param {Element} element */
export const isOnLeftSlide = (element) =>
  slideFigures.has(element) && element.closest(LEFT_SLIDE) !== null;

/** Limits the height to what the rest of the slide leaves. @param {HTMLElement} element */
function fitToSlide(element) {
  const slide = /** @type {HTMLElement | null} */ (element.closest(SLIDE));
  if (!slide?.offsetWidth || matchMedia("print").matches) return;
  const [style, deck] = [getComputedStyle(slide), slide.closest(".slides")];
  // On an upright phone, reveal.js shrinks a slide to a third, although it has the whole screen.
  const scale = Number(style.getPropertyValue("--slide-scale"));
  const isShrunk = slide.closest(".scroll-page") && scale < 0.5 && innerHeight > innerWidth;
  element.style.zoom = isShrunk ? String(1 / scale) : "";
  // A slide of a fixed height would begin in the middle of the screen.
  slide.style.setProperty("--slide-height", isShrunk ? "auto" : "");
  if (isShrunk) return element.style.setProperty("--faultline-fit", "70svh");
  const declared = Number(style.getPropertyValue("--slide-height").replace("px", ""));
  const whole = declared || (deck ?? slide).clientHeight;
  const space = whole - parseFloat(style.paddingTop) - parseFloat(style.paddingBottom);
  const figures = [...slide.querySelectorAll("fault-line")].filter((it) => slideFigures.has(it));
  /** @param {number} height */
  const limit = (height) =>
    figures.forEach((figure) => figure.style.setProperty("--faultline-fit", `${height}px`));
  // Figures may be beside text or below each other, so the height is found by bisection.
  let [fitting, tooHigh] = [FITTED_HEIGHT_MIN, space];
  while (tooHigh - fitting > 2) {
    const height = Math.floor((fitting + tooHigh) / 2);
    limit(height);
    if (contentHeight(slide) <= space) fitting = height;
    else tooHigh = height;
  }
  limit(fitting);
  element.style.setProperty("--faultline-fitted", `${element.offsetHeight}px`);
}

/** @param {HTMLElement} slide */
function contentHeight(slide) {
  const edges = [...slide.children].flatMap((child) => {
    const { position, marginTop, marginBottom } = getComputedStyle(child);
    const isInFlow = child instanceof HTMLElement && child.offsetHeight && position !== "absolute";
    if (!isInFlow) return [];
    const [top, bottom] = [child.offsetTop, child.offsetTop + child.offsetHeight];
    return [top - parseFloat(marginTop), bottom + parseFloat(marginBottom)];
  });
  return Math.max(...edges) - Math.min(...edges);
}

/** The figures that the audience sees, in their order. */
const shownFigures = () => [...document.querySelectorAll("fault-line")].filter((element) =>
  slideFigures.has(element) && !isOnLeftSlide(element) &&
  !placeOf(element).closest(`${COMING_PART}, .reveal.overview, .reveal.paused`));

/** The figure of a fenced block stands in for that block. @param {Element} element */
const placeOf = (element) =>
  (element.matches("[data-fence]") && element.nextElementSibling) || element;

/**
 * Whether the deck first has to show a part above a figure, or to hide one below it.
 * @param {Element} element @param {boolean} forward
 */
function waitsForDeck(element, forward) {
  const parts = element.closest(SLIDE)?.querySelectorAll(forward ? COMING_PART : SHOWN_PART) ?? [];
  const side = forward ? Node.DOCUMENT_POSITION_PRECEDING : Node.DOCUMENT_POSITION_FOLLOWING;
  return [...parts].some((part) => placeOf(element).compareDocumentPosition(part) === side);
}

/** Gives a key to the figures, or else to the deck. @param {string} key @param {number} keyCode */
function pressOnSlide(key, keyCode) {
  const forward = Boolean(CLICKER_KEYS.get(key));
  presses = presses.then(async () => {
    for (const element of forward ? shownFigures() : shownFigures().reverse()) {
      if (waitsForDeck(element, forward)) break;
      if (await slideFigures.get(element)?.turn(forward).catch(() => false)) return;
    }
    // Otherwise a figure would keep the keyboard after its slide has gone.
    const focused = document.activeElement?.closest("fault-line")?.shadowRoot?.activeElement;
    if (focused instanceof HTMLElement) focused.blur();
    isPassingOn = true;
    document.body.dispatchEvent(new KeyboardEvent("keydown", { key, keyCode, bubbles: true }));
    isPassingOn = false;
  });
}

/** @param {KeyboardEvent} event */
function onSlideKey(event) {
  const { key, keyCode, altKey, ctrlKey, metaKey, shiftKey } = event;
  if (isPassingOn || !CLICKER_KEYS.has(key) || altKey || ctrlKey || metaKey || shiftKey) return;
  const [target] = event.composedPath();
  const takers = `input, textarea, select, [contenteditable]${key === " " ? ", button" : ""}`;
  if ((target instanceof Element && target.closest(takers)) || shownFigures().length === 0) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  pressOnSlide(key, keyCode);
}

/**
 * After a click in a frame of our own origin, the arrow keys still belong to the clicker, except
 * in the picture and on sliders.
 * @param {Element} element @param {HTMLIFrameElement} frame
 */
export function takeArrowKeys(element, frame) {
  if (!slideFigures.has(element)) return;
  frame.contentDocument?.defaultView?.addEventListener("keydown", (event) => {
    const taker = /** @type {Element} */ (event.target).closest(".stage, .timeline, input");
    if (/^Arrow/.test(event.key) && !taker) onSlideKey(event);
  }, { capture: true });
}

/**
 * The frame had the focus, and has no use for a key. A deck's own script may have taken it already.
 * @param {Element} element @param {string} key
 */
export function handKeyToDeck(element, key) {
  if (!/^Page/.test(key) || !slideFigures.has(element) || isOnLeftSlide(element)) return;
  pressOnSlide(key, key === "PageUp" ? 33 : 34);
}

/**
 * Makes a figure a part of its slide, if it is on one.
 * @param {HTMLElement} element @param {SlideFigure} figure @param {AbortSignal} signal
 */
export function joinSlide(element, figure, signal) {
  const slide = element.closest(SLIDE);
  if (!element.toggleAttribute("data-on-slide", slide !== null) || !slide) return;
  slideFigures.set(element, figure);
  addEventListener("keydown", onSlideKey, { capture: true });
  const sizes = new ResizeObserver(() => requestAnimationFrame(() => {
    fitToSlide(element);
    // The deck centres its slide again.
    if (element.closest(".reveal.ready")) dispatchEvent(new Event("resize"));
  }));
  for (const part of [element, slide]) sizes.observe(part);
  // Marp reports no sizes for slides that have not been shown.
  addEventListener("beforeprint", () => fitToSlide(element), { signal });
  addEventListener("beforeprint", () => spreadStrip(element), { signal });
  addEventListener("afterprint", () => gatherStrip(element), { signal });
  // A preview may apply the styles for paper without these events.
  matchMedia("print").addEventListener("change", ({ matches }) =>
    (matches ? spreadStrip : gatherStrip)(element), { signal });
  const classes = new MutationObserver(figure.onShownOrLeft);
  for (const part of [slide, slide.parentElement?.closest("section, svg")]) {
    if (part) classes.observe(part, { attributeFilter: ["class"] });
  }
  signal.addEventListener("abort", () => {
    slideFigures.delete(element);
    gatherStrip(element);
    sizes.disconnect();
    classes.disconnect();
  });
}
