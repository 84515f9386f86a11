// The functions that the host calls. `src/image.rs` fetches them from `globalThis.entries`.

import { configure, fail, failWith, lineIn, take } from "./effects.js";
import { moduleSources, noSuchModule } from "./globals.js";
import { inspect } from "./inspect.js";
import { startNode, updateView } from "./node.js";
import { seed } from "./random.js";
import { listeners, receive } from "./streams.js";
import { runOut } from "./timers.js";

/** The promises that were rejected and have no handler, each with its reason. */
const rejections = new Map();

/** As in Node, they end the program unless it listens for them. */
function reportRejections() {
  const listener = listeners.get("unhandledRejection");
  for (const [promise, reason] of rejections) {
    rejections.delete(promise);
    if (listener) listener(reason, promise);
    else if (reason instanceof Error) thrown(reason);
    else fail(`Nothing handled a promise that was rejected: ${inspect(reason)}`, lineIn(reason));
  }
}

/** @type {(error: any) => never} Nothing has caught it. */
function thrown(error) {
  const isMissing = error instanceof ReferenceError;
  const name = isMissing && /^could not load module '(.*)'/.exec(error.message)?.[1];
  return name ? fail(`Error: ${noSuchModule(name)}`, lineIn(error)) : failWith(error);
}

/** @type {(error: any) => number} Grows with the place of a syntax error. */
const placeOf = (error) => lineIn(error) * 1e6 + Number(/:(\d+)\s*$/.exec(error?.stack)?.[1] ?? 0);

/** @type {(asScript: unknown, asModule: unknown) => never} The reading that came further counts. */
function unreadable(asScript, asModule) {
  const isModule = asModule instanceof ReferenceError || placeOf(asModule) > placeOf(asScript);
  return thrown(isModule ? asModule : asScript);
}

const entries = {
  configure,
  modules: moduleSources,
  /** @type {(json: string) => void} Before the program is evaluated. */
  start(json) {
    const [low, high, disk] = JSON.parse(json);
    Reflect.deleteProperty(globalThis, "entries");
    seed(low, high);
    startNode(disk);
  },
  line: receive,
  timer: (/** @type {string} */ number) => runOut(Number(number)),
  /** After the reactions of all promises. Gives the records. */
  finish() {
    if (rejections.size > 0) reportRejections();
    updateView();
    return take();
  },
  take,
  thrown,
  unreadable,
  /** After a trap, whose cause the host knows. */
  trapped: () => fail("The engine has stopped the program.", lineIn(new Error())),
  /** @type {(promise: unknown, reason: unknown) => unknown} */
  rejected: (promise, reason) => rejections.set(promise, reason),
  handled: (/** @type {unknown} */ promise) => rejections.delete(promise),
};

Object.assign(globalThis, { entries });
