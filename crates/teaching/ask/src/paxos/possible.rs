//! Can these promises and votes occur?

use super::disks::Disks;
use super::objections;
use super::rounds::{Rounds, steps};
use super::search::{HISTORIES_MAX, Outcome, Proposal, Search};
use crate::answer::{Answer, Solver, Verdict};
use crate::player;
use crate::state::node_id;
use crate::texts::{list, text};

/// About how many quorums are tried in one slice.
const QUORUMS_PER_SLICE: usize = 1_000;
/// What clients ask for if the situation has no value.
const ANY_VALUE: &str = "blue";

pub(super) struct Possible {
    disks: Disks,
    stage: Stage,
}

enum Stage {
    New,
    Searching(Search),
    Playing(Box<Replay>),
}

struct Replay {
    rounds: Rounds,
    proposals: Vec<Proposal>,
    /// The last ballot that was played.
    played: u32,
}

impl Possible {
    pub(super) fn new(disks: Disks) -> Self {
        Self { disks, stage: Stage::New }
    }
}

impl Solver for Possible {
    fn advance(&mut self) -> Option<Answer> {
        let disks = &self.disks;
        let next = match std::mem::replace(&mut self.stage, Stage::New) {
            Stage::New => match objections::first(disks) {
                Some(reason) => return Some(answer(Verdict::No, Some(reason))),
                None => Some(Stage::Searching(Search::new(disks))),
            },
            Stage::Searching(mut search) => {
                match (0..QUORUMS_PER_SLICE / disks.quorums.len()).find_map(|_| search.step(disks))
                {
                    None => Some(Stage::Searching(search)),
                    Some(Outcome::Found(plan)) => Replay::new(disks, plan).map(Stage::Playing),
                    Some(Outcome::Exhausted) => {
                        return Some(answer(Verdict::No, Some(why_exhausted(disks))));
                    }
                    Some(Outcome::TooLarge) => {
                        let bounds = text!("ask-paxos-too-large", max = HISTORIES_MAX);
                        return Some(answer(Verdict::Undecided, Some(bounds)));
                    }
                }
            }
            Stage::Playing(mut replay) => match replay.next_ballot(disks) {
                Some(ballot) => replay.play(disks, ballot).map(|()| Stage::Playing(replay)),
                None => return Some(replay.finish(disks).unwrap_or_else(not_played)),
            },
        };
        let Some(next) = next else { return Some(not_played()) };
        self.stage = next;
        None
    }
}

impl Replay {
    fn new(disks: &Disks, proposals: Vec<Proposal>) -> Option<Box<Self>> {
        let rounds = Rounds::new(&disks.table.blank_scenario().ok()?)?;
        Some(Box::new(Self { rounds, proposals, played: 0 }))
    }

    fn next_ballot(&self, disks: &Disks) -> Option<u32> {
        let ballots = self.proposals.iter().map(|it| it.ballot).chain(disks.known_ballots());
        ballots.filter(|ballot| *ballot > self.played).min()
    }

    fn play(&mut self, disks: &Disks, ballot: u32) -> Option<()> {
        self.played = ballot;
        let promisers = disks.acceptors(|acceptor| disks.promised[acceptor] == Some(ballot));
        let is_own = |other| disks.table.owner(other) == disks.table.owner(ballot);
        let next = self.proposals.iter().find(|it| it.ballot >= ballot && is_own(it.ballot));
        let wish = disks.values.get(next.map_or(0, |it| it.value)).map_or(ANY_VALUE, |it| it);
        match next.filter(|proposal| proposal.ballot == ballot) {
            Some(proposal) => self.rounds.propose(disks, *proposal, wish, promisers)?,
            None => self.rounds.prepare(disks, ballot, wish, promisers)?,
        }
        self.rounds.lose_replies()
    }

    /// The answer, if the real nodes now have the disks of the situation.
    fn finish(self, disks: &Disks) -> Option<Answer> {
        let rounds = self.rounds;
        let fits = |node, field, ballot: Option<u32>| {
            ballot.is_none_or(|ballot| rounds.ballot(node, field) == ballot)
        };
        let acceptors_fit = disks.votes.iter().enumerate().all(|(acceptor, vote)| {
            let node = disks.table.acceptor_id(acceptor);
            fits(node, "promised", disks.promised[acceptor])
                && fits(node, "accepted-ballot", Some(vote.map_or(0, |it| it.ballot)))
                && vote.is_none_or(|it| rounds.has(node, "accepted-value", &disks.values[it.value]))
        });
        let mut tried = disks.tried.iter().enumerate();
        if !acceptors_fit || !tried.all(|(at, ballot)| fits(node_id(at), "tried", *ballot)) {
            return None;
        }
        let run = rounds.finish(text!("ask-paxos-possible-title"))?;
        let task = task(disks).and_then(|it| player::task(&disks.table.blank_scenario().ok()?, it));
        let yes = answer(Verdict::Yes, disks.note_on_numbers());
        Some(Answer { steps: steps(&run), run: Some(run), task, ..yes })
    }
}

/// What the reader should bring about, in the ballot numbers of a run.
fn task(disks: &Disks) -> Option<String> {
    let votes = disks.votes.iter().enumerate().filter_map(|(acceptor, vote)| {
        Some(text!(
            "ask-paxos-vote",
            acceptor = disks.table.acceptor_name(acceptor),
            value = &*disks.values[vote.as_ref()?.value],
            ballot = vote.as_ref()?.ballot.to_string(),
        ))
    });
    (disks.voters(|_| true) != 0).then(|| text!("ask-paxos-possible-task", votes = list(votes)))
}

/// Names a ballot whose every quorum has an earlier vote for another value, if there is one.
fn why_exhausted(disks: &Disks) -> String {
    let blocked = disks.votes.iter().flatten().filter(|vote| {
        let earlier = disks.voters(|it| it.ballot < vote.ballot);
        let reached = disks.reached_by(vote.ballot);
        let mut quorums = disks.quorums.iter().filter(|quorum| **quorum & !reached == 0);
        quorums
            .all(|set| disks.highest_vote(set & earlier).is_some_and(|it| it.value != vote.value))
    });
    let blocked: Vec<_> = blocked.collect();
    match blocked.first().filter(|first| blocked.iter().all(|it| it == *first)) {
        Some(vote) => text!(
            "ask-paxos-must-adopt",
            ballot = disks.table.label(vote.ballot),
            value = &*disks.values[vote.value],
        ),
        None => text!("ask-paxos-exhausted"),
    }
}

fn not_played() -> Answer {
    answer(Verdict::Undecided, Some(text!("ask-paxos-not-played")))
}

fn answer(verdict: Verdict, reason: Option<String>) -> Answer {
    let mut answer = Answer {
        verdict,
        headline: text!(&format!("ask-paxos-possible-{}", verdict.id())),
        reasons: Vec::from_iter(reason),
        assumptions: text!("ask-paxos-possible-assumptions"),
        ..Answer::default()
    };
    answer.facts.insert("answer".to_owned(), verdict.id().into());
    answer
}
