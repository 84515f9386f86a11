//! The pictures that earlier releases had, and the views that show the same today.

use faultline_kernel::NodeId;

const TABLE: &str = include_str!("former_focuses.txt");

/// The view that stands for a former focus of a protocol, and the nodes that it was about.
pub(crate) fn view_of(protocol: &str, focus: &str) -> Option<(&'static str, Vec<NodeId>)> {
    // The usual view is the most common, and was never renamed.
    if focus.is_empty() {
        return None;
    }
    TABLE.lines().find_map(|line| {
        let mut words = line.split(' ');
        (words.next()? == protocol && words.next()? == focus).then_some(())?;
        let view = words.next().filter(|view| *view != "-").unwrap_or_default();
        Some((view, words.filter_map(NodeId::parse).collect()))
    })
}
