//! Two-phase commit: what may a participant do after a timeout? This is the cooperative
//! termination protocol (Bernstein, Hadzilacos and Goodman 1987, chapter 7).

use super::run_values::role;
use super::writing::{headings, node, process, row, step};
use crate::problem::random::Random;
use crate::problem::script::Script;
use crate::problem::texts::{list, text};
use crate::problem::{Given, Item, Kind, Part, Problem};
use faultline_scenario::Error;
use serde::Serialize;
use serde_json::json;

pub(super) const KIND: Kind = Kind {
    id: "commit-timeout",
    version: 1,
    protocol: "commit",
    concepts: &["two-phase-commit", "atomic-commit"],
    generate,
};

/// The participants follow the coordinator, so participant 0 is node 1.
const COORDINATOR: usize = 0;
const PARTICIPANTS: usize = 6;
/// The roles in which an uncertain participant can end.
const OUTCOMES: [&str; 3] = ["committed", "aborted", "blocked"];
const PREPARE_MS: u64 = 10;
const DECISION_MS: u64 = 30;
const FAILURE_MS: u64 = 55;
const TIMEOUT_MS: u64 = 100;

#[derive(Serialize)]
struct Instance {
    states: [State; PARTICIPANTS],
    /// The sides of the partition.
    groups: Vec<Vec<usize>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
enum State {
    NotAsked,
    VotedNo,
    Uncertain,
    GotCommit,
    GotAbort,
}

impl State {
    fn id(self) -> &'static str {
        match self {
            Self::NotAsked => "not-asked",
            Self::VotedNo => "voted-no",
            Self::Uncertain => "uncertain",
            Self::GotCommit => "got-commit",
            Self::GotAbort => "got-abort",
        }
    }
}

impl Instance {
    fn uncertain(&self) -> impl Iterator<Item = usize> {
        (0..PARTICIPANTS).filter(|index| self.states[*index] == State::Uncertain)
    }

    /// The other participants that this one can reach.
    fn peers(&self, of: usize) -> Vec<usize> {
        let group = self.groups.iter().filter(|group| group.contains(&of)).flatten();
        group.copied().filter(|other| *other != of).collect()
    }
}

fn generate(random: &mut Random) -> Result<Option<Problem>, Error> {
    let instance = draw(random);
    let mut script = script(&instance)?;
    let run = script.play(settled_ms(PARTICIPANTS - 1))?;
    let outcomes: Vec<(usize, &str)> =
        instance.uncertain().map(|it| (it, role(&run, it + 1))).collect();
    if outcomes.iter().all(|(_, outcome)| *outcome == outcomes[0].1) && random.percent(80) {
        return Ok(None);
    }
    let explanation = explain(&instance, &mut script);
    let items =
        OUTCOMES.map(|id| Item::new(id, text!("problem-commit-timeout-outcome", outcome = id)));
    let part = |(index, outcome)| Part::choice(items.to_vec(), outcome).labelled(process(index));
    Ok(Some(Problem {
        statement: text!("problem-commit-timeout-statement"),
        given: vec![table(&instance)],
        question: text!(
            "problem-commit-timeout-question",
            uncertain = list(instance.uncertain().map(process)),
        ),
        instance: json!(instance),
        parts: outcomes.into_iter().map(part).collect(),
        explanation,
        solution: script.scenario()?,
    }))
}

/// Four participants are uncertain. The states of the other two can occur together.
fn draw(random: &mut Random) -> Instance {
    let certain = match random.percent(40) {
        true => [State::GotCommit; 2],
        false => random.pick(&[
            [State::VotedNo, State::GotAbort],
            [State::VotedNo, State::NotAsked],
            [State::NotAsked, State::NotAsked],
        ]),
    };
    let mut states = [State::Uncertain; PARTICIPANTS];
    for (index, state) in random.shuffled(0..PARTICIPANTS).into_iter().zip(certain) {
        states[index] = state;
    }
    let size = random.pick(&[2, 2, 3, 4]);
    let members = random.shuffled(0..PARTICIPANTS);
    let mut groups: Vec<Vec<usize>> = members.chunks(size).map(<[usize]>::to_vec).collect();
    groups.iter_mut().for_each(|group| group.sort_unstable());
    Instance { states, groups }
}

