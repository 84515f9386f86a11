// A node that is right for sets, logs and transactions as long as it is the only one. With the
// argument `counter` it is a counter, and with `forgetful` its set stays empty.
import { createInterface } from "node:readline";

/** @typedef {Record<string, any>} Body */

/** @type {number[]} */
const added = [];
/** @type {Body} */
const data = {};
/** @type {Body} */
const committed = {};

/** @param {[string, number, unknown]} step */
function apply([kind, key, value]) {
  if (kind === "r") return [kind, key, data[key] ?? null];
  data[key] = kind === "w" ? value : [...(data[key] ?? []), value];
  return [kind, key, value];
}

/** @type {Record<string, (request: Body) => Body | void>} */
const handlers = {
  add({ element, delta }) {
    if (!process.argv.includes("forgetful")) added.push(element ?? delta);
  },
  read: () =>
    ({ value: process.argv.includes("counter") ? added.reduce((sum, it) => sum + it, 0) : added }),
  txn: ({ txn }) => ({ txn: txn.map(apply) }),
  send: ({ key, msg }) => ({ offset: (data[key] ??= []).push(msg) - 1 }),
  poll: ({ offsets }) => ({
    msgs: Object.fromEntries(Object.entries(offsets ?? {}).map(([key, from]) =>
      [key, [...(data[key] ?? []).entries()].slice(from)])),
  }),
  commit_offsets({ offsets }) {
    for (const [key, offset] of Object.entries(offsets)) {
      committed[key] = Math.max(committed[key] ?? 0, offset);
    }
  },
  list_committed_offsets: ({ keys }) => ({
    offsets: Object.fromEntries(Object.entries(committed).filter(([key]) => keys.includes(key))),
  }),
};

for await (const line of createInterface({ input: process.stdin })) {
  const { src, dest, body } = JSON.parse(line);
  const fields = handlers[body.type]?.(body) ?? {};
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
}
