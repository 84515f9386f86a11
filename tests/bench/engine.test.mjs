// Programs do in Chromium what they do in the terminal, with the same fuel.
// `FAULTLINE_MODULE` is the folder with the module, as for `same-logs.test.mjs`.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { launch, serveFolders } from "../page/harness.mjs";

const GOLDEN = new URL("../../crates/programs/engine/tests/cases.golden", import.meta.url);

test("every case of the engine has the native effects and fuel in Chromium", async (t) => {
  const here = new URL(".", import.meta.url).pathname;
  const site = await serveFolders(t, { "/module/": process.env.FAULTLINE_MODULE, "/": here });
  const browser = await launch();
  t.after(() => browser.close());
  const page = await browser.newPage();
  await page.goto(`${site}empty.html`);
  const [played, imports] = await page.evaluate(async () => {
    const { bench } = await import("/load_module.mjs");
    const imports = [];
    WebAssembly.Instance = new Proxy(WebAssembly.Instance, {
      construct(Instance, [module]) {
        imports.push(WebAssembly.Module.imports(module).length);
        return new Instance(module);
      },
    });
    const programs = new bench.Programs();
    const cases = [];
    for (let text; (text = programs.play_case(cases.length)); ) cases.push(text);
    return [cases.join(""), imports];
  });
  const golden = await readFile(GOLDEN, "utf8");
  assert.deepEqual(played.split("\n=== "), golden.split("\n=== "));
  assert.deepEqual(new Set(imports), new Set([0]), "the module imports nothing");
  assert.ok(imports.length < 10, `${imports.length} instances: memories are not used again`);
});
