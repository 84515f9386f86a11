//! Paxos: which value must a proposer propose after these promises? (Paxos made simple §2.2)

use crate::problem::random::Random;
use crate::problem::script::{Script, field};
use crate::problem::texts::{list, text};
use crate::problem::{Cell, Given, Item, Kind, Part, Problem};
use faultline_kernel::NodeId;
use faultline_scenario::Error;
use faultline_scenario::words::data;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "paxos-value",
    version: 1,
    protocol: "paxos",
    concepts: &["paxos", "ballot", "consensus"],
    generate,
};

const VALUES: [&str; 5] = ["blue", "red", "green", "amber", "violet"];
const PROPOSER: NodeId = NodeId(0);
const ACCEPTORS: usize = 5;
const MAJORITY: usize = 3;
/// The acceptors stand in an arc around the proposer, so that no arrows cross.
const PLACES: [[u16; 2]; ACCEPTORS] =
    [[480, 0], [1000, 170], [1000, 500], [1000, 830], [480, 1000]];

/// When the client asks, and when each kind of message is on its way.
const REQUEST_MS: u64 = 10;
const PREPARE_MS: u64 = 15;
const PROMISE_MS: u64 = 25;
const ACCEPT_MS: u64 = 35;

#[derive(Serialize)]
struct Instance {
    ballot: u64,
    wish: &'static str,
    /// What each acceptor accepted last.
    accepted: [Option<Vote>; ACCEPTORS],
    /// The acceptors that promise, counted from 0.
    promising: Vec<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
struct Vote {
    ballot: u64,
    value: &'static str,
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let Some(instance) = draw(random) else { return Ok(None) };
    let mut script = script(&instance)?;
    let value = field(&script.play(ACCEPT_MS)?, PROPOSER, "proposal")?;
    let explanation = explain(&instance, &value, &mut script);
    Ok(Some(Problem {
        statement: text!(
            "problem-paxos-value-statement",
            ballot = instance.ballot,
            wish = data(instance.wish),
            promising = list(instance.promising.iter().map(|index| index + 1)),
        ),
        given: vec![table(&instance)],
        question: text!("problem-paxos-value-question", ballot = instance.ballot),
        instance: json!(instance),
        parts: vec![Part::choice(VALUES.map(|it| Item::new(it, data(it))).into(), value)],
        explanation,
        solution: script.scenario()?,
    }))
}

/// Goes through some earlier ballots by the rules, so that the acceptors' state can really occur.
fn draw(random: &mut Random) -> Option<Instance> {
    let values = random.shuffled(VALUES);
    let mut accepted: [Option<Vote>; ACCEPTORS] = [None; ACCEPTORS];
    let mut ballot = random.between(1, 3);
    for wish in &values[1..] {
        let quorum = random.sample(0..ACCEPTORS, MAJORITY);
        let reported = quorum.iter().filter_map(|index| accepted[*index]).max();
        let vote = Vote { ballot, value: reported.map_or(*wish, |vote| vote.value) };
        if random.percent(80) {
            accepted[random.pick(&quorum)] = Some(vote);
        }
        ballot += random.between(1, 3);
    }
    let promising = random.sample(0..ACCEPTORS, MAJORITY);
    let first = accepted.iter().flatten().next()?;
    let has_rivals = accepted.iter().flatten().any(|vote| vote.value != first.value);
    // A single report leaves nothing to decide.
    let reports = promising.iter().filter_map(|index| accepted[*index]).count();
    let instance = Instance { ballot, wish: values[0], accepted, promising };
    (has_rivals && reports != 1).then_some(instance)
}

fn acceptor(index: usize) -> NodeId {
    NodeId(index as u32 + 1)
}

fn script(instance: &Instance) -> Result<Script, Error> {
    let config = json!({ "proposers": 1, "acceptors": ACCEPTORS, "learners": 0 });
    let mut script = Script::new(KIND.protocol, config)?;
    script.set("focus", "quorums");
    script.set_for("places", PROPOSER, json!([0, 500]));
    script.set_for("disks", PROPOSER, json!({ "tried": instance.ballot - 1 }));
    for (index, vote) in instance.accepted.iter().enumerate() {
        let node = acceptor(index);
        script.set_for("places", node, json!(PLACES[index]));
        script.set_for("disks", node, json!({ "promised": instance.ballot - 1, "accepted": vote }));
        if !instance.promising.contains(&index) {
            script.input(1, json!({ "do": "crash", "node": node.to_string() }));
        }
    }
    script.request(REQUEST_MS, PROPOSER, json!({ "propose": instance.wish }));
    Ok(script)
}

fn table(instance: &Instance) -> Given {
    let row = |(index, vote): (usize, &Option<Vote>)| {
        let name = Cell::plain(text!("problem-paxos-value-acceptor", number = index + 1));
        match vote {
            Some(vote) => vec![name, Cell::named_colour(vote.value), Cell::plain(vote.ballot)],
            None => vec![name, Cell::plain(text!("problem-none"))],
        }
    };
    let (value, ballot) = (text!("problem-paxos-value-value"), text!("problem-paxos-value-ballot"));
    let rows = instance.accepted.iter().enumerate().map(row).collect();
    Given::table(text!("problem-paxos-value-caption"), vec![String::new(), value, ballot], rows)
}

/// Adds the steps of the worked solution, and returns its conclusion.
fn explain(instance: &Instance, value: &str, script: &mut Script) -> String {
    let Instance { ballot, wish, accepted, promising } = instance;
    let reports: Vec<Vote> = promising.iter().filter_map(|index| accepted[*index]).collect();
    let report =
        |it: &Vote| text!("problem-paxos-value-vote", value = data(it.value), ballot = it.ballot);
    let say = |id: &str| {
        text!(
            &format!("problem-paxos-value-{id}"),
            ballot = *ballot,
            wish = data(wish),
            value = data(value),
            count = reports.len(),
            reports = list(reports.iter().map(report)),
            highest = reports.iter().max().map_or(0, |vote| vote.ballot),
        )
    };
    let prepares = promising.iter().map(|index| format!("n1>{}", acceptor(*index)));
    script.step(PREPARE_MS, say("prepare"), prepares, say("prepare-words"));
    script.step(PROMISE_MS, say("promise"), ["*>n1"], say("promise-words"));
    script.step(ACCEPT_MS, say("accept"), ["n1>*"], say("accept-words"));
    say("accept")
}
