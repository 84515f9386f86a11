//! The store's lane: its number or its highest token along the time, and what reads and writes say.

use super::{Moment, Wording, tint};
use crate::locks::Message;
use crate::locks::config::STORE;
use crate::locks::protocol_info::{INFO, note};
use crate::shared::presentation::lane_bars::switch;
use crate::shared::presentation::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Time};

/// How many reads and how many writes get their tokens as words: the latest.
const WORDED_MAX: usize = 8;

/// A read or a write that has reached the store.
struct Access {
    time: Time,
    from: NodeId,
    /// What it writes.
    value: Option<u64>,
    token: u64,
}

fn accesses(moment: &Moment<'_>) -> Vec<Access> {
    let mut accesses: Vec<Access> = Vec::new();
    for id in ["read", "write"] {
        for arrival in arrived(moment.past, &INFO, STORE, id).iter().rev().take(WORDED_MAX) {
            let fields = moment.past.carried(STORE, arrival.time);
            let value = number(&fields, "value");
            let token = number(&fields, "token").unwrap_or(0);
            if value.is_some() == (id == "write") {
                accesses.push(Access { time: arrival.time, from: arrival.from, value, token });
            }
        }
    }
    accesses.sort_by_key(|access| access.time);
    accesses
}

fn event(time: Time, words: Phrase, tint: Tint) -> LaneEvent {
    LaneEvent::new(STORE, time, Some(words), tint)
}

/// A bar for each number, in the colour of its writer, and the tokens that the store lets pass.
pub(super) fn add_numbers(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[Noted], say: Wording) {
    let accesses = accesses(moment);
    // The first number is known if it was read before any write, or is still there.
    let mut before = match notes.iter().find(|it| matches!(it.kind, note::WORKS | note::STORES)) {
        Some(first) => first.number("value").filter(|_| first.kind == note::WORKS),
        None => Some(moment.storages[STORE.index()].disk.store.value.into()),
    };
    let times = notes.iter().map(|noted| noted.time).chain(accesses.iter().map(|it| it.time));
    if let (Some(begin), Some(value)) = (times.min(), before) {
        let cell = Cell::new(Phrase::of(value), Tint::Plain, false);
        switch(&mut lanes.bars, STORE, begin, Some(cell));
    }
    for write in notes.iter().filter(|noted| noted.kind == note::STORES) {
        let value = write.number("value");
        let mut of_writer = lanes.bars.iter().filter(|bar| Some(bar.node) == write.node_id("of"));
        let work = of_writer.rfind(|bar| bar.from <= write.time);
        let (words, tint) = match value == before {
            true => (Phrase::new("number-again").with("value", value), Tint::Warning),
            false => (Phrase::of(value), work.map_or(Tint::Plain, |bar| bar.cell.tint)),
        };
        switch(&mut lanes.bars, STORE, write.time, Some(Cell::new(words, tint, true)));
        before = value;
    }
    for (place, access) in accesses.iter().enumerate() {
        let highest = accesses[..place].iter().map(|earlier| earlier.token).max();
        let is_stored = notes.iter().any(|it| it.kind == note::STORES && it.time == access.time);
        let is_unnoted = access.value.is_none() && moment.config.sabotage.read_without_token;
        let id = match highest {
            Some(highest) if is_stored && access.token < highest => "accepts-old-token",
            Some(highest) if is_unnoted && access.token > highest => "ignores-token",
            _ => continue,
        };
        let words = Phrase::new(id).with("token", access.token);
        lanes.events.push(event(access.time, words, Tint::Warning));
    }
    add_accesses(lanes, moment, notes, &accesses, say);
}

/// A bar for each highest token, unless the latest accesses do not explain the present one.
pub(super) fn add_fences(lanes: &mut Lanes, moment: &Moment<'_>, notes: &[Noted]) {
    let accesses = accesses(moment);
    let mut bars = Vec::new();
    let mut highest = 0;
    for access in &accesses {
        if access.token > highest {
            highest = access.token;
            let words = Phrase::new("saw-token").with("token", highest);
            let cell = Cell::new(words, Tint::Hue(highest), false);
            switch(&mut bars, STORE, access.time, Some(cell));
        }
    }
    if highest == moment.storages[STORE.index()].disk.store.highest_token {
        lanes.bars.extend(bars);
    }
    for write in notes.iter().filter(|noted| noted.kind == note::STORES) {
        let words = Phrase::new("stores").with("value", write.value("value"));
        lanes.events.push(event(write.time, words, Tint::Good));
    }
    add_accesses(lanes, moment, notes, &accesses, Wording::Tokens);
}

/// Reads and writes say on which condition they hold, and refusals why it did not.
fn add_accesses(
    lanes: &mut Lanes,
    moment: &Moment<'_>,
    notes: &[Noted],
    accesses: &[Access],
    wording: Wording,
) {
    let words = |value: Option<u64>, token: u64| {
        let id = match value {
            None if token == 0 => "sent-read",
            None => "read-with-token",
            Some(_) if wording == Wording::Tokens => "write-with-token",
            Some(_) if token > 0 || moment.config.sabotage.ignore_changes => "writes",
            Some(_) => "write-if-unchanged",
        };
        let old = value.map(|value| value.saturating_sub(1));
        Some(Phrase::new(id).with("token", token).with("value", value).with("old", old))
    };
    for &Access { time, from, value, token } in accesses {
        let arrow = LaneArrow::received(STORE, time, words(value, token), tint(from, token));
        lanes.arrows.push(arrow.with_peer(from));
    }
    let to_store = || moment.in_flight.iter().filter(|(_, to, _)| *to == STORE).take(WORDED_MAX);
    for &(from, _, message) in to_store() {
        if let Message::Write { token, value, .. } = *message
            && to_store().filter(|(sender, ..)| *sender == from).count() == 1
        {
            let words = words(Some(value.into()), token);
            lanes.arrows.push(LaneArrow::in_flight(from, STORE, words, tint(from, token)));
        }
    }
    for noted in notes {
        let words = match noted.kind {
            note::REFUSES_TOKEN => Phrase::new("refuses-token")
                .with("token", noted.value("token"))
                .with("highest", noted.value("highest")),
            note::REFUSES_VALUE => Phrase::new("refuses-value").with("value", noted.value("value")),
            _ => continue,
        };
        lanes.events.push(event(noted.time, words, Tint::Warning).refusal());
    }
}
