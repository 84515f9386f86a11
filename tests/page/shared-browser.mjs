// One Chromium for all files of tests that run in this process. These files have no hooks and
// no `await` at their top level, since those would affect each other's tests.

import { after } from "node:test";
import { launch } from "./harness.mjs";
import { reuseProfiles } from "./profiles.mjs";

// Under a locale without Unicode, Chromium drops names of files that are not ASCII.
process.env.LC_ALL = "C.UTF-8";

// Without the limit, each new tab would start a process only for its first, empty page.
export const browser =
  await launch({ flags: ["--process-per-site", "--renderer-process-limit=1"] });
reuseProfiles(browser);
after(() => browser.close());

/** A browser for a test of several tabs, each of which needs its own process as a reader's has. */
export async function ownBrowser(t) {
  const own = await launch();
  t.after(() => own.close());
  return own;
}
