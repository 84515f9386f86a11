//! Asks a question about a situation, and checks the start of a scenario.

use crate::answer::{Answer, Place, Question, Solver, Verdict};
use crate::cluster_size::{AnySize, exact_solver};
use crate::situation::{Situation, State};
use crate::texts::{list, text};
use crate::{paxos, raft};
use faultline_scenario::{Error, Scenario};

/// For how many slices a start is examined. A run does not wait for a long search.
const START_SLICES: usize = 20;

/// The search for an answer. It works in slices, so that a page stays responsive.
pub struct Inquiry {
    solver: Box<dyn Solver>,
    answer: Option<Answer>,
}

impl Inquiry {
    /// Starts a search. `focus` is the entry, or a cell in the row, that the reader asks about.
    /// Without one that fits, the answer shows the most telling case.
    ///
    /// # Errors
    /// If the protocol does not have this question, or the situation says too little for it.
    pub fn new(
        situation: &Situation,
        question: Question,
        focus: Option<Place>,
    ) -> Result<Self, Error> {
        let known = Question::of(situation.protocol());
        if !known.contains(&question) {
            return Err(Error::new(text!(
                "ask-question-unknown",
                question = question.id(),
                protocol = situation.protocol(),
                questions = list(known.iter().map(|it| it.id())),
            )));
        }
        let solver: Box<dyn Solver> = match &situation.0 {
            State::Raft(logs) if question != Question::Leaders && !logs.is_complete() => {
                return Err(Error::new(text!("ask-question-needs-logs")));
            }
            _ if question == Question::Possible && situation.1.had_other_members => {
                return Err(Error::new(text!("ask-read-membership")));
            }
            state if question == Question::Possible => Box::new(AnySize::new(state)),
            State::Raft(logs) => raft::solver(logs, question, focus),
            State::Paxos(ballots) => paxos::solver(ballots, question, focus),
        };
        Ok(Self { solver, answer: None })
    }

    /// Works for about a millisecond, and returns the answer once there is one. Every search ends.
    pub fn advance(&mut self) -> Option<Answer> {
        if self.answer.is_none() {
            self.answer = self.solver.advance();
        }
        self.answer.clone()
    }

    /// Works until there is an answer.
    #[must_use]
    pub fn finish(mut self) -> Answer {
        loop {
            if let Some(answer) = self.advance() {
                return answer;
            }
        }
    }
}

/// What to tell the reader of a scenario whose disks no correct run can produce.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StartWarning {
    /// That the start cannot occur, and why.
    pub text: String,
    /// What to add if the run violates a property.
    pub blame: String,
}

/// Checks the disks with which a run of this scenario starts. There is no warning if a rule is
/// broken on purpose, if the disks are no [`Situation`], or if a short search does not decide.
#[must_use]
pub fn start_warning(scenario: &Scenario) -> Option<StartWarning> {
    if scenario.disks.is_empty() {
        return None;
    }
    let written = Situation::from_scenario(scenario).ok()?;
    let mut switches = scenario.protocol_knobs().ok()?.iter().filter(|it| it.breaks.is_some());
    if switches.any(|knob| scenario.config.get(knob.id).is_some_and(|it| *it != knob.default)) {
        return None;
    }
    let reason = why_impossible(&written.with_defaults())?;
    let text = match (why_impossible(&written), &written.0) {
        (Some(reason), _) => text!("ask-start-impossible", reason = reason),
        // A script gives each proposer a first ballot above those of the disks.
        (None, State::Paxos(_)) if scenario.script().is_some() => return None,
        (None, State::Raft(_)) => text!("ask-start-without-term", reason = reason),
        (None, State::Paxos(_)) => text!("ask-start-without-ballot", reason = reason),
    };
    Some(StartWarning { text, blame: text!("ask-start-blame") })
}

fn why_impossible(situation: &Situation) -> Option<String> {
    let mut solver = exact_solver(&situation.0);
    let answer = (0..START_SLICES).find_map(|_| solver.advance())?;
    (answer.verdict == Verdict::No).then(|| answer.reasons.join(" "))
}
