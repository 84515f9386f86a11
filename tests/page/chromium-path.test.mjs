// A test or benchmark that is started without xtask finds the browser that xtask installs.

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { chromiumPath } from "./chromium-path.mjs";

test("Chromium is the one that is named, or else one on the path", (t) => {
  const PATH = mkdtempSync(join(tmpdir(), "faultline-path-"));
  t.after(() => rmSync(PATH, { recursive: true }));
  assert.throws(() => chromiumPath({ PATH }), /Chromium is missing/);

  const shell = join(PATH, "chromium-headless-shell");
  writeFileSync(shell, "");
  assert.equal(chromiumPath({ PATH }), shell);
  assert.equal(chromiumPath({ PATH, CHROMIUM: "/opt/chrome" }), "/opt/chrome");
});
