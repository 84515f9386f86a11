//! Quorums: which reads are stale, and how many replicas must a read ask? (Gifford 1979)

use super::run_values::{as_text, missing, play_on, value};
use super::writing::{headings, node, row, server, step, with_commas};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Kind, Part, Problem};
use faultline_scenario::Error;
use faultline_session::HeadlessRun;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "stale-read",
    version: 1,
    protocol: "leaderless",
    concepts: &["quorum", "leaderless-replication"],
    generate,
};

const WRITES: usize = 2;
const READS: usize = 3;
/// Operations take turns, and each has this long.
const TURN_MS: u64 = 60;

#[derive(Serialize)]
struct Instance {
    replicas: usize,
    writes: [Write; WRITES],
    /// The replicas that answer each read.
    reads: [Vec<usize>; READS],
}

#[derive(Serialize)]
struct Write {
    value: u64,
    quorum: Vec<usize>,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some((instance, writer)) = draw(random) else { return Ok(None) };
    let mut script = script(&instance, writer)?;
    let latest = &instance.writes[WRITES - 1];
    // Further reads ask more and more replicas, beginning with those that missed the last write.
    let mut unlucky: Vec<usize> = (0..instance.replicas).collect();
    unlucky.sort_by_key(|replica| latest.quorum.contains(replica));
    let trials = (1..instance.replicas).map(|size| &unlucky[..size]);
    let mut trial_script = script.clone();
    for (turn, quorum) in (WRITES + READS..).zip(trials.clone()) {
        instance.ask(&mut trial_script, turn, quorum[0], quorum, None);
    }
    let mut run = trial_script.play(0)?;
    let quorums = (WRITES..).zip(instance.reads.iter().map(Vec::as_slice).chain(trials));
    let results = quorums.map(|(turn, quorum)| result(&mut run, turn, quorum[0]));
    let results = results.collect::<Result<Vec<_>, _>>()?;
    let (results, tried) = results.split_at(READS);
    let safe = 1 + tried.iter().take_while(|value| **value != latest.value).count();
    let explanation = explain(&instance, results, &unlucky[..safe], &mut script);
    let say = |id: &str| {
        text!(
            id,
            all = instance.replicas,
            write = latest.quorum.len(),
            read = instance.reads[0].len()
        )
    };
    Ok(Some(Problem {
        statement: say("problem-stale-read-statement"),
        given: vec![table(&instance)],
        question: say("problem-stale-read-question"),
        instance: json!(instance),
        parts: vec![
            Part::vector(results).labelled(say("problem-stale-read-results")),
            Part::number(safe).labelled(say("problem-stale-read-smallest")),
        ],
        explanation,
        solution: script.scenario()?,
    }))
}

/// An instance, and a replica in both write quorums. It coordinates both writes, so the second one
/// gets the higher version.
fn draw(random: &mut Random) -> Option<(Instance, usize)> {
    let sizes = [(5, 2, 2), (5, 2, 3), (5, 3, 2), (6, 2, 3), (6, 3, 2), (6, 3, 3), (6, 4, 2)];
    let (replicas, write, read) = random.pick(&sizes);
    let values = random.shuffled(1..=9);
    let writes = [values[0], values[1]]
        .map(|value| Write { value, quorum: random.sample(0..replicas, write) });
    let reads = [read; READS].map(|size| random.sample(0..replicas, size));
    let [first, last] = [&writes[0].quorum, &writes[1].quorum];
    let writer = *first.iter().find(|replica| last.contains(replica))?;
    let meeting = reads.iter().filter(|read| read.iter().any(|it| last.contains(it))).count();
    let repeats = first == last || (1..READS).any(|index| reads[..index].contains(&reads[index]));
    (!repeats && (1..READS).contains(&meeting))
        .then_some((Instance { replicas, writes, reads }, writer))
}

