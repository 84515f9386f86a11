// The module `stream`: streams that a program makes, and through which it pipes its input.

import { provide } from "../globals.js";
import { Emitter } from "./emitter.js";
import { Readable } from "./stream.js";
import "./stdio.js";

/** @typedef {(error?: unknown, output?: unknown) => void} Done */

/** @type {(stream: any, options: any, names: string[]) => void} Options stand for methods. */
function adopt(stream, options, names) {
  for (const name of names) if (options?.[name]) stream[`_${name}`] = options[name];
}

/** Passes chunks to a stream's `_write`, each when the one before is done. */
class Writer {
  /** @type {((done: Done) => void)[]} */
  #tasks = [];
  #isBusy = false;
  #stream;

  /** @param {any} stream */
  constructor(stream) {
    this.#stream = stream;
  }

  /** @param {unknown} chunk @param {unknown} callback */
  write(chunk, callback) {
    this.#add((done) => this.#stream._write(chunk, "utf8", (/** @type {unknown} */ error) => {
      if (typeof callback === "function") queueMicrotask(() => callback(error));
      done(error);
    }));
    return true;
  }

  /** @param {any[]} values A last chunk and a callback, if there are any. */
  end(values) {
    const stream = this.#stream;
    if (typeof values.at(-1) === "function") stream.once("finish", values.pop());
    if (values[0] !== undefined) this.write(values[0], undefined);
    this.#add((done) => (stream._final ? stream._final(done) : done()));
    this.#add(() => queueMicrotask(() => stream.emit("finish")));
    return stream;
  }

  /** @param {(done: Done) => void} task */
  #add(task) {
    this.#tasks.push(task);
    this.#work();
  }

  #work() {
    while (!this.#isBusy && this.#tasks.length > 0) {
      let hasReturned = false;
      this.#isBusy = true;
      this.#tasks.shift()?.((error) => {
        if (error) return void this.#stream.emit("error", error);
        this.#isBusy = false;
        if (hasReturned) this.#work();
      });
      hasReturned = true;
    }
  }
}

class Writable extends Emitter {
  #writer = new Writer(this);

  /** @param {object} [options] */
  constructor(options) {
    super();
    adopt(this, options, ["write", "final"]);
  }

  /** @param {unknown} chunk @param {unknown[]} rest */
  write(chunk, ...rest) {
    return this.#writer.write(chunk, rest.at(-1));
  }

  /** @param {unknown[]} values */
  end(...values) {
    return this.#writer.end(values);
  }
}

class Transform extends Readable {
  #writer = new Writer(this);

  /** @param {object} [options] */
  constructor(options) {
    super(options);
    adopt(this, options, ["transform", "flush"]);
  }

  /** @param {unknown} chunk @param {unknown[]} rest */
  write(chunk, ...rest) {
    return this.#writer.write(chunk, rest.at(-1));
  }

  /** @param {unknown[]} values */
  end(...values) {
    return this.#writer.end(values);
  }

  /** @param {unknown} chunk @param {string} _encoding @param {Done} done */
  _transform(chunk, _encoding, done) {
    done(null, chunk);
  }

  /** @param {Done} done */
  _flush(done) {
    done();
  }

  /** @param {unknown} chunk @param {string} encoding @param {Done} done */
  _write(chunk, encoding, done) {
    this._transform(chunk, encoding, this.#pushing(done));
  }

  /** @param {Done} done */
  _final(done) {
    this._flush(this.#pushing((error) => {
      this.push(null);
      done(error);
    }));
  }

  /** @param {Done} done @returns {Done} */
  #pushing(done) {
    return (error, output) => {
      if (output !== undefined && output !== null) this.push(output);
      done(error);
    };
  }
}

/** @type {(items: Iterable<unknown> | AsyncIterable<unknown>) => Readable} */
function from(items) {
  const stream = new Readable({ objectMode: true });
  (async () => {
    for await (const item of items) stream.push(item);
    stream.push(null);
  })().catch((error) => stream.destroy(error));
  return stream;
}

/** @type {(...stages: any[]) => Promise<unknown>} Streams, and functions of an async iterable. */
const promisedPipeline = (first, ...stages) => new Promise((resolve, reject) => {
  /** @type {any} */
  let last = first instanceof Readable ? first : from(first);
  for (const stage of stages) {
    last.on("error", reject);
    const next = typeof stage === "function" ? stage(last) : last.pipe(stage);
    if (next instanceof Promise) return void next.then(resolve, reject);
    last = next instanceof Emitter ? next : from(next);
  }
  last.on("error", reject).on("finish", resolve).on("end", resolve);
});

/** @type {(...values: any[]) => unknown} The last of them is called at the end. */
function pipeline(...values) {
  const done = values.pop();
  promisedPipeline(...values).then(() => done(), done);
  return values.at(-1);
}

class PassThrough extends Transform {}

const promises = { pipeline: promisedPipeline };
Object.assign(Readable, { from });
provide("stream", { PassThrough, Readable, Transform, Writable, pipeline, promises });
provide("stream/promises", promises);
