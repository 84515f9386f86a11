// The module `fs`. A node has no files: it has its standard streams, and its log for log files.

import { fail, lineIn, log } from "../effects.js";
import { provide } from "../globals.js";
import { inspect } from "../inspect.js";
import { process } from "../streams.js";
import { Buffer } from "./buffer.js";
import "./stdio.js";

const [INPUT, OUTPUT, ERRORS] = [0, 1, 2];

/** The name of each file that is open. Its place is its descriptor. */
const names = ["/dev/stdin", "/dev/stdout", "/dev/stderr"];

/** @type {(file: unknown) => number} A file is a name or a descriptor. */
function descriptorOf(file) {
  if (typeof file === "number") return file;
  return names.includes(`${file}`) ? names.indexOf(`${file}`) : names.push(`${file}`) - 1;
}

/** @type {(file: unknown, data: unknown) => number} Gives the number of bytes. */
function write(file, data) {
  const descriptor = descriptorOf(file);
  const text = data instanceof Uint8Array ? Buffer.from(data).toString() : `${data}`;
  if (descriptor === OUTPUT) /** @type {any} */ (process.stdout).write(text);
  else if (descriptor === ERRORS) /** @type {any} */ (process.stderr).write(text);
  else log(`${names[descriptor]}: ${text.trimEnd()}`, lineIn(new Error()));
  return data instanceof Uint8Array ? data.length : Buffer.byteLength(text);
}

/** @type {(file: unknown, data: unknown, ...rest: any[]) => void} The last is the callback. */
function writeAndCall(file, data, ...rest) {
  const bytes = write(file, data);
  queueMicrotask(() => rest.at(-1)?.(null, bytes));
}

/** @type {(file: unknown) => string} It is logged, because a program expects to miss a file. */
function reportMissing(file) {
  const text = `A simulated node has no files, so ${inspect(file)} does not exist. ` +
    "Keep what must survive a crash in require('faultline').disk.";
  log(text, lineIn(new Error()));
  return text;
}

/** @type {(file: unknown) => never} */
function read(file) {
  const descriptor = descriptorOf(file);
  if (descriptor !== INPUT) {
    throw Object.assign(new Error(reportMissing(names[descriptor])), { code: "ENOENT" });
  }
  // It throws nothing: a loop that waits for input often catches errors, and tries again.
  const reason = "A simulated node cannot block until input arrives. Read lines with " +
    "readline.createInterface({ input: process.stdin }).on('line', …).";
  return fail(reason, lineIn(new Error()));
}

/** @type {(file: unknown, options?: { fd?: number }) => unknown} */
function createReadStream(file, options) {
  const descriptor = descriptorOf(options?.fd ?? file);
  return descriptor === INPUT ? process.stdin : read(descriptor);
}

/** @type {(file: unknown, options?: { fd?: number }) => unknown} */
function createWriteStream(file, options) {
  const descriptor = descriptorOf(options?.fd ?? file);
  return Object.assign(Object.create(Object.getPrototypeOf(process.stdout)), {
    /** @type {(data: unknown, ...rest: unknown[]) => boolean} */
    write(data, ...rest) {
      writeAndCall(descriptor, data, rest.find((it) => typeof it === "function"));
      return true;
    },
  });
}

/** @type {(file: unknown, data: unknown) => Promise<void>} */
const promisedWrite = async (file, data) => void write(file, data);

const promises = {
  appendFile: promisedWrite,
  writeFile: promisedWrite,
  readFile: async (/** @type {unknown} */ file) => read(file),
};

provide("fs/promises", promises);
provide("fs", {
  createReadStream, createWriteStream, promises,
  appendFile: writeAndCall, write: writeAndCall, writeFile: writeAndCall,
  appendFileSync: write, writeFileSync: write, writeSync: write,
  read, readFile: read, readFileSync: read, readSync: read,
  openSync: descriptorOf,
  /** @type {(file: unknown) => boolean} */
  existsSync(file) {
    reportMissing(file);
    return false;
  },
  closeSync() {},
  fsyncSync() {},
  mkdirSync() {},
});
Object.assign(process.stdin, { fd: INPUT });
Object.assign(process.stdout, { fd: OUTPUT });
Object.assign(process.stderr, { fd: ERRORS });
