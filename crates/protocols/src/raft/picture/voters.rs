//! The lists of voters as areas, which overlap while the configuration changes (§6).

use super::super::quorum::{ServerSet, majority};
use super::super::{Configuration, Node, Role};
use super::{Moment, saying};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Phrase, Region, Tint};

/// More areas than these could not be told apart.
const REGIONS_MAX: usize = 3;
/// The colours of the lists, in the order in which they are found.
const TINTS: [Tint; REGIONS_MAX] = [Tint::Hue(1), Tint::Hue(3), Tint::Hue(2)];

/// The configuration of the latest leader, or else of the running server whose log is most up to
/// date, with the index of its entry.
pub(super) fn in_force(moment: &Moment<'_>) -> (u64, Configuration) {
    let rank = |it: &&Node| (it.leader_state().is_some(), it.log.last_term(), it.log.last_index());
    let node = moment.nodes().filter_map(|(_, node, _)| node).max_by_key(rank);
    let first = (0, Configuration::of_first(moment.config.group));
    node.and_then(|node| node.configurations.last().copied()).unwrap_or(first)
}

fn running<'a>(moment: &Moment<'a>) -> Vec<(NodeId, &'a Node)> {
    moment.nodes().filter_map(|(member, node, _)| Some((member.id, node?))).collect()
}

/// The lists by which the leader counts, or without one those of the servers that may stand.
pub(super) fn regions(moment: &Moment<'_>) -> Vec<Region> {
    let (running, (_, present)) = (running(moment), in_force(moment));
    let mut counting = running.clone();
    counting.retain(|it| it.1.leader_state().is_some());
    if counting.len() > 1 && counting.iter().any(|it| it.1.configuration() != present) {
        let region = |(leader, tint)| following(&running, leader, tint);
        return counting.into_iter().zip(TINTS).map(region).collect();
    } else if counting.is_empty() {
        counting.clone_from(&running);
        counting.retain(|(me, node)| {
            present.all_voters().intersection(node.configuration().all_voters()).contains(*me)
        });
    }
    let mut lists: Vec<(ServerSet, Phrase)> = Vec::new();
    for (me, node) in counting {
        let Configuration { voters, old, .. } = node.configuration();
        let name = if old.is_empty() { "list-of" } else { "new-list" };
        for (list, name) in [(old, "old-list"), (voters, name)] {
            if !list.is_empty() && lists.iter().all(|it| it.0 != list) {
                lists.push((list, saying(name, me)));
            }
        }
    }
    if let [(_, name)] = &mut lists[..] {
        *name = Phrase::new("voters");
    }
    let region = |((list, name), tint): ((ServerSet, Phrase), Tint)| {
        let words = match running.iter().find_map(|it| votes_in(it.1, list)) {
            Some(votes) => saying("votes-in-list", votes),
            None => saying("majority-of-list", majority(list.count())),
        };
        let words = words.with_phrase("list", name).with("whole", list.count());
        Region::new(words, list.iter().collect(), tint)
    };
    let mut regions: Vec<Region> = lists.into_iter().zip(TINTS).map(region).collect();
    let learners = present.learners.iter().collect();
    regions.push(Region::new(Phrase::new("learners"), learners, Tint::Plain));
    regions
}

/// How many votes a server has in a list, if it is a candidate that counts by that list.
fn votes_in(node: &Node, list: ServerSet) -> Option<u32> {
    let Role::Candidate(candidate) = &node.role else { return None };
    let Configuration { voters, old, .. } = node.configuration();
    let counts = !candidate.is_pre_vote && (list == voters || list == old);
    counts.then(|| candidate.granted.intersection(list).count())
}

/// The voters of a leader that are in its term. Those of leaders whose lists differ may be
/// majorities that do not overlap, as in Figure 10 of the paper.
fn following(running: &[(NodeId, &Node)], (me, leader): (NodeId, &Node), tint: Tint) -> Region {
    let voters = leader.configuration().all_voters();
    let in_term = running.iter().filter(|it| it.1.current_term == leader.current_term);
    let nodes: Vec<NodeId> = in_term.map(|it| it.0).filter(|it| voters.contains(*it)).collect();
    let name = saying("following", me).with("count", nodes.len() as u64);
    Region::new(name.with("whole", voters.count()), nodes, tint)
}
