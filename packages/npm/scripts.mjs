// The two scripts that the site has, each of them one file that has the whole element.

import { readFileSync } from "node:fs";

/** Each imports only from those before it, and each import is one line. */
const SOURCES = [
  "error.js", "address.js", "file.js", "channel.js", "children.js", "host-theme.js",
  "step-styles.js", "styles.js", "nearness.js", "stored-steps.js", "steps.js", "printed-slide.js",
  "slides.js", "code-text.js", "fences.js", "fault-line.js",
];

function joined() {
  return SOURCES.map((name) => readFileSync(new URL(`src/${name}`, import.meta.url), "utf8"))
    .join("\n")
    .replaceAll(/^(import .*;|\/\*\* @import .*)\r?\n/gm, "")
    .replaceAll(/^export /gm, "");
}

export function moduleScript() {
  return `${joined()}\nexport { FaultLineElement, FaultLineError };\n`;
}

/** A page on disk may load no module, and some generators of sites write no other script tag. */
export function classicScript() {
  const body = joined().replace("import.meta.url", "document.currentScript?.src");
  return `(() => {\n"use strict";\n${body}})();\n`;
}
