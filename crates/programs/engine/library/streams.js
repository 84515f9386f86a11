// Standard input and output, as `console`, `process` and `readline` give them.

import { callerOf, fail, log, record } from "./effects.js";
import { format, inspect } from "./inspect.js";
import { random } from "./random.js";

/** What `init` has said. @type {{ id: string | undefined, ids: string[] }} */
export const identity = { id: undefined, ids: [] };

/** Those who get each line. @type {((line: string) => void)[]} */
export const readers = [];

/** @type {(line: string) => void} */
export function receive(line) {
  const body = identity.id === undefined && parsed(line)?.body;
  if (body?.type === "init") [identity.id, identity.ids] = [body.node_id, body.node_ids];
  if (readers.length === 0) fail("The program reads no messages: end it with node.main().", 0);
  // An iterator would take more fuel, here and in `print`.
  for (let place = 0; place < readers.length; place += 1) readers[place](line);
}

/** @type {(text: string) => any} */
function parsed(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** @type {(value: unknown) => boolean} */
export const isObject = (value) =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** @type {(text: string) => boolean} One that the node has received is only being logged. */
function isMessage(text) {
  const message = (text[0] === "{" || text.trimStart().startsWith("{")) && parsed(text);
  return typeof message?.dest === "string" && isObject(message.body) &&
    (typeof message.src !== "string" || message.src === identity.id);
}

/** @type {(text: string, line: number) => void} Whole lines of the standard output. */
function print(text, line) {
  const lines = text.trimEnd().split("\n");
  if (!lines.every(isMessage)) return log(text, line);
  for (let place = 0; place < lines.length; place += 1) record("O", line, lines[place]);
}

/** @type {(write: typeof log) => (...values: unknown[]) => void} */
const printer = (write) => function printing(...values) {
  const first = values[0];
  const isText = values.length === 1 && typeof first === "string";
  write(isText ? first : format(...values), callerOf(printing));
};

const [toOutput, toLog] = [printer(print), printer(log)];

export const console = {
  log: toOutput,
  info: toOutput,
  debug: toLog,
  warn: toLog,
  error: toLog,
  trace: toLog,
  table: toLog,
  /** @type {(value: unknown) => void} */
  dir: (value) => toLog(inspect(value)),
  /** @type {(holds: unknown, ...values: unknown[]) => void} */
  assert: (holds, ...values) => void (holds || toLog("Assertion failed", ...values)),
};

/** @type {(writeLine: typeof log) => object} A stream that passes on whole lines. */
function writable(writeLine) {
  let begun = "";
  /** @type {(text: unknown, ...rest: unknown[]) => boolean} */
  function write(text, ...rest) {
    const lines = (begun + text).split("\n");
    begun = lines.pop() ?? "";
    for (const whole of lines) writeLine(whole, callerOf(write));
    const done = rest.at(-1);
    if (typeof done === "function") queueMicrotask(() => done());
    return true;
  }
  return { write };
}

/** @type {(event: string, ending: string) => any} The input, as the source of these events. */
function readable(event, ending) {
  const stream = {
    /** @type {(name: string, listener: (text: string) => void) => unknown} */
    on(name, listener) {
      if (name === event) readers.push((line) => listener(line + ending));
      return stream;
    },
    setEncoding: () => stream,
    resume: () => stream,
    [Symbol.asyncIterator]() {
      /** @type {string[]} */
      const waiting = [];
      /** @type {(value?: unknown) => void} */
      let wake = () => {};
      stream.on(event, (text) => wake(waiting.push(text)));
      return (async function* texts() {
        for (;;) {
          if (waiting.length === 0) await new Promise((resolve) => (wake = resolve));
          yield waiting.shift();
        }
      })();
    },
  };
  return stream;
}

export const readline = { createInterface: () => readable("line", "") };

/** The listeners of `process.on`. @type {Map<string, Function>} */
export const listeners = new Map();

const nanoseconds = () => BigInt(Math.round(performance.now() * 1000)) * 1000n;
/** @type {number | undefined} */
let pid;

/** @type {(code?: unknown) => never} */
const exit = (code = 0) => fail(`The program called process.exit(${code}).`, callerOf(exit));

export const process = {
  stdin: readable("data", "\n"),
  stdout: writable(print),
  stderr: writable(log),
  argv: ["node", "program.js"],
  env: {},
  get pid() {
    return (pid ??= 2 + Math.floor(random() * 2 ** 22));
  },
  hrtime: { bigint: nanoseconds },
  /** @type {(action: Function, ...values: unknown[]) => void} */
  nextTick: (action, ...values) => queueMicrotask(() => action(...values)),
  /** @type {(event: string, listener: Function) => unknown} */
  on(event, listener) {
    listeners.set(event, listener);
    return process;
  },
  exit,
};
