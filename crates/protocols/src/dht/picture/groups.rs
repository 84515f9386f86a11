//! The nodes in two groups side by side, so that rings which have come apart are seen apart.

use super::search::Search;
use super::{MEMBER, Moment};
use crate::dht::node_state::{Node, key_of};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{Card, Illustration, Phrase, Region, Structure, Tint, Trace};

/// Every second pair of nodes stands at the right. Each group runs clockwise: as a diamond, or if
/// it is larger, through two columns.
fn places(count: usize) -> Vec<[u8; 2]> {
    const DIAMOND: [[usize; 2]; 4] = [[2, 0], [4, 1], [2, 2], [0, 1]];
    let rows = count.div_ceil(4);
    let place = |node: usize| {
        let (group, rank) = (node / 2 % 2, node / 4 * 2 + node % 2);
        let [column, row] = match rank < rows {
            _ if rows <= 2 => DIAMOND[(rank + 1 + 3 * group) % 4],
            true => [4, rank],
            false => [0, 2 * rows - 1 - rank],
        };
        [column + group * 7, row].map(|it| u8::try_from(it).unwrap_or(u8::MAX))
    };
    (0..count).map(place).collect()
}

/// `cycles` names the ring of each node, and `rings` has each name once.
pub(super) fn illustrate(
    moment: &Moment<'_>,
    (cycles, rings): (&[Option<NodeId>], &[NodeId]),
    searches: &[Search],
) -> Illustration {
    let (mut picture, mut traces) = (Illustration::default(), Vec::new());
    let tint = |first: NodeId| Tint::Hue(1 + rings.partition_point(|it| *it < first) as u64);
    for (member, node, _) in moment.nodes() {
        let (id, mut card) = (member.id, Card::default());
        let own = cycles[id.index()].map_or(MEMBER, tint);
        let next = node.and_then(|it| it.successors.first());
        traces.extend(next.map(|next| Trace::arrow(id, *next, own)));
        let owned = searches.iter().find(|search| {
            let before =
                node.and_then(|it: &Node| it.predecessor).map(|it| moment.config.position(it));
            before.is_some_and(|it| key_of(search.text).is_in(it, moment.config.position(id)))
        });
        let owns = owned.map(|search| Phrase::new("owns").with("text", search.text));
        let ring =
            cycles[id.index()].map(|first| rings.partition_point(|it| *it < first) as u64 + 1);
        card.tint = owns.as_ref().map(|_| Tint::Warning).or(ring.map(Tint::Hue));
        card.status = owns.or(ring.map(|number| Phrase::new("in-ring").with("number", number)));
        card.is_filled = true;
        picture.cards.push(card);
    }
    for (number, first) in (1_u32..).zip(rings).filter(|_| rings.len() == 2) {
        let own = (0..).map(NodeId).zip(cycles).filter(|it| *it.1 == Some(*first)).map(|it| it.0);
        let name = Phrase::new("ring").with("number", number);
        picture.regions.push(Region::new(name, own.collect(), tint(*first)).tight());
    }
    picture.tally = Some((Phrase::new("rings").with("count", rings.len() as u64), Tint::Plain));
    (picture.structure, picture.traces) = (Structure::Places(places(cycles.len())), Some(traces));
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture.stage_needed = Some([640, 380]);
    picture.discs = true;
    picture
}
