//! Writes another seed, or other values of knobs, into the text of a script.

use super::statement::Statement;
use super::{first_line, lines};
use crate::base::lab::Lab;

/// A script with other settings.
pub struct Variation {
    /// Its text, which has the new settings below the first line.
    pub text: String,
    /// For each of its lines, the number of the author's line that it comes from or follows.
    origins: Vec<usize>,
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
                    None => seed.is_some(),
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
