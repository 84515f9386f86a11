//! The ballots of a protocol with a single decree: who has used which, and what they have chosen.
//! Nodes keep only their last ballot and vote, so both are noted after every step.

use super::stage::field;
use crate::reading::cast::Cast;
use faultline_kernel::{BallotNumber, NodeId, Value};
use faultline_sim::World;

#[derive(Default)]
pub(super) struct Ballots {
    /// The ballots that were started, each with its proposer.
    started: Vec<(NodeId, BallotNumber)>,
    /// Every vote so far: its acceptor, its ballot and its value.
    votes: Vec<(NodeId, Value, Value)>,
    /// The highest ballot in the starting states.
    highest_at_start: u64,
    /// The last ballot that was handed out to stay above those.
    handed_out: u64,
    /// The first number that the script has given.
    first_given: Option<BallotNumber>,
}

pub(super) fn number_of(value: Value) -> Option<BallotNumber> {
    if let Value::Label(text) = value {
        return BallotNumber::parse(text.as_str());
    }
    if let Value::Number(number) = value { Some(BallotNumber::from_order(number)) } else { None }
}

impl Ballots {
    pub(super) fn above(highest_at_start: u64) -> Self {
        Self { highest_at_start, ..Self::default() }
    }

    /// Notes what the node of the last step has done.
    pub(super) fn observe(&mut self, cast: &Cast<'_>, world: &World) {
        let Some((ids, node)) = cast.vocabulary.ballots.as_ref().zip(world.touched()) else {
            return;
        };
        let view = world.node_view(node);
        let started = number_of(field(&view, ids.started)).map(|ballot| (node, ballot));
        if let Some(started) = started.filter(|started| !self.started.contains(started)) {
            self.started.push(started);
        }
        let vote = (node, field(&view, ids.accepted_ballot), field(&view, ids.accepted_value));
        if vote.2 != Value::Nothing && !self.votes.contains(&vote) {
            self.votes.push(vote);
        }
    }

    pub(super) fn count(&self) -> usize {
        self.started.len() + self.votes.len()
    }

    /// Whether a node has started the ballot that is written like this.
    pub(super) fn has_started(&self, node: NodeId, written: &str) -> bool {
        BallotNumber::parse(written).is_some_and(|ballot| self.started.contains(&(node, ballot)))
    }

    /// Checks a number that the script gives to the next ballot of a node.
    pub(super) fn give(
        &mut self,
        cast: &Cast<'_>,
        node: NodeId,
        written: &str,
    ) -> Result<(), String> {
        let ballot = BallotNumber::parse(written).ok_or(BallotNumber::FORMS)?;
        let has_point = self.first_given.get_or_insert(ballot).is_dotted();
        if has_point != ballot.is_dotted() || (has_point && self.highest_at_start > 0) {
            return Err("write either all ballots with a point, or none".to_owned());
        }
        let sharing = cast.vocabulary.shared_ballots;
        if self.has_started(node, written) || sharing.is_some_and(|knob| cast.value_of(knob) > 0) {
            return Ok(());
        }
        if let Some((owner, _)) = self.started.iter().find(|(_, used)| *used == ballot) {
            return Err(format!("{} has already used ballot {written}", cast.name(*owner)));
        }
        if self.votes.iter().any(|vote| number_of(vote.1) == Some(ballot)) {
            return Err(format!("an acceptor has already accepted a value in ballot {written}"));
        }
        Ok(())
    }

    /// Why a node does not start this ballot, unless it has forgotten its earlier ones.
    pub(super) fn reuse(&self, cast: &Cast<'_>, node: NodeId, written: &str) -> Option<String> {
        let (name, ballot) = (cast.name(node), BallotNumber::parse(written)?);
        if self.has_started(node, written) {
            return Some(format!("{name} has already used ballot {written}"));
        }
        let has_higher = self.started.iter().any(|(owner, used)| *owner == node && *used > ballot);
        has_higher.then(|| format!("{name} has already used a higher ballot than {written}"))
    }

    /// The first ballot of a node, if the starting states have ballots: it must be none of those.
    pub(super) fn first_of(&mut self, node: NodeId) -> Option<String> {
        let is_new = self.highest_at_start > 0 && self.started.iter().all(|it| it.0 != node);
        let highest = self.started.iter().map(|(_, ballot)| ballot.order()).max().unwrap_or(0);
        is_new.then(|| {
            self.handed_out = highest.max(self.highest_at_start).max(self.handed_out) + 1;
            self.handed_out.to_string()
        })
    }

    /// For each value that was ever accepted, the most acceptors that it had in one ballot.
    pub(super) fn support(&self) -> Vec<(Value, Vec<NodeId>)> {
        let mut support: Vec<(Value, Vec<NodeId>)> = Vec::new();
        for (_, ballot, value) in &self.votes {
            let same = self.votes.iter().filter(|vote| (&vote.1, &vote.2) == (ballot, value));
            let acceptors: Vec<NodeId> = same.map(|vote| vote.0).collect();
            match support.iter_mut().find(|(known, _)| known == value) {
                Some((_, most)) if most.len() < acceptors.len() => *most = acceptors,
                Some(_) => {}
                None => support.push((*value, acceptors)),
            }
        }
        support
    }
}

/// How many votes in one ballot choose a value.
pub(super) fn quorum(cast: &Cast<'_>, world: &World) -> usize {
    let Some(ids) = &cast.vocabulary.ballots else { return usize::MAX };
    let accepts =
        |node: &NodeId| world.node_view(*node).fields.iter().any(|it| it.id == ids.accepted_value);
    match usize::try_from(cast.value_of(ids.quorum)) {
        Ok(0) | Err(_) => cast.nodes().filter(accepts).count() / 2 + 1,
        Ok(given) => given,
    }
}
