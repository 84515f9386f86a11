//! Checks that an action has done what its line says, where only the protocol can decide that.

use super::ballots::number_of;
use super::stage::{Stage, field};
use crate::base::wording::list;
use crate::reading::statement::Action;
use faultline_kernel::{BallotNumber, NodeId, NodeView, Value};
use faultline_sim::EventKind;

/// What an action should bring about, and what was so before it.
#[derive(Default)]
pub(super) struct Effect<'a> {
    first_event: u32,
    /// The nodes that time out or start a ballot.
    nodes: Vec<(NodeId, NodeView)>,
    /// The kinds of the timers that these nodes had.
    timers: Vec<(NodeId, u8)>,
    /// The ballot that the only node should start.
    ballot: Option<&'a str>,
    /// The error for that ballot, if the node still remembers its earlier ones.
    reuse: Option<String>,
}

impl<'a> Effect<'a> {
    /// Is called before the action is played.
    pub(super) fn of(action: Option<&'a Action>, stage: &mut Stage<'_>) -> Result<Self, String> {
        let Some(
            Action::Request { nodes, ballot: ballot @ Some(_), .. }
            | Action::TimeOut { nodes, ballot, .. },
        ) = action
        else {
            return Ok(Self::default());
        };
        let (nodes, ballot) = (stage.nodes(nodes)?, ballot.as_deref());
        let reuse = ballot.and_then(|ballot| stage.ballots.reuse(stage.cast, nodes[0], ballot));
        let timers = nodes.iter().flat_map(|node| timers_of(stage, *node)).collect();
        let nodes = nodes.into_iter().map(|node| (node, stage.world().node_view(node))).collect();
        Ok(Self { first_event: stage.run.log().len(), nodes, timers, ballot, reuse })
    }

    /// Returns a warning if a timeout has done nothing.
    ///
    /// # Errors
    /// If the ballot was not started.
    pub(super) fn check(self, stage: &Stage<'_>) -> Result<Option<String>, String> {
        if let Some(ballot) = self.ballot {
            return self.check_ballot(stage, ballot).map(|()| None);
        }
        // A node that has set another timer has gone on to its next step.
        let is_same = |(node, before): &(NodeId, NodeView)| {
            stage.world().node_view(*node) == *before
                && timers_of(stage, *node).all(|timer| self.timers.contains(&timer))
        };
        if self.nodes.is_empty() || self.has_sent(stage) || !self.nodes.iter().all(is_same) {
            return Ok(None);
        }
        let names =
            list(&Vec::from_iter(self.nodes.iter().map(|(node, _)| stage.cast.name(*node))));
        Ok(Some(format!(
            "this timeout has no visible effect at {names}; if a node goes by its clock, let the \
             time pass with a line such as “wait 500ms”"
        )))
    }

    fn has_sent(&self, stage: &Stage<'_>) -> bool {
        let mut events = stage.run.log().iter_from(self.first_event);
        events.any(|record| matches!(record.kind(), EventKind::Send | EventKind::Answer))
    }

    fn check_ballot(self, stage: &Stage<'_>, ballot: &str) -> Result<(), String> {
        let Some(ids) = &stage.cast.vocabulary.ballots else { return Ok(()) };
        let (node, before) = &self.nodes[0];
        let (name, view) = (stage.cast.name(*node), stage.world().node_view(*node));
        let last = field(&view, ids.started);
        let has_begun = number_of(last) == BallotNumber::parse(ballot) && self.has_sent(stage);
        if let Some(reuse) = self.reuse {
            return if has_begun { Ok(()) } else { Err(reuse) };
        }
        if stage.ballots.has_started(*node, ballot) {
            return Ok(());
        }
        if last != field(before, ids.started) {
            let own = stage.written(last);
            return Err(format!("with these settings {name} starts ballot {own}, not {ballot}"));
        }
        let reason = if view.fields.iter().all(|field| field.id != ids.started) {
            "it is no proposer".to_owned()
        } else if field(&view, ids.learned) != Value::Nothing {
            "it already knows what is chosen; let the messages that told it be lost".to_owned()
        } else {
            format!("it keeps its first value; write “{name} times out in ballot {ballot}”")
        };
        Err(format!("{name} starts no ballot here, because {reason}"))
    }
}

fn timers_of(stage: &Stage<'_>, node: NodeId) -> impl Iterator<Item = (NodeId, u8)> {
    stage.world().armed_timers(node).map(move |timer| (node, timer.kind))
}
