//! Plays ballots in the real simulator, one after the other.

use super::disks::{Disks, Set, members};
use super::search::Proposal;
use crate::player::Player;
use crate::state::node_id;
use crate::texts::text;
use faultline_kernel::{NodeId, ShortText, Value};
use faultline_scenario::{Input, Scenario};
use serde_json::json;

/// A run under construction. Its methods return `None` if the nodes do not follow the plan.
pub(super) struct Rounds {
    player: Player,
}

impl Rounds {
    pub(super) fn new(start: &Scenario) -> Option<Self> {
        Some(Self { player: Player::new(start)? })
    }

    /// The ballot in a field of a node; 0 if it has none.
    pub(super) fn ballot(&self, node: NodeId, field: &str) -> u32 {
        match self.player.field(node, field) {
            Some(Value::Number(number)) => number as u32,
            _ => 0,
        }
    }

    /// Whether a field of a node has this value.
    pub(super) fn has(&self, node: NodeId, field: &str, value: &str) -> bool {
        self.player.field(node, field) == Some(Value::Label(ShortText::new(value)))
    }

    /// Phase 1: these acceptors promise the ballot. `wish` is what a client asks its proposer for,
    /// unless one has asked already.
    pub(super) fn prepare(
        &mut self,
        disks: &Disks,
        ballot: u32,
        wish: &str,
        by: Set,
    ) -> Option<()> {
        let (table, owner) = (&disks.table, disks.table.owner(ballot));
        let (node, name) = (node_id(owner), table.proposer_name(owner));
        let turn = table.proposers.len() as u32;
        if self.ballot(node, "tried") + turn < ballot {
            self.player.connect(&[node])?;
            while self.ballot(node, "tried") + turn < ballot {
                self.start_ballot(node, wish)?;
            }
            self.player.settle(|_, _, _| false)?;
            self.player.tell(text!("ask-paxos-step-skips", proposer = &*name), &[node]);
            let all: Vec<NodeId> = self.player.world().members().iter().map(|it| it.id).collect();
            self.player.connect(&all)?;
        }
        self.start_ballot(node, wish)?;
        let promisers = ids(disks, by);
        self.player.hop(|_, message, _| promisers.contains(&message.to))?;
        let step = text!(
            if by == 0 { "ask-paxos-step-unheard" } else { "ask-paxos-step-prepares" },
            proposer = name,
            ballot = table.label(ballot),
            acceptors = disks.names(by),
        );
        self.player.tell(step, &[node]);
        (self.ballot(node, "tried") == ballot).then_some(())
    }

    fn start_ballot(&mut self, node: NodeId, wish: &str) -> Option<()> {
        let before = self.ballot(node, "tried");
        match self.player.field(node, "wish")? {
            Value::Nothing => {
                self.player.act(Input::request(node, Some(json!({ "propose": wish }))))?;
            }
            _ => self.player.fire(node, "retry")?,
        }
        (self.ballot(node, "tried") > before).then_some(())
    }

    /// Both phases. The promises of `bystanders` outside the quorum are lost.
    pub(super) fn propose(
        &mut self,
        disks: &Disks,
        proposal: Proposal,
        wish: &str,
        bystanders: Set,
    ) -> Option<()> {
        let (owner, value) = (disks.table.owner(proposal.ballot), &*disks.values[proposal.value]);
        let (node, name) = (node_id(owner), disks.table.proposer_name(owner));
        let (quorum, voters) = (ids(disks, proposal.quorum), ids(disks, proposal.voters));
        let reported = quorum.iter().map(|it| self.ballot(*it, "accepted-ballot")).max()?;
        let has_wish = self.player.field(node, "wish")? != Value::Nothing;
        if reported == 0 && has_wish && !self.has(node, "wish", value) {
            self.player.restart(node)?;
            self.player.tell(text!("ask-paxos-step-restarts", proposer = &*name), &[node]);
        }
        self.prepare(disks, proposal.ballot, wish, proposal.quorum | bystanders)?;
        self.player.hop(|_, message, _| quorum.contains(&message.from))?;
        self.player.hop(|_, message, _| voters.contains(&message.to))?;
        let step = text!(
            if reported == 0 { "ask-paxos-step-proposes" } else { "ask-paxos-step-adopts" },
            proposer = name,
            quorum = disks.names(proposal.quorum),
            reported = disks.table.label(reported),
            value = value,
            acceptors = disks.names(proposal.voters),
        );
        self.player.tell(step, &[node]);
        self.has(node, "proposal", value).then_some(())
    }

    /// Ends a ballot without letting its proposer know how it went.
    pub(super) fn lose_replies(&mut self) -> Option<()> {
        self.player.settle(|_, _, _| false)
    }

    /// Ends a ballot in which this value was chosen.
    pub(super) fn learn(&mut self, proposer: NodeId, value: &str) -> Option<()> {
        self.player.settle(|_, _, _| true)?;
        self.player.tell(text!("ask-paxos-step-chosen", value = value), &[proposer]);
        self.has(proposer, "chosen", value).then_some(())
    }

    pub(super) fn finish(self, title: String) -> Option<Scenario> {
        Some(Scenario { title, ..self.player.finish()? })
    }
}

fn ids(disks: &Disks, set: Set) -> Vec<NodeId> {
    members(set).map(|acceptor| disks.table.acceptor_id(acceptor)).collect()
}

/// The sentences of a run.
pub(super) fn steps(run: &Scenario) -> Vec<String> {
    run.steps.iter().map(|step| step.text.clone()).collect()
}
