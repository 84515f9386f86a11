//! What the sentences of Paxos mean. A vote counts once it has been on its acceptor's disk.

use super::said::{Said, Seen, Trial, property_is_violated, world_at};
use super::{Check, Subject, Verdict};
use faultline_kernel::{NodeId, Value, require};
use faultline_protocols::paxos::{Decree, Paxos, Phase, Request, Vote};
use faultline_sim::{EventKind, Input, Run};
use std::collections::{BTreeMap, BTreeSet};

pub(super) const SUBJECT: Subject = Subject {
    protocol: "paxos",
    checks: &[CHECKS],
    sizes: &[("shared", &[0, 0, 0, 1]), ("learners", &[0, 1, 1]), ("retry_ms", &[200, 60])],
    rare_seeds: &[546],
    stories: &[
        "duelling-proposers",
        "forgotten-promise",
        "ignored-report",
        "quorums-wrong",
        "shared-ballot",
    ],
    scripts: &[
        "paxos proposers P, acceptors A B C\nthe disk of B takes 50ms\npropose foo at P",
        "paxos proposers P Q, acceptors A B C\nset omit_report\nset phase2_quorum = 3\n\
         cut off C\npropose red at P\npropose blue at Q\nexpect a violation",
    ],
};

const CHECKS: &[Check] = &[
    ("nothing-proposed", |said| require(said.notes(&["prepares"]).is_empty(), "a ballot began")),
    ("adopts", adopts),
    ("duel", duel),
    ("defers", defers),
    ("nothing-accepted", |said| require(votes(said.run).is_empty(), "an acceptor has accepted")),
    ("partly-accepted", partly_accepted),
    ("quorum-accepted", quorum_accepted),
    ("chosen-unnoticed", chosen_unnoticed),
    ("chosen", chosen),
    ("changes-vote", changes_vote),
    ("quorums-overlap", |said| have_overlap(said, true)),
    ("quorums-may-miss", |said| have_overlap(said, false)),
    ("reports-are-ignored", |said| {
        require(said.config::<Paxos>().sabotage.ignore_accepted, "reports are adopted")
    }),
    ("blocked", cannot_finish),
    ("too-few", cannot_finish),
    ("enough-left", |said| has_reach(said).and(can_finish(said, said.node("node")))),
    ("out-of-contact", has_reach),
    ("stays-chosen", stays_chosen),
    ("proposer-stopped", proposer_stopped),
    ("learner-stopped", learner_stopped),
    ("two-values-by-ignoring", |said| two_values(said).and(said.reports("ignores", &["told"]))),
    ("two-values-by-quorums", |said| {
        two_values(said).and(require(!overlap(said), "the quorums overlap"))
    }),
    ("two-values", two_values),
    ("ignored-promise", ignored_promise),
    ("forgot-promise", forgot_promise),
    ("shared-ballot", shared_ballot),
    ("contradicts-choice", contradicts_choice),
    ("property-is-violated", property_is_violated),
];

const PROPOSALS: &[&str] = &["proposes", "adopts", "ignores"];

/// Each vote that has been on a disk, with the acceptors that have had it.
type Votes = BTreeMap<Vote, BTreeSet<NodeId>>;

fn votes(run: &Run) -> Votes {
    votes_within(run, run.log().len())
}

fn votes_within(run: &Run, events: u32) -> Votes {
    let steps = (0..events).zip(run.log().iter_from(0)).filter(|(_, it)| it.begins_step());
    let mut votes = Votes::new();
    for moment in steps.map(|(event, _)| event).chain([events]) {
        world_at(run, moment, |world| {
            for id in world.members().iter().map(|member| member.id) {
                if let Some(vote) = world.storage::<Paxos>(id).and_then(|it| it.disk.accepted) {
                    votes.entry(vote).or_default().insert(id);
                }
            }
        });
    }
    votes
}

/// The votes that a quorum has cast.
fn choices(said: &Said<'_>, votes: &Votes) -> Vec<Vote> {
    let enough = said.config::<Paxos>().phase2_quorum.enough as usize;
    votes.iter().filter(|(_, voters)| voters.len() >= enough).map(|(vote, _)| *vote).collect()
}

fn is_chosen(said: &Said<'_>, votes: &Votes) -> bool {
    choices(said, votes).iter().any(|vote| said.value("value") == vote.value.into())
}

fn acceptors(said: &Said<'_>) -> Vec<NodeId> {
    let roles = said.config::<Paxos>().roles;
    let first = if roles.shared { 0 } else { roles.proposers };
    (first..first + roles.acceptors).map(NodeId).collect()
}

fn running_proposers(said: &Said<'_>) -> Vec<NodeId> {
    let proposes = |id: &NodeId| said.memory::<Paxos>(*id).is_some_and(|it| it.proposer.is_some());
    said.members().into_iter().filter(|id| said.is_up(*id) && proposes(id)).collect()
}

fn needed(said: &Said<'_>) -> usize {
    let config = said.config::<Paxos>();
    config.phase1_quorum.enough.max(config.phase2_quorum.enough) as usize
}

