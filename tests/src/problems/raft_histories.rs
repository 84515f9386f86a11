//! What can have led to some Raft logs, and what can become of them, by trying every term's leader
//! and every prefix that it can send.

use super::harness::check_kind;
use super::instance::{items, number, numbers, part};
use serde_json::Value;
use std::collections::BTreeSet;

type Logs = Vec<Vec<usize>>;

fn logs(value: &Value) -> Logs {
    items(value).iter().map(numbers).collect()
}

fn rank(log: &[usize]) -> (Option<&usize>, usize) {
    (log.last(), log.len())
}

fn winners(logs: &Logs) -> impl Iterator<Item = usize> {
    let votes = |server: usize| logs.iter().filter(|log| rank(log) <= rank(&logs[server])).count();
    (0..logs.len()).filter(move |server| 2 * votes(*server) > logs.len())
}

/// The states in which each follower has received some prefix of the leader's log.
fn replications(logs: &Logs, leader: usize) -> Vec<Logs> {
    let mut states = vec![logs.clone()];
    for (follower, log) in logs.iter().enumerate() {
        let before = states.len();
        let prefixes = (1..=logs[leader].len()).map(|length| &logs[leader][..length]);
        for prefix in prefixes.filter(|prefix| !log.starts_with(prefix)) {
            for index in 0..before {
                let mut state = states[index].clone();
                state[follower] = prefix.to_vec();
                states.push(state);
            }
        }
    }
    states
}

/// For each term up to 4, every state of three servers with up to five entries, sorted.
fn reachable_states() -> Vec<BTreeSet<Logs>> {
    let mut by_term = vec![BTreeSet::from([vec![Vec::new(); 3]])];
    for term in 1..=4 {
        let mut states = BTreeSet::new();
        for before in &by_term[term - 1] {
            for leader in winners(before) {
                for length in before[leader].len()..=5 {
                    let mut logs = before.clone();
                    logs[leader].resize(length, term);
                    states.extend(replications(&logs, leader).into_iter().map(sorted));
                }
            }
        }
        by_term.push(states);
    }
    by_term
}

/// No log is a prefix of another, so the last leader has changed only its own.
fn can_occur(logs: &Logs, term: usize, earlier: &BTreeSet<Logs>) -> bool {
    assert!(logs.iter().all(|log| logs.iter().filter(|it| it.starts_with(log)).count() == 1));
    let leader = logs.iter().position(|log| log.contains(&term)).unwrap();
    let mut before = logs.clone();
    before[leader].retain(|entry| *entry != term);
    let can_win = winners(&before).any(|winner| winner == leader);
    can_win && earlier.contains(&sorted(before))
}

fn sorted(mut logs: Logs) -> Logs {
    logs.sort();
    logs
}

/// An entry is lost if a winner lacks it. The others must be safe by the paper's argument: a
/// majority has the last of them, and no server without it can ever get one of their votes.
fn lose(instance: &Value) -> String {
    let (logs, index) = (logs(&instance["logs"]), number(&instance["index"]));
    let log = &logs[number(&instance["server"])];
    let lacking = |index: usize| logs.iter().filter(move |it| !it.starts_with(&log[..index]));
    let is_lost = |index: usize| winners(&logs).any(|it| !logs[it].starts_with(&log[..index]));
    let safe = (1..=log.len()).find(|index| is_lost(*index)).unwrap() - 1;
    assert!(winners(&logs).any(|winner| logs[winner] == *log), "{instance}");
    assert!(lacking(safe).all(|other| rank(other) < rank(&log[..safe])), "{instance}");
    assert_eq!(lacking(index).count(), 2, "{instance}");
    format!("{};{safe}", if is_lost(index) { "yes" } else { "no" })
}

#[test]
fn logs_can_occur_if_some_series_of_leaders_produces_them() {
    let reachable = reachable_states();
    check_kind("raft-possible-logs", 1, |instance| {
        let term = number(&instance["term"]);
        let states = ["A", "B", "C"].into_iter().zip(items(&instance["states"]));
        let possible =
            states.filter(|(_, state)| can_occur(&logs(state), term, &reachable[term - 1]));
        part(possible.map(|(name, _)| name))
    });
}

#[test]
fn an_entry_on_a_majority_can_be_lost_if_a_server_without_it_can_win() {
    check_kind("raft-lost-entry", 1, lose);
}
