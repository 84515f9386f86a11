// What is around the text of every page: the header with the search, and the contents.

import { inOrder, pathInManual } from "./contents.mjs";
import { escaped, relativeUrl } from "./markdown.mjs";

/** @typedef {import("./contents.mjs").Entry} Entry */
/** @typedef {import("./contents.mjs").Part} Part */

/** Nothing is requested from another site. */
const POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; " +
  "img-src 'self'; font-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'";

/** @type {(path: string, entry: Entry, attributes?: string) => string} */
const linkTo = (path, { file, title }, attributes = "") =>
  `<a href="${relativeUrl(path, pathInManual(file))}"${attributes}>${escaped(title)}</a>`;

/**
 * An entry shows its children while it or one of them is open.
 * @type {(path: string, entries: Entry[]) => string}
 */
function list(path, entries) {
  const isOpen = (/** @type {Entry} */ { file }) => pathInManual(file) === path;
  const items = entries.map((entry) => {
    const link = linkTo(path, entry, isOpen(entry) ? ' aria-current="page"' : "");
    const unfolds = entry.children.length > 0 && [entry, ...entry.children].some(isOpen);
    return `<li>${link}${unfolds ? list(path, entry.children) : ""}</li>`;
  });
  return `<ul>${items.join("")}</ul>`;
}

/** @type {(path: string, contents: Part[]) => string} */
function neighbours(path, contents) {
  const entries = inOrder(contents);
  const place = entries.findIndex(({ file }) => pathInManual(file) === path);
  if (place < 0) return "";
  const links = Object.entries({ prev: entries[place - 1], next: entries[place + 1] })
    .map(([rel, entry]) => (entry ? linkTo(path, entry, ` rel="${rel}"`) : ""));
  return `<nav class="neighbours" aria-label="Previous and next page">${links.join("")}</nav>`;
}

/**
 * The whole page at `path`.
 * @param {{ path: string, title: string, content: string }} page
 * @param {Part[]} contents
 */
export function layout({ path, title, content }, contents) {
  const url = (/** @type {string} */ to) => relativeUrl(path, to);
  const parts = contents.map((part) =>
    `<h2>${escaped(part.title)}</h2>${list(path, part.entries)}`);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${escaped(title)} · Faultline manual</title>
<link rel="icon" href="${url("icon.svg")}" type="image/svg+xml">
<link rel="stylesheet" href="${url("manual.css")}">
<script src="${url("manual.js")}"></script>
</head>
<body>
<header>
<a class="brand" href="${url("index.html")}"><img src="${url("icon.svg")}" alt="">Manual</a>
<a class="to-contents" href="#manual-contents">Contents</a>
<input type="search" aria-label="Search the manual" placeholder="Search the manual" hidden>
<a class="to-lab" href="${url("../")}">Open Faultline</a>
</header>
<main>
<section class="results" hidden>
<h1>Search results</h1><p role="status"></p><ol></ol>
</section>
<article>
${content}</article>
${neighbours(path, contents)}
</main>
<nav id="manual-contents" aria-label="Contents">${parts.join("\n")}</nav>
</body>
</html>
`;
}
