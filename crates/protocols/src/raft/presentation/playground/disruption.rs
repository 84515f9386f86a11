//! Sentences about a server that disrupts a healthy leader (diss. §9.6).

use super::leadership::{Reach, STARTS};
use super::{Now, Server, servers};
use crate::raft::protocol_info::{note, role};
use crate::shared::presentation::sentences::{has_healed, those};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Noted;
use faultline_kernel::playground::{Claim, Fault, Sentence};

/// One sentence covers all the elections that follow from a fault, so it stays until the next one.
pub(super) fn sentence(now: &Now<'_>, leaders: &[Server<'_>]) -> Option<Sentence> {
    let &(since, Fault::Cut | Fault::Heal) = now.around.faults.last()? else { return None };
    let won = now.notes(&[note::BECOMES_LEADER]).into_iter().rfind(|won| won.time <= since)?;
    let old = (won.node, now.memory(won.node)?);
    let reach = Some(Reach::of(now, old)).filter(Reach::is_majority)?;
    let sentence = over_cut_link(now, won).or_else(|| on_return(now, won, &reach))?;
    let (newest, node) = servers(now).into_iter().max_by_key(|(_, node)| node.current_term)?;
    let leader = leaders.first().filter(|it| it.1.current_term == node.current_term).map(|it| it.0);
    let last_term = now.last_note(&[note::BECOMES_LEADER])?.number("term");
    if leader.is_none() && last_term == Some(node.current_term.into()) {
        return None;
    }
    let sentence = sentence.with("old", won.node).with("term", node.current_term);
    let sentence = sentence.with("leader", leader).claim(Claim::Running(won.node));
    let sentence = sentence.claim_each(leader.as_slice(), &|id| Claim::Role(id, role::LEADER));
    Some(sentence.claim(Claim::Badge(newest, node.current_term.into())))
}

/// A follower has timed out behind a cut link, and its term has reached the leader all the same.
fn over_cut_link(now: &Now<'_>, won: Noted) -> Option<Sentence> {
    let around = now.around;
    let start = now.notes(STARTS).into_iter().find(|it| it.number("term") > won.number("term"))?;
    let is_between =
        |id: &NodeId| !around.is_cut(start.node, *id) && around.connected(*id, won.node);
    let mut step_downs = now.notes(&[note::STEPS_DOWN]).into_iter();
    let disrupts = start.kind == note::STARTS_ELECTION
        && step_downs.any(|end| end.node == won.node && end.time >= start.time)
        && start.time >= around.last_fault_at()
        && !now.config.checks_quorum()
        && around.is_cut(won.node, start.node)
        && now.node_ids().iter().any(is_between);
    let sentence = Sentence::trouble("disrupts").about(start.node).claim(Claim::Noted(start));
    disrupts.then(|| sentence.claim(Claim::Cut(won.node, start.node)))
}

/// A minority has held elections during a partition, and the leader has learned of its term.
fn on_return(now: &Now<'_>, won: Noted, reach: &Reach) -> Option<Sentence> {
    let healed = has_healed(now.around).then(|| now.around.last_fault_at())?;
    let mut step_downs = now.notes(&[note::STEPS_DOWN]).into_iter();
    let end = step_downs.find(|it| it.node == won.node && it.time > won.time)?;
    let mut votes = now.notes(&[STARTS, &[note::GRANTS_VOTE]].concat());
    votes.retain(|it| it.time < healed && it.number("term") > won.number("term"));
    votes.iter().find(|it| it.kind == note::STARTS_ANOTHER_ELECTION)?;
    // The server to blame is one whose election had the term that the leader has learned of.
    let starts = now.notes(STARTS);
    let was_away = |id| votes.iter().any(|vote| vote.node == id && vote.kind != note::GRANTS_VOTE);
    let mut causes = starts.iter().filter(|it| it.value("term") == end.value("term"));
    let cause = *causes.rfind(|start| was_away(start.node))?;
    let loyal = those(&reach.voters, &|id| votes.iter().all(|vote| vote.node != id));
    let sentence = Sentence::trouble("disrupts-on-return").about(cause.node);
    (end.time >= healed && loyal.len() >= reach.needed as usize)
        .then(|| sentence.claim(Claim::Noted(end)).claim(Claim::Noted(cause)))
}
