//! What the notes tell of doubts about members: how long they lasted, and what brought the news.

use super::failed_probes::{ACKS, PINGS};
use super::{Moment, about, label, open_suspicion};
use crate::shared::presentation::service_cards::{millis, newest};
use crate::shared::presentation::service_lanes::band;
use crate::shared::presentation::state_bars::state_bars;
use crate::swim::lifeguard::suspicion_time;
use crate::swim::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Bar, Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint};
use faultline_kernel::{NodeId, Span, Time};

/// How many of the latest notes are read.
pub(super) const NOTES_MAX: usize = 400;
pub(super) const SUSPICIONS: [u8; 2] = [note::SUSPECTS, note::LEARNS_SUSPICION];
pub(super) const VERDICTS: [u8; 3] = [note::CONFIRMS, note::CONFIRMS_AT_ONCE, note::LEARNS_CONFIRM];
const OTHER_KINDS: [u8; 12] = [
    note::ASKS_OTHERS,
    note::REACHED_THROUGH,
    note::REFUTES,
    note::CLEARS_SUSPICION,
    note::LEARNS_OWN_CONFIRM,
    note::LEARNS_MEMBER,
    note::LEARNS_LEAVE,
    note::COUNTS_ACCUSER,
    note::HEALTH_WORSENS,
    note::HEALTH_IMPROVES,
    note::REFUTES_FOR_OTHER,
    note::DOES_NOT_REFUTE,
];

pub(super) fn latest_notes(moment: &Moment<'_>) -> Vec<Noted> {
    let notes = moment.notes(&[&SUSPICIONS[..], &VERDICTS, &OTHER_KINDS].concat());
    newest(&notes, NOTES_MAX).to_vec()
}

pub(super) fn is_suspicion(note: &Noted) -> bool {
    SUSPICIONS.contains(&note.kind)
}

pub(super) fn is_verdict(note: &Noted) -> bool {
    VERDICTS.contains(&note.kind)
}

/// Whether a member has learned that another is alive, and has refuted a suspicion.
fn is_refutation(note: &Noted) -> bool {
    matches!(note.kind, note::CLEARS_SUSPICION | note::LEARNS_MEMBER)
        && note.number("incarnation") > Some(0)
}

pub(super) fn lasts_at(bar: &Bar, time: Time) -> bool {
    bar.from < time && bar.until.is_none_or(|until| time < until)
}

/// Adds the first ping or ack that a member has had from its suspect during a suspicion, or the
/// last one if the axis is to scale and has space for it.
pub(super) fn add_sign_of_life(moment: &Moment<'_>, bar: &Bar, suspect: NodeId, lanes: &mut Lanes) {
    let mut signs = moment.past.arrivals(bar.node).into_iter().filter(|arrival| {
        let is_probe = PINGS.contains(&arrival.kind) || ACKS.contains(&arrival.kind);
        is_probe && arrival.from == suspect && lasts_at(bar, arrival.time)
    });
    let sign = if lanes.is_to_scale { signs.next_back() } else { signs.next() };
    let Some(sign) = sign else { return };
    let words = Phrase::new(if ACKS.contains(&sign.kind) { "ack" } else { "ping" });
    let arrow = LaneArrow::received(bar.node, sign.time, Some(words), Tint::Good);
    lanes.arrows.push(arrow.with_peer(suspect));
    let words = Some(Phrase::new("changes-nothing"));
    lanes.events.push(LaneEvent::new(bar.node, sign.time, words, Tint::Warning).refusal());
}

/// Says how long a running suspect has to refute a suspicion, or after how long it ran out.
pub(super) fn add_limit(moment: &Moment<'_>, bar: &mut Bar, suspect: NodeId, lanes: &mut Lanes) {
    let ends_it =
        |it: &Noted| it.node == bar.node && about(it) == suspect && Some(it.time) == bar.until;
    if let Some(verdict) = moment.notes(&VERDICTS).into_iter().find(ends_it) {
        let lasted = Span::millis(millis(verdict.time.since(bar.from)));
        lanes.bands.push(band(bar.from, bar.until, Phrase::new("unrefuted").with("time", lasted)));
    } else if let Some((node, suspicion)) = open_suspicion(moment, bar.node, suspect)
        && moment.memory(suspect).is_some()
    {
        let allowed = Span::millis(millis(suspicion_time(suspicion, node, moment.config)));
        bar.cell.text = Phrase::new("allows").with("member", suspect).with("time", allowed);
        bar.is_timed = false;
        bar.until = Some(bar.from + allowed).filter(|end| lanes.is_to_scale && *end > moment.now);
    }
}

