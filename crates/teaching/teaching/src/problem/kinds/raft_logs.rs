//! What the problems about Raft share: logs that can really occur, their scenario and their table.

use super::writing::{headings, node, server, with_commas};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::text;
use crate::problem::{Cell, Given};
use faultline_ask::{Answer, Inquiry, Place, Question, Situation};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde_json::json;

pub(super) const SERVERS: usize = 5;
pub(super) const MAJORITY: usize = 3;
/// When a server starts its election, when the votes are on their way, and when it has won.
pub(super) const ELECTION_MS: u64 = 10;
pub(super) const VOTED_MS: u64 = 25;
pub(super) const ELECTED_MS: u64 = 35;

/// The terms of a log's entries.
pub(super) type Log = Vec<u64>;

/// Goes through some terms by the rules. Each leader reaches only a few followers before it fails.
pub(super) fn draw_logs(random: &mut Random, terms: u64) -> Vec<Log> {
    let mut logs = vec![vec![1]; SERVERS];
    for term in 1..=terms {
        let leader = draw_leader(random, &logs);
        let count = random.pick(&[1, 1, 2, 2, 3]);
        lead_term(random, &mut logs, leader, &vec![term; count]);
    }
    logs
}

/// A server that can win the next election.
pub(super) fn draw_leader(random: &mut Random, logs: &[Log]) -> usize {
    random.pick(&electable(logs))
}

/// The servers for which a majority would vote.
pub(super) fn electable(logs: &[Log]) -> Vec<usize> {
    let votes = |log: &Log| logs.iter().filter(|it| last_entry(it) <= last_entry(log)).count();
    (0..logs.len()).filter(|it| 2 * votes(&logs[*it]) > logs.len()).collect()
}

/// A leader appends entries, and some followers receive its log, or all but the end of it.
pub(super) fn lead_term(random: &mut Random, logs: &mut [Log], leader: usize, new: &[u64]) {
    logs[leader].extend(new);
    let entries = logs[leader].clone();
    for log in logs {
        let sent = &entries[..entries.len() - random.index(2)];
        if random.percent(30) && !log.starts_with(sent) {
            *log = sent.to_vec();
        }
    }
}

/// The term and the index of the last entry.
pub(super) fn last_entry(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

pub(super) fn longest(logs: &[Log]) -> usize {
    logs.iter().map(Vec::len).max().unwrap_or(0)
}

/// How many entries the student has to look at.
pub(super) fn entry_count(logs: &[Log]) -> usize {
    logs.iter().map(Vec::len).sum()
}

/// Servers with these logs, which start no election by themselves.
pub(super) fn cluster(logs: &[Log], term: u64, batch: u64) -> Result<Script, Error> {
    let config = json!({
        "servers": SERVERS, "batch": batch, "heartbeat_ms": 1_000,
        "election_min_ms": 30_000, "election_max_ms": 60_000,
    });
    let mut script = Script::new("raft", config)?;
    script.set("focus", "logs");
    script.name_nodes(SERVERS, server);
    for (index, log) in logs.iter().enumerate() {
        script.set_for("disks", node(index), json!({ "current_term": term, "log": log }));
    }
    Ok(script)
}

/// The logs at the moment that a run has reached. The hue of an entry is its term.
pub(super) fn logs_of(run: &HeadlessRun) -> Vec<Log> {
    let strips = (0..SERVERS).map(|index| run.world().full_strip(node(index)));
    strips.map(|strip| strip.iter().map(|entry| entry.hue).collect()).collect()
}

/// What the solver says about servers with these logs, which are all in this term.
pub(super) fn ask(
    logs: &[Log],
    term: u64,
    question: Question,
    focus: Option<Place>,
) -> Result<Answer, Error> {
    let line = |(index, log)| format!("{}: {} term {term}\n", server(index), with_commas(log));
    let lines: String = logs.iter().enumerate().map(line).collect();
    Ok(Inquiry::new(&Situation::from_text("raft", &lines)?, question, focus)?.finish())
}

pub(super) fn table(logs: &[Log]) -> Given {
    captioned_table(text!("problem-raft-caption"), logs)
}

pub(super) fn captioned_table(caption: String, logs: &[Log]) -> Given {
    let rows = logs.iter().enumerate().map(|(index, log)| {
        let entries = log.iter().map(|term| Cell::hued(term, *term));
        [Cell::plain(server(index))].into_iter().chain(entries).collect()
    });
    let columns = headings(text!("problem-raft-index"), 1..=longest(logs));
    Given::table(caption, columns, rows.collect())
}
