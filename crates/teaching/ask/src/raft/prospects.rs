//! Who can become the leader, and which entries can be lost?
//!
//! One run for each server answers both: it wins, and commits its log everywhere. So its entries
//! can commit, and all others can be lost.

use super::future::Future;
use super::objections::{self, Objection};
use super::replay::{Replay, prepared};
use super::rules::{
    Log, can_win, entries, highest_term, last_term, majority, present, rank, those, voters,
};
use crate::answer::{Answer, Bracket, Column, Place, Question, Remark, Solver, Verdict};
use crate::player::task;
use crate::state::{Logs, Presence, node_id};
use crate::texts::text;
use faultline_scenario::Scenario;
use serde_json::{Value, json};
use std::cmp::Reverse;

pub(super) struct Prospects {
    situation: Logs,
    logs: Vec<Log>,
    question: Question,
    focus: Option<Place>,
    /// For the servers so far: whether each can become the leader with the log that it has.
    verdicts: Vec<Verdict>,
    takeovers: Vec<Takeover>,
    /// Those among them that have won the next election in a run with all servers.
    winners_once_back: Vec<usize>,
}

/// A run in which a server has become the leader.
struct Takeover {
    leader: usize,
    elections: usize,
    start: Scenario,
    replay: Replay,
}

impl Solver for Prospects {
    fn advance(&mut self) -> Option<Answer> {
        let is_about_entries = self.question == Question::SafeEntries;
        let obstacle = match is_about_entries {
            true => objections::to_replication(&self.situation),
            false => objections::to_starting(&self.situation),
        };
        if obstacle.is_none() && self.verdicts.len() < self.logs.len() {
            let verdict = self.try_server(self.verdicts.len());
            self.verdicts.push(verdict);
            return None;
        }
        let mut assumptions =
            vec![text!("ask-raft-assumptions"), text!("ask-raft-assumes-restart")];
        if is_about_entries && !self.away().is_empty() {
            assumptions.push(text!("ask-raft-assumes-return"));
        }
        let mut answer = Answer { assumptions: assumptions.join(" "), ..Answer::default() };
        if let Some(Objection { text, marked }) = obstacle {
            answer.facts.insert("answer".to_owned(), Value::Null);
            let headline = text!("ask-raft-unanswerable");
            return Some(Answer { headline, reasons: vec![text], marked, ..answer });
        }
        answer.remarks_heading = text!("ask-raft-remarks");
        answer.remarks = (0..self.logs.len()).map(|server| self.remark(server)).collect();
        match is_about_entries {
            true => self.answer_for_entries(&mut answer),
            false => self.answer_for_leaders(&mut answer),
        }
        if self.verdicts.contains(&Verdict::Undecided) {
            answer.reasons.push(text!("ask-raft-not-shown"));
        }
        Some(answer)
    }
}

fn ids(servers: &[usize]) -> Value {
    servers.iter().map(|server| node_id(*server).to_string()).collect()
}

impl Prospects {
    pub(super) fn new(situation: &Logs, question: Question, focus: Option<Place>) -> Self {
        let (logs, situation) = (situation.logs(), super::with_terms(situation));
        let focus = focus.filter(|place| place.node.index() < logs.len());
        let (verdicts, takeovers, winners_once_back) = Default::default();
        Self { situation, logs, question, focus, verdicts, takeovers, winners_once_back }
    }

    /// The servers that are down or cut off.
    fn away(&self) -> Vec<usize> {
        those(&self.situation.servers, |server| server.presence != Presence::Up)
    }

    /// The servers that a candidate can reach, and that would vote for it.
    fn reachable_voters(&self, candidate: usize) -> Vec<usize> {
        let present = present(&self.situation.servers);
        let mut voters = voters(&self.logs, candidate);
        voters.retain(|voter| present.contains(voter) && present.contains(&candidate));
        voters
    }

    fn can_win_now(&self, candidate: usize) -> bool {
        self.reachable_voters(candidate).len() >= majority(self.logs.len())
    }

    /// An entry is safe only if it survives the return of every server, whereas the next election
    /// is held among those that are there.
    fn try_server(&mut self, server: usize) -> Verdict {
        let now = Future::new(&self.logs, highest_term(&self.situation.servers));
        let takeover = if self.question == Question::SafeEntries {
            let Some(future) = now.in_favour_of(server) else { return Verdict::No };
            self.play(&self.situation.with_all_back(), server, future)
        } else if self.can_win_now(server) {
            let takeover = self.play(&self.situation, server, now);
            self.winners_once_back.extend(takeover.is_some().then_some(server));
            takeover
        } else {
            let wins = can_win(&self.logs, server)
                && self.play(&self.situation.with_all_back(), server, now).is_some();
            self.winners_once_back.extend(wins.then_some(server));
            return Verdict::No;
        };
        let Some(takeover) = takeover else { return Verdict::Undecided };
        self.takeovers.push(takeover);
        Verdict::Yes
    }

