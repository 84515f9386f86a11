//! Fields as rows. Those with the same name, such as the entries of a message, share a row.

use super::Field;
use super::texts::say;
use super::wording::{grouped, with_commas};
use faultline_kernel::{MessageView, NodeId, Value};
use faultline_session::run::event_text::{self, label, named_value};
use faultline_session::run::scenario_run::ScenarioRun;

/// How many values a row lists. It counts the others.
const ROW_VALUES_MAX: usize = 8;
/// How many rows the card of a message has. Its last row then counts the others.
const MESSAGE_ROWS_MAX: usize = 14;
/// How many fields a record has at most that a message repeats, such as a slot with its command.
const RECORD_FIELDS_MAX: usize = 4;

/// The rows for a node's fields. Each has an id, possibly a node that it is about, and a value.
pub(super) fn rows(
    play: &ScenarioRun,
    fields: &mut dyn Iterator<Item = (&'static str, Option<NodeId>, Value)>,
) -> Vec<Field> {
    let (about, names) = (play.protocol.about, play.names());
    let texts = fields.map(|(id, of, value)| {
        let prefix = of.map(|node| names.of(node) + ": ").unwrap_or_default();
        (id, prefix + &text(play, value))
    });
    let row = |(id, values): (&str, Vec<String>)| Field {
        label: label(about, names, id, None),
        value: with_commas(&values, ROW_VALUES_MAX),
    };
    grouped(texts).into_iter().map(row).collect()
}

/// The label and the value of each field of a message.
pub(super) fn labelled(play: &ScenarioRun, view: &MessageView) -> Vec<(String, String)> {
    let name = |id| label(play.protocol.about, play.names(), id, None);
    view.iter().map(|&(id, value)| (name(id), text(play, value))).collect()
}

/// The rows for the labels and values of a message. Where it repeats a record, each field of the
/// record has one row, so the values of a record are at the same position in each.
pub(super) fn message_rows(mut fields: &[(String, String)]) -> Vec<Field> {
    let mut rows = Vec::new();
    while !fields.is_empty() {
        let repeats = |width: usize| {
            let is_alike =
                |record: &&[(String, String)]| record.iter().zip(fields).all(|(a, b)| a.0 == b.0);
            fields.chunks_exact(width).take_while(is_alike).count()
        };
        let width = (1..=RECORD_FIELDS_MAX).find(|width| repeats(*width) > 1).unwrap_or(1);
        let (records, rest) = fields.split_at(width * repeats(width));
        for (index, (label, _)) in records[..width].iter().enumerate() {
            let values: Vec<String> = records.chunks(width).map(|it| it[index].1.clone()).collect();
            rows.push(Field { label: label.clone(), value: with_commas(&values, ROW_VALUES_MAX) });
        }
        fields = rest;
    }
    if rows.len() > MESSAGE_ROWS_MAX {
        let count = rows.drain(MESSAGE_ROWS_MAX - 1..).count();
        rows.push(Field { label: say("card-more-fields", &[]), value: count.to_string() });
    }
    rows
}

/// A value, with every node in it called as in the picture.
fn text(play: &ScenarioRun, value: Value) -> String {
    let (about, names) = (play.protocol.about, play.names());
    match value {
        Value::Label(text) if text.as_str().is_empty() => named_value(about, names, Value::Nothing),
        Value::Label(_) => names.all_in_text(about.id, &event_text::value(about, value)),
        _ => named_value(about, names, value),
    }
}
