// Turns a page's Markdown into HTML whose links work in the manual, under any path.
//
// | a link to                  | leads to                                  |
// |----------------------------|-------------------------------------------|
// | a page, or a picture       | its copy in the manual                    |
// | a story of the library     | that story, in the page                   |
// | a file in `examples/`      | a page that shows it, with a download     |
// | anything else of the code  | nothing: it becomes text, with its path   |

import { existsSync, statSync } from "node:fs";
import { posix } from "node:path";
import { requirePackage } from "../../web/pack/tools.mjs";
import { inRepo, pathInManual } from "./contents.mjs";

/**
 * @typedef {object} Book what the pages share while they are rendered
 * @property {Set<string>} pages the Markdown files that the manual has
 * @property {Set<string>} copies the files that links need as they are
 * @property {Set<string>} examples the files that links need as listings
 */
/** @typedef {{ file: string, book: Book }} Place */

const STORY = /^crates\/protocols\/src\/(\w+)\/scenarios\/([\w-]+)\.toml$/;
const PICTURE = /\.(gif|png|svg|webp)$/;
/** @type {Record<string, string>} */
const GRAMMARS = { jsonl: "json", ipynb: "json", mjs: "js" };

const prism = requirePackage("prismjs");
requirePackage("prismjs/components/index.js")(["bash", "diff", "json", "python", "rust", "toml"]);

/** @type {(code: string, language: string) => string} */
function highlight(code, language) {
  const grammar = prism.languages[GRAMMARS[language] ?? language];
  return grammar ? prism.highlight(code, grammar, language) : escaped(code);
}

const markdown = requirePackage("markdown-it")({ html: true, highlight });

/** @type {(text: string) => string} */
export const escaped = markdown.utils.escapeHtml;

/**
 * The URL of one path of the manual, as seen from the page at another.
 * @type {(from: string, to: string) => string}
 */
export const relativeUrl = (from, to) => "../".repeat(from.split("/").length - 1) + to;

/** @type {(code: string, language: string) => string} */
export const listing = (code, language) =>
  `<pre tabindex="0"><code>${highlight(code, language)}</code></pre>\n`;

/**
 * Where a file is found, from the root of the manual. Nowhere, if it is part of the code.
 * @type {(target: string, book: Book) => string | undefined}
 */
function destination(target, { pages, copies, examples }) {
  // A link to a missing file stays a link, so that the test of the manual finds it.
  if (pages.has(target) || !existsSync(inRepo(target))) return pathInManual(target);
  const story = STORY.exec(target);
  if (story) return `../#p=${story[1]}&scene=${story[2]}`;
  if (!statSync(inRepo(target)).isFile()) return undefined;
  if (PICTURE.test(target) || target.startsWith("docs/")) {
    copies.add(target);
    return pathInManual(target);
  }
  if (!/^(examples\/|LICENSE-)/.test(target)) return undefined;
  examples.add(target);
  return listingPath(target);
}

/** Only the last dot stays, because some servers look at every extension. @param {string} file */
export const listingPath = (file) => `${file.replaceAll(".", "-")}.html`;

/** @type {(link: string, place: Place) => { url?: string, target: string }} */
function follow(link, { file, book }) {
  if (/^(#|[a-z]+:)/.test(link)) return { url: link, target: link };
  const [path, anchor] = link.split("#");
  const target = posix.join(posix.dirname(file), decodeURI(path));
  const found = destination(target, book);
  const url = found && relativeUrl(pathInManual(file), found) + (anchor ? `#${anchor}` : "");
  return { url, target };
}

/** @type {(tokens: any[], place: Place) => void} */
function rewriteLinks(tokens, place) {
  for (const [index, token] of tokens.entries()) {
    if (token.type === "image") {
      token.attrSet("src", follow(token.attrGet("src"), place).url);
    } else if (token.type === "link_open") {
      const { url, target } = follow(token.attrGet("href"), place);
      if (url) {
        token.attrSet("href", url);
        continue;
      }
      const close = tokens.slice(index).find(({ type }) => type === "link_close");
      const isNamed = target.endsWith(tokens[index + 1].content);
      const content = isNamed ? "" : ` (<code>${escaped(target)}</code>)`;
      Object.assign(token, { type: "html_inline", content: "" });
      Object.assign(close, { type: "html_inline", content });
    }
  }
}

/** Gives the headings the ids that GitHub gives them. @param {any[]} tokens */
function nameHeadings(tokens) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const [index, token] of tokens.entries()) {
    if (token.type !== "heading_open") continue;
    /** @type {{ content: string }[]} */
    const parts = tokens[index + 1].children;
    const text = parts.map(({ content }) => content).join("");
    const id = text.toLowerCase().replaceAll(" ", "-").replace(/[^\p{L}\p{N}_-]/gu, "");
    const count = counts.get(id) ?? 0;
    counts.set(id, count + 1);
    token.attrSet("id", count ? `${id}-${count}` : id);
  }
}

markdown.core.ruler.push("manual", (/** @type {{ tokens: any[], env: Place }} */ state) => {
  nameHeadings(state.tokens);
  for (const token of state.tokens) {
    rewriteLinks(token.children ?? [], state.env);
    // The content security policy allows no attribute `style`.
    const alignment = token.attrGet("style")?.replace("text-align:", "align-");
    if (alignment) token.attrs = [["class", alignment]];
  }
});

// What is too wide scrolls by itself, also with the keyboard.
markdown.renderer.rules.table_open = () => '<div class="table-area" tabindex="0"><table>\n';
markdown.renderer.rules.table_close = () => "</table></div>\n";

/** A block may name its file behind its language. @type {(tokens: any[], at: number) => string} */
markdown.renderer.rules.fence = (tokens, at) => {
  const [language, file] = tokens[at].info.split(" ");
  const caption = file?.includes(".") ? `<p class="file-name">${escaped(file)}</p>` : "";
  return caption + listing(tokens[at].content, language);
};

/** @type {(text: string, place: Place) => string} */
export const render = (text, place) => markdown.render(text, place);

/** @type {(html: string) => string} */
const plainText = (html) => html.replace(/<[^>]*>/g, "").replace(/\s+/g, " ").trim()
  .replace(/&#?\w+;/g, (entity) => markdown.utils.unescapeAll(entity));

/** The text below each heading of a rendered page. @param {string} html */
export const sectionsOf = (html) =>
  [...html.matchAll(/<h\d id="([^"]*)">(.*?)<\/h\d>(.*?)(?=<h\d id=|$)/gs)]
    .map(([, anchor, head, body]) => ({ anchor, heading: plainText(head), text: plainText(body) }));
