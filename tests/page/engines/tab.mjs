// One tab in Chromium, Firefox or WebKit, with the few things that all three can be asked.
// `FIREFOX` and `WEBKIT_DRIVER` name the programs. Where there is none, `cargo xtask test` gives
// the reason in `FIREFOX_MISSING` or `WEBKIT_DRIVER_MISSING`.

import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { DIST, launch, serveFolders } from "../harness.mjs";
import { launchFirefox } from "./firefox.mjs";
import { temporaryFolder } from "./programs.mjs";
import { keepErrors, launchWebKit } from "./webkit.mjs";

const SIZE = { width: 1280, height: 800 };
/** Waiting longer than this is an error even on a slow machine. */
const TIMEOUT_MS = 60_000;

/** Starts Chromium, and returns what `Tab` needs of a browser. */
async function launchChromium(cleanUps, { errors, size, hasTouch }) {
  const browser = await launch();
  cleanUps.push(() => browser.close());
  const page = await browser.newPage({ viewport: size, hasTouch });
  page.setDefaultTimeout(TIMEOUT_MS);
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => {
    if (["error", "warning"].includes(message.type())) errors.push(message.text());
  });
  page.on("request", (request) => {
    if (/^https?:\/\/(?!127\.0\.0\.1:)/.test(request.url())) errors.push(request.url());
  });
  let scope = page.mainFrame();
  return {
    evaluate: (work, argument) => scope.evaluate(work, argument),
    goto: (url) => {
      scope = page.mainFrame();
      return page.goto(url);
    },
    enterFrame: (index) => { scope = page.frames()[index === null ? 0 : index + 1]; },
    click: async (find, argument) => (await scope.evaluateHandle(find, argument)).click(),
    screenshot: () => page.screenshot(),
  };
}

/** Each engine: how it starts, and why it is skipped on this machine, if it is. */
export const ENGINES = {
  Chromium: { start: launchChromium },
  Firefox: { start: launchFirefox, skip: process.env.FIREFOX_MISSING || false },
  WebKit: { start: launchWebKit, skip: process.env.WEBKIT_DRIVER_MISSING || false },
};

/** Serves the page so that it keeps its errors from the start, and returns its address. */
export async function serveWatchedPage(t) {
  const folder = await temporaryFolder({ push: (cleanUp) => t.after(cleanUp) });
  const html = await readFile(join(DIST, "index.html"), "utf8");
  const watched = html.replace("<title>", '<script src="/watch/errors.js"></script><title>');
  await writeFile(join(folder, "index.html"), watched);
  await writeFile(join(folder, "errors.js"), `(${keepErrors})();`);
  const site = await serveFolders(t, { "/index.html": folder, "/watch/": folder, "/": DIST });
  return `${site}index.html`;
}

/** A proxy that passes nothing on, and counts each request as an error. */
async function refusingProxy(cleanUps, errors) {
  const refuse = (request) => {
    errors.push(`requested: ${request.url}`);
    request.socket.destroy();
  };
  const server = createServer(refuse).on("connect", refuse).listen(0, "127.0.0.1");
  await once(server, "listening");
  cleanUps.push(() => server.close().closeAllConnections());
  return `127.0.0.1:${server.address().port}`;
}

/** Runs in the page: the first live element in sight that is enabled and has this text or label. */
function findElement([selector, name]) {
  return [...document.querySelectorAll(selector)].find((element) =>
    !element.closest(".prerendered") &&
    element.getClientRects().length > 0 && !element.disabled && !element.ariaDisabled &&
    (element.getAttribute("aria-label") ?? element.textContent).trim().startsWith(name)) ?? null;
}

export class Tab {
  /** What the console has said, what was thrown, and what was asked of other hosts. */
  #errors = [];
  #cleanUps = [];
  #browser;

  /** Starts a browser, which `close` ends. Only Chromium imitates a touch screen. */
  static async open(engine, { size = SIZE, hasTouch = false } = {}) {
    const tab = Object.assign(new Tab(), { engine });
    try {
      const proxy = await refusingProxy(tab.#cleanUps, tab.#errors);
      const options = { proxy, errors: tab.#errors, size, hasTouch };
      tab.#browser = await ENGINES[engine].start(tab.#cleanUps, options);
    } catch (error) {
      await tab.close();
      throw error;
    }
    return tab;
  }

  async close() {
    while (this.#cleanUps.length > 0) await this.#cleanUps.pop()();
  }

  /** Loads a page anew, also if only its fragment differs. */
  async goto(url) {
    const load = async () => {
      await this.#browser.goto("about:blank");
      await this.#browser.goto(url);
    };
    // Now and then Firefox reports that another navigation has interrupted one of these.
    await load().catch((error) => (/interrupted/.test(error) ? load() : Promise.reject(error)));
  }

  /** From now on acts in the frame with this index, or with `null` in the page again. */
  enterFrame(index) {
    return this.#browser.enterFrame(index);
  }

  evaluate(work, argument) {
    return this.#browser.evaluate(work, argument);
  }

  /** Calls a function in the page until it returns something, and returns that. */
  async until(work, argument) {
    const end = Date.now() + TIMEOUT_MS;
    for (;;) {
      const found = await this.evaluate(work, argument);
      if (found) return found;
      if (Date.now() > end) {
        throw new Error(`${this.engine} never has ${argument ?? work}; errors: ${this.#errors}`);
      }
      await sleep(40);
    }
  }

  /** What has gone wrong since the last call. */
  async takeErrors() {
    // By the time of its answer the page has told all that came before.
    await this.evaluate(() => null);
    return this.#errors.splice(0);
  }

  /** Waits for an element in sight whose label or text begins with `name`. */
  async waitFor(selector, name = "") {
    await this.until(findElement, [selector, name]);
  }

  /** Presses such an element with the mouse. */
  async click(selector, name = "") {
    await this.waitFor(selector, name);
    await this.#browser.click(findElement, [selector, name]);
  }

  /** The rectangle of an element. */
  async box(selector) {
    await this.waitFor(selector);
    return this.evaluate((selector) => [...document.querySelectorAll(selector)]
      .find((it) => it.getClientRects().length > 0).getBoundingClientRect().toJSON(), selector);
  }

  /** The computed values of some properties of an element. */
  async style(selector, ...properties) {
    await this.waitFor(selector);
    return this.evaluate(([selector, properties]) => properties.map((name) =>
      getComputedStyle(document.querySelector(selector)).getPropertyValue(name)),
    [selector, properties]);
  }

  /** Saves a screenshot if `FAULTLINE_SCREENSHOTS` names a folder. */
  async screenshot(name) {
    const folder = process.env.FAULTLINE_SCREENSHOTS;
    if (!folder) return;
    await writeFile(join(folder, `${name}-${this.engine}.png`), await this.#browser.screenshot());
  }
}
