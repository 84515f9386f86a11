// actionlint reads the workflow. Its scripts are tested in ../workflow.test.mjs.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../manual-pages.mjs";
import { run } from "./installed.mjs";

test("actionlint finds nothing", () => {
  const folder = join(ROOT, ".github/workflows");
  const files = readdirSync(folder).map((name) => join(folder, name));
  assert.ok(files.length > 0);
  assert.equal(run(ROOT, process.env.ACTIONLINT ?? "actionlint", files), "");
});
