// Node's `Buffer`.
//
// A chunk of the standard input is a string here, so all that takes bytes also takes a string.

import { provide } from "../globals.js";
import { inspect } from "../inspect.js";
import { encoding } from "./encodings.js";

/** @type {(value: any, name?: string) => Uint8Array} The bytes of a string, a view or a buffer. */
export function bytesOf(value, name) {
  if (typeof value === "string") return encoding(name).write(value);
  if (value instanceof ArrayBuffer) return new Uint8Array(value);
  if (ArrayBuffer.isView(value)) {
    return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  }
  throw new TypeError(`This takes a string or a Buffer, not ${inspect(value)}.`);
}

/** @type {(first: Uint8Array, second: Uint8Array) => number} */
function compare(first, second) {
  for (let place = 0; place < Math.min(first.length, second.length); place += 1) {
    if (first[place] !== second[place]) return Math.sign(first[place] - second[place]);
  }
  return Math.sign(first.length - second.length);
}

/** Node's `Buffer` gives some methods of its parent other parameters. @type {any} */
const Bytes = Uint8Array;

export class Buffer extends Bytes {
  /** @param {any[]} values Those of `Uint8Array`. */
  constructor(...values) {
    super(...values);
  }

  /** @param {any} value @param {any} [second] @param {number} [length] @returns {any} */
  static from(value, second, length) {
    if (value instanceof ArrayBuffer) return new Buffer(value, second, length);
    if (value?.type === "Buffer") return new Buffer(value.data);
    return new Buffer(typeof value === "object" && value ? value : bytesOf(value, second));
  }

  /** @param {number} size @param {unknown} [filling] @param {string} [name] @returns {any} */
  static alloc(size, filling = 0, name) {
    return new Buffer(size).fill(filling, 0, size, name);
  }

  /** @param {number} size */
  static allocUnsafe(size) {
    return new Buffer(size);
  }

  /** @param {unknown[]} list @param {number} [length] @returns {any} */
  static concat(list, length) {
    const parts = list.map((part) => bytesOf(part));
    const whole = new Buffer(length ?? parts.reduce((sum, part) => sum + part.length, 0));
    let filled = 0;
    for (const part of parts) filled += put(whole, part, filled);
    return whole;
  }

  /** @param {unknown} value */
  static isBuffer(value) {
    return value instanceof Buffer;
  }

  /** @param {unknown} value @param {string} [name] */
  static byteLength(value, name) {
    return bytesOf(value, name).length;
  }

  static compare = compare;

  /** @param {string} [name] @param {number} [start] @param {number} [end] */
  toString(name, start, end) {
    return encoding(name).read(bytesOf(this).subarray(start, end));
  }

  toJSON() {
    return { type: "Buffer", data: [...bytesOf(this)] };
  }

  /** It shares the memory. @param {number} [start] @param {number} [end] */
  slice(start, end) {
    return this.subarray(start, end);
  }

  /** @param {unknown} other */
  compare(other) {
    return compare(bytesOf(this), bytesOf(other));
  }

  /** @param {unknown} other */
  equals(other) {
    return this.compare(other) === 0;
  }

  /** @param {Uint8Array} target @param {number} [end] */
  copy(target, offset = 0, start = 0, end) {
    return put(target, this.subarray(start, end), offset);
  }

  /** @param {string} text @param {any[]} rest An offset, a length and an encoding, or some. */
  write(text, ...rest) {
    const bytes = bytesOf(text, rest.find((it) => typeof it === "string"));
    const [offset = 0, length] = rest.filter((it) => typeof it === "number");
    return put(this, bytes.subarray(0, length), offset);
  }

  /** @param {unknown} value @param {number} [end] @param {string} [name] */
  fill(value, start = 0, end = this.length, name) {
    if (typeof value === "number") return super.fill(value, start, end);
    const pattern = bytesOf(value, name);
    for (let place = start; place < end; place += 1) {
      this[place] = pattern[(place - start) % pattern.length];
    }
    return this;
  }

  /** @param {unknown} value @returns {number} */
  indexOf(value, start = 0) {
    if (typeof value === "number") return super.indexOf(value, start);
    const from = start < 0 ? this.length + start : start;
    return this.toString("latin1").indexOf(Buffer.from(value).toString("latin1"), from);
  }

  /** @param {unknown} value @returns {number} */
  lastIndexOf(value, start = this.length) {
    if (typeof value === "number") return super.lastIndexOf(value, start);
    const from = start < 0 ? this.length + start : start;
    return this.toString("latin1").lastIndexOf(Buffer.from(value).toString("latin1"), from);
  }

  /** @param {unknown} value */
  includes(value, start = 0) {
    return this.indexOf(value, start) >= 0;
  }
}

/**
 * Copies as many bytes as fit, and says how many.
 * @type {(target: any, bytes: Uint8Array, offset: number) => number}
 */
function put(target, bytes, offset) {
  const fitting = bytes.subarray(0, Math.max(0, target.length - offset));
  if (fitting.length > 0) target.set(fitting, offset);
  return fitting.length;
}

/** @type {(name: string, read: Function, write: Function) => void} Node also spells it `Uint`. */
function addNumber(name, read, write) {
  for (const spelling of [name, name.replace("UInt", "Uint")]) {
    for (const [verb, value] of Object.entries({ read, write })) {
      Object.defineProperty(Buffer.prototype, verb + spelling, { value, writable: true });
    }
  }
}

/** @type {(buffer: any) => any} */
const viewOf = (buffer) => new DataView(buffer.buffer, buffer.byteOffset, buffer.length);

/** Node's names of the numbers with a fixed size, and those of `DataView`. */
const NUMBERS = {
  UInt8: "Uint8", UInt16: "Uint16", UInt32: "Uint32", BigUInt64: "BigUint64",
  Int8: "Int8", Int16: "Int16", Int32: "Int32", BigInt64: "BigInt64",
  Float: "Float32", Double: "Float64",
};

for (const [name, type] of Object.entries(NUMBERS)) {
  const size = Number(type.replace(/\D+/, "")) / 8;
  for (const order of size === 1 ? [""] : ["BE", "LE"]) {
    /** @this {Buffer} */
    const read = function (offset = 0) {
      return viewOf(this)[`get${type}`](offset, order === "LE");
    };
    /** @this {Buffer} @param {unknown} value */
    const write = function (value, offset = 0) {
      viewOf(this)[`set${type}`](offset, value, order === "LE");
      return offset + size;
    };
    addNumber(name + order, read, write);
  }
}

for (const order of ["BE", "LE"]) {
  /** @type {(offset: number, size: number) => number[]} The most significant byte first. */
  const places = (offset, size) =>
    Array.from({ length: size }, (_, step) => offset + (order === "BE" ? step : size - 1 - step));
  /** @this {Buffer} @param {number} offset @param {number} size */
  const read = function (offset, size) {
    return places(offset, size).reduce((sum, place) => sum * 256 + this.readUInt8(place), 0);
  };
  /** @this {Buffer} @param {number} value @param {number} offset @param {number} size */
  const write = function (value, offset, size) {
    for (const [step, place] of places(offset, size).reverse().entries()) {
      this.writeUInt8(Math.floor(value / 256 ** step) % 256, place);
    }
    return offset + size;
  };
  addNumber(`UInt${order}`, read, write);
}

Object.assign(globalThis, { Buffer });
provide("buffer", { Buffer, atob, btoa });
