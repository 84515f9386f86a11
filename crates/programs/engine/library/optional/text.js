// The classes that turn text into bytes and back.

import { provide, util } from "../globals.js";
import { process } from "../streams.js";
import { Buffer, bytesOf } from "./buffer.js";
import { encoding, wholeUtf8Length } from "./encodings.js";

/** It keeps the start of a character until the next chunk has its end. */
class StringDecoder {
  #begun = Buffer.alloc(0);
  #name;

  /** @param {string} [name] */
  constructor(name = "utf8") {
    this.#name = name;
  }

  /** @param {unknown} chunk @returns {string} */
  write(chunk) {
    if (typeof chunk === "string") return chunk;
    const bytes = Buffer.concat([this.#begun, chunk]);
    const end = encoding(this.#name) === encoding() ? wholeUtf8Length(bytes) : bytes.length;
    this.#begun = bytes.subarray(end);
    return bytes.toString(this.#name, 0, end);
  }

  /** @param {unknown} [chunk] */
  end(chunk = "") {
    const text = this.write(chunk) + this.#begun.toString(this.#name);
    this.#begun = Buffer.alloc(0);
    return text;
  }
}

class TextDecoder {
  #decoder;

  /** @param {string} [name] */
  constructor(name = "utf-8") {
    this.encoding = name;
    this.#decoder = new StringDecoder(name);
  }

  /** @param {unknown} [chunk] @param {{ stream?: boolean }} [options] */
  decode(chunk = "", options) {
    return options?.stream ? this.#decoder.write(chunk) : this.#decoder.end(chunk);
  }
}

class TextEncoder {
  encoding = "utf-8";

  encode(text = "") {
    return bytesOf(String(text));
  }
}

// A Buffer becomes a string by itself, but the plain bytes of a `TextEncoder` do not.
for (const stream of /** @type {any[]} */ ([process.stdout, process.stderr])) {
  const { write } = stream;
  /** @type {(chunk: unknown, ...rest: unknown[]) => boolean} */
  stream.write = (chunk, ...rest) =>
    write(chunk instanceof Uint8Array ? encoding().read(chunk) : chunk, ...rest);
}

Object.assign(globalThis, { TextDecoder, TextEncoder });
Object.assign(util, { TextDecoder, TextEncoder });
provide("string_decoder", { StringDecoder });
