// Reads the text of a code block, exactly as `crates/cli/src/figures/code_text.rs` does.

/** Buttons, the numbers of lines, and the copies that reveal.js makes to highlight lines. */
const DECORATION = `button, .linenos, .lineno, .ln, [aria-hidden=true], td:not(:last-of-type),
  code ~ code.fragment`;
/** These are lines even without a line break between them. */
const CODE_LINE = "div, li, p, tr, .line";

/** @param {Node | null} node */
const ownText = (node) => (node instanceof Text ? node.data : node?.nodeName === "BR" ? "\n" : "");
/** @param {string} text */
const withoutLastBreak = (text) => text.replace(/\n$/, "");

/** A `code` in the middle of a line only marks a word. @type {(element: Element) => Element[]} */
function codesIn(element) {
  const hasText = [...element.childNodes].some((child) => ownText(child).trim());
  if (hasText || element.matches("span")) return [];
  return [...element.children].filter((child) => !child.matches(DECORATION))
    .flatMap((child) => (child.matches("code") ? [child] : codesIn(child)));
}

/** @type {(element: Element) => string} */
function textInside(element) {
  let text = "";
  for (const child of element.childNodes) {
    text += ownText(child);
    if (!(child instanceof Element) || child.matches(DECORATION)) continue;
    const inner = textInside(child);
    if (child.matches(CODE_LINE) && (inner || element.matches("code, ol, table, tbody"))) {
      if (text.slice(text.lastIndexOf("\n") + 1).trim()) text += "\n";
      text += withoutLastBreak(inner) + (ownText(child.nextSibling).startsWith("\n") ? "" : "\n");
    } else {
      text += inner;
    }
  }
  return text;
}

/** @param {Element} pre */
export function textOfCode(pre) {
  const codes = codesIn(pre);
  const text = (codes.length > 0 ? codes : [pre]).map(textInside).map(withoutLastBreak).join("\n");
  // Some generators repeat the name of a language that they do not know.
  return text.replace(/^faultline\n/, "").trimEnd();
}
