// Timers in the node's virtual time.

import { limits, lineIn, record } from "./effects.js";

/** As in Node, any other delay is a millisecond. */
export const DELAY_MAX_MS = 2 ** 31 - 1;

/** Those that were set, and have not run out. @type {Map<number, Timeout>} */
const running = new Map();
let lastNumber = 0;
/** The interval whose function runs, unless that has cleared it. @type {Timeout | undefined} */
let repeating;

/** What `setTimeout` returns. As a number it is the timer's. */
export class Timeout {
  /** @param {Function} action @param {unknown} delay @param {unknown[]} values */
  constructor(action, delay, values, repeats = false) {
    if (typeof action !== "function") throw new TypeError("A timer needs a function to call.");
    const ms = Number(delay);
    this.number = ++lastNumber;
    this.action = action;
    this.ms = ms >= 1 && ms <= DELAY_MAX_MS ? Math.trunc(ms) : 1;
    this.values = values;
    this.repeats = repeats;
    start(this);
  }

  refresh() {
    clear(this);
    start(this);
    return this;
  }

  ref() {
    return this;
  }

  unref() {
    return this;
  }

  valueOf() {
    return this.number;
  }
}

/** @type {(timer: Timeout) => void} */
function start(timer) {
  const line = running.size === limits.timers ? lineIn(new Error()) : 0;
  running.set(timer.number, timer);
  record("T", line, `${timer.number} ${timer.ms}`);
}

/** @type {(timer: unknown) => void} */
function clear(timer) {
  const number = Number(timer);
  if (running.delete(number)) record("C", 0, `${number}`);
  if (repeating?.number === number) repeating = undefined;
}

/** @type {(number: number) => void} */
export function runOut(number) {
  const timer = running.get(number);
  if (!timer) return;
  running.delete(number);
  repeating = timer.repeats ? timer : undefined;
  timer.action(...timer.values);
  if (repeating) start(timer);
  repeating = undefined;
}

/** @typedef {(action: Function, delay?: unknown, ...values: unknown[]) => Timeout} SetTimer */

export const timers = {
  /** @type {SetTimer} */
  setTimeout: (action, delay, ...values) => new Timeout(action, delay, values),
  /** @type {SetTimer} */
  setInterval: (action, delay, ...values) => new Timeout(action, delay, values, true),
  /** @type {(action: Function, ...values: unknown[]) => Timeout} */
  setImmediate: (action, ...values) => new Timeout(action, 1, values),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

export const promisedTimers = {
  /** @type {(delay?: unknown, value?: unknown) => Promise<unknown>} */
  setTimeout: (delay, value) => new Promise((resolve) => new Timeout(resolve, delay, [value])),
};
