//! What the search of a file finds. **Whatever looks like a block is either checked or reported.**

use super::block::Block;
use faultline_scenario::script::is_script;

/// How often Markdown may be inside HTML or other Markdown.
const NESTING_MAX: usize = 8;

pub(super) const UNNAMED: &str = "this looks like a script, but its block is not named faultline";

#[derive(Default)]
pub(super) struct Found {
    pub(super) blocks: Vec<Block>,
    pub(super) unchecked: Vec<Unchecked>,
    pub(super) linked: Vec<Linked>,
    /// The URL in the page's `<base>`.
    pub(super) base: Option<String>,
}

/// Something that looks like a block, and is not played.
pub(super) struct Unchecked {
    pub(super) line: usize,
    pub(super) cause: String,
    /// Whether readers would get a wrong figure.
    pub(super) is_error: bool,
}

/// A file that the page fetches.
pub(super) struct Linked {
    pub(super) url: String,
    pub(super) line: usize,
    pub(super) language: &'static str,
    /// Whether it is Markdown for reveal.js, and not the `src` of an element.
    pub(super) has_slides: bool,
}

/// Where a text is in its file.
#[derive(Clone, Copy)]
pub(super) struct Context {
    pub(super) lines_before: usize,
    pub(super) language: &'static str,
    nesting: usize,
}

impl Found {
    pub(super) fn skip(&mut self, line: usize, cause: impl Into<String>) {
        self.unchecked.push(Unchecked { line, cause: cause.into(), is_error: false });
    }

    /// How many places have been checked or reported.
    pub(super) fn count(&self) -> usize {
        self.blocks.len() + self.unchecked.len() + self.linked.len()
    }
}

impl Context {
    pub(super) fn of_file(language: &'static str) -> Self {
        Self { lines_before: 0, language, nesting: 0 }
    }

    /// The context of a text that begins in this line of the file, unless it is nested too deeply.
    pub(super) fn nested(self, line: usize, language: &'static str) -> Option<Self> {
        let inner = Self { lines_before: line - 1, language, nesting: self.nesting + 1 };
        (self.nesting < NESTING_MAX).then_some(inner)
    }
}

/// Whether code without our name is probably a script. A single line may well be a command.
pub(super) fn resembles_script(code: &str) -> bool {
    code.trim().contains('\n') && is_script(code)
}