fn script(instance: &Instance) -> Result<Script, Error> {
    let config = json!({ "participants": PARTICIPANTS, "timeout_ms": TIMEOUT_MS, "places": 1 });
    let mut script = Script::new(KIND.protocol, config)?;
    script.set("focus", "asking");
    script.request(PREPARE_MS, node(COORDINATOR), json!({}));
    let has = |state| instance.states.contains(&state);
    let decides = has(State::VotedNo) || !has(State::NotAsked);
    for (index, state) in instance.states.into_iter().enumerate() {
        script.set_for("names", node(index + 1), process(index));
        match state {
            State::NotAsked => script.lose(PREPARE_MS, COORDINATOR, index + 1),
            State::VotedNo => script.set_for("disks", node(index + 1), json!({ "booked": 1 })),
            State::Uncertain | State::GotCommit | State::GotAbort => {}
        }
        if decides && !matches!(state, State::GotCommit | State::GotAbort) {
            script.lose(DECISION_MS, COORDINATOR, index + 1);
        }
    }
    script.crash(FAILURE_MS, COORDINATOR);
    // Each group stands in its own columns, so that straight walls can part them.
    let columns: Vec<&[usize]> = instance.groups.iter().flat_map(|group| group.chunks(2)).collect();
    script.set_for("places", node(COORDINATOR), json!([0, 0]));
    for (column, members) in columns.iter().enumerate() {
        for (index, y) in members.iter().zip([500, 1_000]) {
            let x = column * 1_000 / (columns.len() - 1);
            script.set_for("places", node(index + 1), json!([x, y]));
        }
    }
    // The first group and the coordinator are the side that is not named.
    let sides =
        instance.groups[1..].iter().map(|group| group.iter().map(|it| node(it + 1)).collect());
    script.input(FAILURE_MS, json!({ "do": "cut", "groups": sides.collect::<Vec<Vec<_>>>() }));
    Ok(script)
}

/// When a participant has asked the others and waited for their replies. They time out in turn.
fn settled_ms(participant: usize) -> u64 {
    DECISION_MS + TIMEOUT_MS * (participant as u64 + 3) + 20
}

fn table(instance: &Instance) -> Given {
    let say = |id: &str| text!(&format!("problem-commit-timeout-{id}"));
    let rows = instance.states.iter().enumerate().map(|(index, state)| {
        let state = text!("problem-commit-timeout-state", state = state.id());
        row(process(index), [state, list(instance.peers(index).into_iter().map(process))])
    });
    Given::table(
        say("caption"),
        headings(String::new(), ["so-far", "reaches"].map(say)),
        rows.collect(),
    )
}

/// Adds a step for each group with an uncertain participant, and returns their texts.
fn explain(instance: &Instance, script: &mut Script) -> String {
    let nodes = instance.uncertain().map(|index| node(index + 1));
    let uncertain = list(instance.uncertain().map(process));
    step!(script, FAILURE_MS + 5, "problem-commit-timeout-rule", nodes, uncertain = uncertain);
    let mut sentences = Vec::new();
    for last in instance.uncertain() {
        let (mut asking, certain): (Vec<usize>, Vec<usize>) = instance
            .peers(last)
            .into_iter()
            .partition(|it| instance.states[*it] == State::Uncertain);
        if asking.iter().any(|other| *other > last) {
            continue;
        }
        asking.push(last);
        let source = certain.first().copied().unwrap_or(last);
        sentences.push(step!(
            script,
            settled_ms(last),
            "problem-commit-timeout-asks",
            asking.iter().chain(certain.first()).map(|index| node(index + 1)),
            asking = list(asking.iter().copied().map(process)),
            source = process(source),
            state = instance.states[source].id(),
        ));
    }
    sentences.join(" ")
}
