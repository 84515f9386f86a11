//! Reads the text of a code block in HTML, exactly as `packages/npm/src/code-text.js` does.

use super::tree::Node;
use std::iter::successors;

/// The text of a `pre`, and the line in which it begins.
pub(super) fn of(pre: Node<'_>) -> (String, usize) {
    let parts = parts(pre);
    let texts = Vec::from_iter(parts.iter().map(|part| text_inside(*part)));
    let lines = Vec::from_iter(texts.iter().map(|text| text.strip_suffix('\n').unwrap_or(text)));
    // The numbers of the lines may come first, in a `pre` of their own.
    let start = parts[0].descendants().filter(|node| node.is("pre")).last().unwrap_or(parts[0]);
    let (text, line) = (lines.join("\n"), start.entry().content_line);
    // Some generators repeat the name of a language that they do not know.
    match text.strip_prefix("faultline\n") {
        Some(script) => (script.to_owned(), line + 1),
        None => (text, line),
    }
}

/// The line of the first `<` that was meant as text, but that a browser takes for a tag.
pub(super) fn accidental_tag(pre: Node<'_>) -> Option<usize> {
    let is_meant = |node: &Node<'_>| {
        node.is_text()
            || node.entry().is_closed
            || node.is("br code div img li span tbody td tr wbr")
            || ["class", "style", "type"].iter().any(|name| node.attribute(name).is_some())
    };
    let mut inside = parts(pre).into_iter().flat_map(Node::descendants);
    inside.find(|node| !is_meant(node)).map(|node| node.entry().line)
}

/// The `code` elements that have the text, or else the `pre` itself.
fn parts(pre: Node<'_>) -> Vec<Node<'_>> {
    let codes = codes_in(pre);
    if codes.is_empty() { vec![pre] } else { codes }
}

/// A `code` in the middle of a line only marks a word.
fn codes_in(element: Node<'_>) -> Vec<Node<'_>> {
    let has_text = element.children().any(|child| !child.entry().text.trim().is_empty());
    if has_text || element.is("span") {
        return Vec::new();
    }
    let children = element.children().filter(|child| !is_decoration(*child));
    children
        .flat_map(|child| if child.is("code") { vec![child] } else { codes_in(child) })
        .collect()
}

/// Buttons and the numbers of lines.
fn is_decoration(node: Node<'_>) -> bool {
    let mut later = successors(node.next_sibling(), |node| node.next_sibling());
    node.is("button")
        || node.has_class("linenos lineno ln")
        || node.has("aria-hidden", "true")
        || node.is("td") && later.any(|node| node.is("td"))
}

fn text_inside(element: Node<'_>) -> String {
    let mut text = String::new();
    for child in element.children().filter(|child| !is_decoration(*child)) {
        let inner = own_text(child).to_owned() + &text_inside(child);
        let is_line = (child.is("div li p tr") || child.has_class("line"))
            && (!inner.is_empty() || element.is("code ol table tbody"));
        if !is_line {
            text.push_str(&inner);
            continue;
        }
        if text.rsplit('\n').next().is_some_and(|line| !line.trim().is_empty()) {
            text.push('\n');
        }
        text.push_str(inner.strip_suffix('\n').unwrap_or(&inner));
        if !child.next_sibling().is_some_and(|next| own_text(next).starts_with('\n')) {
            text.push('\n');
        }
    }
    text
}

fn own_text(node: Node<'_>) -> &str {
    if node.is("br") { "\n" } else { &node.entry().text }
}