fn overlap(said: &Said<'_>) -> bool {
    let config = said.config::<Paxos>();
    config.phase1_quorum.enough + config.phase2_quorum.enough > config.roles.acceptors
}

fn have_overlap(said: &Said<'_>, is_said: bool) -> Verdict {
    let config = said.config::<Paxos>();
    let sizes = [config.phase1_quorum.enough, config.phase2_quorum.enough, config.roles.acceptors];
    let given = ["promises", "votes", "all"].map(|name| said.number(name));
    require(given == sizes.map(u64::from) && overlap(said) == is_said, "the quorums differ")
}

fn has_reach(said: &Said<'_>) -> Verdict {
    let (id, acceptors) = (said.node("node"), acceptors(said));
    let counts = [said.reached(id, &acceptors).len(), acceptors.len(), needed(said)];
    require(counts == ["count", "all", "enough"].map(|it| said.count(it)), "the numbers differ")?;
    require(said.reached(id, &said.nodes("away")).is_empty(), "it is in contact")
}

/// Makes a proposer start a new ballot for a new value, even if it knows the result.
fn propose(trial: &mut Trial, node: NodeId) {
    if trial.memory::<Paxos>(node).is_some_and(|memory| memory.chosen.is_some()) {
        // Its disk must finish first, or the crash would be a further fault.
        trial.wait(500).act(Input::Crash { node }).act(Input::Restart { node });
    }
    let propose = Decree::new("other").expect("it is short");
    trial.ask(node, Request { propose }).fire(node, "retry");
}

/// A proposer learns a value if no rival times out.
fn can_finish(said: &Said<'_>, id: NodeId) -> Verdict {
    let mut trial = said.copy_without_timeouts();
    propose(&mut trial, id);
    let finishes = (0..20).any(|_| {
        trial.wait(2_000).fire(id, "retry");
        trial.memory::<Paxos>(id).is_some_and(|node| node.chosen.is_some())
    });
    require(finishes, "no ballot finishes")
}

fn cannot_finish(said: &Said<'_>) -> Verdict {
    has_reach(said)?;
    let (id, mut trial) = (said.node("node"), said.copy_without_timeouts());
    // Replies that are under way belong to earlier ballots.
    propose(trial.wait(2_000), id);
    let notes = trial.wait(2_000).notes_of(id, &[PROPOSALS, &["prepares", "learns"]].concat());
    let new = notes.iter().rposition(|seen| seen.id == "prepares").unwrap_or(notes.len());
    let finishes = matches!(notes[new..], [_, proposal, learned]
        if learned.id == "learns" && learned.value("ballot") == proposal.value("ballot"));
    require(!finishes, "a new ballot finishes")
}

fn adopts(said: &Said<'_>) -> Verdict {
    said.reports("adopts", &["value", "wish", "ballot"])?;
    let reports = said.notes_of(said.node("acceptor"), &["promises-and-reports"]);
    let fits = |it: &Seen| ["value", "ballot"].iter().all(|id| it.value(id) == said.value(id));
    require(reports.iter().any(fits), "the acceptor has not reported that")
}

/// Two proposers have been refused, and do not know the result.
fn duel(said: &Said<'_>) -> Verdict {
    let refusals = said.notes(&["refuses-accept", "refuses-prepare"]);
    let is_stuck = |id: &NodeId| {
        refusals.iter().any(|refusal| refusal.value("proposer") == (*id).into())
            && said.memory::<Paxos>(*id).is_some_and(|node| node.chosen.is_none())
    };
    require(running_proposers(said).into_iter().filter(is_stuck).count() > 1, "there is no rival")
}

fn defers(said: &Said<'_>) -> Verdict {
    let id = said.node("node");
    let last = said.notes_of(id, &["defers", "prepares"]).pop().ok_or("it has done nothing")?;
    let phase = said.memory::<Paxos>(id).and_then(|node| Some(&node.proposer.as_ref()?.phase));
    let defers = phase == Some(&Phase::Deferring { to: said.node("leader") });
    require(defers && last.value("leader") == said.value("leader"), "it does not defer")
}

fn partly_accepted(said: &Said<'_>) -> Verdict {
    let votes = votes(said.run);
    let (latest, _) = votes.last_key_value().ok_or("nothing is accepted")?;
    require(said.value("value") == latest.value.into(), "another value is the latest")?;
    require(!is_chosen(said, &votes), "the value is chosen")
}

/// The value is chosen in this very step, by these acceptors.
fn quorum_accepted(said: &Said<'_>) -> Verdict {
    let (votes, voters) = (votes(said.run), BTreeSet::from_iter(said.nodes("nodes")));
    let fits = |vote: &Vote| said.value("value") == vote.value.into() && votes[vote] == voters;
    require(choices(said, &votes).iter().any(fits), "these acceptors have not chosen it")?;
    let before = said.run.log().step_begin(said.run.log().len() - 1);
    require(!is_chosen(said, &votes_within(said.run, before)), "it was chosen before")
}

