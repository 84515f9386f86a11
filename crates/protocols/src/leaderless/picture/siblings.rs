//! The versions that replicas keep, each below the writes that it replaces (DeCandia and others
//! 2007, Figure 3).

use super::{Moment, clock};
use crate::leaderless::protocol_info::note;
use crate::leaderless::versions::{Stamp, Version, Versions};
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Key;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Phrase, Tree};
use faultline_kernel::{NodeId, Value};

/// How many of the latest versions are shown, and how many of the latest writes that are replaced.
const KEPT_MAX: usize = 4;
const REPLACED_MAX: usize = 3;

pub(super) fn tree(moment: &Moment<'_>) -> Tree {
    let mut holders: BTreeMap<(&Version, Key), Vec<NodeId>> = BTreeMap::new();
    for (member, _, disk) in moment.nodes() {
        for (key, copy) in &disk.copies {
            copy.iter().for_each(|it| holders.entry((it, *key)).or_default().push(member.id));
        }
    }
    let kept: Vec<_> = holders.iter().skip(holders.len().saturating_sub(KEPT_MAX)).collect();
    let mut tree = Tree::new(Phrase::new("versions"));
    tree.grows_down = true;
    // The stamp and the copy of each branch.
    let mut stamps: Vec<(Stamp, Value)> = Vec::new();
    let knows = |(version, key): (&Version, Key), (stamp, copy): &(Stamp, Value)| {
        let is_of_key =
            matches!(copy, Value::Label(it) if it.as_str().starts_with(&format!("{key}=")));
        is_of_key && version.clock.get(&stamp.by).is_some_and(|known| *known >= stamp.counter)
    };
    let writes = moment.past.notes(&[note::WRITES]);
    for (_, by, note) in &writes[writes.len().saturating_sub(KEPT_MAX + REPLACED_MAX)..] {
        let [copy, Value::Number(counter), ..] = note.args else { continue };
        let write = (Stamp { counter, by: *by }, copy);
        let is_replaced = kept.iter().any(|it| knows(*it.0, &write))
            && kept.iter().all(|((version, _), _)| version.stamp != write.0);
        if is_replaced && stamps.len() < REPLACED_MAX {
            let mut branch =
                Branch::new(Cell::new(Phrase::of(copy), kv_picture::hue_of(copy), false), None);
            branch.lines.push(Phrase::new("replaced").with("node", *by).with("counter", counter));
            tree.branches.push(branch);
            stamps.push(write);
        }
    }
    for (&(version, key), nodes) in kept {
        let mut branch = Branch::new(kv_picture::variable(key, version.value), None);
        branch.parents =
            (0..stamps.len()).filter(|it| knows((version, key), &stamps[*it])).collect();
        if version.stamp.counter > 0 {
            branch
                .lines
                .push(Phrase::new("clock").with_phrase("entries", clock(moment.config, version)));
        }
        branch.nodes.clone_from(nodes);
        let copy = Versions::of(version.clone()).label(key);
        tree.branches.push(branch);
        stamps.push((version.stamp, copy.into()));
    }
    tree
}
