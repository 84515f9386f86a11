// What the editor of code and the editor of scripts have in common.

import {
  Decoration, EditorView, defaultKeymap, highlightSpecialChars, history, historyKeymap, keymap,
  lineNumbers,
} from "./codemirror.js";

/**
 * An editor stands in a shadow root: elsewhere CodeMirror adds a style element, which the content
 * security policy forbids.
 * @param {HTMLElement} host
 */
export function createView(host) {
  const root = host.attachShadow({ mode: "open" });
  // No key in the editor is a shortcut of the page.
  root.addEventListener("keydown", (event) => event.stopPropagation());
  return new EditorView({ root, parent: root });
}

/** @param {string} label for screen readers */
export const basics = (label) => [
  keymap.of([...defaultKeymap, ...historyKeymap]),
  history(), lineNumbers(), highlightSpecialChars(),
  EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
  EditorView.domEventHandlers({ beforeinput: typeOver }),
  // The page opens a file that is dropped.
  EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
];

/**
 * A block below a line. It is attached to the start of the next line, because CodeMirror loses a
 * line break that follows a widget when it reads what was typed.
 * @param {import("./codemirror.js").EditorState["doc"]} text
 * @param {number} line
 * @param {import("./codemirror.js").WidgetType} widget
 */
export function below(text, line, widget) {
  const [side, place] = line < text.lines ? [-1, text.line(line + 1).from] : [1, text.length];
  return Decoration.widget({ widget, block: true, side }).range(place);
}

/**
 * Typing over a selection. Left to itself, Chromium would keep the colour of what it replaces in a
 * style attribute, and report that the policy forbids that.
 * @type {(event: InputEvent, view: EditorView) => boolean}
 */
function typeOver({ inputType, data }, view) {
  const { state } = view;
  const { from, to } = state.selection.main;
  if (inputType !== "insertText" || !data || from === to || state.readOnly) return false;
  const insert = () =>
    state.update(state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
  const handlers = state.facet(EditorView.inputHandler);
  if (!handlers.some((handle) => handle(view, from, to, data, insert))) view.dispatch(insert());
  return true;
}