    fn play(&self, situation: &Logs, leader: usize, future: Future) -> Option<Takeover> {
        let group = present(&situation.servers);
        let rounds = future.take_over(leader, &group);
        let mut start = prepared(situation.scenario().ok()?, &rounds);
        start.title = self.question.title("raft");
        let mut replay = Replay::new(situation, &start, text!("ask-raft-from-here"))?;
        // Logs that are made up or break the Log Matching Property only decide an election.
        let replicates = situation.is_complete() && objections::to_replication(situation).is_none();
        for round in &rounds {
            replay.elect(round, &group)?;
            if replicates {
                replay.replicate(round)?;
            }
        }
        let has_committed =
            replay.shows(leader, "commit-index", self.logs[leader].len() as u64 + 1);
        let elections = rounds.len();
        (has_committed || !replicates).then_some(Takeover { leader, elections, start, replay })
    }

    /// Whether a server with such a log can become the leader.
    fn can_lead(&self, test: impl Fn(&Log) -> bool) -> Verdict {
        let servers = those(&self.logs, test);
        let is_given = |verdict: &Verdict| servers.iter().any(|it| self.verdicts[*it] == *verdict);
        [Verdict::Yes, Verdict::Undecided].into_iter().find(is_given).unwrap_or(Verdict::No)
    }

    fn can_be_lost(&self, entry: &[u32]) -> Verdict {
        self.can_lead(|log| !log.starts_with(entry))
    }

    fn holders(&self, entry: &[u32]) -> Vec<usize> {
        those(&self.logs, |log| log.starts_with(entry))
    }

    /// Of the runs whose leader has such a log, the one that is easiest to follow.
    fn simplest(&self, test: impl Fn(&Log) -> bool) -> Option<&Takeover> {
        let fitting = self.takeovers.iter().filter(|it| test(&self.logs[it.leader]));
        fitting.min_by_key(|it| (it.elections, Reverse(rank(&self.logs[it.leader]))))
    }

    /// Adds a server's run to the answer.
    fn show(&mut self, answer: &mut Answer, leader: usize, ending: Option<String>, goal: String) {
        let found = self.takeovers.drain(..).find(|takeover| takeover.leader == leader);
        let Some(Takeover { start, mut replay, .. }) = found else { return };
        if let Some(ending) = ending {
            replay.tell(ending, &[]);
        }
        answer.steps = std::mem::take(&mut replay.told);
        (answer.run, answer.task) = (replay.finish(), task(&start, goal));
    }

    fn remark(&self, server: usize) -> Remark {
        let voters = self.reachable_voters(server);
        let verdict = if self.can_win_now(server) { self.verdicts[server] } else { Verdict::No };
        let kind = match (verdict, self.situation.servers[server].presence) {
            (_, Presence::Down) => "down",
            (_, Presence::CutOff) => "apart",
            (Verdict::Yes, _) if voters.len() == self.logs.len() => "all",
            (Verdict::No, _) if voters.len() == 1 => "alone",
            _ => verdict.id(),
        };
        let names: Vec<String> = voters.iter().map(|voter| self.situation.name(*voter)).collect();
        let text = text!("ask-raft-remark", kind = kind, voters = names.join(", "));
        Remark { node: node_id(server), verdict, text }
    }

    fn answer_for_leaders(&mut self, answer: &mut Answer) {
        let winners = those(&self.verdicts, |verdict| *verdict == Verdict::Yes);
        answer.facts.insert("answer".to_owned(), ids(&winners));
        let weakest = winners.iter().copied().min_by_key(|server| rank(&self.logs[*server]));
        let server = self.focus.map(|place| place.node.index()).or(weakest);
        let server = server.or(present(&self.situation.servers).pop()).unwrap_or(0);
        let away = self.away();
        let (name, log) = (self.situation.name(server), &self.logs[server]);
        answer.verdict = self.verdicts[server];
        answer.headline = match self.focus {
            Some(_) => text!("ask-raft-can-win", verdict = answer.verdict.id(), server = &*name),
            None => {
                let id =
                    if away.is_empty() { "ask-raft-winners" } else { "ask-raft-winners-without" };
                let (servers, away) =
                    (self.situation.listed(&winners), self.situation.listed(&away));
                text!(id, servers = servers, count = winners.len(), away = away)
            }
        };
        let last = Place { node: node_id(server), column: Column::Entry(log.len()) };
        answer.marked.extend((!log.is_empty()).then_some(last));
        if answer.verdict == Verdict::No {
            answer.reasons.push(self.why_it_loses(server));
        }
        if !away.is_empty() {
            let servers = self.situation.listed(&self.winners_once_back);
            answer.reasons.push(text!("ask-raft-once-back", servers = servers));
        }
        answer.facts.insert("once_back".to_owned(), ids(&self.winners_once_back));
        answer.reasons.push(text!("ask-raft-election-rule"));
        self.show(answer, server, None, text!("ask-raft-task-win", server = name));
    }

