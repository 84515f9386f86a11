//! Raft: how does a new leader repair the logs of its followers? (Raft §5.3)
//!
//! With one entry in each AppendEntries, the answer does not depend on how far the leader steps
//! back after a refusal, which differs between implementations.

use super::raft_logs::{
    ELECTED_MS, ELECTION_MS, Log, SERVERS, cluster, draw_leader, draw_logs, entry_count, logs_of,
    longest, table,
};
use super::run_values::{missing, play_on};
use super::writing::{row_of, server, step, with_commas};
use crate::problem::answer::Requirement;
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Kind, Part, Problem};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "raft-repair",
    version: 1,
    protocol: "raft",
    concepts: &["replicated-log", "raft"],
    generate,
};

const ROUND_TRIP_MS: u64 = 20;
/// Enough to go back through the longest log and forward again.
const ROUND_TRIPS_MAX: u64 = 16;

#[derive(Serialize)]
struct Instance {
    term: u64,
    leader: usize,
    logs: Vec<Log>,
    /// The follower whose log is asked for.
    follower: usize,
}

/// The moment at which a follower stores its first entry from the leader.
struct Change {
    at_ms: u64,
    follower: usize,
    log: Log,
    deleted: usize,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let term = random.between(4, 6);
    let logs = draw_logs(random, term - 1);
    let leader = draw_leader(random, &logs);
    let conflicts =
        |index: &usize| logs[*index].iter().zip(&logs[leader]).any(|(own, it)| own != it);
    let conflicting: Vec<usize> = (0..SERVERS).filter(conflicts).collect();
    let fits = longest(&logs) <= 7 && (17..=28).contains(&entry_count(&logs));
    if !fits || conflicting.is_empty() || !(4..=6).contains(&logs[leader].len()) {
        return Ok(None);
    }
    let follower = random.pick(&conflicting);
    let mut script = cluster(&logs, term - 1, 1)?;
    script.fire(ELECTION_MS, leader, "election");
    let mut run = script.play(ELECTED_MS)?;
    let instance = Instance { term, leader, logs: logs_of(&run), follower };
    let (mut changes, end_ms) = watch(&instance, &mut run)?;
    let explanation = explain(&instance, &changes, end_ms, &mut script);
    changes.sort_by_key(|change| change.follower);
    let deleted: Vec<usize> = changes.iter().map(|change| change.deleted).collect();
    let first = changes.iter().filter(|it| it.follower == follower).flat_map(|it| &it.log);
    let say = |id: &str| {
        let followers = list(changes.iter().map(|change| server(change.follower)));
        let (leader, follower) = (server(leader), server(follower));
        text!(id, leader = leader, follower = follower, followers = followers, term = term)
    };
    Ok(Some(Problem {
        statement: say("problem-raft-repair-statement"),
        given: vec![table(&instance.logs)],
        question: say("problem-raft-repair-question"),
        instance: json!(instance),
        parts: vec![
            Part::vector(&deleted).labelled(say("problem-raft-repair-deleted")),
            Part::numbers(first)
                .requiring(Requirement::SingleDigits)
                .labelled(say("problem-raft-repair-first")),
            Part::numbers(&logs_of(&run)[follower])
                .requiring(Requirement::SingleDigits)
                .labelled(say("problem-raft-repair-last")),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

/// Plays until all logs are the same. Returns the first change of each follower, and the time.
fn watch(instance: &Instance, run: &mut HeadlessRun) -> Result<(Vec<Change>, u64), Error> {
    let mut changes: Vec<Change> = Vec::new();
    for round in 0..ROUND_TRIPS_MAX {
        let at_ms = ELECTED_MS + 7 + round * ROUND_TRIP_MS;
        play_on(run, at_ms);
        let logs = logs_of(run);
        for (follower, (log, old)) in logs.iter().zip(&instance.logs).enumerate() {
            if log != old && changes.iter().all(|change| change.follower != follower) {
                let deleted = old.len() + 1 - log.len();
                changes.push(Change { at_ms, follower, log: log.clone(), deleted });
            }
        }
        if logs.iter().all(|log| *log == logs[0]) {
            return Ok((changes, at_ms + ROUND_TRIP_MS));
        }
    }
    Err(missing("the end of the repair"))
}

/// Adds the steps of the worked solution, and returns a summary.
fn explain(instance: &Instance, changes: &[Change], end_ms: u64, script: &mut Script) -> String {
    let leader = instance.leader;
    step!(
        script,
        ELECTED_MS,
        "problem-raft-repair-rule",
        [row_of(leader)],
        leader = server(leader)
    );
    let mut sentences = Vec::new();
    for change in changes {
        let text = step!(
            script,
            change.at_ms + change.follower as u64,
            "problem-raft-repair-change",
            [row_of(change.follower)],
            follower = server(change.follower),
            kept = change.log.len() - 1,
            deleted = change.deleted,
            log = with_commas(&change.log),
        );
        if change.follower == instance.follower {
            sentences.push(text);
        }
    }
    let log = with_commas(&instance.logs[leader]);
    let targets = [row_of(instance.follower), row_of(leader)];
    sentences.push(step!(script, end_ms, "problem-raft-repair-end", targets, log = log));
    sentences.join(" ")
}