fn chosen_unnoticed(said: &Said<'_>) -> Verdict {
    require(is_chosen(said, &votes(said.run)), "the value is not chosen")?;
    require(said.notes(&["learns", "is-told"]).is_empty(), "a node knows it")
}

fn chosen(said: &Said<'_>) -> Verdict {
    let votes = votes(said.run);
    let wanted = [said.value("ballot"), said.value("value")];
    let is_meant = |vote: &Vote| [Value::from(vote.ballot), vote.value.into()] == wanted;
    let vote = choices(said, &votes).into_iter().find(is_meant).ok_or("it is not chosen there")?;
    require(votes[&vote].len() == said.count("voters"), "it has another number of votes")
}

fn changes_vote(said: &Said<'_>) -> Verdict {
    let (id, votes) = (said.node("node"), votes(said.run));
    let has_cast = |[ballot, value]: [&str; 2]| {
        votes.iter().any(|(vote, voters)| {
            voters.contains(&id)
                && [said.value(ballot), said.value(value)]
                    == [vote.ballot.into(), vote.value.into()]
        })
    };
    require(has_cast(["before", "earlier"]) && has_cast(["ballot", "value"]), "it has not voted so")
}

/// No proposer gets another value chosen, whichever acceptors it hears from.
fn stays_chosen(said: &Said<'_>) -> Verdict {
    has_reach(said)?;
    require(is_chosen(said, &votes(said.run)), "the value is not chosen")?;
    let mut trial = said.copy_without_timeouts();
    for id in running_proposers(said) {
        propose(&mut trial, id);
        trial.wait(2_000).fire(id, "retry").wait(2_000);
    }
    let is_same = |vote: &Vote| said.value("value") == vote.value.into();
    require(choices(said, &votes(&trial.run)).iter().all(is_same), "another value is chosen")
}

fn proposer_stopped(said: &Said<'_>) -> Verdict {
    require(said.nodes("nodes").iter().all(|id| !said.is_up(*id)), "it runs")?;
    for (vote, voters) in votes(said.run) {
        let holds = |id: &NodeId| {
            said.disk::<Paxos>(*id).accepted.is_some_and(|it| it.ballot >= vote.ballot)
        };
        require(voters.iter().all(holds), "an acceptor has lost its vote")?;
    }
    require(said.notes(&["forgets"]).is_empty(), "an acceptor has lost its promise")?;
    let has_enough = |id: &NodeId| said.reached(*id, &acceptors(said)).len() >= needed(said);
    running_proposers(said).into_iter().filter(has_enough).try_for_each(|id| can_finish(said, id))
}

fn learner_stopped(said: &Said<'_>) -> Verdict {
    let is_needless = |id: &NodeId| !said.is_up(*id) && !acceptors(said).contains(id);
    require(said.nodes("nodes").iter().all(is_needless), "it runs, or is an acceptor")
}

fn two_values(said: &Said<'_>) -> Verdict {
    let values = choices(said, &votes(said.run)).into_iter().map(|vote| vote.value);
    require(BTreeSet::from_iter(values).len() > 1, "one value is chosen")
}

/// The ballots that `$node` has promised, which it also does when it accepts.
fn promises(said: &Said<'_>) -> Vec<Seen> {
    let ids = ["promises", "promises-and-reports", "omits-report", "accepts"];
    said.notes_of(said.node("node"), &ids)
}

fn ignored_promise(said: &Said<'_>) -> Verdict {
    said.reports("accepts", &["value", "ballot"])?;
    let is_higher = |promise: &Seen| promise.number("ballot") > said.number("ballot");
    require(promises(said).iter().any(is_higher), "it has promised no higher ballot")
}

fn forgot_promise(said: &Said<'_>) -> Verdict {
    let (id, (fall, _)) = (said.node("node"), said.violation("promise-only-rises")?);
    let promises = promises(said);
    let promise = promises.iter().find(|it| it.value("ballot") == said.value("place"));
    let since = promise.ok_or("it has not promised that")?.event;
    let has_crashed = said.events(EventKind::Input).any(|(event, record)| {
        let input = &said.run.inputs()[record.other as usize].input;
        (since..fall).contains(&event) && matches!(input, Input::Crash { node } if *node == id)
    });
    require(has_crashed, "it has not lost its memory")
}

fn shared_ballot(said: &Said<'_>) -> Verdict {
    let mut proposals = said.notes(PROPOSALS);
    proposals.retain(|proposal| proposal.value("ballot") == said.value("place"));
    let differs = |other: &Seen| other.value("value") != proposals[0].value("value");
    require(proposals.iter().any(differs), "the ballot has one value")
}

fn contradicts_choice(said: &Said<'_>) -> Verdict {
    let proposals = said.notes(PROPOSALS);
    let is_contradicted = |vote: &Vote| {
        let mut later = proposals.iter().filter(|it| it.number("ballot") > vote.ballot.0);
        later.any(|proposal| proposal.value("value") != vote.value.into())
    };
    require(choices(said, &votes(said.run)).iter().any(is_contradicted), "all ballots agree")
}
