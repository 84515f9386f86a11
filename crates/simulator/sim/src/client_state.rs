//! Clients: parties of a run that are no members of its protocol.
//!
//! A client has a name, `c1`, `c2`, …, remembers which node served it last, waits no longer than
//! its time-out, and may be on one side of a partition. What it asks is in `requests.rs`.

use crate::workload::Workload;
use faultline_kernel::{NodeId, Time};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::rc::Rc;

/// How many clients a run may have.
pub const CLIENTS_MAX: u16 = 1_024;

/// A client, by its number from 0. Scenarios and sentences call it `c1`, `c2`, …, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct ClientId(u16);

/// A party of a run that has a name: a member of the protocol, or a client of it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Party {
    /// A member: `n3`.
    Node(NodeId),
    /// A client: `c1`.
    Client(ClientId),
}

impl ClientId {
    /// The client of this number, from 0; none from [`CLIENTS_MAX`] on.
    #[must_use]
    pub fn new(number: u16) -> Option<Self> {
        (number < CLIENTS_MAX).then_some(Self(number))
    }

    /// Its place in a list of all clients.
    #[must_use]
    pub fn index(self) -> usize {
        usize::from(self.0)
    }

    /// Reads `c1`; nothing else is the name of a client.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        let digits = name.strip_prefix('c')?;
        let canonical = !digits.starts_with(['0', '+']);
        let number: u16 = digits.parse().ok()?;
        Self::new(number.checked_sub(1)?).filter(|_| canonical)
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0 + 1)
    }
}

impl fmt::Display for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(node) => node.fmt(f),
            Self::Client(client) => client.fmt(f),
        }
    }
}

impl Serialize for ClientId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for ClientId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        Self::parse(&name).ok_or_else(|| {
            let what = format!("there is no client “{name}”; clients are c1 to c{CLIENTS_MAX}");
            serde::de::Error::custom(what)
        })
    }
}

impl Serialize for Party {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Party {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let name = String::deserialize(deserializer)?;
        let node = || NodeId::parse(&name).map(Self::Node);
        ClientId::parse(&name).map(Self::Client).or_else(node).ok_or_else(|| {
            let what = format!(
                "“{name}” is neither a node (n1, n2, …) nor a client (c1 to c{CLIENTS_MAX})"
            );
            serde::de::Error::custom(what)
        })
    }
}

/// The nodes in each group of a partition.
pub(crate) fn node_groups(groups: &[Vec<Party>]) -> Vec<Vec<NodeId>> {
    let node = |party: &Party| match party {
        Party::Node(node) => Some(*node),
        Party::Client(_) => None,
    };
    groups.iter().map(|group| group.iter().filter_map(node).collect()).collect()
}

/// Groups of nodes, as a partition has them.
pub(crate) fn party_groups(groups: &[Vec<NodeId>]) -> Vec<Vec<Party>> {
    groups.iter().map(|group| group.iter().copied().map(Party::Node).collect()).collect()
}

/// Whether there is a client in one of these groups.
pub(crate) fn names_clients(groups: &[Vec<Party>]) -> bool {
    groups.iter().flatten().any(|party| matches!(party, Party::Client(_)))
}

/// What clients remember, and which nodes they can reach.
#[derive(Clone, Debug, Default)]
pub(crate) struct Clients {
    /// How many requests of the load were made.
    pub(crate) load_requests: u32,
    /// The load, once an input has changed it.
    pub(crate) changed_load: Option<Workload>,
    /// The node with which each client of the load stays, if it has found one.
    targets: Vec<Option<NodeId>>,
    /// The partition, if it names clients.
    sides: Option<Rc<PartySides>>,
    /// The time of the queue entry for the next request that may run out of time.
    pub(crate) next_timeout: Option<Time>,
}

/// The groups of a partition that names clients. A node that is in no group has no side.
#[derive(Debug, Default)]
struct PartySides {
    /// By the numbers of nodes.
    nodes: Vec<Option<u8>>,
    /// In the order of their numbers.
    clients: Vec<(ClientId, u8)>,
}

