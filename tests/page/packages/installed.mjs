// What the checks of the packages share: empty folders, programs that serve, and a visit.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { launch, openMonitoredPage } from "../harness.mjs";
import { ROOT, read } from "../manual-pages.mjs";

/** Starting the single file takes seconds on a busy machine. */
const TIMEOUT_MS = 60_000;

/** The title of paxos/adopted-value. */
export const [, PAXOS_TITLE] =
  read("crates/protocols/src/paxos/scenarios/adopted-value.toml").match(/^title = "(.*)"$/m);

/** A folder outside the checkout, until the test ends. */
export function emptyFolder(t) {
  const folder = mkdtempSync(join(tmpdir(), "faultline-"));
  t.after(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

/** The path of the package with such a name, which must have the sum that is listed for it. */
export function packageFile(pattern) {
  const folder = process.env.FAULTLINE_PACKAGES ?? join(ROOT, "target/packages");
  const lines = readFileSync(join(folder, "SHA256SUMS"), "utf8").trimEnd().split("\n");
  const found = lines.map((line) => line.split("  ")).filter(([, name]) => pattern.test(name));
  assert.equal(found.length, 1, `one package is named ${pattern}`);
  const [[sum, name]] = found;
  assert.equal(createHash("sha256").update(readFileSync(join(folder, name))).digest("hex"), sum);
  return join(folder, name);
}

/** Runs a program in a folder, and gives its output. It throws if the program fails. */
export function run(cwd, program, args, variables = {}) {
  const env = { ...process.env, ...variables };
  return execFileSync(program, args, { cwd, env, encoding: "utf8", maxBuffer: 1 << 28 });
}

/** Starts a program that serves until the test ends, and gives the address that it prints. */
export async function serving(t, cwd, program, args, variables = {}) {
  const env = { ...process.env, ...variables };
  const child = spawn(program, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
  let said = "";
  child.stderr.on("data", (text) => (said += text));
  const ended = once(child, "close");
  t.after(() => child.kill() && ended);
  for await (const line of createInterface(child.stdout)) {
    const [url] = line.match(/http:\/\/127\.0\.0\.1:[^\s)]+/) ?? [];
    if (url) return url;
  }
  await ended;
  throw new Error(`${program} has printed no address: ${said}`);
}

/**
 * Makes a virtual environment with the wheel, and with these packages at the versions of
 * `constraints.txt`. Gives the variables that activate it.
 */
export function installWheel(folder, others = []) {
  run(folder, "python3", ["-m", "venv", "venv"]);
  const variables = { PATH: `${join(folder, "venv/bin")}:${process.env.PATH}`, PYTHONPATH: "" };
  const pip = ["-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--no-compile"];
  run(folder, "python", [...pip, "--no-index", packageFile(/\.whl$/)], variables);
  if (others.length > 0) {
    const constraints = join(ROOT, "packages/python/tests/constraints.txt");
    run(folder, "python", [...pip, "--only-binary=:all:", "-c", constraints, ...others], variables);
  }
  return variables;
}

/** Runs a file of `packages/python/tests/` against the installed wheel. */
export function runPythonTests(folder, variables, name) {
  run(folder, "python", ["-B", join(ROOT, "packages/python/tests", name), "-v"], variables);
}

/** Tries the commands of a program, as the workflow does on every system. */
export function tryCommands(folder, program, variables = {}) {
  const script = join(ROOT, "packages/tests/test_commands.py");
  run(folder, "python3", ["-B", script, "-v"], { ...variables, FAULTLINE_PROGRAM: program });
}

/** Opens an address in a new browser. From disk it has no network. */
export async function visit(t, url, options = {}) {
  const browser = await launch();
  const offline = url.startsWith("file:");
  const allowed = [offline ? url.split(/[?#]/)[0] : new URL(".", url).href];
  const opened = await openMonitoredPage(t, browser, allowed, { offline, ...options });
  t.after(() => browser.close());
  opened.page.setDefaultTimeout(TIMEOUT_MS);
  await opened.page.goto(url);
  return opened;
}

/** Waits for the story with this title, in a page or a frame, and goes one step on in its story. */
export async function followStory(scope, title) {
  await scope.locator(".story-head", { hasText: title }).waitFor({ state: "attached" });
  await scope.locator(".node-button").first().waitFor();
  const step = scope.locator('.story [aria-current="step"]');
  const first = await step.textContent();
  const later = step.filter({ hasNotText: first });
  const next = scope.locator(".story-continue[data-state=ready]");
  // A run that a host has loaded stands before its first step, and needs two clicks.
  for (let clicks = 0; clicks < 3 && await later.count() === 0; clicks += 1) {
    await next.click();
    await sleep(500);
    await later.or(next).first().waitFor({ state: "attached" });
  }
  assert.equal(await later.count(), 1, "the story has gone on");
}

/** A page or a frame that has opened `#p=code` runs the program there, and gives its verdict. */
export async function assertProgramRuns(scope) {
  await scope.getByRole("heading", { name: "Correct while nothing fails" }).waitFor();
}

/** The site plays a protocol that it has to fetch, runs JavaScript, and explains concepts. */
export async function assertSiteWorks(t, site) {
  const { page, pageErrors } = await visit(t, `${site}#p=paxos&scene=adopted-value`);
  await followStory(page, PAXOS_TITLE);
  await page.goto(`${site}#p=code`);
  await assertProgramRuns(page);
  await page.goto(`${site}#c=quorum`);
  await page.getByText("Common mistakes").waitFor();
  assert.deepEqual(pageErrors, []);
}

/** The text has our licences, and those of a library and of the signs. */
export function assertLicences(text) {
  for (const words of ["The Faultline authors", "Apache License", "\nyew 0.", "Lucide"]) {
    assert.ok(text.includes(words), words);
  }
}
