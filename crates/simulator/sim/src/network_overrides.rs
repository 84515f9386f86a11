//! Settings for a part of the network, which override those for all of it.
//!
//! Of several settings of one kind that apply to a message, the most specific wins: one for its
//! link before one for its sender or receiver, that before one for groups, and that before the one
//! for the whole network. Between two nodes, or between two pairs of groups, the later one wins.

use faultline_kernel::{NodeId, SpanRange};

/// The messages that a setting is for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MessageScope {
    /// Those between nodes of different groups, such as data centres.
    Groups(Vec<Vec<NodeId>>),
    /// Those that this node sends or receives.
    Node(NodeId),
    /// Those on one link.
    Link {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// Whether those in the other direction are meant as well.
        both: bool,
    },
}

/// A setting for a part of the network, or for one disk. `None` removes it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Override {
    /// How long messages take.
    Latency(MessageScope, Option<SpanRange>),
    /// How many of a million messages are lost.
    Loss(MessageScope, Option<u32>),
    /// How many of a million messages arrive twice.
    Duplication(MessageScope, Option<u32>),
    /// How long this node's writes to disk take.
    Disk(NodeId, Option<SpanRange>),
}

impl Override {
    /// The one node that it is about, if it is about one.
    #[must_use]
    pub fn node(&self) -> Option<NodeId> {
        match self {
            Self::Latency(MessageScope::Node(node), _)
            | Self::Loss(MessageScope::Node(node), _)
            | Self::Duplication(MessageScope::Node(node), _)
            | Self::Disk(node, _) => Some(*node),
            _ => None,
        }
    }

    /// What removes this setting. Two settings replace each other if the same removes both.
    #[must_use]
    pub fn removal(&self) -> Self {
        match self {
            Self::Latency(scope, _) => Self::Latency(scope.clone(), None),
            Self::Loss(scope, _) => Self::Loss(scope.clone(), None),
            Self::Duplication(scope, _) => Self::Duplication(scope.clone(), None),
            Self::Disk(node, _) => Self::Disk(*node, None),
        }
    }

    /// Every node that it names.
    #[must_use]
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Latency(scope, _) | Self::Loss(scope, _) | Self::Duplication(scope, _) => {
                scope.nodes()
            }
            Self::Disk(node, _) => vec![*node],
        }
    }
}

impl MessageScope {
    /// The scope that the keys of a scenario describe; `None` if they describe the whole network.
    ///
    /// # Errors
    /// If they contradict each other.
    pub fn from_keys(
        node: Option<NodeId>,
        groups: Option<&Vec<Vec<NodeId>>>,
        (from, to, both): (Option<NodeId>, Option<NodeId>, Option<bool>),
    ) -> Result<Option<Self>, &'static str> {
        Ok(Some(match (node, groups, from, to) {
            (None, None, None, None) => return Ok(None),
            (Some(node), None, None, None) => Self::Node(node),
            (None, Some(groups), None, None) => Self::Groups(groups.clone()),
            (None, None, Some(from), Some(to)) => {
                Self::Link { from, to, both: both.unwrap_or(false) }
            }
            (None, None, ..) => return Err("from and to go together"),
            _ => return Err("it names more than one of: node, groups, from and to"),
        }))
    }

    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Groups(groups) => groups.concat(),
            Self::Node(node) => vec![*node],
            Self::Link { from, to, .. } => vec![*from, *to],
        }
    }
}

/// How many settings of one kind may be for groups. Each of them is looked at for every message,
/// and in a swarm of a million nodes may take a megabyte.
pub const GROUP_OVERRIDES_MAX: usize = 100;

/// All settings for parts of the network.
#[derive(Clone, Debug, Default)]
pub(crate) struct Overrides {
    pub(crate) latency: ScopedValues<SpanRange>,
    pub(crate) loss_ppm: ScopedValues<u32>,
    pub(crate) duplicate_ppm: ScopedValues<u32>,
    /// In the order of nodes.
    disks: Vec<(NodeId, SpanRange)>,
}

/// The values of one setting in different scopes.
#[derive(Clone, Debug)]
pub(crate) struct ScopedValues<T> {
    /// In the order of links.
    links: Vec<((NodeId, NodeId), T)>,
    /// In the order of nodes. The number tells which of two was set later.
    nodes: Vec<(NodeId, (u64, T))>,
    /// The latest last.
    groups: Vec<(Regions, T)>,
    /// How often a value for a node was set.
    nodes_set: u64,
}

/// Groups of nodes, and for each node the number of its group from 1, or 0 if it is in none. The
/// list ends with the last node that is in a group.
#[derive(Clone, Debug)]
struct Regions {
    groups: Vec<Vec<NodeId>>,
    group_of: Vec<u8>,
}

