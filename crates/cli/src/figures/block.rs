//! A script that was found in a page.

use faultline_scenario::Scenario;

/// What is trimmed from lines. Rust and JavaScript disagree about other white space.
const BLANKS: [char; 4] = [' ', '\t', '\r', '\n'];

pub(super) struct Block {
    pub(super) script: String,
    /// The line of the file in which the script begins, from 1.
    pub(super) line: usize,
    /// `en`, `es` or `zh`.
    pub(super) language: &'static str,
    pub(super) origin: Origin,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Origin {
    /// Only such a script is drawn, because a page finds pictures by their script.
    Page,
    File,
    /// A link or a saved run, in which the script has no lines of its own.
    Scenario,
}

impl Block {
    pub(super) fn new(text: &str, line: usize, language: &'static str) -> Self {
        Self { script: without_indentation(text), line, language, origin: Origin::Page }
    }

    /// The script of a scenario, if it has one.
    pub(super) fn of_scenario(scenario: &Scenario, line: usize) -> Option<Self> {
        Some(Self { origin: Origin::Scenario, ..Self::new(scenario.script()?, line, "en") })
    }

    /// The name of its pictures. `packages/npm/src/stored-steps.js` computes the same.
    pub(super) fn key(&self) -> String {
        let lines = self.script.trim_matches(BLANKS).split('\n');
        let lines: Vec<&str> = lines.map(|line| line.trim_end_matches(BLANKS)).collect();
        format!("{}-{}", self.language, hash(lines.join("\n").bytes()))
    }
}

/// FNV-1a with 64 bits. A page that is served without HTTPS cannot use the browser's hashes.
pub(super) fn hash(bytes: impl Iterator<Item = u8>) -> String {
    let add = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x100_0000_01b3);
    format!("{:016x}", bytes.fold(0xcbf2_9ce4_8422_2325, add))
}

/// The lines without the indentation that they have in common.
pub(super) fn without_indentation(text: &str) -> String {
    let indents = text.lines().filter_map(|line| line.chars().position(|it| !it.is_whitespace()));
    let common = indents.min().unwrap_or_default();
    let lines = text.trim_end().lines().map(|line| String::from_iter(line.chars().skip(common)));
    lines.collect::<Vec<_>>().join("\n")
}

/// Finds the numbers of lines in a text.
pub(super) struct Lines(Vec<usize>);

impl Lines {
    pub(super) fn of(text: &str) -> Self {
        Self(text.match_indices('\n').map(|(offset, _)| offset).collect())
    }

    /// The line of the byte at this offset, from 1.
    pub(super) fn at(&self, offset: usize) -> usize {
        self.0.partition_point(|end| *end < offset) + 1
    }
}
