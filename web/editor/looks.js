// The editor's styles. The page's colours reach into its shadow root, so it follows the theme.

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
    fontFamily: "system-ui, sans-serif",
    color: "var(--bad)",
    boxShadow: "inset 3px 0 var(--bad)",
  },
});

export const looks = [theme, syntaxHighlighting(colours), EditorView.lineWrapping];
