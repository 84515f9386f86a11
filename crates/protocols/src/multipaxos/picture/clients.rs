//! Along the time: who leads, and what clients are told.

use super::super::protocol_info::note;
use super::{Moment, logs, notes, servers};
use crate::shared::declare::lane_bars::{end_at, latest, latest_changes, overlaps, switch};
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Operation;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Phrase, Tint,
};
use faultline_kernel::{Time, Value};

/// A bar for each time in which a server leads.
pub(super) fn leaderships(moment: &Moment<'_>, is_filled: bool) -> Vec<Bar> {
    let mut bars = Vec::new();
    let kinds = [note::LEADS, note::PREPARES, note::IS_PREEMPTED, note::LOSES_LEASE];
    for (time, node, told) in latest_changes(moment.past.notes(&kinds)) {
        let cell = Cell::new(Phrase::new("leads"), Tint::node(node), is_filled);
        switch(&mut bars, node, time, (told.kind == note::LEADS).then_some(cell));
    }
    end_at(&mut bars, &latest(moment.past.crashes()));
    bars
}

/// The requests of the first client, above the last write that each server has applied.
pub(super) fn lanes(moment: &Moment<'_>) -> Lanes {
    let mut lanes = Lanes::new(servers(moment));
    (lanes.messages, lanes.clients_above) = (LaneMessages::Described, 1);
    let mut applied = alloc::vec![0; moment.members.len()];
    for (time, node, told) in notes(moment, &[note::IS_CHOSEN, note::IS_TOLD]) {
        let slot = told.args[if told.kind == note::IS_CHOSEN { 3 } else { 2 }];
        let (Value::Number(slot), storage) = (slot, &moment.storages[node.index()]) else {
            continue;
        };
        let log = logs::of(storage.node.as_ref(), &storage.disk);
        let command = log.vote(slot).filter(|_| slot <= log.chosen()).map(|vote| vote.command);
        let is_write = command.is_some_and(|it| matches!(it.operation, Operation::Put { .. }));
        if is_write && slot > applied[node.index()] {
            applied[node.index()] = slot;
            switch(&mut lanes.bars, node, time, command.map(|it| kv_picture::command(it, true)));
        }
    }
    end_at(&mut lanes.bars, &latest(moment.past.crashes()));
    let leaderships = leaderships(moment, true);
    let begins = |bar: &Bar| {
        LaneEvent::new(bar.node, bar.from, Some(Phrase::new("is-elected")), Tint::Plain)
    };
    // The first leader is no news. Each later one has the promise that completed its quorum.
    for bar in leaderships.iter().skip(1) {
        lanes.events.push(begins(bar));
        let words = Some(Phrase::new("reply-promise"));
        lanes.arrows.push(LaneArrow::received(bar.node, bar.from, words, Tint::Plain));
    }
    if let [_, .., last] = &leaderships[..] {
        lanes.since = Some(Time(last.from.0.saturating_sub(moment.config.heartbeat.0 / 2)));
    }
    lanes.bands = overlaps(&leaderships, "two-leaders");
    lanes
}