impl PartySides {
    fn new(groups: &[Vec<Party>], members: usize) -> Self {
        let mut sides = Self { nodes: vec![None; members], clients: Vec::new() };
        for (side, group) in (0..=u8::MAX).zip(groups) {
            for party in group {
                match party {
                    Party::Node(node) => sides.nodes[node.index()] = Some(side),
                    // There are few: sorting them would take more code than all of this file.
                    Party::Client(client) => {
                        let entry = (*client, side);
                        let place = sides.clients.partition_point(|other| *other < entry);
                        sides.clients.insert(place, entry);
                    }
                }
            }
        }
        sides
    }

    /// Whether a client is cut off from a node.
    fn separates(&self) -> bool {
        let is_apart = |side: u8| self.nodes.iter().any(|node| *node != Some(side));
        self.clients.iter().any(|(_, side)| is_apart(*side))
    }
}

impl Clients {
    /// The node that this client asks next, unless any will do.
    pub(crate) fn target(&self, client: ClientId) -> Option<NodeId> {
        *self.targets.get(client.index())?
    }

    pub(crate) fn forget_targets(&mut self) {
        self.targets.clear();
    }

    pub(crate) fn set_target(&mut self, client: ClientId, target: Option<NodeId>) {
        let clients = self.targets.len().max(client.index() + 1);
        self.targets.resize(clients, None);
        self.targets[client.index()] = target;
    }

    /// Whether requests and answers pass between a client and a node. A client that the partition
    /// does not name reaches all of them.
    pub(crate) fn can_reach(&self, client: ClientId, node: NodeId) -> bool {
        let Some(sides) = &self.sides else { return true };
        match sides.clients.binary_search_by_key(&client, |(client, _)| *client) {
            Ok(place) => sides.nodes[node.index()] == Some(sides.clients[place].1),
            Err(_) => true,
        }
    }

    /// Whether a partition with these groups cuts a client off from a node.
    pub(crate) fn are_separated_by(groups: &[Vec<Party>], members: usize) -> bool {
        PartySides::new(groups, members).separates()
    }

    /// Puts clients on the sides of a partition, which replaces the one before.
    pub(crate) fn partition(&mut self, groups: &[Vec<Party>], members: usize) {
        let sides = PartySides::new(groups, members);
        self.sides = sides.separates().then(|| Rc::new(sides));
    }

    pub(crate) fn is_partitioned(&self) -> bool {
        self.sides.is_some()
    }

    pub(crate) fn heal(&mut self) {
        self.sides = None;
    }

    pub(crate) fn heap_bytes(&self) -> usize {
        self.targets.capacity() * size_of::<Option<NodeId>>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client(number: u16) -> ClientId {
        ClientId::new(number).expect("a small number")
    }

    #[test]
    fn a_client_is_named_c1_to_c1024() {
        assert_eq!(ClientId::parse("c1"), ClientId::new(0));
        assert_eq!(ClientId::parse("c1024").map(|client| client.to_string()), Some("c1024".into()));
        for name in ["", "c", "c0", "c01", "c+1", "c1025", "c65536", "n1", "C1", "c1 "] {
            assert_eq!(ClientId::parse(name), None, "{name}");
        }
    }

    #[test]
    fn a_client_reaches_the_nodes_of_its_group_and_an_unnamed_one_all() {
        let [one, two, three] = [0, 1, 2].map(NodeId);
        let (named, unnamed) = (client(0), client(1));
        let groups = [vec![Party::Node(one), Party::Client(named)], vec![Party::Node(two)]];
        let mut clients = Clients::default();
        clients.partition(&groups, 3);
        assert_eq!(
            [one, two, three].map(|node| clients.can_reach(named, node)),
            [true, false, false]
        );
        assert_eq!([one, two, three].map(|node| clients.can_reach(unnamed, node)), [true; 3]);
        clients.heal();
        assert!(clients.can_reach(named, two));
    }

    #[test]
    fn a_client_beside_all_nodes_is_not_separated() {
        let all = || [0, 1].map(|node| Party::Node(NodeId(node))).to_vec();
        let with_client = [all(), vec![Party::Client(client(0))]];
        assert!(Clients::are_separated_by(&with_client, 2));
        assert!(!Clients::are_separated_by(&[with_client.concat()], 2));
        assert!(!Clients::are_separated_by(&[all()], 2));
    }
}
