//! What the notes tell of doubts about members: how long they lasted, and what brought the news.

use super::super::lifeguard::suspicion_time;
use super::super::protocol_info::note;
use super::failed_probes::{ACKS, PINGS};
use super::{Moment, SUSPECTING, about, label, open_suspicion};
use crate::shared::declare::state_bars::state_bars;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Band, Bar, Cell, LaneArrow, LaneEvent, Lanes, Noted, Phrase, Tint,
};
use faultline_kernel::{Span, Time};

/// How many of the latest notes are read.
pub(super) const NOTES_MAX: usize = 400;
const KINDS: [u8; 17] = [
    note::ASKS_OTHERS,
    note::REACHED_THROUGH,
    note::SUSPECTS,
    note::LEARNS_SUSPICION,
    note::REFUTES,
    note::CLEARS_SUSPICION,
    note::CONFIRMS,
    note::CONFIRMS_AT_ONCE,
    note::LEARNS_CONFIRM,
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
    let mut notes = moment.notes(&KINDS);
    notes.split_off(notes.len().saturating_sub(NOTES_MAX))
}

pub(super) fn is_suspicion(note: &Noted) -> bool {
    matches!(note.kind, note::SUSPECTS | note::LEARNS_SUSPICION)
}

pub(super) fn is_verdict(note: &Noted) -> bool {
    matches!(note.kind, note::CONFIRMS | note::CONFIRMS_AT_ONCE | note::LEARNS_CONFIRM)
}

/// Whether a member has learned that another is alive, and has refuted a suspicion.
fn is_refutation(note: &Noted) -> bool {
    matches!(note.kind, note::CLEARS_SUSPICION | note::LEARNS_MEMBER)
        && note.number("incarnation") > Some(0)
}

/// A time in which a member believes one thing of another, and the note with which it began.
pub(super) struct Belief {
    pub(super) cause: Noted,
    pub(super) bar: Bar,
}

impl Belief {
    pub(super) fn lasts_at(&self, time: Time) -> bool {
        self.bar.from < time && self.bar.until.is_none_or(|until| time < until)
    }

    /// Adds the first ping or ack that the member has had from its suspect during this suspicion,
    /// or the last one if the axis is to scale and has space for it.
    pub(super) fn add_sign_of_life(&self, moment: &Moment<'_>, lanes: &mut Lanes) {
        let member = self.cause.node;
        let mut signs = moment.past.arrivals(member).into_iter().filter(|arrival| {
            let is_probe = PINGS.contains(&arrival.kind) || ACKS.contains(&arrival.kind);
            is_probe && arrival.from == about(&self.cause) && self.lasts_at(arrival.time)
        });
        let sign = if lanes.is_to_scale { signs.next_back() } else { signs.next() };
        let Some(sign) = sign else { return };
        let words = Phrase::new(if ACKS.contains(&sign.kind) { "ack" } else { "ping" });
        let arrow = LaneArrow::received(member, sign.time, Some(words), Tint::Good);
        lanes.arrows.push(arrow.with_peer(sign.from));
        let words = Some(Phrase::new("changes-nothing"));
        lanes.events.push(LaneEvent::new(member, sign.time, words, Tint::Warning).refusal());
    }

    /// Says how long a running suspect has to refute this suspicion, or after how long it ran out.
    pub(super) fn add_limit(&mut self, moment: &Moment<'_>, notes: &[Noted], lanes: &mut Lanes) {
        let whole_millis = |span: Span| Span::millis(span.0 / 1_000);
        let suspect = about(&self.cause);
        let bar = &mut self.bar;
        let ends_it = |note: &&Noted| note.node == bar.node && Some(note.time) == bar.until;
        if let Some(verdict) = notes.iter().filter(ends_it).find(|note| is_verdict(note)) {
            let lasted = whole_millis(verdict.time.since(bar.from));
            let words = Phrase::new("unrefuted").with("time", lasted);
            let mut band = Band::new(bar.from, words, Tint::Warning);
            band.until = bar.until;
            lanes.bands.push(band);
        } else if let Some((node, suspicion)) = open_suspicion(moment, bar.node, suspect)
            && moment.memory(suspect).is_some()
        {
            let allowed = whole_millis(suspicion_time(suspicion, node, moment.config));
            bar.cell.text = Phrase::new("allows").with("member", suspect).with("time", allowed);
            bar.is_timed = false;
            bar.until =
                Some(bar.from + allowed).filter(|end| lanes.is_to_scale && *end > moment.now);
        }
    }
}

/// The times in which a member suspects another, counts it as faulty, or believes its refutation.
/// All notes are about that other. With `has_numbers`, a suspicion says its incarnation number.
pub(super) fn beliefs(moment: &Moment<'_>, notes: &[Noted], has_numbers: bool) -> Vec<Belief> {
    let suspects = if has_numbers { "suspects-incarnation" } else { "suspects" };
    let mut causes = Vec::new();
    let mut changes = Vec::new();
    for note in notes {
        let cell = |id, tint, is_filled| Some(Cell::new(label(id, note), tint, is_filled));
        let cell = match note.kind {
            _ if is_suspicion(note) => cell(suspects, SUSPECTING, true),
            _ if is_verdict(note) => cell("is-faulty", Tint::Quiet, true),
            _ if is_refutation(note) => cell("is-alive", Tint::Good, false),
            note::REFUTES_FOR_OTHER => cell("forges", Tint::Hue(2), true),
            note::LEARNS_MEMBER | note::CLEARS_SUSPICION | note::LEARNS_LEAVE => None,
            _ => continue,
        };
        causes.extend(cell.is_some().then_some(*note));
        changes.push((note.time, note.node, cell));
    }
    let belief = |(cause, mut bar): (Noted, Bar)| {
        bar.is_timed = cause.kind == note::SUSPECTS;
        Belief { cause, bar }
    };
    let all = causes.into_iter().zip(state_bars(changes, moment.past)).map(belief);
    all.filter(|belief| belief.bar.until != Some(belief.bar.from)).collect()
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
