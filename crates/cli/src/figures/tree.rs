//! The elements of a page, nested as a browser nests them, each with its line.

use super::block::Lines;
use html5gum::{DefaultEmitter, Error, StartTag, State, Token, Tokenizer};
use std::iter::successors;

/// Browsers do not nest elements more deeply either.
const DEPTH_MAX: usize = 512;
/// The name of what a browser drops, such as an end tag without a start, or `<?x>`.
const DROPPED: &str = "#dropped";
const TEXT: &str = "#text";
const VOID: &str = "area base br col embed hr img input link meta source track wbr";
const ENDS_PARAGRAPH: &str = "article aside blockquote dd details div dl dt figure footer h1 h2 \
    h3 h4 h5 h6 header hr li main nav ol p pre section table ul";
/// Start tags, the open elements that they end, and the elements that they do not look beyond.
const IMPLIED_ENDS: [[&str; 3]; 7] = [
    ["div p pre", "svg math", "foreignobject"],
    [ENDS_PARAGRAPH, "p", "button foreignobject table template"],
    ["li", "li", "menu ol pre template ul"],
    ["dd dt", "dd dt", "dl pre template"],
    ["td th", "td th", "table template"],
    ["tr tbody tfoot", "tr", "table template"],
    ["tbody tfoot", "tbody thead", "table template"],
];

/// The tokens of a page in any encoding that extends ASCII.
pub(super) fn tokens(html: &[u8]) -> Tokenizer<html5gum::StringReader<'_>, DefaultEmitter<usize>> {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    emitter.naively_switch_states(true);
    Tokenizer::new_with_emitter(html, emitter)
}

/// Whether a word is in a list that has spaces between its words.
pub(super) fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|it| it.eq_ignore_ascii_case(word))
}

/// The nodes in the order of the document. The first one is the document itself.
pub(super) struct Tree {
    entries: Vec<Entry>,
    /// The elements whose end has not come yet.
    open: Vec<usize>,
}

#[derive(Default)]
pub(super) struct Entry {
    name: String,
    pub(super) attributes: Vec<(String, String)>,
    /// Empty for an element.
    pub(super) text: String,
    /// The line of the file in which it begins.
    pub(super) line: usize,
    /// The line in which its start tag ends.
    pub(super) content_line: usize,
    pub(super) is_closed: bool,
    /// Whether its content is SVG or MathML, in which `<title/>` is complete.
    is_foreign: bool,
    parent: Option<usize>,
    /// The index after its last descendant.
    end: usize,
}

impl Tree {
    pub(super) fn of(html: &str, lines_before: usize) -> Self {
        let lines = Lines::of(html);
        let line = |offset| lines_before + lines.at(offset);
        let is_comment = |start: usize| html.get(start..).is_some_and(|it| it.starts_with("<!--"));
        let mut tree = Self { entries: vec![Entry::default()], open: vec![0] };
        let mut tokens = tokens(html.as_bytes());
        while let Some(Ok(token)) = tokens.next() {
            match token {
                Token::StartTag(tag) => {
                    let lines = [tag.span.start, tag.span.end].map(line);
                    if tree.start(&tag, lines) {
                        tokens.set_state(State::Data);
                    }
                }
                Token::EndTag(tag) => tree.end(&decoded(&tag.name), line(tag.span.start)),
                Token::String(text) => tree.add(TEXT, line(text.span.start)).text = decoded(&text),
                Token::Error(error) if drops_text(error.value) => {
                    tree.add(DROPPED, line(error.span.start));
                }
                Token::Comment(comment) if !is_comment(comment.span.start) => {
                    tree.add(DROPPED, line(comment.span.start));
                }
                Token::ProcessingInstruction(instruction) => {
                    tree.add(DROPPED, line(instruction.span.start));
                }
                _ => {}
            }
        }
        tree.close(0);
        tree
    }

