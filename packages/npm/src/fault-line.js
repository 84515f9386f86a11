// The element <fault-line>. It wraps a frame, so that no program, style or crash of Faultline
// reaches the host page. README.md is its manual.

/** @import * as Types from "../types.js" */
import { OPTIONS, frameAddress, isOn, loadFrame } from "./address.js";
import { Channel } from "./channel.js";
import { hasStill, scriptOf } from "./children.js";
import { FaultLineError } from "./error.js";
import { watchFences } from "./fences.js";
import { fetchText, openingRequests } from "./file.js";
import { hostTheme, themeProbe } from "./host-theme.js";
import { loadWhenNear } from "./nearness.js";
import { handKeyToDeck, isOnLeftSlide, joinSlide, takeArrowKeys } from "./slides.js";
import { StepViewer, stripOf } from "./steps.js";
import { folderOfSteps, storedSteps } from "./stored-steps.js";
import { FIRST_HEIGHT, setStyles } from "./styles.js";

/**
 * A frame, and what the element knows about it.
 * @typedef {object} Shown
 * @property {HTMLIFrameElement} frame
 * @property {Channel} channel
 * @property {AbortController} listening
 * @property {URL} address
 * @property {boolean} isBehind whether children or pictures are shown until the frame is ready
 * @property {string | null} theme the one that the frame has been given
 * @property {StepViewer | null} viewer the pictures that `faultline figures` has drawn
 */

const SANDBOX = "allow-scripts allow-same-origin allow-downloads allow-modals allow-popups "
  + "allow-popups-to-escape-sandbox";
/** So long after the frame has loaded the fallback is shown, until the frame answers after all. */
const SILENCE_MS_MAX = 20_000;
/** The strip for paper is drawn this long after a figure has started. */
const STRIP_DELAY_MS = 500;

/** Without a document the module can be imported, and does nothing. */
const Base = globalThis.HTMLElement ?? class {};

