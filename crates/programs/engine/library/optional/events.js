// The module `events`.

import { provide } from "../globals.js";
import { abortable, abortError } from "./abortable.js";
import { Emitter } from "./emitter.js";
import { valuesOf } from "./stream.js";
// What a program passes to `once` and `on` is often an interface of `readline`.
import "./stdio.js";

/** No class, because older programs inherit with `EventEmitter.call(this)`. */
function EventEmitter() {}
EventEmitter.prototype = Emitter.prototype;
Emitter.prototype.constructor = EventEmitter;

/** @type {(source: any, name: string, listener: Function) => () => void} Gives how to stop. */
function listen(source, name, listener) {
  if (!source.on) {
    source.addEventListener(name, listener);
    return () => source.removeEventListener(name, listener);
  }
  source.on(name, listener);
  return () => source.removeListener(name, listener);
}

/** @typedef {import("./abortable.js").Options} Options */

/** @type {(source: any, name: string, options?: Options) => Promise<unknown[]>} */
const once = (source, name, options) => abortable(options, (resolve, reject) => {
  const stop = () => stops.forEach((each) => each());
  /** @type {(settle: (values: unknown[]) => void) => Function} */
  const ending = (settle) => (/** @type {unknown[]} */ ...values) => {
    stop();
    settle(values);
  };
  const stops = [listen(source, name, ending(resolve))];
  if (name !== "error") stops.push(listen(source, "error", ending(([error]) => reject(error))));
  return stop;
});

/** @type {(source: any, name: string, options?: Options) => AsyncGenerator<unknown[]>} */
function on(source, name, { signal } = {}) {
  const relay = new Emitter();
  const outcomes = valuesOf(relay, "outcome", "end");
  const pass = (/** @type {unknown[]} */ ...values) => relay.emit("outcome", { values });
  const fail = (/** @type {unknown} */ error) => relay.emit("outcome", { error });
  const stops = [listen(source, name, pass)];
  if (name !== "error") stops.push(listen(source, "error", fail));
  if (signal?.aborted) fail(abortError(signal));
  else if (signal) stops.push(listen(signal, "abort", () => fail(abortError(signal))));
  return (async function* events() {
    try {
      for await (const { values, error } of outcomes) {
        if (!values) throw error;
        yield values;
      }
    } finally {
      stops.forEach((stop) => stop());
    }
  })();
}

provide("events", Object.assign(EventEmitter, {
  EventEmitter, on, once,
  defaultMaxListeners: 10,
  setMaxListeners() {},
}));
