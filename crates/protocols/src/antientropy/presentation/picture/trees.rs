//! The Merkle trees of the two sites of an exchange, side by side.

use super::{Moment, store, value};
use crate::antientropy::item::Key;
use crate::antientropy::protocol_info::note;
use crate::antientropy::{Message, merkle_tree};
use crate::shared::presentation::picture_parts::labelled;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Branch, Cell, Noted, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, ShortText};

/// The sites of the last exchange, which is one of the site that the subject requires first.
fn pair(moment: &Moment<'_>) -> Vec<NodeId> {
    let sites = |begun: &Noted| [begun.node, begun.node_id("partner").unwrap_or(begun.node)];
    let required = moment.subject.required.first();
    let mut exchanges = moment.notes(&[note::COMPARES]).into_iter().map(|begun| sites(&begun));
    let last = exchanges.rfind(|pair| required.is_none_or(|site| pair.contains(site)));
    let mut pair = last.map_or_else(|| moment.subject.choose(&moment.node_ids(), 2), Vec::from);
    pair.sort();
    pair.truncate(2);
    pair
}

/// Both trees, opened along the way to the first key that differs, or else to `latest`. What a site
/// is sending is filled.
pub(super) fn of_last_exchange(moment: &Moment<'_>, latest: Key) -> Tree {
    let (keys, sites) = (moment.config.keys, pair(moment));
    let stamp = |site: &NodeId, key: &Key| store(moment, *site).get(key).map(|item| item.timestamp);
    let differs = |key: &Key| sites.iter().any(|site| stamp(site, key) != stamp(&sites[0], key));
    let goal = (0..keys).map(Key).find(differs).unwrap_or(latest);
    let mut tree = Tree::new(Phrase::new("trees"));
    tree.grows_down = true;
    tree.key = Vec::from([
        labelled("equal", Tint::Good, false),
        labelled("differs", Tint::Warning, false),
        labelled("being-sent", Tint::Good, true),
    ]);
    for &site in &sites {
        let (mut positions, mut parent) = (Vec::from([0]), None);
        for level in 0..=merkle_tree::leaf_level(keys) {
            let above = parent;
            for position in core::mem::take(&mut positions) {
                let range = merkle_tree::key_range(keys, level, position);
                if range.contains(&goal) {
                    parent = Some(tree.branches.len());
                    positions = merkle_tree::children(keys, level, position).collect();
                }
                let is_equal = !(range.start.0..range.end.0).map(Key).any(|key| differs(&key));
                let tint = if is_equal { Tint::Good } else { Tint::Warning };
                let [heading, line] = words(moment, site, level, position);
                let cell = Cell::new(heading, tint, is_sent(moment, site, level, position));
                let mut branch = Branch::new(cell, above);
                branch.lines.push(line);
                tree.branches.push(branch);
            }
        }
    }
    tree
}

/// The last digits of a digest and its keys, or a key and its value.
fn words(moment: &Moment<'_>, site: NodeId, level: u32, position: u32) -> [Phrase; 2] {
    let (store, keys) = (store(moment, site), moment.config.keys);
    let range = merkle_tree::key_range(keys, level, position);
    if level == merkle_tree::leaf_level(keys) {
        let value = store.get(&range.start).map_or_else(|| Phrase::new("absent"), value);
        return [Phrase::of(range.start), value];
    }
    let line = Phrase::new("range").with("first", range.start).with("last", Key(range.end.0 - 1));
    let digest = merkle_tree::digest(store, range) & 0xffff;
    let digest = ShortText::format(format_args!("{digest:04x}"));
    let root = Phrase::new("root").with("site", site).with("digest", digest);
    if level == 0 { [root, Phrase::new("all-keys")] } else { [Phrase::of(digest), line] }
}

fn is_sent(moment: &Moment<'_>, site: NodeId, level: u32, position: u32) -> bool {
    let is_leaf = level == merkle_tree::leaf_level(moment.config.keys);
    let is_key = |key: &Key| is_leaf && u32::from(key.0) == position;
    let mut sent = moment.in_flight.iter().filter(|(from, ..)| *from == site);
    sent.any(|(.., message)| match message {
        Message::Digests { level: sent, digests, .. } => {
            *sent == level && digests.iter().any(|(sent, _)| *sent == position)
        }
        Message::Timestamps { timestamps, .. } => timestamps.iter().any(|(key, _)| is_key(key)),
        Message::Items { items, .. } => items.iter().any(|(key, _)| is_key(key)),
    })
}
