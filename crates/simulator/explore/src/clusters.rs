//! Numbers the combinations of node states and checker state, and checks the properties.

use crate::index::{Index, Mixer, allocated};
use crate::transitions::Transitions;
use alloc::vec;
use alloc::vec::Vec;

/// How many recent steps are remembered. Many states differ only in their messages in flight, and
/// running the checker is the most expensive part of a step.
const RECENT_STEPS: usize = 1 << 16;

/// The clusters that were reached. In cluster 0 no node has started.
pub(crate) struct Clusters {
    /// For each cluster the states of its nodes, and then that of the checker.
    rows: Vec<u32>,
    width: usize,
    index: Index,
    /// A cluster and a transition, and the cluster after it.
    recent: Vec<([u32; 2], u32)>,
    /// A bit for each property that the question asks about.
    properties: u64,
    /// Set when a step violates any other property. Such a step is not remembered.
    pub(crate) has_other_violation: bool,
    row: Vec<u32>,
    storages: Vec<u32>,
}

impl Clusters {
    pub(crate) fn new(nodes: usize, properties: u64) -> Self {
        Self {
            rows: (0..nodes as u32).chain([0]).collect(),
            width: nodes + 1,
            index: Index::new(),
            recent: vec![([u32::MAX; 2], 0); RECENT_STEPS],
            properties,
            has_other_violation: false,
            row: Vec::new(),
            storages: Vec::new(),
        }
    }

    pub(crate) fn locals(&self, cluster: u32) -> &[u32] {
        &self.rows[cluster as usize * self.width..][..self.width - 1]
    }

    pub(crate) fn checker(&self, cluster: u32) -> u32 {
        self.rows[(cluster as usize + 1) * self.width - 1]
    }

    /// The cluster after a transition, or the property that the transition violates.
    #[inline]
    pub(crate) fn after(
        &mut self,
        cluster: u32,
        transition: u32,
        transitions: &mut Transitions,
    ) -> Result<u32, u8> {
        let key = [cluster, transition];
        let place = Mixer::of(&key) as usize % RECENT_STEPS;
        if self.recent[place].0 != key {
            self.has_other_violation = false;
            let next = self.check(cluster, transition, transitions)?;
            if self.has_other_violation {
                return Ok(next);
            }
            self.recent[place] = (key, next);
        }
        Ok(self.recent[place].1)
    }

    fn check(&mut self, cluster: u32, step: u32, transitions: &mut Transitions) -> Result<u32, u8> {
        let mut checker = self.checker(cluster);
        let Transitions { handlers, locals, all, .. } = transitions;
        let (step, width) = (&all[step as usize], self.width);
        let Self { rows, row, storages, .. } = self;
        row.clear();
        row.extend_from_slice(&rows[cluster as usize * width..][..width - 1]);
        storages.clear();
        storages.extend(row.iter().map(|local| locals[*local as usize].storage));
        for storage in &step.checked {
            storages[step.node.index()] = *storage;
            let (next, reported) = handlers.check(checker, storages, step.node);
            if reported & self.properties != 0 {
                return Err((reported & self.properties).trailing_zeros() as u8);
            }
            self.has_other_violation |= reported != 0;
            checker = next;
        }
        row[step.node.index()] = step.local;
        row.push(checker);
        let new = rows.len() / width;
        let equals = |known: usize| rows[known * width..][..width] == row[..];
        let known = self.index.find_or_insert(Mixer::of(row), new, equals);
        if known.is_none() {
            rows.extend_from_slice(row);
        }
        Ok(known.unwrap_or(new as u32))
    }

    pub(crate) fn bytes(&self) -> usize {
        allocated(&self.rows) + allocated(&self.recent) + self.index.bytes()
    }
}
