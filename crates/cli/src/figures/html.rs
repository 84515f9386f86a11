//! Finds the scripts in HTML: those that `fences.js` and `children.js` in `packages/npm/src/` find
//! in the browser, and those in the Markdown of reveal.js.

use super::block::{Block, Lines, without_indentation};
use super::markdown;
use faultline_lab::script::is_script;
use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use std::borrow::Cow;

/// Browsers do not nest elements more deeply either.
const DEPTH_MAX: usize = 512;
/// How often Markdown may be inside HTML or other Markdown.
const NESTING_MAX: usize = 4;
/// The elements that need no end tag. None of them marks a block.
const UNCLOSED: &str = "area base br col dd dt embed head hr img input li link meta option p \
    source tbody td th thead tr track wbr";

/// What a file contains.
#[derive(Default)]
pub(super) struct Found {
    pub(super) blocks: Vec<Block>,
    /// The lines of code blocks that look like scripts, but are not named `faultline`.
    pub(super) unnamed: Vec<usize>,
    /// The URLs of the Markdown files that reveal.js fetches, each with its language.
    pub(super) slides: Vec<(String, &'static str)>,
}

/// Where a text is in its file.
#[derive(Clone, Copy)]
pub(super) struct Context {
    pub(super) lines_before: usize,
    pub(super) language: &'static str,
    nesting: usize,
}

impl Context {
    pub(super) fn of_file(language: &'static str) -> Self {
        Self { lines_before: 0, language, nesting: 0 }
    }

    /// The context of a text that begins in this line of the file, unless it is nested too deeply.
    pub(super) fn nested(self, line: usize) -> Option<Self> {
        let inner = Self { lines_before: line - 1, nesting: self.nesting + 1, ..self };
        (self.nesting < NESTING_MAX).then_some(inner)
    }
}

/// The tokens of a page in any encoding that extends ASCII.
pub(super) fn tokens(html: &[u8]) -> impl Iterator<Item = Token<usize>> {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter).flatten()
}

pub(super) fn attribute<'a>(tag: &'a StartTag<usize>, name: &str) -> Option<Cow<'a, str>> {
    tag.attributes.get(name.as_bytes()).map(|value| String::from_utf8_lossy(value))
}

/// Adds the scripts of a text.
pub(super) fn search(html: &str, context: Context, found: &mut Found) {
    let lines = Lines::of(html);
    let mut search = Search { open: Vec::new(), reading: None, context, found };
    for token in tokens(html.as_bytes()) {
        match token {
            Token::StartTag(tag) => {
                search.start(&tag, context.lines_before + lines.at(tag.span.end));
            }
            Token::EndTag(tag) => {
                let depth = search.open.iter().rposition(|open| open.name == *tag.name);
                search.close(depth.unwrap_or(usize::MAX));
            }
            Token::String(text) => search.add_text(&String::from_utf8_lossy(&text)),
            _ => {}
        }
    }
    search.close(0);
}

/// An element whose end has not come yet. The fields after `own_language` are inherited.
#[derive(Default)]
struct Open {
    name: Vec<u8>,
    own_language: Option<&'static str>,
    language: &'static str,
    is_in_pre: bool,
    /// Whether its text is no part of a block, as that of a button or a line number.
    is_skipped: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    NamedCode,
    OtherCode,
    Script,
    Markdown,
}

/// The element whose text is being collected.
struct Reading {
    kind: Kind,
    depth: usize,
    line: usize,
    language: &'static str,
    text: String,
    /// Whether the first `code` of the `pre` has ended.
    is_complete: bool,
}

struct Search<'a> {
    open: Vec<Open>,
    reading: Option<Reading>,
    context: Context,
    found: &'a mut Found,
}

