// The styles inside the element. Any rule of the host page for the element wins over these.

import { PROBE_STYLE } from "./host-theme.js";
import { STRIP_STYLES, VIEWER_STYLES } from "./step-styles.js";

/** Until the frame has asked for another. */
export const FIRST_HEIGHT = "min(600px, 90vh)";

/** The least and the preferred width where content decides it, as in a table or a flex row. */
const OWN_WIDTH = `:host::before { content: ""; display: grid; overflow: hidden;
  grid-template-columns: minmax(min(300px, 70vw), 700px) }`;

const ALWAYS = `${PROBE_STYLE} ${OWN_WIDTH}
  iframe { display: block; width: 100%; height: 100%; border: 0; border-radius: inherit }
  iframe.figure { border-radius: 12px }
  pre { overflow-x: auto }
  .mistake { padding: 0.25em 0.75em; border-left: 4px solid #e11d48; overflow-wrap: anywhere }
  :host([hidden]), [hidden] { display: none }`;

/** The frame is laid out behind the children, so that it has its width when it appears. */
const BEHIND_CHILDREN = `:host { position: relative; overflow: clip }
  iframe { position: absolute; top: 0; height: ${FIRST_HEIGHT}; opacity: 0 }`;

const STILL_ON_PAPER = `@media screen { slot { display: none } }
  @media print { :host { height: auto } iframe { display: none } }`;

/**
 * A sheet that a script has made needs no leave from the host's content security policy.
 * @param {ShadowRoot} root
 * @param {string | null} height that of the frame, or `null` while the children are shown
 */
export function setStyles(root, height) {
  const view = root.ownerDocument.defaultView;
  if (!view || !("adoptedStyleSheets" in Document.prototype)) return;
  const forState = height === null ? BEHIND_CHILDREN : root.querySelector("slot") && STILL_ON_PAPER;
  const [hasViewer, hasStrip] = [".steps", ".strip"].map((part) => root.querySelector(part));
  const sheet = new view.CSSStyleSheet();
  sheet.replaceSync(`:host { display: block; max-height: var(--faultline-fit);
      height: ${hasViewer ? "auto" : height ?? "auto"} }
    ${ALWAYS} ${hasViewer ? VIEWER_STYLES : forState ?? ""} ${hasStrip ? STRIP_STYLES : ""}`);
  root.adoptedStyleSheets = [sheet];
}
