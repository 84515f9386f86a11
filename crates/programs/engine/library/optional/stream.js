// A stream that can be read, as in Node. Nothing is ever too fast for its reader here.

import { Emitter, LISTENED, tell } from "./emitter.js";

/**
 * The first argument of each such event, until the event `last`.
 * @type {(emitter: Emitter, name: string, last: string) => AsyncGenerator<any>}
 */
export function valuesOf(emitter, name, last) {
  /** @type {unknown[]} */
  const waiting = [];
  /** @type {(value?: unknown) => void} */
  let wake = () => {};
  let hasEnded = false;
  const onValue = (/** @type {unknown} */ value) => wake(waiting.push(value));
  const onEnd = () => wake((hasEnded = true));
  emitter.on(name, onValue).on(last, onEnd);
  return (async function* values() {
    try {
      for (;;) {
        if (waiting.length === 0 && !hasEnded) await new Promise((resolve) => (wake = resolve));
        if (waiting.length === 0) return;
        yield waiting.shift();
      }
    } finally {
      emitter.removeListener(name, onValue).removeListener(last, onEnd);
    }
  })();
}

/** @typedef {{ write(chunk: any): unknown, end?(): unknown }} Destination */

export class Readable extends Emitter {
  /** @type {any[]} */
  #chunks = [];
  /** `undefined` until something reads or pauses the stream. @type {boolean | undefined} */
  #flows;
  #isEnding = false;
  #hasObjects;
  /** @type {Map<Destination, (chunk: unknown) => unknown>} */
  #pipes = new Map();

  /** @param {{ objectMode?: boolean, readableObjectMode?: boolean }} [options] */
  constructor(options) {
    super();
    this.#hasObjects = Boolean(options?.objectMode || options?.readableObjectMode);
  }

  /** @param {string | symbol} name */
  [LISTENED](name) {
    if (name === "data" && this.#flows !== false) this.resume();
    if (name === "readable" && this.#chunks.length > 0) queueMicrotask(() => this.emit(name));
  }

  /** Gives `false` if the chunk is lost. @param {unknown} chunk `null` ends the stream. */
  push(chunk) {
    const isNext = chunk !== null && this.#chunks.length === 0;
    if (this.#flows && isNext) return tell(this, "data", chunk);
    if (chunk === null) this.#isEnding = true;
    else this.#chunks.push(chunk);
    if (this.#flows) this.#flow();
    else this.emit("readable");
    return true;
  }

  /**
   * What has arrived, or so many characters of it; `null` if there is less.
   * @param {number} [size]
   */
  read(size) {
    if (this.#hasObjects) return this.#chunks.shift() ?? null;
    const all = this.#chunks.join("");
    if (all.length < (size ?? 1)) return null;
    this.#chunks = size !== undefined && size < all.length ? [all.slice(size)] : [];
    return all.slice(0, size);
  }

  /** @param {unknown} chunk */
  unshift(chunk) {
    this.#chunks.unshift(chunk);
  }

  pause() {
    this.#flows = false;
    return this;
  }

  resume() {
    this.#flows = true;
    if (this.#chunks.length > 0 || this.#isEnding) queueMicrotask(() => this.#flow());
    return this;
  }

  isPaused() {
    return this.#flows === false;
  }

  /** A chunk stays what it was, and those of the standard input are always strings. */
  setEncoding() {
    return this;
  }

  /** @template {Destination} T @param {T} destination */
  pipe(destination) {
    const write = (/** @type {unknown} */ chunk) => destination.write(chunk);
    this.#pipes.set(destination, write);
    this.on("data", write).resume();
    this.once("end", () => this.#pipes.has(destination) && destination.end?.());
    return destination;
  }

  /** @param {Destination} [destination] */
  unpipe(destination) {
    for (const [each, write] of this.#pipes) {
      if (destination && each !== destination) continue;
      this.removeListener("data", write);
      this.#pipes.delete(each);
    }
    return this;
  }

  /** @param {unknown} [error] */
  destroy(error) {
    this.pause();
    if (error) this.emit("error", error);
    this.emit("close");
    return this;
  }

  [Symbol.asyncIterator]() {
    return valuesOf(this.resume(), "data", "end");
  }

  #flow() {
    while (this.#flows && this.#chunks.length > 0) this.emit("data", this.#chunks.shift());
    if (!this.#flows || !this.#isEnding) return;
    this.#isEnding = false;
    this.emit("end");
    this.emit("close");
  }
}
