//! What the problems about CRDTs share: a list of updates and one-way merges, and its scenario.

use super::writing::{letter, node, row};
use crate::problem::Given;
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::text;
use faultline_scenario::Error;
use serde::Serialize;
use serde_json::json;

pub(super) const REPLICAS: usize = 3;
/// Events take turns, and each has this long.
const TURN_MS: u64 = 40;

#[derive(Clone, Copy, Serialize)]
#[serde(tag = "do", rename_all = "kebab-case")]
pub(super) enum Event {
    Increment { at: usize, by: u64 },
    Add { at: usize, item: &'static str },
    Remove { at: usize, item: &'static str },
    Merge { at: usize, from: usize },
}

/// Which events are merges. The first two are updates, and the last one is a merge.
pub(super) fn draw_plan(random: &mut Random, updates: usize, merges: usize) -> Vec<bool> {
    let middle = random.shuffled([vec![false; updates - 2], vec![true; merges - 1]].concat());
    [vec![false; 2], middle, vec![true]].concat()
}

/// A receiver, and a sender that has news for it. `seen` has a bit for each update of a replica.
pub(super) fn draw_merge(random: &mut Random, seen: [u32; REPLICAS]) -> Option<(usize, usize)> {
    let pairs = (0..REPLICAS).flat_map(|at| (0..REPLICAS).map(move |from| (at, from)));
    random.shuffled(pairs).into_iter().find(|(at, from)| seen[*from] & !seen[*at] != 0)
}

/// A time after the events before this index, and before the event with this index.
pub(super) fn before_ms(index: usize) -> u64 {
    (index as u64 + 1) * TURN_MS
}

/// The protocol sends its state to all after each update, and asks its peers in turn for theirs.
/// The scenario loses all of these messages except those of the listed merges.
pub(super) fn script(events: &[Event]) -> Result<Script, Error> {
    let mut script = Script::new("crdt", json!({ "replicas": REPLICAS, "compare_ms": 60_000 }))?;
    script.name_nodes(REPLICAS, letter);
    let mut comparisons = [0; REPLICAS];
    for (index, event) in events.iter().enumerate() {
        let at_ms = before_ms(index) + 5;
        let (at, request) = match *event {
            Event::Increment { at, by } => (at, json!({ "increment": by })),
            Event::Add { at, item } => (at, json!({ "insert": item })),
            Event::Remove { at, item } => (at, json!({ "discard": item })),
            Event::Merge { at, from } => {
                let next = (at + 1 + comparisons[at] % 2) % REPLICAS;
                if next != from {
                    script.fire(at_ms, at, "compare");
                    script.lose(at_ms, at, next);
                    comparisons[at] += 1;
                }
                script.fire(at_ms + 2, at, "compare");
                comparisons[at] += 1;
                continue;
            }
        };
        script.request(at_ms, node(at), request);
        (0..REPLICAS).filter(|to| *to != at).for_each(|to| script.lose(at_ms, at, to));
    }
    Ok(script)
}

pub(super) fn table(events: &[Event]) -> Given {
    let describe = |event: &Event| match *event {
        Event::Increment { at, by } => text!("problem-crdt-increment", at = letter(at), by = by),
        Event::Add { at, item } => text!("problem-crdt-add", at = letter(at), item = item),
        Event::Remove { at, item } => text!("problem-crdt-remove", at = letter(at), item = item),
        Event::Merge { at, from } => {
            text!("problem-crdt-merge", at = letter(at), from = letter(from))
        }
    };
    let rows = events.iter().enumerate().map(|(index, event)| row(index + 1, [describe(event)]));
    let columns = vec![String::new(), text!("problem-crdt-event")];
    Given::table(text!("problem-crdt-caption"), columns, rows.collect())
}