impl<T> Default for ScopedValues<T> {
    fn default() -> Self {
        Self { links: Vec::new(), nodes: Vec::new(), groups: Vec::new(), nodes_set: 0 }
    }
}

impl Overrides {
    /// Sets or removes a value.
    pub(crate) fn apply(&mut self, setting: &Override) {
        match setting {
            Override::Latency(scope, value) => self.latency.set(scope, *value),
            Override::Loss(scope, value) => self.loss_ppm.set(scope, *value),
            Override::Duplication(scope, value) => self.duplicate_ppm.set(scope, *value),
            Override::Disk(node, value) => set(&mut self.disks, *node, *value),
        }
    }

    /// Whether a new value can be added, or a value to remove.
    pub(crate) fn accept(&self, setting: &Override) -> bool {
        match setting {
            Override::Latency(scope, value) => self.latency.accept(scope, value.is_some()),
            Override::Loss(scope, value) => self.loss_ppm.accept(scope, value.is_some()),
            Override::Duplication(scope, value) => {
                self.duplicate_ppm.accept(scope, value.is_some())
            }
            Override::Disk(node, value) => value.is_some() || self.disk(*node).is_some(),
        }
    }

    /// How long writes to this node's disk take, if that was set for it alone.
    pub(crate) fn disk(&self, node: NodeId) -> Option<SpanRange> {
        get(&self.disks, &node)
    }

    /// Every such setting.
    pub(crate) fn disks(&self) -> impl Iterator<Item = SpanRange> + '_ {
        self.disks.iter().map(|(_, range)| *range)
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.disks.is_empty()
            && self.latency.values().next().is_none()
            && self.loss_ppm.values().next().is_none()
            && self.duplicate_ppm.values().next().is_none()
    }
}

impl<T: Copy + PartialEq> ScopedValues<T> {
    /// The value for a message, if there is one beside that for the whole network.
    pub(crate) fn get(&self, from: NodeId, to: NodeId) -> Option<T> {
        let node = |id| get(&self.nodes, &id);
        let of_node = match (node(from), node(to)) {
            (Some(sender), Some(receiver)) if receiver.0 > sender.0 => Some(receiver.1),
            (Some((_, value)), _) | (None, Some((_, value))) => Some(value),
            (None, None) => None,
        };
        let of_groups = || {
            let part = |(groups, _): &&(Regions, T)| groups.part(from, to);
            self.groups.iter().rev().find(part).map(|(_, value)| *value)
        };
        get(&self.links, &(from, to)).or(of_node).or_else(of_groups)
    }

    /// Every value, whatever it is for.
    pub(crate) fn values(&self) -> impl Iterator<Item = T> + '_ {
        let links = self.links.iter().map(|(_, value)| *value);
        let nodes = self.nodes.iter().map(|(_, (_, value))| *value);
        links.chain(nodes).chain(self.groups.iter().map(|(_, value)| *value))
    }

    /// The value that was set for exactly this scope; for a link, in its first direction.
    pub(crate) fn set_for(&self, scope: &MessageScope) -> Option<T> {
        match scope {
            MessageScope::Link { from, to, .. } => get(&self.links, &(*from, *to)),
            MessageScope::Node(node) => get(&self.nodes, node).map(|(_, value)| value),
            MessageScope::Groups(groups) => {
                let found = self.groups.iter().find(|(known, _)| known.groups == *groups);
                found.map(|(_, value)| *value)
            }
        }
    }

    pub(crate) fn set(&mut self, scope: &MessageScope, value: Option<T>) {
        match scope {
            MessageScope::Link { from, to, both } => {
                set(&mut self.links, (*from, *to), value);
                if *both {
                    set(&mut self.links, (*to, *from), value);
                }
            }
            MessageScope::Node(node) => {
                self.nodes_set += 1;
                set(&mut self.nodes, *node, value.map(|value| (self.nodes_set, value)));
            }
            MessageScope::Groups(groups) => {
                self.groups.retain(|(known, _)| known.groups != *groups);
                if self.groups.len() < GROUP_OVERRIDES_MAX {
                    self.groups.extend(value.map(|value| (Regions::new(groups), value)));
                }
            }
        }
    }

    pub(crate) fn accept(&self, scope: &MessageScope, is_new: bool) -> bool {
        let link = |from, to| get(&self.links, &(from, to)).is_some();
        match scope {
            MessageScope::Link { from, to, both } => {
                is_new || link(*from, *to) || (*both && link(*to, *from))
            }
            MessageScope::Node(node) => is_new || get(&self.nodes, node).is_some(),
            MessageScope::Groups(groups) => {
                let is_known = self.groups.iter().any(|(known, _)| known.groups == *groups);
                is_known || (is_new && self.groups.len() < GROUP_OVERRIDES_MAX)
            }
        }
    }
}

