//! The messages that a graph still shows after they have arrived or were lost: those that a step
//! points at by their words, and those that explain a sentence.

use super::arrangement::Arrangement;
use super::flights::{Fate, Flight};
use super::message_words::of_sending;
use super::network::{has_trail, is_severed};
use crate::base::shapes::{Colour, Subject};
use crate::input::shown_run::ShownRun;
use crate::input::source::{Ending, Sending};
use faultline_kernel::illustration::Figure;
use faultline_sim::LossReason;

/// How many past messages are read for a target.
const READ_MAX: usize = 96;
/// How many lost messages explain a sentence, and up to how many arrows its path is followed back.
const LOSSES_MAX: usize = 3;
const ARROWS_MAX: usize = 6;

/// A message as it ended; `None` while it is in flight.
fn ended(
    run: &ShownRun<'_>,
    nodes: &Arrangement,
    Sending { event, way, kind }: Sending,
    (mut words, colour): (String, Colour),
) -> Option<Flight> {
    let mut flight = Flight::new(nodes, Subject::Link(way.0, way.1), way, kind);
    (flight.fate, flight.is_pointed, flight.has_arrow) = (Fate::Arrived(None), true, true);
    if let Ending::Lost(reason) = run.source.ending_of(event)? {
        (flight.fate, flight.progress) = (Fate::Lost, 0.6);
        flight.is_in_vain = reason == LossReason::Down;
        words = run.shared("picture-was-lost", &[("words", words.into())]);
    }
    Some(Flight { words: Some(words), colour, ..flight })
}

/// The lost messages behind a sentence, and the numbered path that led to its event. The path is
/// followed back only as long as each arrow has its way to itself, and that way still works.
pub(super) fn of_evidence(run: &ShownRun<'_>, nodes: &Arrangement) -> Vec<Flight> {
    let flight = |sending: &Sending| {
        // Finding out what a message carried takes a replay, which no heartbeat is worth.
        let label = match sending.kind.routine {
            true => (run.name_of_kind("message", sending.kind.id), Colour::Soft),
            false => of_sending(run, sending.event)?,
        };
        ended(run, nodes, *sending, label)
    };
    let mut used: Vec<_> = run.evidence.in_flight.iter().map(|it| (it.from, it.to)).collect();
    let mut flights: Vec<Flight> = Vec::new();
    // Losses that say the same are one fact, and need only one label.
    let losses = &run.evidence.losses;
    for loss in losses.iter().filter(|it| it.kind.id == losses[0].kind.id) {
        let is_taken = flights.iter().any(|it| it.joins(loss.way));
        if flights.len() < LOSSES_MAX && !is_taken && !used.contains(&loss.way) {
            let same = flight(loss).filter(|new| flights.iter().all(|it| it.words == new.words));
            used.extend(same.as_ref().map(|it| it.way));
            flights.extend(same);
        }
    }
    // A ring draws the route of a lookup itself.
    if matches!(&run.illustration.figure, Some(Figure::KeyRing(ring)) if !ring.chords.is_empty()) {
        return flights;
    }
    let mut count = 0;
    for hop in &run.evidence.hops {
        let is_unfit = |Sending { way, .. }: &Sending| {
            used.contains(way) || is_severed(run.scene, *way) || has_trail(run, *way)
        };
        if used.len() + hop.len() > ARROWS_MAX || hop.iter().any(is_unfit) {
            break;
        }
        used.extend(hop.iter().map(|it| it.way));
        count += 1;
    }
    for (number, hop) in (1..).zip(run.evidence.hops[..count].iter().rev()) {
        let fate = Fate::Arrived((count > 1).then_some(number));
        flights.extend(hop.iter().filter_map(flight).map(|it| Flight { fate, ..it }));
    }
    flights
}

/// For each target with a text, the last message on each of its ways that has this text, unless it
/// is still in flight.
pub(super) fn of_step(run: &ShownRun<'_>, nodes: &Arrangement) -> Vec<Flight> {
    // Each message with the first sending of its target.
    let mut firsts: Vec<(u32, Option<String>)> = Vec::new();
    let mut flights: Vec<(u32, Flight)> = Vec::new();
    for target in run.direction.worded_ways() {
        let mut sendings = run.source.sendings();
        sendings.retain(|it| target.part.has_way(it.way));
        let mut found: Vec<(Sending, _)> = Vec::new();
        for &sending in &sendings[sendings.len().saturating_sub(READ_MAX)..] {
            let label = of_sending(run, sending.event);
            if let Some(label) = label.filter(|it| run.is_named(target, &it.0, true)) {
                found.retain(|it| it.0.way != sending.way);
                found.push((sending, label));
            }
        }
        let (first, before) = (found.first().map_or(0, |it| it.0.event), flights.len());
        for (sending, label) in found {
            flights.extend(ended(run, nodes, sending, label).map(|flight| (first, flight)));
        }
        let arrived = flights[before..].iter().find(|it| it.1.fate != Fate::Lost);
        if let Some((_, flight)) = arrived {
            let place = firsts.partition_point(|it| it.0 < first);
            firsts.insert(place, (first, flight.words.clone()));
        }
    }
    // Targets that say the same one after the other, such as votes for a candidate, are one stage.
    firsts.dedup_by(|later, earlier| later.1 == earlier.1);
    let numbered = |(first, mut flight): (u32, Flight)| {
        if flight.fate != Fate::Lost && firsts.len() > 1 {
            flight.fate = Fate::Arrived(Some(firsts.iter().filter(|it| it.0 <= first).count()));
        }
        flight
    };
    flights.into_iter().map(numbered).collect()
}
