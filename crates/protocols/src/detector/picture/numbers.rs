//! The generations and numbers of one node's heartbeats, and which of them the observer counts.

use super::super::Detector;
use super::super::protocol_info::note;
use super::OBSERVER;
use super::watch::peer;
use crate::shared::declare::lane_bars::{end_at, latest, switch};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Illustrated, LaneArrow, LaneEvent, Lanes, Phrase, Row, Tint,
};
use faultline_kernel::{NodeId, Time, Value};

/// Of how many of the latest heartbeats the generation is looked up.
const BEATS_MAX: usize = 8;
/// The colour of a heartbeat that is held up, and of a node's latest generation after a crash.
const STRESSED: Tint = Tint::Hue(2);

/// A generation is the time at which it began, here in milliseconds.
fn started(generation: u64) -> u64 {
    generation / 1_000
}

pub(super) fn add(
    moment: &Illustrated<'_, Detector>,
    about: NodeId,
    cards: &mut [Card],
    lanes: &mut Lanes,
) {
    let last = peer(moment, OBSERVER, about).map(|it| it.last_heartbeat);
    let last = last.filter(|it| it.generation > 0);
    let words = |it: Option<Phrase>| it.map(Content::plain).unwrap_or_default();
    let number = last.map(|it| Phrase::new("number").with("number", it.sequence));
    cards[OBSERVER.index()].rows.push(Row::memory("last", words(number)));
    verdicts(moment, about, lanes);
    if moment.config.accept_old {
        lanes.arrows.extend(held_up(moment, about));
        return;
    }
    let generation = |it| words(Some(it).filter(|it| *it > 0).map(|it| Phrase::of(started(it))));
    let known = last.map_or(0, |it| it.generation);
    cards[OBSERVER.index()].rows.insert(0, Row::memory("generation", generation(known)));
    let on_disk = moment.storages[about.index()].disk.generation;
    let disk = if on_disk > 0 {
        generation(on_disk)
    } else {
        Content::Words(Phrase::new("empty"), Tint::Warning)
    };
    cards[about.index()]
        .rows
        .push(Row::disk(if on_disk > 0 { "generation" } else { "disk" }, disk));
    generations(moment, about, lanes);
}

/// When the observer has trusted the node and when not, and what it made of odd heartbeats.
fn verdicts(moment: &Illustrated<'_, Detector>, about: NodeId, lanes: &mut Lanes) {
    let kinds = [
        note::SUSPECTS,
        note::SUSPECTS_BY_PHI,
        note::TRUSTS_AGAIN,
        note::HAS_RESTARTED,
        note::ACCEPTS_OLD,
        note::IGNORES_OLD,
    ];
    let mut notes = moment.past.notes(&kinds);
    notes.retain(|it| it.1 == OBSERVER && it.2.args[0] == about.into());
    let cell =
        |id, tint, filled| Some(Cell::new(Phrase::new(id).with("node", about), tint, filled));
    let (mut bars, mut old) = (Vec::new(), None);
    switch(&mut bars, OBSERVER, Time::ZERO, cell("trusts-it", Tint::Good, false));
    for (time, _, told) in latest(notes) {
        let next = match told.kind {
            note::ACCEPTS_OLD | note::IGNORES_OLD => {
                let id = if told.kind == note::ACCEPTS_OLD { "counts-old" } else { "ignores-old" };
                lanes.events.push(LaneEvent::new(OBSERVER, time, Some(Phrase::new(id)), STRESSED));
                let words = Some(Phrase::new("number").with("number", told.args[1]));
                lanes
                    .arrows
                    .push(LaneArrow::received(OBSERVER, time, words, STRESSED).with_peer(about));
                old = Some(time);
                continue;
            }
            note::TRUSTS_AGAIN if old == Some(time) => cell("trusts-again", STRESSED, true),
            note::TRUSTS_AGAIN | note::HAS_RESTARTED => cell("trusts-it", Tint::Good, false),
            _ => cell("suspects-it", Tint::Warning, false),
        };
        switch(&mut bars, OBSERVER, time, next);
    }
    end_at(&mut bars, &moment.past.crashes());
    lanes.bars = bars;
}

/// The only heartbeat in flight, if it has been so for a quarter of an interval.
fn held_up(moment: &Illustrated<'_, Detector>, about: NodeId) -> Option<LaneArrow> {
    let mut flying = moment.in_flight.iter().filter(|it| (it.0, it.1) == (about, OBSERVER));
    let beat = flying.next().filter(|_| flying.next().is_none())?.2;
    let is_late = match &moment.storages[about.index()].node {
        Some(node) if node.own_heartbeat == *beat => {
            let flown = moment.clocks[about.index()].since(node.heartbeat_sent_at);
            flown.0 > moment.config.heartbeat_interval.0 / 4
        }
        Some(_) => true,
        None => peer(moment, OBSERVER, about).is_some_and(|it| it.last_heartbeat > *beat),
    };
    let words = Some(Phrase::new("number").with("number", beat.sequence));
    is_late.then(|| LaneArrow::in_flight(about, OBSERVER, words, STRESSED))
}

/// Gives the heartbeats of each generation a colour. The latest of each says its generation.
fn generations(moment: &Illustrated<'_, Detector>, about: NodeId, lanes: &mut Lanes) {
    let mut arrivals = moment.past.arrivals(OBSERVER);
    arrivals.retain(|it| it.from == about);
    let arrived = arrivals[arrivals.len().saturating_sub(BEATS_MAX)..].iter().filter_map(|it| {
        let fields = moment.past.carried(OBSERVER, it.time);
        let [(_, Value::Number(life)), (_, Value::Number(number))] = fields[..] else {
            return None;
        };
        Some((it.time, life, number))
    });
    let flying = moment.in_flight.iter().find(|it| (it.0, it.1) == (about, OBSERVER));
    let flying = flying.map(|it| (LaneArrow::NOT_YET, it.2.generation, it.2.sequence.into()));
    let beats: Vec<(Time, u64, u64)> = arrived.chain(flying).collect();
    let mut lives = Vec::new();
    for (place, &(time, life, number)) in beats.iter().enumerate() {
        let before = beats[..place].last().map(|it| it.1).filter(|it| *it != life);
        let is_last = beats.get(place + 1).is_none_or(|it| it.1 != life);
        let tint = if started(life) == 0 { Tint::Hue(1) } else { STRESSED };
        let is_named = before.is_some() || (is_last && number > BEATS_MAX as u64);
        let words = Phrase::new(if is_named { "beat-of" } else { "number" }).with("number", number);
        let words = Some(words.with("started", started(life)));
        lanes
            .arrows
            .push(LaneArrow::received(OBSERVER, time, words, tint).with_peer(about).stressed());
        // Only a true clock says when the generation began.
        if (place == 0 || before.is_some_and(|it| it < life))
            && moment.clocks[about.index()] == moment.now
        {
            let words = Phrase::new("generation-of").with("started", started(life));
            switch(&mut lives, about, Time(life), Some(Cell::new(words, tint, true)));
        }
        if let Some(old) = before.filter(|it| *it < life && time <= moment.now) {
            let words = Phrase::new("new-generation").with("new", started(life));
            let words = Some(words.with("old", started(old)));
            let place = lanes.events.partition_point(|it| it.time <= time);
            lanes.events.insert(place, LaneEvent::new(OBSERVER, time, words, STRESSED));
        }
    }
    end_at(&mut lives, &moment.past.crashes());
    lanes.bars.extend(lives);
}
