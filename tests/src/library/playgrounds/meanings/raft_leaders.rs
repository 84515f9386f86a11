//! What Raft's sentences about leaders and elections mean.

use super::said::{Said, Seen, Trial};
use super::{Check, Verdict};
use faultline_kernel::{NodeId, Value, require};
use faultline_protocols::raft::{Command, Key, Node, Raft, Request, Role, ServerSet};
use faultline_sim::{Condition, EventKind, Input};
use std::collections::BTreeSet;

pub(super) const CHECKS: &[Check] = &[
    ("no-leader", |said| no_leader(said, |servers| servers / 2 + 1)),
    ("no-leader-without-all", |said| no_leader(said, |servers| servers)),
    ("leader-is-down", leader_is_down),
    ("candidate-in-minority", candidate_in_minority),
    ("no-majority", no_majority),
    ("vote-is-split", vote_is_split),
    ("votes-again", votes_again),
    ("disrupts", disrupts),
    ("disrupts-on-return", disrupts_on_return),
    ("leads", leads),
    ("leads-alone", leads_alone),
    ("leads-despite-loss", |said| {
        require(said.world().network().loses_messages(), "no message is lost").and(leads(said))
    }),
    ("heartbeats-are-rare", heartbeats_are_rare),
    ("leader-with-majority", leader_with_majority),
    ("leader-in-minority", |said| has_reach(said).and(cannot_commit(said))),
    ("leader-out-of-contact", |said| leader(said).and(has_reach(said)).and(has_lost_contact(said))),
    ("leader-is-paused", leader_is_paused),
    ("leader-is-outdated", are_in_later_terms),
    ("two-leaders", two_leaders),
];

pub(super) const SCRIPTS: &[&str] = &[
    "raft A B C\nA times out\ncut off B\nB times out\ncrash C\nheal\nwrite x=1 at A",
    "raft A B C\nset answer_before_saving\nset disk = 50ms\nA times out\nwrite x=1 at A",
    "raft A B C\nset need_all_votes\nA times out\npause A",
    "raft A B C\nA times out\ncut A to B\nB times out",
];

pub(super) const COMMITS: &[&str] = &["commits", "commits-alone", "commits-old-term"];
const STANDS: &[&str] = &["stands", "stands-again", "stands-encouraged", "stands-told"];

pub(super) fn list(servers: ServerSet) -> Vec<NodeId> {
    serde_json::to_value(servers).and_then(serde_json::from_value).expect("it is a list")
}

/// The one or two lists of voters of a server, each of which must give a majority.
pub(super) fn lists_of(node: &Node) -> Vec<Vec<NodeId>> {
    let lists = [node.configuration().voters, node.configuration().old].map(list);
    lists.into_iter().filter(|voters| !voters.is_empty()).collect()
}

/// The `$node`, which must think that it leads.
pub(super) fn leader<'a>(said: &Said<'a>) -> Result<&'a Node, &'static str> {
    let node = said.memory::<Raft>(said.node("node"));
    node.filter(|node| node.leader_state().is_some()).ok_or("it does not lead")
}

fn leaders(said: &Said<'_>) -> Vec<NodeId> {
    let leads = |id: &NodeId| said.memory::<Raft>(*id).and_then(Node::leader_state).is_some();
    said.members().into_iter().filter(leads).collect()
}

fn term_of(said: &Said<'_>, id: NodeId) -> u64 {
    said.memory::<Raft>(id).map_or(0, |node| node.current_term.into())
}

/// “It reaches `$reached` of the `$servers` servers.”
pub(super) fn has_reach(said: &Said<'_>) -> Verdict {
    let id = said.node("node");
    let lists = lists_of(said.memory::<Raft>(id).ok_or("it is down")?);
    let counts = (said.count("reached"), said.count("servers"));
    let fits = |voters: &Vec<NodeId>| (said.reached(id, voters).len(), voters.len()) == counts;
    require(lists.iter().any(fits), "it reaches another number")
}

fn has_lost_contact(said: &Said<'_>) -> Verdict {
    let reached = said.reached(said.node("node"), &said.nodes("missing"));
    require(reached.is_empty(), "it is in contact")?;
    require(said.count("needed") == said.count("servers") / 2 + 1, "that is no majority")
}

/// Asks a leader for a write, and returns the index of its entry unless it refuses.
fn write(trial: &mut Trial, leader: NodeId) -> Option<u64> {
    let command = Command::Put { key: Key::try_from('z').expect("it is a key"), value: 7_777 };
    trial.ask(leader, Request::Execute { command, command_id: None });
    trial.notes_of(leader, &["writes"]).last().map(|entry| entry.number("index"))
}

/// Whether a leader has committed an index in a copy, before it was elected again.
pub(super) fn has_committed(trial: &Trial, leader: NodeId, index: u64) -> bool {
    let notes = trial.notes_of(leader, &[COMMITS, &["leads"]].concat());
    notes.iter().take_while(|seen| seen.id != "leads").any(|seen| seen.number("index") >= index)
}

