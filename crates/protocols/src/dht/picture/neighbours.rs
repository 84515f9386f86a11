//! What nodes take for their neighbours: successors, their lists, and predecessors that are news.

use super::{DETAILED_MAX, Moment, ROUTE_STAYS};
use crate::dht::node_state::Node;
use crate::dht::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, KeyRing, PastNote, Phrase, Tint, Trace};
use faultline_kernel::{NodeId, Value};

/// How many lists of successors are shown, and how many nodes of each.
const LISTS_MAX: usize = 4;
/// How many of the successors that a node has had are listed.
const HISTORY_MAX: usize = 12;

/// For each node the lowest node of the cycle to which its successors lead, if they lead to one.
pub(super) fn cycles(nodes: &[Option<&Node>]) -> Vec<Option<NodeId>> {
    let next = |id: &NodeId| {
        let node = nodes[id.index()].filter(|node| node.is_member())?;
        Some(node.successors.first().copied().unwrap_or(*id))
    };
    let cycle =
        |id| core::iter::successors(Some(id), next).skip(nodes.len() + 1).take(nodes.len()).min();
    (0..).map(NodeId).take(nodes.len()).map(cycle).collect()
}

/// How many nodes the successors lead through, if they form one ring.
pub(super) fn cycle_length(nodes: &[Option<&Node>], rings: &[NodeId]) -> usize {
    let [first] = *rings else { return nodes.len() };
    let next =
        |id: &NodeId| nodes[id.index()]?.successors.first().copied().filter(|it| *it != first);
    core::iter::successors(Some(first), next).take(nodes.len()).count()
}

fn running<'a>(nodes: &[Option<&'a Node>]) -> impl Iterator<Item = (NodeId, &'a Node)> {
    (0..).map(NodeId).zip(nodes).filter_map(|(id, node)| Some((id, (*node)?)))
}

/// An arrow from each node to its successor. It warns if that is down or not the next member, and
/// is good if it passes a crashed node or leads to the newest member.
pub(super) fn add_successors(
    nodes: &[Option<&Node>],
    newcomer: Option<NodeId>,
    ring: &mut KeyRing,
) {
    let arrow = |(from, node): (NodeId, &Node)| {
        let to = *node.successors.first()?;
        let after = (1..nodes.len()).map(|step| (from.index() + step) % nodes.len());
        let mut passed = after.take_while(|it| *it != to.index()).map(|it| nodes[it]);
        let tint = match nodes[to.index()] {
            None => Tint::Warning,
            _ if passed.clone().flatten().any(Node::is_member) => Tint::Warning,
            _ if passed.any(|it| it.is_none()) || newcomer == Some(to) => Tint::Good,
            Some(_) => Tint::Quiet,
        };
        let mut arrow = Trace::arrow(from, to, tint);
        let (is_small, leaps) =
            (nodes.len() <= DETAILED_MAX, to.index() != (from.index() + 1) % nodes.len());
        let is_named = is_small && (tint == Tint::Warning || tint != Tint::Quiet && leaps);
        arrow.words = is_named.then(|| Phrase::new("successor"));
        let is_drawn = ring.chords.iter().any(|chord| (chord.from, chord.to) == (from, to));
        (!is_drawn || leaps && !is_small).then_some(arrow)
    };
    ring.rim = running(nodes).filter_map(arrow).collect();
    // The legend shows the first one.
    if let Some(usual) = ring.rim.iter().position(|it| it.tint == Tint::Quiet) {
        ring.rim.swap(0, usual);
    }
}

/// An arrow back to a predecessor that is down, has just joined, or stands before a crashed node.
pub(super) fn add_predecessors(
    nodes: &[Option<&Node>],
    newcomer: Option<NodeId>,
    ring: &mut KeyRing,
) {
    for (id, node) in running(nodes) {
        let Some(before) = node.predecessor else { continue };
        let is_after_gap = nodes[(id.index() + nodes.len() - 1) % nodes.len()].is_none();
        if is_after_gap || newcomer == Some(before) {
            let tint = if nodes[before.index()].is_none() { Tint::Warning } else { Tint::Good };
            ring.chords.push(Trace::arrow(id, before, tint).saying(Phrase::new("predecessor")));
        }
    }
}

