// The page still does what each release did: see `tests/release/README.md`.

import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { launch, servePage } from "./harness.mjs";
import { observer } from "./release-observations.mjs";

const RELEASES = new URL("../release/", import.meta.url);
/** Waiting longer than this is an error even on a slow machine. */
const TIMEOUT_MS = 10_000;
const TESTS = {
  address: "addresses and their options show the same",
  concept: "addresses of concepts open",
  file: "saved files open at their moment",
  storage: "what the browser has kept is used",
  host: "an embedding page gets the same messages",
};

let browser;
before(async () => { browser = await launch(); });
after(() => browser?.close());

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

for (const release of readdirSync(RELEASES).filter(isRecorded)) {
  const lines = readFileSync(new URL(`${release}/page.jsonl`, RELEASES), "utf8").trimEnd();
  const records = lines.split("\n").map((line) => JSON.parse(line));
  for (const [kind, sentence] of Object.entries(TESTS)) {
    test(`${sentence} as in ${release}`, async (t) => {
      const { open, pageErrors } = await observer(t, browser, await servePage(t));
      const own = records.filter(({ name }) => name.startsWith(`${kind}/`));
      assert.notEqual(own.length, 0);
      for (const record of own) {
        const today = await settled(await open(record), record.gives);
        assert.deepEqual({ [record.name]: today }, { [record.name]: record.gives });
      }
      assert.deepEqual(pageErrors, []);
    });
  }
}
