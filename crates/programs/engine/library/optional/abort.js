// `EventTarget` with its events, and `AbortController`.

import { timers } from "../timers.js";

/** @typedef {((event: Event) => unknown) | { handleEvent(event: Event): unknown }} Listener */
/** @typedef {{ type: string, listener: Listener, once: boolean }} Entry */

/** Events that are to reach no further listener. @type {WeakSet<Event>} */
const stopped = new WeakSet();

class Event {
  /** @type {EventTarget | null} */
  target = null;
  defaultPrevented = false;
  timeStamp = performance.now();

  /** @param {string} type @param {{ cancelable?: boolean }} [options] */
  constructor(type, options) {
    this.type = type;
    this.cancelable = Boolean(options?.cancelable);
  }

  preventDefault() {
    this.defaultPrevented = this.cancelable;
  }

  stopImmediatePropagation() {
    stopped.add(this);
  }
}

class CustomEvent extends Event {
  /** @param {string} type @param {{ cancelable?: boolean, detail?: unknown }} [options] */
  constructor(type, options) {
    super(type, options);
    this.detail = options?.detail ?? null;
  }
}

class EventTarget {
  /** @type {Set<Entry>} */
  #entries = new Set();

  /**
   * @param {string} type @param {Listener} listener
   * @param {{ once?: boolean, signal?: AbortSignal }} [options]
   */
  addEventListener(type, listener, options) {
    if (this.#find(type, listener) || options?.signal?.aborted) return;
    this.#entries.add({ type, listener, once: Boolean(options?.once) });
    options?.signal?.addEventListener("abort", () => this.removeEventListener(type, listener));
  }

  /** @param {string} type @param {Listener} listener */
  removeEventListener(type, listener) {
    const entry = this.#find(type, listener);
    if (entry) this.#entries.delete(entry);
  }

  /** @param {Event} event */
  dispatchEvent(event) {
    event.target = this;
    for (const entry of [...this.#entries]) {
      if (entry.type !== event.type || !this.#entries.has(entry) || stopped.has(event)) continue;
      if (entry.once) this.#entries.delete(entry);
      if (typeof entry.listener === "function") entry.listener.call(this, event);
      else entry.listener.handleEvent(event);
    }
    return !event.defaultPrevented;
  }

  /** @param {string} type @param {Listener} listener */
  #find(type, listener) {
    return [...this.#entries].find((entry) => entry.type === type && entry.listener === listener);
  }
}

class AbortSignal extends EventTarget {
  aborted = false;
  /** @type {unknown} */
  reason;
  /** @type {((event: Event) => unknown) | null} */
  onabort = null;

  throwIfAborted() {
    if (this.aborted) throw this.reason;
  }

  /** @param {unknown} [reason] */
  static abort(reason) {
    return abort(new AbortSignal(), reason);
  }

  /** @param {number} delay */
  static timeout(delay) {
    const signal = new AbortSignal();
    const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
    timers.setTimeout(() => abort(signal, reason), delay);
    return signal;
  }

  /** @param {AbortSignal[]} sources */
  static any(sources) {
    const signal = new AbortSignal();
    for (const source of sources) {
      if (source.aborted) return abort(signal, source.reason);
      source.addEventListener("abort", () => abort(signal, source.reason));
    }
    return signal;
  }
}

/** @type {(signal: AbortSignal, reason: unknown) => AbortSignal} */
function abort(signal, reason = new DOMException("This operation was aborted", "AbortError")) {
  if (signal.aborted) return signal;
  [signal.aborted, signal.reason] = [true, reason];
  const event = new Event("abort");
  signal.dispatchEvent(event);
  signal.onabort?.(event);
  return signal;
}

class AbortController {
  signal = new AbortSignal();

  /** @param {unknown} [reason] */
  abort(reason) {
    abort(this.signal, reason);
  }
}

Object.assign(globalThis, { AbortController, AbortSignal, CustomEvent, Event, EventTarget });
