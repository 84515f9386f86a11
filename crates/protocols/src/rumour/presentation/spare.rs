//! Sites that are not shown: spares that have yet to join, and sites that have left.

use crate::rumour::Rumour;
use crate::rumour::protocol_info::note;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Illustrated;

/// How many sites take part. They are the first ones.
pub(crate) fn site_count(moment: &Illustrated<'_, Rumour>) -> u32 {
    let listed = moment.notes(&[note::RESIZES]).pop().and_then(|noted| noted.number("sites"));
    listed.and_then(|sites| u32::try_from(sites).ok()).unwrap_or(moment.config.nodes)
}

pub(crate) fn is_absent(moment: &Illustrated<'_, Rumour>, node: NodeId) -> bool {
    node.0 >= site_count(moment)
}

pub(crate) fn absent_nodes(moment: &Illustrated<'_, Rumour>) -> Vec<NodeId> {
    (site_count(moment)..moment.config.nodes + moment.config.spares).map(NodeId).collect()
}
