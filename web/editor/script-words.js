// Highlights the words of a script, and offers words while typing. The page says what each line is
// and which words may follow, so nothing here knows the grammar.

import {
  Decoration, EditorView, StateEffect, StateField, autocompletion, snippetCompletion,
} from "./codemirror.js";

/** @typedef {import("./codemirror.js").EditorState["doc"]} Text */
/** @typedef {(above: string, start: string, isAsked: boolean) => string} Suggest one a line */
/**
 * A line that is no comment. Its keywords are given by their indices among its words.
 * @typedef {[line: number, keywords: number[], isProse: boolean, isRightToLeft: boolean]}
 *   OutlineLine
 */

/** Longer texts and lines are no scripts, and are not searched. */
export const TEXT_MAX = 1 << 18;
const LINE_MAX = 2_000;

const PLACEHOLDERS = /\b(N|NODES?|TEXT)\b/g;

const keyword = Decoration.mark({ class: "keyword" });
const [told, comment] = ["told", "comment"].map((name) => Decoration.line({ class: name }));
const rightToLeft = Decoration.line({ attributes: { dir: "rtl" } });

/** @type {(text: Text, outline: OutlineLine[]) => typeof Decoration.none} */
function highlights(text, outline) {
  if (outline.length === 0) return Decoration.none;
  const described = new Map(outline.map((line) => [line[0], line]));
  const ranges = [];
  for (let number = 1; number <= text.lines; number += 1) {
    const { from, text: line } = text.line(number);
    const [, keywords, isProse, isRightToLeft] = described.get(number) ?? [];
    if (!keywords && line.trim()) ranges.push(comment.range(from));
    if (isProse) ranges.push(told.range(from));
    if (isRightToLeft) ranges.push(rightToLeft.range(from));
    for (const [start, end] of keywords?.length ? phrasesAt(line, keywords) : []) {
      ranges.push(keyword.range(from + start, from + end));
    }
  }
  return Decoration.set(ranges, true);
}

/**
 * Where the words with these indices begin and end. Adjacent ones are joined.
 * @type {(line: string, indices: number[]) => number[][]}
 */
function phrasesAt(line, indices) {
  /** @type {number[][]} */
  const phrases = [];
  for (const [index, word] of [...line.matchAll(/\S+/g)].entries()) {
    if (!indices.includes(index)) continue;
    const before = indices.includes(index - 1) ? phrases.pop() : undefined;
    phrases.push([before?.[0] ?? word.index, word.index + word[0].length]);
  }
  return phrases;
}

/** @type {ReturnType<typeof StateEffect.define<OutlineLine[]>>} */
export const setOutline = StateEffect.define();

export const highlighting = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    const effect = effects.find((it) => it.is(setOutline));
    return effect ? highlights(newDoc, effect.value) : marks.map(changes);
  },
  provide: (field) =>
    [EditorView.decorations.from(field), EditorView.perLineTextDirection.of(true)],
});

/** Tab leads from one placeholder of a phrase to the next. @param {string} label */
function option(label) {
  const template = label.replace(PLACEHOLDERS, "#{$1}").replace(/ at$/, " at #{NODE}");
  let count = 0;
  // Fields with the same name would be filled together.
  const numbered = template.replaceAll("#{", () => `#{${count += 1}:`);
  return label.includes(" ") && count > 0 ? snippetCompletion(numbered, { label }) : { label };
}

/**
 * The phrases that go on from the longest end of `start`, and the length of that end.
 * @type {(phrases: string[], start: string) => [string[], number]}
 */
function continuations(phrases, start) {
  for (const { index } of start.matchAll(/(?<=^|\s)\S/g)) {
    const typed = start.slice(index).toLowerCase();
    const found = phrases.filter((phrase) => phrase.toLowerCase().startsWith(typed));
    if (found.length > 0) return [found, typed.length];
  }
  return [/\S$/.test(start) ? [] : phrases, 0];
}

/** @param {Suggest} suggest */
export const completion = (suggest) => autocompletion({
  icons: false,
  override: [({ state: { doc }, pos, explicit }) => {
    const line = doc.lineAt(pos);
    const start = line.text.slice(0, pos - line.from);
    if (doc.length > TEXT_MAX || line.length > LINE_MAX) return null;
    const suggested = suggest(doc.sliceString(0, line.from), start, explicit);
    const phrases = new Set(suggested.split("\n").filter(Boolean));
    const [found, length] = continuations([...phrases], start);
    // After a whole word, Enter has to begin a new line.
    const isWhole = found.some((it) => it.length === length || it[length] === " ");
    if (!explicit && (length === 0 || isWhole)) return null;
    return { from: pos - length, options: found.map(option), filter: false };
  }],
});
