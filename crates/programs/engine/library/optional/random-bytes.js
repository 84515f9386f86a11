// Random bytes for `crypto`, from the generator that `Math.random` has.

import { crypto, word } from "../random.js";
import { Buffer, bytesOf } from "./buffer.js";

/** @type {<T>(target: T, offset?: number, size?: number) => T} */
function randomFillSync(target, offset = 0, size) {
  const bytes = bytesOf(target).subarray(offset, size === undefined ? undefined : offset + size);
  let bits = 0;
  for (let place = 0; place < bytes.length; place += 1) {
    bits = place % 4 === 0 ? word() : bits >>> 8;
    bytes[place] = bits;
  }
  return target;
}

/** @type {(target: unknown, ...rest: any[]) => void} The last argument gets the result. */
function randomFill(target, ...rest) {
  const done = rest.pop();
  randomFillSync(target, ...rest);
  queueMicrotask(() => done(null, target));
}

/** @type {(size: number, done?: Function) => unknown} */
const randomBytes = (size, done) =>
  done ? randomFill(Buffer.alloc(size), done) : randomFillSync(Buffer.alloc(size));

Object.assign(crypto, {
  randomBytes, randomFill, randomFillSync,
  getRandomValues: (/** @type {unknown} */ target) => randomFillSync(target),
});
Object.defineProperty(crypto, "webcrypto", { value: crypto, enumerable: true });
