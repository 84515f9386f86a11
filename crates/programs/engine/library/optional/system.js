// What programs ask about their machine, mostly to name a log file or to make an id.
// As under Maelstrom, all nodes are on the same one.

import { provide, require } from "../globals.js";
import { process } from "../streams.js";

/** @type {(path: string) => string} */
function normalize(path) {
  const root = path.startsWith("/") ? "/" : "";
  /** @type {string[]} */
  const names = [];
  for (const name of path.split("/")) {
    if (name === "" || name === ".") continue;
    if (name !== "..") names.push(name);
    else if (names.length > 0 && names.at(-1) !== "..") names.pop();
    else if (!root) names.push(name);
  }
  return root + names.join("/") || ".";
}

/** @type {(...paths: string[]) => string} */
const join = (...paths) => normalize(paths.filter(Boolean).join("/"));

provide("path", {
  join, normalize,
  sep: "/",
  /** @type {(...paths: string[]) => string} */
  resolve: (...paths) =>
    join("/", ...paths.slice(Math.max(0, paths.findLastIndex((it) => it.startsWith("/"))))),
  dirname: (/** @type {string} */ path) => join(path, ".."),
  /** @type {(path: string, suffix?: string) => string} */
  basename(path, suffix) {
    const name = path.split("/").findLast(Boolean) ?? "";
    return suffix && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
  },
});
provide("os", { EOL: "\n", hostname: () => "localhost", homedir: () => "/", tmpdir: () => "/tmp" });
provide("tty", { isatty: () => false });
provide("module", { createRequire: () => require });
Object.assign(process, { cwd: () => "/" });
Object.assign(globalThis, { __dirname: "/", __filename: "/program.js" });