/// A leader commits a write if no election begins.
fn can_commit(mut trial: Trial, leader: NodeId) -> Verdict {
    // A PreVote that is under way belongs to a timeout, of which this copy has none.
    let about = trial.run.head().about();
    let flights = Vec::from_iter(trial.run.head().flights());
    let is_pre_vote = |kind: u8| about.messages[usize::from(kind)].id.starts_with("pre-vote");
    for flight in flights.iter().filter(|it| is_pre_vote(it.kind)) {
        trial.act(Input::Drop { message: flight.name });
    }
    let index = write(&mut trial, leader).ok_or("it refuses a write")?;
    let commits = (0..200).any(|_| {
        trial.fire(leader, "heartbeat").wait(50);
        has_committed(&trial, leader, index)
    });
    require(commits, "it does not commit a write")
}

fn cannot_commit(said: &Said<'_>) -> Verdict {
    leader(said)?;
    let (id, mut trial) = (said.node("node"), said.copy());
    let Some(index) = write(&mut trial, id) else { return Ok(()) };
    require(!has_committed(trial.wait(600), id, index), "it commits a write")
}

fn no_leader(said: &Said<'_>, needed: fn(u64) -> u64) -> Verdict {
    require(leaders(said).is_empty(), "there is a leader")?;
    let victories = said.future(600).notes(&["leads"]);
    let mut victories = victories.iter().filter(|won| won.value("old") == Value::Nothing);
    let fits = |won: &Seen| won.number("votes") == needed(won.number("servers"));
    require(victories.next().is_none_or(fits), "it takes another number of votes")
}

fn leader_is_down(said: &Said<'_>) -> Verdict {
    said.reports("leads", &["term"])?;
    require(said.memory::<Raft>(said.node("node")).is_none(), "it is not down")?;
    let starts = said.future(600).notes(&[STANDS, &["asks-first"]].concat());
    let is_timeout = |start: &Seen| ["stands", "asks-first"].contains(&start.id);
    require(starts.first().is_none_or(is_timeout), "an election begins without a timeout")
}

/// “It needs `$needed` votes”
fn needs_votes(said: &Said<'_>) -> Verdict {
    let (servers, needed) = (said.count("servers"), said.count("needed"));
    let needs_all = said.config::<Raft>().changes.need_all_votes;
    require(needed == if needs_all { servers } else { servers / 2 + 1 }, "it needs other votes")
}

fn candidate_in_minority(said: &Said<'_>) -> Verdict {
    has_reach(said).and(needs_votes(said))?;
    let id = said.node("node");
    let is_candidate = |node: &Node| matches!(node.role, Role::Candidate(_));
    require(said.memory::<Raft>(id).is_some_and(is_candidate), "it is no candidate")?;
    let victories = said.future(400).notes_of(id, &["leads"]);
    require(victories.iter().all(|won| won.number("term") > term_of(said, id)), "it wins")
}

fn no_majority(said: &Said<'_>) -> Verdict {
    needs_votes(said)?;
    require(leaders(said).is_empty(), "there is a leader")?;
    require(said.future(1_000).notes(&["leads"]).is_empty(), "a leader is elected")
}

fn vote_is_split(said: &Said<'_>) -> Verdict {
    let in_term = |seen: &Seen| seen.value("term") == said.value("term");
    let candidates = said.nodes("candidates");
    let has_stood = |id: &NodeId| said.notes_of(*id, STANDS).iter().any(in_term);
    require(candidates.len() > 1 && candidates.iter().all(has_stood), "they are no rivals")?;
    let votes = said.notes(&[STANDS, &["votes"]].concat());
    for candidate in candidates {
        let is_for = |vote: &&Seen| match vote.id {
            "votes" => vote.value("candidate") == candidate.into(),
            _ => vote.node == candidate,
        };
        // A candidate that has lost its disk can stand in the same term again, with the same vote.
        let own = votes.iter().filter(|vote| in_term(vote)).filter(is_for);
        let voters = BTreeSet::from_iter(own.map(|vote| vote.node));
        require(voters.len() < said.count("needed"), "a candidate has enough votes")?;
    }
    let victories = [said.notes(&["leads"]), said.future(600).notes(&["leads"])].concat();
    require(!victories.iter().any(in_term), "the term has a leader")
}

fn votes_again(said: &Said<'_>) -> Verdict {
    said.reports("votes", &["term", "candidate"])?;
    let first = (said.value("term"), said.value("first"));
    let votes = said.notes_of(said.node("node"), &["votes"]);
    let has_voted = votes.iter().any(|vote| (vote.value("term"), vote.value("candidate")) == first);
    require(has_voted && said.value("first") != said.value("candidate"), "it is its first vote")
}

