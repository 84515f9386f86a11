//! Writes a question with its answers.

use super::{Lack, Writer, items, node_word, one_line, read, text};
use crate::base::wording::time_text;
use crate::reading::cast::Cast;
use crate::reading::outcomes::constant;
use crate::reading::patterns::as_word;
use crate::reading::prose::{plain_letter, split_answer};
use crate::reading::statement::StoryLine;
use faultline_kernel::Time;
use serde_json::Value;

impl Writer<'_> {
    /// `None` if nothing is written.
    pub(super) fn question(&mut self, question: &Value) -> Option<()> {
        let (answers, mut lines) = (items(&question["answers"]), Vec::new());
        for answer in answers {
            let start = ["  - ", &self.answer_words(&answer["text"])].concat();
            let endings = endings(&self.cast, &answer["if"])?;
            let is_exact = |line: &String| match read(&self.cast, line) {
                Some(StoryLine::TimedAnswer(_, keys)) => keys == answer["if"],
                Some(StoryLine::Answer(_, None)) => answer["if"].is_null(),
                _ => false,
            };
            lines.push(endings.iter().map(|ending| start.clone() + ending).find(is_exact)?);
        }
        self.prose("ask", &question["text"]).then_some(())?;
        self.prose("    known_as", &question["known_as"]);
        for (line, answer) in lines.into_iter().zip(answers) {
            self.push(line);
            self.prose("    known_as", &answer["known_as"]);
            self.prose("    mistake", &answer["mistake"]);
        }
        self.prose("  because", &question["because"]);
        Some(())
    }

    /// The text of an answer, in quotation marks if a part of it would be taken for a condition.
    fn answer_words(&mut self, answer: &Value) -> String {
        let words = one_line(text(answer));
        if split_answer(&[&words, " if "].concat()).0 == words {
            return words;
        }
        let quotation = ["\"", &words, "\""].concat();
        if split_answer(&quotation).0 == words {
            return quotation;
        }
        let inner = words.replace(|letter| plain_letter(letter) == '"', "'");
        self.lack(Lack::Text);
        ["\"", &inner, "\""].concat()
    }
}

/// What may follow the text of an answer with this expectation, the most natural words first.
fn endings(cast: &Cast<'_>, keys: &Value) -> Option<Vec<String>> {
    let Some(at_us) = keys["at_us"].as_u64() else { return Some(vec![String::new()]) };
    if *keys == constant(cast, 0, false) {
        return Some(vec![" if false".to_owned()]);
    }
    let truth = [true, false].into_iter().find(|it| *keys == constant(cast, at_us, *it));
    let claims = if let Some(truth) = truth {
        vec![truth.to_string()]
    } else if let Some(holds) = keys["holds"].as_bool() {
        let verb = if holds { " is not violated" } else { " is violated" };
        vec![[text(&keys["property"]), verb].concat()]
    } else if let Some(count) = keys["nodes"].as_u64() {
        vec![format!("at least {} {}", nodes_are(count), text(&keys["role"]))]
    } else {
        field_claims(cast, keys)?
    };
    let time = time_text(Time(at_us));
    Some(claims.iter().map(|claim| format!(" if {claim} at {time}")).collect())
}

fn field_claims(cast: &Cast<'_>, keys: &Value) -> Option<Vec<String>> {
    let (node, field) = (node_word(cast, text(&keys["node"]))?, text(&keys["field"]));
    let value = keys["value"].as_str()?;
    if field == "role" {
        return Some(vec![format!("{node} is {value}")]);
    }
    let other = node_word(cast, text(&keys["of"])).map(|name| [" for ", &name].concat());
    let other = other.unwrap_or_default();
    let literals = [as_word(value), format!("\"{value}\""), format!("'{value}'")];
    let values = node_word(cast, value).into_iter().chain(literals);
    Some(values.map(|value| format!("{node} has {field} {value}{other}")).collect())
}

/// `1 node is`, or `2 nodes are`.
pub(super) fn nodes_are(count: u64) -> String {
    format!("{count} {}", if count == 1 { "node is" } else { "nodes are" })
}
