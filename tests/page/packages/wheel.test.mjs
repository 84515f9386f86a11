// The wheel alone in a new virtual environment.

import assert from "node:assert/strict";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { blocks } from "../manual-pages.mjs";
import { assertSiteWorks, emptyFolder, installWheel, run, runPythonTests, serving, tryCommands }
  from "./installed.mjs";

test("the wheel needs no other package", async (t) => {
  const folder = emptyFolder(t);
  const venv = installWheel(folder);

  await t.test("its program is on the path, and serves the site", async (t) => {
    await assertSiteWorks(t, await serving(t, folder, "faultline", ["serve", "--port=0"], venv));
  });

  await t.test("its commands work", () => tryCommands(folder, "faultline", venv));

  await t.test("its module passes its tests", () => runPythonTests(folder, venv, "test_calls.py"));

  await t.test("the manual's Slurm array gives the rows of a single sweep", () => {
    const script = blocks("docs/python.md", "bash").find((block) => block.includes("#SBATCH"));
    writeFileSync(join(folder, "sweep.sbatch"), script);
    const count = Number(script.match(/--array=1-(\d+)/)[1]);
    // The first task runs twice, as after a time limit.
    for (const task of [1, ...Array.from({ length: count }, (_, index) => index + 1)]) {
      run(folder, "bash", ["sweep.sbatch"], { ...venv, SLURM_ARRAY_TASK_ID: String(task) });
    }
    const whole = script.match(/^faultline sweep.*(?= \\$)/m)[0];
    const rows = (command) => run(folder, "sh", ["-c", command], venv).split("\n").sort();
    assert.equal(readdirSync(folder).filter((name) => name.startsWith("rows-")).length, count);
    assert.deepEqual(rows("cat rows-*.jsonl"), rows(whole));
    const collect = blocks("docs/python.md", "python").find((it) => it.includes("read_rows"));
    const printed = run(folder, "python", ["-c", `${collect}print(len(rows))`], venv);
    assert.equal(Number(printed), rows("cat rows-*.jsonl").length - 1);
  });
});
