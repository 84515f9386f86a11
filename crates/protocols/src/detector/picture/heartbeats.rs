//! The heartbeats from one node to another along the time: the silences between them, and which of
//! them count.

use super::super::protocol_info::note;
use super::watch::Silence;
use super::{Watch, millis};
use crate::shared::declare::past_messages::number;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Card, Cell, Content, Density, Figure, FigurePlace, Illustration, LaneArrow, LaneEvent,
    LaneMessages, Lanes, Noted, Phrase, Row, Tint,
};
use faultline_kernel::{Span, Time, Value};

/// How many heartbeat intervals the lanes show, and how many to include the way of an old one.
const INTERVALS_SHOWN: u64 = 7;
const INTERVALS_WITH_OLD: u64 = 9;
/// The colour of a heartbeat that is old, or the first of its generation.
const STRESSED: Tint = Tint::Hue(2);

pub(super) fn illustrate(watch: &Watch<'_>) -> Illustration {
    let old = watch.notes(&[note::ACCEPTS_OLD, note::IGNORES_OLD]);
    let window = watch.window(if old.is_empty() { INTERVALS_SHOWN } else { INTERVALS_WITH_OLD });
    let mut lanes = Lanes::new(Vec::from([watch.watched, watch.observer]));
    lanes.messages = LaneMessages::To(watch.observer);
    lanes.sets_others_aside = true;
    lanes.window = Some(window);
    let mut ends_suspicion = false;
    for silence in watch.silences(window) {
        add_silence(watch, &silence, ends_suspicion, &mut lanes);
        ends_suspicion = silence.suspected.is_some() && !silence.was_wrong;
    }
    add_old_heartbeats(watch, &old, &mut lanes);
    add_new_generation(watch, &mut lanes);
    lanes.events.extend(unsent(watch));
    lanes.events.sort_by_key(|event| event.time);

    let mut picture = Illustration::default();
    picture.cards = cards(watch);
    picture.figure = Some(Figure::Lanes(lanes));
    picture.figure_place = FigurePlace::Alone;
    picture.density = Some(Density::Medium);
    picture
}

/// A generation is the time at which it began, here in milliseconds.
fn started(generation: u64) -> u64 {
    millis(Span(generation))
}

fn heartbeat(number: impl Into<Value>) -> Phrase {
    Phrase::new("heartbeat").with("number", number)
}

fn cards(watch: &Watch<'_>) -> Vec<Card> {
    let mut cards = watch.cards();
    let last = watch.peer().map(|peer| peer.last_heartbeat).filter(|beat| beat.generation > 0);
    let row = |id, words: Option<_>| Row::memory(id, words.map(Content::plain).unwrap_or_default());
    cards[watch.observer.index()].rows = Vec::from([
        row("timeout", watch.peer().map(|peer| duration(peer.suspicion_timeout))),
        row("last-counted", last.map(|beat| heartbeat(beat.sequence))),
        row("generation", last.map(|beat| Phrase::of(started(beat.generation)))),
    ]);
    let on_disk = match watch.moment.storages[watch.watched.index()].disk.generation {
        0 => Row::disk("disk", Content::Words(Phrase::new("empty"), Tint::Warning)),
        generation => Row::disk("generation", Content::plain(Phrase::of(started(generation)))),
    };
    cards[watch.watched.index()].rows.push(on_disk);
    cards
}

fn duration(span: Span) -> Phrase {
    Phrase::new("millis").with("count", millis(span))
}

