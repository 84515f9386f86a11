//! Checks which messages a node has sent and received.

use super::{Finding, Stage, stores, unrequested};
use crate::base::wording::list;
use crate::reading::cast::Who;
use crate::reading::data_tests::MessageTest;
use faultline_kernel::NodeId;
use faultline_sim::{EventKind, Log, Reception};

/// Why a test of these nodes cannot be checked.
pub(super) fn doubt(stage: &Stage<'_>, nodes: &[Who], test: &MessageTest) -> Option<String> {
    if test.peers.contains(&Who::Leader) && stage.leader().is_none() {
        return Some("there is no leader at this point".to_owned());
    }
    let label = test.label.as_ref()?;
    unrequested(stage, label, &stage.labels).or_else(|| doubt_about_contents(stage, nodes, label))
}

/// A write can also travel in a message that does not list it, such as a snapshot.
fn doubt_about_contents(stage: &Stage<'_>, nodes: &[Who], label: &str) -> Option<String> {
    let (key, value) = label.split_once('=')?;
    let key = key.parse().ok()?;
    let mut holders =
        Vec::from_iter(stage.cast.nodes().filter(|it| stores(stage, *it, key, value)));
    for message in stage.past.messages.iter().filter(|message| message.carries(label)) {
        holders.retain(|holder| *holder != message.to);
    }
    let is_clear = |who: &Who| matches!(who, Who::Node(node) if !holders.contains(node));
    // One node has it from the client.
    (holders.len() > 1 && (nodes.is_empty() || !nodes.iter().all(is_clear))).then(|| {
        format!("some nodes have {label}, but no message to them lists it; write “has {label}”")
    })
}

/// Whether a node has exchanged such a message with each of some peers, or with one of them.
pub(super) fn has_messages(
    stage: &mut Stage<'_>,
    node: NodeId,
    test: &MessageTest,
    is_one_enough: bool,
    is_latest: bool,
) -> Result<Finding, String> {
    stage.spend(stage.run.log().len() as usize / 64)?;
    let mut peers = stage.nodes(&test.peers)?;
    if peers.len() > 1 {
        peers.retain(|peer| *peer != node);
    }
    let (kind, verb, preposition) = match test.is_sent {
        true => (EventKind::Send, "sent", "to"),
        false => (EventKind::Deliver, "received", "from"),
    };
    let (log, latest) = (stage.run.log(), stage.past.nodes[node.index()].request_in_messages);
    let mut found = Vec::new();
    for (event, record) in (0..).zip(log.iter_from(0)) {
        let message = || stage.past.message(sending(log, event)?);
        if (record.kind(), record.node) == (kind, node.0)
            && test.kinds.as_ref().is_none_or(|kinds| kinds.contains(&record.subkind()))
            && !found.contains(&NodeId(record.other))
            && (test.is_sent || matches!(log.reception(event, log.len()), Reception::Received(_)))
            && test.label.as_ref().is_none_or(|label| message().is_some_and(|it| it.carries(label)))
            && (!is_latest || message().is_some_and(|it| it.request == latest))
        {
            found.push(NodeId(record.other));
        }
    }
    let name = &test.name;
    if found.is_empty() {
        let scope = if is_latest && latest > Some(0) { " for the latest request" } else { "" };
        return Ok((false, format!("has {verb} no {name}{scope}")));
    }
    let has = |peer| found.contains(peer);
    let passes = peers.iter().all(has) || is_one_enough && peers.iter().any(has);
    let names = list(&stage.cast.names_of(&found));
    let article = if test.kinds.is_none() { "a " } else { "" };
    Ok((passes, format!("has {verb} {article}{name} {preposition} {names}")))
}

/// The event that sent the message of this event, or the original of a duplicate.
fn sending(log: &Log, mut event: u32) -> Option<u32> {
    while log.get(event)?.kind() != EventKind::Send {
        event = log.get(event)?.cause;
    }
    Some(event)
}
