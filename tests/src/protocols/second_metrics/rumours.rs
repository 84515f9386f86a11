//! The metrics of gossip, from a census of the sites after each instant.

use super::events::{Faults, Run};
use super::mean;
use faultline_sim::{EventKind, Input};
use std::collections::BTreeSet;

/// The listed sites after an instant.
#[derive(Clone, Copy, PartialEq, Default)]
struct Census {
    listed: usize,
    running: usize,
    /// How many of the running ones know the rumour.
    knowing: usize,
}

/// A census, its time, and the number of messages before the event that led to it.
type Entry = (Census, u64, usize);

/// How the rumour has spread in a run.
pub(super) struct Spreading<'a> {
    run: &'a Run<'a>,
    entries: Vec<Entry>,
    /// How many listed sites have it in the end, in memory or on disk.
    reached: usize,
    round_us: f64,
}

impl<'a> Spreading<'a> {
    pub(super) fn of(run: &'a Run<'a>) -> Self {
        let mut listed = run.knob("nodes").expect("the scenario sets it");
        let (mut faults, mut entries, mut sent) = (Faults::default(), Vec::<Entry>::new(), 0);
        let (mut in_memory, mut on_disk) = (BTreeSet::new(), BTreeSet::new());
        for event in &run.events {
            faults.apply(event, run.scenario.seed);
            in_memory.retain(|site| faults.started.contains(site));
            let site = event.record.node;
            match (event.record.kind(), &event.input) {
                (EventKind::Send, _) => sent += 1,
                (EventKind::Saved, _) => on_disk.extend([site]),
                (EventKind::Boot, _) => in_memory.extend(on_disk.get(&site).copied()),
                (_, Some(Input::LoseDisk { node })) => on_disk.retain(|it| *it != node.0),
                (_, Some(Input::Members { last })) => listed = (last.0 + 1).max(2),
                _ if event.is(EventKind::Note, &["begins", "hears"]) => in_memory.extend([site]),
                _ => {}
            }
            let census = Census {
                listed: listed as usize,
                running: faults.started.range(..listed).count(),
                knowing: in_memory.range(..listed).count(),
            };
            if entries.last().is_none_or(|(last, ..)| *last != census) {
                entries.pop_if(|(_, at, _)| *at == event.at);
                entries.push((census, event.at, sent));
            }
        }
        let reached = in_memory.union(&on_disk).filter(|site| **site < listed).count();
        let round_us = f64::from(run.knob("round_ms").expect("the scenario sets it")) * 1e3;
        Self { run, entries, reached, round_us }
    }

    fn at_end(&self) -> Census {
        self.entries.last().expect("the sites have started").0
    }

    pub(super) fn residue(&self) -> f64 {
        1.0 - self.reached as f64 / self.at_end().listed as f64
    }

    pub(super) fn traffic(&self) -> f64 {
        let told = self.run.events.iter().filter(|it| it.is(EventKind::Send, &["push", "tell"]));
        told.count() as f64 / self.at_end().listed as f64
    }

    pub(super) fn has_reached_all(&self) -> bool {
        let Census { running, knowing, .. } = self.at_end();
        running > 0 && knowing == running
    }

    /// After how many rounds the last of the sites heard it, and after how many on average.
    pub(super) fn last_and_mean(&self) -> Option<[f64; 2]> {
        let start = *self.run.times_of(&["begins"]).first()?;
        let heard = self.run.times_of(&["hears"]).into_iter();
        let delays = Vec::from_iter(heard.map(|at| (at - start) as f64 / self.round_us));
        Some([*delays.last()?, mean(&delays)])
    }

    /// The rounds and the messages per site until so many percent of the running sites know it.
    pub(super) fn rounds_and_cost(&self, percent: usize) -> Option<[f64; 2]> {
        let begun = || self.entries.iter().filter(|(census, ..)| census.knowing > 0);
        let (_, start, sent_before) = begun().next()?;
        let (census, at, sent) =
            begun().find(|(census, ..)| census.knowing * 100 >= census.running * percent)?;
        Some([
            (at - start) as f64 / self.round_us,
            (sent - sent_before) as f64 / census.listed as f64,
        ])
    }
}
