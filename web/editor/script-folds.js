// Shortens the code of a scenario in a script. It stays in the text, and is copied with it.

import { Decoration, EditorView, StateField, WidgetType } from "./codemirror.js";
import { TEXT_MAX } from "./script-words.js";

/** A long code, after the first characters of it, which stay in sight. */
const CODE = /(\bs1=[\w-]{8})[\w-]{24,}/g;

class Ellipsis extends WidgetType {
  toDOM() {
    return Object.assign(document.createElement("span"), { className: "fold", textContent: "…" });
  }

  ignoreEvent() {
    return false;
  }
}

const fold = Decoration.replace({ widget: new Ellipsis() });

/** @param {import("./codemirror.js").EditorState["doc"]} text */
function folds(text) {
  const codes = [...text.sliceString(0, TEXT_MAX).matchAll(CODE)];
  return Decoration.set(codes.map(({ index, 0: code, 1: start }) =>
    fold.range(index + start.length, index + code.length)));
}

export const folding = StateField.define({
  create: ({ doc }) => folds(doc),
  update: (ranges, { docChanged, newDoc }) => (docChanged ? folds(newDoc) : ranges),
  provide: (field) => [
    EditorView.decorations.from(field),
    EditorView.atomicRanges.of(({ state }) => state.field(field)),
  ],
});
