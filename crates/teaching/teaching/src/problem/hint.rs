//! The hint that follows a wrong answer.

use super::texts::text;
use super::{Answer, Kind, Part, Problem, Shape};

impl Kind {
    /// Help with the first wrong part of an answer to one of this kind's problems, or `None` if all
    /// are right. It says where to look and how to proceed, and may have marks.
    ///
    /// The advice is the message `problem-ID-hint`. It is given only the number of the part, so it
    /// cannot reveal the answer.
    #[must_use]
    pub fn hint(&self, problem: &Problem, answer: &Answer) -> Option<String> {
        let mut parts = problem.parts.iter().enumerate();
        let (index, part) = parts.find(|(index, part)| answer.part(*index) != part.right)?;
        let advice = text!(&format!("problem-{}-hint", self.id), part = index + 1);
        let Some(mut mistake) = locate_mistake(part, answer.part(index)) else {
            return Some(advice);
        };
        if problem.parts.len() > 1 {
            mistake = text!("problem-mistake-in", label = part.label.as_str(), mistake = mistake);
        }
        Some([mistake, advice].join("\n\n"))
    }
}

/// Says where a wrong answer goes wrong, unless that would leave only one way to correct it.
fn locate_mistake(part: &Part, given: &str) -> Option<String> {
    let given: Vec<&str> = given.split_terminator(',').collect();
    let right: Vec<&str> = part.right.split_terminator(',').collect();
    let matching = given.iter().zip(&right).take_while(|(given, right)| given == right).count();
    let has_extra = given.iter().any(|id| !right.contains(id));
    match &part.shape {
        Shape::Vector(_) => Some(text!("problem-mistake-at", position = matching + 1)),
        Shape::Order(items) if matching < given.len() && matching + 2 < items.len() => {
            Some(text!("problem-mistake-at", position = matching + 1))
        }
        Shape::Set(_) if has_extra && given.len() > 1 => Some(text!("problem-mistake-extra")),
        Shape::Set(items) if !has_extra && given.len() + 1 < items.len() => {
            Some(text!("problem-mistake-missing"))
        }
        _ => None,
    }
}
