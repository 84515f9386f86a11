//! Raft: which entries may the leader commit? (Raft, Figure 2 and §5.4.2)

use super::raft_logs::{
    ELECTION_MS, Log, MAJORITY, SERVERS, VOTED_MS, cluster, draw_leader, draw_logs, entry_count,
    logs_of, longest, table,
};
use super::run_values::{as_number, play_on, value};
use super::writing::{node, row_of, server, step};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Kind, Part, Problem};
use faultline_scenario::Error;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "raft-commit",
    version: 1,
    protocol: "raft",
    concepts: &["commit", "raft", "replicated-log"],
    generate,
};

/// How many entries the leader appends in its own term: its no-op entry, and two writes.
const NEW_ENTRIES: u64 = 3;
/// The moment that the problem shows, and the one at which a follower has caught up.
const SHOWN_MS: u64 = 200;
const CAUGHT_UP_MS: u64 = 360;

#[derive(Serialize)]
struct Instance {
    term: u64,
    leader: usize,
    logs: Vec<Log>,
    /// The follower that then receives the rest of the leader's log.
    follower: usize,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let term = random.between(3, 5);
    let earlier = draw_logs(random, term - 1);
    let leader = draw_leader(random, &earlier);
    let followers = random.shuffled((0..SERVERS).filter(|index| *index != leader));
    // How many new entries each follower gets. The first one catches up later.
    let mut counts = [0; SERVERS - 1].map(|_| random.pick(&[0, 0, 1, 2, NEW_ENTRIES]));
    // As in Figure 8, a majority often has nothing but entries of earlier terms.
    if random.percent(25) {
        counts[..MAJORITY].fill(0);
    }
    let mut others = counts[1..].to_vec();
    others.sort_unstable();
    let makes_a_difference = others[2] > others[1].max(counts[0]);
    if !makes_a_difference || !(2..=5).contains(&earlier[leader].len()) || longest(&earlier) > 7 {
        return Ok(None);
    }
    let mut script = cluster(&earlier, term - 1, 8)?;
    replicate(leader, &followers, &counts, &mut script);
    let mut run = script.play(SHOWN_MS)?;
    let instance = Instance { term, leader, logs: logs_of(&run), follower: followers[0] };
    if !(19..=34).contains(&entry_count(&instance.logs)) {
        return Ok(None);
    }
    let before = as_number(value(&run, leader, "commit-index"))?;
    play_on(&mut run, CAUGHT_UP_MS);
    let after = as_number(value(&run, leader, "commit-index"))?;
    let explanation = explain(&instance, &logs_of(&run), [before, after], &mut script);
    let say =
        |id: &str| text!(id, leader = server(leader), follower = server(followers[0]), term = term);
    Ok(Some(Problem {
        statement: say("problem-raft-commit-statement"),
        given: vec![table(&instance.logs)],
        question: say("problem-raft-commit-question"),
        instance: json!(instance),
        parts: vec![
            Part::number(before).labelled(say("problem-raft-commit-before")),
            Part::number(after).labelled(say("problem-raft-commit-after")),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

/// Elects the leader, and cuts each follower off once it has its share of the new entries.
fn replicate(leader: usize, followers: &[usize], counts: &[u64], script: &mut Script) {
    script.fire(ELECTION_MS, leader, "election");
    // The first entry takes longest, because the leader has to repair the logs before it.
    for (stored, at_ms) in (0..).zip([VOTED_MS, 145, 170]) {
        for (follower, _) in followers.iter().zip(counts).filter(|(_, count)| **count == stored) {
            script.cut_link(at_ms, leader, *follower);
        }
        if stored > 0 {
            script.request(at_ms, node(leader), json!({ "put": "x", "value": stored }));
        }
    }
    let heal = json!({ "do": "heal-link", "from": node(leader), "to": node(followers[0]) });
    script.input(SHOWN_MS + 5, heal);
    // Heartbeats make the leader send again what was lost.
    script.fire(SHOWN_MS + 5, leader, "heartbeat");
    script.fire(SHOWN_MS + 30, leader, "heartbeat");
}

/// The highest index of the leader's log that a majority has, and the servers that have it.
fn on_majority(logs: &[Log], leader: usize) -> (usize, Vec<usize>) {
    let holders = |index: usize| -> Vec<usize> {
        (0..SERVERS).filter(|it| logs[*it].starts_with(&logs[leader][..index])).collect()
    };
    let index = (1..=logs[leader].len()).rfind(|it| holders(*it).len() >= MAJORITY).unwrap_or(1);
    (index, holders(index))
}

/// Adds the steps of the worked solution, and returns the last two.
fn explain(instance: &Instance, later: &[Log], committed: [u64; 2], script: &mut Script) -> String {
    let Instance { term, leader, follower, .. } = *instance;
    step!(
        script,
        SHOWN_MS,
        "problem-raft-commit-rule",
        [row_of(leader)],
        leader = server(leader),
        term = term,
        first = instance.logs[leader].partition_point(|it| *it < term) + 1,
    );
    let moments = [
        (SHOWN_MS + 2, "problem-raft-commit-now", &instance.logs[..], committed[0]),
        (CAUGHT_UP_MS, "problem-raft-commit-later", later, committed[1]),
    ];
    let texts = moments.map(|(at_ms, id, logs, committed)| {
        let (index, holders) = on_majority(logs, leader);
        step!(
            script,
            at_ms,
            id,
            holders.iter().copied().map(row_of),
            follower = server(follower),
            index = index,
            term = logs[leader][index - 1],
            holders = list(holders.iter().copied().map(server)),
            committed = committed,
        )
    });
    texts.join(" ")
}
