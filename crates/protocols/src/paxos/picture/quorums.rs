//! The quorums as areas around the acceptors.

use super::Moment;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::consensus::ballot_deeds::{Act, Choice, Deeds};
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Phrase, Region, Structure, Tint};

/// The most acceptors that stand in a zigzag.
const ZIGZAG_MAX: u32 = 7;

pub(super) fn chose(choice: &Choice) -> Region {
    let name = Phrase::new("chose").with("value", choice.value).with("ballot", choice.ballot);
    Region::new(name, choice.acceptors.clone(), Tint::Of(choice.value)).tight()
}

/// The acceptors that chose a value, and those that have promised the highest later ballot.
pub(super) fn regions(moment: &Moment<'_>, deeds: &Deeds, choices: &[Choice]) -> Vec<Region> {
    let mut regions: Vec<Region> = choices.iter().map(chose).collect();
    let promises = deeds.0.iter().filter(|deed| matches!(deed.act, Act::Promises(_)));
    let highest = promises.clone().map(|deed| deed.ballot).max().unwrap_or(Ballot::NONE);
    // Before any choice, the quorums of the last two ballots may be the ones that miss each other.
    let before = promises.clone().map(|deed| deed.ballot).filter(|it| *it < highest).max();
    let may_miss = moment.config.sabotage.quorums_may_miss;
    for ballot in before.filter(|_| may_miss).into_iter().chain([highest]) {
        let mut members: Vec<NodeId> = Vec::new();
        for deed in promises.clone().filter(|deed| deed.ballot == ballot) {
            members.extend((!members.contains(&deed.node)).then_some(deed.node));
        }
        // Quorums of two sizes are worth comparing within one ballot, too.
        let are_unequal = moment.config.phase1_quorum.enough != moment.config.phase2_quorum.enough;
        if are_unequal && !may_miss || choices.iter().all(|choice| choice.ballot < ballot) {
            let (counted, has_proposed) = deeds.counted(moment, ballot);
            let counted_some = !counted.is_empty();
            let members = if has_proposed && counted_some { counted } else { members };
            if members.len() >= moment.config.phase1_quorum.enough as usize {
                let name = Phrase::new("promisers").with("ballot", ballot);
                regions.push(Region::new(name, members, Tint::Good).tight());
            } else if let Some(choice) = choices.last().filter(|_| counted_some) {
                // While promises are missing: why so many are needed.
                let all = nodes(moment.config.roles.acceptors());
                let others: Vec<NodeId> = all.filter(|it| !choice.acceptors.contains(it)).collect();
                let name = Phrase::new("unaware").with("value", choice.value);
                let region =
                    Region::new(name.with("count", others.len() as u64), others, Tint::Warning);
                regions.extend((region.nodes.len() > 1).then(|| region.tight()));
            }
        }
    }
    regions
}

/// The acceptors stand in a zigzag below the others, so that an area around any two of three
/// avoids the third. Where two halves can each be a quorum, they stand apart.
pub(super) fn structure(moment: &Moment<'_>) -> Structure {
    let roles = moment.config.roles;
    if roles.shared || roles.acceptors > ZIGZAG_MAX {
        return Structure::Groups;
    }
    let is_split = moment.config.sabotage.quorums_may_miss;
    if is_split && (roles.proposers, roles.acceptors, roles.learners) == (2, 4, 1) {
        return Structure::Places([[0, 0], [2, 0], [0, 1], [1, 1], [2, 1], [3, 1], [1, 0]].into());
    }
    let others = roles.proposers + roles.learners;
    let width = (roles.acceptors - 1).max(1) * (others - 1).max(1);
    let place = |node: u32| match node.checked_sub(roles.proposers) {
        Some(rank) if rank < roles.acceptors => {
            [rank * width / (roles.acceptors - 1).max(1), 5 + 3 * (rank % 2)]
        }
        // The learners stand between the first proposer and the others.
        Some(rank) => [(rank - roles.acceptors + 1) * width / (others - 1).max(1), 0],
        None if node == 0 => [0, 0],
        None => [(node + roles.learners) * width / (others - 1).max(1), 0],
    };
    let places = moment.members.iter().map(|member| place(member.id.0));
    Structure::Places(places.map(|it| it.map(|it| u8::try_from(it).unwrap_or(u8::MAX))).collect())
}