/** @type {typeof Types.FaultLineElement} */
export const FaultLineElement = class extends Base {
  /** @type {string | undefined} */
  static site;
  static observedAttributes =
    ["site", "story", "concept", "link", "src", "sandbox", "label", "loading", ...OPTIONS];

  #root = this.attachShadow({ mode: "open" });
  #probe = themeProbe(() => this.#followTheme());
  /** @type {Shown | null} */
  #shown = null;
  /** @type {Types.FaultLineError | null} Why the fallback is shown. */
  #failure = null;
  /** Whether the frame is not yet what the attributes say. */
  #isStale = false;
  /** @type {string | null} */
  #script = null;
  #hasStill = false;
  #height = FIRST_HEIGHT;
  #children = new MutationObserver(() => {
    // A picture that arrives late does not restart a run.
    const hasNewStill = hasStill(this) !== this.#hasStill && !this.#shown?.channel.isOpen;
    if (hasNewStill || scriptOf(this) !== this.#script) this.#renewSoon();
  });

  connectedCallback() {
    this.#children.observe(this, { childList: true, characterData: true, subtree: true });
    this.#renewSoon();
  }

  disconnectedCallback() {
    this.#children.disconnect();
    this.#close();
  }

  /** With this method, `moveBefore` keeps the frame and its run. */
  connectedMoveCallback() {}

  /** @param {string} name @param {string | null} before @param {string | null} now */
  attributeChangedCallback(name, before, now) {
    if (name === "loading" && now === "eager" && !this.#isStale) this.#attach();
    if (name === "label" || name === "loading") this.#describeFrame();
    else if (name === "theme") this.#followTheme();
    else if (before !== now) this.#renewSoon();
  }

  hello() { return this.request("hello"); }
  /** @param {{ link: string } | { scenario: string }} what */
  async load(what) { await this.request("load", what); }
  async play() { await this.request("play"); }
  async pause() { await this.request("pause"); }
  async step() { await this.request("step"); }
  async stepBack() { await this.request("stepBack"); }
  /** @param {{ timeUs: number } | { events: number }} moment */
  async seek(moment) { await this.request("seek", moment); }
  /** @param {number} [speed] */
  async setSpeed(speed) { await this.request("setSpeed", { speed }); }
  getState() { return this.request("getState"); }
  async getLink() { return String((await this.request("getLink")).link); }
  /** @param {"PageDown" | "PageUp"} key */
  async key(key) { await this.request("key", { key }); }
  /** @param {Types.Theme} theme */
  async setTheme(theme) { await this.request("setTheme", { theme }); }
  async getSteps() { return (await this.request("getSteps")).story; }
  getResults() { return this.request("getResults"); }
  /** @param {{ record?: string, name?: string }} [saved] */
  async resume(saved) { await this.request("resume", saved); }

  /** @param {string} type @param {Record<string, unknown>} [fields] @returns {Promise<any>} */
  async request(type, fields) {
    this.#renew();
    if (this.#failure) throw this.#failure;
    if (!this.#shown) throw new FaultLineError("closed", "The element is not in a document.");
    // The caller should not have to wait until the reader scrolls here.
    this.#shown.frame.loading = "eager";
    this.#attach();
    const answer = await this.#shown.channel.request(type, fields);
    if (type === "load") this.#renewStrip();
    return answer;
  }

  /** @param {FocusOptions} [options] */
  focus(options) {
    const next = this.#root.querySelector(".steps:not(.replaced) .next");
    (next instanceof HTMLElement ? next : this.#shown?.frame)?.focus(options);
  }

  /** Attributes that change together load one frame. */
  #renewSoon() {
    this.#isStale = true;
    // The parser connects an element before it has read its children.
    if (this.ownerDocument.readyState === "loading") setTimeout(() => this.#renew());
    else queueMicrotask(() => this.#renew());
  }

  #renew() {
    if (!this.#isStale) return;
    this.#isStale = false;
    this.#close();
    if (!this.isConnected) return;
    [this.#script, this.#hasStill] = [scriptOf(this), hasStill(this)];
    try {
      if (!("adoptedStyleSheets" in Document.prototype)) {
        throw new FaultLineError("site", "This browser is too old for Faultline.");
      }
      this.#open(this.#address());
    } catch (error) {
      this.#fail(/** @type {Types.FaultLineError} */ (error));
    }
  }

  #address() {
    return frameAddress(this, this.getAttribute("site") || FaultLineElement.site, this.#script);
  }

  #close() {
    this.#shown?.listening.abort();
    this.#shown?.channel.close(new FaultLineError("closed", "The frame was removed or replaced."));
    this.#shown = this.#failure = null;
    this.#height = FIRST_HEIGHT;
    this.#root.replaceChildren();
  }

  /** @param {URL} address */
  #open(address) {
    const frame = this.ownerDocument.createElement("iframe");
    const [isFigure, loading] = [isOn(address.searchParams.get("figure")), this.#loading()];
    const [channel, listening] = [new Channel(frame), new AbortController()];
    const { signal } = listening;
    const hasScript = isFigure && this.#script !== null;
    const viewer =
      hasScript && folderOfSteps() ? new StepViewer(address.searchParams, signal) : null;
    const isBehind =
      viewer !== null || (isFigure && this.#hasStill) || (hasScript && loading === "lazy");
    this.#shown = { frame, channel, listening, address, isBehind, theme: null, viewer };
    this.#root.append(this.#probe, ...(isBehind ? [this.ownerDocument.createElement("slot")] : []));
    const pictures = viewer && this.#showPictures(this.#shown, viewer);
    this.#restyle();
    frame.part.add("frame");
    frame.classList.toggle("figure", isFigure);
    frame.inert = isBehind;
    // A frame with the host's own origin could lift this sandbox, and browsers warn of that.
    const isOwn = address.origin === new URL(this.ownerDocument.URL).origin;
    const sandbox = this.getAttribute("sandbox") ?? (isOwn ? null : SANDBOX);
    if (sandbox !== null) frame.setAttribute("sandbox", sandbox);
    frame.allow = "fullscreen *; clipboard-write *";
    this.#describeFrame();
    // Until the file is open, or if the script is wrong, the frame shows another run.
    if (this.#src() || this.#script !== null) frame.style.opacity = "0";
    this.#listen(this.#shown);
    if (isFigure) {
      const onShownOrLeft = () => channel.tellSlide(!isOnLeftSlide(this));
      joinSlide(this, { turn: (forward) => this.#turn(forward), onShownOrLeft }, signal);
    }
    if (isBehind && loading !== "eager") {
      void Promise.resolve(pictures).then(() => loadWhenNear(this, signal, () => this.getState()));
      addEventListener("beforeprint", () => this.#shown?.viewer ?? this.#attach(), { signal });
    } else {
      this.#attach();
    }
  }

  /** @param {Shown} shown */
  #listen({ frame, channel, address, listening: { signal } }) {
    let hasAnswered = false;
    frame.addEventListener("load", () => setTimeout(() => {
      if (hasAnswered || signal.aborted) return;
      this.#fail(new FaultLineError("site", `Faultline does not answer at ${address.pathname}.`));
    }, SILENCE_MS_MAX));
    this.ownerDocument.defaultView?.addEventListener("message", ({ source, data }) => {
      if (!source || source !== frame.contentWindow) return;
      const { app, v, type, id, ...fields } = data ?? {};
      if (app !== "faultline" || v !== 1) return;
      hasAnswered = true;
      if (typeof id === "number") channel.settle(id, type, fields);
      else if (type === "ready") void this.#begin(fields);
      else if (type === "size") this.#resize(fields.height);
      else if (type === "key") this.#takeKey(channel, fields);
      else if (channel.isOpen || !["tick", "event"].includes(type)) this.#tell(type, fields);
    }, { signal });
  }

  /** @param {Shown} shown @param {StepViewer} viewer */
  async #showPictures(shown, viewer) {
    this.#root.append(viewer.element);
    this.#followTheme();
    const story = await storedSteps(this.#script ?? "", this.lang);
    if (shown !== this.#shown) return;
    if (story) {
      viewer.show(story);
      this.#root.append(stripOf(story));
    } else {
      viewer.element.remove();
      shown.viewer = null;
      if (this.#failure) this.#fail(this.#failure);
    }
    this.#restyle();
    this.#followTheme();
  }

  /** Asks the live figure for its strip. An author's own still picture is printed instead. */
  #renewStrip() {
    const shown = this.#shown;
    if (this.#hasStill || !shown?.frame.classList.contains("figure")) return;
    setTimeout(async () => {
      // Without a story, the frame itself is printed.
      const strip = await shown.channel.request("getSteps")
        .then(({ story }) => stripOf(story)).catch(() => null);
      if (shown !== this.#shown) return;
      this.#root.querySelector(".strip")?.remove();
      if (strip) this.#root.append(strip);
      this.#restyle();
    }, STRIP_DELAY_MS);
  }

  /** A film has no steps for a clicker. @param {boolean} forward */
  async #turn(forward) {
    if (!this.#shown || isOn(this.#shown.address.searchParams.get("loop"))) return false;
    const { channel, viewer } = this.#shown;
    return channel.isOpen ? channel.turn(forward) : Boolean(viewer?.turn(forward));
  }

  /** @param {Channel} channel @param {{ key: string }} fields */
  #takeKey(channel, fields) {
    if (channel.takeKeyBack()) return;
    // Not every browser lets a frame give the keyboard back by itself.
    if (this.#root.activeElement) this.#shown?.frame.blur();
    this.#tell("key", fields);
    if (!channel.awaits("key")) handKeyToDeck(this, fields.key);
  }

  #restyle() {
    setStyles(this.#root, this.#failure || this.#shown?.isBehind ? null : this.#height);
  }

  #loading() {
    return this.getAttribute("loading");
  }

  #src() {
    return this.#script === null ? this.getAttribute("src")?.trim() : undefined;
  }

  /** Lets the frame load, unless it does. */
  #attach() {
    if (!this.#shown || this.#shown.frame.parentNode) return;
    const { frame, address } = this.#shown;
    const theme = this.#wantedTheme();
    if (theme) address.searchParams.set("theme", theme);
    loadFrame(frame, address);
    this.#root.append(frame);
  }

  /** The whole page has a menu in which its reader chooses the theme. */
  #wantedTheme() {
    const options = this.#address().searchParams;
    return options.get("theme") ?? (isOn(options.get("embed")) ? hostTheme(this.#probe) : null);
  }

  #followTheme() {
    if (!this.#shown || this.#isStale) return;
    const theme = this.#wantedTheme();
    this.#shown.viewer?.setTheme(theme);
    if (!this.#shown.channel.isOpen || theme === this.#shown.theme) return;
    this.#shown.theme = theme;
    // A site of an earlier release keeps its theme.
    this.#shown.channel.request("setTheme", { theme: theme ?? "auto" }).catch(() => {});
  }

  /** The frame is ready, or ready again after it has reloaded itself. @param {Types.Ready} ready */
  async #begin(ready) {
    if (!this.#shown) return;
    const shown = this.#shown;
    const { frame, channel, address, listening: { signal } } = shown;
    if (channel.isOpen) channel.close(new FaultLineError("closed", "The frame has reloaded."));
    if (this.#failure && !shown.viewer) this.#showFrame();
    const mistake = this.#script === null ? undefined : ready.scriptError;
    try {
      if (mistake && !ready.scriptPlays) throw new FaultLineError("scenario", mistake);
      const src = this.#src();
      const unsent = address.hash ? null : this.#script;
      const text = src ? await fetchText(src, this.baseURI, signal) : unsent;
      const requests = text === null ? [] : openingRequests(text, address.searchParams);
      for (const [type, fields] of requests) await channel.request(type, fields, true);
      if (shown.isBehind) await shown.viewer?.lead(channel);
    } catch (error) {
      if (!signal.aborted) this.#fail(/** @type {Types.FaultLineError} */ (error));
      return;
    }
    if (shown.isBehind || this.#failure) this.#showFrame();
    frame.style.opacity = "";
    channel.open();
    if (shown.viewer) shown.viewer.giveWay(frame, channel);
    else this.#renewStrip();
    if (isOnLeftSlide(this)) channel.tellSlide(false);
    takeArrowKeys(this, frame);
    shown.theme = address.searchParams.get("theme");
    this.#followTheme();
    this.#tell("ready", ready);
    if (mistake) this.#tell("error", { code: "scenario", message: mistake });
  }

  /** Shows the frame in place of the children. A figure keeps its still picture for paper. */
  #showFrame() {
    if (!this.#shown) return;
    const { frame } = this.#shown;
    this.#removeFallback();
    if (this.#hasStill && frame.classList.contains("figure")) {
      this.#root.append(this.ownerDocument.createElement("slot"));
    }
    this.#failure = null;
    this.#shown.isBehind = frame.hidden = frame.inert = false;
    this.#restyle();
  }

  #removeFallback() {
    for (const fallback of this.#root.querySelectorAll("slot, pre, p")) fallback.remove();
  }

  /** Shows the pictures, or the children and the cause. @param {Types.FaultLineError} error */
  #fail(error) {
    this.#failure = error;
    this.#shown?.channel.close(error);
    if (this.#shown) this.#shown.frame.hidden = true;
    this.#removeFallback();
    /** @type {(name: string, part: string, text: string) => HTMLElement} */
    const add = (name, part, text) => {
      const element = this.#root.appendChild(this.ownerDocument.createElement(name));
      element.part.add(part);
      element.textContent = text;
      return element;
    };
    if (this.#shown?.viewer) {
      this.#shown.viewer.stayForGood();
    } else {
      this.#root.append(this.ownerDocument.createElement("slot"));
      if (this.#script && !this.querySelector("pre")) add("pre", "script", this.#script);
      add("p", "error", error.message).classList.toggle("mistake", this.#script !== null);
    }
    this.#restyle();
    this.#tell("error", { code: error.code, message: error.message });
  }

  /** @param {number} height */
  #resize(height) {
    if (!Number.isFinite(height) || this.#failure) return;
    this.#height = `${height}px`;
    this.#restyle();
    // An element that was not displayed has missed the changes of its colours.
    this.#followTheme();
    this.#tell("size", { height });
  }

  #describeFrame() {
    if (!this.#shown) return;
    const { frame, isBehind } = this.#shown;
    frame.title = this.getAttribute("label") || "Faultline";
    // A figure that has not been loaded would be missing on paper.
    const loading = this.#loading() ?? (frame.classList.contains("figure") ? "eager" : "lazy");
    frame.loading = isBehind || loading === "eager" ? "eager" : "lazy";
  }

  /** @param {string} type @param {object} detail */
  #tell(type, detail) {
    const options = { detail, bubbles: true, composed: true };
    this.dispatchEvent(new CustomEvent(`faultline-${type}`, options));
  }
};

if (globalThis.customElements && !customElements.get("fault-line")) {
  customElements.define("fault-line", FaultLineElement);
  folderOfSteps();
  watchFences();
}
