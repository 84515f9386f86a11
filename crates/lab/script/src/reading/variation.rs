//! Writes another seed, or other values of knobs, into the text of a script.

use super::lines::{self, SourceLine};
use super::statement::Statement;
use super::{Script, first_line, solutions};
use crate::base::lab::Lab;

/// A script with other settings.
pub struct Variation {
    /// Its text, which has the new settings below the first line.
    pub text: String,
    /// For each of its lines, the number of the author's line that it comes from or follows.
    origins: Vec<usize>,
}

/// Each line that sets a knob: its number, the id of the knob, and the value.
pub(crate) fn knob_lines(script: &mut Script<'_>) -> Vec<(usize, String, u64)> {
    let Script { text, cast, lines: read, .. } = script;
    let is_setting = |line: &SourceLine| {
        read.iter()
            .any(|it| it.number == line.number && matches!(it.statement, Ok(Statement::Setting)))
    };
    let setting = |line: SourceLine| {
        let (id, value) = solutions::setting_of(cast, &line).ok()??;
        Some((line.number, id, value))
    };
    lines::all(text).filter(is_setting).filter_map(setting).collect()
}

impl Variation {
    /// Replaces or adds the lines for these settings; `None` if the first line is wrong.
    pub fn of(lab: &dyn Lab, text: &str, seed: Option<u64>, knobs: &[(&str, u64)]) -> Option<Self> {
        let mut script = super::read(lab, text).ok()?;
        script.lines.retain(|line| matches!(line.statement, Ok(Statement::Setting)));
        let mut replaced = Vec::new();
        for line in lines::all(text) {
            if script.lines.iter().any(|setting| setting.number == line.number) {
                let is_replaced = match first_line::read_setting(&mut script.cast, &line).ok()? {
                    Some(id) => knobs.iter().any(|(knob, _)| *knob == id),
                    None => seed.is_some() && line.text.to_ascii_lowercase().starts_with("seed"),
                };
                replaced.extend(is_replaced.then_some(line.number));
            }
        }
        let (mut written, mut origins) = (Vec::new(), Vec::new());
        for (number, line) in (1..).zip(lines::verbatim(text)) {
            if !replaced.contains(&number) {
                written.push(line.to_owned());
            }
            if number == script.first_line {
                written.extend(seed.map(|seed| format!("seed {seed}")));
                written.extend(knobs.iter().map(|(knob, value)| format!("set {knob} = {value}")));
            }
            origins.resize(written.len(), number);
        }
        Some(Self { text: written.join("\n"), origins })
    }

    /// The number that one of its lines has in the author's text.
    #[must_use]
    pub fn origin(&self, line: usize) -> usize {
        self.origins.get(line.saturating_sub(1)).copied().unwrap_or(line)
    }
}
