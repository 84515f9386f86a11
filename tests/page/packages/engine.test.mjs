// The build of the engine for JavaScript where npm does not work, as in the image for Linux.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "../manual-pages.mjs";
import { emptyFolder } from "./installed.mjs";

test("without npm a build warns, and one for a package fails unless it is given QuickJS", (t) => {
  const folder = emptyFolder(t);
  writeFileSync(join(folder, "npm"), "#!/bin/sh\nexit 127\n", { mode: 0o755 });
  const withoutNpm = {
    ...process.env, PATH: `${folder}:${process.env.PATH}`, FAULTLINE_NPM_PREFIX: folder,
    FAULTLINE_QUICKJS: "", CARGO_TARGET_DIR: join(folder, "target"),
  };
  const build = (variables) => {
    // The page's engine gets QuickJS in the same way, and is much quicker to build.
    const args = ["check", "--locked", "--package=faultline-engine", "--no-default-features",
      "--target=wasm32-unknown-unknown"];
    const env = { ...withoutNpm, ...variables };
    return spawnSync("cargo", args, { cwd: ROOT, env, encoding: "utf8" });
  };

  const ordinary = build({});
  assert.equal(ordinary.status, 0, ordinary.stderr);
  assert.match(ordinary.stderr, /will not run JavaScript/);

  // Cargo must not take what it has just built without the engine.
  const refused = build({ FAULTLINE_ENGINE_REQUIRED: "1" });
  assert.notEqual(refused.status, 0);
  assert.match(refused.stderr, /a package needs the engine.*FAULTLINE_QUICKJS/);

  const quickjs = "tests/page/node_modules/quickjs-wasi/quickjs.wasm";
  const given = build({ FAULTLINE_ENGINE_REQUIRED: "1", FAULTLINE_QUICKJS: quickjs });
  assert.equal(given.status, 0, given.stderr);
  assert.doesNotMatch(given.stderr, /will not run JavaScript/);
});
