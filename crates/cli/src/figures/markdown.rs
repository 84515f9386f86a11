//! Finds the scripts in Markdown.
//!
//! Generators allow fences in notes, tabs and HTML, where a parser of CommonMark sees none. So a
//! fence counts at any indentation, unless it is in a comment or in other code.

use super::block::{Block, without_indentation};
use super::found::{Context, Found, UNNAMED, resembles_script};
use super::html;
use super::tree::is_among;
use pulldown_cmark::{Event, Parser};

const NAMES: &str = "faultline language-faultline";
/// The directives of MyST that contain code. All others contain Markdown.
const CODE_DIRECTIVES: &str = "code code-block code-cell sourcecode";
/// The beginnings and ends of HTML in which a fence is only text.
const VERBATIM: [(&str, &str); 2] = [("<!--", "-->"), ("<pre", "</pre>")];
/// How templates, notebooks and other markup languages begin a block.
const OTHER_OPENINGS: [&str; 9] = ["{%", "{{", "{:", ":::", ".. ", "[source", "[,", "#+", "\"```"];
const OTHER_SYNTAX: &str =
    "only its generator can read this block, so it is not checked here; check the built site";

/// The line that opens a block of code.
struct Fence<'a> {
    /// Its backticks or tildes.
    marks: &'a str,
    info: &'a str,
    /// How many quotations it is in.
    quotes: usize,
    column: usize,
}

/// Adds the fenced blocks of a text, and the scripts in its HTML.
pub(super) fn search(text: &str, context: Context, found: &mut Found) {
    let lines = Vec::from_iter(text.lines());
    let last_ends = VERBATIM.map(|(_, end)| lines.iter().rposition(|line| line.contains(end)));
    let (mut index, mut verbatim_end, mut without_code) = (0, None, String::new());
    while let Some(&text) = lines.get(index) {
        let line = context.lines_before + index + 1;
        for ((start, end), last_end) in VERBATIM.into_iter().zip(last_ends) {
            if text.trim_start().starts_with(start) && last_end >= Some(index) {
                verbatim_end = verbatim_end.or(Some(end));
            }
        }
        let mut length = 1;
        if verbatim_end.is_some() {
            verbatim_end = verbatim_end.filter(|end| !text.contains(end));
            without_code.push_str(text);
        } else if let Some(fence) = Fence::opened_by(text) {
            let (code, is_closed) = fence.code(&lines[index + 1..]);
            fence.read(&code, line + 1, context, found);
            length += code.len() + usize::from(is_closed);
        } else if opens_other_block(text) {
            found.skip(line, OTHER_SYNTAX);
        } else {
            without_code.push_str(&without_quoted_tags(text));
        }
        without_code.push_str(&"\n".repeat(length));
        index += length;
    }
    html::search(&without_code, context, found);
}

/// Searches Markdown that is inside other text. It has no context if it is nested too deeply.
pub(super) fn search_nested(text: &str, line: usize, context: Option<Context>, found: &mut Found) {
    match context {
        Some(context) => search(&without_indentation(text), context, found),
        None => found.skip(line, "this text is nested too deeply to be checked"),
    }
}

/// Reports the blocks of a source that is not Markdown, such as reStructuredText.
pub(super) fn report_blocks(text: &str, found: &mut Found) {
    for (line, text) in (1..).zip(text.lines()) {
        if opens_block(text) || opens_other_block(text) {
            found.skip(line, OTHER_SYNTAX);
        }
    }
}

/// Whether a line is the fence of a script.
pub(super) fn opens_block(line: &str) -> bool {
    Fence::opened_by(line).is_some_and(|fence| fence.names_faultline())
}

fn opens_other_block(line: &str) -> bool {
    let (_, text) = split_containers(line);
    let mut words = text.split(|it: char| it.is_whitespace() || "\"'`\\{}[]<>%,:=".contains(it));
    // With a capital, it is probably in the title of a note.
    let is_name = |word: &str| NAMES.split(' ').any(|it| it == word.trim_start_matches('.'));
    OTHER_OPENINGS.iter().any(|start| text.starts_with(start)) && words.any(is_name)
}