/// The times in which a member suspects another, counts it as faulty, or believes its refutation.
/// All notes are about that other. With `has_numbers`, a suspicion says its incarnation number.
pub(super) fn beliefs(moment: &Moment<'_>, notes: &[Noted], has_numbers: bool) -> Vec<Bar> {
    let suspects = if has_numbers { "suspects-incarnation" } else { "suspects" };
    let change = |note: &Noted| {
        let cell = |id, tint, is_filled| Some(Cell::new(label(id, note), tint, is_filled));
        let cell = match note.kind {
            _ if is_suspicion(note) => cell(suspects, Tint::Warning, true),
            _ if is_verdict(note) => cell("is-faulty", Tint::Quiet, true),
            _ if is_refutation(note) => cell("is-alive", Tint::Good, false),
            note::REFUTES_FOR_OTHER => cell("forges", Tint::Hue(2), true),
            note::LEARNS_MEMBER | note::CLEARS_SUSPICION | note::LEARNS_LEAVE => None,
            _ => return None,
        };
        Some((note.time, note.node, cell))
    };
    let mut bars = state_bars(notes.iter().filter_map(change), moment.past);
    bars.retain(|bar| bar.until != Some(bar.from));
    for bar in &mut bars {
        bar.is_timed = notes.iter().any(|note| note.kind == note::SUSPECTS && begins(note, bar));
    }
    bars
}

/// Whether a bar began with a note.
pub(super) fn begins(note: &Noted, bar: &Bar) -> bool {
    note.node == bar.node && note.time == bar.from
}

/// The labels of a piece of news: by itself, on a ping and on an ack.
pub(super) struct News {
    pub(super) alone: &'static str,
    on_ping: &'static str,
    on_ack: &'static str,
    pub(super) tint: Tint,
}

/// What a member was told, by its note.
pub(super) fn news(note: &Noted) -> Option<News> {
    let (alone, on_ping, on_ack, tint) = match note.kind {
        note::LEARNS_SUSPICION | note::REFUTES | note::DOES_NOT_REFUTE => {
            ("is-suspected", "ping-suspected", "ack-suspected", Tint::Warning)
        }
        note::LEARNS_CONFIRM | note::LEARNS_OWN_CONFIRM => {
            ("is-faulty", "ping-faulty", "ack-faulty", Tint::Plain)
        }
        _ if is_refutation(note) => ("is-alive", "ping-alive", "ack-alive", Tint::Good),
        _ => return None,
    };
    Some(News { alone, on_ping, on_ack, tint })
}

/// The ping or ack that has brought a member the news of a note.
pub(super) fn carrier(moment: &Moment<'_>, note: &Noted) -> Option<LaneArrow> {
    let news = news(note)?;
    let teller = note.node_id("from")?;
    let mut arrivals = moment.past.arrivals(note.node);
    arrivals.retain(|arrival| arrival.time == note.time && arrival.from == teller);
    let id = match arrivals[..] {
        [only] if PINGS.contains(&only.kind) => Some(news.on_ping),
        [only] if ACKS.contains(&only.kind) => Some(news.on_ack),
        [] | [_] => Some(news.alone),
        // Of several that have waited for a paused member, the note does not say which had it.
        _ => None,
    };
    let words = id.map(|id| label(id, note));
    let tint = if words.is_some() { news.tint } else { Tint::Quiet };
    Some(LaneArrow::received(note.node, note.time, words, tint).with_peer(teller))
}

/// What a member has done when it heard of a doubt about itself.
pub(super) fn reaction(note: &Noted) -> Option<LaneEvent> {
    let (id, tint) = match note.kind {
        note::REFUTES => ("refutes", Tint::Good),
        note::DOES_NOT_REFUTE => ("keeps-silent", Tint::Warning),
        note::LEARNS_OWN_CONFIRM => ("starts-anew", Tint::Hue(2)),
        _ => return None,
    };
    Some(LaneEvent::new(note.node, note.time, Some(label(id, note)), tint))
}
