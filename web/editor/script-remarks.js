// What has become of the lines of a script: a sign in place of a number, and a reason below it.

import {
  Decoration, EditorView, GutterMarker, RangeSet, StateEffect, StateField, WidgetType,
  lineNumberMarkers,
} from "./codemirror.js";
import { below } from "./field.js";

/** @typedef {import("./codemirror.js").EditorState} State */
/**
 * @typedef {object} Remark
 * @property {number} line
 * @property {keyof typeof SIGNS} kind
 * @property {string} text the reason, if there is one
 * @property {string} spoken all of it, for screen readers
 */

const SIGNS = { holds: "✓", warning: "!", fails: "✗", error: "✗", unfinished: "…" };

/** @type {(className: string, textContent: string) => HTMLElement} */
const element = (className, textContent) =>
  Object.assign(document.createElement("div"), { className, textContent });

class Sign extends GutterMarker {
  /** @param {Remark} remark */
  constructor(remark) {
    super();
    this.remark = remark;
  }

  /** @param {Sign} other */
  eq(other) {
    return other.remark.kind === this.remark.kind;
  }

  toDOM() {
    return element(`sign ${this.remark.kind}`, SIGNS[this.remark.kind]);
  }
}

class Reason extends WidgetType {
  /** @param {Remark} remark */
  constructor(remark) {
    super();
    this.remark = remark;
  }

  /** @param {Reason} other */
  eq({ remark }) {
    return remark.kind === this.remark.kind && remark.text === this.remark.text;
  }

  toDOM() {
    const frame = element(`remark ${this.remark.kind}`, "");
    frame.append(element("", this.remark.text));
    return frame;
  }
}

/** @type {(text: State["doc"], all: Remark[]) => { signs: RangeSet<Sign>, reasons: Reasons }} */
function place(text, all) {
  const shown = all.filter(({ line }) => line >= 1 && line <= text.lines);
  const last = new Map(shown.map((remark) => [remark.line, remark]));
  const signs = [...last].map(([line, remark]) => new Sign(remark).range(text.line(line).from));
  const reasons = shown.filter((remark) => remark.text)
    .map((remark) => below(text, remark.line, new Reason(remark)));
  return { signs: RangeSet.of(signs, true), reasons: Decoration.set(reasons, true) };
}

/** @typedef {typeof Decoration.none} Reasons */

/** @type {ReturnType<typeof StateEffect.define<Remark[]>>} */
export const setRemarks = StateEffect.define();

export const remarks = StateField.define({
  create: ({ doc }) => place(doc, []),
  update({ signs, reasons }, { effects, changes, newDoc }) {
    const effect = effects.find((it) => it.is(setRemarks));
    if (effect) return place(newDoc, effect.value);
    return { signs: signs.map(changes), reasons: reasons.map(changes) };
  },
  provide: (field) => [
    lineNumberMarkers.from(field, ({ signs }) => signs),
    EditorView.decorations.from(field, ({ reasons }) => reasons),
  ],
});

/** What a screen reader says about the cursor's line. @param {State} state */
export function remarkAt(state) {
  const { from, to } = state.doc.lineAt(state.selection.main.head);
  let spoken = "";
  state.field(remarks).signs.between(from, to, (_, __, { remark }) => {
    spoken = remark.spoken;
  });
  return spoken;
}