impl Search<'_> {
    fn start(&mut self, tag: &StartTag<usize>, line: usize) {
        let name = &tag.name[..];
        if name == b"br" {
            self.add_text("\n");
        }
        let is_unclosed = tag.self_closing || UNCLOSED.split(' ').any(|it| it.as_bytes() == name);
        if is_unclosed || self.open.len() == DEPTH_MAX {
            return;
        }
        let top = Open { language: self.context.language, ..Open::default() };
        let parent = self.open.last().unwrap_or(&top);
        let own_language = attribute(tag, "lang").map(|tag| shipped_language(&tag));
        let element = Open {
            name: name.to_owned(),
            own_language,
            language: own_language.unwrap_or(parent.language),
            is_in_pre: parent.is_in_pre || is_pre(name),
            is_skipped: parent.is_skipped
                || matches!(name, b"button" | b"fault-line")
                || attribute(tag, "contenteditable").is_some()
                || has_class(tag, &["linenos", "ln", "lineno"]),
        };
        match (&mut self.reading, kind_of(tag, parent)) {
            (Some(reading), kind) if reading.kind != Kind::Markdown => {
                if kind == Some(Kind::NamedCode) {
                    reading.kind = Kind::NamedCode;
                }
                // Line numbers may have a `pre` of their own, before that of the code.
                if is_pre(name) || (name == b"code" && !reading.is_complete) {
                    (reading.text, reading.line) = (String::new(), line);
                    reading.is_complete = false;
                }
            }
            (_, Some(kind)) => {
                let language = match kind {
                    Kind::Script => parent.own_language.unwrap_or("en"),
                    _ => element.language,
                };
                let (depth, text) = (self.open.len(), String::new());
                self.reading =
                    Some(Reading { kind, depth, line, language, text, is_complete: false });
            }
            (_, None) => {}
        }
        if let Some(url) = attribute(tag, "data-markdown").filter(|url| !url.is_empty()) {
            self.found.slides.push((url.into(), element.language));
        }
        self.open.push(element);
    }

    fn add_text(&mut self, text: &str) {
        let (Some(reading), Some(parent)) = (&mut self.reading, self.open.last()) else { return };
        let is_code = parent.is_in_pre && !parent.is_skipped && !reading.is_complete;
        if is_code || matches!(reading.kind, Kind::Script | Kind::Markdown) {
            reading.text.push_str(text);
        }
    }

    /// Ends the element at this depth, and those inside it.
    fn close(&mut self, depth: usize) {
        if let (Some(reading), Some(element)) = (&mut self.reading, self.open.get(depth)) {
            reading.is_complete |= element.name == b"code";
        }
        self.open.truncate(depth);
        let Some(reading) = self.reading.take_if(|reading| reading.depth >= depth) else { return };
        let Reading { kind, line, language, text, .. } = reading;
        match kind {
            Kind::NamedCode if !text.is_empty() => {
                self.found.blocks.push(Block::new(&text, line, language));
            }
            Kind::OtherCode if text.trim().contains('\n') && is_script(&text) => {
                self.found.unnamed.push(line);
            }
            Kind::NamedCode | Kind::OtherCode => {}
            Kind::Script => {
                // Text on the line of the opening tag has no indentation of its own.
                let (first, rest) = text.split_once('\n').unwrap_or((&text, ""));
                let script = format!("{}\n{}", first.trim_start(), without_indentation(rest));
                let script = script.replace("<\\/", "</").replace("<\\!", "<!");
                self.found.blocks.push(Block::new(&script, line, language));
            }
            Kind::Markdown => {
                if let Some(inner) = (Context { language, ..self.context }).nested(line) {
                    markdown::search(&without_indentation(&text), inner, self.found);
                }
            }
        }
    }
}

fn kind_of(tag: &StartTag<usize>, parent: &Open) -> Option<Kind> {
    let name = &tag.name[..];
    let has = |name, value| attribute(tag, name).is_some_and(|it| it.eq_ignore_ascii_case(value));
    let is_named = has_class(tag, &["language-faultline", "highlight-faultline"])
        || (is_pre(name) || name == b"code")
            && (has_class(tag, &["faultline"]) || has("data-language", "faultline"));
    if name == b"script" && parent.name == b"fault-line" && has("type", "text/faultline") {
        Some(Kind::Script)
    } else if attribute(tag, "data-markdown").is_some() {
        Some(Kind::Markdown)
    } else if is_named {
        Some(Kind::NamedCode)
    } else {
        is_pre(name).then_some(Kind::OtherCode)
    }
}

fn is_pre(name: &[u8]) -> bool {
    matches!(name, b"pre" | b"marp-pre")
}

fn has_class(tag: &StartTag<usize>, wanted: &[&str]) -> bool {
    let classes = attribute(tag, "class").unwrap_or_default().to_ascii_lowercase();
    classes.split_ascii_whitespace().any(|class| wanted.contains(&class))
}

fn shipped_language(tag: &str) -> &'static str {
    let language = tag.split('-').next().unwrap_or_default();
    ["es", "zh"].into_iter().find(|it| it.eq_ignore_ascii_case(language)).unwrap_or("en")
}
