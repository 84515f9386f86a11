//! The data centres of a network: groups of nodes with a latency of their own between them.

use crate::scenario::scoped_network::ScopedNetwork;
use faultline_kernel::{NodeId, Span};

/// With more data centres than these, none is drawn.
const SITES_MAX: usize = 6;

/// A data centre: its nodes, and the least time that a message from the first centre takes to it.
pub(crate) type Site = (Vec<NodeId>, Option<Span>);

/// The nodes that are in the same group in every setting of a latency between groups. A node that
/// is in no such group belongs to none.
pub(crate) fn sites(overrides: &[ScopedNetwork], members: usize) -> Vec<Site> {
    let settings = overrides.iter().filter_map(|it| Some((it.groups.as_ref()?, it.latency_us?[0])));
    // For each node: its group and the latency, in each setting.
    let mut keys = vec![vec![None; settings.clone().count()]; members];
    for (setting, (groups, latency)) in settings.enumerate() {
        for (group, nodes) in groups.iter().enumerate() {
            for node in nodes.iter().filter(|node| node.index() < members) {
                keys[node.index()][setting] = Some((group, Span(latency)));
            }
        }
    }
    let mut sites: Vec<Site> = Vec::new();
    for (node, key) in (0..).map(NodeId).zip(&keys).filter(|it| it.1.iter().any(Option::is_some)) {
        if let Some(site) = sites.iter_mut().find(|site| keys[site.0[0].index()] == *key) {
            site.0.push(node);
        } else if sites.len() == SITES_MAX {
            return Vec::new();
        } else {
            let first = sites.first().map_or(key, |site| &keys[site.0[0].index()]);
            let mut both = first.iter().zip(key).filter_map(|(one, other)| one.zip(*other));
            sites.push((vec![node], both.rfind(|(one, other)| one != other).map(|it| it.0.1)));
        }
    }
    sites
}

#[cfg(test)]
mod tests {
    use super::*;

    fn between(groups: &[&[u32]], latency: u64) -> ScopedNetwork {
        let groups = groups.iter().map(|group| group.iter().copied().map(NodeId).collect());
        let (groups, latency_us) = (Some(groups.collect()), Some([latency; 2]));
        ScopedNetwork { groups, latency_us, ..ScopedNetwork::default() }
    }

    #[test]
    fn a_node_in_no_group_is_in_no_data_centre() {
        let overrides = [between(&[&[1], &[2]], 5), between(&[&[1, 2], &[3, 4]], 80)];
        let site = |nodes: &[u32], away: Option<u64>| {
            (nodes.iter().copied().map(NodeId).collect(), away.map(Span))
        };
        let expected: [Site; 3] = [site(&[1], None), site(&[2], Some(5)), site(&[3, 4], Some(80))];
        assert_eq!(sites(&overrides, 6), expected);
    }

    #[test]
    fn too_many_are_none() {
        let groups: [&[u32]; 7] = [&[0], &[1], &[2], &[3], &[4], &[5], &[6]];
        assert_eq!(sites(&[between(&groups[..6], 5)], 7).len(), 6);
        assert_eq!(sites(&[between(&groups, 5)], 7), []);
    }
}
