// More kinds of records for `release-observations.mjs`: courses and programs in a frame, the work
// that the browser keeps, and the element. They compare messages and the user's own texts, and no
// words of the page.

import { inflateSync } from "node:zlib";
import { moduleScript } from "../../packages/npm/scripts.mjs";
import { answerOwnStory, solveOwnStory } from "./course-user.mjs";

/** @typedef {{ page: import("playwright-core").Page }} User */
/** @typedef {Record<string, any>} Fields */
/** @typedef {(user: User, site: string, given: Fields, hostPage: string) =>
 *   Promise<() => Promise<Fields>>} Observation */

/** Fields of messages that may change: sentences, the version, and counts that include notes. */
const UNCOMPARED_FIELDS = ["title", "sentence", "text", "message", "version", "link", "events",
  "record", "height", "scriptError", "back", "next", "unavailable", "position"];
/** What a frame sends about the reader's work and its own size. */
const NEWS = ["answer", "task", "end", "progress", "key", "size"];

/**
 * A message with only the type of each field that may change.
 * @param {Fields} message
 * @returns {Fields}
 */
export function comparable(message) {
  /** @param {[string, any]} entry */
  const field = ([key, value]) => {
    if (key === "features") return [key, asKeys(value)];
    if (key === "story" && value?.steps) return [key, comparable(value)];
    if (key === "steps") return [key, value.map(comparableStep)];
    if (["questions", "tasks"].includes(key)) return [key, value.map(comparable)];
    return [key, UNCOMPARED_FIELDS.includes(key) ? typeof value : value];
  };
  return Object.fromEntries(Object.entries(message).map(field));
}

/**
 * A drawn step with only the keys of its first picture.
 * @param {Fields} step
 * @returns {Fields}
 */
const comparableStep = ({ pictures, ...step }) =>
  ({ ...comparable(step), picture: asKeys(Object.keys(pictures[0])) });

/**
 * A list that may grow.
 * @param {string[]} names
 */
const asKeys = (names) => Object.fromEntries(names.map((name) => [name, true]));

/**
 * A frame after some requests, and with `doesHomework` after its question and its task.
 * @type {Observation}
 */
export async function frame({ page }, site, given, hostPage) {
  const { fragment, requests = [], doesHomework, asks = [] } = given;
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(hostPage);
  await page.locator("iframe").evaluate((iframe, src) => {
    Object.assign(iframe, { width: 1200, height: 760, src });
  }, `${site}?embed=1&autoplay=0#${fragment}`);
  await page.waitForFunction("received.some((it) => it.type === 'ready')");
  let id = 0;
  /** @param {Fields} request */
  const ask = async (request) => {
    const message = { app: "faultline", v: 1, id: ++id, ...request };
    await page.evaluate((message) => frames[0].postMessage(message, "*"), message);
    const answer = await page.waitForFunction(`received.find((it) => it.id === ${id})`);
    return comparable({ ...(await answer.jsonValue()), id: 0 });
  };
  /** @type {Fields[]} */
  const replies = [];
  for (const request of requests) replies.push(await ask(request));
  if (doesHomework) {
    await answerOwnStory(page.frames()[1], "It will");
    await solveOwnStory(page.frames()[1]);
  }
  return async () => {
    /** @type {Fields} */
    const gives = { replies };
    for (const type of asks) gives[type] = await ask({ type });
    /** @type {Fields[]} */
    const received = await page.evaluate("received");
    const news = received.filter((message) => NEWS.includes(message.type)).map(comparable);
    return { ...gives, latest: Object.fromEntries(news.map((message) => [message.type, message])) };
  };
}

/**
 * What the browser has kept of courses, progress and programs. `titles` and `code` are the user's.
 * @type {Observation}
 */
export async function work({ page }, site, { local, course, titles, code }) {
  await page.goto(`${site}?autoplay=0#map`);
  await page.evaluate((local) => Object.assign(localStorage, local), local);
  await page.goto("about:blank");
  await page.goto(`${site}#courses`);
  for (const title of titles) await page.getByText(title).first().waitFor();
  await page.goto(`${site}#p=code`);
  await page.getByText(code).first().waitFor();
  await page.goto(`${site}#${course}`);
  return async () => {
    const receipt = await shownReceipt(page);
    if (!receipt) return {};
    const { course, name, results } = receipt;
    const counts = Object.entries(results).map(([key, { ended, answers, solutions }]) =>
      [key, [ended, Object.keys(answers ?? {}).length, Object.keys(solutions ?? {}).length]]);
    return { course, name, results: Object.fromEntries(counts) };
  };
}

/** @param {User["page"]} page */
const fieldValues = (page) =>
  page.locator("textarea, input").evaluateAll((all) => all.map((it) => it.value).join("\n"));

/**
 * The contents of the receipt that the page offers to copy, if there is one.
 * @param {User["page"]} page
 */
async function shownReceipt(page) {
  const packed = /FAULTLINE RECEIPT 1 BEGIN([^]*)FAULTLINE END/.exec(await fieldValues(page))?.[1];
  return packed && JSON.parse(inflateSync(Buffer.from(packed, "base64")));
}

/**
 * Opens an address in a browser that has stored only `local`, and a tab that has stored `session`.
 * @param {User["page"]} page
 * @param {string} site
 * @param {Fields} given
 */
