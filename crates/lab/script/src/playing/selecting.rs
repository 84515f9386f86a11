//! Finds the messages that a line means.

use super::stage::Stage;
use crate::base::limits::LABELS_MAX;
use crate::base::wording::list;
use crate::reading::cast::Who;
use crate::reading::messages::{Position, Selection};
use faultline_kernel::{NodeId, Value};
use faultline_sim::FlightView;

/// A message as a selection sees it.
#[derive(Clone, Copy)]
pub(super) struct Sending {
    pub(super) kind: u8,
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    pub(super) is_copy: bool,
    leader: Option<NodeId>,
    /// A bit for each label of the cast that it carries.
    labels: u128,
}

impl Sending {
    pub(super) fn new(kind: u8, from: NodeId, to: NodeId, leader: Option<NodeId>) -> Self {
        Self { kind, from, to, is_copy: false, leader, labels: 0 }
    }

    pub(super) fn of(stage: &Stage<'_>, flight: &FlightView, leader: Option<NodeId>) -> Self {
        let (FlightView { name, kind, .. }, mut labels) = (*flight, 0);
        for (_, value) in stage.world().message(flight) {
            let Value::Label(text) = value else { continue };
            let mut known = stage.cast.labels.iter().take(LABELS_MAX);
            labels |= known.position(|it| it == text.as_str()).map_or(0, |index| 1 << index);
        }
        Self { kind, from: name.from, to: name.to, is_copy: name.copy, leader, labels }
    }

    fn is_among(self, node: NodeId, nodes: &[Who]) -> bool {
        let is_meant = |who: &Who| match who {
            Who::Node(named) => *named == node,
            Who::Leader => self.leader == Some(node),
            Who::All => true,
        };
        nodes.is_empty() || nodes.iter().any(is_meant)
    }

    /// Whether it has the kind and the sender, and whether it has the receiver too.
    pub(super) fn matches(self, selection: &Selection) -> (bool, bool) {
        let has_kind = selection.kinds.as_ref().is_none_or(|(_, kinds)| kinds.contains(&self.kind))
            && (self.is_copy || !selection.is_copy)
            && selection.label.is_none_or(|index| self.labels & (1 << index) != 0);
        let has_source = has_kind && self.is_among(self.from, &selection.from);
        (has_source, has_source && self.is_among(self.to, &selection.to))
    }
}

/// `the last Accept` is one message, but `the last Accept to A B` is one for each of the two.
pub(super) fn are_counted_together(selection: &Selection, one: NodeId, other: NodeId) -> bool {
    selection.to.is_empty() || one == other
}

/// The selected ones among these messages, which are in the order in which they were sent.
pub(super) fn select<T: Copy>(
    selection: &Selection,
    all: &[T],
    sending: impl Fn(&T) -> Sending,
) -> Vec<T> {
    let mut matching =
        Vec::from_iter(all.iter().copied().filter(|it| sending(it).matches(selection).1));
    let Some(position) = selection.position else { return matching };
    let wanted = if let Position::Nth(wanted) = position { wanted } else { 0 };
    if position == Position::Last {
        matching.reverse();
    }
    let mut counted: Vec<NodeId> = Vec::new();
    matching.retain(|message| {
        let to = sending(message).to;
        let before = counted.iter().filter(|it| are_counted_together(selection, **it, to)).count();
        counted.extend((before <= wanted).then_some(to));
        before == wanted
    });
    if position == Position::Last {
        matching.reverse();
    }
    matching
}

/// The selected messages in words, if there were none, or none to a node that is named.
pub(super) fn missing(
    stage: &Stage<'_>,
    selection: &Selection,
    receivers: &[NodeId],
) -> Option<String> {
    let name = |who: &Who| match who {
        Who::Node(node) => stage.cast.name(*node),
        Who::Leader => "the leader",
        Who::All => "any node",
    };
    let is_missing = |who: &&Who| match who {
        Who::Node(node) => !receivers.contains(node),
        Who::Leader | Who::All => receivers.is_empty(),
    };
    let to: Vec<&str> = selection.to.iter().filter(is_missing).map(name).collect();
    if to.is_empty() && !receivers.is_empty() {
        return None;
    }
    let mut text = selection.kinds.as_ref().map_or("message", |(name, _)| name).to_owned();
    if let Some(index) = selection.label {
        text = [&text, " with ", &stage.cast.labels[index]].concat();
    }
    if selection.is_copy {
        text.insert_str(0, "duplicate ");
    }
    if let Some(position @ Position::Nth(1..)) = selection.position {
        text = [&position.word(), " ", &text].concat();
    }
    let from = Vec::from_iter(selection.from.iter().map(name));
    for (word, names) in [(" from ", from), (" to ", to)] {
        if !names.is_empty() {
            text += &[word, &list(&names).replace(" and ", " or ")].concat();
        }
    }
    Some(text)
}
