// Node's `EventEmitter`.

import { inspect } from "../inspect.js";

/** @typedef {((...values: any[]) => unknown) & { listener?: Function }} Listener */
/** @typedef {string | symbol} Name */

/** Where an emitter keeps its listeners. A list is replaced and never changed, as it may run. */
const LISTS = Symbol("listeners");
const LIMIT = Symbol("max listeners");
/** @type {Listener[]} */
const NONE = [];

/** @type {(emitter: any) => Map<Name, Listener[]>} An emitter need not have been constructed. */
function lists(emitter) {
  if (!Object.hasOwn(emitter, LISTS)) Object.defineProperty(emitter, LISTS, { value: new Map() });
  return emitter[LISTS];
}

/** @type {(emitter: any, name: Name) => Listener[]} */
const listOf = (emitter, name) => emitter[LISTS]?.get(name) ?? NONE;

/** @type {(emitter: Emitter, name: Name, listener: Listener, isFirst: boolean) => any} */
function add(emitter, name, listener, isFirst) {
  if (typeof listener !== "function") {
    throw new TypeError(`A listener must be a function, not ${inspect(listener)}.`);
  }
  if (lists(emitter).has("newListener")) {
    emitter.emit("newListener", name, listener.listener ?? listener);
  }
  const others = listOf(emitter, name);
  lists(emitter).set(name, isFirst ? [listener, ...others] : [...others, listener]);
  emitter[LISTENED]?.(name);
  return emitter;
}

/** @type {(emitter: Emitter, name: Name, listener: Listener) => Listener} */
function onlyOnce(emitter, name, listener) {
  if (typeof listener !== "function") return listener;
  let hasRun = false;
  /** @type {Listener} */
  const wrapper = (...values) => {
    if (hasRun) return;
    hasRun = true;
    emitter.removeListener(name, wrapper);
    return listener.apply(emitter, values);
  };
  return Object.assign(wrapper, { listener });
}

/**
 * A cheaper `emit` for each line of the input. Gives whether there was a listener.
 * @type {(emitter: any, name: Name, value: unknown) => boolean}
 */
export function tell(emitter, name, value) {
  const list = emitter[LISTS]?.get(name);
  if (!list) return false;
  for (let place = 0; place < list.length; place += 1) list[place].call(emitter, value);
  return true;
}

/** The method by which an emitter of ours learns that an event has got a listener. */
export const LISTENED = Symbol("listened");

export class Emitter {
  /** @param {Name} _name */
  [LISTENED](_name) {} // eslint-disable-line no-unused-vars

  /** @param {Name} name @param {Listener} listener @returns {this} */
  on(name, listener) {
    return add(this, name, listener, false);
  }

  /** @param {Name} name @param {Listener} listener @returns {this} */
  prependListener(name, listener) {
    return add(this, name, listener, true);
  }

  /** @param {Name} name @param {Listener} listener */
  once(name, listener) {
    return this.on(name, onlyOnce(this, name, listener));
  }

  /** @param {Name} name @param {Listener} listener */
  prependOnceListener(name, listener) {
    return this.prependListener(name, onlyOnce(this, name, listener));
  }

  /** @param {Name} name @param {Listener} listener */
  removeListener(name, listener) {
    const list = listOf(this, name);
    const place = list.findLastIndex((it) => it === listener || it.listener === listener);
    if (place < 0) return this;
    if (list.length === 1) lists(this).delete(name);
    else lists(this).set(name, list.toSpliced(place, 1));
    if (lists(this).has("removeListener")) {
      this.emit("removeListener", name, listener.listener ?? listener);
    }
    return this;
  }

  /** @param {Name} [name] */
  removeAllListeners(name) {
    for (const each of name === undefined ? this.eventNames() : [name]) {
      for (const listener of listOf(this, each).toReversed()) this.removeListener(each, listener);
    }
    return this;
  }

  /** @param {Name} name @param {any[]} values */
  emit(name, ...values) {
    const list = listOf(this, name);
    if (list === NONE && name === "error") {
      const [error] = values;
      throw error instanceof Error ? error : new Error(`Unhandled error. (${inspect(error)})`);
    }
    for (let place = 0; place < list.length; place += 1) list[place].apply(this, values);
    return list !== NONE;
  }

  /** @param {Name} name */
  listeners(name) {
    return listOf(this, name).map((it) => it.listener ?? it);
  }

  /** @param {Name} name */
  rawListeners(name) {
    return [...listOf(this, name)];
  }

  /** @param {Name} name */
  listenerCount(name) {
    return listOf(this, name).length;
  }

  eventNames() {
    return [...lists(this).keys()];
  }

  /** Node only warns beyond the limit, and here nothing happens. @param {number} limit */
  setMaxListeners(limit) {
    return Object.defineProperty(this, LIMIT, { value: limit, configurable: true });
  }

  getMaxListeners() {
    return Reflect.get(this, LIMIT) ?? 10;
  }
}

const { on, removeListener } = Emitter.prototype;
Object.assign(Emitter.prototype, { addListener: on, off: removeListener });
// As in Node, `Object.assign(target, EventEmitter.prototype)` makes any object an emitter.
for (const name of Object.getOwnPropertyNames(Emitter.prototype)) {
  Object.defineProperty(Emitter.prototype, name, { enumerable: name !== "constructor" });
}