/// “Now `$leader` leads term `$term`”, or “Term `$term` has no leader yet.”
fn has_newest_term(said: &Said<'_>) -> Verdict {
    let term = said.number("term");
    match said.nodes("leader")[..] {
        [id] => require(leaders(said).contains(&id) && term_of(said, id) == term, "it has ended"),
        _ => {
            let victories = said.notes(&["leads"]);
            require(victories.iter().all(|won| won.number("term") != term), "it has had a leader")
        }
    }
}

fn disrupts(said: &Said<'_>) -> Verdict {
    let (id, old) = (said.node("node"), said.node("old"));
    require(said.is_cut(old, id) && said.is_up(old), "it gets heartbeats")?;
    let starts = said.notes_of(id, STANDS);
    let follows = |end: &Seen| {
        starts.iter().any(|it| it.event < end.event && it.number("term") <= end.number("term"))
    };
    require(said.notes_of(old, &["steps-down"]).iter().any(follows), "the leader has stayed")?;
    has_newest_term(said)
}

fn disrupts_on_return(said: &Said<'_>) -> Verdict {
    let is_heal = |input: u32| {
        matches!(said.run.inputs()[input as usize].input, Input::Heal | Input::HealLink { .. })
    };
    let heals = said.events(EventKind::Input).filter(|(_, record)| is_heal(record.other));
    let (healed, _) = heals.last().ok_or("nothing has healed")?;
    let starts = said.notes_of(said.node("node"), STANDS);
    require(starts.iter().any(|start| start.event < healed), "it has held no election")?;
    let ends = said.notes_of(said.node("old"), &["steps-down"]);
    let end = ends.iter().find(|end| end.event > healed).ok_or("the leader has stayed")?;
    let is_cause = |start: &Seen| start.value("term") == end.value("term");
    require(starts.iter().any(is_cause), "the term of another server ended the leadership")?;
    has_newest_term(said)
}

/// “Every write goes through it, and it sends heartbeats.”
fn leads(said: &Said<'_>) -> Verdict {
    let (id, node) = (said.node("node"), leader(said)?);
    require(said.number("term") == u64::from(node.current_term), "it leads another term")?;
    let voters = lists_of(node).concat();
    let is_later = |other: &NodeId| {
        said.are_in_contact(id, *other) && term_of(said, *other) > term_of(said, id)
    };
    require(!voters.iter().any(is_later), "a voter is in a later term")?;
    let mut trial = said.copy_without_timeouts();
    trial.fire(id, "heartbeat").wait(1_000);
    let sends = trial.events(EventKind::Send).filter(|(_, record)| record.node == id.0);
    let receivers = Vec::from_iter(sends.map(|(_, record)| NodeId(record.other)));
    let has_stayed = trial.memory::<Raft>(id).and_then(Node::leader_state).is_some();
    let is_served = |voter: &NodeId| *voter == id || receivers.contains(voter);
    require(!has_stayed || voters.iter().all(is_served), "a voter gets no heartbeat")
}

fn leads_alone(said: &Said<'_>) -> Verdict {
    let (id, node) = (said.node("node"), leader(said)?);
    require(lists_of(node) == [[id]], "it is no majority by itself")?;
    let mut trial = said.copy();
    trial.act(Input::Crash { node: id }).wait(1_000);
    require(trial.notes(&["leads"]).is_empty(), "another server takes over")
}

fn heartbeats_are_rare(said: &Said<'_>) -> Verdict {
    leader(said)?;
    let config = said.config::<Raft>();
    let (heartbeat, timeout) = (config.heartbeat, config.election_timeout.min);
    let times = [said.value("heartbeat"), said.value("timeout")];
    require(times == [heartbeat.into(), timeout.into()] && heartbeat >= timeout, "they are not")
}

fn leader_with_majority(said: &Said<'_>) -> Verdict {
    leader(said).and(has_reach(said)).and(has_lost_contact(said))?;
    require(2 * said.count("reached") > said.count("servers"), "they are no majority")?;
    can_commit(said.copy_without_timeouts(), said.node("node"))
}

fn leader_is_paused(said: &Said<'_>) -> Verdict {
    leader(said)?;
    let id = said.node("node");
    require(said.world().condition(id) == Condition::Paused, "it is not paused")?;
    let future = said.future(200);
    require(future.events(EventKind::Send).all(|(_, record)| record.node != id.0), "it sends")
}

fn are_in_later_terms(said: &Said<'_>) -> Verdict {
    let (term, others) = (u64::from(leader(said)?.current_term), said.nodes("others"));
    let are_later = !others.is_empty() && others.iter().all(|id| term_of(said, *id) > term);
    require(are_later && said.number("term") == term, "they are in no later term")
}

fn two_leaders(said: &Said<'_>) -> Verdict {
    require(leaders(said).contains(&said.node("new")), "there is one leader")?;
    are_in_later_terms(said).and(cannot_commit(said))
}
