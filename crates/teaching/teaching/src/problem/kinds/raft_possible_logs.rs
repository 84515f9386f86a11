//! Raft: can these logs occur? (Raft §5.3 and §5.4.1)
//!
//! Each state is either reached by the rules, or has a flaw that this file can check. So the draws
//! do not depend on the solver, which gives the verdicts, their reasons and the run.

use super::raft_logs::{Log, ask, captioned_table, draw_leader, last_entry, lead_term};
use super::run_values::missing;
use super::writing::letter;
use crate::problem::random::Random;
use crate::problem::script::framed;
use crate::problem::texts::text;
use crate::problem::{Item, Kind, Part, Problem};
use faultline_ask::{Question, Verdict};
use faultline_scenario::Error;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "raft-possible-logs",
    version: 1,
    protocol: "raft",
    concepts: &["raft", "replicated-log", "term"],
    generate,
};

const STATES: usize = 3;
const SERVERS: usize = 3;
const DRAWS_MAX: usize = 2_000;

/// Why a state cannot occur.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Flaw {
    /// The entries of one term follow different entries in two logs.
    TwoBeginnings,
    /// No other server can have voted for the last leader.
    NoVoter,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let term = random.between(4, 5);
    let Some(states) = draw(random, term) else { return Ok(None) };
    let (mut possible, mut paragraphs, mut run) = (Vec::new(), Vec::new(), None);
    let mut closing = Vec::new();
    for (name, logs) in (0..STATES).map(letter).zip(&states) {
        let answer = ask(logs, term, Question::Possible, None)?;
        let say = |id, why: &[String]| text!(id, state = name.as_str(), why = why.join(" "));
        match answer.verdict {
            Verdict::Yes => {
                paragraphs.push(say("problem-raft-possible-logs-yes", &answer.steps));
                possible.push(name);
                run = run.or(answer.run);
            }
            Verdict::No => {
                // The reasons after the first are about clusters of other sizes.
                let paragraph = say("problem-raft-possible-logs-no", &answer.reasons[..1]);
                closing.push(paragraph.clone());
                paragraphs.push(paragraph);
            }
            Verdict::Undecided => return Err(missing("a verdict")),
        }
    }
    let run = run.ok_or_else(|| missing("a state that can occur"))?;
    let opening = text!("problem-raft-possible-logs-run", state = possible[0].as_str());
    let table = |(index, logs): (usize, &Vec<Log>)| {
        captioned_table(text!("problem-raft-possible-logs-caption", state = letter(index)), logs)
    };
    Ok(Some(Problem {
        statement: text!("problem-raft-possible-logs-statement", term = term),
        given: states.iter().enumerate().map(table).collect(),
        question: text!("problem-raft-possible-logs-question"),
        instance: json!({ "term": term, "states": states }),
        parts: vec![Part::set((0..STATES).map(letter).map(Item::plain).collect(), possible)],
        explanation: paragraphs.join("\n\n"),
        solution: framed(run, &opening, closing)?,
    }))
}

/// Different states, of which at least one can occur. All such answers are equally likely.
fn draw(random: &mut Random, term: u64) -> Option<Vec<Vec<Log>>> {
    let choices = [None, None, Some(Flaw::TwoBeginnings), Some(Flaw::NoVoter)];
    let flaws = [(); STATES].map(|()| random.pick(&choices));
    if !flaws.contains(&None) {
        return None;
    }
    let mut states = Vec::new();
    for flaw in flaws {
        let mut draws = (0..DRAWS_MAX).map(|_| draw_state(random, term, flaw));
        let state = draws.find(|logs| {
            looks_suspicious(logs, term) && find_flaw(logs, term) == flaw && !states.contains(logs)
        })?;
        states.push(state);
    }
    Some(states)
}

/// Goes through the terms by the rules, except for one slip that may lead to the flaw.
fn draw_state(random: &mut Random, last_term: u64, flaw: Option<Flaw>) -> Vec<Log> {
    let mut logs = vec![vec![1]; SERVERS];
    for term in 1..=last_term {
        let needs_no_votes = term == last_term && flaw == Some(Flaw::NoVoter);
        let leader =
            if needs_no_votes { random.index(SERVERS) } else { draw_leader(random, &logs) };
        let count = random.pick(&[1, 1, 2]);
        lead_term(random, &mut logs, leader, &vec![term; count]);
    }
    if flaw == Some(Flaw::TwoBeginnings) {
        let log = &mut logs[random.index(SERVERS)];
        let index = random.index(log.len());
        log[index] = random.between(1, last_term);
    }
    logs
}

/// Every state has to pass this, so that its appearance says little about the answer: the logs are
/// plausible one by one, but any two of them conflict.
fn looks_suspicious(logs: &[Log], term: u64) -> bool {
    let is_plausible = |log: &Log| log[0] == 1 && log.is_sorted() && log.len() <= 5;
    let conflicts = |log: &Log| logs.iter().filter(|other| other.starts_with(log)).count() == 1;
    logs.iter().all(|log| is_plausible(log) && conflicts(log))
        && logs.iter().any(|log| log.contains(&term))
        && logs.iter().map(Vec::len).sum::<usize>() >= 8
}

/// The flaw of logs that all conflict. The last leader has changed none of the others, so they
/// were the same during its election.
fn find_flaw(logs: &[Log], last_term: u64) -> Option<Flaw> {
    let beginnings = |term: u64| -> Vec<&[u64]> {
        logs.iter().filter_map(|log| Some(&log[..log.iter().position(|it| *it == term)?])).collect()
    };
    if (1..=last_term).any(|term| beginnings(term).windows(2).any(|pair| pair[0] != pair[1])) {
        return Some(Flaw::TwoBeginnings);
    }
    let candidate = last_entry(beginnings(last_term).first()?);
    logs.iter().all(|log| last_entry(log) > candidate).then_some(Flaw::NoVoter)
}
