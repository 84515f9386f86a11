// `require("faultline")`: handlers, messages and requests; the disk; how the node is drawn.
// docs/node-library.md describes it.

import { callerOf, failWith, lineIn, log, origins, record } from "./effects.js";
import { inspect } from "./inspect.js";
import { identity, isObject, readers } from "./streams.js";
import { DELAY_MAX_MS, timers } from "./timers.js";

/** @typedef {Record<string, any>} Body */
/** @typedef {{ src: string, dest: string, body: Body }} Message */
/** @typedef {{ action: Function, line: number }} Callback `line` has registered it. */

const TIMEOUT_MS = 1000;
const [TIMED_OUT, NOT_SUPPORTED] = [0, 10];
/** How many characters the JSON of `show` may have. */
const SHOWN_MAX = 16000;

/** @type {Map<string, Callback>} */
const handlers = new Map();
/** What takes the reply to each request. @type {Map<unknown, (reply: Body) => void>} */
const awaited = new Map();
/** Values as JSON. @type {Map<string, string>} */
let saved = new Map();
let lastId = 0;
/** @type {Callback | undefined} */
let view;
let shown = "{}";

/** @type {(disk: [string, string][]) => void} */
export function startNode(disk) {
  saved = new Map(disk);
  // A late reply to a request from before a crash must not answer a new one.
  lastId = Math.floor(performance.now()) * 1000;
}

const newMsgId = () => ++lastId;

/** @type {(dest: unknown, body: unknown) => void} */
function checkMessage(dest, body) {
  if (identity.id === undefined) {
    throw new Error('A node cannot send before it knows its name: wait for node.on("init", …).');
  }
  if (typeof dest !== "string") {
    throw new TypeError(`The receiver must be a name such as "n1", not ${inspect(dest)}.`);
  }
  if (!isObject(body)) {
    throw new TypeError(`A body must be an object with a type, not ${inspect(body)}.`);
  }
}

/** @type {(dest: string, body: Body, line: number) => void} */
const post = (dest, body, line) =>
  record("O", line, JSON.stringify({ src: identity.id, dest, body }));

/** @type {(dest: string, body: Body) => void} */
function send(dest, body) {
  checkMessage(dest, body);
  post(dest, body, callerOf(send));
}

/** @type {(request: Message, body: Body, line: number) => void} */
function answer({ src, body: { msg_id } }, body, line) {
  if (msg_id !== undefined) post(src, { ...body, in_reply_to: msg_id }, line);
}

/** @type {(request: Message, body: Body) => void} */
function reply(request, body) {
  if (typeof request?.src !== "string" || !request.body) {
    throw new TypeError("node.reply takes the whole request first, and then the reply's body.");
  }
  checkMessage(request.src, body);
  answer(request, body, callerOf(reply));
}

/** @type {(dest: string, body: Body, timeoutMs: number, line: number) => Promise<Body>} */
function ask(dest, body, timeoutMs, line) {
  const id = newMsgId();
  post(dest, { ...body, msg_id: id }, line);
  return new Promise((resolve, reject) => {
    const settle = (/** @type {Body} */ outcome) => {
      awaited.delete(id);
      timers.clearTimeout(timer);
      if (outcome.type !== "error") return resolve(outcome);
      origins.set(outcome, line);
      reject(outcome);
    };
    const timer = timers.setTimeout(() => {
      const text = `${dest} did not answer within ${timeoutMs} ms`;
      settle({ type: "error", in_reply_to: id, code: TIMED_OUT, text });
    }, Math.min(timeoutMs, DELAY_MAX_MS));
    awaited.set(id, settle);
  });
}

/** @type {(dest: string, body: Body, timeoutMs?: number) => Promise<Body>} */
function rpc(dest, body, timeoutMs = TIMEOUT_MS) {
  checkMessage(dest, body);
  return ask(dest, body, timeoutMs, callerOf(rpc));
}

/** @type {typeof rpc} */
function retryRPC(dest, body, timeoutMs = TIMEOUT_MS) {
  checkMessage(dest, body);
  const line = callerOf(retryRPC);
  return new Promise((resolve) => {
    const attempt = () => void ask(dest, body, timeoutMs, line).then(resolve, attempt);
    attempt();
  });
}

