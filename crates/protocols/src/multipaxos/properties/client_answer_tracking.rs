//! Which clients have been answered, derived from the log and the disk of each leader.
//!
//! A leader answers a client when it applies the client's command. Without `parallel_writes` the
//! answer waits until the leader's disk has the chosen slot.

use super::slot_histories::Slots;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::kv::kv_store::Command;
use alloc::vec::Vec;
use faultline_kernel::NodeId;

/// The commands for which clients wait or have been answered.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct AnsweredClients {
    /// For each server the commands that it has proposed for clients.
    calls: Vec<ClientProposals>,
    /// The last slot whose client has been answered, and the server that answered.
    last: (u64, Option<NodeId>),
}

/// The commands that a server has proposed for clients in one ballot.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct ClientProposals {
    ballot: Ballot,
    commands: Vec<(u64, Command)>,
    /// The last of these slots that it has applied.
    applied: u64,
}

/// How far a server is.
pub(super) struct ServerProgress {
    /// Its ballot, if it is the leader.
    pub(super) leads: Option<Ballot>,
    /// The last slot that it has applied.
    pub(super) applied: u64,
    /// The last slot for which answers are not held back until a write is durable.
    pub(super) answered: u64,
}

impl AnsweredClients {
    /// A leader has proposed a command for a client.
    pub(super) fn record_call(
        &mut self,
        leader: NodeId,
        ballot: Ballot,
        slot: u64,
        command: Command,
    ) {
        if self.calls.len() <= leader.index() {
            self.calls.resize_with(leader.index() + 1, ClientProposals::default);
        }
        let calls = &mut self.calls[leader.index()];
        if calls.ballot != ballot {
            calls.ballot = ballot;
            calls.commands.clear();
        }
        calls.commands.push((slot, command));
    }

    /// A server has made progress, and may have answered clients.
    pub(super) fn update(&mut self, server: NodeId, progress: ServerProgress, slots: &Slots) {
        let ServerProgress { leads, applied, answered } = progress;
        let Some(calls) = self.calls.get_mut(server.index()) else { return };
        if leads == Some(calls.ballot) {
            let is_own = |(slot, command): &(u64, Command)| {
                *slot <= applied && slots.chosen(*slot).is_none_or(|chosen| chosen == *command)
            };
            let own = calls.commands.iter().filter(|call| is_own(call)).map(|(slot, _)| *slot);
            calls.applied = own.max().unwrap_or(0).max(calls.applied);
            calls.commands.retain(|(slot, _)| *slot > applied);
        } else {
            calls.commands.clear();
        }
        // After a crash only what is on disk is applied again, and waiting clients get no answer.
        calls.applied = calls.applied.min(applied);
        let answered = calls.applied.min(answered);
        if answered > self.last.0 {
            self.last = (answered, Some(server));
        }
    }

    /// The last slot whose client has been answered, and the server that answered.
    pub(super) fn last(&self) -> (u64, Option<NodeId>) {
        self.last
    }
}
