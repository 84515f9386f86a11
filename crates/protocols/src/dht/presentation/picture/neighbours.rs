//! What nodes take for their neighbours: successors, their lists, and predecessors that are news.

use super::{Moment, NEWS_LASTS, is_down, is_member, is_small, newcomer};
use crate::dht::node_state::Node;
use crate::dht::protocol_info::note;
use crate::shared::presentation::service_cards::{counted, newest};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::iter::successors;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Cell, KeyRing, Noted, Phrase, RingPart, Tint, Trail};

/// How many lists of successors are shown, and how many nodes of each.
const LISTS_MAX: usize = 4;
/// A node that has changed its successor so often in a row has its history listed, up to a limit.
const HISTORY_MIN: usize = 4;
const HISTORY_MAX: usize = 12;

/// The rings that the successors form.
pub(super) struct Rings {
    /// For each node, the nodes of the ring to which its successors lead; none if they end.
    reached: Vec<BTreeSet<NodeId>>,
    all: BTreeSet<BTreeSet<NodeId>>,
}

impl Rings {
    pub(super) fn of(moment: &Moment<'_>) -> Self {
        let next = |id: &NodeId| {
            let node = moment.memory(*id).filter(|node| node.is_member())?;
            Some(node.successors.first().copied().unwrap_or(*id))
        };
        let count = moment.members.len();
        let ring = |id| successors(Some(id), next).skip(count + 1).take(count).collect();
        let reached: Vec<BTreeSet<NodeId>> = moment.node_ids().into_iter().map(ring).collect();
        Self { all: reached.iter().filter(|ring| !ring.is_empty()).cloned().collect(), reached }
    }

    pub(super) fn count(&self) -> usize {
        self.all.len()
    }

    /// The number of the ring that a node leads to, from 1.
    pub(super) fn number_of(&self, node: NodeId) -> Option<usize> {
        self.all.iter().position(|ring| *ring == self.reached[node.index()]).map(|place| place + 1)
    }

    /// Whether all members form one ring.
    pub(super) fn headline(&self, moment: &Moment<'_>) -> Phrase {
        let Some(ring) = self.all.first().filter(|_| self.count() == 1) else {
            return counted("rings", self.count());
        };
        let members = || running(moment).filter(|(_, node)| node.is_member());
        let missed = members().find_map(|(_, it)| it.predecessor.filter(|it| is_down(moment, *it)));
        match members().count() - ring.len() {
            0 if missed.is_some() => Phrase::new("unnoticed").with("node", missed),
            0 => counted("rings", 1),
            skipped => counted("skips", skipped),
        }
    }
}

fn running<'a>(moment: &Moment<'a>) -> impl Iterator<Item = (NodeId, &'a Node)> {
    moment.nodes().filter_map(|(member, node, _)| Some((member.id, node?)))
}

/// The colour of a pointer to a node.
fn health(moment: &Moment<'_>, node: NodeId) -> Tint {
    if is_down(moment, node) { Tint::Warning } else { Tint::Good }
}

/// An arrow from each node to its successor. It warns only if that is down. It is dark if it
/// passes a member, and good if it passes a crashed node or leads to the newest member.
pub(super) fn add_successors(moment: &Moment<'_>, ring: &mut KeyRing) {
    let newcomer = newcomer(moment);
    for (from, node) in running(moment) {
        let Some(&to) = node.successors.first() else { continue };
        let passed: Vec<NodeId> = moment.config.others(from).take_while(|it| *it != to).collect();
        let tint = if is_down(moment, to) {
            Tint::Warning
        } else if passed.iter().any(|it| is_member(moment, *it)) {
            Tint::Plain
        } else if newcomer == Some(to) || passed.iter().any(|it| is_down(moment, *it)) {
            Tint::Good
        } else {
            Tint::Quiet
        };
        let mut arrow = Trail::arrow(from, to, tint);
        let closes_gap = tint == Tint::Good && !passed.is_empty();
        let is_news = matches!(tint, Tint::Warning | Tint::Plain) || closes_gap;
        arrow.words = (is_news && is_small(moment)).then(|| Phrase::new("successor"));
        // Without its arrow beside a hop, a large ring would seem to be open at a gap.
        let has_chord = ring.chords.iter().any(|chord| chord.from == from && chord.to == to);
        if !has_chord || closes_gap && !is_small(moment) {
            ring.rim.push(arrow);
        }
    }
    // The legend shows the first one.
    if let Some(usual) = ring.rim.iter().position(|arrow| arrow.tint == Tint::Quiet) {
        ring.rim.swap(0, usual);
    }
}

