//! Raft: who can be elected with these logs? (Raft §5.4.1)

use super::raft_logs::{
    ELECTED_MS, ELECTION_MS, Log, SERVERS, VOTED_MS, cluster, draw_logs, entry_count, last_entry,
    longest, table,
};
use super::run_values::{role, value};
use super::writing::{node, row_of, server, step};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Item, Kind, Part, Problem};
use faultline_scenario::Error;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "raft-election",
    version: 1,
    protocol: "raft",
    concepts: &["raft", "leader-election", "term"],
    generate,
};

#[derive(Serialize)]
struct Instance {
    term: u64,
    logs: Vec<Log>,
    down: Option<usize>,
    /// The server whose voters are asked for.
    candidate: usize,
}

/// What happens if one server is the only candidate.
struct Election {
    candidate: usize,
    voters: Vec<usize>,
    is_won: bool,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some(instance) = draw(random) else { return Ok(None) };
    let mut script = cluster(&instance.logs, instance.term, 8)?;
    if let Some(down) = instance.down {
        script.crash(1, down);
    }
    let running = (0..SERVERS).filter(|index| Some(*index) != instance.down);
    let elections = running.map(|candidate| hold_election(script.clone(), candidate));
    let elections = elections.collect::<Result<Vec<_>, _>>()?;
    let asked = elections.iter().filter(|election| election.candidate == instance.candidate);
    let voters: Vec<usize> = asked.flat_map(|election| election.voters.clone()).collect();
    let winners: Vec<usize> =
        elections.iter().filter(|it| it.is_won).map(|it| it.candidate).collect();
    let end_ms = explain_elections(&instance, elections, &mut script);
    let candidate = server(instance.candidate);
    let explanation = step!(
        script,
        end_ms,
        "problem-raft-election-result",
        winners.iter().copied().map(row_of),
        candidate = candidate.as_str(),
        voters = list(voters.iter().copied().map(server)),
        winners = list(winners.iter().copied().map(server)),
    );
    let servers = |right: Vec<usize>| {
        Part::set(
            (0..SERVERS).map(server).map(Item::plain).collect(),
            right.into_iter().map(server),
        )
    };
    Ok(Some(Problem {
        statement: text!(
            "problem-raft-election-statement",
            term = instance.term,
            next = instance.term + 1,
            down = instance.down.map_or("none".to_owned(), server),
        ),
        given: vec![table(&instance.logs)],
        question: text!("problem-raft-election-question", candidate = candidate.as_str()),
        instance: json!(instance),
        parts: vec![
            servers(voters).labelled(text!("problem-raft-election-voters", candidate = candidate)),
            servers(winners).labelled(text!("problem-raft-election-winners")),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

fn draw(random: &mut Random) -> Option<Instance> {
    let term = random.between(3, 5);
    let logs = draw_logs(random, term);
    let mut running = random.shuffled(0..SERVERS);
    let down = if random.percent(50) { running.pop() } else { None };
    let candidate = running[0];
    let entries: Vec<(u64, usize)> = running.iter().map(|it| last_entry(&logs[*it])).collect();
    // Comparing only the lengths, or only the last terms, has to go wrong somewhere.
    let own = entries[0];
    let length_misleads = entries.iter().any(|it| (it.1 <= own.1) != (*it <= own));
    let length_counts =
        entries.iter().any(|one| entries.iter().any(|it| it.0 == one.0 && it != one));
    let is_good = length_misleads
        && length_counts
        && longest(&logs) <= 7
        && (14..=26).contains(&entry_count(&logs));
    is_good.then_some(Instance { term, logs, down, candidate })
}

fn hold_election(mut script: Script, candidate: usize) -> Result<Election, Error> {
    script.fire(ELECTION_MS, candidate, "election");
    let run = script.play(ELECTED_MS)?;
    let voters = (0..SERVERS).filter(|it| value(&run, *it, "voted-for") == node(candidate).into());
    Ok(Election { candidate, voters: voters.collect(), is_won: role(&run, candidate) == "leader" })
}

/// Lets the servers try in turn until one wins, since only a winner changes the logs.
/// Returns a time just before that one becomes the leader.
fn explain_elections(
    instance: &Instance,
    mut elections: Vec<Election>,
    script: &mut Script,
) -> u64 {
    step!(script, ELECTION_MS / 2, "problem-raft-election-rule", ["figure"]);
    elections.sort_by_key(|election| election.voters.len());
    let mut start_ms = 0;
    for Election { candidate, voters, is_won } in elections {
        let (term, index) = last_entry(&instance.logs[candidate]);
        script.fire(start_ms + ELECTION_MS, candidate, "election");
        step!(
            script,
            start_ms + VOTED_MS,
            "problem-raft-election-try",
            [row_of(candidate), format!("*>{}", node(candidate))],
            candidate = server(candidate),
            term = term,
            index = index,
            count = voters.len(),
            others = list(voters.iter().copied().filter(|it| *it != candidate).map(server)),
        );
        if is_won {
            break;
        }
        start_ms += ELECTED_MS;
    }
    start_ms + VOTED_MS + 3
}
