//! What a server keeps: the updates in their order, and the variables after some of them.

use crate::shared::kv::kv_store::{Command, Key, KvStore, Operation, Outcome};
use crate::shared::replication::replica_group::{ClientAnswer, Disk, ReplicaGroup, ServerStatus};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cmp::Ordering;
use faultline_kernel::inspection::Turn;
use faultline_kernel::{CellState, CowVec, Cx, NodeId, Note, RequestId, ShortText, StripCell};

/// How many clients of a server may wait, for updates and for reads.
pub(crate) const WAITING_MAX: u64 = 64;

/// How many updates a server keeps that have overtaken earlier ones.
const EARLY_MAX: usize = 2 * WAITING_MAX as usize;

/// How many updates are drawn beside a server.
const CELLS_MAX: u64 = 6;

/// What a client has changed, or wants to change.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Update {
    /// The command.
    pub command: Command,
    /// The request of the client that waits for it.
    pub client: RequestId,
}

/// The updates of a server, in order. The first one has number 1.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct UpdateLog {
    updates: CowVec<Update>,
    /// For each variable, from a to z, the last update that is about it; 0 if there is none.
    last_changes: Rc<[u64; 26]>,
}

/// The memory of a server that keeps a copy of the data.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    /// What is on its disk as well, or on the way there.
    pub durable: Disk,
    /// What it tells the view service of itself.
    pub status: ServerStatus,
    /// How many updates it has carried out.
    pub applied: u64,
    /// The variables after these updates.
    pub store: KvStore,
    /// Updates that have overtaken earlier ones.
    pub early: BTreeMap<u64, Update>,
    /// The reads whose clients wait for this server.
    pub reads: BTreeMap<RequestId, PendingRead>,
    /// What it has told clients. The protocol does not use this.
    pub told: ToldClients,
}

/// A read that the server may not answer yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct PendingRead {
    /// The variable.
    pub key: Key,
    /// The servers that have agreed to the answer.
    pub agreed: BTreeSet<NodeId>,
}

/// What a server has sent. If it is not confirmed at the next ping, it is sent again.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SentBefore {
    /// The last update.
    pub update: u64,
    /// The last read about which it has asked another server.
    pub read: Option<RequestId>,
}

/// What a server has told clients.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ToldClients {
    /// The last update that it has confirmed to a client.
    pub update: u64,
    /// The last read that it has answered.
    pub read: Option<AnsweredRead>,
}

/// A read that was answered.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct AnsweredRead {
    /// The request.
    pub client: RequestId,
    /// The variable.
    pub key: Key,
    /// The number of the update that has set the value; 0 if the variable was never set.
    pub version: u64,
}

impl UpdateLog {
    /// How many updates there are.
    #[must_use]
    pub fn len(&self) -> u64 {
        self.updates.len() as u64
    }

    /// Whether there are none.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.updates.is_empty()
    }

    /// The update with this number.
    #[must_use]
    pub fn get(&self, number: u64) -> Option<Update> {
        self.updates.get(usize::try_from(number.checked_sub(1)?).ok()?).copied()
    }

    /// The updates after this number, each with its own.
    pub(crate) fn after(&self, number: u64) -> impl Iterator<Item = (u64, Update)> + '_ {
        let start = usize::try_from(number).unwrap_or(usize::MAX).min(self.updates.len());
        (number + 1..).zip(self.updates.iter_from(start).copied())
    }

    /// The last of the first `upto` updates that is about this variable; 0 if there is none.
    pub(crate) fn last_change(&self, key: Key, upto: u64) -> u64 {
        let mut numbers = (1..=upto.min(self.last_changes[place(key)])).rev();
        numbers
            .find(|number| self.get(*number).is_some_and(|update| update.key() == Some(key)))
            .unwrap_or(0)
    }

    fn push(&mut self, update: Update) {
        self.updates.push(update);
        if let Some(key) = update.key() {
            let number = self.len();
            Rc::make_mut(&mut self.last_changes)[place(key)] = number;
        }
    }
}

