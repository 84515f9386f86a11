// What the editor uses of CodeMirror. The packages of Node are installed beside the browser tests.

export {
  acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, snippetCompletion,
} from "../../tests/page/node_modules/@codemirror/autocomplete/dist/index.js";
export {
  defaultKeymap, history, historyKeymap, indentLess, indentMore, insertNewline, isolateHistory,
  redo, undo,
} from "../../tests/page/node_modules/@codemirror/commands/dist/index.js";
export {
  javascriptLanguage, localCompletionSource,
} from "../../tests/page/node_modules/@codemirror/lang-javascript/dist/index.js";
export {
  HighlightStyle, bracketMatching, indentOnInput, syntaxHighlighting,
} from "../../tests/page/node_modules/@codemirror/language/dist/index.js";
export {
  Annotation, EditorState, RangeSet, StateEffect, StateField,
} from "../../tests/page/node_modules/@codemirror/state/dist/index.js";
export {
  Decoration, EditorView, GutterMarker, WidgetType, highlightActiveLine, highlightActiveLineGutter,
  highlightSpecialChars, keymap, lineNumberMarkers, lineNumbers,
} from "../../tests/page/node_modules/@codemirror/view/dist/index.js";
export { tags } from "../../tests/page/node_modules/@lezer/highlight/dist/index.js";
