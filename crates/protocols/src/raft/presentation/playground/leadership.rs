//! Sentences about who leads, and why a leader can or cannot be elected.

use super::{Now, Server, prospects, servers};
use crate::raft::presentation::spare::is_absent;
use crate::raft::protocol_info::{note, role};
use crate::raft::quorum::majority;
use crate::raft::{Message, Node, Role, ServerSet};
use alloc::vec::Vec;
use faultline_kernel::playground::{Claim, Sentence};
use faultline_kernel::{NodeId, Value};

/// The notes with which a server becomes a candidate.
pub(super) const STARTS: &[u8] = &[
    note::STARTS_ELECTION,
    note::STARTS_ANOTHER_ELECTION,
    note::WINS_PRE_VOTE,
    note::OBEYS_TIMEOUT_NOW,
];

/// How many of so many voters must vote for a candidate.
pub(super) fn votes_needed(now: &Now<'_>, voters: u32) -> u32 {
    if now.config.changes.need_all_votes { voters } else { majority(voters) }
}

/// Whom a server reaches among the voters of its configuration.
pub(super) struct Reach {
    server: NodeId,
    pub(super) voters: Vec<NodeId>,
    missing: Vec<NodeId>,
    pub(super) needed: u32,
    /// Which voters of a joint configuration these are.
    list: &'static str,
}

impl Reach {
    pub(super) fn of(now: &Now<'_>, server: Server<'_>) -> Self {
        Self::needing(now, server, &majority)
    }

    fn for_election(now: &Now<'_>, server: Server<'_>) -> Self {
        Self::needing(now, server, &|voters| votes_needed(now, voters))
    }

    /// A joint configuration needs two majorities. If one of them is missing, this is that one.
    fn needing(now: &Now<'_>, (server, node): Server<'_>, needed: &dyn Fn(u32) -> u32) -> Self {
        let among = |set: ServerSet, list| {
            let voters: Vec<NodeId> = set.iter().collect();
            let (_, missing) = now.around.split_by_reach(server, &voters);
            Self { server, voters, missing, needed: needed(set.count()), list }
        };
        let configuration = node.configuration();
        let old = configuration.is_joint().then(|| among(configuration.old, "old"));
        let list = if old.is_some() { "new" } else { "all" };
        old.filter(|old| !old.is_majority()).unwrap_or_else(|| among(configuration.voters, list))
    }

    fn count(&self) -> usize {
        self.voters.len() - self.missing.len()
    }

    pub(super) fn is_majority(&self) -> bool {
        self.count() >= self.needed as usize
    }

    /// Whether a server is short of votes even with those that were cast before the last fault.
    fn lacks_votes(&self, now: &Now<'_>, server: Server<'_>) -> bool {
        let early = self.missing.iter().filter(|it| prospects::has_early_vote(now, server, **it));
        self.count() + early.count() < self.needed as usize
    }

    fn claim(&self) -> Claim {
        Claim::Reaches(self.server, self.voters.clone(), self.count())
    }

    /// The sentence with the arguments `$reached`, `$servers`, `$needed` and `$list`.
    pub(super) fn tell(&self, sentence: Sentence) -> Sentence {
        sentence
            .with_count("reached", self.count())
            .with_count("servers", self.voters.len())
            .with("needed", self.needed)
            .with("list", Value::Word(self.list))
            .claim(self.claim())
    }
}

/// The servers that think they lead, with the one of the highest term first.
pub(super) fn leaders<'a>(now: &Now<'a>) -> Vec<Server<'a>> {
    let mut leaders: Vec<Server<'a>> = Vec::new();
    for (id, node) in servers(now).into_iter().filter(|(_, node)| node.leader_state().is_some()) {
        let place = leaders.partition_point(|(_, other)| other.current_term >= node.current_term);
        leaders.insert(place, (id, node));
    }
    leaders
}

/// Whether a server has ever been elected while another one still thought that it led.
pub(super) fn has_had_two_leaders(now: &Now<'_>) -> bool {
    let kinds = [note::BECOMES_LEADER, note::STEPS_DOWN, note::LOSES_QUORUM, note::LEAVES];
    let (notes, crashes) = (now.notes(&kinds), now.past.crashes());
    notes.iter().zip(notes.iter().skip(1)).any(|(old, new)| {
        let mut meanwhile = crashes.iter().filter(|(time, _)| (old.time..=new.time).contains(time));
        [old.kind, new.kind] == [note::BECOMES_LEADER; 2]
            && old.node != new.node
            && meanwhile.all(|(_, node)| *node != old.node)
    })
}

