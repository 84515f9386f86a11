//! What the replicated logs have held during a run. A node forgets in a crash what is committed,
//! and a snapshot replaces its entries, so both are noted after every step.

use crate::reading::cast::Cast;
use faultline_kernel::NodeId;
use faultline_kernel::inspection::LogEntry;
use faultline_sim::World;

#[derive(Default)]
pub(super) struct LogHistory {
    /// For each node, the first index that it does not know to be committed.
    open_from: Vec<u64>,
    /// The entries that were seen at each index.
    by_index: Vec<Vec<PastEntry>>,
    /// The highest index that any snapshot has replaced.
    replaced: u64,
}

pub(super) struct PastEntry {
    pub(super) index: u64,
    /// It is committed if any node has ever known so.
    pub(super) entry: LogEntry,
    /// The nodes that have had it.
    pub(super) holders: Vec<NodeId>,
}

impl LogHistory {
    /// Notes the log of the node of the last step.
    pub(super) fn observe(&mut self, cast: &Cast<'_>, world: &World) {
        let Some(node) = world.touched() else { return };
        let indexes = world.log_indexes(node);
        let is_committed = |index| world.log_entry(node, index).is_some_and(|it| it.is_committed);
        self.open_from.resize(cast.names.len(), 1);
        let known = self.open_from[node.index()];
        let first = if is_committed(known - 1) { known } else { indexes.start };
        let open = (first..indexes.end).find(|index| !is_committed(*index)).unwrap_or(indexes.end);
        self.open_from[node.index()] = open;
        // Open entries matter only where a quorum of votes chooses them.
        let has_votes = open < indexes.end && cast.vocabulary.slot_quorum.is_some();
        for index in first..if has_votes { indexes.end } else { open } {
            if let Some(entry) = world.log_entry(node, index) {
                self.note(node, index, entry);
            }
        }
        self.replace_before(indexes.start);
    }

    fn note(&mut self, node: NodeId, index: u64, entry: LogEntry) {
        self.by_index.resize_with(self.by_index.len().max(index as usize + 1), Vec::new);
        let seen = &mut self.by_index[index as usize];
        let is_same = |past: &&mut PastEntry| {
            (past.entry.term, past.entry.command) == (entry.term, entry.command)
        };
        let Some(past) = seen.iter_mut().find(is_same) else {
            return seen.push(PastEntry { index, entry, holders: vec![node] });
        };
        past.entry.is_committed |= entry.is_committed;
        if !past.holders.contains(&node) {
            past.holders.push(node);
        }
    }

    /// A node can commit an entry and replace it in one step. Only committed entries are replaced,
    /// and the one of the highest ballot has the command that was committed.
    fn replace_before(&mut self, first_kept: u64) {
        let new = self.by_index.iter_mut().take(first_kept as usize).skip(self.replaced as usize);
        for seen in new {
            let best = seen.iter_mut().max_by_key(|it| (it.entry.is_committed, it.entry.term));
            if let Some(past) = best {
                past.entry.is_committed = true;
            }
        }
        self.replaced = self.replaced.max(first_kept - 1);
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = &PastEntry> {
        self.by_index.iter().flatten()
    }

    /// Whether a snapshot has replaced an entry that no log had at the end of any step.
    pub(super) fn has_gaps(&self) -> bool {
        (1..=self.replaced).any(|index| self.by_index.get(index as usize).is_none_or(Vec::is_empty))
    }
}
