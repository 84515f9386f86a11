//! A situation as the reader enters and edits it.

mod ballot_table;
mod examples;
mod from_run;
mod log_table;
mod reading;
mod run_conditions;
mod table;

pub use examples::Example;
pub use reading::Reading;
pub use table::{Cell, Edit, Group, Row, Table};

use crate::answer::Question;
use crate::paste::{Hint, stored, writing};
use crate::state::{Ballot, Ballots, Logs, NODES_MAX};
use crate::texts::text;
use crate::{paste, paxos, raft};
use faultline_scenario::{Error, Scenario, quoted};
use faultline_session::{Session, saved};
use faultline_sim::World;

/// What is on the disks of all nodes, as far as the reader knows it. In the page, its protocol
/// must be loaded.
#[derive(Clone, Debug)]
pub struct Situation(pub(crate) State, pub(crate) Origin);

/// Situations are equal if their nodes are, wherever they come from.
impl PartialEq for Situation {
    fn eq(&self, other: &Self) -> bool {
        self.0 == other.0
    }
}

/// What the text or the run had besides the nodes. An edit or a link leaves it behind.
#[derive(Clone, Debug, Default)]
pub(crate) struct Origin {
    /// What was assumed or left out, in sentences.
    notes: Vec<String>,
    /// Whether the logs came about with other servers than these.
    pub(crate) had_other_members: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum State {
    Raft(Logs),
    Paxos(Ballots),
}

impl Situation {
    /// The usual number of nodes, with nothing on their disks.
    ///
    /// # Errors
    /// If the protocol has no [questions](Question::of).
    pub fn empty(protocol: &str) -> Result<Self, Error> {
        Self::from_scenario(&Scenario::plain(protocol, 1)?)
    }

    /// Situations from papers and lectures. The first is a good one to begin with.
    #[must_use]
    pub fn examples(protocol: &str) -> Vec<Example> {
        examples::of(protocol)
    }

    /// Reads a text with a line for each node, such as `S1: 1 1 2`, or a table.
    ///
    /// # Errors
    /// What cannot be read, has two readings or is too large, and in which line.
    pub fn from_text(protocol: &str, text: &str) -> Result<Self, Error> {
        let (state, notes) = match protocol {
            "raft" => paste::logs::read(text).map(|(logs, notes)| (State::Raft(logs), notes))?,
            "paxos" => paste::ballots::read(text).map(|(it, notes)| (State::Paxos(it), notes))?,
            _ => return Err(no_questions(protocol)),
        };
        Self::checked(state, Origin { notes, ..Origin::default() })
    }

    /// Reads the text in a link. What any release has written there keeps its meaning, even if
    /// one of its names or values has since become a word that [`Self::from_text`] knows.
    ///
    /// # Errors
    /// See [`Self::from_text`].
    pub fn from_link_text(protocol: &str, text: &str) -> Result<Self, Error> {
        let state = match protocol {
            "raft" => stored::logs(text).map(State::Raft),
            "paxos" => stored::ballots(text).map(State::Paxos),
            _ => None,
        };
        let situation = state.and_then(|state| Self::checked(state, Origin::default()).ok());
        situation.map_or_else(|| Self::from_text(protocol, text), Ok)
    }

    /// The same, or both protocols if the text may be about either.
    #[must_use]
    pub fn protocols_of_text(text: &str, question: Question) -> &'static [&'static str] {
        let is_read_as = |protocol| Self::from_text(protocol, text).is_ok();
        match (question, paste::hint_of_ballots(text)) {
            (Question::Values, _) | (_, Hint::Strong) => &["paxos"],
            (Question::Possible, Hint::Weak) if !is_read_as("raft") => &["paxos"],
            (Question::Possible, Hint::Weak) if is_read_as("paxos") => &["raft", "paxos"],
            (Question::Possible, Hint::None) if paste::has_only_ballots(text) => &["paxos"],
            _ => &["raft"],
        }
    }

    /// A text from which [`Self::from_text`] reads the same situation, in any language.
    #[must_use]
    pub fn to_text(&self) -> String {
        match &self.0 {
            State::Raft(logs) => writing::logs_as_text(logs),
            State::Paxos(ballots) => writing::ballots_as_text(ballots),
        }
    }

    /// The start of a scenario. A term, vote or ballot that its disks leave out is unknown.
    ///
    /// # Errors
    /// If it is too large, or has snapshots or a changing membership.
    pub fn from_scenario(scenario: &Scenario) -> Result<Self, Error> {
        scenario.check()?;
        let (state, origin) = from_run::at_start(scenario)?;
        Self::checked(state, origin)
    }

