//! The time without a leader in Raft and Paxos. Who leads, and whose votes it needs, follows from
//! notes and messages alone.

use super::events::{Event, Faults, Run};
use faultline_kernel::{NodeId, Value};
use faultline_sim::EventKind;
use std::collections::{BTreeMap, BTreeSet};

type Nodes = BTreeSet<u32>;
/// For each leader the sets of voters that it needs, and how many of each.
type Leaders = BTreeMap<u32, Vec<(Nodes, usize)>>;

pub(super) const RAFT_ELECTIONS: [&str; 4] =
    ["stands", "stands-again", "stands-encouraged", "stands-told"];
pub(super) const PAXOS_PROPOSALS: [&str; 3] = ["proposes", "adopts", "ignores"];

/// The milliseconds before `end` in which none of the leaders that `follow` finds has its voters.
fn time_without(run: &Run<'_>, end: u64, mut follow: impl FnMut(&Event<'_>, &mut Leaders)) -> f64 {
    let (mut faults, mut leaders, mut led) = (Faults::default(), Leaders::new(), 0);
    for (index, event) in run.events.iter().enumerate() {
        faults.apply(event, run.scenario.seed);
        follow(event, &mut leaders);
        leaders.retain(|leader, _| faults.started.contains(leader));
        let has_voters = |leader: u32, (voters, needed): &(Nodes, usize)| {
            voters.iter().filter(|voter| faults.can_talk(leader, **voter)).count() >= *needed
        };
        let next = run.events.get(index + 1).map_or(end, |next| next.at.min(end));
        if next > event.at
            && leaders.iter().any(|(leader, sets)| sets.iter().all(|it| has_voters(*leader, it)))
        {
            led += next - event.at;
        }
    }
    (end - led) as f64 / 1e3
}

/// A winner's voters are those whom it has asked. Its later changes are in its notes.
pub(super) fn raft(run: &Run<'_>) -> f64 {
    let mut asked: BTreeMap<u32, Nodes> = BTreeMap::new();
    let mut joint: Vec<[Nodes; 2]> = Vec::new();
    let majorities =
        |sets: &[Nodes]| sets.iter().map(|it| (it.clone(), it.len() / 2 + 1)).collect();
    time_without(run, run.end, |event, leaders| {
        let node = event.record.node;
        if event.is(EventKind::Send, &["request-vote"]) {
            asked.entry(node).or_default().insert(event.record.other);
        }
        match event.name {
            _ if event.record.kind() != EventKind::Note => {}
            name if RAFT_ELECTIONS.contains(&name) => drop(asked.remove(&node)),
            "leads" => {
                let sets = voters_of_winner(event, asked.remove(&node).unwrap_or_default(), &joint);
                leaders.insert(node, majorities(&sets));
            }
            "changes" => drop(leaders.insert(node, majorities(&[servers(event.arguments[2])]))),
            "changes-jointly" => {
                let sets = [2, 3].map(|index| servers(event.arguments[index]));
                leaders.insert(node, majorities(&sets));
                joint.push(sets);
            }
            "steps-down" | "loses-touch" | "leaves" => drop(leaders.remove(&node)),
            _ => {}
        }
    })
}

/// The note of a victory has the number of voters, and says whether there are two sets of them.
fn voters_of_winner(victory: &Event<'_>, mut asked: Nodes, joint: &[[Nodes; 2]]) -> Vec<Nodes> {
    let (winner, count) = (victory.record.node, victory.number(2));
    if victory.arguments[3] == Value::Nothing {
        if (asked.len() as u64) < count {
            asked.insert(winner);
        }
        return vec![asked];
    }
    let fits = |[old, new]: &&[Nodes; 2]| {
        new.len() as u64 == count && old.union(new).filter(|it| **it != winner).eq(&asked)
    };
    joint.iter().rfind(fits).expect("a leader has written this configuration").to_vec()
}

/// Reads a list such as `n1–n3, n5`.
fn servers(list: Value) -> Nodes {
    let Value::Label(list) = list else { panic!("{list:?} is not a list of servers") };
    let number = |name: &str| NodeId::parse(name).expect("it names a server").0;
    let range = |part: &str| {
        let (first, last) = part.split_once('–').unwrap_or((part, part));
        number(first)..=number(last)
    };
    list.as_str().split(", ").flat_map(range).collect()
}

/// A proposer leads during phase 2. None is needed once a node has learned the chosen value.
pub(super) fn paxos(run: &Run<'_>) -> f64 {
    let accepts = |node: &u32| ["acceptor", "node"].contains(&run.classes[*node as usize]);
    let acceptors: Nodes = run.nodes().filter(accepts).collect();
    let needed = run.knob("phase2_quorum").map_or(acceptors.len() / 2 + 1, |it| it as usize);
    let end = run.times_of(&["learns"]).first().copied().unwrap_or(run.end);
    time_without(run, end, |event, leaders| {
        if event.is(EventKind::Note, &PAXOS_PROPOSALS) {
            leaders.insert(event.record.node, vec![(acceptors.clone(), needed)]);
        } else if event.is(EventKind::Note, &["is-beaten", "lacks-acceptances"]) {
            leaders.remove(&event.record.node);
        }
    })
}
