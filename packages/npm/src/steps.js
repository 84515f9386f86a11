// A story as pictures and captions: one step at a time until the live figure takes over, and all
// of them on paper. Texts become text nodes and pictures become images, so neither can run code.

/** @import { Step, StepPicture, Steps } from "../types.js" */
/** @import { Channel } from "./channel.js" */

/** A press that has begun on a button of the pictures gets this long to end there. */
const PRESS_MS = 300;

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name @param {string} className @param {(Node | string)[]} children
 */
function made(name, className, ...children) {
  const element = document.createElement(name);
  if (className) element.className = className;
  element.append(...children);
  return element;
}

/** @param {string} svg */
const imageUrl = (svg) => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** @param {Step} step */
function paragraphsOf({ caption, answers }) {
  const paragraphs = caption.map((parts) => made("div", "", ...parts.map(([style, text]) =>
    (style === "em" || style === "code" ? made(style, "", text) : text))));
  paragraphs.at(-1)?.append(...answers.flatMap((text) => [" ", made("span", "answer", text)]));
  return paragraphs;
}

/** All steps, for paper. @param {Steps} story */
export function stripOf({ title, steps }) {
  const panels = steps.map((step, index) => {
    const [{ light, width, height }] = step.pictures;
    const image = Object.assign(made("img", ""), { src: imageUrl(light), alt: title });
    const letter = steps.length > 1 ? [made("b", "", step.letter)] : [];
    const texts = made("div", "", ...paragraphsOf(step));
    // As on the screen, an answer comes with the step after its question, if there is one.
    const earlier = steps[index - 1]?.verdict;
    if (earlier) texts.prepend(made("div", "", earlier));
    if (step.verdict && index === steps.length - 1) texts.append(made("div", "", step.verdict));
    const caption = made("figcaption", "", ...letter, texts);
    return made("figure", "", Object.assign(image, { width, height }), caption);
  });
  const strip = made("div", "strip", ...panels);
  const isWide = steps.length === 1 || steps[0].pictures[0].width > 700;
  strip.style.setProperty("--columns", isWide ? "1" : "2");
  strip.style.setProperty("--slide-columns", String(Math.ceil(Math.sqrt(steps.length))));
  strip.part.add("strip");
  return strip;
}

/** One step with *Back* and *Next*. Until its story has arrived, it only takes up the space. */
export class StepViewer {
  #image = made("img", "");
  #stage = made("div", "stage");
  #captions = made("div", "captions");
  #back = made("button", "back");
  #next = made("button", "next");
  #position = made("span", "");
  #note = made("span", "note");
  #controls = made("div", "controls");
  element = made("div", "steps", this.#stage, this.#captions, this.#controls);
  /** @type {Steps | null} */
  #story = null;
  #index = 0;
  #wasTurned = false;
  #options;

  /** @param {URLSearchParams} options those of the frame @param {AbortSignal} signal */
  constructor(options, signal) {
    this.#options = options;
    this.element.part.add("steps");
    this.element.setAttribute("role", "group");
    this.#controls.hidden = options.get("controls") === "none";
    this.#note.hidden = true;
    this.#back.onclick = () => this.turn(false);
    this.#next.onclick = () => this.turn(true);
    this.element.onkeydown = (event) => {
      if (/^Page/.test(event.key) && this.turn(event.key === "PageDown")) event.preventDefault();
    };
    const sizes = new ResizeObserver(() => this.#showPicture());
    sizes.observe(this.#stage);
    signal.addEventListener("abort", () => sizes.disconnect());
  }

  /** @param {Steps} story */
  show(story) {
    this.#story = story;
    this.element.setAttribute("aria-label", story.title);
    this.#image.alt = story.title;
    this.#stage.append(this.#image);
    this.#captions.append(...story.steps.map((step) => made("div", "", ...paragraphsOf(step))));
    this.#note.append(story.unavailable);
    if (story.steps[0].timeUs !== null) {
      this.#controls.append(this.#back, this.#position, this.#next);
    }
    this.#controls.append(this.#note);
    this.#showStep(story);
  }

  /** Goes one step on or back, and returns whether there is one. @param {boolean} forward */
  turn(forward) {
    const index = this.#index + (forward ? 1 : -1);
    if (!this.#story?.steps[index]) return false;
    [this.#index, this.#wasTurned] = [index, true];
    this.#captions.setAttribute("aria-live", "polite");
    this.#showStep(this.#story);
    return true;
  }

  /** @param {string | null} theme */
  setTheme(theme) {
    const isDark = theme === "dark" || theme === "contrast" ||
      (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
    this.element.classList.toggle("dark", isDark);
    this.#showPicture();
  }

  /** The live figure will not come. */
  stayForGood() {
    this.#note.hidden = this.#controls.hidden = false;
    this.element.classList.remove("replaced");
  }

  /**
   * Brings the live figure to the step of the reader, who may go on meanwhile.
   * @param {Channel} channel
   */
  async lead(channel) {
    if (this.element.matches(":active")) await new Promise((end) => setTimeout(end, PRESS_MS));
    for (let reached = -1; reached !== this.#index;) {
      reached = this.#index;
      const timeUs = this.#story?.steps[reached].timeUs ?? null;
      if (timeUs === null || (!this.#wasTurned && this.#options.has("t"))) return;
      if (this.#wasTurned) await channel.request("pause", {}, true);
      await channel.request("seek", { timeUs }, true);
    }
  }

  /**
   * Leaves its place and the focus to the live figure. It still determines the height.
   * @param {HTMLIFrameElement} frame @param {Channel} channel
   */
  giveWay(frame, channel) {
    // A story that plays by itself then stays at this step until its caption has been read.
    for (const isShown of [false, true]) channel.tellSlide(isShown);
    const button = this.element.querySelector("button:focus")?.className;
    if (button) {
      frame.focus({ preventScroll: true });
      // A site of an earlier release does not know this request.
      channel.request("focus", { button }).catch(() => {});
    }
    this.element.classList.add("replaced");
  }

  /** @param {Steps} story */
  #showStep({ steps, back, next }) {
    const index = this.#index;
    /** @type {(button: HTMLElement, name: string, leadsTo: Step | undefined) => void} */
    const label = (button, name, leadsTo) => {
      button.replaceChildren(made("span", "", name));
      button.setAttribute("aria-label", name);
      // A button that is disabled would lose the focus.
      button.setAttribute("aria-disabled", String(!leadsTo));
    };
    label(this.#back, back, steps[index - 1]);
    label(this.#next, steps[index].button ?? next, steps[index + 1]);
    this.#position.textContent = steps[index].position;
    this.#captions.querySelector("[aria-current]")?.removeAttribute("aria-current");
    this.#captions.children[index].setAttribute("aria-current", "step");
    this.#showPicture();
  }

  #showPicture() {
    const { clientWidth, clientHeight } = this.#stage;
    /** Shrinking a picture is worse than leaving space around it. @param {StepPicture} picture */
    const misfit = ({ width, height }) => Math.abs(width - clientWidth) +
      2 * Math.max(0, width - clientWidth, height - clientHeight);
    const pictures = [...this.#story?.steps[this.#index].pictures ?? []];
    const [best] = pictures.sort((one, other) => misfit(one) - misfit(other));
    if (!best) return;
    const url = imageUrl((this.element.classList.contains("dark") && best.dark) || best.light);
    if (url !== this.#image.getAttribute("src")) this.#image.src = url;
  }
}
