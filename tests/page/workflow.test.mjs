// The scripts of the workflow run on folders, with a stand-in for GitHub's command `gh`.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT, read } from "./manual-pages.mjs";
import { emptyFolder, run } from "./packages/installed.mjs";

const WORKFLOW = read(".github/workflows/main.yml");
const SYSTEMS = [...WORKFLOW.matchAll(/\{ system: ([\w-]+),/g)].map((match) => match[1]);
/** Notes its arguments, and knows whether the release has been created. */
const GH = `#!/bin/sh
cd "$(dirname "$0")"
echo "$*" >> calls
case $2 in
  view) test -f created ;;
  create) touch created ;;
esac
`;

/**
 * Publishes the packages of these systems, and gives the last calls of `gh`.
 * @param {string} folder
 * @param {string} version
 * @param {string[]} systems
 */
function publish(folder, version, systems) {
  const downloads = join(folder, "downloads");
  mkdirSync(downloads, { recursive: true });
  const ending = (system) => (system.startsWith("windows") ? "zip" : "tar.gz");
  const archives = systems.map((system) => `faultline-${version}-${system}.${ending(system)}`);
  for (const name of [`faultline-site-${version}.zip`, ...archives]) {
    writeFileSync(join(downloads, name), name);
  }
  writeFileSync(join(folder, "gh"), GH, { mode: 0o755 });
  writeFileSync(join(folder, "calls"), "");
  const args = [join(ROOT, ".github/publish-release.sh"), `v${version}`, downloads, "docs"];
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}` };
  const { status, stdout } = spawnSync("bash", args, { env, encoding: "utf8" });
  return { status, stdout, calls: readFileSync(join(folder, "calls"), "utf8") };
}

test("a release with every system has all packages and their sums", (t) => {
  const folder = emptyFolder(t);
  const { status, calls } = publish(folder, "0.3.0", SYSTEMS);
  assert.equal(status, 0);
  assert.match(calls, /^release create v0\.3\.0 --verify-tag --prerelease=false /m);
  assert.doesNotMatch(calls, /missing/);
  for (const name of readdirSync(join(folder, "downloads"))) assert.ok(calls.includes(name), name);
  const checked = run(join(folder, "downloads"), "sha256sum", ["--check", "SHA256SUMS"]);
  assert.equal(checked.match(/: OK$/gm).length, SYSTEMS.length + 1);
});

test("a release names the system that is missing, and gets it from a later attempt", (t) => {
  assert.equal(SYSTEMS.length, 5);
  for (const missing of SYSTEMS) {
    const folder = emptyFolder(t);
    const first = publish(folder, "0.3.0-rc.1", SYSTEMS.filter((system) => system !== missing));
    assert.equal(first.status, 0);
    assert.match(first.calls, /^release create v0\.3\.0-rc\.1 --verify-tag --prerelease=true /m);
    assert.match(first.calls, new RegExp(`missing for: ${missing}\\.`));
    assert.match(first.stdout, new RegExp(`^::warning::.*${missing}`));

    const second = publish(folder, "0.3.0-rc.1", SYSTEMS);
    assert.equal(second.status, 0);
    assert.match(second.calls, new RegExp(`^release upload .*--clobber .*${missing}.*SUMS$`, "m"));
    assert.match(second.calls, /^release edit /m);
    assert.doesNotMatch(second.calls, /missing|release create/);
  }
});

test("no release is made if every system has failed", (t) => {
  const { status, calls } = publish(emptyFolder(t), "0.3.0", []);
  assert.deepEqual([status, calls], [1, ""]);
});

test("the container for Linux is given every variable of ours that its job sets", () => {
  const job = WORKFLOW.slice(WORKFLOW.indexOf("\n  program:"));
  const variables = [...job.matchAll(/^ +(FAULTLINE_\w+):/gm)].map((match) => match[1]);
  const given = [...WORKFLOW.matchAll(/--env (FAULTLINE_\w+)/g)].map((match) => match[1]);
  assert.ok(variables.includes("FAULTLINE_QUICKJS"));
  assert.deepEqual(given, variables);
});

test("a checkout keeps its line ends under the settings of Git for Windows", (t) => {
  const folder = emptyFolder(t);
  const git = (...args) => run(folder, "git", ["-c", "core.autocrlf=true", ...args]);
  const texts = { "en.ftl": "a = b\n", "saved-on-windows.log": "a\r\n" };
  copyFileSync(join(ROOT, ".gitattributes"), join(folder, ".gitattributes"));
  for (const [name, text] of Object.entries(texts)) writeFileSync(join(folder, name), text);
  git("init", "--quiet");
  git("add", ".");
  git("checkout-index", "--all", "--prefix=copy/");
  for (const [name, text] of Object.entries(texts)) {
    assert.equal(readFileSync(join(folder, "copy", name), "utf8"), text);
  }
});

/**
 * Assembles the pages of these releases, and gives their folder and what `index.html` says where.
 * @param {import("node:test").TestContext} t @param {string[]} versions
 */
function assemble(t, versions, { hasMain = true } = {}) {
  const folder = emptyFolder(t);
  for (const version of [...versions, "main"]) {
    const site = join(folder, version === "main" ? "" : "sites", version);
    mkdirSync(site, { recursive: true });
    const files = ["index.html", `page-${version}.wasm`];
    for (const name of files) writeFileSync(join(site, name), version);
    if (version === "main") continue;
    run(site, "python3", ["-m", "zipfile", "-c", `../faultline-site-${version}.zip`, ...files]);
  }
  const script = join(ROOT, ".github/assemble-pages.sh");
  run(folder, "bash", [script, "sites", "pages", hasMain ? "main" : ""]);
  const pages = join(folder, "pages");
  return { pages, index: (path) => readFileSync(join(pages, path, "index.html"), "utf8") };
}

test("the pages have the newest release at their root, and each under its own path", (t) => {
  const { pages, index } = assemble(t, ["0.9.0", "0.10.0", "0.11.0-rc.1"]);
  const paths = [".", "v0.9.0", "v0.10.0", "v0.11.0-rc.1", "main"];
  assert.deepEqual(paths.map(index), ["0.10.0", "0.9.0", "0.10.0", "0.11.0-rc.1", "main"]);
  const programs = readdirSync(pages).filter((name) => name.endsWith(".wasm"));
  assert.deepEqual(programs.sort(), ["page-0.10.0.wasm", "page-0.9.0.wasm"]);
});

test("the site of main is at the root as long as there is no release", (t) => {
  assert.deepEqual([".", "main"].map(assemble(t, []).index), ["main", "main"]);
  const versions = ["0.1.0-rc.1"];
  assert.deepEqual([".", "v0.1.0-rc.1"].map(assemble(t, versions).index), ["main", "0.1.0-rc.1"]);
  assert.equal(assemble(t, versions, { hasMain: false }).index("."), "0.1.0-rc.1");
});

/**
 * Asks for the site to be published, and gives what is printed, including any workflow's start.
 * @param {import("node:test").TestContext} t
 * @param {"branch" | "tag"} refType
 * @param {string} answer what `gh` does when it is asked for the source of Pages
 */
function requestPages(t, refType, answer = "echo workflow") {
  const folder = emptyFolder(t);
  const gh = `#!/bin/sh\nif [ "$1" = api ]; then ${answer}; else echo "$*"; fi\n`;
  writeFileSync(join(folder, "gh"), gh, { mode: 0o755 });
  const env = { ...process.env, PATH: `${folder}:${process.env.PATH}` };
  const args = [join(ROOT, ".github/request-pages.sh"), "owner/name", refType, "abc123"];
  const { status, stdout } = spawnSync("bash", args, { env, encoding: "utf8" });
  assert.equal(status, 0);
  return stdout.trim();
}

test("the site is deployed from main and never from a tag, which Pages would ignore", (t) => {
  const start = "workflow run pages.yml --repo owner/name --ref main";
  assert.equal(requestPages(t, "tag"), start);
  assert.equal(requestPages(t, "branch"), `${start} --raw-field commit=abc123`);
  assert.match(WORKFLOW, /request-pages\.sh/);
  assert.doesNotMatch(WORKFLOW, /deploy-pages/);
  assert.match(read(".github/workflows/pages.yml"), /^on:\n +workflow_dispatch:[^]*deploy-pages/m);
});

test("nothing is published and nothing fails unless the source of Pages is a workflow", (t) => {
  for (const answer of ["echo legacy", "exit 1"]) {
    assert.match(requestPages(t, "branch", answer), /^::notice::.*$/);
  }
});
