//! Can these logs occur at all?

use super::log_set::LogSet;
use super::model::{Model, Scope};
use super::objections;
use super::past::{Ending, Search};
use super::replay::{Replay, prepared};
use super::rules::{Round, highest_term, known_vote, those};
use crate::answer::{Answer, Question, Solver, Verdict};
use crate::player::task;
use crate::state::{Logs, Server};
use crate::texts::{list, text};
use faultline_scenario::Scenario;

pub(super) struct Possible {
    situation: Logs,
    search: Option<Search>,
    history: Option<History>,
}

/// A plan that is played from empty disks, a term at a time.
struct History {
    servers: Vec<Server>,
    rounds: Vec<Round>,
    start: Scenario,
    replay: Replay,
    /// The last term that has been played, and what happened in each.
    term: u32,
    steps: Vec<String>,
}

fn answer(verdict: Verdict, reason: Option<String>) -> Answer {
    let mut answer = Answer {
        verdict,
        headline: text!("ask-raft-possible", verdict = verdict.id()),
        reasons: reason.into_iter().collect(),
        assumptions: text!("ask-raft-assumptions"),
        ..Answer::default()
    };
    answer.facts.insert("answer".to_owned(), verdict.id().into());
    answer
}

impl Solver for Possible {
    fn advance(&mut self) -> Option<Answer> {
        if let Some(history) = self.history.take_if(|history| history.is_over()) {
            return Some(history.finish(&self.situation).unwrap_or_else(|| self.not_shown()));
        }
        if let Some(history) = &mut self.history {
            return history.play_next_term().is_none().then(|| self.not_shown());
        }
        let Some(search) = &mut self.search else { return self.begin() };
        match search.advance()? {
            Ending::Found(rounds) => {
                self.history = History::new(&self.situation, &search.model.servers, rounds);
                self.history.is_none().then(|| self.not_shown())
            }
            _ if search.model.scope == Scope::Plain => self.search_all(),
            Ending::Exhausted => {
                let reason = text!("ask-raft-no-history", term = search.earliest_term());
                Some(answer(Verdict::No, Some(reason)))
            }
            Ending::Undecided => {
                let reason = text!("ask-raft-search-stopped", states = search.states());
                Some(answer(Verdict::Undecided, Some(reason)))
            }
        }
    }
}

impl Possible {
    pub(super) fn new(situation: &Logs) -> Self {
        Self { situation: situation.clone(), search: None, history: None }
    }

    /// The first search can only say yes, so it may guess the terms of votes that have none.
    fn begin(&mut self) -> Option<Answer> {
        if let Some(objections::Objection { text, marked }) = objections::any(&self.situation) {
            return Some(Answer { marked, ..answer(Verdict::No, Some(text)) });
        }
        let (servers, mut guess) = (&self.situation.servers, self.situation.clone());
        for server in &mut guess.servers {
            let guessed =
                server.vote.map(|it| servers[it.index()].term.unwrap_or(highest_term(servers) + 1));
            server.term = server.term.or(guessed);
        }
        if objections::any(&guess).is_some() {
            return self.search_all();
        }
        self.search(guess.servers, Scope::Plain)
    }

    fn search_all(&mut self) -> Option<Answer> {
        self.search(self.situation.servers.clone(), Scope::Complete)
    }

    fn search(&mut self, servers: Vec<Server>, scope: Scope) -> Option<Answer> {
        self.search = Model::new(servers, scope).map(Search::new);
        let reason = || text!("ask-raft-too-many-logs", max = LogSet::CAPACITY);
        self.search.is_none().then(|| answer(Verdict::Undecided, Some(reason())))
    }

    fn not_shown(&self) -> Answer {
        let lacks_term = |server: &Server| server.vote.is_some() && server.term.is_none();
        let is_vague = self.situation.servers.iter().any(lacks_term);
        let id = if is_vague { "ask-raft-vote-without-term" } else { "ask-raft-not-shown" };
        answer(Verdict::Undecided, Some(text!(id)))
    }
}

impl History {
    fn new(situation: &Logs, servers: &[Server], rounds: Vec<Round>) -> Option<Self> {
        let mut start = prepared(situation.blank_scenario().ok()?, &rounds);
        start.title = Question::Possible.title("raft");
        let replay = Replay::new(situation, &start, text!("ask-raft-from-nothing"))?;
        Some(Self { servers: servers.to_vec(), rounds, start, replay, term: 0, steps: Vec::new() })
    }

    fn is_over(&self) -> bool {
        self.term >= highest_term(&self.servers)
            && self.rounds.iter().all(|it| it.term <= self.term)
    }

    /// The losers collect their votes first, so that the winner can ask all servers.
    fn play_next_term(&mut self) -> Option<()> {
        self.term += 1;
        let (term, servers, replay) = (self.term, &self.servers, &mut self.replay);
        let round = self.rounds.iter().find(|round| round.term == term);
        let votes: Vec<_> = (0..servers.len()).map(|it| known_vote(servers, it, term)).collect();
        for loser in (0..servers.len()).filter(|it| votes[*it] == Some(*it)) {
            if round.is_none_or(|round| round.leader != loser) {
                replay.lose(loser, term, &those(&votes, |vote| *vote == Some(loser)))?;
            }
        }
        let group = those(servers, |server| server.may_have_reached(term));
        if let Some(round) = round {
            replay.elect(round, &group)?;
            replay.replicate(round)?;
        }
        let ending_here = those(servers, |server| server.term == Some(term));
        if let Some(late) = ending_here.into_iter().find(|it| !replay.is_in_term(*it, term)) {
            replay.lose(late, term, &group)?;
        }
        let told = std::mem::take(&mut replay.told);
        self.steps.extend((!told.is_empty()).then(|| told.join(" ")));
        Some(())
    }

    /// `None` unless the servers have all that the situation says.
    fn finish(mut self, situation: &Logs) -> Option<Answer> {
        let matches = |(at, server): (usize, &Server)| {
            server.term.is_none_or(|term| self.replay.is_in_term(at, term))
                && server.vote.is_none_or(|vote| self.replay.shows(at, "voted-for", vote))
        };
        if self.replay.logs() != situation.logs()
            || !situation.servers.iter().enumerate().all(matches)
        {
            return None;
        }
        self.replay.tell(text!("ask-raft-arrived"), &[]);
        let row = |(at, server): (usize, &Server)| {
            let terms: Vec<String> = server.log.iter().map(u32::to_string).collect();
            format!("{} [{}]", situation.name(at), terms.join(" "))
        };
        let logs = list(situation.servers.iter().enumerate().map(row));
        Some(Answer {
            steps: self.steps,
            run: Some(self.replay.finish()?),
            task: task(&self.start, text!("ask-raft-task-logs", logs = logs)),
            ..answer(Verdict::Yes, None)
        })
    }
}