    fn why_it_loses(&self, server: usize) -> String {
        let (mut present, needed) = (present(&self.situation.servers), majority(self.logs.len()));
        if present.len() < needed {
            return text!("ask-raft-too-few", needed = needed, count = present.len());
        }
        if !present.contains(&server) {
            return text!("ask-raft-away", server = self.situation.name(server));
        }
        present.retain(|other| rank(&self.logs[*other]) > rank(&self.logs[server]));
        let servers = self.situation.listed(&present);
        text!("ask-raft-refused", servers = servers, count = present.len(), needed = needed)
    }

    /// The bracket spans all logs, so it names one if others have different entries above it.
    fn bracket(&self, safe: &[u32]) -> Bracket {
        let agrees = |log: &Log| log.starts_with(safe) || safe.starts_with(log);
        let text = if self.logs.iter().all(agrees) {
            text!("ask-raft-bracket")
        } else {
            text!("ask-raft-bracket-of", server = self.situation.name(self.holders(safe)[0]))
        };
        Bracket { through: safe.len(), text }
    }

    fn answer_for_entries(&mut self, answer: &mut Answer) {
        let logs = self.logs.clone();
        let entries = entries(&logs);
        let facts = entries.iter().map(|entry| {
            json!({
                "index": entry.len(),
                "term": last_term(entry),
                "servers": ids(&self.holders(entry)),
                "can_commit": self.can_lead(|log| log.starts_with(entry)).id(),
                "can_be_lost": self.can_be_lost(entry).id(),
            })
        });
        let (safe, others): (Vec<&[u32]>, Vec<&[u32]>) =
            entries.iter().copied().partition(|entry| self.can_be_lost(entry) == Verdict::No);
        answer.facts.insert("answer".to_owned(), safe.len().into());
        answer.facts.insert("entries".to_owned(), facts.collect());
        answer.bracket = safe.iter().max_by_key(|entry| entry.len()).map(|it| self.bracket(it));
        let chosen = self.focus.and_then(|Place { node, column }| match column {
            Column::Entry(index @ 1..) => logs[node.index()].get(..index),
            _ => None,
        });
        let most_copied = others.into_iter().rev().max_by_key(|entry| self.holders(entry).len());
        let Some(entry) = chosen.or(most_copied).or(safe.last().copied()) else {
            (answer.verdict, answer.headline) = (Verdict::No, text!("ask-raft-no-entries"));
            return;
        };
        self.answer_for_entry(answer, entry);
        answer.reasons.push(match safe.last() {
            Some(last) => {
                let servers = self.situation.listed(&self.holders(last));
                text!("ask-raft-safe-prefix", index = last.len(), servers = servers)
            }
            None => text!("ask-raft-nothing-safe"),
        });
        let protected = safe.iter().rposition(|it| !self.may_have_unseen_rival(it));
        let exposed = protected.map_or(1, |at| at + 2);
        if exposed <= safe.len() {
            answer.reasons.push(text!("ask-raft-unseen-rival", index = exposed));
        }
    }

    fn answer_for_entry(&mut self, answer: &mut Answer, entry: &[u32]) {
        let (index, term, holders) = (entry.len(), last_term(entry), self.holders(entry));
        let place = |server: &usize| Place { node: node_id(*server), column: Column::Entry(index) };
        answer.marked = holders.iter().map(place).collect();
        answer.verdict = self.can_be_lost(entry);
        let kind = match answer.verdict {
            Verdict::Yes if holders.len() >= majority(self.logs.len()) => "majority",
            verdict => verdict.id(),
        };
        answer.headline = text!("ask-raft-can-be-lost", kind = kind, index = index, term = term);
        if answer.verdict == Verdict::No {
            let leaders = those(&self.verdicts, |verdict| *verdict != Verdict::No);
            let servers = self.situation.listed(&leaders);
            answer.reasons.push(text!("ask-raft-safe", servers = servers, count = leaders.len()));
        } else if let Some(run) = self.simplest(|log| log.starts_with(entry)) {
            let (server, earlier) = (self.situation.name(run.leader), run.elections - 1);
            answer.reasons.push(text!("ask-raft-can-commit", server = server, earlier = earlier));
        } else if self.can_lead(|log| log.starts_with(entry)) == Verdict::No {
            answer.reasons.push(text!("ask-raft-cannot-commit"));
        }
        if let Some(leader) = self.simplest(|log| !log.starts_with(entry)).map(|run| run.leader) {
            let say = |id: &str| text!(id, index = index, term = term);
            self.show(answer, leader, Some(say("ask-raft-gone")), say("ask-raft-task-lose"));
        }
    }

    /// Whether the given terms allow for a deposed leader without this entry, to which some
    /// server would still listen.
    fn may_have_unseen_rival(&self, entry: &[u32]) -> bool {
        let servers = &self.situation.servers;
        (last_term(entry) + 1..highest_term(servers)).any(|term| {
            let reached = those(servers, |server| server.may_have_reached(term));
            reached.len() >= majority(servers.len())
                && servers.iter().any(|server| !server.may_have_reached(term + 1))
                && !self.logs.iter().any(|log| log.starts_with(entry) && log.contains(&term))
        })
    }
}
