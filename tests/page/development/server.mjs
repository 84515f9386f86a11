// Starts a server for development in this checkout, changes its files, and tries its page.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { ROOT } from "../manual-pages.mjs";

/** How long a build may take, even the first one on a slow machine. */
export const BUILD = { timeout: 1_800_000 };

/** A port of this machine that was free a moment ago. */
export async function freePort() {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address();
  await once(probe.close(), "close");
  return port;
}

/**
 * Starts a command, and waits until it has printed `ready`.
 * @type {(command: string, args: string[], ready: string) =>
 *   Promise<{ output: () => string, stop: () => void }>}
 */
export async function start(command, args, ready) {
  // In a group of its own, so that the compilers end with it.
  const child = spawn(command, args, { cwd: ROOT, detached: true });
  const stop = () => { if (child.exitCode === null) process.kill(-child.pid); };
  let output = "";
  await new Promise((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (text) => {
        output += text;
        if (output.includes(ready)) resolve();
      });
    }
    child.on("error", reject).on("exit", () => reject(new Error(`${command} ended:\n${output}`)));
  });
  return { output: () => output, stop };
}

/**
 * Changes a file of the checkout until the test ends, or until the returned function is called.
 * @type {(t: any, path: string, edit: (text: string) => string) => () => void}
 */
export function change(t, path, edit) {
  const file = join(ROOT, path);
  const original = readFileSync(file, "utf8");
  const edited = edit(original);
  assert.notEqual(edited, original, `the edit does not apply to ${path}`);
  const restore = () => {
    if (readFileSync(file, "utf8") !== original) writeFileSync(file, original);
  };
  t.after(restore);
  writeFileSync(file, edited);
  return restore;
}

/** Waits until the body has this value of the property `--probe`, which a test has put there. */
export const waitForProbe = (page, value) => page.waitForFunction((wanted) =>
  document.body && getComputedStyle(document.body).getPropertyValue("--probe") === wanted,
value, { ...BUILD, polling: 50 });

/**
 * Uses each part of the page that the build of a release treats on its own: another protocol, a
 * dialog, the texts about concepts, and the editor with the engine for JavaScript.
 * @param {import("../page-object.mjs").PageUser} user
 */
export async function useEveryPart(user) {
  const goTo = (fragment) => user.page.evaluate((it) => { location.hash = it; }, fragment);
  user.page.setDefaultTimeout(60_000);
  await user.heading(/The first leader/).waitFor();
  await user.press("Share");
  await user.scope.getByRole("textbox", { name: "Link" }).waitFor();
  await user.closeDialog();
  await goTo("p=paxos");
  await user.heading(/Paxos/).waitFor();
  await goTo("c=quorum");
  await user.heading(/Quorum/).waitFor();
  await goTo("p=raft");
  await user.press("Your own code");
  await user.scope.locator(".cm-editor").waitFor();
  await user.scope.getByRole("heading", { name: "Correct while nothing fails" }).waitFor();
  assert.deepEqual(user.pageErrors, []);
}