/// The place of a variable in the alphabet.
fn place(key: Key) -> usize {
    char::from(key) as usize - 'a' as usize
}

impl PartialOrd for UpdateLog {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for UpdateLog {
    fn cmp(&self, other: &Self) -> Ordering {
        self.updates.iter().cmp(other.updates.iter())
    }
}

impl Update {
    /// The variable that it is about. One that compares first may not have changed it.
    pub(crate) fn key(self) -> Option<Key> {
        match self.command.operation {
            Operation::Put { key, .. }
            | Operation::Append { key, .. }
            | Operation::CompareAndSet { key, .. } => Some(key),
            Operation::Get { .. } | Operation::NoOp => None,
        }
    }
}

impl Replica {
    /// A server that starts, with its disk. It carries out all updates that it finds there.
    pub(crate) fn of(disk: Disk) -> Self {
        let mut replica = Self {
            durable: disk,
            status: ServerStatus::Restarted,
            applied: 0,
            store: KvStore::default(),
            early: BTreeMap::new(),
            reads: BTreeMap::new(),
            told: ToldClients::default(),
        };
        replica.apply_silently(u64::MAX);
        replica
    }

    /// Replaces all updates by those of another server and those that have overtaken them, and
    /// carries out the first `upto`.
    pub(crate) fn install(&mut self, log: UpdateLog, upto: u64) {
        self.durable.log = log;
        self.applied = 0;
        self.store = KvStore::default();
        self.take_early();
        self.apply_silently(upto);
    }

    /// Adds an update after all others, and returns its number.
    pub(crate) fn append(&mut self, update: Update) -> u64 {
        self.durable.log.push(update);
        self.durable.log.len()
    }

    /// Takes an update that another server has sent, once this one has all earlier ones. Returns
    /// whether anything was added.
    pub(crate) fn receive(&mut self, number: u64, update: Update) -> bool {
        if number > self.durable.log.len() && self.early.len() < EARLY_MAX {
            self.early.insert(number, update);
        }
        self.status == ServerStatus::UpToDate && self.take_early()
    }

    /// What has become of the update with this number, which another server has sent in a view.
    pub(crate) fn turn(&self, view: u64, number: u64) -> Turn {
        if view != self.durable.view.number {
            Turn::Missed
        } else if number <= self.durable.log.len() {
            Turn::Taken
        } else if self.early.contains_key(&number) {
            Turn::Waiting
        } else {
            Turn::Missed
        }
    }

    fn take_early(&mut self) -> bool {
        let before = self.durable.log.len();
        self.early.retain(|number, _| *number > before);
        while let Some(update) = self.early.remove(&(self.durable.log.len() + 1)) {
            self.durable.log.push(update);
        }
        self.durable.log.len() > before
    }

    /// Carries out updates up to this number, for which no client waits here.
    pub(crate) fn apply_silently(&mut self, upto: u64) {
        while self.applied < upto && self.apply_next().is_some() {}
    }

    fn apply_next(&mut self) -> Option<(Update, Option<Outcome>)> {
        let update = self.durable.log.get(self.applied + 1)?;
        self.applied += 1;
        Some((update, self.store.apply(update.command, true)))
    }

    /// What it has sent by now.
    pub(crate) fn sent(&self) -> SentBefore {
        let read = self.reads.keys().next_back().copied();
        SentBefore { update: self.durable.log.len(), read }
    }

    /// How many updates are not carried out yet: their clients wait.
    pub(crate) fn waiting(&self) -> u64 {
        self.durable.log.len() - self.applied
    }

    /// The value of a variable after this number of updates.
    pub(crate) fn value_at(&self, key: Key, upto: u64) -> Option<u32> {
        let mut store = self.store.clone();
        for (number, update) in self.durable.log.after(self.applied) {
            if number <= upto {
                store.apply(update.command, true);
            }
        }
        store.get(key)
    }

