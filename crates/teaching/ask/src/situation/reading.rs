//! How a situation was understood. Every answer begins with this.

use super::{Situation, State};
use crate::paste::writing::{Style, ballot_lines, log_lines};
use crate::state::{Presence, node_id};
use crate::texts::{list, text};
use faultline_kernel::NodeId;

/// What the solvers take a situation to be.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reading {
    /// The protocol, the size of the cluster and its quorums, who is down or cut off, and what was
    /// assumed or left out when the situation was read.
    pub sentences: Vec<String>,
    /// A line for each node, with its name as it was typed.
    pub lines: Vec<String>,
    /// The number of servers or acceptors.
    pub voters: usize,
    /// How many of them elect a leader or promise a ballot, and how many make a decision.
    pub quorums: [usize; 2],
    /// The nodes that have crashed or are paused.
    pub down: Vec<NodeId>,
    /// The nodes that run, but cannot reach the largest side of a partition.
    pub cut_off: Vec<NodeId>,
}

impl Situation {
    /// How it was understood.
    #[must_use]
    pub fn reading(&self) -> Reading {
        let (nodes, voters) = (self.0.nodes(), self.0.voters());
        let majority = voters / 2 + 1;
        let (cluster, quorums, lines) = match &self.0 {
            State::Raft(logs) => (
                text!("ask-reading-raft", servers = voters, majority = majority),
                [majority; 2],
                log_lines(logs, Style::Typed),
            ),
            State::Paxos(table) => {
                let quorums @ [first, second] = table.quorum_sizes();
                let id = if quorums == [majority; 2] {
                    "ask-reading-paxos"
                } else {
                    "ask-reading-flexible"
                };
                let proposers = table.proposers.len();
                let cluster = text!(
                    id,
                    acceptors = voters,
                    proposers = proposers,
                    first = first,
                    second = second
                );
                (cluster, quorums, ballot_lines(table, Style::Typed))
            }
        };
        let mut sentences = vec![cluster];
        let [down, cut_off] =
            [(Presence::Down, "down"), (Presence::CutOff, "cut-off")].map(|(presence, id)| {
                let meant = || (0..nodes.len()).filter(|node| nodes[*node].1 == presence);
                let (names, count) = (list(meant().map(|node| &nodes[node].0)), meant().count());
                if count > 0 {
                    sentences.push(text!(
                        &format!("ask-reading-{id}"),
                        nodes = names,
                        count = count
                    ));
                }
                Vec::from_iter(meant().map(node_id))
            });
        if down.is_empty() && cut_off.is_empty() {
            sentences.push(text!("ask-reading-all-up"));
        }
        if matches!(&self.0, State::Raft(logs) if !logs.is_complete()) {
            sentences.push(text!("ask-reading-last-entries"));
        }
        sentences.extend(self.1.notes.iter().cloned());
        Reading { sentences, lines, voters, quorums, down, cut_off }
    }
}

impl State {
    /// The number of servers or acceptors.
    pub(crate) fn voters(&self) -> usize {
        match self {
            Self::Raft(logs) => logs.servers.len(),
            Self::Paxos(table) => table.acceptors.len(),
        }
    }

    /// The name and the presence of each node, in the order of their ids.
    fn nodes(&self) -> Vec<(String, Presence)> {
        match self {
            Self::Raft(logs) => {
                let servers = logs.servers.iter().enumerate();
                servers.map(|(index, server)| (logs.name(index), server.presence)).collect()
            }
            Self::Paxos(table) => table.nodes(),
        }
    }
}
