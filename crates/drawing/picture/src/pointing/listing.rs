//! Lists the targets that a picture has, for authors and for warnings.

use crate::base::shapes::{Picture, Shape, Subject};
use crate::graph::message_words::of_sending;
use crate::input::labels::{Label, has_words, key_of, labels_of};
use crate::input::selector::quoted;
use crate::input::shown_run::ShownRun;
use crate::input::source::{Argument, Sending};
use crate::input::target::{Part, Place, Target};

/// How many past messages are listed: the latest.
const SENDINGS_MAX: usize = 200;
/// How deeply the labels within a label are spelt out, and how many of its arguments.
const DEPTH: u8 = 2;
const ARGUMENTS_MAX: usize = 8;

/// A text that a step can point at.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PossibleTarget {
    /// The shortest target that finds it, and no other text of its part.
    pub target: String,
    /// How it is shown.
    pub text: String,
    /// The ways to write its label behind `#`, the shortest first.
    pub labels: Vec<String>,
}

/// The targets of a picture that was laid out for this run, and those of its latest messages.
#[must_use]
pub fn possible_targets(run: &ShownRun<'_>, picture: &Picture) -> Vec<PossibleTarget> {
    let texts = texts(run, picture);
    let possible = |(part, text): &(Part, String)| {
        let labels = ways_to_write(&run.labels.all()?, text, DEPTH);
        let others = texts.iter().filter(|(of, other)| of == part && other != text);
        let is_unique = |label: &&String| {
            let target = Target { part: *part, place: Some(Place::Label(label)) };
            !others.clone().any(|(_, other)| run.is_named(&target, other, false))
        };
        let label = labels.iter().find(is_unique).or(labels.last())?;
        Some(PossibleTarget { target: format!("{part}#{label}"), text: text.clone(), labels })
    };
    texts.iter().filter_map(possible).collect()
}

/// Each text with its part, once.
fn texts(run: &ShownRun<'_>, picture: &Picture) -> Vec<(Part, String)> {
    let way = |from, to| Part::Way([Some(from), Some(to)]);
    let mut texts = Vec::new();
    let mut add = |entry: (Part, String)| {
        if !texts.contains(&entry) {
            texts.push(entry);
        }
    };
    for mark in &picture.marks {
        let part = match mark.subject {
            Subject::Node(node) => Part::Node(node),
            Subject::InFigure(node) => Part::Figure(Some(node)),
            Subject::Figure | Subject::Partition | Subject::Centre(_) => Part::Figure(None),
            Subject::Client(_) if run.lanes().is_some() => Part::Figure(None),
            Subject::Link(from, to) => way(from, to),
            Subject::Message(name) => way(name.from, name.to),
            Subject::Premise => Part::Premise,
            _ => continue,
        };
        for shape in &mark.shapes {
            if let Shape::Text(_, text, ..) = shape {
                add((part, text.clone()));
            }
        }
    }
    let sendings = run.source.sendings();
    let first = sendings.len().saturating_sub(SENDINGS_MAX);
    for Sending { event, way: (from, to), .. } in &sendings[first..] {
        if let Some((words, _)) = of_sending(run, *event) {
            add((way(*from, *to), words));
        }
    }
    texts
}

/// The selectors of a text, the shortest first: each id alone, with one argument, two, and all.
fn ways_to_write(all: &[Label], text: &str, depth: u8) -> Vec<String> {
    let labels = labels_of(all, text);
    if labels.is_empty() && !has_words(text) {
        return vec![quoted(text)];
    }
    let mut forms = Vec::new();
    // A label that only passes on the words of another, as “1 message” does, adds nothing.
    let is_own = |label: &&&Label| {
        !label.arguments.iter().any(|(_, it)| matches!(it, Argument::Text(inner) if inner == text))
    };
    for label in labels.iter().filter(is_own) {
        let id = quoted(&label.id);
        let is_value = label.message.is_empty() && label.arguments.len() == 1;
        let arguments =
            label.arguments.iter().take(ARGUMENTS_MAX).filter(|_| depth > 0 && !is_value);
        let arguments: Vec<Vec<String>> =
            arguments.map(|it| ways_to_write_argument(all, it, depth)).collect();
        let whole: Vec<&str> =
            arguments.iter().filter_map(|it| Some(it.last()?.as_str())).collect();
        forms.extend(arguments.iter().flatten().map(|argument| format!("{id}({argument})")));
        for (place, first) in whole.iter().enumerate() {
            forms.extend(whole[place + 1..].iter().map(|second| format!("{id}({first},{second})")));
        }
        forms.extend((whole.len() > 2).then(|| format!("{id}({})", whole.join(","))));
        forms.push(id);
    }
    forms.sort_by(|one, other| (one.len(), one).cmp(&(other.len(), other)));
    forms.dedup();
    forms
}

fn ways_to_write_argument(
    all: &[Label],
    (name, argument): &(&str, Argument),
    depth: u8,
) -> Vec<String> {
    let values = match argument {
        Argument::Value(value) => vec![quoted(&key_of(*value))],
        Argument::Text(text) => ways_to_write(all, text, depth - 1),
    };
    let named = |value: String| match name.is_empty() {
        false => format!("{name}={value}"),
        // Without quotes, `x=2` would be read as a name and a value.
        true if value.contains('=') && !value.contains(['(', '\'']) => format!("'{value}'"),
        true => value,
    };
    values.into_iter().filter(|value| !value.is_empty()).map(named).collect()
}
