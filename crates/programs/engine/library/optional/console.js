// The rest of `console`: stopwatches, counters, groups, and consoles that a program makes.

import { provide } from "../globals.js";
import { format } from "../inspect.js";
import { console } from "../streams.js";

/** When each stopwatch was started. @type {Map<string, number>} */
const starts = new Map();
/** @type {Map<string, number>} */
const counts = new Map();
const { warn: log } = console;

/** @type {(label?: string, ...values: unknown[]) => void} */
function timeLog(label = "default", ...values) {
  const start = starts.get(label);
  if (start === undefined) log(`console.time('${label}') was not called.`);
  else log(`${label}: ${Number((performance.now() - start).toFixed(3))}ms`, ...values);
}

/** @type {(...values: unknown[]) => void} The entries of a group are not indented. */
const group = (...values) => void (values.length > 0 && log(...values));

class Console {
  /** @param {any} options A stream, or an object with `stdout`. @param {any} [errors] */
  constructor(options, errors) {
    const output = options.stdout ?? options;
    /** @type {(stream: any) => (...values: unknown[]) => void} */
    const printer = (stream) => (...values) => void stream.write(`${format(...values)}\n`);
    const [toOutput, toErrors] = [printer(output), printer(options.stderr ?? errors ?? output)];
    Object.assign(this, console, { log: toOutput, info: toOutput, debug: toOutput });
    Object.assign(this, { warn: toErrors, error: toErrors });
  }
}

Object.assign(console, {
  Console, timeLog, group,
  groupCollapsed: group,
  groupEnd() {},
  clear() {},
  time: (label = "default") => void starts.set(label, performance.now()),
  timeEnd(label = "default") {
    timeLog(label);
    starts.delete(label);
  },
  count(label = "default") {
    counts.set(label, (counts.get(label) ?? 0) + 1);
    log(`${label}: ${counts.get(label)}`);
  },
  countReset: (label = "default") => void counts.delete(label),
});
provide("console", console);
