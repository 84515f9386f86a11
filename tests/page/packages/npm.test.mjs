// The npm package, installed in an empty folder: its types, its command, a script tag, a bundler.

import assert from "node:assert/strict";
import { readFile, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { launch, openMonitoredPage, serveFolders } from "../harness.mjs";
import { ROOT, blocks } from "../manual-pages.mjs";
import { assertProgramRuns } from "./installed.mjs";
import { folderWithPackage, shell } from "./installing.mjs";

const README = "packages/npm/README.md";
const HEAD = '<!doctype html><title>A course</title><link rel="icon" href="data:,">';
const USE = `
import { FaultLineElement, FaultLineError, type State } from "faultline-element";

if (location.search === "") FaultLineElement.site = "/faultline/";
const lab = document.createElement("fault-line");
lab.setAttribute("story", "paxos");
lab.addEventListener("faultline-ready", ({ detail }) => console.log(detail.version.trim()));
document.addEventListener("faultline-answer", ({ detail }) => console.log(detail.correct));
document.body.append(lab);
lab.getState().then(
  (state: State) => { document.title = state.protocol; },
  (error) => { if (error instanceof FaultLineError) document.title = error.code; });

export function mistakes() {
  // @ts-expect-error: a moment has a unit.
  void lab.seek(5);
  // @ts-expect-error: a tick has no text.
  lab.addEventListener("faultline-tick", ({ detail }) => detail.text);
}
`;

test("the npm package", async (t) => {
  const folder = await folderWithPackage(t);
  await shell(folder, `echo '{ "type": "module" }' > package.json\n${blocks(README, "sh")[0]}`);
  await writeFile(join(folder, "use.ts"), USE);
  const browser = await launch();
  t.after(() => browser.close());
  const site = await serveFolders(t, { "/": join(folder, "public") }, {});
  const { page, pageErrors } = await openMonitoredPage(t, browser, [site]);

  await t.test("has its licences and no dependencies, and is imported by Node", async () => {
    const files = await readdir(join(folder, "node_modules/faultline-element"));
    assert.deepEqual(files.sort(), ["LICENSE-APACHE", "LICENSE-MIT", "README.md", "copy-site.mjs",
      "package.json", "site", "types.d.ts"]);
    const installed = await readdir(join(folder, "node_modules"));
    assert.deepEqual(installed.filter((name) => !name.startsWith(".")), ["faultline-element"]);
    const script = "import('faultline-element').then((it) => console.log(Object.keys(it).join()))";
    assert.equal(await shell(folder, `node -e "${script}"`), "FaultLineElement,FaultLineError\n");
  });

  await t.test("has types that accept its use and refuse mistakes", async () => {
    const tsc = `node "${ROOT}tests/page/node_modules/typescript/bin/tsc" --strict --noEmit use.ts`;
    for (const module of ["nodenext", "preserve"]) {
      assert.equal(await shell(folder, `${tsc} --target es2022 --module ${module}`), "");
    }
  });

  await t.test("runs from a script tag, on a server that sends no header", async () => {
    await writeFile(join(folder, "public/index.html"), HEAD + blocks(README, "html")[0]);
    await page.goto(site);
    await page.frameLocator("iframe").getByRole("button", { name: "Continue" }).click();
    const state = await page.locator("fault-line").evaluate((lab) => lab.getState());
    assert.equal(state.title, "A leader is cut off");
  });

  await t.test("has the manual, with its first page", async () => {
    await page.goto(`${site}faultline/manual/index.html`);
    assert.equal(await page.title(), "Faultline · Faultline manual");
  });

  await t.test("runs a program in JavaScript", async () => {
    await page.goto(`${site}faultline/index.html#p=code`);
    await assertProgramRuns(page);
  });

  await t.test("runs from a bundle, which has to say where the site is", async () => {
    await shell(folder, `npm install esbuild@0.28.2
      npx esbuild use.ts --bundle --minify --format=esm --outfile=public/bundle.js`);
    const html = `${HEAD}<script type="module" src="bundle.js"></script>`;
    await writeFile(join(folder, "public/bundled.html"), html);
    for (const [query, title] of [["", "paxos"], ["?nowhere", "site"]]) {
      await page.goto(`${site}bundled.html${query}`);
      await page.waitForFunction((title) => document.title === title, title);
    }
    await page.getByText("npx faultline-site FOLDER").waitFor();
  });

  await t.test("copies over its own site, and never over another file", async () => {
    await shell(folder, "npx faultline-site public/faultline");
    await assert.rejects(shell(folder, "npx faultline-site public"), { code: 1 });
    assert.ok((await readFile(join(folder, "public/index.html"), "utf8")).startsWith(HEAD));
    await shell(folder, "mkdir static && echo own > static/service-worker.js");
    await assert.rejects(shell(folder, "npx faultline-site static"), { code: 1 });
    assert.equal(await shell(folder, "ls static; cat static/*"), "service-worker.js\nown\n");
    await assert.rejects(shell(folder, "npx faultline-site"), { code: 2 });
  });
  assert.deepEqual(pageErrors, []);
});
