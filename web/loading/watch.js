// Keeps the page of `cargo xtask serve` up to date: reloads it after a build, exchanges its style
// sheet, and shows why a build has failed. No other page has this script.

/// <reference path="loader.d.ts" />

/**
 * What `crates/tools/xtask/src/serve/quick_page.rs` writes into `build.json`.
 * @typedef {object} BuildStatus
 * @property {string} version changes when the page has to be reloaded
 * @property {string} sheet the name of the style sheet
 * @property {"building" | "ready" | "failed"} state
 * @property {string} text the error, or the rules of a style sheet that is being compiled
 */

(() => {
  const POLL_MS = 250;
  /** How long the single file may take. The server writes it after each build. */
  const SINGLE_FILE_MS = 120_000;

  const { version: ownVersion, firstScreen } = document.currentScript?.dataset ?? {};
  const pause = () => new Promise((resolve) => setTimeout(resolve, POLL_MS));

  const notice = document.createElement("pre");
  notice.id = "build-notice";
  notice.setAttribute("role", "status");
  notice.tabIndex = 0;
  Object.assign(notice.style, {
    position: "fixed", zIndex: "1000", boxSizing: "border-box",
    maxWidth: "100%", maxHeight: "70%", overflow: "auto", margin: "0", padding: "0.5rem 1rem",
    font: "0.875rem/1.4 monospace", color: "white", whiteSpace: "pre-wrap",
  });

  /** Changed rules of a sheet inside the program apply at once, on top of its old ones. */
  const preview = new CSSStyleSheet();

  /** What the program has found wrong in the texts that were edited. */
  let mistakes = "";

  /** @type {(status: BuildStatus) => void} */
  function showNotice({ state, text }) {
    notice.textContent = { building: "Building the page…", failed: text, ready: mistakes }[state];
    if (!notice.textContent) return notice.remove();
    // The page stays in use during a build, so that notice keeps clear of its buttons.
    Object.assign(notice.style, state === "building"
      ? { background: "black", inset: "0 auto auto 50%", pointerEvents: "none" }
      : { background: "darkred", inset: "auto auto 0 0", pointerEvents: "auto" });
    // The program replaces all that is in the body.
    document.documentElement.append(notice);
  }

  /** @type {(status: BuildStatus) => void} */
  function showStyles({ state, sheet, text }) {
    const link = document.querySelector('link[rel="stylesheet"]');
    if (link && link.getAttribute("href") !== `./${sheet}`) link.setAttribute("href", `./${sheet}`);
    if (state !== "building" || !text) return;
    preview.replaceSync(text);
    const others = document.adoptedStyleSheets.filter((adopted) => adopted !== preview);
    document.adoptedStyleSheets = [...others, preview];
  }

  /** Nothing while the server is stopped. @type {() => Promise<BuildStatus | undefined>} */
  const readStatus = () => fetch("build.json").then((response) => response.json()).catch(() => {});

  async function watch() {
    let shown = "";
    for (;; await pause()) {
      const status = await readStatus();
      if (!status || JSON.stringify(status) + mistakes === shown) continue;
      if (status.version !== ownVersion) return location.reload();
      shown = JSON.stringify(status) + mistakes;
      showNotice(status);
      showStyles(status);
    }
  }

  async function singleFile() {
    for (let waited = 0; waited < SINGLE_FILE_MS; waited += POLL_MS) {
      const response = await fetch("faultline.html");
      if (response.ok) return response.text();
      await pause();
    }
    throw new Error("faultline.html was not written");
  }

  /** @type {(text: string) => void} */
  const showMistakes = (text) => { mistakes = text; };

  // `boot.js` may run before or after this script.
  Object.assign(globalThis.faultlineLoader ??= {}, { singleFile, showMistakes });
  // Without the protocol of the first screen, the empty address opens the first story.
  if (firstScreen === "false") globalThis.faultlineLoader.hasFirstScreen = () => false;
  watch();
})();
