//! What the cards of the Paxos protocols share: names, values and ballots.

use crate::shared::consensus::ballot::{Ballot, Decree, Vote};
use crate::shared::consensus::quorum::Quorum;
use alloc::vec;
use faultline_kernel::illustration::{Card, Content, Phrase, SideCount, Tint};
use faultline_kernel::{NodeId, NodeSpec, ShortText};

/// The name of a member, which may use its `$number` or its `$letter`.
pub(crate) fn name(id: &'static str, member: &NodeSpec) -> Phrase {
    let letter = char::from_u32(u32::from('A') + member.rank).unwrap_or('?');
    let letter = ShortText::format(format_args!("{letter}"));
    Phrase::new(id).with("number", member.rank + 1).with("letter", letter)
}

/// How many acceptors a side of a partition needs: enough for both phases, unless one of its nodes
/// is past the first.
pub(crate) fn side_count(
    acceptors: &[NodeId],
    [phase_1, phase_2]: [Quorum; 2],
    in_phase_2: impl Iterator<Item = NodeId>,
) -> SideCount {
    let needing = |count: u32| vec![(acceptors.to_vec(), count as usize)];
    let both = phase_1.enough.max(phase_2.enough);
    let ahead = in_phase_2.map(|node| (node, needing(phase_2.enough)));
    let others = acceptors.iter().map(|node| (*node, needing(both)));
    SideCount::QuorumsByNode(ahead.chain(others).collect())
}

/// A value in its colour.
pub(crate) fn value(decree: Option<Decree>) -> Content {
    decree.map_or(Content::Nothing, |it| Content::Words(Phrase::of(it), Tint::Of(it.into())))
}

pub(crate) fn ballot_phrase(ballot: Ballot) -> Phrase {
    Phrase::new("ballot").with("ballot", ballot)
}

/// Fills the heading of a card with the value that its node has accepted or knows to be chosen.
pub(crate) fn fill(card: &mut Card, vote: Option<Vote>) {
    if let Some(vote) = vote {
        card.tint = Some(Tint::Of(vote.value.into()));
        card.is_filled = true;
    }
}
