//! Finds what `point at` means in the run as it is now. None of this changes the run.

use super::selecting::{self, Sending};
use super::stage::Stage;
use super::{emphasis, judging};
use crate::base::wording::{list, list_with, quoted};
use crate::reading::cast::Who;
use crate::reading::messages::Selection;
use crate::reading::pointing::Pointed;
use faultline_kernel::NodeId;
use faultline_sim::{EventKind, Record};

/// The targets, as a scenario writes them. `since` is the number of events at the step before.
pub(super) fn targets(
    stage: &mut Stage<'_>,
    pointed: &Pointed,
    since: u32,
) -> Result<Vec<String>, String> {
    match pointed {
        Pointed::Nothing => Ok(Vec::new()),
        Pointed::Part(target) => Ok(vec![target.clone()]),
        Pointed::Nodes(nodes) => Ok(stage.nodes(nodes)?.iter().map(NodeId::to_string).collect()),
        Pointed::Messages(selection) => messages(stage, selection, since),
        Pointed::Value(value, nodes) => holders(stage, value, nodes),
        Pointed::Clients => {
            stage.spend(stage.run.log().len() as usize)?;
            match stage.run.log().iter_from(0).any(|it| it.kind() == EventKind::Request) {
                true => Ok(vec!["client".to_owned()]),
                false => Err("no client has made a request so far".to_owned()),
            }
        }
    }
}

/// The selected messages that are late or were sent since an event, or else the earlier ones.
fn messages(
    stage: &mut Stage<'_>,
    selection: &Selection,
    since: u32,
) -> Result<Vec<String>, String> {
    stage.spend(stage.run.log().len() as usize)?;
    let leader = stage.leader();
    let sending = |record: &Record| {
        let mut sending =
            Sending::new(record.subkind(), NodeId(record.node), NodeId(record.other), leader);
        sending.is_copy = record.kind() == EventKind::Duplicate;
        (sending.is_copy || record.kind() == EventKind::Send).then_some(sending)
    };
    let select = |first: u32| {
        let late = stage.late.iter().filter(|late| late.flight.sent_by < first);
        let late = late.map(|late| Sending::of(stage, &late.flight, leader));
        let all = late.chain(stage.run.log().iter_from(first).filter_map(sending));
        selecting::select(selection, &Vec::from_iter(all.filter(|it| it.from != it.to)), |it| *it)
    };
    let missing = |found: &[Sending]| {
        selecting::missing(stage, selection, &Vec::from_iter(found.iter().map(|it| it.to)))
    };
    let recent = select(since);
    let found = if missing(&recent).is_none() { recent } else { select(0) };
    if let Some(missing) = missing(&found) {
        return Err(format!("no {missing} has been sent so far"));
    }
    Ok(emphasis::message_targets(stage, found.iter().map(|it| (it.from, it.to, it.kind))))
}

/// A value at the nodes that are named, or else at all that have it.
fn holders(stage: &mut Stage<'_>, value: &str, named: &[Who]) -> Result<Vec<String>, String> {
    let nodes = stage.nodes(if named.is_empty() { &[Who::All] } else { named })?;
    let variable = value.split_once('=').and_then(|(key, value)| Some((key.parse().ok()?, value)));
    let has_value = |node: &NodeId| {
        let fields = stage.world().node_view(*node).fields;
        emphasis::has_in_strip(stage, *node, value)
            || variable.is_some_and(|(key, value)| judging::stores(stage, *node, key, value))
            || fields.iter().any(|field| stage.written(field.value) == value)
    };
    let (holders, others): (Vec<NodeId>, Vec<NodeId>) = nodes.into_iter().partition(has_value);
    if !named.is_empty() && !others.is_empty() {
        let others = list_with(&stage.cast.names_of(&others), "does", "do");
        return Err(format!("{others} not have {} at this point", quoted(value)));
    }
    if holders.is_empty() {
        return Err(format!(
            "{} is no node, no message, and no value that a node has at this point; the nodes are \
             {}",
            quoted(value),
            list(&stage.cast.names)
        ));
    }
    let label = value.replace('\'', "");
    let quote = if label.contains(['(', ')', ',']) { "'" } else { "" };
    Ok(holders.iter().map(|node| format!("{node}#{quote}{label}{quote}")).collect())
}
