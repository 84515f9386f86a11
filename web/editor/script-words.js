// The words of a script: which of them are highlighted, and which are offered while typing.
// Only the page reads a script, so a wrong guess here changes nothing but a colour.

import {
  Decoration, EditorView, StateEffect, StateField, autocompletion, snippetCompletion,
} from "./codemirror.js";

/** @typedef {import("./codemirror.js").EditorState["doc"]} Text */
/** @typedef {(text: string, start: string, isFirst: boolean) => string} Suggest one a line */

/** Longer texts and lines are no scripts, and are not searched. */
export const TEXT_MAX = 1 << 16;
const LINE_MAX = 2_000;

const FIRST_WORDS = ("crash restart pause resume partition isolate cut heal deliver wait expect " +
  "set seed view show hide goal using within round request").split(" ");
const PHRASES =
  /\b(times? out|only to|(is|are) (lost|late)|picks|loses its disk|(?<=wait )until)\b/gi;
/** The start of a line whose rest the reader sees. */
const TOLD = /^\s*([>＞-]|(title|ask|because|task|hint|button)\b)/i;
const SILENT = /^\s*([#＃]|```|~~~|$)/;
const TITLE = /^\s*title\b/i;
const PLACEHOLDERS = /\b(N|NODES?|TEXT)\b/g;

const [keyword, told, comment] =
  ["keyword", "told", "comment"].map((name) => Decoration.mark({ class: name }));

/** The number of the line that names the protocol, or that will. @param {Text} text */
function firstLine(text) {
  let number = 1;
  for (const line of text.iterLines()) {
    if (!SILENT.test(line) && !TITLE.test(line)) break;
    number += 1;
  }
  return number;
}

/** @typedef {[mark: Decoration, from: number, to: number]} Part */

/** @type {(line: string, isKeyword: (word: string) => boolean) => Part[]} */
function partsOf(line, isKeyword) {
  if (SILENT.test(line)) return [[comment, 0, line.length]];
  const [start, , word] = TOLD.exec(line) ?? [];
  if (start && word) return [[keyword, 0, start.length], [told, start.length, line.length]];
  if (start) return [[told, 0, line.length]];
  const [first = ""] = /^\s*[\w-]+/.exec(line) ?? [];
  /** @type {Part[]} */
  const parts =
    [...line.matchAll(PHRASES)].map((it) => [keyword, it.index, it.index + it[0].length]);
  if (isKeyword(first.trim().toLowerCase())) parts.push([keyword, 0, first.length]);
  return parts;
}

/** @type {(text: Text, verbs: string[]) => typeof Decoration.none} */
function highlights(text, verbs) {
  if (text.length > TEXT_MAX) return Decoration.none;
  const ranges = [];
  const first = firstLine(text);
  for (let number = 1; number <= text.lines; number += 1) {
    const { from, text: line } = text.line(number);
    const isKeyword = (/** @type {string} */ word) =>
      number === first || FIRST_WORDS.includes(word) || verbs.includes(word);
    for (const [mark, start, end] of line.length > LINE_MAX ? [] : partsOf(line, isKeyword)) {
      if (start < end) ranges.push(mark.range(from + start, from + end));
    }
  }
  return Decoration.set(ranges, true);
}

/** @type {ReturnType<typeof StateEffect.define<string[]>>} */
export const setVerbs = StateEffect.define();

export const highlighting = StateField.define({
  create: ({ doc }) => ({ verbs: /** @type {string[]} */ ([]), marks: highlights(doc, []) }),
  update(before, { effects, docChanged, newDoc }) {
    const verbs = effects.find((it) => it.is(setVerbs))?.value ?? before.verbs;
    if (!docChanged && verbs === before.verbs) return before;
    return { verbs, marks: highlights(newDoc, verbs) };
  },
  provide: (field) => EditorView.decorations.from(field, ({ marks }) => marks),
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
    if (doc.length > TEXT_MAX || line.length > LINE_MAX || /^\s*[#＃]/.test(start)) return null;
    if (TOLD.test(start) && !/^\s*-.* if /.test(start)) return null;
    const isFirst = line.number <= firstLine(doc);
    if (isFirst && /\S\s/.test(start)) return null;
    const phrases = new Set(suggest(doc.toString(), start, isFirst).split("\n").filter(Boolean));
    const [found, length] = continuations([...phrases], start);
    // After a whole word, Enter has to begin a new line.
    const isWhole = found.some((it) => it.length === length || it[length] === " ");
    if (!explicit && (length === 0 || isWhole)) return null;
    return { from: pos - length, options: found.map(option), filter: false };
  }],
});