/// Adds the election that made a server the leader, at which *Why?* begins, with its `$votes` and
/// `$voters`.
fn with_election(now: &Now<'_>, sentence: Sentence, leader: NodeId) -> Sentence {
    let won = now.notes(&[note::BECOMES_LEADER]).into_iter().rfind(|won| won.node == leader);
    let Some(won) = won else { return sentence };
    let sentence = sentence.with("votes", won.value("votes")).with("voters", won.value("servers"));
    sentence.claim(Claim::Noted(won))
}

pub(super) fn sentences(now: &Now<'_>, leaders: &[Server<'_>]) -> Vec<Sentence> {
    let sentences = match *leaders {
        [] => [no_majority(now).or_else(|| hopeless_candidate(now)), Some(waiting(now))],
        [only] => [Some(leader(now, only)), hopeless_candidate(now)],
        [new, old, ..] => {
            let about_old = two_leaders(now, new, old).unwrap_or_else(|| leader(now, old));
            [Some(about_old), Some(leader(now, new))]
        }
    };
    sentences.into_iter().flatten().collect()
}

/// The sentence about a server in its role, with the argument `$term`.
fn in_term(sentence: Sentence, (id, node): Server<'_>) -> Sentence {
    sentence
        .about(id)
        .with("term", node.current_term)
        .claim(Claim::Role(id, node.role.kind()))
        .claim(Claim::Badge(id, node.current_term.into()))
}

/// The voters of a leader that are in a later term, if it has no majority without them.
fn moved_on<'a>(now: &Now<'a>, (_, leader): Server<'_>) -> Option<Vec<Server<'a>>> {
    let mut later = servers(now);
    later.retain(|(_, node)| node.current_term > leader.current_term);
    let configuration = leader.configuration();
    let without = |voters: ServerSet, (id, _): &Server<'_>| voters.without(ServerSet::only(*id));
    let left = later.iter().fold(configuration.all_voters(), without);
    (!later.is_empty() && !configuration.is_quorum(left)).then_some(later)
}

/// The same, or else the voters in a later term with which it is in contact.
fn overtaken_by<'a>(now: &Now<'a>, leader @ (id, node): Server<'_>) -> Option<Vec<Server<'a>>> {
    let mut later = servers(now);
    later.retain(|(other, memory)| {
        memory.current_term > node.current_term
            && node.configuration().all_voters().contains(*other)
            && now.around.connected(id, *other)
    });
    moved_on(now, leader).or((!later.is_empty()).then_some(later))
}

