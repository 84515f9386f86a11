#!/usr/bin/env node
// `faultline-site FOLDER` copies the site, with the scripts of the element, into a folder.

import {
  copyFileSync, cpSync, existsSync, mkdirSync, readFileSync, readdirSync, statSync,
} from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const USAGE = `Usage: faultline-site FOLDER

Copies Faultline's site and the element <fault-line> into FOLDER, which is made if it is missing.
Files of an earlier release stay, because open tabs still fetch them.`;
const SITE = fileURLToPath(new URL("site", import.meta.url));

/**
 * A file of the folder's owner that the site would replace. A folder that has the site has none.
 * @param {string} folder
 * @returns {string | undefined}
 */
function fileInTheWay(folder) {
  const index = join(folder, "index.html");
  if (existsSync(index) && readFileSync(index, "utf8").includes('name="page-program"')) {
    return undefined;
  }
  // An interrupted copy has left files that are the same as ours.
  return readdirSync(SITE, { recursive: true, encoding: "utf8" }).find((name) => {
    const [ours, theirs] = [join(SITE, name), join(folder, name)];
    return existsSync(theirs) && statSync(ours).isFile()
      && !(statSync(theirs).isFile() && readFileSync(ours).equals(readFileSync(theirs)));
  });
}

/** @param {string} folder */
function copySite(folder) {
  const foreign = fileInTheWay(folder);
  if (foreign) {
    throw new Error(`${join(folder, foreign)} would be replaced; name a folder of its own, such `
      + `as ${join(folder, "faultline")}`);
  }
  mkdirSync(folder, { recursive: true });
  // A visitor who gets the new page finds all that it names.
  for (const name of readdirSync(SITE).filter((it) => it !== "index.html")) {
    cpSync(join(SITE, name), join(folder, name), { recursive: true });
  }
  copyFileSync(join(SITE, "index.html"), join(folder, "index.html"));
}

const words = process.argv.slice(2);
if (words.includes("--help") || words.includes("-h")) {
  console.log(USAGE);
} else if (words.length !== 1 || !words[0] || words[0].startsWith("-")) {
  console.error(USAGE);
  process.exitCode = 2;
} else {
  try {
    copySite(words[0]);
    console.log(`The site is in ${words[0]}. A page gets the element from fault-line.js there.`);
  } catch (error) {
    console.error(`faultline-site: ${/** @type {Error} */ (error).message}`);
    process.exitCode = 1;
  }
}
