//! The vector clocks of the versions that replicas keep, below those of the writes that they
//! replace (DeCandia and others 2007, Figure 3).

use super::Moment;
use crate::leaderless::protocol_info::note;
use crate::leaderless::versions::{Stamp, Version, Versions};
use crate::shared::kv::kv_picture::hue_of;
use crate::shared::kv::kv_store::Key;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, Column, Grid, Phrase, Tint};
use faultline_kernel::{NodeId, Value};

/// How many versions have a row, and how many of the latest writes are looked at.
const ROWS: usize = 3;
const WRITES_MAX: usize = 8;

/// A version, with its clock as far as that is known, and the replicas that keep it.
struct Line {
    copy: Value,
    clock: BTreeMap<NodeId, u64>,
    is_whole: bool,
    holders: Vec<NodeId>,
}

pub(super) fn table(moment: &Moment<'_>) -> Grid {
    let writes = moment.past.notes(&[note::WRITES]);
    let writes = writes[writes.len().saturating_sub(WRITES_MAX)..].iter();
    let writes: Vec<(Stamp, Value)> = writes
        .filter_map(|(_, by, note)| {
            let [copy, Value::Number(counter), ..] = note.args else { return None };
            Some((Stamp { counter, by: *by }, copy))
        })
        .collect();
    let lines = lines(moment, &writes);
    let lines = &lines[lines.len().saturating_sub(ROWS)..];
    let rows = || (0..ROWS).map(|place| lines.get(place));
    let name = |line: Option<&Line>| (line.map(|it| Phrase::of(it.copy)).unwrap_or_default(), None);
    let mut grid = Grid::with_rows(Phrase::new("versions"), rows().map(name).collect());
    for by in moment.config.replicas() {
        let cell = |line: Option<&Line>| {
            let counter = line?.clock.get(&by).copied().or(line?.is_whole.then_some(0))?;
            let write = writes.iter().find(|it| it.0 == Stamp { counter, by });
            let tint = write.map_or(Tint::Quiet, |it| hue_of(it.1));
            Some(Cell::new(Phrase::of(counter), tint, counter > 0 && !line?.holders.is_empty()))
        };
        grid.columns.push(Column::new(Phrase::of(by), rows().map(cell).collect()));
    }
    let fate = |line: &Line| match line.holders.is_empty() {
        true => Phrase::new("replaced"),
        false => Phrase::list(line.holders.iter().take(4).map(|it| Phrase::of(*it))),
    };
    let fates = rows().map(|line| line.map(fate).into_iter().collect());
    grid.results = Some((Phrase::new("kept-at"), fates.collect()));
    grid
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
        holders: Vec::new(),
    };
    let mut lines: Vec<Line> = replaced.map(old).collect();
    for (&(version, key), holders) in kept.iter().skip(kept.len().saturating_sub(ROWS)) {
        let versions = Versions::of(version.clone());
        let (copy, clock) = (versions.label(key).into(), versions.joined_clock());
        lines.push(Line { copy, clock, is_whole: true, holders: holders.clone() });
    }
    lines
}