    /// The last updates, and how many there are before them. Those that are carried out are final.
    pub(crate) fn strip(&self) -> (u64, Vec<StripCell>) {
        cells(&self.durable.log, self.applied)
    }
}

/// The last updates on the disk of a server that is down.
pub(crate) fn cells_on_disk(log: &UpdateLog) -> (u64, Vec<StripCell>) {
    cells(log, log.len())
}

/// Equal updates of different clients have different colours.
fn cells(log: &UpdateLog, applied: u64) -> (u64, Vec<StripCell>) {
    let cell = |(number, update): (u64, Update)| StripCell {
        hue: u64::from(update.client.0) + 1,
        text: update.command.label(),
        state: if number <= applied { CellState::Settled } else { CellState::Tentative },
    };
    let before = log.len().saturating_sub(CELLS_MAX);
    (before, log.after(before).map(cell).collect())
}

/// Carries out the updates up to this number, and tells their clients. The note explains why it
/// may: its arguments are the update and its number.
pub(crate) fn confirm<P: ReplicaGroup>(
    replica: &mut Replica,
    (upto, explanation): (u64, Option<u8>),
    cx: &mut impl Cx<P>,
) {
    while replica.applied < upto {
        let next = replica.durable.log.get(replica.applied + 1);
        let known = next.filter(|update| replica.store.is_duplicate(update.command));
        if let Some((update, id)) = known.and_then(|it| Some((it, it.command.command_id?))) {
            let args = [update.command.value(), id.client.into()];
            cx.note(|| Note::new(P::NOTES.knows_request, &args));
        }
        let Some((update, outcome)) = replica.apply_next() else { return };
        replica.told.update = replica.applied;
        // Without an outcome the client has asked for something else since.
        let Some(outcome) = outcome else { continue };
        if let Some(kind) = explanation {
            let args = [update.command.value(), replica.applied.into()];
            cx.note(|| Note::new(kind, &args));
        }
        cx.answer(update.client, ClientAnswer::Applied(outcome));
    }
}

/// Answers a read with the value after this number of updates.
pub(crate) fn answer_read<P: ReplicaGroup>(
    replica: &mut Replica,
    client: RequestId,
    (key, upto): (Key, u64),
    cx: &mut impl Cx<P>,
) {
    replica.reads.remove(&client);
    let version = replica.durable.log.last_change(key, upto);
    replica.told.read = Some(AnsweredRead { client, key, version });
    let value = replica.value_at(key, upto);
    cx.answer(client, ClientAnswer::Applied(Outcome::Read(value)));
}

/// The variables in a field; `None` if none was set.
pub(crate) fn variables(replica: &Replica) -> Option<ShortText> {
    Some(replica.store.label()).filter(|label| !label.as_str().is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn update(client: u32) -> Update {
        let operation = Operation::Put { key: Key::sample(client), value: client };
        Update { command: Command { operation, command_id: None }, client: RequestId(client) }
    }

    #[test]
    fn updates_are_added_in_order_however_they_arrive() {
        let mut replica = Replica::of(Disk::default());
        assert!(!replica.receive(1, update(9)), "it has to get the data of the view first");
        replica.install(UpdateLog::default(), 0);
        assert_eq!(replica.durable.log.len(), 1);
        replica.status = ServerStatus::UpToDate;
        let added = [(3, 2), (3, 2), (1, 7), (2, 1)];
        let added = added.map(|(number, client)| replica.receive(number, update(client)));
        assert_eq!(added, [false, false, false, true]);
        let clients = replica.durable.log.after(0).map(|(_, update)| update.client.0);
        assert!(clients.eq([9, 1, 2]));
    }

    #[test]
    fn a_variable_has_a_value_after_each_update() {
        let mut replica = Replica::of(Disk::default());
        for client in [3, 4, 6] {
            replica.append(update(client));
        }
        replica.apply_silently(1);
        let x = Key::sample(0);
        assert_eq!([1, 2, 3].map(|upto| replica.value_at(x, upto)), [Some(3), Some(3), Some(6)]);
        let log = &replica.durable.log;
        assert_eq!([0, 2, 3, 9].map(|upto| log.last_change(x, upto)), [0, 1, 3, 3]);
    }
}
