//! Which values can still be chosen?
//!
//! One more ballot decides it. Before a value is first proposed again, only other values gain
//! votes, so the quorum that allows it then allows it now.

use super::disks::{Disks, members};
use super::objections;
use super::rounds::{Rounds, steps};
use super::search::Proposal;
use crate::answer::{Answer, Column, Place, Remark, Solver, Verdict};
use crate::player;
use crate::state::{Presence, node_id};
use crate::texts::{list, text};
use faultline_scenario::Scenario;
use serde_json::json;

/// Whether a value can be chosen, and the run in which it is.
type Fate = (Verdict, Option<Scenario>);

pub(super) struct Values {
    disks: Disks,
    /// The same disks, once all nodes are up and connected.
    back: Disks,
    /// The value that the reader asks about.
    focus: Option<usize>,
    /// For each value so far: its fate with the nodes that are there, and its verdict with all.
    fates: Vec<Fate>,
    once_back: Vec<Verdict>,
}

impl Solver for Values {
    fn advance(&mut self) -> Option<Answer> {
        let value = self.fates.len();
        if value == self.disks.values.len() {
            return Some(self.answer());
        }
        let now = fate(&self.disks, value);
        let later = if now.0 == Verdict::No { fate(&self.back, value) } else { now.clone() };
        self.once_back.push(later.0);
        // A value that is chosen stays so, even if no quorum is there to confirm it.
        let is_chosen = self.disks.chosen().is_some_and(|(vote, _)| vote.value == value);
        self.fates.push(if is_chosen { later } else { now });
        None
    }
}

fn fate(disks: &Disks, value: usize) -> Fate {
    match plan(disks, value).map(|proposal| play(disks, proposal)) {
        None => (Verdict::No, None),
        Some(None) => (Verdict::Undecided, None),
        Some(run) => (Verdict::Yes, run),
    }
}

/// A new ballot in which this value is chosen.
fn plan(disks: &Disks, value: usize) -> Option<Proposal> {
    let (table, name, quorums) = (&disks.table, &disks.values[value], disks.usable_quorums());
    let reporting = |report: Option<usize>| {
        quorums.iter().copied().find(|it| disks.highest_vote(*it).map(|it| it.value) == report)
    };
    let mut proposers = (0..table.proposers.len()).filter(|it| disks.can_propose(*it));
    let (quorum, proposer) = match reporting(Some(value)) {
        Some(quorum) => (quorum, proposers.find(|it| !table.proposers[*it].wants.is_empty())),
        None => (reporting(None)?, proposers.find(|it| table.proposers[*it].wants.contains(name))),
    };
    let highest = disks.known_ballots().pop().unwrap_or(0);
    let is_suitable = |owner| disks.can_propose(owner) && proposer.is_none_or(|it| it == owner);
    let ballot = (highest + 1..).find(|next| is_suitable(table.owner(*next)))?;
    let others = members(!quorum & disks.present());
    let voters = members(quorum).chain(others).take(table.quorum_sizes()[1]);
    Some(Proposal { ballot, value, quorum, voters: voters.fold(0, |set, it| set | 1 << it) })
}

fn play(disks: &Disks, proposal: Proposal) -> Option<Scenario> {
    let (owner, value) = (disks.table.owner(proposal.ballot), &disks.values[proposal.value]);
    let wants = &disks.table.proposers[owner].wants;
    let wish = wants.first().filter(|_| !wants.contains(value)).unwrap_or(value);
    let mut rounds = Rounds::new(&disks.table.idle_scenario().ok()?)?;
    rounds.propose(disks, proposal, wish, 0)?;
    rounds.learn(node_id(owner), value)?;
    rounds.finish(text!("ask-paxos-values-title", value = value.as_str()))
}

/// The cells of the table that have a value, each with its first one.
fn cells(disks: &Disks) -> impl Iterator<Item = (Place, usize)> {
    let accepted = disks.votes.iter().enumerate().filter_map(|(acceptor, vote)| {
        let node = disks.table.acceptor_id(acceptor);
        Some((Place { node, column: Column::Field("value") }, vote.as_ref()?.value))
    });
    accepted.chain(disks.table.proposers.iter().enumerate().filter_map(|(index, proposer)| {
        let value = disks.values.iter().position(|it| Some(it) == proposer.wants.first())?;
        Some((Place { node: node_id(index), column: Column::Field("wants") }, value))
    }))
}

impl Values {
    pub(super) fn new(disks: Disks, focus: Option<Place>) -> Self {
        let focus = focus.and_then(|focus| cells(&disks).find(|it| it.0.node == focus.node));
        let back = Disks::new(&disks.table.with_all_back());
        Self { disks, back, focus: focus.map(|it| it.1), fates: Vec::new(), once_back: Vec::new() }
    }

    fn with_verdict_once_back(&self, verdict: Verdict) -> Vec<&str> {
        let all = self.disks.values.iter().zip(&self.once_back);
        all.filter(|(_, own)| **own == verdict).map(|(value, _)| value.as_str()).collect()
    }

    /// The nodes that are down or cut off, if the answer would be another with them.
    fn missed_nodes(&self) -> Option<String> {
        let is_same = self.with_verdict(Verdict::Yes) == self.with_verdict_once_back(Verdict::Yes)
            && self.disks.has_free_quorum() == self.back.has_free_quorum();
        let away = self.disks.table.nodes().into_iter().filter(|it| it.1 != Presence::Up);
        (!is_same).then(|| list(away.map(|(name, _)| name)))
    }

