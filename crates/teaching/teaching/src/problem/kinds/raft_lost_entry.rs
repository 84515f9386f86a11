//! Raft: can an entry be lost although a majority has it? (Raft §5.4.2 and Figure 8)
//!
//! The draws do not depend on the solver, which gives the answer and the run.

use super::raft_logs::{
    Log, MAJORITY, SERVERS, ask, draw_leader, electable, entry_count, last_entry, lead_term,
    longest, table,
};
use super::run_values::missing;
use super::writing::{node, server};
use crate::problem::random::Random;
use crate::problem::script::framed;
use crate::problem::texts::{list, text};
use crate::problem::{Kind, Part, Problem};
use faultline_ask::{Column, Place, Question};
use faultline_scenario::Error;
use serde::Serialize;
use serde_json::{Value, json};

pub(super) const KIND: Kind = Kind {
    id: "raft-lost-entry",
    version: 1,
    protocol: "raft",
    concepts: &["raft", "replicated-log", "quorum"],
    generate,
};

const DRAWS_MAX: usize = 2_000;

#[derive(Serialize)]
struct Instance {
    term: u64,
    logs: Vec<Log>,
    /// The entry in question is in the log of this server, at this index from 1.
    server: usize,
    index: usize,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let is_at_risk = random.percent(50);
    let drawn = (0..DRAWS_MAX).find_map(|_| draw(random, is_at_risk));
    let Some((instance, shown_index)) = drawn else { return Ok(None) };
    let Instance { term, ref logs, server: holder, index } = instance;
    let log = &logs[holder];
    let focus = Place { node: node(holder), column: Column::Entry(shown_index) };
    let answer = ask(logs, term, Question::SafeEntries, Some(focus))?;
    let safe = answer.facts.get("answer").and_then(Value::as_u64);
    let safe = safe.ok_or_else(|| missing("a safe index"))? as usize;
    let run = answer.run.ok_or_else(|| missing("an entry that is lost"))?;
    let winners = electable(logs);
    let lacking = winners.iter().filter(|it| !logs[**it].starts_with(&log[..shown_index]));
    let loss = text!(
        "problem-raft-lost-entry-loss",
        winners = list(winners.iter().copied().map(server)),
        index = shown_index,
        term = log[shown_index - 1],
        lacking = list(lacking.copied().map(server)),
    );
    let safety = text!(
        "problem-raft-lost-entry-safety",
        index = safe,
        term = last_entry(&log[..safe]).0,
        holders = list(holders(logs, &log[..safe]).map(server)),
    );
    Ok(Some(Problem {
        statement: text!("problem-raft-lost-entry-statement", term = term),
        given: vec![table(logs)],
        question: text!("problem-raft-lost-entry-question", index = index, term = log[index - 1]),
        instance: json!(instance),
        parts: vec![
            Part::yes_or_no(index > safe).labelled(text!("problem-raft-lost-entry-verdict")),
            Part::number(safe).labelled(text!("problem-raft-lost-entry-index")),
        ],
        explanation: [safety.as_str(), &loss].join("\n\n"),
        solution: framed(run, &loss, vec![safety])?,
    }))
}

/// An instance whose entry is on exactly three servers, and the index in the same log of the entry
/// that the solution loses.
fn draw(random: &mut Random, is_at_risk: bool) -> Option<(Instance, usize)> {
    let term = random.between(4, 5);
    let mut logs = vec![vec![1; random.pick(&[1, 1, 2, 3])]; SERVERS];
    for term in 1..=term {
        let (leader, count) = (draw_leader(random, &logs), random.pick(&[1, 1, 2]));
        lead_term(random, &mut logs, leader, &vec![term; count]);
    }
    let (server, winners) = (draw_leader(random, &logs), electable(&logs));
    let log = &logs[server];
    let is_shared = |index: &usize| winners.iter().all(|it| logs[*it].starts_with(&log[..*index]));
    let shared = &log[..(1..=log.len()).take_while(is_shared).count()];
    let indexes: Vec<usize> = (1..=log.len())
        .filter(|index| holders(&logs, &log[..*index]).count() == MAJORITY)
        .filter(|index| (*index > shared.len()) == is_at_risk)
        .collect();
    // Otherwise a series of elections might lose even what all possible winners have.
    let is_clear =
        |other: &Log| other.starts_with(shared) || last_entry(other) < last_entry(shared);
    let is_good = !indexes.is_empty()
        && shared.len() < log.len()
        && logs.iter().all(is_clear)
        && longest(&logs) <= 7
        && (14..=26).contains(&entry_count(&logs));
    if !is_good {
        return None;
    }
    let index = random.pick(&indexes);
    let shown_index = index.max(shared.len() + 1);
    // Whatever the answer is, some server has a different entry at that index.
    let has_rival = logs.iter().any(|it| it.len() >= index && it[index - 1] != log[index - 1]);
    has_rival.then_some((Instance { term, logs, server, index }, shown_index))
}

/// The servers whose logs begin with these entries.
fn holders(logs: &[Log], entries: &[u64]) -> impl Iterator<Item = usize> {
    (0..logs.len()).filter(move |server| logs[*server].starts_with(entries))
}