/// A bar for a silence, and one for the suspicion that it has caused.
fn add_silence(watch: &Watch<'_>, silence: &Silence, ends_suspicion: bool, lanes: &mut Lanes) {
    let Silence { from, to, suspected, was_wrong, .. } = *silence;
    let now = watch.moment.now;
    let timeout = millis(silence.window.suspicion_timeout(watch.moment.config));
    let end = suspected.filter(|_| !was_wrong).unwrap_or(to);
    let waited = millis(end.since(from));
    let words = match suspected {
        _ if ends_suspicion => watch.label("trusts-again"),
        // The words of a bar that is mostly out of sight, or has only begun, would stand beside it.
        _ if Some(now.since(from)) > lanes.window => Phrase::default(),
        Some(_) if !was_wrong => Phrase::new("timeout-of").with("timeout", waited),
        None if to == now && waited < timeout / 3 => Phrase::default(),
        None if to == now => {
            Phrase::new("silence").with("silence", waited).with("timeout", timeout)
        }
        Some(_) | None => duration(silence.length()),
    };
    let tint = if suspected.is_some() && !ends_suspicion { Tint::Warning } else { Tint::Good };
    let mut wait = Bar::new(watch.observer, from, Cell::new(words, tint, false));
    wait.until = (end < now || suspected.is_some()).then_some(end);
    lanes.bars.push(wait);

    let Some(since) = suspected else { return };
    let words = if was_wrong { Phrase::default() } else { watch.label("suspects-node") };
    let mut suspicion = Bar::new(watch.observer, since, Cell::new(words, Tint::Warning, true));
    suspicion.until = (to < now).then_some(to);
    lanes.bars.push(suspicion);
    if was_wrong {
        let words = Some(Phrase::new("false-alarm"));
        lanes.events.push(LaneEvent::new(watch.observer, since, words, Tint::Warning));
    }
}

/// The heartbeats that were overtaken, and a single one in flight that is overdue.
fn add_old_heartbeats(watch: &Watch<'_>, overtaken: &[Noted], lanes: &mut Lanes) {
    let Watch { moment, observer, watched } = *watch;
    for old in overtaken {
        let id = if old.kind == note::ACCEPTS_OLD { "counts-old" } else { "ignores-old" };
        lanes.events.push(LaneEvent::new(observer, old.time, Some(Phrase::new(id)), STRESSED));
        let words = Some(heartbeat(old.value("number")));
        let arrow = LaneArrow::received(observer, old.time, words, STRESSED);
        lanes.arrows.push(arrow.with_peer(watched));
    }
    let mut flying = moment.in_flight.clone();
    flying.retain(|(from, to, _)| (*from, *to) == (watched, observer));
    let ([(_, _, beat)], Some(peer)) = (&flying[..], watch.peer()) else { return };
    let waited = moment.clocks[observer.index()].since(peer.received_at);
    if **beat < peer.last_heartbeat || waited.0 > moment.config.heartbeat_interval.0 * 5 / 4 {
        let words = Some(heartbeat(beat.sequence));
        lanes.arrows.push(LaneArrow::in_flight(watched, observer, words, STRESSED));
    }
}

/// The heartbeats on both sides of the latest restart say their generations.
fn add_new_generation(watch: &Watch<'_>, lanes: &mut Lanes) -> Option<()> {
    let Watch { moment, observer, watched } = *watch;
    let first = watch.notes(&[note::HAS_RESTARTED]).last()?.time;
    let last = watch.beats().into_iter().rfind(|time| *time < first)?;
    let mut name_generation = |time, tint| {
        let fields = moment.past.carried(observer, time);
        let generation = started(number(&fields, "life")?);
        let words = Phrase::new("heartbeat-of").with("number", number(&fields, "number")?);
        let arrow =
            LaneArrow::received(observer, time, Some(words.with("started", generation)), tint);
        lanes.arrows.push(arrow.with_peer(watched).stressed());
        Some(generation)
    };
    let (old, new) = (name_generation(last, Tint::Hue(1))?, name_generation(first, STRESSED)?);
    let words = Phrase::new("new-generation").with("new", new).with("old", old);
    lanes
        .events
        .extend((new > old).then(|| LaneEvent::new(observer, first, Some(words), STRESSED)));
    Some(())
}

/// The times at which a node that is down would have sent its next heartbeats.
fn unsent(watch: &Watch<'_>) -> Vec<LaneEvent> {
    let Watch { moment, watched, .. } = *watch;
    let crash = watch.last_crash(watched).filter(|_| moment.memory(watched).is_none());
    let Some(crash) = crash else { return Vec::new() };
    let last = watch.beats().into_iter().rfind(|time| *time <= crash).unwrap_or(crash);
    let interval = moment.config.heartbeat_interval.0;
    let due = (1..=INTERVALS_SHOWN).map(|count| Time(last.0 + count * interval));
    let event = |time| LaneEvent::new(watched, time, Some(Phrase::new("unsent")), Tint::Quiet);
    let missing = due.filter(|time| crash < *time && *time <= moment.now);
    missing.map(|time| event(time).refusal()).collect()
}
