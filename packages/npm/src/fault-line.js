// The element <fault-line>. It wraps a frame, so that no program, style or crash of Faultline
// reaches the host page. README.md is its manual.

/** @import * as Types from "../types.js" */
import { OPTIONS, frameAddress, isOn } from "./address.js";
import { Channel } from "./channel.js";
import { FaultLineError } from "./error.js";
import { fetchText, openingRequests } from "./file.js";

const SANDBOX =
  "allow-scripts allow-same-origin allow-downloads allow-popups allow-popups-to-escape-sandbox";
/** Until the frame has asked for another. */
const FIRST_HEIGHT = "min(600px, 90vh)";
/** So long after the frame has loaded the fallback is shown, until the frame answers after all. */
const SILENCE_MS_MAX = 20_000;

/** Without a document the module can be imported, and does nothing. */
const Base = globalThis.HTMLElement ?? class {};

/** @type {typeof Types.FaultLineElement} */
export const FaultLineElement = class extends Base {
  /** @type {string | undefined} */
  static site;
  static observedAttributes =
    ["site", "story", "concept", "link", "src", "sandbox", "label", "loading", ...OPTIONS];

  #root = this.attachShadow({ mode: "open" });
  /** @type {{ frame: HTMLIFrameElement, channel: Channel, listening: AbortController } | null} */
  #shown = null;
  /** @type {Types.FaultLineError | null} Why the fallback is shown. */
  #failure = null;
  /** Whether the frame is not yet what the attributes say. */
  #isStale = false;

  connectedCallback() {
    this.#renewSoon();
  }

  disconnectedCallback() {
    this.#close();
  }

  /** With this method, `moveBefore` keeps the frame and its run. */
  connectedMoveCallback() {}

  /** @param {string} name @param {string | null} before @param {string | null} now */
  attributeChangedCallback(name, before, now) {
    if (name === "label" || name === "loading") this.#describeFrame();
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
    return this.#shown.channel.request(type, fields);
  }

  /** @param {FocusOptions} [options] */
  focus(options) {
    this.#shown?.frame.focus(options);
  }

  /** Attributes that change together load one frame. */
  #renewSoon() {
    this.#isStale = true;
    queueMicrotask(() => this.#renew());
  }

  #renew() {
    if (!this.#isStale) return;
    this.#isStale = false;
    this.#close();
    if (!this.isConnected) return;
    try {
      if (!("adoptedStyleSheets" in Document.prototype)) {
        throw new FaultLineError("site", "This browser is too old for Faultline.");
      }
      this.#open(frameAddress(this, this.getAttribute("site") || FaultLineElement.site));
    } catch (error) {
      this.#fail(/** @type {Types.FaultLineError} */ (error));
    }
  }

  #close() {
    this.#shown?.listening.abort();
    this.#shown?.channel.close(new FaultLineError("closed", "The frame was removed or replaced."));
    this.#shown = this.#failure = null;
    this.#root.replaceChildren();
  }

  /** @param {URL} address */
  #open(address) {
    const frame = this.ownerDocument.createElement("iframe");
    const shown = { frame, channel: new Channel(frame), listening: new AbortController() };
    const { signal } = shown.listening;
    this.#shown = shown;
    this.#setHeight(FIRST_HEIGHT);
    frame.part.add("frame");
    // A frame with the host's own origin could lift this sandbox, and browsers warn of that.
    const isOwn = address.origin === new URL(this.ownerDocument.URL).origin;
    const sandbox = this.getAttribute("sandbox") ?? (isOwn ? null : SANDBOX);
    if (sandbox !== null) frame.setAttribute("sandbox", sandbox);
    frame.allow = "fullscreen *; clipboard-write *";
    frame.src = address.href;
    this.#describeFrame();
    const src = this.getAttribute("src")?.trim();
    // Until the file is open, the frame shows another run.
    if (src) frame.style.opacity = "0";
    let hasAnswered = false;
    frame.addEventListener("load", () => setTimeout(() => {
      if (hasAnswered || signal.aborted) return;
      this.#fail(new FaultLineError("site", `Faultline does not answer at ${address.pathname}.`));
    }, SILENCE_MS_MAX));
    this.ownerDocument.defaultView?.addEventListener("message", ({ source, data }) => {
      if (source !== frame.contentWindow) return;
      const { app, v, type, id, ...fields } = data ?? {};
      if (app !== "faultline" || v !== 1) return;
      hasAnswered = true;
      if (typeof id === "number") shown.channel.settle(id, type, fields);
      else if (type === "ready") void this.#begin(fields, src, address.searchParams);
      else if (type === "size") this.#resize(fields.height);
      else if (shown.channel.isOpen || !["tick", "event"].includes(type)) this.#tell(type, fields);
    }, { signal });
    this.#root.append(frame);
  }

  /**
   * The frame is ready, or ready again after it has reloaded itself.
   * @param {Types.Ready} ready @param {string | undefined} src @param {URLSearchParams} options
   */
  async #begin(ready, src, options) {
    if (!this.#shown) return;
    const { frame, channel, listening: { signal } } = this.#shown;
    if (channel.isOpen) channel.close(new FaultLineError("closed", "The frame has reloaded."));
    if (this.#failure) this.#setHeight(FIRST_HEIGHT);
    this.#failure = null;
    for (const fallback of this.#root.querySelectorAll("slot, p")) fallback.remove();
    frame.hidden = false;
    try {
      const text = src ? await fetchText(src, this.baseURI, signal) : undefined;
      for (const [type, fields] of text === undefined ? [] : openingRequests(text, options)) {
        await channel.request(type, fields, true);
      }
    } catch (error) {
      if (!signal.aborted) this.#fail(/** @type {Types.FaultLineError} */ (error));
      return;
    }
    frame.style.opacity = "";
    channel.open();
    this.#tell("ready", ready);
  }

  /** Shows the children and the cause in place of the frame. @param {Types.FaultLineError} error */
  #fail(error) {
    this.#failure = error;
    this.#shown?.channel.close(error);
    if (this.#shown) this.#shown.frame.hidden = true;
    this.#setHeight("auto");
    for (const fallback of this.#root.querySelectorAll("slot, p")) fallback.remove();
    const cause = this.ownerDocument.createElement("p");
    cause.part.add("error");
    cause.textContent = error.message;
    this.#root.append(this.ownerDocument.createElement("slot"), cause);
    this.#tell("error", { code: error.code, message: error.message });
  }

  /** @param {number} height */
  #resize(height) {
    if (!Number.isFinite(height) || this.#failure) return;
    this.#setHeight(`${height}px`);
    this.#tell("size", { height });
  }

  /**
   * Any rule of the host page for the element wins over these. A sheet that a script has made needs
   * no leave from the host's content security policy.
   * @param {string} height
   */
  #setHeight(height) {
    const view = this.ownerDocument.defaultView;
    if (!view || !("adoptedStyleSheets" in Document.prototype)) return;
    const sheet = new view.CSSStyleSheet();
    sheet.replaceSync(`:host { display: block; height: ${height} }
      iframe { display: block; width: 100%; height: 100%; border: 0; border-radius: inherit }
      :host([hidden]), [hidden] { display: none }`);
    this.#root.adoptedStyleSheets = [sheet];
  }

  #describeFrame() {
    if (!this.#shown) return;
    const { frame } = this.#shown;
    frame.title = this.getAttribute("label") || "Faultline";
    // A figure that has not been loaded would be missing on paper.
    const usual = isOn(new URL(frame.src).searchParams.get("figure")) ? "eager" : "lazy";
    frame.loading = (this.getAttribute("loading") ?? usual) === "eager" ? "eager" : "lazy";
  }

  /** @param {string} type @param {object} detail */
  #tell(type, detail) {
    // Not every browser lets a frame give the keyboard back by itself.
    if (type === "key" && this.#root.activeElement) this.#shown?.frame.blur();
    const options = { detail, bubbles: true, composed: true };
    this.dispatchEvent(new CustomEvent(`faultline-${type}`, options));
  }
};

if (globalThis.customElements && !customElements.get("fault-line")) {
  customElements.define("fault-line", FaultLineElement);
}