    /// The moment that a session shows.
    ///
    /// # Errors
    /// See [`Self::from_scenario`].
    pub fn from_moment(session: &Session) -> Result<Self, Error> {
        Self::from_world(
            &saved::scenario_until_now(session.timeline()),
            session.timeline().shown_world(),
        )
    }

    /// A moment in the run of a scenario.
    pub fn from_world(scenario: &Scenario, world: &World) -> Result<Self, Error> {
        let (state, origin) = from_run::at_moment(scenario, world)?;
        Self::checked(state, origin)
    }

    /// Checks the number of nodes, their names and their quorums.
    fn checked(state: State, origin: Origin) -> Result<Self, Error> {
        match &state {
            State::Raft(logs) => {
                paste::logs::check_servers(logs.servers.len())?;
                logs.blank_scenario()?;
            }
            State::Paxos(ballots) => {
                let counts = [ballots.acceptors.len(), ballots.proposers.len()];
                if !counts.iter().all(|count| (1..=NODES_MAX).contains(count)) {
                    return Err(Error::new(text!("ask-read-acceptors", max = NODES_MAX)));
                }
                let ([first, second], count) = (ballots.quorum_sizes(), ballots.acceptors.len());
                if first + second <= count {
                    let reason =
                        text!("ask-read-quorums", first = first, second = second, count = count);
                    return Err(Error::new(reason));
                }
                ballots.blank_scenario()?;
            }
        }
        Ok(Self(state, origin))
    }

    /// A run that starts here, with values for what is unknown that fit the rest.
    ///
    /// # Errors
    /// If a node cannot even have such a disk, as with a log whose terms go down.
    pub fn scenario(&self) -> Result<Scenario, Error> {
        let scenario = match &self.0 {
            State::Raft(logs) => raft::with_terms(logs).scenario(),
            State::Paxos(ballots) => ballots.scenario(),
        };
        scenario.map_err(|error| self.objection().map_or(error, Error::new))
    }

    /// The id of its protocol.
    #[must_use]
    pub fn protocol(&self) -> &'static str {
        match self.0 {
            State::Raft(_) => "raft",
            State::Paxos(_) => "paxos",
        }
    }

    /// Its cells, for showing and editing.
    #[must_use]
    pub fn table(&self) -> Table {
        Table {
            groups: match &self.0 {
                State::Raft(logs) => vec![log_table::group(logs)],
                State::Paxos(ballots) => ballot_table::groups(ballots),
            },
            paste_label: text!(&format!("ask-table-paste-{}", self.protocol())),
            paste_hint: text!(&format!("ask-table-hint-{}", self.protocol())),
        }
    }

    /// Changes a cell, or the number of nodes.
    ///
    /// # Errors
    /// What is wrong with the typed text, or which limit is reached. Nothing has changed then.
    pub fn edit(&mut self, mut edit: Edit) -> Result<(), Error> {
        if let Edit::Set(_, typed) = &mut edit {
            *typed = paste::normalised(typed).trim().to_owned();
        }
        let mut state = self.0.clone();
        match &mut state {
            State::Raft(logs) => log_table::edit(logs, edit)?,
            State::Paxos(ballots) => ballot_table::edit(ballots, edit)?,
        }
        if state != self.0 {
            *self = Self::checked(state, Origin::default())?;
        }
        Ok(())
    }

    /// Why it cannot occur, if that is plain without a search.
    #[must_use]
    pub fn objection(&self) -> Option<String> {
        match &self.0 {
            State::Raft(logs) if !logs.is_complete() || self.1.had_other_members => None,
            State::Raft(logs) => raft::objection(logs),
            State::Paxos(ballots) => paxos::objection(ballots),
        }
    }

    /// What the nodes make of disks that leave out the unknown fields.
    pub(crate) fn with_defaults(&self) -> Self {
        let mut state = self.0.clone();
        match &mut state {
            State::Raft(logs) => {
                for server in &mut logs.servers {
                    server.term.get_or_insert(server.log.last().copied().unwrap_or(0));
                }
            }
            State::Paxos(ballots) => {
                for acceptor in &mut ballots.acceptors {
                    let voted = acceptor.accepted.as_ref().map_or(Ballot::whole(0), |it| it.0);
                    acceptor.promised.get_or_insert(voted);
                }
                for proposer in &mut ballots.proposers {
                    proposer.tried.get_or_insert(Ballot::whole(0));
                }
            }
        }
        Self(state, self.1.clone())
    }
}

fn no_questions(protocol: &str) -> Error {
    Error::new(text!("ask-read-protocol", protocol = quoted(protocol)))
}
