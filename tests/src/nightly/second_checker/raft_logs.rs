//! Reconstructs from a history of Raft what each server has applied, and what each snapshot holds.

use super::history::{Event, Moment, previous};
use super::variables::{Execution, Variables};
use faultline_kernel::{NodeId, ProtocolRequest};
use faultline_protocols::raft::{
    Command, DiskWrite, Entry, Key, Log, Message, Node, Raft, Request, Snapshot,
};
use std::collections::BTreeMap;
use std::rc::Rc;

/// What a server has applied at each index from 1 on; `None` if its log had nothing there.
type Applied = Vec<Option<Entry>>;

/// A server has applied an entry, and so takes it to be committed.
pub(super) struct Commit {
    pub(super) index: u64,
    pub(super) entry: Entry,
    /// The server's term at that time.
    pub(super) term: u32,
}

/// What the servers have applied.
#[derive(Default)]
pub(super) struct Replay {
    pub(super) commits: Vec<(usize, Commit)>,
    pub(super) executions: Vec<Execution>,
    /// The first moment at which a server's data were not what its entries produce.
    pub(super) wrong_data: Option<usize>,
    /// Each snapshot that a server had, with the entries that it was made from.
    snapshots: Vec<(NodeId, Rc<Snapshot>, Applied)>,
}

impl Replay {
    pub(super) fn of(history: &[Moment<Raft>]) -> Self {
        let mut replay = Self::default();
        let mut servers: BTreeMap<NodeId, Applied> = BTreeMap::new();
        for (at, moment) in history.iter().enumerate() {
            let Some(memory) = &moment.memory else { continue };
            let applied = servers.entry(moment.node).or_default();
            let before = previous(history, at).and_then(|moment| moment.memory.as_ref());
            if before.is_none() {
                let snapshot = moment.disk.snapshot.as_ref();
                *applied = snapshot.map_or(Vec::new(), |it| replay.source(moment.node, it).clone());
            }
            replay.follow_snapshots(moment, applied);
            let state = |node: &Node| (node.last_applied, Rc::clone(&node.machine));
            if before.map(state) != Some(state(memory)) {
                replay.apply(at, moment.node, memory, applied);
            }
        }
        replay
    }

    /// A server takes a snapshot of what it has applied, or installs that of another.
    fn follow_snapshots(&mut self, moment: &Moment<Raft>, applied: &mut Applied) {
        for event in &moment.events {
            let Event::Writing(DiskWrite::Snapshot(snapshot)) = event else { continue };
            if let Event::Received(from, Message::InstallSnapshot { .. }) = &moment.events[0] {
                *applied = self.source(*from, snapshot).clone();
            }
            assert_eq!(applied.len() as u64, snapshot.index, "every applied index is known");
            self.snapshots.push((moment.node, Rc::clone(snapshot), applied.clone()));
        }
    }

    fn source(&self, server: NodeId, snapshot: &Snapshot) -> &Applied {
        let mut of_server = self.snapshots.iter().filter(|(owner, ..)| *owner == server);
        let found = of_server.rfind(|(_, known, _)| {
            known.last() == snapshot.last() && known.machine == snapshot.machine
        });
        &found.expect("a snapshot is as its server took it").2
    }

    /// Adds the entries that a server has newly applied, and computes its data from the start.
    fn apply(&mut self, at: usize, node: NodeId, memory: &Node, applied: &mut Applied) {
        let known = applied.len() as u64;
        applied.extend((known + 1..=memory.last_applied).map(|index| memory.log.entry(index)));
        let (mut variables, mut sessions) = (Variables::default(), Vec::new());
        for (index, entry) in (1..).zip(applied.iter()) {
            let Some(entry @ Entry { command, command_id, .. }) = *entry else { continue };
            if let Command::Register { client } = command {
                sessions.push(client);
            }
            let has_session = command_id.is_none_or(|id| sessions.contains(&id.client));
            let operation = Request::Execute { command, command_id }.operation();
            let written = operation.filter(|_| has_session).and_then(|it| variables.apply(it));
            if index <= known {
                continue;
            }
            self.commits.push((at, Commit { index, entry, term: memory.current_term }));
            if let Some((operation, value)) = operation.zip(written) {
                self.executions.push(Execution { at, node, operation, value });
            }
        }
        let found = |key| memory.machine.value(Key::try_from(key).ok()?);
        if !variables.equal(found) || variables.write_count() != memory.machine.changes {
            self.wrong_data.get_or_insert(at);
        }
    }

    /// Whether a committed entry is in this log, or in the snapshot before it.
    pub(super) fn has(&self, log: &Log, snapshot: Option<&Rc<Snapshot>>, commit: &Commit) -> bool {
        let found = match snapshot.filter(|snapshot| commit.index <= snapshot.index) {
            Some(snapshot) => {
                let position = usize::try_from(commit.index - 1).expect("runs are short");
                let known = self.snapshots.iter().find(|(_, known, _)| Rc::ptr_eq(known, snapshot));
                known.expect("the server has saved its snapshot").2[position]
            }
            None => log.entry(commit.index),
        };
        found == Some(commit.entry)
    }
}
