//! What the predictions of Multi-Paxos mean.

use super::said::{Said, Trial};
use super::{Subject, Verdict};
use faultline_kernel::{NodeId, require};
use faultline_protocols::multipaxos::MultiPaxos;
use faultline_sim::Input;

pub(super) const SUBJECT: Subject = Subject {
    protocol: "multipaxos",
    checks: &[&[
        ("leads", has_quorum),
        ("enough-left", has_quorum),
        ("leader-is-outbid", leader_is_outbid),
        ("leader-cut-off", leader_cut_off),
        ("no-quorum", |said| {
            require(said.future(1_000).notes(&["leads"]).is_empty(), "a leader is elected")
        }),
    ]],
    sizes: &[("servers", &[3, 3, 5])],
    rare_seeds: &[],
    stories: &[],
    scripts: &[
        "multipaxos A B C\nA times out\ncut off B\nB times out\ncrash C\nheal\nwrite x=1 at A",
        "multipaxos A B C\nA times out\ncrash C\ncrash B\ncrash A\nrestart A",
    ],
};

/// Whether a leader has got a command chosen that it proposed in this copy.
fn has_chosen(trial: &Trial, leader: NodeId) -> bool {
    let notes = trial.notes_of(leader, &["proposes", "is-chosen", "leads"]);
    let notes = Vec::from_iter(notes.iter().take_while(|seen| seen.id != "leads"));
    let slots = |id| notes.iter().filter(move |it| it.id == id).map(|it| it.value("slot"));
    slots("proposes").any(|slot| slots("is-chosen").any(|chosen| chosen == slot))
}

/// Enough of the servers that the leader reaches would accept a command in its ballot.
fn has_quorum(said: &Said<'_>) -> Verdict {
    let mut reached = said.reached(said.node("node"), &said.members());
    require(reached.len() == said.count("count"), "it reaches another number")?;
    reached.retain(|id| promise_of(said, *id) <= said.number("ballot"));
    require(reached.len() >= said.count("enough"), "too few servers would accept a command")
}

fn promise_of(said: &Said<'_>, id: NodeId) -> u64 {
    said.memory::<MultiPaxos>(id).map_or(0, |node| node.promised.0)
}

fn leader_is_outbid(said: &Said<'_>) -> Verdict {
    let is_higher = |id: &NodeId| promise_of(said, *id) > said.number("ballot");
    require(said.nodes("others").iter().all(is_higher), "it has promised no higher ballot")
}

fn leader_cut_off(said: &Said<'_>) -> Verdict {
    let (id, mut trial) = (said.node("node"), said.copy());
    trial.act(Input::request(id, None)).wait(600);
    require(!has_chosen(&trial, id), "it gets a command chosen")
}
