//! The nodes on two circles side by side.

use super::neighbours::Rings;
use super::search::Search;
use super::{Moment, circle};
use crate::shared::presentation::service_cards::counted;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Illustration, KeyRing, Phrase, Tint, Trail};

/// One circle has the nodes that a partition has cut off, or without one those that have left the
/// first ring. In a story no node may move, so there it has those that the story names. A successor
/// on the other circle is an arrow across.
pub(super) fn circles(
    moment: &Moment<'_>,
    search: Option<&Search>,
    picture: &mut Illustration,
) -> KeyRing {
    let (rings, subject) = (Rings::of(moment), &moment.subject);
    let is_apart = |node: &NodeId| match subject.event {
        Some(_) if !subject.cut_off.is_empty() => subject.cut_off.contains(node),
        Some(_) => rings.number_of(*node).is_some_and(|number| number > 1),
        None => subject.required.contains(node),
    };
    let mut across = Vec::new();
    let mut side = |nodes: Vec<NodeId>| {
        let mut ring = circle(moment, &nodes, search, &picture.cards);
        for &node in &nodes {
            let Some(&next) = moment.memory(node).and_then(|it| it.successors.first()) else {
                continue;
            };
            let arrows = if nodes.contains(&next) { &mut ring.rim } else { &mut across };
            arrows.push(Trail::arrow(node, next, Tint::Quiet));
        }
        let number = rings.number_of(*nodes.first()?).filter(|_| rings.count() > 1);
        ring.centre.extend(number.map(|number| Phrase::new("ring").with("number", number as u64)));
        Some(ring)
    };
    let is_with_first = |node: &NodeId| is_apart(node) == is_apart(&NodeId(0));
    let (left, right) = moment.node_ids().into_iter().partition(is_with_first);
    let mut sides = [side(left), side(right)].into_iter().flatten();
    let mut first = sides.next().unwrap_or_default();
    first.beside.extend(sides);
    picture.tally = Some((counted("rings", rings.count()), Tint::Plain));
    picture.trails = Some(across);
    first
}
