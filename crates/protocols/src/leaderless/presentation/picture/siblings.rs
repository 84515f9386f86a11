//! The versions that replicas keep, with their vector clocks and with arrows from the versions that
//! they replace (DeCandia and others 2007, Figure 3).

use super::Moment;
use crate::leaderless::protocol_info::note;
use crate::leaderless::versions::{Stamp, Versions};
use crate::shared::kv::kv_picture::hue_of;
use crate::shared::presentation::board::{add_box, bare, part};
use crate::shared::presentation::picture_parts::show;
use crate::shared::presentation::service_cards::newest;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Figure, FigurePlace, Illustration, Phrase, Tint, Tree};
use faultline_kernel::{NodeId, ShortText, Value};

/// How many entries of a clock are shown, and how many of the replicas that keep a version.
const NODES_MAX: usize = 4;
/// How many versions have a box.
const BOXES_MAX: usize = 3;
/// How many of the latest writes are looked at.
const WRITES_MAX: usize = 8;
/// There is space for siblings, and for their merger below them.
const LEVELS_MIN: usize = 2;

/// A version, with its clock as far as that is known.
struct Written {
    copy: ShortText,
    stamp: Stamp,
    clock: BTreeMap<NodeId, u64>,
    /// The replicas that keep it; none once it is replaced.
    holders: Vec<NodeId>,
}

impl Written {
    /// Whether its writer knew of another version of the same variable.
    fn follows(&self, other: &Self) -> bool {
        let known = self.clock.get(&other.stamp.by).copied().unwrap_or(0);
        self.copy.as_str().split('=').next() == other.copy.as_str().split('=').next()
            && other.stamp.counter < self.stamp.counter
            && other.stamp.counter <= known
    }

    fn heading(&self) -> Cell {
        let is_kept = !self.holders.is_empty();
        let holders = Phrase::list(self.holders.iter().take(NODES_MAX).map(|it| Phrase::of(*it)));
        let words = Phrase::new(if is_kept { "kept-at" } else { "replaced" });
        let words = words.with("copy", self.copy).with_phrase("nodes", holders);
        Cell::new(words, hue_of(self.copy.into()), is_kept)
    }

    /// The entries of its clock, each in the colour of the write that it stands for.
    fn entries(&self, moment: &Moment<'_>, all: &[Self]) -> Vec<Cell> {
        let is_kept = !self.holders.is_empty();
        // A write counts on from the highest entry that it knows, so one with 1 knew of none.
        let is_known = is_kept || self.stamp.counter == 1;
        let has_zeros = is_known && moment.config.replicas().count() <= NODES_MAX;
        let entry = |by: NodeId| {
            let counter = self.clock.get(&by).copied().or(has_zeros.then_some(0))?;
            let write = all.iter().find(|it| counter > 0 && it.stamp == Stamp { counter, by });
            let words = Phrase::new("clock-entry").with("node", by).with("count", counter);
            let tint = write.map_or(Tint::Quiet, |write| hue_of(write.copy.into()));
            Some(Cell::new(words, tint, counter > 0 && is_kept))
        };
        moment.config.replicas().filter_map(entry).take(NODES_MAX).collect()
    }
}

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>) {
    let all = written(moment);
    let shown = newest(&all, BOXES_MAX);
    let mut board = Tree::new(Phrase::new("versions"));
    let mut depths: Vec<usize> = Vec::new();
    for (place, version) in shown.iter().enumerate() {
        let earlier = || (0..place).filter(|old| version.follows(&shown[*old]));
        depths.push(earlier().map(|old| depths[old] + 1).max().unwrap_or(0));
        let parents = earlier().filter(|old| earlier().all(|it| !shown[it].follows(&shown[*old])));
        board.arrows.extend(parents.map(|parent| (parent, place, bare(Tint::Plain))));
    }
    let levels = depths.iter().map(|depth| depth + 1).fold(LEVELS_MIN, usize::max);
    for (place, (version, depth)) in shown.iter().zip(&depths).enumerate() {
        let peers = |among: &[usize]| among.iter().filter(|other| *other == depth).count();
        let [top, height] = part([0, 100], *depth, levels, 22);
        let [left, width] = match peers(&depths) {
            1 => [25, 50],
            count => part([0, 100], peers(&depths[..place]), count, 20),
        };
        let entries = version.entries(moment, &all);
        add_box(&mut board, [left, top, width, height], version.heading(), entries, None);
    }
    show(picture, Figure::Tree(board), FigurePlace::Below(46));
}

/// The versions that are kept, and the latest ones that these replace; the oldest first.
fn written(moment: &Moment<'_>) -> Vec<Written> {
    let mut all: Vec<Written> = Vec::new();
    for (member, _, disk) in moment.nodes() {
        for (key, version) in super::versions(disk) {
            let alone = Versions::of(version.clone());
            let (Some(copy), stamp) = (alone.label(key), version.stamp) else { continue };
            match all.iter_mut().find(|known| known.copy == copy && known.stamp == stamp) {
                Some(known) => known.holders.push(member.id),
                None => {
                    let holders = Vec::from([member.id]);
                    all.push(Written { copy, stamp, clock: alone.joined_clock(), holders });
                }
            }
        }
    }
    for write in moment.notes(&[note::WRITES]).iter().rev().take(WRITES_MAX) {
        let Value::Label(copy) = write.value("copy") else { continue };
        let stamp = Stamp { counter: write.number("version").unwrap_or(0), by: write.node };
        let clock = BTreeMap::from([(stamp.by, stamp.counter)]);
        let old = Written { copy, stamp, clock, holders: Vec::new() };
        if all.iter().any(|it| it.follows(&old)) && all.iter().all(|it| it.stamp != stamp) {
            all.push(old);
        }
    }
    all.sort_by_key(|version| version.stamp);
    all
}
