// The script of every page of the manual: the theme that was chosen in Faultline, and the search.
// The index is loaded only when the reader begins to search.

/** @typedef {import("./search.mjs").Search} Search */
/** @typedef {import("./search.mjs").Section} Section */

const PAGES_SHOWN = 10;
const SECTIONS_SHOWN = 2;

const ROOT = new URL(".", /** @type {HTMLScriptElement} */ (document.currentScript).src);

/** @type {(selector: string) => any} */
const element = (selector) => document.querySelector(selector);

/** @type {Promise<Search> | undefined} */
let loading;

/** @returns {Promise<Search>} */
async function loadSearch() {
  const [{ Search }, sections] = await Promise.all([
    import(new URL("search.js", ROOT).href),
    fetch(new URL("search.json", ROOT)).then((response) => response.json()),
  ]);
  return new Search(sections);
}

/** @type {(name: string, ...children: (Node | string)[]) => HTMLElement} */
function create(name, ...children) {
  const created = document.createElement(name);
  created.append(...children);
  return created;
}

/** @type {(section: Section, excerpt: string[]) => HTMLElement} */
function resultItem({ path, anchor, title, heading }, excerpt) {
  const link = create("a", heading === title ? title : `${title} › ${heading}`);
  link.setAttribute("href", `${ROOT}${path}#${anchor}`);
  const pieces = excerpt.map((piece, index) => (index % 2 ? create("mark", piece) : piece));
  return create("li", link, create("p", ...pieces));
}

/** @param {number} count */
function summary(count) {
  if (count === 0) return "No page matches. Try other words.";
  if (count > PAGES_SHOWN) return `${count} pages match. These are the best ${PAGES_SHOWN}.`;
  return count === 1 ? "One page matches." : `${count} pages match.`;
}

/** The results replace the text of the page while the field has a query. */
async function showResults() {
  const field = element("input[type=search]");
  const query = field.value.trim();
  element(".results").hidden = !query;
  if (!query) return;
  const search = await (loading ??= loadSearch()).catch(() => (loading = undefined));
  if (field.value.trim() !== query) return;
  const status = element(".results [role=status]");
  if (!search) {
    status.textContent =
      "The search could not be loaded. It needs a web server and a connection to it.";
    return;
  }
  const { pages, stems } = search.find(query);
  const best = pages.slice(0, PAGES_SHOWN).flatMap((page) => page.slice(0, SECTIONS_SHOWN));
  const items = best.map((section) => resultItem(section, search.excerpt(section, stems)));
  status.textContent = summary(pages.length);
  element(".results ol").replaceChildren(...items);
  scrollTo(0, 0);
}

function setUp() {
  const field = element("input[type=search]");
  const clear = () => {
    field.value = "";
    showResults();
  };
  field.hidden = false;
  field.addEventListener("input", showResults);
  // A result may be on this very page, whose text must be visible before the browser scrolls.
  element(".results ol").addEventListener("click", (/** @type {any} */ event) => {
    if (event.target.closest("a") && !event.ctrlKey && !event.metaKey) clear();
  });
  addEventListener("keydown", (event) => {
    // Safari ends a composition before it reports the key, and marks that key with code 229.
    if (event.isComposing || event.keyCode === 229) return;
    if (event.key === "Escape") clear();
    if (event.key !== "Enter" || event.target !== field) return;
    event.preventDefault();
    element(".results a")?.focus();
  });
  const [contents, current] = [element("#manual-contents"), element("[aria-current]")];
  if (current) contents.scrollTop = current.offsetTop - contents.clientHeight / 2;
}

try {
  document.documentElement.dataset.theme = localStorage.getItem("faultline-theme") ?? "auto";
} catch { /* Without storage, the theme is that of the system. */ }
addEventListener("DOMContentLoaded", setUp);
