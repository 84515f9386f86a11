//! How members are drawn. The ids used here have their texts in `en.ftl`.
//!
//! The cells under a member are its member list: filled for an alive member, hollow for a suspected
//! one; a faulty one is not shown. The badge is the member's own incarnation.

use crate::swim::node_state::{Disk, Node};
use crate::swim::opinion::{Opinion, State};
use crate::swim::protocol_info::role;
use alloc::vec::Vec;
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::{
    CellState, Field, NodeId, NodeSpec, NodeView, NumberBadge, ShortText, StatusWord, StripCell,
    Value, VoteCount,
};

/// Up to this size the whole member list is drawn; in larger groups only the suspected members.
const LIST_MAX: usize = 10;
/// The limits on cells under a member and on marks beside it.
const CELLS_MAX: usize = 16;
const MARKS_MAX: usize = 4;
/// Up to this size the inspector has a line for every opinion.
pub(crate) const FIELDS_MAX: usize = 50;

/// A process; `node` is `None` while it is down.
pub(crate) fn node_view(node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
    let last_generation = Field::disk("life-on-disk", u32::from(disk.generation));
    let Some(node) = node else {
        return NodeView { fields: [last_generation].into(), ..NodeView::default() };
    };
    let me = member.id;
    let is_member = node.is_member(me);
    let incarnation = node.opinion(me).incarnation();
    let mut fields = fields(node, me);
    fields.push(last_generation);
    NodeView {
        role: role(node, me),
        badge: is_member.then_some(NumberBadge { number: incarnation.into() }),
        vote_count: vote_count(node),
        strip: strip(node, me),
        strip_before: 0,
        marks: marks(node),
        fields,
        ..NodeView::default()
    }
}

fn role(node: &Node, me: NodeId) -> u8 {
    match () {
        () if !node.is_member(me) => role::OUTSIDE,
        () if node.is_alone() => role::ALONE,
        () if !node.suspicions.is_empty() => role::SUSPICIOUS,
        () => role::MEMBER,
    }
}

/// The members that were sent a ping-req; a nack counts as a no.
fn vote_count(node: &Node) -> Option<VoteCount> {
    let probe = node.probe.as_ref()?;
    let of = u32::try_from(probe.asked.as_ref()?.len()).unwrap_or(u32::MAX);
    Some(VoteCount { yes: Vec::new(), no: probe.nacked.clone(), of, enough: 1 })
}

fn strip(node: &Node, me: NodeId) -> Vec<StripCell> {
    let whole = node.opinions().len() <= LIST_MAX;
    let is_shown = |(about, opinion): &(NodeId, &Opinion)| match opinion.state() {
        State::Alive => whole && (*about == me || node.is_member(me)),
        State::Suspect => true,
        State::Unknown | State::Faulty | State::Left => false,
    };
    let cell = |(about, opinion): (NodeId, &Opinion)| StripCell {
        hue: u64::from(about.0) + 1,
        text: ShortText::format(format_args!("{about}")),
        state: match opinion.state() == State::Suspect {
            true => CellState::Tentative,
            false => CellState::Settled,
        },
    };
    let all = (0..).map(NodeId).zip(node.opinions().iter());
    all.filter(is_shown).map(cell).take(CELLS_MAX).collect()
}

fn marks(node: &Node) -> Vec<StatusWord> {
    let mark = |id, about| StatusWord { id, about: Some(about) };
    let suspected = node.members_with(State::Suspect).map(|about| mark("suspects", about));
    let faulty = node.members_with(State::Faulty).map(|about| mark("thinks-dead", about));
    suspected.chain(faulty).take(MARKS_MAX).collect()
}

fn fields(node: &Node, me: NodeId) -> Vec<Field> {
    let count = |state| u32::try_from(node.members_with(state).count()).unwrap_or(u32::MAX);
    let own = node.opinion(me);
    let mut fields = alloc::vec![
        Field::memory("life", own.generation),
        Field::memory("incarnation", own.is_member().then(|| own.incarnation())),
        Field::memory("alive", count(State::Alive)),
        Field::memory("suspected", count(State::Suspect)),
        Field::memory("dead", count(State::Faulty)),
        Field::memory("probes", node.probe.as_ref().map(|probe| probe.target)),
        Field::memory("rumours", u32::try_from(node.updates.len()).unwrap_or(u32::MAX)),
        Field::memory("patience", node.health_multiplier + 1),
        Field::memory("periods", node.periods),
    ];
    if node.opinions().len() <= FIELDS_MAX {
        let others =
            (0..).map(NodeId).zip(node.opinions().iter()).filter(|(about, _)| *about != me);
        for (about, opinion) in others {
            fields.push(Field::memory("opinion", word(*opinion)).about(about));
            fields.push(Field::memory("incarnation-of", incarnation(*opinion)).about(about));
        }
    }
    fields
}

pub(crate) fn word(opinion: Opinion) -> Value {
    Value::Word(match opinion.state() {
        State::Unknown => "unknown",
        State::Alive => "alive",
        State::Suspect => "suspect",
        State::Faulty => "dead",
        State::Left => "left",
    })
}

pub(crate) fn incarnation(opinion: Opinion) -> Option<u32> {
    opinion.is_member().then(|| opinion.incarnation())
}

/// The opinions about the other members, which the panel of a large group leaves out.
pub(crate) fn whole_field(node: &Node, me: NodeId, id: &str) -> Option<Vec<WholeValue>> {
    let value: fn(Opinion) -> Value = match id {
        "opinion" => word,
        "incarnation-of" => |opinion| incarnation(opinion).into(),
        _ => return None,
    };
    let others = (0..).map(NodeId).zip(node.opinions().iter()).filter(|(about, _)| *about != me);
    Some(others.map(|(about, opinion)| WholeValue::new([value(*opinion)]).about(about)).collect())
}

#[cfg(test)]
mod tests;