/** @type {(type: string, action: (request: Message) => unknown) => void} */
function on(type, action) {
  if (typeof type !== "string" || typeof action !== "function") {
    throw new TypeError("node.on takes the type of a message, and a function.");
  }
  handlers.set(type, { action, line: callerOf(on) });
}

/** @type {(text: string) => void} */
function dispatch(text) {
  /** @type {Message} */
  const message = JSON.parse(text);
  const { type, in_reply_to } = message.body;
  const settle = awaited.get(in_reply_to);
  if (settle) return settle(message.body);
  const handler = handlers.get(type);
  if (handler && !handle(message, handler)) return;
  if (type === "init") {
    answer(message, { type: "init_ok" }, 0);
  } else if (!handler && in_reply_to === undefined) {
    const text = `${identity.id} has no handler for ${inspect(type)}`;
    log(text, 0);
    answer(message, { type: "error", code: NOT_SUPPORTED, text }, 0);
  }
}

/** @type {(request: Message, handler: Callback) => boolean} Whether it has not thrown. */
function handle(request, { action, line }) {
  try {
    const result = action(request);
    if (result instanceof Promise) result.catch((error) => refuse(request, error, line));
    return true;
  } catch (error) {
    refuse(request, error, line);
    return false;
  }
}

/** @type {(request: Message, error: any, handlerLine: number) => void} */
function refuse(request, error, handlerLine) {
  if (!Number.isInteger(error?.code)) failWith(error, handlerLine);
  const line = lineIn(error) || handlerLine;
  const body = { text: error.message, ...error, type: "error", msg_id: undefined };
  if (request.body.msg_id === undefined) log(`Uncaught ${inspect(error)}`, line);
  answer(request, body, line);
}

function main() {
  if (!readers.includes(dispatch)) readers.push(dispatch);
}

const disk = {
  /** @type {(key: string) => any} */
  get(key) {
    const json = saved.get(`${key}`);
    return json === undefined ? undefined : JSON.parse(json);
  },
  /** @type {(key: string, value: unknown) => void} */
  set(key, value) {
    if (value instanceof Set || value instanceof Map) {
      throw new TypeError("The disk holds JSON: save a Set or a Map as [...it].");
    }
    const [name, json] = [`${key}`, JSON.stringify(value)];
    if (json === saved.get(name)) return;
    if (json === undefined) saved.delete(name);
    else saved.set(name, json);
    record("D", 0, `${json ?? ""}\n${name}`);
  },
  /** @type {(key: string) => void} */
  delete: (key) => disk.set(key, undefined),
  keys: () => [...saved.keys()].sort(),
};

/** @type {(action: () => unknown) => void} */
function show(action) {
  if (typeof action !== "function") {
    throw new TypeError("node.show takes a function, such as () => ({ count }).");
  }
  view = { action, line: callerOf(show) };
}

/** @type {(value: unknown) => unknown} */
const asJson = (value) =>
  value instanceof Set ? [...value] : value instanceof Map ? Object.fromEntries(value) : value;

/** Records what the node shows, if that has changed. Before `init` it shows nothing. */
export function updateView() {
  if (!view || identity.id === undefined) return;
  const fields = view.action();
  if (!isObject(fields)) {
    const reason = `The function of node.show must return an object, not ${inspect(fields)}.`;
    failWith(new TypeError(reason), view.line);
  }
  const plain = { ...fields };
  for (const key in plain) plain[key] = asJson(plain[key]);
  let json = JSON.stringify(plain);
  // What is drawn must not end a program, nor fill the memory of a run.
  if (json.length > SHOWN_MAX) json = JSON.stringify(summary(plain));
  if (json !== shown) record("S", 0, (shown = json));
}

/** @type {(fields: Body) => Body} The first fields; of each that is long, only how long. */
function summary(fields) {
  const [FIELDS_MAX, FIELD_MAX] = [16, 200];
  return Object.fromEntries(Object.entries(fields).slice(0, FIELDS_MAX).map(([key, value]) => {
    const length = JSON.stringify(value)?.length ?? 0;
    const size = () =>
      typeof value === "string" ? `${length - 2} characters` : `${Object.keys(value).length} items`;
    return [key.slice(0, 40), length > FIELD_MAX ? size() : value];
  }));
}

export const node = {
  on, send, reply, rpc, retryRPC, newMsgId, main, disk, show,
  nodeId: () => identity.id,
  nodeIds: () => [...identity.ids],
};
