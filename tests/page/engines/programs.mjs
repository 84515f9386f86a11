// Programs and folders that a browser needs while it runs. `cleanUps` is a list of functions, which
// the caller runs from its end.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Starting for longer than this is an error even on a slow machine. */
export const START_MS = 60_000;

export async function temporaryFolder(cleanUps, parent = tmpdir()) {
  const folder = await mkdtemp(join(parent, "faultline-"));
  cleanUps.push(() => rm(folder, { recursive: true, force: true, maxRetries: 10 }));
  return folder;
}

/** Starts a program in a process group of its own, so that its children end with it. */
export async function startProgram(cleanUps, program, args, options) {
  const detached = process.platform !== "win32";
  const child = spawn(program, args, { detached, ...options });
  await once(child, "spawn");
  const ended = once(child, "exit");
  const end = () => {
    try { process.kill(detached ? -child.pid : child.pid); } catch { /* It has ended already. */ }
  };
  // Ctrl and C does not reach another group, and after a signal Node runs no handler of "exit".
  const leave = () => process.exit(1);
  process.once("exit", end).once("SIGINT", leave).once("SIGTERM", leave);
  cleanUps.push(() => {
    process.off("exit", end).off("SIGINT", leave).off("SIGTERM", leave);
    end();
    return ended;
  });
  return child;
}
