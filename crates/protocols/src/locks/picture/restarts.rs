//! What a crash of the lock service does to a lease: its timer is lost, and starts again.

use super::super::Locks;
use super::super::config::LOCK_SERVICE;
use super::super::protocol_info::note;
use crate::shared::declare::lane_bars::latest;
use faultline_kernel::illustration::{Bar, Cell, Illustrated, Lanes, PastNote, Phrase, Tint};

pub(super) fn add(lanes: &mut Lanes, moment: &Illustrated<'_, Locks>, notes: &[PastNote]) {
    let crashes = latest(moment.past.crashes());
    let Some(&(crash, _)) = crashes.iter().rfind(|it| it.1 == LOCK_SERVICE) else { return };
    let restart = notes.iter().find(|it| it.2.kind == note::WAITS_AFTER_RESTART && it.0 >= crash);
    if let Some(&(time, ..)) = restart {
        for bar in lanes.bars.iter_mut().filter(|it| (it.node, it.from) == (LOCK_SERVICE, time)) {
            let words = Phrase::new("timer-again").with("span", moment.config.lease);
            bar.cell = Cell::new(words, Tint::Warning, true);
        }
        let lost = Cell::new(Phrase::new("timer-lost"), Tint::Warning, false);
        let mut bar = Bar::new(LOCK_SERVICE, crash, lost);
        bar.until = Some(time);
        lanes.bars.insert(lanes.bars.partition_point(|it| it.from <= crash), bar);
    }
    // A request that has run into the crash is left out, and the next one has its words.
    let arrivals = moment.past.arrivals(LOCK_SERVICE);
    for place in 0..lanes.arrows.len() {
        let (ask, later) = lanes.arrows[place..].split_at_mut(1);
        let ask = &mut ask[0];
        let came =
            arrivals.iter().any(|it| it.from == ask.node && it.time > ask.time && it.time <= crash);
        if ask.words == Some(Phrase::new("sent-acquire")) && ask.time <= crash && !came {
            if let Some(next) = later.iter_mut().find(|it| it.node == ask.node && it.is_sent) {
                (next.words, next.is_stressed) = (ask.words.clone(), true);
            }
            (ask.is_hidden, ask.is_stressed) = (true, false);
        }
    }
}
