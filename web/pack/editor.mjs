// The editor of code with CodeMirror, as one script that the page loads when it needs it.

import { fileURLToPath } from "node:url";
import { requirePackage } from "./tools.mjs";

/** Its name in the plain page and in the single file. */
export const EDITOR = "editor.js";

/** It runs as a classic script and as a module. @type {() => Promise<string>} */
export async function bundleEditor() {
  const { outputFiles } = await requirePackage("esbuild").build({
    entryPoints: [fileURLToPath(new URL("../editor/editor.js", import.meta.url))],
    bundle: true,
    minify: true,
    format: "iife",
    target: "es2022",
    write: false,
  });
  return outputFiles[0].text;
}
