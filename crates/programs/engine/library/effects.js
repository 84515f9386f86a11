// Records what the program does, for `src/effects.rs`, and finds the line at which it does it.

import { errorText, inspect } from "./inspect.js";

/** How stack traces name the program. */
const PROGRAM = "program.js";
/** How many characters an entry of the log, or the reason of a failure, keeps. */
const TEXT_MAX = 2000;

/** The host checks them. They are known here to stop a flood at once, and at its line. */
export const limits = { effects: 0, bytes: 0, timers: 0 };

/** Where something that has no stack comes from. @type {WeakMap<object, number>} */
export const origins = new WeakMap();

/** Traps, so no `catch` of the program goes on. @type {() => never} */
let halt;
let records = "";
let count = 0;

/** @type {(trap: () => never, json: string) => void} */
export function configure(trap, json) {
  halt = trap;
  [limits.effects, limits.bytes, limits.timers] = JSON.parse(json);
}

/** @type {(kind: string, line: number, text: string) => void} The line 0 is none. */
export function record(kind, line, text) {
  const kept = text.length > limits.bytes ? text.slice(0, limits.bytes) : text;
  const isLast = ++count > limits.effects || records.length + kept.length > limits.bytes;
  records += `${kind}${line || (isLast ? lineIn(new Error()) : 0)},${kept.length},${kept}`;
  if (isLast) halt();
}

/** The records since the last time. */
export function take() {
  const taken = records;
  records = "";
  count = 0;
  return taken;
}

/** @type {(text: string) => string} */
const shortened = (text) =>
  text.length > TEXT_MAX ? `${text.slice(0, TEXT_MAX).replace(/[\ud800-\udbff]$/, "")}…` : text;

/** @type {(text: string, line: number) => void} */
export const log = (text, line) => record("L", line, shortened(text));

/** @type {(reason: string, line: number) => never} Ends the program. */
export function fail(reason, line) {
  record("F", line, shortened(reason));
  return halt();
}

/** @type {(error: any, line?: number) => never} `line` counts if the error has none. */
export function failWith(error, line = 0) {
  const text = error instanceof Error ? errorText(error) : `Uncaught ${inspect(error)}`;
  return fail(text, lineIn(error) || line);
}

/** @type {(error: any) => number} The innermost line of the program that led to it. */
export function lineIn(error) {
  const stack = error?.stack;
  const start = typeof stack === "string" ? stack.indexOf(PROGRAM) : -1;
  if (start < 0) return origins.get(error) ?? 0;
  return parseInt(stack.substr(start + PROGRAM.length + 1, 9)) || 0;
}

/** @type {{ stack?: number }} */
const trace = {};

/** @type {(error: Error, frames: NodeJS.CallSite[]) => number} Stands for the text of a trace. */
const lineOfFrame = (_, frames) =>
  (frames[0]?.getFileName() === PROGRAM && frames[0].getLineNumber()) || 0;

/** @type {(callee: Function) => number} The line that has called this running function of ours. */
export function callerOf(callee) {
  // One frame, and no text: a whole trace would cost more than the rest of sending a message.
  const { stackTraceLimit, prepareStackTrace } = Error;
  Error.stackTraceLimit = 1;
  Error.prepareStackTrace = lineOfFrame;
  Error.captureStackTrace(trace, callee);
  Error.stackTraceLimit = stackTraceLimit;
  Error.prepareStackTrace = prepareStackTrace;
  return trace.stack || lineIn(new Error());
}
