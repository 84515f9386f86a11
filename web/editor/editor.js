// The editor of *Your own code*. `web/pack/editor.mjs` bundles it, and `web/src/code/editor.rs`
// uses it. It stands in a shadow root: elsewhere CodeMirror adds a style element, which the content
// security policy forbids.

import {
  EditorState, EditorView, autocompletion, bracketMatching, closeBrackets, closeBracketsKeymap,
  defaultKeymap, highlightSpecialChars, history, historyKeymap, indentLess, indentMore,
  indentOnInput, javascriptLanguage, keymap, lineNumbers, localCompletionSource,
} from "./codemirror.js";
import { looks } from "./looks.js";
import { marks, setMarks } from "./marks.js";

/** What is offered after `node.` and `node.disk.`, with the parameters. */
const LIBRARY = {
  "node.": [
    "on(type, handler)", "send(dest, body)", "reply(request, body)", "rpc(dest, body, timeoutMs)",
    "retryRPC(dest, body)", "nodeId()", "nodeIds()", "show(describe)", "main()", "disk",
  ],
  "node.disk.": ["get(key)", "set(key, value)", "delete(key)", "keys()"],
};

/** @type {typeof localCompletionSource} */
function completeLibrary(context) {
  const typed = context.matchBefore(/\bnode\.(disk\.)?\w*/);
  if (!typed) return null;
  const owner = typed.text.startsWith("node.disk.") ? "node.disk." : "node.";
  const options = LIBRARY[owner].map((call) => {
    const [label, detail] = call.split(/(?=\()/);
    return { label, detail };
  });
  return { from: typed.from + owner.length, options, validFor: /^\w*$/ };
}

/** Tab indents only for someone who writes: it passes through, and leaves after Escape. */
function tabKey() {
  let isWriting = false;
  /** @type {(command: typeof indentMore) => typeof indentMore} */
  const ifWriting = (command) => (view) => isWriting && command(view);
  return [
    EditorView.domEventObservers({
      keydown({ key }) {
        if (key !== "Tab" && key !== "Shift") isWriting = key !== "Escape";
      },
      mousedown: () => void (isWriting = true),
      blur: () => void (isWriting = false),
    }),
    keymap.of([{ key: "Tab", run: ifWriting(indentMore), shift: ifWriting(indentLess) }]),
  ];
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

class Editor {
  /**
   * @param {HTMLElement} host
   * @param {string} label for screen readers
   * @param {(text?: string) => void} tell gets the text after a change, and nothing for Ctrl+Enter
   */
  constructor(host, label, tell) {
    const run = () => {
      tell();
      return true;
    };
    this.extensions = [
      keymap.of([{ key: "Mod-Enter", run }, { key: "Ctrl-Enter", run }]),
      keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap]),
      tabKey(), history(), lineNumbers(), highlightSpecialChars(), indentOnInput(),
      bracketMatching(), closeBrackets(), javascriptLanguage, looks, marks,
      autocompletion({ override: [completeLibrary, localCompletionSource], icons: false }),
      EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
      EditorView.domEventHandlers({ beforeinput: typeOver }),
      // The page opens a file that is dropped.
      EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        // The page answers with marks, which must wait until this update is over.
        if (docChanged) queueMicrotask(() => tell(state.doc.toString()));
      }),
    ];
    const root = host.attachShadow({ mode: "open" });
    // No key in the editor is a shortcut of the page.
    root.addEventListener("keydown", (event) => event.stopPropagation());
    this.view = new EditorView({ root, parent: root });
  }

  /**
   * Shows another program. Undo does not lead back to the one before.
   * @param {string} doc
   * @param {boolean} isReadOnly
   */
  load(doc, isReadOnly) {
    const extensions = [this.extensions, EditorState.readOnly.of(isReadOnly)];
    this.view.setState(EditorState.create({ doc, extensions }));
  }

  /** @type {(shown: number, failed: number, reason: string) => void} */
  mark(shown, failed, reason) {
    this.view.dispatch({ effects: setMarks.of({ shown, failed, reason }) });
  }

  /**
   * Scrolls to a line.
   * @param {number} line
   * @param {boolean} takesFocus whether the cursor goes there too
   */
  reveal(line, takesFocus) {
    const { doc } = this.view.state;
    const { from, text } = doc.line(Math.min(line, doc.lines));
    const anchor = from + text.length - text.trimStart().length;
    const effects = EditorView.scrollIntoView(anchor, { y: "nearest", yMargin: 64 });
    this.view.dispatch({ effects, selection: takesFocus ? { anchor } : undefined });
    if (takesFocus) this.view.focus();
  }

  destroy() {
    this.view.destroy();
  }
}

Object.assign(globalThis, { FaultlineEditor: Editor });