/// What a node has just heard from its successor about a node between them. It takes the place of
/// the arrow to that predecessor.
pub(super) fn add_reply(moment: &Moment<'_>, nodes: &[Option<&Node>], ring: &mut KeyRing) {
    let kinds = [note::NEW_SUCCESSOR, note::IGNORES_NEWCOMER, note::LOSES_SUCCESSOR];
    let Some((time, node, told)) = moment.past.notes(&kinds).pop() else { return };
    let [Value::Node(new), Value::Node(by), ..] = told.args else { return };
    if told.kind != note::LOSES_SUCCESSOR && moment.now.since(time) <= ROUTE_STAYS {
        let tint = if nodes[new.index()].is_none() { Tint::Warning } else { Tint::Good };
        ring.chords.retain(|it| (it.from, it.to) != (by, new));
        ring.chords
            .push(Trace::arrow(by, node, tint).saying(Phrase::new("reply").with("new", new)));
    }
}

/// What the nodes before a gap in the ring have in their lists of successors, with the one that
/// they have struck out last. If the first one is down, an arrow leads to the first that is not.
pub(super) fn add_lists(moment: &Moment<'_>, nodes: &[Option<&Node>], ring: &mut KeyRing) {
    let is_down = |id: &NodeId| nodes[id.index()].is_none();
    let losses = moment.past.notes(&[note::LOSES_SUCCESSOR]);
    let before_gaps = running(nodes).filter(|(id, node)| {
        nodes[(id.index() + 1) % nodes.len()].is_none() && !node.successors.is_empty()
    });
    for (id, node) in before_gaps.take(LISTS_MAX) {
        let spare = node.successors.iter().find(|it| !is_down(it));
        let cell = |it: &NodeId| match is_down(it) {
            true => Cell::new(Phrase::of(*it), Tint::Warning, false),
            false if Some(it) == spare => Cell::new(Phrase::of(*it), Tint::Good, true),
            false => Cell::new(Phrase::of(*it), Tint::Plain, false),
        };
        let lost = losses.iter().rfind(|it| it.1 == id).map(|it| it.2.args[0]);
        let lost = lost.filter(|it| !node.successors.iter().any(|own| *it == (*own).into()));
        let lost = lost.map(|it| Cell::new(Phrase::of(it), Tint::Quiet, false));
        let cells = lost.into_iter().chain(node.successors.iter().take(LISTS_MAX).map(cell));
        ring.lists.push((Phrase::new("list").with("node", id), cells.collect()));
        let spare =
            spare.filter(|it| node.successors.first() != Some(it) && nodes.len() > DETAILED_MAX);
        ring.chords.extend(spare.map(|to| Trace::arrow(id, *to, Tint::Good).weak()));
    }
}

/// The successors that a node has had, if it keeps changing its mind.
pub(super) fn add_history(moment: &Moment<'_>, nodes: &[Option<&Node>], ring: &mut KeyRing) {
    let changes = moment.past.notes(&[note::NEW_SUCCESSOR, note::LOSES_SUCCESSOR]);
    let Some((_, node, _)) = changes.last() else { return };
    let cell = |(.., told): &PastNote| {
        let next = told.args[usize::from(told.kind == note::LOSES_SUCCESSOR)];
        let is_down = matches!(next, Value::Node(it) if nodes[it.index()].is_none());
        Cell::new(Phrase::of(next), if is_down { Tint::Warning } else { Tint::Good }, !is_down)
    };
    let own = changes.iter().rev().filter(|it| it.1 == *node);
    let mut cells: Vec<Cell> = own.take(HISTORY_MAX).map(cell).collect();
    cells.reverse();
    // The successor that it has had before is there too.
    let former = changes.iter().rev().filter(|it| it.1 == *node).nth(1);
    let former = former.map(|it| it.2.args[usize::from(it.2.kind == note::LOSES_SUCCESSOR)]);
    if let Some(Value::Node(former)) = former {
        ring.rim
            .push(Trace::arrow(*node, former, Tint::Plain).weak().saying(Phrase::new("former")));
    }
    if cells.len() > 1 {
        ring.lists.push((Phrase::new("history").with("node", *node), cells));
    }
}
