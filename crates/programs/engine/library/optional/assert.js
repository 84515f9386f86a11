// The module `assert`.

import { provide } from "../globals.js";
import { inspect } from "../inspect.js";
import { isDeepEqual } from "./util.js";

class AssertionError extends Error {
  name = "AssertionError";
  code = "ERR_ASSERTION";

  /** @param {{ message?: string }} [options] */
  constructor(options) {
    super(options?.message);
  }
}

/** @type {(message?: string | Error) => never} */
function fail(message = "Failed") {
  throw message instanceof Error ? message : new AssertionError({ message });
}

/** @typedef {(actual: any, expected: any, message?: string | Error) => void} Comparison */

/** @type {(demand: string, holds: (actual: any, expected: any) => boolean) => Comparison} */
const comparison = (demand, holds) => (actual, expected, message) => {
  if (holds(actual, expected)) return;
  fail(message ?? `Expected ${inspect(actual)} ${demand} ${inspect(expected)}`);
};

/** @type {(holds: (actual: any, expected: any) => boolean) => Comparison[]} And its opposite. */
const equality = (holds) => [
  comparison("to equal", holds),
  comparison("to differ from", (actual, expected) => !holds(actual, expected)),
];

const [equal, notEqual] = equality((one, other) => one == other || Object.is(one, other));
const [strictEqual, notStrictEqual] = equality(Object.is);
const [deepEqual, notDeepEqual] = equality((one, other) => isDeepEqual(one, other, false));
const [deepStrictEqual, notDeepStrictEqual] =
  equality((one, other) => isDeepEqual(one, other, true));

/** @type {(value: unknown, message?: string | Error) => void} */
function ok(value, message) {
  if (!value) fail(message ?? `Expected a value that is true, not ${inspect(value)}`);
}

const common = {
  AssertionError, fail, ok, strictEqual, notStrictEqual, deepStrictEqual, notDeepStrictEqual,
  match: comparison("to match", (text, pattern) => pattern.test(text)),
  /** @type {(error: unknown) => void} */
  ifError(error) {
    if (error !== undefined && error !== null) throw error;
  },
};

const strict = Object.assign(ok.bind(null), common, {
  equal: strictEqual,
  notEqual: notStrictEqual,
  deepEqual: deepStrictEqual,
  notDeepEqual: notDeepStrictEqual,
});

const loose = { equal, notEqual, deepEqual, notDeepEqual, strict };
provide("assert", Object.assign(ok.bind(null), common, loose));
provide("assert/strict", strict);
