// The address of the frame, from the attributes of the element.

import { FaultLineError } from "./error.js";

/** Marks the tag that `faultline figures` has added, and names the folder of its pictures. */
export const FOLDER_ATTRIBUTE = "data-faultline-figures";
const SCRIPT_URL = urlOfEarlyTag() ?? import.meta.url;
/** A frame reads no longer link. */
const FRAGMENT_LENGTH_MAX = 65_536;
/** The options of the address that are attributes of the same name. */
export const OPTIONS = [
  "embed", "controls", "edit", "panels", "autoplay", "start", "speed", "t", "until", "loop",
  "theme", "motion", "lang", "figure", "sliders",
];
/** What these mean without a value. */
const BARE_OPTIONS = new Map([
  ["embed", "1"], ["edit", "1"], ["autoplay", "1"], ["loop", "1"], ["start", "click"],
  ["figure", "1"],
]);

/** The folders that have to be asked for without `index.html`. @type {Set<string>} */
const bareFolders = new Set();

/** Whether an option with this value is switched on. @param {string | null} value */
export const isOn = (value) => /^(1|true|yes)$/.test(value ?? "");

/** The URL with which the page was loaded. A router may have changed it since. */
export function loadedUrl() {
  const loaded = performance.getEntriesByType("navigation")[0]?.name ?? "";
  return /^http/.test(loaded) ? loaded : document.URL;
}

/** The property `src` follows a later `<base>` or a router, although the script did not. */
function urlOfEarlyTag() {
  const tag = globalThis.document?.currentScript;
  const src = tag?.getAttribute("src");
  if (!tag || !src || !/^(http|file)/.test(document.URL)) return undefined;
  const base = document.querySelector("base[href]");
  const isEarly = base
    ? tag.compareDocumentPosition(base) & Node.DOCUMENT_POSITION_FOLLOWING
    : tag.hasAttribute(FOLDER_ATTRIBUTE);
  return isEarly ? new URL(src, loadedUrl()).href : undefined;
}

function folderOfScript() {
  // In a bundle the page beside the script is the host itself.
  if (!/\/fault-line(\.classic)?\.js([?#]|$)/.test(SCRIPT_URL ?? "")) {
    throw new FaultLineError("site",
      "Say where the site is, with the attribute `site`. `npx faultline-site FOLDER` copies it.");
  }
  return SCRIPT_URL.replace(/[^/?#]*([?#].*)?$/, "");
}

/**
 * @param {string} site a folder, with or without its last slash, or a page
 * @param {string} base
 */
function sitePage(site, base) {
  let url;
  try { url = new URL(site, base); } catch { /* It is refused below. */ }
  if (!url || !["http:", "https:", "file:"].includes(url.protocol)) {
    throw new FaultLineError("site", `The site ${site} is not the address of a folder or a page.`);
  }
  if (!/(\/|\.html?)$/.test(url.pathname)) url.pathname += "/";
  // Not every server answers a folder with its page, and from disk only the single file runs.
  const page = url.protocol === "file:" ? "faultline.html" : "index.html";
  if (url.pathname.endsWith("/")) url.pathname += page;
  return url;
}

/**
 * Loads a frame. A server with "clean URLs" redirects `index.html`, and may drop the options or the
 * last slash of the folder. Then the frame asks for the folder itself.
 * @param {HTMLIFrameElement} frame @param {URL} address
 */
export function loadFrame(frame, address) {
  const folder = new URL(".", address).href;
  const bare = address.pathname.endsWith("/index.html") && folder + address.search + address.hash;
  frame.src = bare && bareFolders.has(folder) ? bare : address.href;
  frame.addEventListener("load", () => {
    const reached = frame.contentDocument?.location;
    if (!bare || !reached || (reached.search && reached.href.startsWith(folder))) return;
    bareFolders.add(folder);
    reached.replace(bare);
  }, { once: true });
}

/**
 * The fragment that carries a script. It is empty if the script has to be sent as a message.
 * @param {string} script
 */
function scriptFragment(script) {
  // The last line break shows that a semicolon does not stand for one.
  const fragment = String(new URLSearchParams({ script: `${script}\n` }));
  return fragment.length <= FRAGMENT_LENGTH_MAX ? fragment : "";
}

/**
 * The address of the frame of an element. Of a link only the options and the fragment count.
 * @param {HTMLElement} element
 * @param {string | undefined} site
 * @param {string | null} script the one inside the element, which counts before all attributes
 */
export function frameAddress(element, site, script) {
  const url = sitePage(site || folderOfScript(), element.baseURI);
  const [story, concept, link, src] =
    ["story", "concept", "link", "src"].map((name) => element.getAttribute(name)?.trim() ?? "");
  const hash = link.indexOf("#");
  const query = new URLSearchParams(/\?(.*)/s.exec(link.slice(0, Math.max(hash, 0)))?.[1]);
  query.set("embed", "1");
  if (script !== null) query.set("figure", "1");
  for (const name of OPTIONS) {
    const value = element.getAttribute(name);
    const meant = value === "" ? BARE_OPTIONS.get(name) : value;
    if (meant) query.set(name, meant);
  }
  url.search = String(query);
  const [protocol, scene] = story.split("/").map(encodeURIComponent);
  if (script !== null) url.hash = scriptFragment(script);
  else if (src) url.hash = "";
  else if (link) url.hash = link.slice(hash + 1);
  else if (story) url.hash = scene ? `p=${protocol}&scene=${scene}` : `p=${protocol}`;
  else if (concept) url.hash = `c=${encodeURIComponent(concept)}`;
  return url;
}
