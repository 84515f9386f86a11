// The page still does what each release did: see `tests/release/README.md`.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { servePage } from "./harness.mjs";
import { observer } from "./release-observations.mjs";
import { browser } from "./shared-browser.mjs";

const RELEASES = new URL("../release/", import.meta.url);
/** Waiting longer than this is an error even on a slow machine. */
const TIMEOUT_MS = 10_000;
const TESTS = {
  address: "addresses and their options show the same",
  concept: "addresses of concepts open",
  file: "saved files open at their moment",
  storage: "what the browser has kept is used",
  host: "an embedding page gets the same messages",
  frame: "a frame tells of courses, answers and programs",
  work: "the courses, the progress and the programs in the browser are used",
  element: "the element has the same attributes, methods and events",
  screen: "problems, homework, diagrams, scripts and languages open with what the browser has kept",
  tour: "a tour opens at its chapter, or where its reader was",
  fence: "a fenced block becomes a figure",
};

/** Today's value without the keys that the recorded one lacks: keys may be added. */
function withKeysOf(recorded, today) {
  if (Array.isArray(recorded) && Array.isArray(today)) {
    return today.map((it, place) => withKeysOf(recorded[place], it));
  }
  if ([recorded, today].some((it) => it === null || typeof it !== "object")) return today;
  return Object.fromEntries(Object.keys(recorded).map((key) =>
    [key, withKeysOf(recorded[key], today[key])]));
}

/** Reads the page until it shows what is recorded. Parts of it are loaded after the first paint. */
async function settled(read, recorded) {
  const end = Date.now() + TIMEOUT_MS;
  for (;;) {
    const today = withKeysOf(recorded, await read());
    if (isDeepStrictEqual(today, recorded) || Date.now() > end) return today;
  }
}

const isRecorded = (name) => existsSync(new URL(`${name}/commands.txt`, RELEASES));

/** @param {string} release */
function recordsOf(release) {
  const lines = readFileSync(new URL(`${release}/page.jsonl`, RELEASES), "utf8").trimEnd();
  return lines.split("\n").map((line) => ({ ...JSON.parse(line), release }));
}

const releases = readdirSync(RELEASES).filter(isRecorded);
const records = releases.flatMap(recordsOf);
/**
 * The records of all releases that have the input of this one. The page gets it once.
 * @param {{ name: string, given: object }} record
 */
const withSameInput = ({ name, given }) =>
  records.filter((other) => other.name === name && isDeepStrictEqual(other.given, given));

for (const release of releases) {
  const own = records.filter((it) => it.release === release && withSameInput(it)[0] === it);
  for (const kind of new Set(own.map(({ name }) => name.split("/")[0]))) {
    test(`${TESTS[kind]} as in ${release}`, async (t) => {
      const { open, pageErrors } = await observer(t, browser, await servePage(t));
      for (const record of own.filter(({ name }) => name.startsWith(`${kind}/`))) {
        const read = await open(record);
        for (const { release, name, gives } of withSameInput(record)) {
          const key = `${release}/${name}`;
          assert.deepEqual({ [key]: await settled(read, gives) }, { [key]: gives });
        }
      }
      assert.deepEqual(pageErrors, []);
    });
  }
}
