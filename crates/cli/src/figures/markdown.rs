//! Finds the scripts in Markdown.

use super::block::{Block, Lines};
use super::html::{self, Context, Found};
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

/// Adds the fenced blocks of a text, and the scripts in its HTML.
pub(super) fn search(text: &str, context: Context, found: &mut Found) {
    let lines = Lines::of(text);
    // A blank line in a script ends a block of HTML, so the HTML is searched as a whole.
    let mut without_code = text.as_bytes().to_owned();
    let mut events = Parser::new(text).into_offset_iter();
    while let Some((event, range)) = events.next() {
        if let Event::Start(Tag::CodeBlock(kind)) = event {
            let mut code = String::new();
            for (event, _) in events.by_ref() {
                match event {
                    Event::Text(text) => code.push_str(&text),
                    Event::End(TagEnd::CodeBlock) => break,
                    _ => {}
                }
            }
            let line = context.lines_before + lines.at(range.start);
            match kind {
                CodeBlockKind::Fenced(info) if names_faultline(&info) => {
                    found.blocks.push(Block::new(&code, line + 1, context.language));
                }
                CodeBlockKind::Fenced(_) => {}
                // MkDocs indents the contents of its notes and tabs.
                CodeBlockKind::Indented if code.contains("faultline") => {
                    context.nested(line).into_iter().for_each(|inner| search(&code, inner, found));
                }
                CodeBlockKind::Indented => continue,
            }
        } else if !matches!(event, Event::Code(code) if code.contains('<')) {
            continue;
        }
        without_code[range].iter_mut().filter(|byte| **byte != b'\n').for_each(|byte| *byte = b' ');
    }
    html::search(&String::from_utf8_lossy(&without_code), context, found);
}

/// Generators allow `faultline [1-2]`, `faultline:line-numbers` and `{.faultline}`.
fn names_faultline(info: &str) -> bool {
    let mut words = info.split(|it: char| !it.is_alphanumeric() && !"-_".contains(it));
    words.find(|word| !word.is_empty()).is_some_and(|it| it.eq_ignore_ascii_case("faultline"))
}
