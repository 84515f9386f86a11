// What a program finds: the global names, and the modules of `require` and `import`.

import { format, inspect } from "./inspect.js";
import { node } from "./node.js";
import { crypto, random } from "./random.js";
import { console, process, readline } from "./streams.js";
import { promisedTimers, timers } from "./timers.js";

/** @type {Map<string, object>} */
const modules = new Map([["faultline", node], ["./node", node], ["./node.js", node]]);

/** @type {(name: string, module: object) => unknown} Adds a module of Node, or a part of one. */
export const provide = (name, module) => modules.set(name, module).set(`node:${name}`, module);

/** @type {(text: string) => string} Without the mark of `errorText`: a program may send it. */
const plain = (text) =>
  text.includes(" (at ") ? text.replace(/(TypeError: not a \w+) \(at \d+:\d+\)/g, "$1") : text;

export const util = {
  format: (/** @type {unknown[]} */ ...values) => plain(format(...values)),
  inspect: (/** @type {unknown} */ value) => plain(inspect(value)),
};

// The files in `optional/` add the others, for the programs that name them.
for (const [name, module] of Object.entries({ crypto, process, readline, timers, util })) {
  provide(name, module);
}
provide("timers/promises", promisedTimers);

/** @type {(name: string) => string} `src/diagnosis/` adds what to do, if it ends the program. */
export const noSuchModule = (name) => `There is no module ${inspect(name)} here.`;

/** @type {(name: string) => object} */
export function require(name) {
  const module = modules.get(name);
  if (!module) throw new Error(noSuchModule(name));
  return module;
}

/** For each module a line: the name by which QuickJS looks for it, and its source. */
export function moduleSources() {
  return [...modules].map(([name, module]) => {
    // It would be the same for all nodes.
    const names = Object.keys(module).filter((key) => key !== "pid");
    return `${name.replace("./", "")} const all = require("${name}"); export default all; ` +
      `export const { ${names} } = all;`;
  }).join("\n");
}

/** @type {(value: any, copies: Map<unknown, unknown>) => any} */
function cloned(value, copies) {
  if (typeof value === "function") throw new TypeError("A function cannot be cloned.");
  if (typeof value !== "object" || value === null) return value;
  if (copies.has(value)) return copies.get(value);
  if (value instanceof Date) return new Date(value);
  /** @type {any} */
  const Kind = [Array, Map, Set].find((kind) => value instanceof kind) ?? Object;
  const copy = new Kind();
  copies.set(value, copy);
  if (value instanceof Set) for (const item of value) copy.add(cloned(item, copies));
  if (value instanceof Map) {
    for (const [key, item] of value) copy.set(cloned(key, copies), cloned(item, copies));
  }
  for (const key of Object.keys(value)) copy[key] = cloned(value[key], copies);
  return copy;
}

const module = { exports: {} };
Math.random = random;
Object.assign(globalThis, timers, {
  console, crypto, module, process,
  exports: module.exports,
  global: globalThis,
  require: Object.assign(require, { main: module }),
  structuredClone: (/** @type {unknown} */ value) => cloned(value, new Map()),
});
