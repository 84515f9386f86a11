//! Whether the run really answers a question of its story. An answer is right if no other is, so a
//! mistake in a condition would otherwise make a wrong answer right.

use crate::HeadlessRun;
use crate::run::{event_text, expectation_check, stored_values};
use faultline_kernel::{ProtocolInfo, Value};
use faultline_scenario::scenario::expectation::{Kind, ROLE};
use faultline_scenario::{Expectation, Question, words};

/// Shorter words differ in one letter too often for that to be a slip.
const SLIP_CHARS_MIN: usize = 4;

impl HeadlessRun {
    /// Why the answer that counts as right cannot be trusted, in a run that was played to
    /// [`Question::decided_at`]; `None` if it can.
    #[must_use]
    pub fn why_unanswered(&self, question: &Question) -> Option<String> {
        let conditions = question.answers.iter().filter_map(|answer| answer.condition.as_ref());
        let (text, mut reasons) = (&question.text, Vec::new());
        for condition in conditions {
            let reason = expectation_check::why_unmet(condition, self.about, &self.play)?;
            if self.is_misspelt(condition) {
                return Some(format!("an answer to “{text}” has a misspelt value: {reason}"));
            }
            reasons.push(reason);
        }
        let has_no_fallback = reasons.len() == question.answers.len();
        has_no_fallback.then(|| format!("no answer to “{text}” is right: {}", reasons.join("; ")))
    }

    /// Whether a condition that does not hold names no value that its field could have had.
    fn is_misspelt(&self, condition: &Expectation) -> bool {
        let Ok(Kind::Field { node, field, value }) = condition.kind() else { return false };
        let events = self.log().count_until(condition.at_us);
        let view = self.play.node_view_at(events, node, u32::MAX).filter(|_| field != ROLE);
        let fields = view.iter().flat_map(|view| &view.fields);
        let mut fields =
            fields.filter(|it| it.id == field && condition.of.is_none_or(|of| it.of == Some(of)));
        fields.any(|found| is_misspelt_beside(self.about, value, found.value))
    }
}

/// Whether a stored text is a slip, given the other value that its field has.
fn is_misspelt_beside(about: &ProtocolInfo, stored: &str, found: Value) -> bool {
    let is_number = |text: &str| text.parse::<u64>().is_ok_and(|it| it.to_string() == text);
    let is_of_same_kind = match found {
        Value::Number(_) => is_number(stored),
        Value::Node(_) => stored.strip_prefix('n').is_some_and(is_number),
        Value::Span(_) => {
            is_number(stored) || [" µs", " ms", " s"].iter().any(|it| stored.ends_with(it))
        }
        // Any text can be a value here, so only one that nearly matches is a slip.
        Value::Nothing | Value::Word(_) | Value::Label(_) => {
            let shown = faultline_scenario::words::in_english(|| event_text::value(about, found));
            ![stored_values::store(about, found), shown].iter().any(|it| nearly_match(stored, it))
        }
    };
    !is_of_same_kind && !is_word(about, stored)
}

/// Whether a stored text stands for no value, or for one of the protocol's words.
fn is_word(about: &ProtocolInfo, stored: &str) -> bool {
    let prefix = [about.id, "-word-"].concat();
    let ids = words::ids_starting_with(&prefix).filter_map(|id| id.strip_prefix(&prefix));
    let mut values = ids.map(Value::Word).chain([Value::Nothing]);
    values.any(|value| stored_values::means(about, "", stored, value))
}

/// Whether two texts differ only in capitals and spaces, or two words only in one letter.
fn nearly_match(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|text| text.to_lowercase().replace(' ', ""));
    let is_word = |text: &str| {
        text.chars().all(char::is_alphabetic) && text.chars().count() >= SLIP_CHARS_MIN
    };
    one == other || is_word(&one) && is_word(&other) && strsim::osa_distance(&one, &other) == 1
}
