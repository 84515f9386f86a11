//! Reads return the latest value, whether they go through the log or not.

use super::held_back::Output;
use super::{CheckerState, NodeCheck};
use crate::raft::{Command, Entry, Key, Node};
use crate::shared::kv::fresh_reads::{Answer, Application, Effect, WriteNumber};
use alloc::collections::VecDeque;

/// The clients that wait at a leader, in the order in which they came.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Clients {
    /// Those that wait for an entry, with its index. A read has the oldest write whose value it may
    /// return, and a write has the last one that cannot be its own.
    of_entries: VecDeque<(u64, WriteNumber)>,
    /// The other reads, each with the oldest write whose value it may return.
    of_reads: VecDeque<(Key, WriteNumber)>,
}

impl NodeCheck<'_> {
    /// Notes the requests for which a leader has appended entries.
    pub(super) fn note_requests(&self, node: &Node, checker_state: &mut CheckerState) {
        let (before, after) = (self.before, self.after);
        let clients = &mut checker_state.servers[self.server.index()].clients;
        // A leader that commits its own removal still answers its clients.
        if !before.leads || !after.leads && before.term != after.term {
            return *clients = Clients::default();
        }
        for index in before.log_end.index + 1..=after.log_end.index {
            let Some(Entry { command, command_id, .. }) = node.log.entry(index) else { continue };
            let write = match command {
                Command::Get { key } => checker_state.writes.oldest_allowed(key.into()),
                Command::NoOp | Command::Register { .. } | Command::Configure(_) => continue,
                // An earlier request with the same number in its session is the same write.
                Command::Put { .. } | Command::CompareAndSet { .. } | Command::Append { .. } => {
                    command_id.map_or(checker_state.writes.last_write(), |_| 0)
                }
            };
            clients.of_entries.push_back((index, write));
        }
    }

    /// The server has applied an entry, and answers the client that waits for it, if any.
    pub(super) fn answer_client(
        &self,
        index: u64,
        entry: Entry,
        effect: Effect,
        checker_state: &mut CheckerState,
    ) {
        // A client may repeat a command of its session in another term.
        let command = Entry { term: entry.command_id.map_or(entry.term, |_| 0), ..entry };
        let (server, logs_differ) = (self.server, checker_state.branches.exist());
        let application = Application { server, index, command, effect, logs_differ };
        let (record, writes) =
            (&mut checker_state.servers[server.index()], &mut checker_state.writes);
        // A leader answers in order. Its clients may be stuck behind an index that it applied
        // before a broken rule shortened its log.
        let leader = self.cluster.node(server).and_then(Node::leader_state);
        let is_stuck =
            leader.and_then(|it| it.waiting_clients.front()).is_some_and(|it| it.0 < index);
        let call = record.clients.of_entries.pop_front_if(|it| it.0 == index);
        let Some((_, write)) = call.filter(|_| !is_stuck) else {
            return writes.apply(application);
        };
        let answer = if let Effect::Read(key, value) = effect {
            (!writes.is_fresh(write, key, value)).then_some(Answer::Misses(write))
        } else {
            writes.apply_for_client(application, write).map(Answer::Confirms)
        };
        if let Some(answer) = answer {
            // An entry that the same handler appends comes after the answer.
            self.hold_back(Output::Answer(answer), self.before.log_end, checker_state);
        }
    }

    /// Checks the reads that a leader has answered without an entry, and notes those that wait.
    pub(super) fn check_reads(&self, node: &Node, checker_state: &mut CheckerState) {
        let server = self.server.index();
        let Some(reads) = node.leader_state().map(|leader| &leader.reads) else {
            return checker_state.servers[server].clients = Clients::default();
        };
        let count = self.after.reads_served.saturating_sub(self.before.reads_served);
        for later in (0..usize::try_from(count).unwrap_or(0)).rev() {
            let waited = checker_state.servers[server].clients.of_reads.pop_front();
            // The leader remembers only the latest reads. All of one handler see the same data.
            let served = reads.served.iter().nth_back(later).map(|read| (read.key, read.value));
            let served = served.or(waited.map(|(key, _)| (key, node.machine.value(key))));
            let Some((key, value)) = served else { continue };
            let oldest = waited.map_or(checker_state.writes.oldest_allowed(key.into()), |it| it.1);
            if !checker_state.writes.is_fresh(oldest, key.into(), value) {
                let answer = Output::Answer(Answer::Misses(oldest));
                self.hold_back(answer, self.after.log_end, checker_state);
            }
        }
        let waiting = &mut checker_state.servers[server].clients.of_reads;
        for read in reads.waiting.iter().skip(waiting.len()) {
            waiting.push_back((read.key, checker_state.writes.oldest_allowed(read.key.into())));
        }
    }
}
