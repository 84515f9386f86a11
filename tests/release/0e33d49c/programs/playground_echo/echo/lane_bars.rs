//! Bars on the lanes of a picture, of which a node has one at a time.

use alloc::vec::Vec;
use faultline_kernel::illustration::{Band, Bar, Cell, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// How many notes, crashes or requests a picture with lanes reads.
const PAST_MAX: usize = 200;

/// The latest part of a list of the past.
pub(crate) fn latest<T>(mut all: Vec<T>) -> Vec<T> {
    all.split_off(all.len().saturating_sub(PAST_MAX))
}

/// The latest notes of changes, after the last earlier one of each node, whose state may last.
pub(crate) fn latest_states(mut all: Vec<Noted>) -> Vec<Noted> {
    let recent = all.split_off(all.len().saturating_sub(PAST_MAX));
    let mut lasting: Vec<Noted> = Vec::new();
    for note in all.into_iter().rev() {
        if lasting.iter().all(|later| later.node != note.node) {
            lasting.push(note);
        }
    }
    lasting.into_iter().rev().chain(recent).collect()
}

/// Ends the bar of a node, and begins the next one if there is a cell for it.
pub(crate) fn switch(bars: &mut Vec<Bar>, node: NodeId, time: Time, cell: Option<Cell>) {
    if let Some(bar) = bars.iter_mut().rev().find(|bar| bar.node == node) {
        bar.until.get_or_insert(time.max(bar.from));
    }
    bars.extend(cell.map(|cell| Bar::new(node, time, cell)));
}

/// Lets no bar last beyond one of these times of its node, such as its crashes.
pub(crate) fn end_at(bars: &mut Vec<Bar>, ends: &[(Time, NodeId)]) {
    for bar in bars.iter_mut() {
        let later = ends.iter().filter(|end| end.1 == bar.node && end.0 > bar.from);
        bar.until = later.map(|end| end.0).chain(bar.until).min();
    }
    bars.retain(|bar| bar.until != Some(bar.from));
}

/// A band for each time in which two filled bars last. The bars are in the order of their
/// beginnings.
pub(crate) fn overlaps(bars: &[Bar], words: &'static str) -> Vec<Band> {
    const NEVER: Time = Time(u64::MAX);
    let (mut bands, mut last_end) = (Vec::<Band>::new(), Time::ZERO);
    for bar in bars.iter().filter(|bar| bar.cell.filled) {
        let end = bar.until.unwrap_or(NEVER);
        if bar.from < last_end {
            if bands.last().is_none_or(|band| band.until.is_some_and(|until| until < bar.from)) {
                let mut band = Band::new(bar.from, Phrase::new(words), Tint::Warning);
                band.until = Some(bar.from);
                bands.push(band);
            }
            if let Some(band) = bands.last_mut() {
                let until = band.until.unwrap_or(NEVER).max(end.min(last_end));
                band.until = Some(until).filter(|until| *until != NEVER);
            }
        }
        last_end = last_end.max(end);
    }
    bands
}
