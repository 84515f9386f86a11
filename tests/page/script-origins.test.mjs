// A script that starts from a playground loads what it needs, however it arrives.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { open } from "./script-author.mjs";

const CAPTION = "One node is down now.";
/** @param {string} origin */
const scriptFrom = (origin) => `from ${origin}\nat 0ms crash n2\n> ${CAPTION}\n`;
/** @param {object} table */
const record = (table) => `s1=${deflateRawSync(JSON.stringify(table)).toString("base64url")}`;

test("a link opens a script that starts from a playground or a record", async (t) => {
  const paxos = record({ format: 1, protocol: "paxos", version: 2, seed: 1 });
  for (const fragment of [
    record({ protocol: "raft", script: scriptFrom("raft/sandbox") }),
    new URLSearchParams({ script: scriptFrom("raft/sandbox") }),
    new URLSearchParams({ script: scriptFrom(paxos) }),
  ]) {
    const { page, pageErrors } = await open(t, String(fragment));
    await page.getByText(CAPTION).first().waitFor();
    assert.equal(await page.locator(".script-field").count(), 0);
    assert.deepEqual(pageErrors, []);
  }
});

test("the editor loads the protocol that `from` names", async (t) => {
  const { pageErrors, write, caption } = await open(t);
  await write(scriptFrom("chain/sandbox").trimEnd());
  await caption.getByText(CAPTION).waitFor();
  assert.deepEqual(pageErrors, []);
});
