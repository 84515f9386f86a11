// Finds Chromium for a test or benchmark. xtask names it; `node` alone has to look for it.

import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** The programs that xtask accepts, in the same order. */
const PROGRAMS = [
  "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome-stable",
  "google-chrome",
];

/** The Chromium that `CHROMIUM` names, or one on the path. */
export function chromiumPath({ CHROMIUM, PATH = "" }) {
  const places = (name) => PATH.split(delimiter).map((folder) => join(folder, name));
  const found = CHROMIUM || PROGRAMS.flatMap(places).find(existsSync);
  if (!found) throw new Error("Chromium is missing: install it, or let CHROMIUM name one");
  return found;
}
