//! The store's lane: its number or its highest token along the time, and what reads and writes say.

use super::super::config::STORE;
use super::super::protocol_info::{INFO, note};
use super::super::{Config, Locks, Message};
use super::{View, own_tint, tint};
use crate::shared::declare::lane_bars::switch;
use crate::shared::declare::past_messages::{arrived, number};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Illustrated, LaneArrow, LaneEvent, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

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

fn accesses(moment: &Illustrated<'_, Locks>) -> Vec<Access> {
    let mut accesses: Vec<Access> = Vec::new();
    for id in ["read", "write"] {
        let all = arrived(moment.past, &INFO, STORE, id);
        for arrival in &all[all.len().saturating_sub(WORDED_MAX)..] {
            let (time, fields) = (arrival.time, moment.past.carried(STORE, arrival.time));
            let (value, token) = (number(&fields, "value"), number(&fields, "token").unwrap_or(0));
            if value.is_some() == (id == "write") {
                let place = accesses.partition_point(|it| it.time <= time);
                accesses.insert(place, Access { time, from: arrival.from, value, token });
            }
        }
    }
    accesses
}

/// Adds the store's bars and events to lanes that have those of the workers.
pub(super) fn add(
    lanes: &mut Lanes,
    moment: &Illustrated<'_, Locks>,
    view: View,
    notes: &[PastNote],
) {
    let (config, accesses) = (moment.config, accesses(moment));
    let Some(&(begin, ..)) = notes.first() else { return };
    // Without a lock, the first note is the answer to the first read.
    let begin = accesses.first().map_or(begin, |it| it.time.min(begin));
    let is_fence = view.has_fence(config);
    match is_fence {
        true => add_fences(lanes, moment, &accesses),
        false => add_numbers(lanes, moment, notes, begin),
    }
    let mut before = Value::Nothing;
    for &(time, _, told) in notes.iter().filter(|it| it.1 == STORE) {
        let [first, second, third, _] = told.args;
        let event = |words, tint| LaneEvent::new(STORE, time, Some(words), tint);
        let event = match told.kind {
            note::STORES if is_fence => match core::mem::replace(&mut before, first) == first {
                true => event(Phrase::new("stores-again").with("value", first), Tint::Warning),
                false => match overtaken(&accesses, time) {
                    Some(old) => event(Phrase::new("accepts").with("token", old), Tint::Warning),
                    None => event(Phrase::new("stores").with("value", first), Tint::Good),
                },
            },
            note::STORES if view.is_of_holders() => {
                let Some(old) = overtaken(&accesses, time) else { continue };
                event(Phrase::new("accepts").with("token", old), Tint::Warning)
            }
            note::REFUSES_TOKEN => {
                let words = Phrase::new("old-token").with("token", second).with("highest", third);
                event(words, Tint::Warning).refusal()
            }
            note::REFUSES_VALUE => {
                event(Phrase::new("changed").with("value", third), Tint::Warning).refusal()
            }
            _ => continue,
        };
        insert(lanes, event);
    }
    add_words(lanes, moment, view, &accesses);
}

fn insert(lanes: &mut Lanes, event: LaneEvent) {
    let place = lanes.events.partition_point(|it| it.time <= event.time);
    lanes.events.insert(place, event);
}

/// The token of the write at this time, if a higher one has reached the store before.
fn overtaken(accesses: &[Access], time: Time) -> Option<u64> {
    let token = accesses.iter().find(|it| it.time == time)?.token;
    accesses.iter().any(|it| it.time < time && it.token > token).then_some(token)
}

/// A bar for each number, in the colour of its writer.
fn add_numbers(lanes: &mut Lanes, moment: &Illustrated<'_, Locks>, notes: &[PastNote], at: Time) {
    let mut writes = notes.iter().filter(|it| it.2.kind == note::STORES).peekable();
    // The first number is known if it was read before any write, or is still there.
    let read = notes.iter().find(|it| matches!(it.2.kind, note::WORKS | note::STORES));
    let mut before = match (read.filter(|it| it.2.kind == note::WORKS), writes.peek()) {
        (Some(read), _) => Some(read.2.args[0]),
        (None, None) => Some(moment.storages[STORE.index()].disk.store.value.into()),
        (None, Some(_)) => None,
    };
    let first = before.map(|value| Cell::new(Phrase::of(value), Tint::Plain, false));
    switch(&mut lanes.bars, STORE, at, first);
    for &(time, _, told) in writes {
        let [value, writer, ..] = told.args;
        let mut earlier = lanes.bars.iter().rev().filter(|it| it.from <= time);
        let own = earlier.find(|it| writer == it.node.into()).map(|it| it.cell.tint);
        let cell = match before.replace(value) == Some(value) {
            true => Cell::new(Phrase::new("again").with("value", value), Tint::Warning, true),
            false => Cell::new(Phrase::of(value), own.unwrap_or(Tint::Plain), true),
        };
        switch(&mut lanes.bars, STORE, time, Some(cell));
    }
}

/// A bar for each highest token, unless the latest accesses do not explain the present one.
fn add_fences(lanes: &mut Lanes, moment: &Illustrated<'_, Locks>, accesses: &[Access]) {
    let (mut bars, mut highest) = (Vec::new(), 0);
    for access in accesses {
        if access.token > highest {
            highest = access.token;
            let words = Phrase::new("fence").with("token", highest);
            let cell = Cell::new(words, Tint::Hue(highest), false);
            switch(&mut bars, STORE, access.time, Some(cell));
        }
    }
    if highest == moment.storages[STORE.index()].disk.store.highest_token {
        lanes.bars.extend(bars);
    }
}

/// What a write says, or without a value a read.
fn said(config: &Config, view: View, value: Option<u64>, token: u64) -> Option<Phrase> {
    let id = match value {
        None if token == 0 => "sent-read",
        None => "read-with",
        Some(_) if token > 0 && view.has_tokens() => "write-with",
        Some(_) if token > 0 || config.sabotage.ignore_changes => "write",
        Some(_) => "write-if",
    };
    let words = Phrase::new(id).with("token", token).with("value", value);
    Some(words.with("old", value.map(|value| value.saturating_sub(1))))
}

/// Reads and writes say on which condition they hold: their token, or the old number.
fn add_words(lanes: &mut Lanes, moment: &Illustrated<'_, Locks>, view: View, all: &[Access]) {
    let config = moment.config;
    let colour = |from, token: u64| if token == 0 { own_tint(from) } else { tint(token.into()) };
    for (place, &Access { time, from, value, token }) in all.iter().enumerate() {
        let words = said(config, view, value, token);
        let arrow = LaneArrow::received(STORE, time, words, colour(from, token));
        lanes.arrows.push(arrow.with_peer(from));
        let is_ignored = config.sabotage.read_without_token && value.is_none();
        if is_ignored && all[..place].last().is_some_and(|it| it.token < token) {
            let words = Some(Phrase::new("not-noted").with("token", token));
            insert(lanes, LaneEvent::new(STORE, time, words, Tint::Warning));
        }
    }
    let to_store = || moment.in_flight.iter().filter(|it| it.1 == STORE).take(2 * WORDED_MAX);
    for &(from, _, message) in to_store() {
        if let Message::Write { token, value, .. } = *message
            && to_store().filter(|it| it.0 == from).count() == 1
        {
            let words = said(config, view, Some(value.into()), token);
            lanes.arrows.push(LaneArrow::in_flight(from, STORE, words, colour(from, token)));
        }
    }
}
