// Requests to a frame, and their answers.

import { FaultLineError } from "./error.js";

/** The conversation with one frame. */
export class Channel {
  /** @type {Map<number, { message: any, resolve(it: any): void, reject(it: Error): void }>} */
  #waiting = new Map();
  #lastId = 0;
  #isOpen = false;
  /** @type {{ isUsed: boolean } | null} */
  #turn = null;
  #frame;

  /** @param {HTMLIFrameElement} frame */
  constructor(frame) {
    this.#frame = frame;
  }

  /** Whether requests are sent. Until then they wait, unless they are urgent. */
  get isOpen() {
    return this.#isOpen;
  }

  /** @param {string} type @param {Record<string, unknown>} [fields] @returns {Promise<any>} */
  request(type, fields, isUrgent = false) {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastId;
      // Fails now, for this caller, if a field cannot be sent.
      const message = structuredClone({ ...fields, app: "faultline", v: 1, type, id });
      this.#waiting.set(id, { message, resolve, reject });
      if (this.#isOpen || isUrgent) this.#post(message);
    });
  }

  /** Whether a request of this type has not been answered yet. @param {string} type */
  awaits(type) {
    return [...this.#waiting.values()].some(({ message }) => message.type === type);
  }

  /** Sends a key, and gives whether the story had a use for it. @param {boolean} forward */
  async turn(forward) {
    const turn = this.#turn = { isUsed: true };
    const key = forward ? "PageDown" : "PageUp";
    await this.request("key", { key }).finally(() => { this.#turn = null; });
    return turn.isUsed;
  }

  /** The frame hands a key back. Gives whether `turn` has sent it. */
  takeKeyBack() {
    if (this.#turn) this.#turn.isUsed = false;
    return this.#turn !== null;
  }

  /** @param {boolean} isShown */
  tellSlide(isShown) {
    this.#post(isShown ? "slide:start" : "slide:stop");
  }

  open() {
    this.#isOpen = true;
    for (const { message } of this.#waiting.values()) this.#post(message);
  }

  /** @param {Error} error what all waiting requests fail with */
  close(error) {
    this.#isOpen = false;
    for (const { reject } of this.#waiting.values()) reject(error);
    this.#waiting.clear();
  }

  /** @param {number} id @param {string} type @param {any} fields */
  settle(id, type, fields) {
    const request = this.#waiting.get(id);
    this.#waiting.delete(id);
    if (type === "error") request?.reject(new FaultLineError(fields.code, fields.message));
    else request?.resolve(fields);
  }

  /** @param {object | string} message */
  #post(message) {
    // A frame without `allow-same-origin` has no origin that could be named.
    this.#frame.contentWindow?.postMessage(message, "*");
  }
}
