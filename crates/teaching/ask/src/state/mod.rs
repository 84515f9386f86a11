//! What the reader has said about the nodes. It is within the limits, but may contradict itself:
//! whether it does is one of the questions.

mod ballots;
mod logs;
mod presence;

pub(crate) use ballots::{Acceptor, Ballot, Ballots, Proposer};
pub(crate) use logs::{Logs, Server};
pub(crate) use presence::{FAULTS_BEGIN, Presence, cut_off_smaller_sides};

use faultline_kernel::NodeId;
use faultline_scenario::{Error, Scenario};
use serde_json::{Map, Value, json};

/// How many servers, acceptors or proposers a situation may have.
pub(crate) const NODES_MAX: usize = 9;
/// How many entries a log may have.
pub(crate) const ENTRIES_MAX: usize = 24;
/// The highest term.
pub(crate) const TERM_MAX: u32 = 99;
/// The highest ballot, or round of a dotted ballot.
pub(crate) const BALLOT_MAX: u32 = 999;

/// The id of the node with this index.
pub(crate) fn node_id(index: usize) -> NodeId {
    NodeId(index as u32)
}

/// A scenario with these knobs and names. An empty name leaves the node its usual one.
fn named_scenario<'a>(
    protocol: &str,
    config: Value,
    names: impl Iterator<Item = &'a str>,
) -> Result<Scenario, Error> {
    let Scenario { format, version, seed, .. } = Scenario::plain(protocol, 1)?;
    let named = names.enumerate().filter(|(_, name)| !name.is_empty());
    let mut names = Map::new();
    names.extend(named.map(|(index, name)| (node_id(index).to_string(), name.into())));
    Scenario::from_value(&json!({
        "format": format, "protocol": protocol, "version": version, "seed": seed,
        "config": config, "names": names,
    }))
}
