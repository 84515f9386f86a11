// A server whose site can be replaced by another release, and whose network can fail.

import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { CONTENT_TYPES, DIST, listenFarAway } from "./harness.mjs";

/** The other release is `dist/` with every hash reversed: the two have no such file in common. */
const renamed = (text) =>
  text.replace(/(?<=-)[0-9a-f]{16}\b/g, (hash) => [...hash].reverse().join(""));

const policyHash = (script) => createHash("sha256").update(script).digest("base64");

async function fileOf(folder, release, name) {
  if (release !== "next") return readFile(join(folder, name));
  if (name.endsWith(".js.gz")) return gzipSync(await fileOf(folder, release, name.slice(0, -3)));
  const content = await readFile(join(folder, renamed(name)));
  if (name !== "index.html") return /\.(js|css)$/.test(name) ? renamed(`${content}`) : content;
  const script = await readFile(join(folder, /page-\w+\.js/.exec(content)[0]), "utf8");
  return renamed(`${content}`).replace(policyHash(script), policyHash(renamed(script)));
}

/**
 * Serves the release "first" at `url`, and the release "next" below it in `next/`. Browsers may
 * cache every file for an hour. A test changes these fields:
 *
 * - `release`: "first" or "next"
 * - `network`: "up", "down", or "dead", which never answers
 * - `lacks`: a pattern for files that are missing
 *
 * `requests` has the paths that were asked for.
 */
export async function serveChangingSite(t, folder = DIST) {
  const site = { release: "first", network: "up", lacks: null, requests: [] };
  site.url = await listenFarAway(t, async (request, response) => {
    if (site.network === "down") request.socket.destroy();
    if (site.network !== "up") return;
    const path = new URL(request.url, "http://localhost").pathname.slice(1);
    site.requests.push(path);
    const name = path.replace(/^next\//, "") || "index.html";
    const release = path.startsWith("next/") ? "next" : site.release;
    const body = !site.lacks?.test(name) && await fileOf(folder, release, name).catch(() => null);
    if (!body) return void response.writeHead(404).end();
    response.writeHead(200, {
      "Content-Type": CONTENT_TYPES[extname(name)] ?? "application/octet-stream",
      "Cache-Control": "max-age=3600",
    }).end(body);
  });
  return site;
}

/** The name of the program that a page runs, which tells its release. */
export const programOf = (page) =>
  page.locator('meta[name="page-program"]').getAttribute("content");
