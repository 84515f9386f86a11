//! A situation of Raft.

use super::presence::{Presence, faults};
use super::{named_scenario, node_id};
use crate::texts::list;
use faultline_kernel::NodeId;
use faultline_scenario::{Error, Scenario};
use serde_json::json;

/// The disk of a server. `None` is unknown.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct Server {
    /// Empty if it goes by its id.
    pub(crate) name: String,
    pub(crate) term: Option<u32>,
    pub(crate) vote: Option<NodeId>,
    /// The terms of its entries.
    pub(crate) log: Vec<u32>,
    /// Whether the entries before the last one are made up, because the reader has not given them.
    pub(crate) has_only_last_entry: bool,
    pub(crate) presence: Presence,
}

/// The disks of all servers. There is at least one.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Logs {
    pub(crate) servers: Vec<Server>,
}

impl Server {
    /// Whether it can have taken part in a term.
    pub(crate) fn may_have_reached(&self, term: u32) -> bool {
        self.term.is_none_or(|own| own >= term)
    }

    pub(crate) fn vote_in(&self, term: u32) -> Option<usize> {
        self.vote.filter(|_| self.term == Some(term)).map(|vote| vote.index())
    }
}

impl Logs {
    /// What texts call a server.
    pub(crate) fn name(&self, server: usize) -> String {
        match self.servers[server].name.as_str() {
            "" => node_id(server).to_string(),
            name => name.to_owned(),
        }
    }

    /// Whether every entry is known.
    pub(crate) fn is_complete(&self) -> bool {
        !self.servers.iter().any(|server| server.has_only_last_entry)
    }

    /// The same disks, once all servers are up and connected.
    pub(crate) fn with_all_back(&self) -> Self {
        let back = |server: &Server| Server { presence: Presence::Up, ..server.clone() };
        Self { servers: self.servers.iter().map(back).collect() }
    }

    /// The same servers with empty disks.
    pub(crate) fn blank_scenario(&self) -> Result<Scenario, Error> {
        let names = self.servers.iter().map(|server| server.name.as_str());
        named_scenario("raft", json!({ "servers": self.servers.len() }), names)
    }

    /// A run that starts here. An unknown term becomes the highest one that is known, so that no
    /// term gets a second leader.
    pub(crate) fn scenario(&self) -> Result<Scenario, Error> {
        let terms = self.servers.iter().flat_map(|server| server.log.iter().chain(&server.term));
        let highest = terms.copied().max().unwrap_or(0);
        let mut scenario = self.blank_scenario()?;
        for (index, Server { term, vote, log, .. }) in self.servers.iter().enumerate() {
            let mut disk = json!({ "current_term": term.unwrap_or(highest), "log": log });
            if let Some(vote) = vote {
                disk["voted_for"] = vote.to_string().into();
            }
            scenario.disks.insert(node_id(index).to_string(), disk);
        }
        scenario.inputs = faults(self.servers.iter().map(|server| server.presence));
        scenario.checked()
    }

    pub(crate) fn logs(&self) -> Vec<Vec<u32>> {
        self.servers.iter().map(|server| server.log.clone()).collect()
    }

    pub(crate) fn listed(&self, servers: &[usize]) -> String {
        list(servers.iter().map(|server| self.name(*server)))
    }
}
