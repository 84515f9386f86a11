//! A situation of Paxos.

use super::presence::{Presence, faults};
use super::{named_scenario, node_id};
use crate::texts::text;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::ScheduledInput;
use serde_json::json;
use std::fmt;

/// A ballot as it was written: `5`, or `5.1` for round 5 of the first proposer. 0 is no ballot.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Ballot {
    pub(crate) round: u32,
    pub(crate) proposer: Option<u32>,
}

impl Ballot {
    pub(crate) const fn whole(round: u32) -> Self {
        Self { round, proposer: None }
    }
}

impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.round)?;
        self.proposer.map_or(Ok(()), |proposer| write!(f, ".{proposer}"))
    }
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Acceptor {
    /// Empty if it has its usual name.
    pub(crate) name: String,
    /// `None` is unknown.
    pub(crate) promised: Option<Ballot>,
    /// `None` if it has accepted nothing.
    pub(crate) accepted: Option<(Ballot, String)>,
    pub(crate) presence: Presence,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Proposer {
    /// Empty if it has its usual name.
    pub(crate) name: String,
    /// The last ballot that it has started. `None` is unknown.
    pub(crate) tried: Option<Ballot>,
    /// The values that its clients request.
    pub(crate) wants: Vec<String>,
    pub(crate) presence: Presence,
}

/// All nodes. There is at least one in each role, and every proposer that a ballot names.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Ballots {
    pub(crate) proposers: Vec<Proposer>,
    pub(crate) acceptors: Vec<Acceptor>,
    /// The sizes of the quorums of both phases; 0 is a majority.
    pub(crate) quorums: [usize; 2],
}

impl Ballots {
    /// Every ballot in the table.
    pub(crate) fn written(&self) -> impl Iterator<Item = Ballot> {
        let promised = self.acceptors.iter().filter_map(|it| it.promised);
        let accepted = self.acceptors.iter().filter_map(|it| Some(it.accepted.as_ref()?.0));
        promised.chain(accepted).chain(self.proposers.iter().filter_map(|it| it.tried))
    }

    /// The highest number after the dot of a ballot; `None` if all ballots are whole numbers.
    pub(crate) fn last_named_proposer(&self) -> Option<usize> {
        self.written().filter_map(|ballot| Some(ballot.proposer? as usize)).max()
    }

    /// The number that a ballot has in a run. Among dotted ballots, `5` counts as `5.1`.
    pub(crate) fn number(&self, ballot: Ballot) -> u32 {
        if ballot.round == 0 || self.last_named_proposer().is_none() {
            return ballot.round;
        }
        (ballot.round - 1) * self.proposers.len() as u32 + ballot.proposer.unwrap_or(1)
    }

    /// The ballot with this number, in the reader's notation.
    pub(crate) fn label(&self, number: u32) -> String {
        if number == 0 || self.last_named_proposer().is_none() {
            return number.to_string();
        }
        format!("{}.{}", number.div_ceil(self.proposers.len() as u32), self.owner(number) + 1)
    }

    /// The proposer to which a ballot from 1 up belongs.
    pub(crate) fn owner(&self, number: u32) -> usize {
        (number as usize - 1) % self.proposers.len()
    }

    /// How many promises a proposer needs, and how many acceptors choose a value.
    pub(crate) fn quorum_sizes(&self) -> [usize; 2] {
        self.quorums.map(|size| if size == 0 { self.acceptors.len() / 2 + 1 } else { size })
    }

    /// Proposers have the first ids.
    pub(crate) fn acceptor_id(&self, acceptor: usize) -> NodeId {
        node_id(self.proposers.len() + acceptor)
    }

    pub(crate) fn acceptor_name(&self, acceptor: usize) -> String {
        match self.acceptors[acceptor].name.as_str() {
            "" => text!("ask-table-acceptor", number = acceptor + 1),
            name => name.to_owned(),
        }
    }

