//! What the notes of a ballot do not say: whose report a proposer follows, which vote replaces
//! another, and when a value is chosen.

use super::votes::{History, vote_in};
use crate::paxos::Paxos;
use crate::paxos::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::Value;
use faultline_kernel::illustration::Noted;
use faultline_kernel::playground::{Claim, Sentence, Situation};

type Now<'a> = Situation<'a, Paxos>;

/// How many votes before one are searched for the one that it replaces.
const SEARCHED_MAX: usize = 64;

pub(crate) fn outcomes(now: &Now<'_>) -> Vec<Sentence> {
    let (adoptions, reports) =
        (now.notes(&[note::ADOPTS]), now.notes(&[note::PROMISES_AND_REPORTS]));
    let adoptions = adoptions.into_iter().filter_map(|noted| adoption(now, noted, &reports));
    adoptions.chain(changed_votes(now)).chain(choices(now)).collect()
}

/// The votes with which acceptors replace the value that they had accepted.
fn changed_votes(now: &Now<'_>) -> Vec<Sentence> {
    let votes = now.notes_made_known(&[note::ACCEPTS]);
    let change = |(index, vote): (usize, &Noted)| {
        let mut earlier = votes[..index].iter().rev().take(SEARCHED_MAX);
        let last = earlier.find(|other| other.node == vote.node)?;
        (last.value("value") != vote.value("value")).then(|| {
            Sentence::trouble("changes-vote")
                .reporting(*vote)
                .with("earlier", last.value("value"))
                .with("before", last.value("ballot"))
                .claim(Claim::Noted(*last))
        })
    };
    votes.iter().enumerate().filter_map(change).collect()
}

pub(super) fn gives_up_wish(adopts: &Noted) -> bool {
    ![Value::Nothing, adopts.value("value")].contains(&adopts.value("wish"))
}

/// A sentence about a proposer that gives up its own value, with the `$acceptor` that reported the
/// other one. It claims the vote that this acceptor had then.
fn adoption(now: &Now<'_>, adopts: Noted, reports: &[Noted]) -> Option<Sentence> {
    let is_cause = |report: &&Noted| {
        let is_same = |name: &&str| report.value(name) == adopts.value(name);
        report.time <= adopts.time && ["ballot", "accepted", "value"].iter().all(is_same)
    };
    // A report that was late or lost has not caused it. Only recent arrivals are known.
    let arrivals = now.past.arrivals(adopts.node);
    let was_heard = |report: &&Noted| {
        let in_time = report.time..=adopts.time;
        arrivals.iter().any(|it| it.from == report.node && in_time.contains(&it.time))
    };
    let mut causes = reports.iter().filter(is_cause);
    let report = causes.clone().find(was_heard).or(causes.next())?;
    gives_up_wish(&adopts).then(|| {
        Sentence::normal("adopts")
            .reporting(adopts)
            .with("acceptor", report.node)
            .pointing_at(&[report.node])
            .claim(Claim::Noted(*report))
            .claim(Claim::Field(report.node, "accepted-value", adopts.value("value")))
            .claim(Claim::Field(adopts.node, "proposal", adopts.value("value")))
    })
}

/// For each value, the vote that first completed a quorum on the disks.
fn choices(now: &Now<'_>) -> Vec<Sentence> {
    let (mut history, mut sentences) = (History::at_start(now), Vec::new());
    for noted in now.notes_made_known(&[note::ACCEPTS]) {
        let Some(vote) = vote_in(&noted, "ballot") else { continue };
        let was_chosen = history.is_chosen(vote.value);
        history.add(noted.node, vote);
        if !was_chosen && history.is_chosen(vote.value) {
            let voters = history.voters(vote);
            let sentence = Sentence::normal("quorum-accepted")
                .with("value", vote.value)
                .with_nodes("nodes", &voters)
                .pointing_at(&voters)
                .claim(Claim::Noted(noted))
                .claim_each(&voters, &|node| {
                    Claim::Field(node, "accepted-value", vote.value.into())
                });
            sentences.push(sentence);
        }
    }
    sentences
}
