//! The properties of the commands that a server applies.

use super::{CheckerState, NodeCheck, ObservedNode, ReferenceStateMachine, property};
use crate::multipaxos::log::Vote;
use crate::multipaxos::node_state::Node;
use crate::shared::kv::fresh_reads::Application;
use crate::shared::kv::kv_store::KvStore;
use alloc::rc::Rc;

impl NodeCheck<'_> {
    /// The variables are what the server's own log makes of them if each request takes effect once
    /// (R3), whatever other servers have applied.
    pub(super) fn check_applied(
        &mut self,
        before: &ObservedNode,
        after: &ObservedNode,
        state: &mut CheckerState,
    ) {
        let Some(node) = self.cluster.node(self.node) else { return };
        let mut applied = before.applied;
        if before.promised.is_none() {
            self.restart(node, state);
            applied = after.applied;
        } else if after.applied == applied {
            return;
        }
        if let Some((upto, store)) = node.log.installed().filter(|(upto, _)| *upto > applied) {
            self.install(upto, store, state);
            applied = upto;
        }
        for slot in applied + 1..=after.applied {
            if let Some(vote) = node.log.applied(slot) {
                self.check_learned(slot, vote, state);
                self.apply(slot, vote, state);
            }
        }
        if !state.models[self.node.index()].agrees(&node.store) {
            self.report(property::APPLIED_ONCE, after.applied, None);
        }
    }

    /// A server starts from its disk. Its commands were checked when it first applied them.
    fn restart(&mut self, node: &Node, state: &mut CheckerState) {
        self.install(node.log.collected(), &self.cluster.disk(self.node).store, state);
        let model = Rc::make_mut(&mut state.models[self.node.index()]);
        for vote in &*node.log.votes(node.log.collected() + 1, usize::MAX) {
            model.apply(vote.command, self.cluster.config.sabotage.apply_twice);
        }
    }

    /// A snapshot has the variables that the slots up to `upto` have produced.
    fn install(&mut self, upto: u64, store: &KvStore, state: &mut CheckerState) {
        let model = ReferenceStateMachine::after(store);
        let index = upto.checked_sub(1).and_then(|index| usize::try_from(index).ok());
        let expected = index.and_then(|index| state.checksums.get(index));
        if !state.logs_differ && expected.is_some_and(|expected| *expected != model.checksum()) {
            self.report(property::APPLIED_ONCE, upto, None);
        }
        state.models[self.node.index()] = Rc::new(model);
    }

    /// A command that a server takes to be chosen is chosen, and all servers take the same one.
    fn check_learned(&mut self, slot: u64, vote: Vote, state: &mut CheckerState) {
        let history = state.slots.at(slot);
        if !history.is_chosen(vote.command) {
            self.report(property::LEARNED_IS_CHOSEN, slot, None);
        }
        let (first, other) = *history.learned.get_or_insert((vote.command, self.node));
        if first != vote.command {
            state.logs_differ = true;
            self.report(property::PREFIXES_AGREE, slot, Some(other).filter(|it| *it != self.node));
        }
    }

    fn apply(&mut self, slot: u64, vote: Vote, state: &mut CheckerState) {
        let model = Rc::make_mut(&mut state.models[self.node.index()]);
        let effect = model.apply(vote.command, self.cluster.config.sabotage.apply_twice);
        if slot == state.checksums.len() as u64 + 1 {
            state.checksums.push(model.checksum());
        }
        let (server, command, logs_differ) = (self.node, vote.command, state.logs_differ);
        let application = Application { server, index: slot, command, effect, logs_differ };
        self.answer_client(application, vote, state);
    }
}