async function openWithStorage(page, site, { query = "", fragment, local = {}, session = {} }) {
  // An empty document of the same origin cannot write to the storage itself.
  const empty = `${site}empty.html`;
  await page.route(empty, (route) => route.fulfill({ contentType: "text/html", body: "" }));
  await page.goto(empty);
  await page.evaluate(([local, session]) => {
    for (const storage of [localStorage, sessionStorage]) storage.clear();
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
  }, [local, session]);
  await page.goto(`${site}?autoplay=0&${query}#${fragment}`);
}

/**
 * Where a tour opens: its chapter, those that are ticked as read, and the status that is stored.
 * The stored place is left out, because it changes with the text of a script.
 * @type {Observation}
 */
export async function tour({ page }, site, given) {
  await openWithStorage(page, site, given);
  await page.locator(".tour .current[aria-current]").waitFor();
  return () => page.evaluate((keys) => {
    const chapters = [...document.querySelectorAll(".tour-chapters .tour-number")];
    return {
      chapter: chapters.find((number) => number.closest("[aria-current]"))?.textContent ?? null,
      read: chapters.flatMap((number, index) => (number.querySelector("svg") ? [index + 1] : [])),
      isOneChapter: chapters.length === 1,
      isRecap: document.querySelector(".tour.recap") !== null,
      stored: keys.map((key) => localStorage.getItem(key)),
    };
  }, Object.keys(given.local ?? {}).filter((key) => /^faultline-tour-[^.]+$/.test(key)));
}

/**
 * A fenced block in a page with the site's script tag: whether it shows its author's caption.
 * @type {Observation}
 */
export async function fence({ page }, site, { script, caption }, hostPage) {
  const body = `<!doctype html><script defer src="${site}fault-line.classic.js"></script>
    <pre><code class="language-faultline">${script}</code></pre>`;
  await page.goto(hostPage);
  await page.setContent(body);
  await page.locator("iframe").waitFor();
  const shown = page.frameLocator("iframe").getByText(caption);
  return async () => ({ showsCaption: await shown.count() > 0 });
}

/**
 * Any address, in a browser that has stored `local`: the language, and which of the user's own
 * `texts` the page shows or, if there are none, whether it warns. `choices` are values of lists.
 * @type {Observation}
 */
export async function screen({ page }, site, given) {
  const { texts = [], choices, hasReceipt } = given;
  await openWithStorage(page, site, given);
  await page.getByRole("button").first().waitFor();
  return async () => {
    const values = await fieldValues(page);
    /** @type {Fields} */
    const shows = {};
    for (const text of texts) {
      shows[text] = values.includes(text) || await page.getByText(text).count() > 0;
    }
    const chosen = await page.locator("select").evaluateAll((all) => all.map((it) => it.value));
    const alerts = page.getByRole("alert").filter({ visible: true, hasText: /\S/ });
    return {
      language: (await page.locator("html").getAttribute("lang"))?.split("-")[0],
      ...(texts.length ? { shows } : { warns: await alerts.count() > 0 }),
      chosen: choices?.filter((/** @type {string} */ choice) => chosen.includes(choice)),
      receipt: hasReceipt && { ...await shownReceipt(page), release: undefined },
    };
  };
}

/**
 * It runs in the host page, and calls the methods of an element with these attributes.
 * @param {Fields} given
 */
async function useElement({ site, attributes, script, calls, events }) {
  const { FaultLineElement, FaultLineError } = await import("./fault-line.js");
  const lab = new FaultLineElement();
  globalThis.heard = {};
  for (const type of events) {
    addEventListener(`faultline-${type}`, ({ detail }) => { globalThis.heard[type] = detail; });
  }
  for (const [name, value] of Object.entries({ site, ...attributes })) {
    lab.setAttribute(name, value);
  }
  if (script) lab.innerHTML = `<script type="text/faultline">${script}</script>`;
  document.body.replaceChildren(lab);
  // The element makes its frame in a microtask.
  await Promise.resolve();
  /** @param {Fields} error */
  const refusal = (error) => ({ refused: error instanceof FaultLineError && error.code });
  const results = [];
  for (const [method, ...values] of calls) {
    const result = await lab[method](...values).catch(refusal);
    results.push(typeof result === "object" ? result : { gives: typeof result });
  }
  const frame = lab.shadowRoot.querySelector("[part=frame]");
  const { searchParams, hash } = new URL(frame.src);
  const options = Object.fromEntries(searchParams);
  return {
    isDefined: customElements.get("fault-line") === FaultLineElement,
    attributes: FaultLineElement.observedAttributes,
    // How the element hands a script to its frame is no promise.
    frame: { options, label: frame.title, ...!script && { hash } },
    results,
  };
}

/**
 * The element `<fault-line>`: its attributes, methods, events and errors.
 * @type {Observation}
 */
export async function element({ page }, site, given, hostPage) {
  await page.route("**/fault-line.js", (route) =>
    route.fulfill({ contentType: "text/javascript", body: moduleScript() }));
  await page.route("**/story.json", (route) => route.fulfill({ body: given.file }));
  await page.goto(hostPage);
  const { attributes, results, ...others } = await page.evaluate(useElement, { site, ...given });
  return async () => {
    const heard = Object.entries(await page.evaluate("heard"));
    return {
      ...others,
      attributes: asKeys(attributes),
      results: results.map(comparable),
      events: Object.fromEntries(heard.map(([type, detail]) => [type, comparable(detail)])),
    };
  };
}
