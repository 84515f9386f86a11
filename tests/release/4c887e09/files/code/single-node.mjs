// A node that is right in every workload as long as it is the only one. With the argument `wrong`
// it gives the same id again and again.
import { createInterface } from "node:readline";

/** @typedef {Record<string, any>} Body */

const isWrong = process.argv.includes("wrong");
/** @type {unknown[]} */
const messages = [];
const registers = new Map();
let sum = 0;
let ids = 0;

/** @type {(request: Body) => Body} */
function register({ type, key, value, from, to }) {
  if (type !== "write" && !registers.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { value: registers.get(key) };
  if (type === "cas" && registers.get(key) !== from) return { type: "error", code: 22 };
  registers.set(key, type === "cas" ? to : value);
  return {};
}

let hasTopology = false;

/** @type {(request: Body) => Body} */
function fieldsOfReply(request) {
  if ("key" in request) return register(request);
  if (request.type === "echo") return { echo: request.echo };
  if (request.type === "generate") return { id: isWrong ? 0 : ids++ };
  if (request.type === "read") return hasTopology ? { messages } : { value: sum };
  if (request.type === "topology") hasTopology = true;
  if (request.type === "broadcast") messages.push(request.message);
  if (request.type === "add") sum += request.delta;
  return {};
}

for await (const line of createInterface({ input: process.stdin })) {
  const { src, dest, body } = JSON.parse(line);
  console.error(`got ${body.type}`);
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fieldsOfReply(body) };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
}