impl Regions {
    fn new(groups: &[Vec<NodeId>]) -> Self {
        let len = groups.iter().flatten().map(|node| node.index() + 1).max().unwrap_or(0);
        let mut group_of = vec![0; len];
        for (number, group) in (1..=u8::MAX).zip(groups) {
            group.iter().for_each(|node| group_of[node.index()] = number);
        }
        Self { groups: groups.to_vec(), group_of }
    }

    /// Whether the nodes are in different groups.
    fn part(&self, one: NodeId, other: NodeId) -> bool {
        let group = |node: NodeId| self.group_of.get(node.index()).copied().unwrap_or(0);
        let (one, other) = (group(one), group(other));
        one != other && one != 0 && other != 0
    }
}

/// The value of this key in a list that is in the order of keys.
fn get<K: Ord, T: Copy>(list: &[(K, T)], key: &K) -> Option<T> {
    let place = list.binary_search_by(|(known, _)| known.cmp(key)).ok()?;
    Some(list[place].1)
}

/// Sets the value of this key, or removes it.
fn set<K: Ord, T>(list: &mut Vec<(K, T)>, key: K, value: Option<T>) {
    match (list.binary_search_by(|(known, _)| known.cmp(&key)), value) {
        (Ok(place), Some(value)) => list[place].1 = value,
        (Ok(place), None) => {
            list.remove(place);
        }
        (Err(place), Some(value)) => list.insert(place, (key, value)),
        (Err(_), None) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NODES: [NodeId; 4] = [NodeId(0), NodeId(1), NodeId(2), NodeId(3)];

    fn groups(groups: &[&[NodeId]]) -> MessageScope {
        MessageScope::Groups(groups.iter().map(|group| group.to_vec()).collect())
    }

    #[test]
    fn the_most_specific_setting_wins() {
        let [one, two, three, four] = NODES;
        let mut losses = ScopedValues::default();
        losses.set(&groups(&[&[one, two], &[three]]), Some(1));
        assert_eq!(losses.get(one, three), Some(1));
        assert_eq!(losses.get(three, two), Some(1));
        assert_eq!(losses.get(one, two), None, "they are in one group");
        assert_eq!(losses.get(one, four), None, "n4 is in no group");
        losses.set(&MessageScope::Node(one), Some(2));
        assert_eq!([losses.get(one, three), losses.get(four, one)], [Some(2); 2]);
        losses.set(&MessageScope::Link { from: one, to: three, both: false }, Some(3));
        assert_eq!([losses.get(one, three), losses.get(three, one)], [Some(3), Some(2)]);
        losses.set(&MessageScope::Link { from: one, to: three, both: true }, None);
        losses.set(&MessageScope::Node(one), None);
        assert_eq!(losses.get(one, three), Some(1));
        losses.set(&groups(&[&[one, two], &[three]]), None);
        assert_eq!(losses.values().next(), None);
    }

    #[test]
    fn of_two_settings_for_nodes_or_groups_the_later_one_wins() {
        let [one, two, three, _] = NODES;
        let mut losses = ScopedValues::default();
        losses.set(&MessageScope::Node(one), Some(1));
        losses.set(&MessageScope::Node(two), Some(2));
        assert_eq!([losses.get(one, two), losses.get(two, one)], [Some(2); 2]);
        losses.set(&MessageScope::Node(one), Some(1));
        assert_eq!([losses.get(one, two), losses.get(two, one)], [Some(1); 2]);
        let mut losses = ScopedValues::default();
        losses.set(&groups(&[&[one], &[two, three]]), Some(1));
        losses.set(&groups(&[&[one, two], &[three]]), Some(2));
        assert_eq!([losses.get(one, two), losses.get(one, three)], [Some(1), Some(2)]);
        losses.set(&groups(&[&[one], &[two, three]]), Some(3));
        assert_eq!(losses.get(one, three), Some(3));
    }

    #[test]
    fn settings_for_groups_are_bounded() {
        let mut losses = ScopedValues::default();
        let scope = |number| groups(&[&[NodeId(0)], &[NodeId(number + 1)]]);
        let max = u32::try_from(GROUP_OVERRIDES_MAX).expect("few");
        for number in 0..max {
            assert!(losses.accept(&scope(number), true));
            losses.set(&scope(number), Some(1));
        }
        assert!(!losses.accept(&scope(max), true));
        losses.set(&scope(max), Some(1));
        assert_eq!(losses.groups.len(), GROUP_OVERRIDES_MAX);
        assert!(losses.accept(&scope(0), true), "a value that is there can be changed");
    }
}
