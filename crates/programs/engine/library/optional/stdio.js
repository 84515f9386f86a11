// Makes `process`, its streams and the interfaces of `readline` whole emitters, as in Node.

import { log } from "../effects.js";
import { provide } from "../globals.js";
import { listeners, process, readers, readline } from "../streams.js";
import { abortable } from "./abortable.js";
import { Emitter, LISTENED, tell } from "./emitter.js";
import { Readable, valuesOf } from "./stream.js";

/** @type {(what: string) => void} */
const reportLoss = (what) =>
  log(`A message is lost, as it would be in Node: nothing listened for ${what}.`, 0);

/** @type {(line: string) => void} */
function feed(line) {
  if (!stdin.push(line + "\n")) reportLoss("'data' on process.stdin");
}

class StandardInput extends Readable {
  /** Until something listens, the program counts as one that reads no messages. */
  #isRead = false;

  /** @param {string | symbol} name */
  [LISTENED](name) {
    super[LISTENED](name);
    if (name === "readable") this.pause();
    if (this.#isRead || (name !== "data" && name !== "readable")) return;
    this.#isRead = true;
    readers.push(feed);
  }

  ref() {
    return this;
  }

  unref() {
    return this;
  }
}

const stdin = new StandardInput();

class Interface extends Emitter {
  /** @type {Readable} */
  #input;
  #isReading = false;
  /** The start of a line whose end has not arrived. */
  #begun = "";
  /** What gets the next line in place of the listeners. @type {Function | undefined} */
  #asker;

  /** @param {any} [options] An object with the `input`, or the input itself. */
  constructor(options) {
    super();
    const input = options?.input ?? options;
    this.#input = input instanceof Readable ? input : stdin;
  }

  /** @param {string | symbol} name */
  [LISTENED](name) {
    if (name !== "line" || this.#isReading) return;
    this.#isReading = true;
    this.#input.on("data", this.#onData).on("end", this.#onEnd).resume();
  }

  /** @param {any} chunk */
  #onData = (chunk) => {
    // The standard input gives one whole line at a time, which need not be searched for its end.
    if (this.#input === stdin) return this.#take(chunk.slice(0, -1));
    const lines = (this.#begun + chunk).split(/\r?\n/);
    this.#begun = lines.pop() ?? "";
    for (const line of lines) this.#take(line);
  };

  #onEnd = () => {
    if (this.#begun) this.#take(this.#begun);
    this.close();
  };

  /** @param {string} line */
  #take(line) {
    const asker = this.#asker;
    if (asker) {
      this.#asker = undefined;
      asker(line);
    } else if (!tell(this, "line", line) && this.#input.listenerCount("data") === 1) {
      reportLoss("'line'");
    }
  }

  /** The question itself is not written. @param {string} _query @param {any[]} rest */
  question(_query, ...rest) {
    this.#asker = rest.at(-1);
    this[LISTENED]("line");
    this.resume();
  }

  pause() {
    if (this.#input.isPaused()) return this;
    this.#input.pause();
    this.emit("pause");
    return this;
  }

  resume() {
    if (!this.#input.isPaused()) return this;
    this.#input.resume();
    this.emit("resume");
    return this;
  }

  close() {
    if (this.closed) return;
    this.closed = true;
    this.pause();
    this.#input.removeListener("data", this.#onData).removeListener("end", this.#onEnd);
    this.emit("close");
  }

  prompt() {
    this.resume();
  }

  setPrompt() {}

  [Symbol.asyncIterator]() {
    return valuesOf(this, "line", "close");
  }
}

class PromisingInterface extends Interface {
  /** @param {string} query @param {{ signal?: AbortSignal }} [options] */
  question(query, options) {
    return abortable(options, (resolve) => {
      super.question(query, resolve);
      return () => super.question(query, undefined);
    });
  }
}

/** @type {(Kind: typeof Interface) => object} */
const moduleOf = (Kind) => ({
  Interface: Kind,
  createInterface: (/** @type {unknown} */ options) => new Kind(options),
});

const promises = moduleOf(PromisingInterface);
Object.assign(readline, moduleOf(Interface), { promises });
provide("readline/promises", promises);

/** What `process.stdout` and `process.stderr` have besides `write`. They never emit anything. */
class StandardOutput extends Emitter {
  /** @this {any} @param {unknown} [text] */
  end(text) {
    if (text !== undefined && typeof text !== "function") this.write(text);
    return this;
  }

  setDefaultEncoding() {
    return this;
  }

  cork() {}

  uncork() {}
}

class Process extends Emitter {
  /** @param {string | symbol} name */
  [LISTENED](name) {
    if (name !== "unhandledRejection") return;
    listeners.set(name, (/** @type {unknown} */ reason, /** @type {unknown} */ promise) => {
      if (!this.emit(name, reason, promise)) throw reason;
    });
  }
}

process.stdin = stdin;
Object.setPrototypeOf(process.stdout, StandardOutput.prototype);
Object.setPrototypeOf(process.stderr, StandardOutput.prototype);
Object.setPrototypeOf(process, Process.prototype);
Object.assign(process, { on: Emitter.prototype.on.bind(process) });
