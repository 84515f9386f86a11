// Builds the manual from `docs/`: Eleventy writes the pages, and the search gets their text.
//
//     node packages/manual/build.mjs FOLDER

import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join, posix, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { minifiedStyles, requirePackage, source } from "../../web/pack/tools.mjs";
import { writeFonts } from "../../web/pack/typeface.mjs";
import { inOrder, inRepo, pagesUnder, pathInManual, readContents, titleOf } from "./contents.mjs";
import { layout } from "./layout.mjs";
import { escaped, listing, listingPath, render, sectionsOf } from "./markdown.mjs";
import { rankingOf } from "./ranking.mjs";

/** @typedef {import("./markdown.mjs").Book} Book */
/** @typedef {import("./contents.mjs").Part} Part */

/** Old entries of the changelog would hide the pages that describe the present. */
const NOT_SEARCHED = ["CHANGELOG.html"];

/** Eleventy cannot be loaded with `require`. @param {string} file */
const importPackage = (file) => import(inRepo(`tests/page/node_modules/${file}`).href);

/**
 * The text of an example is saved under a name that no server runs or shows as a page.
 * @param {string} file
 */
const downloadPath = (file) => listingPath(file).replace(/html$/, "txt");

/** @param {string} file */
function examplePage(file) {
  const [name, download] = [file, downloadPath(file)].map((it) => escaped(posix.basename(it)));
  return `<h1>${escaped(file)}</h1>
<p><a href="${download}" download="${name}">Download ${name}</a></p>
${listing(source(file), posix.extname(file).slice(1))}`;
}

/** @type {(folder: string, book: Book, contents: Part[]) => Promise<void>} */
async function writePages(folder, book, contents) {
  const pages = [...book.pages].map((file) => ({
    path: pathInManual(file),
    title: titleOf(file),
    html: render(source(file), { file, book }),
  }));
  await writeSearch(folder, pages.filter(({ path }) => !NOT_SEARCHED.includes(path)));
  for (const file of book.examples) {
    const html = examplePage(file);
    pages.push({ path: listingPath(file), title: file, html });
  }
  /** @param {any} eleventy */
  const config = (eleventy) => {
    // The pages lie all over the repository, so they are given to Eleventy, and not looked for.
    eleventy.setTemplateFormats(["11ty.js"]);
    eleventy.addTemplate("_includes/page.11ty.js", {
      render: (/** @type {any} */ data) => layout(data, contents),
    });
    for (const { html, ...page } of pages) {
      const data = { ...page, permalink: page.path, layout: "page.11ty.js" };
      eleventy.addTemplate(`${page.path}.11ty.js`, { render: () => html }, data);
    }
  };
  const { Eleventy } = await importPackage("@11ty/eleventy/src/Eleventy.js");
  const output = relative(".", folder).replaceAll("\\", "/");
  const options = { config, configPath: false, quietMode: true };
  await new Eleventy("packages/manual", output, options).write();
}

/** @type {(folder: string, book: Book) => void} */
function writeFiles(folder, { copies, examples }) {
  /** @type {(file: string, path: string) => void} */
  const copy = (file, path) => cpSync(inRepo(file), join(folder, path));
  for (const file of copies) copy(file, pathInManual(file));
  for (const file of examples) copy(file, downloadPath(file));
  copy("web/static/icon.svg", "icon.svg");
  copy("packages/manual/manual.js", "manual.js");
  const styles = source("web/styles/tokens.css") + source("packages/manual/manual.css");
  writeFileSync(join(folder, "manual.css"), writeFonts(folder) + minifiedStyles(styles));
}

/**
 * @param {string} folder
 * @param {{ path: string, title: string, html: string }[]} pages
 */
async function writeSearch(folder, pages) {
  const sections = pages.flatMap(({ path, title, html }) => sectionsOf(html).map((section, index) =>
    ({ path, title, ...section, ...rankingOf(path, section.anchor, index === 0) })));
  writeFileSync(join(folder, "search.json"), JSON.stringify(sections));
  await requirePackage("esbuild").build({
    entryPoints: [fileURLToPath(inRepo("packages/manual/search.mjs"))],
    outfile: join(folder, "search.js"),
    bundle: true,
    minify: true,
    format: "esm",
    target: "es2022",
  });
}

const [given] = process.argv.slice(2);
if (!given) throw new Error("usage: node packages/manual/build.mjs FOLDER");
const folder = resolve(given);
process.chdir(fileURLToPath(inRepo("")));
mkdirSync(folder, { recursive: true });
const contents = readContents();
const pages = new Set([...inOrder(contents).map(({ file }) => file), ...pagesUnder("docs")]);
/** @type {Book} */
const book = { pages, copies: new Set(), examples: new Set() };
await writePages(folder, book, contents);
writeFiles(folder, book);