    pub(super) fn root(&self) -> Node<'_> {
        Node { entries: &self.entries, index: 0 }
    }

    fn add(&mut self, name: &str, line: usize) -> &mut Entry {
        let (index, parent) = (self.entries.len(), self.open.last().copied());
        let name = name.to_owned();
        self.entries.push(Entry { name, line, parent, end: index + 1, ..Entry::default() });
        &mut self.entries[index]
    }

    /// Adds an element, and returns whether it belongs to SVG or MathML.
    fn start(&mut self, tag: &StartTag<usize>, [line, content_line]: [usize; 2]) -> bool {
        let name = decoded(&tag.name);
        for [_, ended, bounds] in IMPLIED_ENDS.iter().filter(|rule| is_among(&name, rule[0])) {
            self.close(self.depth_of(ended, bounds).unwrap_or(DEPTH_MAX));
        }
        self.close(DEPTH_MAX);
        let is_foreign = is_among(&name, "svg math")
            || self.open.last().is_some_and(|parent| self.entries[*parent].is_foreign);
        let entry = self.add(&name, line);
        let attributes = tag.attributes.iter().map(|(name, value)| (decoded(name), decoded(value)));
        (entry.attributes, entry.content_line) = (attributes.collect(), content_line);
        entry.is_foreign = is_foreign && name != "foreignobject";
        entry.is_closed = is_foreign && tag.self_closing;
        if !entry.is_closed && !is_among(&name, VOID) {
            self.open.push(self.entries.len() - 1);
        }
        is_foreign
    }

    fn end(&mut self, name: &str, line: usize) {
        // What follows these still belongs to the body.
        if is_among(name, "body html") {
            return;
        }
        if let Some(depth) = self.depth_of(name, "template") {
            self.entries[self.open[depth]].is_closed = true;
            self.close(depth);
        } else if !is_among(name, "code div p span") {
            self.add(DROPPED, line);
        }
    }

    /// The depth of the innermost open element with one of these names, inside all `bounds`.
    fn depth_of(&self, names: &str, bounds: &str) -> Option<usize> {
        let is = |index: usize, list| is_among(&self.entries[index].name, list);
        let depth = self.open.iter().rposition(|index| is(*index, names) || is(*index, bounds))?;
        is(self.open[depth], names).then_some(depth)
    }

    /// Ends the element at this depth, and those inside it.
    fn close(&mut self, depth: usize) {
        for index in self.open.drain(depth.min(self.open.len())..) {
            self.entries[index].end = self.entries.len();
        }
    }
}

fn decoded(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn drops_text(error: Error) -> bool {
    matches!(error, Error::EofInTag | Error::EofInComment | Error::EofInProcessingInstruction)
}

/// An element or a text in its tree.
#[derive(Clone, Copy)]
pub(super) struct Node<'a> {
    entries: &'a [Entry],
    index: usize,
}

impl<'a> Node<'a> {
    pub(super) fn entry(self) -> &'a Entry {
        &self.entries[self.index]
    }

    /// Whether it has one of these names.
    pub(super) fn is(self, names: &str) -> bool {
        is_among(&self.entry().name, names)
    }

    pub(super) fn is_text(self) -> bool {
        self.entry().name == TEXT
    }

    pub(super) fn attribute(self, name: &str) -> Option<&'a str> {
        self.entry().attributes.iter().find(|(own, _)| own == name).map(|(_, value)| &value[..])
    }

    /// Whether an attribute has this value, in any case.
    pub(super) fn has(self, name: &str, value: &str) -> bool {
        self.attribute(name).is_some_and(|it| it.eq_ignore_ascii_case(value))
    }

    /// Whether it has one of these classes.
    pub(super) fn has_class(self, classes: &str) -> bool {
        let own = self.attribute("class").unwrap_or_default();
        own.split_ascii_whitespace().any(|class| is_among(class, classes))
    }

    pub(super) fn parent(self) -> Option<Self> {
        self.entry().parent.map(|index| Self { index, ..self })
    }

    /// The node itself, and then the elements around it.
    pub(super) fn ancestors(self) -> impl Iterator<Item = Self> {
        successors(Some(self), |node| node.parent())
    }

    pub(super) fn next_sibling(self) -> Option<Self> {
        let index = self.entry().end;
        (index < self.parent()?.entry().end).then_some(Self { index, ..self })
    }

    pub(super) fn children(self) -> impl Iterator<Item = Self> {
        successors(self.descendants().next(), |node| node.next_sibling())
    }

    pub(super) fn descendants(self) -> impl Iterator<Item = Self> {
        (self.index + 1..self.entry().end).map(move |index| Self { index, ..self })
    }

    /// All text inside it.
    pub(super) fn text(self) -> String {
        self.descendants().map(|node| &node.entry().text[..]).collect()
    }
}
