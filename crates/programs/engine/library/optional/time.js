// The other ways in which Node reads the clock and waits. All are in the node's virtual time.

import { provide } from "../globals.js";
import { process } from "../streams.js";
import { promisedTimers, Timeout, timers } from "../timers.js";
import { abortable } from "./abortable.js";

/** @typedef {import("./abortable.js").Options} Options */

const { bigint } = process.hrtime;
const SECOND_NS = 1_000_000_000n;

/** @type {(since?: number[]) => number[]} Seconds and nanoseconds. */
function hrtime([seconds, nanoseconds] = [0, 0]) {
  const passed = bigint() - BigInt(seconds) * SECOND_NS - BigInt(nanoseconds);
  return [Number(passed / SECOND_NS), Number(passed % SECOND_NS)];
}

const plainSleep = promisedTimers.setTimeout;

/** @type {(delay?: unknown, value?: unknown, options?: Options) => Promise<unknown>} */
function sleep(delay, value, options) {
  if (!options) return plainSleep(delay, value);
  return abortable(options, (resolve) => {
    const timer = timers.setTimeout(resolve, delay, value);
    return () => timers.clearTimeout(timer);
  });
}

/** @type {(delay?: unknown, value?: unknown, options?: Options) => AsyncGenerator<unknown>} */
async function* ticks(delay, value, options) {
  let due = 0;
  /** @type {(value: unknown) => void} */
  let wake = () => {};
  const timer = timers.setInterval(() => wake((due += 1)), delay);
  /** @type {(resolve: typeof wake) => () => void} */
  const waitForTick = (resolve) => {
    wake = resolve;
    return () => {};
  };
  try {
    for (;; due -= 1) {
      if (due === 0 || options?.signal?.aborted) await abortable(options, waitForTick);
      yield value;
    }
  } finally {
    timers.clearInterval(timer);
  }
}

Object.assign(process, {
  hrtime: Object.assign(hrtime, { bigint }),
  uptime: () => performance.now() / 1000,
});
Object.assign(promisedTimers, {
  setTimeout: sleep,
  setInterval: ticks,
  /** @type {(value?: unknown, options?: Options) => Promise<unknown>} */
  setImmediate: (value, options) => sleep(1, value, options),
  scheduler: {
    /** @type {(delay?: unknown, options?: Options) => Promise<unknown>} */
    wait: (delay, options) => sleep(delay, undefined, options),
    yield: () => sleep(1),
  },
});
Object.assign(Timeout.prototype, {
  /** No timer keeps a node alive here, or lets it end. */
  hasRef: () => true,
  close() {
    timers.clearTimeout(this);
    return this;
  },
});
Object.assign(timers, { promises: promisedTimers });
provide("perf_hooks", { performance });