    pub(crate) fn proposer_name(&self, proposer: usize) -> String {
        let letter = char::from(b'A' + proposer as u8);
        match self.proposers[proposer].name.as_str() {
            "" => text!("ask-table-proposer", letter = letter.to_string()),
            name => name.to_owned(),
        }
    }

    /// The name and the presence of each node, in the order of their ids.
    pub(crate) fn nodes(&self) -> Vec<(String, Presence)> {
        let proposers = self.proposers.iter().enumerate();
        let acceptors = self.acceptors.iter().enumerate();
        let proposers = proposers.map(|(index, it)| (self.proposer_name(index), it.presence));
        proposers
            .chain(acceptors.map(|(index, it)| (self.acceptor_name(index), it.presence)))
            .collect()
    }

    /// The same disks, once all nodes are up and connected.
    pub(crate) fn with_all_back(&self) -> Self {
        let mut table = self.clone();
        table.acceptors.iter_mut().for_each(|acceptor| acceptor.presence = Presence::Up);
        table.proposers.iter_mut().for_each(|proposer| proposer.presence = Presence::Up);
        table
    }

    /// The values that are accepted or requested, in alphabetical order.
    pub(crate) fn values(&self) -> Vec<String> {
        let accepted = self.acceptors.iter().filter_map(|it| Some(&it.accepted.as_ref()?.1));
        let requested = self.proposers.iter().flat_map(|it| &it.wants);
        let mut values: Vec<String> = accepted.chain(requested).cloned().collect();
        values.sort();
        values.dedup();
        values
    }

    /// The same nodes with empty disks.
    pub(crate) fn blank_scenario(&self) -> Result<Scenario, Error> {
        let mut config = json!({
            "proposers": self.proposers.len(), "acceptors": self.acceptors.len(), "learners": 0,
        });
        for (knob, size) in ["phase1_quorum", "phase2_quorum"].into_iter().zip(self.quorums) {
            if size > 0 {
                config[knob] = size.into();
            }
        }
        let proposers = self.proposers.iter().map(|it| it.name.as_str());
        let acceptors = self.acceptors.iter().map(|it| it.name.as_str());
        named_scenario("paxos", config, proposers.chain(acceptors))
    }

    /// A run that starts with these disks, and has no requests. What is unknown is as high as the
    /// known ballots may need it, so that no ballot is used twice.
    pub(crate) fn idle_scenario(&self) -> Result<Scenario, Error> {
        let number = |ballot| self.number(ballot);
        let highest = self.written().map(number).max().unwrap_or(0);
        let votes = self.acceptors.iter().filter_map(|it| it.accepted.as_ref());
        let highest_accepted = votes.map(|vote| number(vote.0)).max().unwrap_or(0);
        let mut scenario = self.blank_scenario()?;
        for (index, proposer) in self.proposers.iter().enumerate() {
            let last_own = (1..=highest).rfind(|it| self.owner(*it) == index).unwrap_or(0);
            let disk = json!({ "tried": proposer.tried.map_or(last_own, number) });
            scenario.disks.insert(node_id(index).to_string(), disk);
        }
        for (index, Acceptor { promised, accepted, .. }) in self.acceptors.iter().enumerate() {
            let mut disk = json!({ "promised": promised.map_or(highest_accepted, number) });
            if let Some((ballot, value)) = accepted {
                disk["accepted"] = json!({ "ballot": number(*ballot), "value": value });
            }
            scenario.disks.insert(self.acceptor_id(index).to_string(), disk);
        }
        scenario.inputs = faults(self.nodes().into_iter().map(|(_, presence)| presence));
        scenario.checked()
    }

    /// The same run, in which the clients make their requests at once.
    pub(crate) fn scenario(&self) -> Result<Scenario, Error> {
        let mut scenario = self.idle_scenario()?;
        for (index, proposer) in self.proposers.iter().enumerate() {
            for value in &proposer.wants {
                let input = Input::request(node_id(index), Some(json!({ "propose": value })));
                scenario.inputs.push(ScheduledInput { at: Time(1_000), after: None, input });
            }
        }
        scenario.checked()
    }
}
