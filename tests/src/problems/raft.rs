//! The rules for votes, the commit index and AppendEntries in Figure 2 of the Raft paper.

use super::harness::check_kind;
use super::instance::{items, number, numbers, part};
use serde_json::Value;

/// The logs, which must have rising terms and satisfy log matching.
fn logs(instance: &Value) -> Vec<Vec<usize>> {
    let logs: Vec<Vec<usize>> = items(&instance["logs"]).iter().map(numbers).collect();
    assert_eq!(logs.len(), 5);
    for log in &logs {
        assert!(log.is_sorted() && log.last() <= Some(&number(&instance["term"])), "{instance}");
        for other in &logs {
            let same = log.iter().zip(other).rposition(|(own, its)| own == its).unwrap();
            assert_eq!(log[..same], other[..same], "{instance}");
        }
    }
    logs
}

fn elect(instance: &Value) -> String {
    let logs = logs(instance);
    let running = || (0..logs.len()).filter(|server| instance["down"] != *server);
    let voters = |candidate: usize| -> Vec<usize> {
        let grants = |voter: &usize| {
            let (own, its) = (&logs[*voter], &logs[candidate]);
            its.last() > own.last() || (its.last() == own.last() && its.len() >= own.len())
        };
        running().filter(grants).collect()
    };
    assert_ne!(instance["candidate"], instance["down"]);
    let winners = running().filter(|server| voters(*server).len() >= 3).collect();
    [voters(number(&instance["candidate"])), winners]
        .map(|servers| part(servers.iter().map(|server| format!("S{}", server + 1))))
        .join(";")
}

fn commit(instance: &Value) -> String {
    let mut logs = logs(instance);
    let (term, leader) = (number(&instance["term"]), logs[number(&instance["leader"])].clone());
    let commit_index = |logs: &[Vec<usize>]| {
        let copies =
            |index: usize| logs.iter().filter(|it| it.get(index - 1) == Some(&term)).count();
        (1..=leader.len()).rfind(|index| copies(*index) >= 3).unwrap_or(0)
    };
    let before = commit_index(&logs);
    logs[number(&instance["follower"])].clone_from(&leader);
    let after = commit_index(&logs);
    assert!(after > before, "{instance}");
    format!("{before};{after}")
}

fn repair(instance: &Value) -> String {
    let mut logs = logs(instance);
    let mut log = logs[number(&instance["follower"])].clone();
    let leader = logs.remove(number(&instance["leader"]));
    // The leader lowers nextIndex by one until the consistency check succeeds.
    let previous = |log: &[usize]| {
        (1..leader.len()).rfind(|index| log.get(index - 1) == leader.get(index - 1)).unwrap_or(0)
    };
    let deleted = part(logs.iter().map(|log| log.len() - previous(log)));
    log.truncate(previous(&log));
    log.push(leader[log.len()]);
    [deleted, part(log), part(&leader)].join(";")
}

#[test]
fn a_candidate_wins_if_its_log_is_as_up_to_date_as_those_of_a_majority() {
    check_kind("raft-election", 1, elect);
}

#[test]
fn a_leader_counts_only_the_copies_of_entries_from_its_own_term() {
    check_kind("raft-commit", 1, commit);
}

#[test]
fn a_follower_deletes_everything_after_its_last_match_with_the_leader() {
    check_kind("raft-repair", 1, repair);
}