/// Splits a line after its indentation and the marks of its lists and quotations.
fn split_containers(line: &str) -> (&str, &str) {
    let mut rest = line;
    loop {
        rest = rest.trim_start_matches(|it: char| it.is_whitespace() || it == '>');
        let unnumbered = rest.trim_start_matches(|it: char| it.is_ascii_digit());
        match unnumbered.strip_prefix(['-', '*', '+', '.', ')', ':']) {
            Some(item) if item.starts_with(char::is_whitespace) => rest = item,
            _ => return line.split_at(line.len() - rest.len()),
        }
    }
}

/// A line without the inline code that would be mistaken for HTML.
fn without_quoted_tags(line: &str) -> String {
    let mut masked = line.to_owned();
    if !line.contains('`') {
        return masked;
    }
    // After a word, a line can begin neither indented code nor a block of HTML.
    let word = "a ";
    for (event, range) in Parser::new(&[word, line].concat()).into_offset_iter() {
        if matches!(event, Event::Code(code) if code.contains('<') && !is_comparison(&code)) {
            let blank = " ".repeat(range.len());
            masked.replace_range(range.start - word.len()..range.end - word.len(), &blank);
        }
    }
    masked
}

/// Such code may be in the caption of an element's script, which has to keep it.
fn is_comparison(code: &str) -> bool {
    code.split('<').skip(1).all(|rest| rest.starts_with([' ', '=']))
}

impl<'a> Fence<'a> {
    fn opened_by(line: &'a str) -> Option<Self> {
        let (containers, text) = split_containers(line);
        let mark = text.chars().next().filter(|mark| "`~".contains(*mark))?;
        let (marks, info) = text.split_at(text.len() - text.trim_start_matches(mark).len());
        let (quotes, column) = (containers.matches('>').count(), containers.len());
        let is_fence = marks.len() >= 3 && (mark == '~' || !info.contains('`'));
        is_fence.then(|| Self { marks, info: info.trim(), quotes, column })
    }

    /// The lines of its code among those that follow it, and whether a fence ends them.
    fn code(&self, following: &[&'a str]) -> (Vec<&'a str>, bool) {
        let mut code = Vec::new();
        for &line in following {
            let unquote = |rest: &'a str, _| rest.trim_start().strip_prefix('>');
            let Some(text) = (0..self.quotes).try_fold(line, unquote) else { break };
            let closes = |end: Fence<'_>| end.info.is_empty() && end.column < self.column + 4;
            if text.trim_start().starts_with(self.marks)
                && Fence::opened_by(line).is_some_and(closes)
            {
                return (code, true);
            }
            code.push(text);
        }
        (code, false)
    }

    /// Checks or reports its code, which begins in this line of the file.
    fn read(&self, code: &[&str], line: usize, context: Context, found: &mut Found) {
        let is_option = |text: &str| self.directive().is_some() && text.trim().starts_with(':');
        let options = code.iter().take_while(|text| is_option(text)).count();
        let (code, line) = (&code[options..], line + options);
        let text = code.join("\n");
        // An example of a block would need a longer fence around it.
        let is_swallowed = |text: &&str| opens_block(text) && text.contains(self.marks);
        if self.names_faultline() {
            found.blocks.push(Block::new(&text, line, context.language));
        } else if self.directive().is_some_and(|name| !is_among(name, CODE_DIRECTIVES))
            && text.to_ascii_lowercase().contains("fault")
        {
            search_nested(&text, line, context.nested(line, context.language), found);
        } else if let Some(index) = code.iter().position(is_swallowed) {
            found
                .skip(line + index, "this block is not checked, as the one above it is not closed");
        } else if resembles_script(&text) && !code.iter().any(|text| opens_block(text)) {
            found.skip(line - 1, UNNAMED);
        }
    }

    /// The name in `{note}`.
    fn directive(&self) -> Option<&str> {
        let (name, _) = self.info.strip_prefix('{')?.split_once('}')?;
        (!name.contains(['.', ' '])).then_some(name)
    }

    /// Generators allow `faultline [1-2]`, `{#id .faultline}` and `{code-block} faultline`.
    fn names_faultline(&self) -> bool {
        let words = self.info.split(|it: char| !it.is_alphanumeric() && !"-_".contains(it));
        let language = words.filter(|it| !it.is_empty()).find(|it| !is_among(it, CODE_DIRECTIVES));
        let classes = self.info.split([' ', '{', '}']).filter_map(|it| it.strip_prefix('.'));
        classes.chain(language).any(|name| is_among(name, NAMES))
    }
}
