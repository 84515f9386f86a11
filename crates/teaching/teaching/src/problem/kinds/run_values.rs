//! Reads what the protocol has done from a run: its notes, fields and figures.

use faultline_kernel::illustration::{Figure, KeyRing};
use faultline_kernel::{NodeId, NodeView, Time, Value};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record};

/// A note of the protocol.
pub(super) struct Noted {
    pub(super) at_ms: u64,
    pub(super) node: usize,
    arguments: Vec<(&'static str, Value)>,
}

impl Noted {
    pub(super) fn value(&self, name: &str) -> Value {
        let argument = self.arguments.iter().find(|(known, _)| *known == name);
        argument.map_or(Value::Nothing, |(_, value)| *value)
    }
}

/// The notes with this id, the oldest first.
pub(super) fn notes(run: &HeadlessRun, id: &str) -> Vec<Noted> {
    let noted = |record: &Record| {
        let note = run.log().note(record)?;
        let kind = run.about().notes.get(usize::from(note.kind)).filter(|kind| kind.id == id)?;
        let arguments = kind.args.iter().copied().zip(note.args).collect();
        Some(Noted { at_ms: record.time.0 / 1_000, node: record.node_id()?.index(), arguments })
    };
    let records = run.log().iter_from(0).filter(|record| record.kind() == EventKind::Note);
    records.filter_map(noted).collect()
}

/// Plays on. All other functions here read the moment that the run has reached.
pub(super) fn play_on(run: &mut HeadlessRun, until_ms: u64) {
    run.play_until(Time(until_ms * 1_000));
}

pub(super) fn view(run: &HeadlessRun, node: usize) -> NodeView {
    run.world().node_view(NodeId(node as u32))
}

pub(super) fn role(run: &HeadlessRun, node: usize) -> &'static str {
    run.about().roles[usize::from(view(run, node).role)].id
}

/// The values of all fields of a node that have this id.
pub(super) fn values(run: &HeadlessRun, node: usize, id: &str) -> Vec<Value> {
    view(run, node).fields.iter().filter(|it| it.id == id).map(|field| field.value).collect()
}

pub(super) fn value(run: &HeadlessRun, node: usize, id: &str) -> Value {
    values(run, node, id).pop().unwrap_or(Value::Nothing)
}

pub(super) fn key_ring(run: &HeadlessRun) -> Result<KeyRing, Error> {
    let Some(Figure::KeyRing(ring)) = run.figure() else { return Err(missing("a ring")) };
    Ok(ring)
}

pub(super) fn as_number(value: Value) -> Result<u64, Error> {
    let Value::Number(number) = value else { return Err(missing("a number")) };
    Ok(number)
}

pub(super) fn as_node(value: Value) -> Result<usize, Error> {
    let Value::Node(node) = value else { return Err(missing("a node")) };
    Ok(node.index())
}

pub(super) fn as_text(value: Value) -> Result<String, Error> {
    let Value::Label(label) = value else { return Err(missing("a text")) };
    Ok(label.as_str().to_owned())
}

/// The error of a run that did not go as its kind of problem expects.
pub(super) fn missing(what: &str) -> Error {
    Error::new(format!("the run of this problem lacks {what}"))
}
