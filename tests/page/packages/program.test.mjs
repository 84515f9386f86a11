// The archive of the program: its commands, and `serve` and `open` with the page that is inside.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { read } from "../manual-pages.mjs";
import {
  assertLicences, assertSiteWorks, emptyFolder, followStory, packageFile, run, serving,
  tryCommands, visit,
} from "./installed.mjs";

/** Gives the folder with the program, and with a story that has this many more steps. */
function unpack(t, steps = 0) {
  const folder = emptyFolder(t);
  run(folder, "tar", ["-xzf", packageFile(/\.tar\.gz$/), "--strip-components=1"]);
  // Hashes do not compress, so the link is long.
  const hash = (text) => createHash("sha512").update(text).digest("base64url");
  const text = (step) => [..."abcdef"].map((part) => hash(part + step)).join(" ");
  const step = (_, index) => `\n[[steps]]\nat = "${2800 + index}ms"\ntext = "${text(index)}"\n`;
  const more = Array.from({ length: steps }, step).join("");
  writeFileSync(join(folder, "story.toml"), read("examples/story.toml") + more);
  return folder;
}

const TITLE = /A write behind a partition/;

test("the commands work, and run JavaScript", (t) => {
  const folder = unpack(t);
  tryCommands(folder, join(folder, "faultline"));
});

test("serve has the whole site", async (t) => {
  const folder = unpack(t);
  assertLicences(readFileSync(join(folder, "LICENSES.txt"), "utf8"));
  await assertSiteWorks(t, await serving(t, folder, "./faultline", ["serve", "--port", "0"]));
});

test("open gives the browser an address that shows a long story", async (t) => {
  const folder = unpack(t, 20);
  const [browser, given] = [join(folder, "browser"), join(folder, "given")];
  writeFileSync(browser, '#!/bin/sh\nprintf %s "$1" > given\n', { mode: 0o755 });
  writeFileSync(given, "");
  const args = ["open", "story.toml", "--port", "0"];
  const url = await serving(t, folder, "./faultline", args, { BROWSER: browser });
  const { page, pageErrors } = await visit(t, url);
  await followStory(page, TITLE);
  for (let tries = 0; tries < 100 && !readFileSync(given, "utf8"); tries += 1) await sleep(100);
  assert.equal(readFileSync(given, "utf8"), url);
  assert.deepEqual(pageErrors, []);
});

for (const [steps, what] of [[0, "a story"], [180, "a story that is too long for any link"]]) {
  test(`open writes a file that shows ${what} from disk`, async (t) => {
    const folder = unpack(t, steps);
    run(folder, "./faultline", ["open", "story.toml", "-o", "story.html"]);
    const { page, pageErrors } = await visit(t, pathToFileURL(join(folder, "story.html")).href);
    await followStory(steps > 0 ? page.frameLocator("iframe") : page, TITLE);
    assert.deepEqual(pageErrors, []);
  });
}
