// Adds to a release's `page.jsonl` what it lacks, from the page in `dist/`. A record that an
// earlier release has already is left out.
//
//   node tests/release/recorder/page.mjs COMMIT

import { appendFileSync, existsSync, readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { launch, servePage } from "../../page/harness.mjs";
import { observer } from "../../page/release-observations.mjs";
import { inputs } from "./page_inputs.mjs";

const RELEASES = new URL("../", import.meta.url);
const FOLDER = new URL(`${process.argv[2]}/`, RELEASES);
/** After this time the page has loaded all that it shows. */
const SETTLING_MS = 4_000;

/** @param {URL} path */
const linesOf = (path) =>
  (existsSync(path) ? readFileSync(path, "utf8").split("\n").filter(Boolean) : []);

test("the page is recorded", async (t) => {
  const path = new URL("page.jsonl", FOLDER);
  const known = linesOf(path).map((line) => JSON.parse(line).name);
  const recorded =
    readdirSync(RELEASES).flatMap((name) => linesOf(new URL(`${name}/page.jsonl`, RELEASES)));
  const [browser, site] = [await launch(), await servePage(t)];
  t.after(() => browser.close());
  for (const [name, given] of inputs()) {
    if (known.includes(name)) continue;
    await t.test(name, async (t) => {
      const read = await (await observer(t, browser, site)).open({ name, given });
      await setTimeout(SETTLING_MS);
      const line = JSON.stringify({ name, given, gives: await read() });
      if (!recorded.includes(line)) appendFileSync(path, `${line}\n`);
    });
  }
});
