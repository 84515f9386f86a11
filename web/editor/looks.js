// The editors' styles. The page's colours reach into a shadow root, so they follow the theme.

import { EditorView, HighlightStyle, syntaxHighlighting, tags } from "./codemirror.js";

/** @type {(colour: string) => string} */
const tint = (colour) => `color-mix(in srgb, var(${colour}) 11%, transparent)`;

const colours = HighlightStyle.define([
  { tag: tags.keyword, color: "var(--named-4)" },
  { tag: [tags.string, tags.regexp], color: "var(--hue-2)" },
  { tag: [tags.number, tags.bool, tags.null], color: "var(--hue-5)" },
  { tag: tags.comment, color: "var(--secondary-text-color)", fontStyle: "italic" },
  {
    tag: [tags.function(tags.variableName), tags.function(tags.propertyName)],
    color: "var(--named-0)",
  },
]);

const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--text-color)", background: "var(--stage-background)" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "inherit", lineHeight: "1.5" },
  ".cm-content.cm-content": { caretColor: "var(--text-color)" },
  // The rest of a long line is indented, so that it is not taken for a line of its own.
  ".cm-line": { paddingLeft: "calc(6ch + 6px)", textIndent: "-6ch" },
  ".cm-gutters.cm-gutters": {
    color: "var(--secondary-text-color)",
    background: "var(--stage-background)",
    border: "0",
  },
  ".cm-tooltip.cm-tooltip": {
    background: "var(--panel-background)",
    border: "1px solid var(--control-border)",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": {
    color: "var(--on-focus)",
    background: "var(--focus-fill)",
  },
  ".shown-line": { background: tint("--focus"), boxShadow: "inset 3px 0 var(--focus)" },
  ".failed-line": { background: tint("--bad"), boxShadow: "inset 3px 0 var(--bad)" },
  ".failure": {
    padding: "2px 8px 4px",
    fontFamily: "var(--typeface)",
    color: "var(--bad)",
    boxShadow: "inset 3px 0 var(--bad)",
  },
});

const scriptTheme = EditorView.theme({
  ".cm-scroller.cm-scroller": { lineHeight: "1.4" },
  ".cm-line.cm-line": { padding: "4px", paddingInline: "calc(2ch + 4px) 8px", textIndent: "-2ch" },
  ".cm-lineNumbers.cm-lineNumbers .cm-gutterElement": { minWidth: "34px", padding: "0 6px 0 0" },
  // Padding would give a height to the hidden element that sets the width of the gutter.
  ".cm-gutterElement::before": { content: '""', display: "block", height: "4px" },
  ".cm-activeLine.cm-activeLine": { background: "var(--tint)", borderRadius: "0 6px 6px 0" },
  ".cm-activeLineGutter.cm-activeLineGutter": {
    background: "var(--tint)",
    borderRadius: "6px 0 0 6px",
  },
  ".cm-tooltip.cm-tooltip.cm-tooltip": { borderRadius: "6px", overflow: "hidden" },
  ".cm-tooltip.cm-tooltip-autocomplete.cm-tooltip > ul > li": { padding: "4px 10px" },
  ".cm-snippetField.cm-snippetField": { background: tint("--focus") },
  ".keyword": { fontWeight: "700", color: "var(--text-color)" },
  ".fold": { padding: "0 6px", borderRadius: "6px", background: tint("--text-color") },
  ".told": { color: "var(--focus-text)", fontFamily: "var(--prose-typeface)" },
  ".comment": { color: "var(--secondary-text-color)", fontStyle: "italic" },
  ".holds": { color: "var(--good)" },
  ".warning": { color: "var(--warn)" },
  ".fails, .error": { color: "var(--bad)" },
  ".unfinished": { color: "var(--secondary-text-color)" },
  ".remark": { padding: "2px 0 6px 4px", whiteSpace: "normal" },
  "&:has(.cm-tooltip-autocomplete) .remark.unfinished": { visibility: "hidden" },
  ".remark > div": {
    padding: "7px 10px",
    borderRadius: "var(--radius)",
    font: "var(--text) / 1.45 var(--typeface)",
    background: "color-mix(in srgb, currentColor 7%, transparent)",
  },
});

export const looks = [theme, syntaxHighlighting(colours), EditorView.lineWrapping];
export const scriptLooks = [scriptTheme, theme, EditorView.lineWrapping];
