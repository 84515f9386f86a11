//! CRDTs: the state of a grow-only counter after some merges (Shapiro and others 2011).

use super::crdt_events::{Event, REPLICAS, before_ms, draw_merge, draw_plan, script, table};
use super::run_values::{missing, play_on};
use super::writing::{arrow, letter, row_of, step, with_commas};
use crate::problem::random::Random;
use crate::problem::texts::{list, text};
use crate::problem::{Kind, Part, Problem};
use faultline_kernel::Value;
use faultline_kernel::illustration::{Argument, Column, Figure};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "crdt-counter",
    version: 1,
    protocol: "crdt",
    concepts: &["replicated-data-type", "eventual-consistency"],
    generate,
};

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some(events) = draw(random) else { return Ok(None) };
    let mut script = script(&events)?;
    let mut run = script.play(0)?;
    let rule = step!(script, before_ms(2), "problem-crdt-counter-rule", ["figure"]);
    let mut sentences = vec![rule];
    for (index, event) in events.iter().enumerate() {
        let Event::Merge { at, from } = *event else { continue };
        let (before, after) = (states(&mut run, index)?, states(&mut run, index + 1)?);
        sentences.push(step!(
            script,
            before_ms(index + 1),
            "problem-crdt-counter-merge",
            [row_of(at), format!("{}#state", arrow(from, at))],
            number = index + 1,
            at = letter(at),
            from = letter(from),
            own = vector(&before[at]),
            received = vector(&before[from]),
            merged = vector(&after[at]),
        ));
    }
    let last = states(&mut run, events.len())?;
    step!(
        script,
        before_ms(events.len()) + 2,
        "problem-crdt-counter-result",
        ["figure"],
        states = list(last.iter().map(|state| vector(state))),
        sums = list(last.iter().map(|state| state.iter().sum::<u64>())),
    );
    let part = |at: usize| {
        Part::vector(&last[at]).labelled(text!("problem-crdt-replica", at = letter(at)))
    };
    Ok(Some(Problem {
        statement: text!("problem-crdt-counter-statement"),
        given: vec![table(&events)],
        question: text!("problem-crdt-counter-question"),
        instance: json!({ "events": events }),
        parts: (0..REPLICAS).map(part).collect(),
        explanation: sentences.join(" "),
        solution: script.scenario()?,
    }))
}

fn draw(random: &mut Random) -> Option<Vec<Event>> {
    let twice = random.sample(0..REPLICAS, 2);
    let mut authors = random.shuffled((0..REPLICAS).chain(twice));
    let (mut seen, mut events, mut overlaps) = ([0; REPLICAS], Vec::new(), false);
    for is_merge in draw_plan(random, authors.len(), 4) {
        if is_merge {
            let (at, from) = draw_merge(random, seen)?;
            // In such a merge, neither adding the states nor taking the sender's is right.
            overlaps |= seen[at] & seen[from] != 0 && seen[at] & !seen[from] != 0;
            seen[at] |= seen[from];
            events.push(Event::Merge { at, from });
        } else {
            let at = authors.pop()?;
            seen[at] |= 1 << events.len();
            events.push(Event::Increment { at, by: random.between(1, 5) });
        }
    }
    overlaps.then_some(events)
}

/// Plays so many events, and returns the counts at each replica. A field has only their sum.
fn states(run: &mut HeadlessRun, events: usize) -> Result<Vec<Vec<u64>>, Error> {
    play_on(run, before_ms(events));
    let Some(Figure::Grid(grid)) = run.figure() else { return Err(missing("the counts")) };
    let count = |column: &Column, at: usize| match column.cells.get(at)?.as_ref()?.text.args[..] {
        [(_, Argument::Value(Value::Number(count)))] => Some(count),
        _ => None,
    };
    let state =
        |at| grid.columns.iter().map(|column| count(column, at)).collect::<Option<Vec<_>>>();
    (0..REPLICAS).map(|at| state(at).ok_or_else(|| missing("a count"))).collect()
}

fn vector(state: &[u64]) -> String {
    format!("({})", with_commas(state))
}
