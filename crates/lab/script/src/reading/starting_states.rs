//! Reads the starting states of a phrasebook, such as `all: x=0` or `B votes no`.

use super::cast::{Cast, Who};
use super::forms::{self, Slots};
use super::patterns::Filled;
use super::role_line::classes;
use super::statement::Statement;
use super::words::Words;
use crate::base::phrasebook::Phrasebook;
use crate::base::wording::{list, quoted};
use serde_json::Value;

/// The key with which a part of a disk says that only the nodes of one class have it.
const CLASS: &str = "@class";

/// Reads what follows the nodes; `None` if that is no starting state of the phrasebook.
pub(super) fn read(
    cast: &Cast<'_>,
    nodes: &[Who],
    mut words: Words<'_>,
) -> Option<Result<Statement, String>> {
    let (states, mut disk) = (cast.vocabulary.phrasebook.states, Filled::default());
    let has_colon = words.take(":");
    // Without a colon, `A has x=1` is a condition that lacks its `expect`.
    if states.is_empty() || !has_colon && { words }.take("has|have") {
        return None;
    }
    while !words.is_empty() || disk.value.is_null() {
        let readings = states.iter().flat_map(|(form, part)| {
            forms::readings(cast, form, words).into_iter().map(move |reading| (reading, part))
        });
        let Some(((slots, rest), part)) = readings.min_by_key(|((_, rest), _)| rest.0.len()) else {
            let forms = Vec::from_iter(states.iter().map(|it| quoted(&Phrasebook::shown(it.0))));
            let text = format!(
                "{} is no starting state; that has the parts {}, where N is a whole number",
                quoted(&words.text()),
                list(&forms)
            );
            return has_colon.then_some(Err(text));
        };
        merge(&mut disk.value, filled(cast, &slots, serde_json::from_str(part).ok()?));
        disk.labels.extend(slots.assignments);
        words = rest;
    }
    Some(for_nodes(cast, nodes, disk))
}

fn for_nodes(cast: &Cast<'_>, nodes: &[Who], mut disk: Filled) -> Result<Statement, String> {
    let class = disk.value.as_object_mut().and_then(|table| table.remove(CLASS));
    let class = class.as_ref().and_then(Value::as_str);
    let classes = class.and_then(|_| classes(cast)).unwrap_or_default();
    let can_have_it = |index: usize| class.is_none() || classes.get(index).copied() == class;
    let mut meant = Vec::new();
    for who in nodes {
        match *who {
            Who::Node(node) if can_have_it(node.index()) => meant.push(node),
            Who::Node(node) => {
                let (name, class) = (cast.name(node), class.unwrap_or_default());
                return Err(format!("{name} cannot start like this, because it is no {class}"));
            }
            Who::All => meant.extend(cast.nodes().filter(|node| can_have_it(node.index()))),
            Who::Leader => return Err("there is no leader at the start".to_owned()),
        }
    }
    Ok(Statement::State(meant, disk))
}

/// A part of a disk with its slots filled. `$places` stands for the value of that knob.
fn filled(cast: &Cast<'_>, slots: &Slots, part: Value) -> Value {
    match part {
        Value::String(text) => match text.strip_prefix('$') {
            Some(knob) => cast.value_of(knob).into(),
            None => slots.value(&text).unwrap_or(Value::String(text)),
        },
        Value::Array(items) => items.into_iter().map(|item| filled(cast, slots, item)).collect(),
        Value::Object(table) => {
            let fill = |(key, inner): (String, Value)| {
                (slots.get(&key).unwrap_or(&key).to_owned(), filled(cast, slots, inner))
            };
            Value::Object(table.into_iter().map(fill).collect())
        }
        other => other,
    }
}

fn merge(disk: &mut Value, part: Value) {
    match (disk, part) {
        (Value::Object(table), Value::Object(more)) => {
            for (key, inner) in more {
                merge(table.entry(key).or_insert(Value::Null), inner);
            }
        }
        (Value::Array(items), Value::Array(more)) => items.extend(more),
        (disk, part) => *disk = part,
    }
}
