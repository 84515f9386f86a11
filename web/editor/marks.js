// The lines that the page points at: the one that it shows, and the one at which a node has failed.

import { Decoration, EditorView, StateEffect, StateField, WidgetType } from "./codemirror.js";
import { below } from "./field.js";

/** @typedef {{ shown: number, failed: number, reason: string }} Marks line 0 is no line */
/** @typedef {import("./codemirror.js").EditorState["doc"]} Text */

/** The reason of a failure, below its line. */
class Reason extends WidgetType {
  /** @param {string} text */
  constructor(text) {
    super();
    this.text = text;
  }

  /** @param {Reason} other */
  eq(other) {
    return other.text === this.text;
  }

  toDOM() {
    const properties = { className: "failure", textContent: this.text };
    return Object.assign(document.createElement("div"), properties);
  }
}

/** @type {(text: Text, marks: Marks) => typeof Decoration.none} */
function decorations(text, { shown, failed, reason }) {
  const exists = (/** @type {number} */ line) => line >= 1 && line <= text.lines;
  const ranges = [];
  if (exists(failed)) {
    const { from } = text.line(failed);
    ranges.push(Decoration.line({ class: "failed-line" }).range(from));
    ranges.push(below(text, failed, new Reason(reason)));
  }
  if (exists(shown) && shown !== failed) {
    ranges.push(Decoration.line({ class: "shown-line" }).range(text.line(shown).from));
  }
  return Decoration.set(ranges, true);
}

/** @type {ReturnType<typeof StateEffect.define<Marks>>} */
export const setMarks = StateEffect.define();

export const marks = StateField.define({
  create: () => Decoration.none,
  update(before, { effects, changes, newDoc }) {
    const effect = effects.find((it) => it.is(setMarks));
    return effect ? decorations(newDoc, effect.value) : before.map(changes);
  },
  provide: (field) => EditorView.decorations.from(field),
});
