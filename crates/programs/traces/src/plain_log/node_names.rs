//! Finds the node that has written a line. A log names its nodes in one way throughout.

use super::lines::{Line, NODE_KEYS, is_level, node_fields};
use super::mentions::is_client_word;
use super::numbering::{Numbering, Survey};
use faultline_foreign::excerpt;
use faultline_foreign::recording::Class;

/// How a log names its nodes.
pub(super) enum Naming {
    /// In the field with this index in [`NODE_KEYS`].
    Field(usize),
    /// By numbers, as in `S0`, `Server 0` or `[0]`.
    Numbers(Numbering),
    /// By labels of one form.
    Labels(LabelForm),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LabelForm {
    /// `alice:`
    Colon,
    /// `[alice]`
    Brackets,
    /// `web-1`
    Numbered,
    /// `node=alice`
    Field,
}

impl Naming {
    /// The naming that fits most of these lines. Without times, any text would have labels.
    pub(super) fn of(lines: impl Iterator<Item = Line>) -> Self {
        use LabelForm::{Brackets, Colon, Field, Numbered};
        let (mut survey, mut count) = (Survey::default(), 0);
        let (mut fields, mut labels) = ([0; NODE_KEYS.len()], [0; 4]);
        for line in lines {
            count += 1;
            survey.add(&line.text);
            line.fields.iter().for_each(|(key, _)| fields[*key] += 1);
            if let Some((form, _)) = label(&line.text).filter(|_| !line.time.is_empty()) {
                labels[form as usize] += 1;
            }
        }
        if let Some(key) = fields.iter().position(|lines| 2 * lines > count) {
            return Self::Field(key);
        }
        let numbering = survey.numbering();
        let form = [Colon, Brackets, Numbered, Field].into_iter();
        let form = form.max_by_key(|form| labels[*form as usize]).unwrap_or(Colon);
        let lines_min = if numbering.guess.is_some() { 1 } else { 2 } * numbering.lines;
        if labels[form as usize] > lines_min {
            Self::Labels(form)
        } else {
            Self::Numbers(numbering)
        }
    }

    /// The name of the line's node, and its number if it is a server that has one.
    pub(super) fn node(&self, line: &Line) -> Option<(String, Option<u64>)> {
        let name = match self {
            Self::Numbers(numbering) => return numbering.node(&line.text),
            Self::Field(key) => line.fields.iter().find(|field| field.0 == *key)?.1.clone(),
            Self::Labels(form) => label(&line.text).filter(|label| label.0 == *form)?.1,
        };
        Some((name, None))
    }

    /// Says what was taken for a node, if that could also be something else.
    pub(super) fn remark(&self, first_node: &str) -> Option<String> {
        let example = match self {
            Self::Numbers(numbering) => numbering.guess.as_deref()?,
            Self::Labels(LabelForm::Colon | LabelForm::Brackets) => first_node,
            Self::Labels(_) | Self::Field(_) => return None,
        };
        Some(format!(
            "Names such as “{}” are taken for nodes. If they are something else, put an \
             expression with the group (?<host>…) on the first line of the file.",
            excerpt(example)
        ))
    }
}

pub(super) fn class(name: &str) -> Class {
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit() || " -_".contains(it));
    if stem != name && is_client_word(stem) { Class::Client } else { Class::Server }
}

/// A field such as `node=alice`, or a first word such as `[alice]`, `alice:` or `web-1`.
fn label(text: &str) -> Option<(LabelForm, String)> {
    const MARKS: [char; 3] = ['[', ']', ':'];
    if let Some((_, name)) = node_fields(text).into_iter().next() {
        return Some((LabelForm::Field, name));
    }
    let is_skipped = |word: &str| is_level(word.trim_matches(MARKS)) || word.contains(".go:");
    let first = text.split_whitespace().find(|word| !is_skipped(word))?;
    let name = first.trim_matches(MARKS);
    let form = match first.chars().next_back()? {
        ']' | ':' if first.starts_with('[') => LabelForm::Brackets,
        ']' | ':' => LabelForm::Colon,
        last if last.is_ascii_digit() => LabelForm::Numbered,
        _ => return None,
    };
    let is_label = name.contains(|it: char| it.is_alphabetic() || it == ':')
        && name.chars().all(|letter| letter.is_alphanumeric() || "-_.:@".contains(letter));
    is_label.then(|| (form, name.to_owned()))
}
