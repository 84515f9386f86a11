//! The keys in groups, each with its server before the last change and after it, and with the
//! places of these servers in the list.

use super::{Cluster, tint};
use crate::partitioning::node_state::ServerList;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Branch, Cell, Phrase, Tint, Tree};

/// So many keys of a group are listed, and only so many keys are looked at.
const LISTED_MAX: usize = 7;
const KEYS_MAX: usize = 400;

fn at_place(list: &ServerList, server: NodeId) -> Phrase {
    let place = list.servers.iter().position(|it| *it == server).map(|it| it as u64 + 1);
    Phrase::new("at-place").with("server", server).with("number", place)
}

impl Cluster<'_> {
    pub(super) fn places(&self, title: Phrase) -> Tree {
        let mut groups: BTreeMap<(NodeId, NodeId), Vec<u32>> = BTreeMap::new();
        for key in self.keys.iter().take(KEYS_MAX).filter(|_| !self.list.servers.is_empty()) {
            let Some(before) = key.before else { continue };
            groups
                .entry((before, self.config.owner(&self.list, key.number)))
                .or_default()
                .push(key.number);
        }
        let mut tree = Tree::new(title);
        (tree.is_flow, tree.levels) =
            (true, ["some-keys", "before", "after"].map(Phrase::new).into());
        for ((from, to), keys) in groups {
            let first = tree.branches.len();
            let listed = Phrase::list(keys.iter().take(LISTED_MAX).map(|it| Phrase::of(*it)));
            tree.branches.push(Branch::new(Cell::new(listed, Tint::Plain, false), None));
            let mut old = Branch::new(
                Cell::new(at_place(&self.before, from), tint(from), self.list.contains(from)),
                Some(first),
            );
            old.lines.extend((!self.list.contains(from)).then(|| Phrase::new("removed")));
            let has_moved = keys.iter().all(|it| self.keys[*it as usize - 1].holders.contains(&to));
            let fate = match self.list.contains(from) && self.before.contains(to) {
                _ if from == to => "stay",
                _ if !has_moved => "will-move",
                true => "moved-needlessly",
                false => "had-to-move",
            };
            let mut new = Branch::new(
                Cell::new(at_place(&self.list, to), tint(to), has_moved),
                Some(first + 1),
            );
            new.lines.push(Phrase::new(fate).with("count", keys.len() as u64));
            new.awaited.extend((!has_moved).then_some(first + 1));
            tree.branches.extend([old, new]);
        }
        tree
    }
}
