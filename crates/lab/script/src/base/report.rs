//! What has become of each line of a script.

use faultline_kernel::Time;
use std::fmt;

/// A line that was played.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Line {
    /// Its number in the text, from 1.
    pub number: usize,
    /// The moment that it leaves the run at. That of a caption is the time of its step.
    pub at: Time,
}

/// What there is to say about a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Remark {
    /// The number of the line, from 1.
    pub line: usize,
    /// How serious it is.
    pub kind: RemarkKind,
    /// The reason. It is empty for an expectation that holds.
    pub text: String,
}

/// How serious a remark is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RemarkKind {
    /// An expectation holds.
    Holds,
    /// A message that was to be lost is not sent, or a request is refused.
    Warning,
    /// An expectation does not hold, or a property is violated although the script does not expect
    /// that. The run goes on.
    Fails,
    /// The line cannot be read, or cannot happen. The run ends before it.
    Error,
}

impl Remark {
    pub(crate) fn new(line: usize, kind: RemarkKind, text: String) -> Self {
        Self { line, kind, text }
    }

    pub(crate) fn error(line: usize, text: impl Into<String>) -> Self {
        Self::new(line, RemarkKind::Error, text.into())
    }
}

impl fmt::Display for Remark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.text)
    }
}
