//! Checks the data and the clock of a node.

use super::{Finding, Stage, fields, logs, messages};
use crate::base::wording::quoted;
use crate::reading::cast::Who;
use crate::reading::data_tests::{DataTest, data_field};
use faultline_kernel::inspection::LogCommand;
use faultline_kernel::{NodeId, Span, Value};

/// The value of an item that is deleted.
const DELETED: &str = "†";

/// Why a test cannot be checked.
pub(super) fn doubt(stage: &Stage<'_>, nodes: &[Who], test: &DataTest) -> Option<String> {
    match test {
        DataTest::Variable(key, value) => doubt_about_variable(stage, *key, value.as_deref()),
        DataTest::Entry { command, .. } => logs::doubt_about_write(stage, Some(command)),
        DataTest::Messages(test) => messages::doubt(stage, nodes, test),
        DataTest::Clock(..) | DataTest::ListedIn(_) | DataTest::Times(..) => None,
        DataTest::Qualified(_, test) => super::doubt_about_nodes(stage, nodes, test),
        DataTest::All(tests) | DataTest::Any(tests) => {
            tests.iter().find_map(|test| super::doubt_about_nodes(stage, nodes, test))
        }
    }
}

fn doubt_about_variable(stage: &Stage<'_>, key: char, value: Option<&str>) -> Option<String> {
    let held = Vec::from_iter(stage.cast.nodes().flat_map(|node| newest(stage, node, key)));
    let is_key =
        |label: &String| label.split('=').next().and_then(|it| it.parse().ok()) == Some(key);
    if held.is_empty() && !stage.labels.iter().any(is_key) {
        return Some(format!("no line names a variable {}", quoted(&key.to_string())));
    }
    let is_text = |value: &&str| value.parse::<u64>().is_err() && *value != DELETED;
    let text = value.filter(is_text).filter(|text| held.iter().all(|known| known != text))?;
    super::unrequested(stage, text, &stage.texts)
}

/// The newest value that a node stores for a variable, committed or not. Siblings are several.
pub(super) fn newest(stage: &Stage<'_>, node: NodeId, key: char) -> Vec<String> {
    let world = stage.world();
    // A field that the phrasebook names has taken the log into account.
    let has_all = stage.cast.vocabulary.phrasebook.data.is_some();
    let indexes = if has_all { 0..0 } else { world.log_indexes(node) };
    let entries = indexes.rev().filter_map(|index| world.log_entry(node, index));
    for entry in entries {
        match entry.command {
            LogCommand::Write(written, value) if written == key => return vec![value.to_string()],
            // What a swap or an append leaves is known only when it is applied.
            LogCommand::Other(text)
                if entry.is_committed
                    && text
                        .as_str()
                        .strip_prefix(key)
                        .is_some_and(|it| it.starts_with(['=', ':'])) =>
            {
                break;
            }
            _ => {}
        }
    }
    let values = world.whole_field(node, data_field(stage.cast).unwrap_or_default());
    let mut all = Vec::new();
    for text in values.iter().map(|value| fields::written(stage, &value.parts)) {
        if let Some(values) = text.strip_prefix(key).and_then(|rest| rest.strip_prefix('=')) {
            all.extend(values.split('|').map(str::to_owned));
        }
    }
    all.sort_unstable();
    all.dedup();
    all
}

pub(super) fn has_variable(
    stage: &Stage<'_>,
    node: NodeId,
    key: char,
    wanted: Option<&str>,
) -> Finding {
    let values = newest(stage, node, key);
    let passes = values.iter().any(|value| wanted.map_or(value != DELETED, |it| it == value));
    match values.join("|").as_str() {
        "" => (passes, format!("has no {key}")),
        DELETED => (passes, format!("has deleted {key}")),
        values => (passes, format!("has {key}={values}")),
    }
}

/// The time that a node takes it to be, in microseconds.
fn clock(stage: &Stage<'_>, node: NodeId) -> i64 {
    let machine = stage.world().clocks_at(stage.now)[node.index()].0.cast_signed();
    let Some(ids) = stage.cast.vocabulary.phrasebook.clock else { return machine };
    let view = stage.world().node_view(node);
    let [last, forward, back] = ids.map(|id| match crate::playing::stage::field(&view, id) {
        Value::Span(span) => span.0.cast_signed(),
        _ => 0,
    });
    // A clock that was set back stands still until the time has caught up with it.
    last.max(machine + forward - back)
}

pub(super) fn has_clock(
    stage: &Stage<'_>,
    node: NodeId,
    wanted: i64,
    other: Option<NodeId>,
) -> Finding {
    let reference = other.map_or(stage.now.0.cast_signed(), |other| clock(stage, other));
    let offset = clock(stage, node) - reference;
    let amount = stage.written(Value::Span(Span(offset.unsigned_abs())));
    let fact = match (offset, other.map(|other| stage.cast.name(other))) {
        (0, None) => "has the right time".to_owned(),
        (0, Some(other)) => format!("has the same time as {other}"),
        (1.., None) => format!("has clock {amount} ahead"),
        (1.., Some(other)) => format!("has clock {amount} ahead of {other}"),
        (_, None) => format!("has clock {amount} behind"),
        (_, Some(other)) => format!("has clock {amount} behind {other}"),
    };
    // Late messages that are delivered together arrive a microsecond apart.
    (offset.abs_diff(wanted) < 50, fact)
}