fn script(instance: &Instance, writer: usize) -> Result<Script, Error> {
    // Reads write nothing back, and the run is over long before a handoff or a read repair.
    let config = json!({ "replicas": instance.replicas, "early_reads": 1, "timeout_ms": 60_000 });
    let mut script = Script::new(KIND.protocol, config)?;
    script.name_nodes(instance.replicas, server);
    for replica in 0..instance.replicas {
        script.set_for("disks", node(replica), json!({ "copies": { "x": 0 } }));
    }
    for (turn, write) in instance.writes.iter().enumerate() {
        instance.ask(&mut script, turn, writer, &write.quorum, Some(write.value));
    }
    for (turn, quorum) in (WRITES..).zip(&instance.reads) {
        instance.ask(&mut script, turn, quorum[0], quorum, None);
    }
    Ok(script)
}

impl Instance {
    /// Adds a write or a read that reaches only this quorum.
    fn ask(
        &self,
        script: &mut Script,
        turn: usize,
        via: usize,
        quorum: &[usize],
        put: Option<u64>,
    ) {
        let at_ms = end_of(turn) - TURN_MS + 10;
        for other in (0..self.replicas).filter(|replica| !quorum.contains(replica)) {
            script.cut_link(at_ms, via, other);
        }
        let request = match put {
            Some(value) => json!({ "put": "x", "value": value, "replicas": quorum.len() }),
            None => json!({ "get": "x", "replicas": quorum.len() }),
        };
        script.request(at_ms, node(via), request);
        script.input(end_of(turn) - 5, json!({ "do": "heal" }));
    }
}

fn end_of(turn: usize) -> u64 {
    (turn as u64 + 1) * TURN_MS
}

/// Plays to the end of a read, and returns its result.
fn result(run: &mut HeadlessRun, turn: usize, coordinator: usize) -> Result<u64, Error> {
    play_on(run, end_of(turn));
    let copy = as_text(value(run, coordinator, "last-read"))?;
    copy.trim_start_matches("x=").parse().map_err(|_| missing("the result of a read"))
}

fn table(instance: &Instance) -> Given {
    let writes = instance.writes.iter();
    let writes = writes.map(|it| (text!("problem-stale-read-write", value = it.value), &it.quorum));
    let reads = (1_u32..).zip(&instance.reads);
    let reads = reads.map(|(number, it)| (text!("problem-stale-read-read", number = number), it));
    let rows = writes.chain(reads);
    let rows = rows.map(|(name, it)| row(name, [with_commas(it.iter().copied().map(server))]));
    let columns = headings(String::new(), [text!("problem-stale-read-replicas")]);
    Given::table(text!("problem-stale-read-caption"), columns, rows.collect())
}

/// Adds the steps of the worked solution, and returns a summary.
fn explain(instance: &Instance, results: &[u64], safe: &[usize], script: &mut Script) -> String {
    let [first, last] = &instance.writes;
    let names = |replicas: &[usize]| list(replicas.iter().copied().map(server));
    let older = first.quorum.iter().copied().filter(|replica| !last.quorum.contains(replica));
    let copies = step!(
        script,
        end_of(WRITES - 1),
        "problem-stale-read-copies",
        last.quorum.iter().copied().map(node),
        latest = last.value,
        fresh = names(&last.quorum),
        earlier = first.value,
        older = list(older.map(server)),
    );
    for (index, (quorum, result)) in instance.reads.iter().zip(results).enumerate() {
        let shared = quorum.iter().copied().filter(|replica| last.quorum.contains(replica));
        step!(
            script,
            end_of(WRITES + index),
            if *result == last.value {
                "problem-stale-read-fresh"
            } else {
                "problem-stale-read-stale"
            },
            quorum.iter().copied().map(node),
            number = index + 1,
            quorum = names(quorum),
            shared = list(shared.map(server)),
            result = *result,
        );
    }
    instance.ask(script, WRITES + READS, safe[0], safe, None);
    let rule = step!(
        script,
        end_of(WRITES + READS),
        "problem-stale-read-rule",
        safe.last().copied().map(node),
        all = instance.replicas,
        missed = safe.len() - 1,
        safe = safe.len(),
    );
    [copies, rule].join(" ")
}
