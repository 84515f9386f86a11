// Keeps a copy of the site in the browser, from which `service-worker.js` answers without a
// network. It is loaded after the page works.
//
// A file has a hash in its name, so releases share the cache of their folder, and what they have in
// common is kept once. `index.html` comes last: it never names a file that is not there.

/// <reference path="loader.d.ts" />

/** @typedef {{ start: string[], basic: string[], bytes: Record<string, number> }} Manifest */

/**
 * Filled in by the build: what every visit begins with, what dialogs and panels need,
 * and the compressed size of each file that `site.js` loads.
 * @type {Manifest}
 */
const MANIFEST = JSON.parse("{}");

/** How many files are fetched at once. The user's own requests must get through as well. */
const PARALLEL = 3;
/** How much is kept: what was used, also dialogs and panels, or all. It never falls. */
const [USED, BASIC, EVERYTHING] = [0, 1, 2];

const FOLDER = new URL(".", import.meta.url).href;
const OWN_NAME = import.meta.url.slice(FOLDER.length);
const LEVEL_KEY = "offline-level";

/** The files of added languages that a text names. @type {(text: string) => string[]} */
const languagesIn = (text) => text.match(/language-[\w-]+-[0-9a-f]{16}\.json/g) ?? [];
const ADDED_LANGUAGES =
  languagesIn(document.querySelector('meta[name="languages"]')?.getAttribute("content") ?? "");
const ALL = [...Object.keys(MANIFEST.bytes), ...ADDED_LANGUAGES];

/**
 * Whether an `index.html` is that of this page. Adding a language changes it within a release.
 * @param {string} html
 */
const isThisPage = (html) =>
  html.includes(OWN_NAME) && languagesIn(html).join() === ADDED_LANGUAGES.join();

/** @type {(names: string[]) => number} */
const bytesOf = (names) => names.reduce((sum, name) => sum + (MANIFEST.bytes[name] ?? 0), 0);

/**
 * Registers the service worker, and keeps what the page has used.
 * @type {(site: Site) => Promise<OfflineCopy>}
 */
export async function start(site) {
  const registration = await navigator.serviceWorker.register(`${FOLDER}service-worker.js`);
  const copy = new Copy(site, await caches.open(`faultline ${FOLDER}`), await active(registration));
  // A frame in a course page fetches nothing that its reader has not asked for.
  const savesData = /** @type {any} */ (navigator).connection?.saveData;
  copy.extend(window !== top || savesData ? USED : BASIC);
  return copy;
}

/** @type {(registration: ServiceWorkerRegistration) => Promise<ServiceWorkerRegistration>} */
async function active(registration) {
  while (!registration.active) {
    const worker = registration.installing ?? registration.waiting;
    if (!worker) throw new Error("the service worker was not installed");
    await new Promise((resolve) => worker.addEventListener("statechange", resolve, { once: true }));
  }
  return registration;
}

/** @implements {OfflineCopy} */
class Copy {
  /**
   * @param {Site} site
   * @param {Cache} cache
   * @param {ServiceWorkerRegistration} registration
   */
  constructor(site, cache, registration) {
    this.site = site;
    this.cache = cache;
    this.registration = registration;
    this.level = USED;
    this.hasFailed = false;
    /** The jobs run one after another. */
    this.jobs = Promise.resolve();
    this.openJobs = 0;
  }

  /** @param {boolean} wantsEverything */
  async status(wantsEverything) {
    if (wantsEverything) {
      this.extend(EVERYTHING);
      // Asks the browser not to drop the copy when its disk is full. It may refuse.
      navigator.storage?.persist?.().catch(() => {});
    }
    const { openJobs, hasFailed, level } = this;
    const absent = await this.absent(ALL);
    /** @type {OfflineStatus["state"]} */
    let state = "partial";
    if (level === EVERYTHING && openJobs > 0) state = "loading";
    else if (absent.length === 0 && await this.hasIndex()) state = "complete";
    else if (level === EVERYTHING && hasFailed) state = "failed";
    return { state, kept: bytesOf(ALL) - bytesOf(absent), total: bytesOf(ALL) };
  }

  /** Without space a file is not kept, and fetched again when it is needed. */
  async keepArrived() {
    const arrived = [...this.site.arrived];
    this.site.arrived.clear();
    await Promise.allSettled(arrived.map(async ([name, response]) => {
      if (!await this.cache.match(name, { ignoreVary: true })) await this.cache.put(name, response);
    }));
  }

  /** @param {number} level */
  extend(level) {
    this.level = Math.max(this.level, level);
    this.openJobs += 1;
    this.jobs = this.jobs.then(async () => {
      this.hasFailed = await this.complete().then(() => false, () => true);
      this.openJobs -= 1;
    });
  }

  /** Fetches what is missing. A new release is kept as far as the one before it. */
  async complete() {
    const earlier = Number(await (await this.cache.match(LEVEL_KEY))?.text()) || USED;
    this.level = Math.max(this.level, earlier);
    await this.cache.put(LEVEL_KEY, new Response(String(this.level)));
    await this.keepArrived();
    const start = [...MANIFEST.start, OWN_NAME];
    const further = [[], MANIFEST.basic, ALL][this.level] ?? ALL;
    const languages = await this.usedLanguages(further);
    const wanted = await this.absent([...new Set(start.concat(further, languages))]);
    await Promise.all(Array.from({ length: PARALLEL }, async () => {
      for (let name = wanted.shift(); name; name = wanted.shift()) await this.keep(name);
    }));
    if (!await this.hasIndex()) await this.keepIndex();
    this.registration.active?.postMessage([...start, ...ALL]);
  }

  /**
   * The files of the languages of which some version is kept. The current one has to replace it.
   * A language in parts needs those for the files that are kept, and for the `further` ones.
   * @param {string[]} further
   */
  async usedLanguages(further) {
    const stem = (/** @type {string} */ name) => name.slice(0, name.lastIndexOf("-"));
    const kept = (await this.cache.keys()).map(({ url }) => stem(url.slice(FOLDER.length)));
    const parts = this.level === USED ? [] : [...kept, ...further.map(stem), "map", "quoted"];
    const wanted = kept.filter((name) => name.startsWith("language-"));
    for (const main of wanted.filter((name) => name.endsWith("-page"))) {
      wanted.push(...parts.map((part) => `${stem(main)}-${part}`));
    }
    return ALL.filter((name) => wanted.includes(stem(name)));
  }

  /** @param {string} name */
  async keep(name) {
    // The browser loads a script or a font itself, and would not unpack it.
    const isPacked = ALL.includes(name) && !/\.(js|woff)$/.test(name);
    const response = await (isPacked ? this.site.request(name) : fetch(name));
    if (!response.ok) throw new Error(`${name}: ${response.status}`);
    await this.cache.put(name, response);
  }

  async keepIndex() {
    const response = await fetch(location.pathname, { cache: "no-cache" });
    const text = await response.text();
    if (!isThisPage(text)) throw new Error("the site has another release now");
    // With the server's headers, such as its policy; without a redirect, which a frame refuses.
    await this.cache.put(FOLDER, new Response(text, { headers: response.headers }));
  }

  /** Whether a visit without a network opens this release, with these languages. */
  async hasIndex() {
    const index = await this.cache.match(FOLDER, { ignoreVary: true });
    return isThisPage(await index?.text() ?? "");
  }

  /** @param {string[]} names */
  async absent(names) {
    const kept = new Set((await this.cache.keys()).map(({ url }) => url));
    return names.filter((name) => !kept.has(FOLDER + name));
  }
}