/// The sentence with the argument `$others`, for servers that are in a later term.
fn with_later(sentence: Sentence, later: &[Server<'_>]) -> Sentence {
    let others: Vec<NodeId> = later.iter().map(|(id, _)| *id).collect();
    let terms = later.iter().map(|(id, node)| Claim::Badge(*id, node.current_term.into()));
    terms.fold(sentence.with_nodes("others", &others), Sentence::claim)
}

fn two_leaders(now: &Now<'_>, (new, memory): Server<'_>, old: Server<'_>) -> Option<Sentence> {
    let later = moved_on(now, old).filter(|_| now.around.violations.is_empty())?;
    let takes_entries = |voter| later.iter().all(|(id, _)| *id != voter);
    let is_stuck = prospects::cannot_commit(now, old, old.1.log.last_index() + 1, &takes_entries);
    if !is_stuck || now.config.changes.keep_leading {
        return None;
    }
    let sentence = in_term(Sentence::trouble("two-leaders"), old)
        .with("new", new)
        .with("newer", memory.current_term)
        .pointing_at(&[new])
        .claim(Claim::Role(new, role::LEADER))
        .claim(Claim::Badge(new, memory.current_term.into()))
        .claim(Claim::NothingViolated);
    Some(with_later(with_election(now, sentence, new), &later))
}

fn leader(now: &Now<'_>, leader @ (id, node): Server<'_>) -> Sentence {
    let reach = Reach::of(now, leader);
    let without_contact = |sentence: Sentence| {
        reach
            .tell(sentence.with_nodes("missing", &reach.missing))
            .claim_each(&reach.missing, &|other| Claim::Disconnected(id, other))
    };
    let is_reached = |voter| now.around.connected(id, voter);
    let sentence = if !now.around.is_running(id) {
        Sentence::trouble("leader-is-paused").claim(Claim::Paused(id))
    } else if prospects::cannot_commit(now, leader, node.log.last_index() + 1, &is_reached) {
        leader_in_minority(now, leader, &reach)
    } else if !reach.is_majority() {
        without_contact(Sentence::trouble("leader-out-of-contact"))
    } else if let Some(later) = overtaken_by(now, leader) {
        with_later(Sentence::trouble("leader-is-outdated"), &later)
    } else if reach.missing.is_empty() {
        with_election(now, undisturbed_leader(now, leader), id).claim(reach.claim())
    } else if prospects::can_commit(now, leader) {
        without_contact(Sentence::normal("leader-with-majority"))
    } else {
        without_contact(Sentence::normal("leader-out-of-contact"))
    };
    in_term(sentence, leader)
}

fn leader_in_minority(now: &Now<'_>, (id, node): Server<'_>, reach: &Reach) -> Sentence {
    let sentence = reach.tell(Sentence::trouble("leader-in-minority"));
    // An earlier entry can still commit with a copy that was made before the fault.
    let has_open_copy = |other: &NodeId| {
        let confirmed = node.leader_state().map_or(0, |it| it.peers[other.index()].match_index);
        confirmed.max(now.storages[other.index()].disk.log.last_index()) > node.commit_index
    };
    let is_stuck = now.around.is_settled && !reach.missing.iter().any(has_open_copy);
    match is_stuck && node.configurations.len() == 1 {
        true => sentence.claim(Claim::WillNotNote(Some(id), &[note::COMMITS])),
        false => sentence,
    }
}

fn undisturbed_leader(now: &Now<'_>, (id, node): Server<'_>) -> Sentence {
    let (heartbeat, timeout) = (now.config.heartbeat, now.config.election_timeout.min);
    if node.configuration().is_only_voter(id) && !prospects::has_possible_successor(now, id) {
        Sentence::normal("leads-alone")
    } else if heartbeat >= timeout {
        Sentence::trouble("heartbeats-are-rare")
            .with("heartbeat", heartbeat)
            .with("timeout", timeout)
            .claim(Claim::Knob("heartbeat_ms", heartbeat.0 / 1_000))
            .claim(Claim::Knob("election_min_ms", timeout.0 / 1_000))
    } else if now.around.loses_messages {
        Sentence::normal("leads-despite-loss").claim(Claim::LosesMessages)
    } else {
        Sentence::normal("leads")
    }
}

fn no_majority(now: &Now<'_>) -> Option<Sentence> {
    if prospects::may_change_voters(now) {
        return None;
    }
    let mut reaches = Vec::new();
    for server @ (id, _) in servers(now) {
        let reach = Reach::for_election(now, server);
        if now.around.is_running(id) && !reach.lacks_votes(now, server) {
            return None;
        }
        reaches.push(reach);
    }
    let best = reaches.iter().max_by_key(|reach| reach.count())?;
    let sentence = best.tell(Sentence::trouble("no-majority")).claim(no_leader());
    let sentence = reaches.iter().map(Reach::claim).fold(sentence, Sentence::claim);
    Some(sentence.claim(Claim::WillNotNote(None, &[note::BECOMES_LEADER])))
}

fn no_leader() -> Claim {
    Claim::RoleCount(&[role::LEADER], 0)
}

/// About a running candidate that cannot reach a majority.
fn hopeless_candidate(now: &Now<'_>) -> Option<Sentence> {
    let mut candidates = servers(now);
    candidates.retain(|(id, node)| is_candidate(node) && now.around.is_running(*id));
    let mut reaches = candidates.into_iter().map(|it| (it, Reach::for_election(now, it)));
    let (server, reach) = reaches.find(|(server, reach)| reach.lacks_votes(now, *server))?;
    Some(in_term(reach.tell(Sentence::trouble("candidate-in-minority")), server))
}

fn is_candidate(node: &Node) -> bool {
    matches!(node.role, Role::Candidate(_))
}

fn waiting(now: &Now<'_>) -> Sentence {
    let is_noticed = servers(now).iter().any(|(_, node)| is_candidate(node))
        || now.in_flight.iter().any(|(.., message)| matches!(message, Message::TimeoutNow { .. }));
    let last = now.last_note(&[note::BECOMES_LEADER]).filter(|_| !is_noticed);
    let sentence =
        match last.filter(|won| now.memory(won.node).is_none() && !is_absent(now, won.node)) {
            Some(won) => {
                Sentence::trouble("leader-is-down").reporting(won).claim(Claim::Down(won.node))
            }
            None if now.config.changes.need_all_votes => Sentence::normal("no-leader-without-all"),
            None => Sentence::normal("no-leader"),
        };
    sentence.claim(no_leader())
}
