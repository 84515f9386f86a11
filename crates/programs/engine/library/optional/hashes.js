// `crypto.createHash`, with which programs spread keys over nodes and name their states.

import { crypto } from "../random.js";
import { Buffer, bytesOf } from "./buffer.js";

const BLOCK_BYTES = 64;

/** @type {(word: number, bits: number) => number} */
const rotateLeft = (word, bits) => (word << bits) | (word >>> (32 - bits));

/** @type {(number: number) => number} The first 32 bits after the point. */
const fraction = (number) => ((number % 1) * 2 ** 32) | 0;

/** The first 64. @type {number[]} */
const PRIMES = [];
for (let number = 2; PRIMES.length < 64; number += 1) {
  if (PRIMES.every((prime) => number % prime !== 0)) PRIMES.push(number);
}

const SHA256_CONSTANTS = PRIMES.map((prime) => fraction(Math.cbrt(prime)));
const MD5_CONSTANTS = PRIMES.map((_, step) => fraction(Math.abs(Math.sin(step + 1))));
const MD5_SHIFTS = [[7, 12, 17, 22], [5, 9, 14, 20], [4, 11, 16, 23], [6, 10, 15, 21]];
const SHA1_CONSTANTS = [0x5a827999, 0x6ed9eba1, 0x8f1bbcdc, 0xca62c1d6];
const MD5_START = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476];

/**
 * What a block of 16 words adds to the state.
 * @typedef {(state: number[], words: number[]) => number[]} Rounds
 */

/** RFC 1321, section 3.4. @type {Rounds} */
function md5([a, b, c, d], words) {
  for (let step = 0; step < 64; step += 1) {
    const round = step >> 4;
    const mixed = [(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)][round];
    const word = words[[step, 5 * step + 1, 3 * step + 5, 7 * step][round] % 16];
    const sum = (a + mixed + MD5_CONSTANTS[step] + word) | 0;
    a = d;
    d = c;
    c = b;
    b = (b + rotateLeft(sum, MD5_SHIFTS[round][step % 4])) | 0;
  }
  return [a, b, c, d];
}

/** FIPS 180-4, section 6.1.2. @type {Rounds} */
function sha1([a, b, c, d, e], words) {
  for (let step = 0; step < 80; step += 1) {
    words[step] ??=
      rotateLeft(words[step - 3] ^ words[step - 8] ^ words[step - 14] ^ words[step - 16], 1);
    const round = Math.floor(step / 20);
    let mixed = b ^ c ^ d;
    if (round === 0) mixed = (b & c) | (~b & d);
    if (round === 2) mixed = (b & c) | (b & d) | (c & d);
    const sum = (rotateLeft(a, 5) + mixed + e + SHA1_CONSTANTS[round] + words[step]) | 0;
    e = d;
    d = c;
    c = rotateLeft(b, 30);
    b = a;
    a = sum;
  }
  return [a, b, c, d, e];
}

/** FIPS 180-4, section 6.2.2, with all rotations written to the left. @type {Rounds} */
function sha256([a, b, c, d, e, f, g, h], words) {
  for (let step = 0; step < 64; step += 1) {
    if (step >= 16) {
      const early = words[step - 15];
      const late = words[step - 2];
      const sigma0 = rotateLeft(early, 25) ^ rotateLeft(early, 14) ^ (early >>> 3);
      const sigma1 = rotateLeft(late, 15) ^ rotateLeft(late, 13) ^ (late >>> 10);
      words[step] = (words[step - 16] + sigma0 + words[step - 7] + sigma1) | 0;
    }
    const sum0 = rotateLeft(a, 30) ^ rotateLeft(a, 19) ^ rotateLeft(a, 10);
    const sum1 = rotateLeft(e, 26) ^ rotateLeft(e, 21) ^ rotateLeft(e, 7);
    const first = h + sum1 + ((e & f) ^ (~e & g)) + SHA256_CONSTANTS[step] + words[step];
    const second = sum0 + ((a & b) ^ (a & c) ^ (b & c));
    h = g;
    g = f;
    f = e;
    e = (d + first) | 0;
    d = c;
    c = b;
    b = a;
    a = (first + second) | 0;
  }
  return [a, b, c, d, e, f, g, h];
}

/** @typedef {{ start: number[], rounds: Rounds, isLittleEndian?: boolean }} Algorithm */

/** @type {Map<string, Algorithm>} */
const ALGORITHMS = new Map([
  ["md5", { start: MD5_START, rounds: md5, isLittleEndian: true }],
  ["sha1", { start: [...MD5_START, 0xc3d2e1f0], rounds: sha1 }],
  ["sha256", { start: PRIMES.slice(0, 8).map((it) => fraction(Math.sqrt(it))), rounds: sha256 }],
]);

/** @type {(algorithm: Algorithm, message: Uint8Array) => Buffer} */
function digestOf({ start, rounds, isLittleEndian }, message) {
  // The message, a bit, zeros, and eight bytes with its length in bits.
  const padded = new Uint8Array(Math.ceil((message.length + 9) / BLOCK_BYTES) * BLOCK_BYTES);
  const input = new DataView(padded.buffer);
  padded.set(message);
  padded[message.length] = 0x80;
  input.setBigUint64(padded.length - 8, BigInt(message.length * 8), isLittleEndian);
  let state = start;
  for (let block = 0; block < padded.length; block += BLOCK_BYTES) {
    /** @type {(place: number) => number} */
    const wordAt = (place) => input.getInt32(block + 4 * place, isLittleEndian);
    const added = rounds(state, Array.from({ length: 16 }, (_, place) => wordAt(place)));
    state = state.map((word, place) => (word + added[place]) | 0);
  }
  const output = new DataView(new ArrayBuffer(4 * state.length));
  state.forEach((word, place) => output.setInt32(4 * place, word, isLittleEndian));
  return Buffer.from(output.buffer);
}

/** @param {string} name */
function createHash(name) {
  const algorithm = ALGORITHMS.get(String(name).toLowerCase().replace("-", ""));
  if (!algorithm) {
    const known = [...ALGORITHMS.keys()].join(", ");
    throw new Error(`The simulator does not have the hash '${name}'. It has ${known}.`);
  }
  /** @type {Uint8Array[]} */
  const parts = [];
  const hash = {
    /** @type {(data: unknown, encoding?: string) => unknown} */
    update(data, encoding) {
      parts.push(bytesOf(data, encoding).slice());
      return hash;
    },
    /** @type {(encoding?: string) => Buffer | string} */
    digest(encoding) {
      const digest = digestOf(algorithm, Buffer.concat(parts));
      return encoding ? digest.toString(encoding) : digest;
    },
  };
  return hash;
}

Object.assign(crypto, { createHash });
