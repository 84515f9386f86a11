//! Lanes with what each server sends, holds back and delivers.

use super::journal::{Journal, Sending, is_delivery};
use super::queues::timestamp_label;
use super::{Moment, waits};
use crate::multicast::config::{Order, SEQUENCER};
use crate::multicast::protocol_info::{INFO, note};
use crate::shared::presentation::lane_bars::latest;
use crate::shared::presentation::lane_order::move_to_middle;
use crate::shared::presentation::past_messages::arrived;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Span};

/// How much of the time before a crash of the sequencer is shown.
const LEAD: Span = Span::millis(10);

pub(super) fn lanes(moment: &Moment<'_>, journal: &Journal<'_>, servers: Vec<NodeId>) -> Lanes {
    let mut lanes = without_bars(moment, journal, servers);
    lanes.bars = waits::all(moment, journal);
    if journal.config.order == Order::Sequencer {
        // Once a message was sent after the sequencer's crash, the earlier rounds are left out.
        let crash = moment.past.crashes().into_iter().rfind(|(_, server)| *server == SEQUENCER);
        let last_sent = journal.sendings.last().map(|sending| sending.time);
        let crash = crash.map(|(time, _)| time).filter(|time| Some(*time) < last_sent);
        lanes.since = crash.map(|time| time - LEAD);
    }
    lanes
}

/// The events and the arrows. All that one handler does is one event.
pub(super) fn without_bars(
    moment: &Moment<'_>,
    journal: &Journal<'_>,
    servers: Vec<NodeId>,
) -> Lanes {
    let mut lanes = Lanes::new(servers);
    for sending in &journal.sendings {
        let mut event =
            LaneEvent::new(sending.node, sending.time, None, journal.tint(sending.text));
        event.stamp.push(journal.cell(sending.text, false));
        lanes.events.push(event);
        lanes.arrows.push(multicast_arrow(journal, sending));
    }
    for note in &journal.notes {
        let is_same = |event: &LaneEvent| event.node == note.node && event.time == note.time;
        let place = lanes.events.iter().rposition(is_same).unwrap_or_else(|| {
            let place = lanes.events.partition_point(|event| event.time <= note.time);
            let tint = journal.tint(note.value("text"));
            lanes.events.insert(place, LaneEvent::new(note.node, note.time, None, tint));
            place
        });
        describe(&mut lanes.events[place], journal, note);
        lanes.arrows.extend(arrow_of_note(journal, note));
    }
    if journal.config.order == Order::Sequencer {
        move_to_middle(&mut lanes, SEQUENCER);
        add_sequencer_arrows(&mut lanes, moment, journal);
    }
    lanes
}

/// The copies of a message say what the order is made of: its number, or its cause.
fn multicast_arrow(journal: &Journal<'_>, sending: &Sending) -> LaneArrow {
    let Sending { node, time, text } = *sending;
    let order = journal.config.order;
    let words = match (order, journal.cause(sending)) {
        (Order::Fifo, _) => journal.label(text),
        (_, Some(cause)) => Phrase::new("after").with("text", text).with("cause", cause),
        (_, None) => Phrase::of(text),
    };
    let mut arrow = LaneArrow::sent(node, time, Some(words), journal.tint(text));
    arrow.is_stressed = !journal.config.is_total();
    arrow
}

/// Adds the message of a note to its event, and says what the server has done with it.
fn describe(event: &mut LaneEvent, journal: &Journal<'_>, note: &Noted) {
    let text = note.value("text");
    let undelivered = journal.cell(text, false);
    if is_delivery(note) {
        let tint = if note.kind == note::DELIVERS_COPY { Tint::Warning } else { undelivered.tint };
        event.stamp.retain(|cell| *cell != undelivered);
        event.stamp.push(Cell::new(journal.label(text), tint, true));
    } else if event.stamp.iter().all(|cell| cell.tint != undelivered.tint) {
        event.stamp.push(undelivered);
    }
    let words = match note.kind {
        note::DELIVERS | note::DELIVERS_OWN if event.words.is_some() => return,
        note::DELIVERS | note::DELIVERS_OWN if event.stamp.len() < 2 => return,
        note::DELIVERS | note::DELIVERS_OWN => Phrase::new("in-order"),
        note::WAITS_FOR_EARLIER | note::WAITS_FOR_CAUSE => Phrase::new("held-back"),
        note::NUMBERS => Phrase::new("gives-number").with("number", note.value("number")),
        note::PROPOSES => Phrase::new("proposes").with("clock", note.value("clock")),
        note::AGREES => Phrase::new("agrees").with("clock", note.value("clock")),
        note::IGNORES_PROPOSALS => timestamp_label("decides-alone", note),
        mistake => {
            event.tint = Tint::Warning;
            Phrase::new(if mistake == note::DELIVERS_COPY { "delivers-again" } else { "too-early" })
        }
    };
    event.words = Some(words);
}

/// The messages that the handler of a note has sent or received, where the note tells more of them.
fn arrow_of_note(journal: &Journal<'_>, note: &Noted) -> Option<LaneArrow> {
    let text = note.value("text");
    let sent = |words| LaneArrow::sent(note.node, note.time, Some(words), journal.tint(text));
    match note.kind {
        note::NUMBERS if note.node_id("by") == Some(SEQUENCER) => {
            Some(sent(journal.label(text)).stressed())
        }
        // The events at both ends say the number.
        note::NUMBERS => Some(LaneArrow::sent(note.node, note.time, None, journal.tint(text))),
        note::IGNORES_PROPOSALS => {
            Some(sent(timestamp_label("with-timestamp", note).with("text", text)))
        }
        note::DELIVERS_COPY => {
            let words = Phrase::new("copy").with("text", text);
            Some(LaneArrow::received(note.node, note.time, Some(words), Tint::Warning))
        }
        _ => None,
    }
}

fn add_sequencer_arrows(lanes: &mut Lanes, moment: &Moment<'_>, journal: &Journal<'_>) {
    // A number that the sequencer sends with its own message would look like a second copy.
    for server in moment.node_ids() {
        for number in latest(arrived(moment.past, &INFO, server, "number")) {
            let is_used = journal.deliveries(server).any(|note| note.time == number.time);
            if number.asked.is_none() && !is_used {
                lanes
                    .arrows
                    .push(LaneArrow::received(server, number.time, None, Tint::Plain).hidden());
            }
        }
    }
    let arrivals = arrived(moment.past, &INFO, SEQUENCER, "multicast");
    for note in journal.notes_of(&[note::NUMBERS]) {
        let arrival = arrivals.iter().rfind(|arrival| arrival.time == note.time);
        if arrival.is_some_and(|arrival| Some(arrival.from) != note.node_id("by")) {
            let text = note.value("text");
            let words = Some(Phrase::new("passed-on").with("text", text));
            lanes.arrows.push(LaneArrow::received(SEQUENCER, note.time, words, journal.tint(text)));
        }
    }
}
