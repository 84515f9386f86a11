//! Says whether a situation that cannot occur could do so in a larger cluster.
//!
//! Exams often show only some of the nodes. The others can have given the missing votes.

use crate::answer::{Answer, Question, Solver, Verdict};
use crate::situation::State;
use crate::state::{Acceptor, NODES_MAX, Server};
use crate::texts::text;
use crate::{paxos, raft};

/// How many slices all larger clusters may take together.
const LARGER_SLICES: usize = 40;

/// The solver of [`Question::Possible`], which goes on after a “no”.
pub(crate) struct AnySize {
    /// The situation that `solver` works on.
    state: State,
    solver: Box<dyn Solver>,
    /// The answer for the cluster as it was given.
    no: Option<Answer>,
    slices_left: usize,
}

/// The solver for the cluster as it is.
pub(crate) fn exact_solver(state: &State) -> Box<dyn Solver> {
    match state {
        State::Raft(logs) => raft::solver(logs, Question::Possible, None),
        State::Paxos(table) => paxos::solver(table, Question::Possible, None),
    }
}

impl AnySize {
    pub(crate) fn new(state: &State) -> Self {
        Self {
            state: state.clone(),
            solver: exact_solver(state),
            no: None,
            slices_left: LARGER_SLICES,
        }
    }

    fn protocol(&self) -> &'static str {
        match self.state {
            State::Raft(_) => "raft",
            State::Paxos(_) => "paxos",
        }
    }

    fn is_impossible_at_any_size(&self) -> bool {
        match &self.state {
            State::Raft(logs) => raft::is_impossible_at_any_size(logs),
            State::Paxos(table) => paxos::is_impossible_at_any_size(table),
        }
    }

    /// Goes on with one more node that has stored nothing, or ends if there can be none.
    fn grow(&mut self) -> Option<Answer> {
        match &mut self.state {
            State::Raft(logs) if logs.servers.len() < NODES_MAX => {
                logs.servers.push(Server::default());
            }
            // Other sizes than a majority were meant for that number of acceptors.
            State::Paxos(table) if table.acceptors.len() < NODES_MAX && table.quorums == [0, 0] => {
                table.acceptors.push(Acceptor::default());
            }
            _ => return self.finish(None),
        }
        self.solver = exact_solver(&self.state);
        None
    }

    /// `size` is that of a cluster in which the simulator has reached the situation.
    fn finish(&mut self, size: Option<usize>) -> Option<Answer> {
        let mut answer = self.no.take()?;
        answer.reasons.push(match size {
            Some(size) => text!(&format!("ask-size-{}-enough", self.protocol()), size = size),
            None => text!("ask-size-unknown"),
        });
        answer.facts.insert("possible_with".to_owned(), size.into());
        Some(answer)
    }
}

impl Solver for AnySize {
    fn advance(&mut self) -> Option<Answer> {
        if self.no.is_none() {
            let mut answer = self.solver.advance()?;
            if answer.verdict != Verdict::No {
                return Some(answer);
            }
            if self.is_impossible_at_any_size() {
                answer.reasons.push(text!(&format!("ask-size-{}-any", self.protocol())));
                return Some(answer);
            }
            let size = self.state.voters();
            answer.headline = text!(&format!("ask-size-{}-no", self.protocol()), size = size);
            self.no = Some(answer);
            return self.grow();
        }
        let Some(slices_left) = self.slices_left.checked_sub(1) else { return self.finish(None) };
        self.slices_left = slices_left;
        match self.solver.advance()?.verdict {
            Verdict::Yes => self.finish(Some(self.state.voters())),
            Verdict::No | Verdict::Undecided => self.grow(),
        }
    }
}
