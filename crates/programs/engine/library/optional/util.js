// More of the module `util`.

import { util } from "../globals.js";
import { format } from "../inspect.js";
import { promisedTimers, timers } from "../timers.js";

const CUSTOM = Symbol.for("nodejs.util.promisify.custom");

/** @type {(action: any) => Function} */
function promisify(action) {
  if (action === timers.setTimeout) return promisedTimers.setTimeout;
  if (action === timers.setImmediate) return promisedTimers.setTimeout.bind(null, 1);
  if (action[CUSTOM]) return action[CUSTOM];
  /** @this {unknown} @param {unknown[]} values */
  return function promised(...values) {
    return new Promise((resolve, reject) => {
      /** @type {(error: unknown, value: unknown) => void} */
      const done = (error, value) => (error ? reject(error) : resolve(value));
      action.call(this, ...values, done);
    });
  };
}

/** @type {(action: Function) => Function} */
function callbackify(action) {
  /** @this {unknown} @param {any[]} values */
  return function calling(...values) {
    const done = values.pop();
    action.apply(this, values).then((/** @type {unknown} */ value) => done(null, value), done);
  };
}

/**
 * Whether two values have the same contents.
 * @type {(first: any, second: any, isStrict: boolean, outer?: unknown[][]) => boolean}
 */
export function isDeepEqual(first, second, isStrict, outer = []) {
  if (Object.is(first, second)) return true;
  if (typeof first !== "object" || typeof second !== "object" || !first || !second) {
    return !isStrict && Object(first) !== first && Object(second) !== second && first == second;
  }
  const kindOf = isStrict ? Object.getPrototypeOf : tagOf;
  if (kindOf(first) !== kindOf(second)) return false;
  // A pair that is being compared further out is part of a cycle.
  if (outer.some(([one, other]) => one === first && other === second)) return true;
  const path = [...outer, [first, second]];
  /** @type {(one: unknown, other: unknown) => boolean} */
  const same = (one, other) => isDeepEqual(one, other, isStrict, path);
  const keys = Object.keys(first);
  return haveSameInside(first, second, same) && keys.length === Object.keys(second).length &&
    keys.every((key) => Object.hasOwn(second, key) && same(first[key], second[key]));
}

/** @type {(value: unknown) => string} */
const tagOf = (value) => Object.prototype.toString.call(value);

/**
 * Compares what two objects of one kind hold outside of their keys.
 * @type {(first: any, second: any, same: (one: unknown, other: unknown) => boolean) => boolean}
 */
function haveSameInside(first, second, same) {
  if (Array.isArray(first)) return first.length === second.length;
  if (first instanceof Date) return Object.is(first.getTime(), second.getTime());
  if (first instanceof Error || first instanceof RegExp) return String(first) === String(second);
  if (!(first instanceof Set || first instanceof Map)) return true;
  if (first.size !== second.size) return false;
  // A set's entries are pairs as well. Only keys that the other lacks need to be searched for.
  const valueAt = (/** @type {unknown} */ key) => (second instanceof Map ? second.get(key) : key);
  const unmatched = [...second.entries()].filter(([key]) => !first.has(key));
  return [...first.entries()].every(([key, value]) => {
    if (second.has(key)) return same(value, valueAt(key));
    const place = unmatched.findIndex((entry) => same([key, value], entry));
    return place >= 0 && unmatched.splice(place, 1).length === 1;
  });
}

Object.assign(util, {
  callbackify,
  promisify: Object.assign(promisify, { custom: CUSTOM }),
  /** @type {(first: unknown, second: unknown) => boolean} */
  isDeepStrictEqual: (first, second) => isDeepEqual(first, second, true),
  /** @type {(Child: any, Parent: any) => void} */
  inherits(Child, Parent) {
    Child.super_ = Parent;
    Object.setPrototypeOf(Child.prototype, Parent.prototype);
  },
  /** It logs only if the environment says so, and that is empty. */
  debuglog: () => () => {},
  deprecate: (/** @type {Function} */ action) => action,
  /** @type {(options: unknown, ...values: unknown[]) => string} */
  formatWithOptions: (_options, ...values) => format(...values),
});