/// An arrow back to a predecessor that is down, has just joined, or stands before a crashed node;
/// and in its place, the reply in which a node has just heard of that predecessor.
pub(super) fn add_news(moment: &Moment<'_>, ring: &mut KeyRing) {
    let kinds = [note::NEW_SUCCESSOR, note::IGNORES_NEWCOMER, note::LOSES_SUCCESSOR];
    let reply = moment.notes(&kinds).pop().filter(|it| moment.now.since(it.time) <= NEWS_LASTS);
    let newcomer = newcomer(moment);
    for (id, node) in running(moment).filter(|_| is_small(moment)) {
        let Some(before) = node.predecessor else { continue };
        let is_after_gap = moment.config.others(id).last().is_some_and(|it| is_down(moment, it));
        if let Some(reply) = reply.filter(|reply| reply.node_id("by") == Some(id)) {
            let named = reply.node_id("new").unwrap_or(before);
            let words = Phrase::new("reply").with("node", named);
            ring.chords.push(Trail::arrow(id, reply.node, health(moment, named)).saying(words));
        } else if is_after_gap || newcomer == Some(before) {
            let words = Phrase::new("predecessor");
            ring.chords.push(Trail::arrow(id, before, health(moment, before)).saying(words));
        }
    }
}

/// The lists of successors of the subject and of the nodes before a gap in the ring. A node that
/// keeps changing its mind has the successors that it has had instead.
pub(super) fn add_lists(moment: &Moment<'_>, ring: &mut KeyRing) {
    let changes = moment.notes(&[note::NEW_SUCCESSOR, note::LOSES_SUCCESSOR]);
    let is_before_gap = |id| moment.config.others(id).next().is_some_and(|it| is_down(moment, it));
    let shown = running(moment).filter(|(id, node)| {
        !node.successors.is_empty() && (is_before_gap(*id) || moment.subject.required.contains(id))
    });
    for (id, node) in shown.take(LISTS_MAX) {
        let own: Vec<&Noted> = changes.iter().filter(|change| change.node == id).collect();
        let history: Vec<NodeId> = newest(&own, HISTORY_MAX)
            .iter()
            .filter_map(|change| change.node_id("new").or(change.node_id("next")))
            .collect();
        if history.len() >= HISTORY_MIN && history.windows(3).all(|three| three[0] == three[2]) {
            let cell = |it| Cell::new(Phrase::of(it), health(moment, it), !is_down(moment, it));
            let name = Phrase::new("history").with("node", id);
            ring.lists.push((name, history.into_iter().map(cell).collect()));
            continue;
        }
        let spare = node.successors.iter().copied().find(|it| !is_down(moment, *it));
        let cell = |&it: &NodeId| match spare == Some(it) || is_down(moment, it) {
            true => Cell::new(Phrase::of(it), health(moment, it), spare == Some(it)),
            false => Cell::new(Phrase::of(it), Tint::Plain, false),
        };
        let lost = own.iter().rev().find_map(|change| change.node_id("of"));
        let lost = lost.filter(|lost| !node.successors.contains(lost));
        let struck = lost.map(|lost| Cell::new(Phrase::of(lost), Tint::Quiet, false));
        let cells = struck.into_iter().chain(node.successors.iter().take(LISTS_MAX).map(cell));
        ring.lists.push((Phrase::new("list").with("node", id), cells.collect()));
        if let Some(to) = spare.filter(|it| node.successors[0] != *it && !is_small(moment)) {
            ring.chords.push(Trail::arrow(id, to, Tint::Good).weak());
            ring.legend.push((RingPart::WeakChord, Phrase::new("legend-spare")));
        }
    }
}
