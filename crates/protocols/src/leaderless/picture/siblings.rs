//! The versions that replicas keep, with their vector clocks and with arrows from the versions that
//! they replace (DeCandia and others 2007, Figure 3).

use super::Moment;
use crate::leaderless::protocol_info::note;
use crate::leaderless::versions::{Stamp, Version, Versions};
use crate::shared::declare::board::{add_box, bare, part};
use crate::shared::kv::kv_picture::hue_of;
use crate::shared::kv::kv_store::Key;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, Value};

/// With more replicas than these, a clock shows only entries above 0, and so many at most.
const ENTRIES_MAX: u32 = 4;
/// How many versions have a box, and how many of the latest writes are looked at.
const BOXES_MAX: usize = 3;
const WRITES_MAX: usize = 8;
/// There is space for siblings, and for their merger below them.
const LEVELS_MIN: usize = 2;

/// A version, with its clock as far as that is known, and the replicas that keep it.
struct Line {
    copy: Value,
    clock: BTreeMap<NodeId, u64>,
    is_whole: bool,
    /// The write that made it.
    stamp: Stamp,
    holders: Vec<NodeId>,
}

impl Line {
    /// Whether its writer knew of another version of the same variable.
    fn follows(&self, other: &Self) -> bool {
        let (Value::Label(own), Value::Label(its)) = (self.copy, other.copy) else { return false };
        let known = self.clock.get(&other.stamp.by).copied().unwrap_or(0);
        own.as_str().split('=').next() == its.as_str().split('=').next()
            && other.stamp.counter < self.stamp.counter
            && other.stamp.counter <= known
    }

    /// The entries of its clock, each in the colour of the write that it stands for.
    fn entries(&self, moment: &Moment<'_>, writes: &[(Stamp, Value)]) -> Vec<Cell> {
        let has_zeros = self.is_whole && moment.config.replica_count() <= ENTRIES_MAX;
        let entry = |by: NodeId| {
            let counter = self.clock.get(&by).copied().or(has_zeros.then_some(0))?;
            let write = writes.iter().find(|it| it.0 == Stamp { counter, by });
            let words = Phrase::new("entry").with("node", by).with("count", counter);
            let tint = write.map_or(Tint::Quiet, |it| hue_of(it.1));
            Some(Cell::new(words, tint, counter > 0 && !self.holders.is_empty()))
        };
        moment.config.replicas().filter_map(entry).take(ENTRIES_MAX as usize).collect()
    }
}

pub(super) fn board(moment: &Moment<'_>) -> Tree {
    let writes = moment.past.notes(&[note::WRITES]);
    let writes = writes[writes.len().saturating_sub(WRITES_MAX)..].iter();
    let writes: Vec<(Stamp, Value)> = writes
        .filter_map(|(_, by, note)| {
            let [copy, Value::Number(counter), ..] = note.args else { return None };
            Some((Stamp { counter, by: *by }, copy))
        })
        .collect();
    let mut lines = lines(moment, &writes);
    lines.sort_by_key(|it| it.stamp);
    let lines = &lines[lines.len().saturating_sub(BOXES_MAX)..];
    let (mut board, mut depths) = (Tree::new(Phrase::new("versions")), Vec::<usize>::new());
    for (place, line) in lines.iter().enumerate() {
        let earlier = || (0..place).filter(|it| line.follows(&lines[*it]));
        depths.push(earlier().map(|it| depths[it] + 1).max().unwrap_or(0));
        let parents = earlier().filter(|old| earlier().all(|it| !lines[it].follows(&lines[*old])));
        board.arrows.extend(parents.map(|parent| (parent, place, bare(Tint::Plain))));
    }
    let levels = depths.iter().map(|it| it + 1).fold(LEVELS_MIN, usize::max);
    for (place, (line, depth)) in lines.iter().zip(&depths).enumerate() {
        let peers = |among: &[usize]| among.iter().filter(|it| *it == depth).count();
        let [top, height] = part([0, 100], *depth, levels, 22);
        let [left, width] = match peers(&depths) {
            1 => [25, 50],
            count => part([0, 100], peers(&depths[..place]), count, 20),
        };
        let holders = Phrase::list(line.holders.iter().take(4).map(|it| Phrase::of(*it)));
        let fate = match line.holders.is_empty() {
            true => Phrase::new("replaced"),
            false => Phrase::new("kept-at").with_phrase("nodes", holders),
        };
        let heading =
            Cell::new(fate.with("copy", line.copy), hue_of(line.copy), !line.holders.is_empty());
        add_box(
            &mut board,
            [left, top, width, height],
            heading,
            line.entries(moment, &writes),
            None,
        );
    }
    board
}

/// Those of these writes that are replaced, and then the versions that are kept.
fn lines(moment: &Moment<'_>, writes: &[(Stamp, Value)]) -> Vec<Line> {
    let mut kept: BTreeMap<(&Version, Key), Vec<NodeId>> = BTreeMap::new();
    for (member, _, disk) in moment.nodes() {
        for (key, copy) in &disk.copies {
            copy.iter().for_each(|it| kept.entry((it, *key)).or_default().push(member.id));
        }
    }
    let knows = |(version, key): &(&Version, Key), (stamp, copy): &(Stamp, Value)| {
        let is_of_key =
            matches!(copy, Value::Label(it) if it.as_str().starts_with(&format!("{key}=")));
        is_of_key && version.clock.get(&stamp.by).is_some_and(|known| *known >= stamp.counter)
    };
    let replaced = writes.iter().filter(|write| {
        kept.keys().any(|it| knows(it, write)) && kept.keys().all(|it| it.0.stamp != write.0)
    });
    // A write counts on from the highest entry that it knows, so one with 1 knew of none.
    let old = |&(Stamp { counter, by }, copy): &(Stamp, Value)| Line {
        copy,
        clock: BTreeMap::from([(by, counter)]),
        is_whole: counter == 1,
        stamp: Stamp { counter, by },
        holders: Vec::new(),
    };
    let mut lines: Vec<Line> = replaced.map(old).collect();
    for (&(version, key), holders) in kept.iter().skip(kept.len().saturating_sub(BOXES_MAX)) {
        let versions = Versions::of(version.clone());
        let (copy, clock) = (versions.label(key).into(), versions.joined_clock());
        lines.push(Line {
            copy,
            clock,
            is_whole: true,
            stamp: version.stamp,
            holders: holders.clone(),
        });
    }
    lines
}