    fn with_verdict(&self, verdict: Verdict) -> Vec<&str> {
        let all = self.disks.values.iter().zip(&self.fates);
        all.filter(|(_, fate)| fate.0 == verdict).map(|(value, _)| value.as_str()).collect()
    }

    fn answer(&self) -> Answer {
        let disks = &self.disks;
        // A value that wins against the latest vote is the more surprising one.
        let latest = disks.votes.iter().flatten().max().map(|vote| vote.value);
        let interest = |value: &usize| match self.fates[*value].0 {
            Verdict::Undecided => 0,
            Verdict::Yes if Some(*value) != latest => 1,
            Verdict::Yes => 2,
            Verdict::No => 3,
        };
        let shown = self.focus.or_else(|| (0..self.fates.len()).min_by_key(interest));
        let (verdict, run) = shown.map_or((Verdict::No, None), |value| self.fates[value].clone());
        let task = shown.filter(|_| run.is_some()).and_then(|value| {
            let text = text!("ask-paxos-values-task", value = &*disks.values[value]);
            player::task(&disks.table.idle_scenario().ok()?, text)
        });
        let remarks = cells(disks).map(|(Place { node, .. }, value)| {
            let (verdict, value) = (self.fates[value].0, &*disks.values[value]);
            let text = text!(&format!("ask-paxos-remark-{}", verdict.id()), value = value);
            Remark { node, verdict, text }
        });
        let mut answer = Answer {
            verdict,
            headline: self.qualified_headline(verdict),
            steps: run.as_ref().map(steps).unwrap_or_default(),
            reasons: self.reasons(verdict),
            assumptions: text!("ask-paxos-values-assumptions"),
            remarks_heading: text!("ask-paxos-remarks"),
            remarks: remarks.collect(),
            marked: cells(disks).filter(|it| Some(it.1) == shown).map(|it| it.0).collect(),
            run,
            task,
            ..Answer::default()
        };
        let chosen = disks.chosen().map(|(vote, _)| &disks.values[vote.value]);
        answer.facts.extend([
            ("answer".to_owned(), json!(self.with_verdict(Verdict::Yes))),
            ("undecided".to_owned(), json!(self.with_verdict(Verdict::Undecided))),
            ("once_back".to_owned(), json!(self.with_verdict_once_back(Verdict::Yes))),
            ("chosen".to_owned(), json!(chosen)),
        ]);
        answer
    }

    fn qualified_headline(&self, verdict: Verdict) -> String {
        match self.missed_nodes().filter(|_| verdict != Verdict::Undecided) {
            None => self.headline(verdict),
            Some(away) if self.disks.usable_quorums().is_empty() => {
                text!("ask-paxos-values-stuck", away = away)
            }
            Some(away) => {
                text!("ask-paxos-values-without", answer = self.headline(verdict), away = away)
            }
        }
    }

    fn headline(&self, verdict: Verdict) -> String {
        let focus = self.focus.map(|value| self.disks.values[value].as_str());
        match (verdict, focus, &self.with_verdict(Verdict::Yes)[..]) {
            (Verdict::Undecided, ..) => text!("ask-paxos-values-undecided"),
            (Verdict::No, Some(value), _) => text!("ask-paxos-values-not", value = value),
            (_, _, []) => text!("ask-paxos-values-none"),
            (_, _, [value]) if self.disks.has_free_quorum() => {
                text!("ask-paxos-values-one-or-new", value = *value)
            }
            (_, _, [value]) => text!("ask-paxos-values-one", value = *value),
            (_, _, [one, other]) => text!("ask-paxos-values-two", one = *one, other = *other),
            (_, _, values) => text!("ask-paxos-values-several", values = list(values)),
        }
    }

    fn reasons(&self, verdict: Verdict) -> Vec<String> {
        let (disks, lost) = (&self.back, self.with_verdict_once_back(Verdict::No));
        let (mut reasons, later) = (Vec::new(), self.with_verdict_once_back(Verdict::Yes));
        if self.missed_nodes().is_some() && !later.is_empty() {
            reasons.push(text!("ask-paxos-once-back", values = list(later)));
        }
        if verdict == Verdict::Undecided {
            reasons.push(objections::first(disks).unwrap_or_else(|| text!("ask-paxos-not-played")));
        } else if objections::first(disks).is_some() {
            reasons.push(text!("ask-paxos-no-guarantee"));
        } else if let Some((vote, voters)) = disks.chosen() {
            reasons.push(text!(
                "ask-paxos-chosen",
                value = &*disks.values[vote.value],
                ballot = disks.table.label(vote.ballot),
                acceptors = disks.names(voters),
            ));
        } else if !lost.is_empty() {
            let [enough, _] = disks.table.quorum_sizes();
            reasons.push(text!("ask-paxos-outvoted", values = list(lost), enough = enough));
            reasons.push(text!("ask-paxos-not-final"));
        } else if disks.has_free_quorum() {
            reasons.push(text!("ask-paxos-free"));
        } else {
            reasons.push(text!("ask-paxos-not-final"));
        }
        reasons.extend(disks.note_on_numbers().filter(|_| verdict == Verdict::Yes));
        reasons
    }
}
