//! Bars for the times in which a server waits for a message or for a number, or should have waited.

use super::Moment;
use super::journal::Journal;
use crate::multicast::config::{Order, SEQUENCER};
use crate::multicast::protocol_info::{INFO, note};
use crate::shared::presentation::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time, Value};

/// A shorter wait for a number does not say how long it is.
const TIMED_MIN: Span = Span::millis(50);
/// How many of the messages that a server has received are looked at: the latest.
const RECEIVED_MAX: usize = 8;

/// All waits. Where a server waits for several things, the bar is that of the oldest.
pub(super) fn all(moment: &Moment<'_>, journal: &Journal<'_>) -> Vec<Bar> {
    let mut waits = of_senders(moment, journal);
    waits.extend(of_receivers(moment, journal));
    waits.extend(journal.notes.iter().filter_map(|note| for_cause(journal, note)));
    waits.sort_by_key(|wait| wait.from);
    let mut bars: Vec<Bar> = Vec::new();
    for mut wait in waits {
        if let Some(before) = bars.iter().rfind(|bar| bar.node == wait.node) {
            let Some(until) = before.until else { continue };
            wait.from = wait.from.max(until);
        }
        if wait.until.is_none_or(|until| until > wait.from) {
            bars.push(wait);
        }
    }
    bars
}

/// With a sequencer, a server waits for the number of its own message.
pub(super) fn of_senders(moment: &Moment<'_>, journal: &Journal<'_>) -> Vec<Bar> {
    let sendings = journal.sendings.iter().filter(|sending| needs_numbers(journal, sending.node));
    sendings.map(|it| for_number(moment, journal, it.node, it.time, it.text)).collect()
}

/// A server that has received a message waits for its number, as its sender does.
fn of_receivers(moment: &Moment<'_>, journal: &Journal<'_>) -> Vec<Bar> {
    let mut waits = Vec::new();
    for server in moment.node_ids().into_iter().filter(|it| needs_numbers(journal, *it)) {
        let arrivals = arrived(moment.past, &INFO, server, "multicast");
        for arrival in arrivals.iter().rev().take(RECEIVED_MAX) {
            let fields = moment.past.carried(server, arrival.time);
            let Some(&(_, text)) = fields.iter().find(|(name, _)| *name == "text") else {
                continue;
            };
            let Some(sending) = journal.sending(text, arrival.time) else { continue };
            if journal.delivery(server, text, sending.time).is_none_or(|it| it > arrival.time) {
                waits.push(for_number(moment, journal, server, arrival.time, text));
            }
        }
    }
    waits
}

fn needs_numbers(journal: &Journal<'_>, server: NodeId) -> bool {
    journal.config.order == Order::Sequencer && server != SEQUENCER
}

fn for_number(
    moment: &Moment<'_>,
    journal: &Journal<'_>,
    server: NodeId,
    from: Time,
    text: Value,
) -> Bar {
    let cell = Cell::new(Phrase::new("waits-for-number"), journal.tint(text), false);
    let mut bar = Bar::new(server, from, cell);
    bar.until = journal.delivery(server, text, from);
    bar.is_timed = bar.until.unwrap_or(moment.now).since(from) >= TIMED_MIN;
    bar
}

/// The time in which a server holds a message back, or lacks the one that should have gone first.
fn for_cause(journal: &Journal<'_>, note: &Noted) -> Option<Bar> {
    let is_held = matches!(note.kind, note::WAITS_FOR_EARLIER | note::WAITS_FOR_CAUSE);
    if !is_held && !matches!(note.kind, note::SKIPS_MISSING | note::IGNORES_CAUSE) {
        return None;
    }
    let text = note.value("text");
    let cause = journal.sending(text, note.time).and_then(|sending| journal.cause(sending));
    let is_missing = |cause: &Value| {
        journal.delivery(note.node, *cause, Time::ZERO).is_none_or(|time| time > note.time)
    };
    let naming = |id, cause| Phrase::new(id).with_phrase("message", journal.label(cause));
    let (words, tint, ends_with) = match (cause.filter(is_missing), is_held) {
        (Some(cause), true) => (naming("waits-for", cause), journal.tint(text), text),
        (None, true) => (Phrase::new("held-back"), journal.tint(text), text),
        (Some(cause), false) => (naming("did-not-wait", cause), Tint::Warning, cause),
        (None, false) => return None,
    };
    let mut bar = Bar::new(note.node, note.time, Cell::new(words, tint, false));
    bar.until = journal.delivery(note.node, ends_with, note.time);
    bar.is_timed = !is_held;
    Some(bar)
}
