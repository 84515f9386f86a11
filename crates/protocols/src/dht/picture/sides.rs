//! The nodes on two circles side by side, so that rings which have come apart are seen apart.

use super::search::Search;
use super::{MEMBER, Moment, OWNER, position};
use crate::dht::node_state::key_of;
use crate::shared::ring_position::BITS;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Cell, Figure, FigurePlace, Illustration, KeyRing, Phrase, RingArc, RingKey, Tint, Trace,
};

/// Every second pair of nodes stands on the second circle.
fn group(node: NodeId) -> usize {
    node.index() / 2 % 2
}

/// `cycles` names the ring of each node, and `rings` has each name once. A successor on the other
/// circle is an arrow between the two.
pub(super) fn illustrate(
    moment: &Moment<'_>,
    (cycles, rings): (&[Option<NodeId>], &[NodeId]),
    searches: &[Search],
) -> Illustration {
    let (mut picture, mut across) = (Illustration::default(), Vec::new());
    let mut circles = [KeyRing::new(1 << BITS), KeyRing::new(1 << BITS)];
    let item = searches.first().map(|it| it.text);
    for (member, node, _) in moment.nodes() {
        let (id, mut card, circle) = (member.id, Card::default(), &mut circles[group(member.id)]);
        let before = node.and_then(|it| it.predecessor);
        let owned = before.zip(item).filter(|(before, text)| {
            key_of(*text).is_in(moment.config.position(*before), moment.config.position(id))
        });
        let tint = if owned.is_some() { OWNER } else { MEMBER };
        (card.status, card.tint) = (owned.map(|_| Phrase::new("owner")), Some(tint));
        card.is_filled = true;
        picture.cards.push(card);
        circle.seats.push((id, position(moment, id)));
        circle.arcs.extend(
            before.map(|it| RingArc::new(position(moment, it), position(moment, id), tint)),
        );
        if let Some(&next) = node.and_then(|it| it.successors.first()) {
            let arrows = if group(next) == group(id) { &mut circle.rim } else { &mut across };
            arrows.push(Trace::arrow(id, next, Tint::Quiet));
        }
    }
    for circle in &mut circles {
        circle.landmarks = moment.members.iter().map(|it| position(moment, it.id)).collect();
        let key = |text| Cell::new(Phrase::new("key").with("text", text), Tint::Plain, true);
        circle.keys.extend(item.map(|it| RingKey::new(key_of(it).0.into(), key(it))));
        let ring = circle.seats.first().and_then(|it| cycles[it.0.index()]);
        let number = ring.map(|first| rings.partition_point(|it| *it < first) as u64 + 1);
        let name = number.map(|number| Phrase::new("ring").with("number", number));
        circle.centre.extend(name.filter(|_| rings.len() > 1));
    }
    let [mut first, second] = circles;
    first.beside.extend(Some(second).filter(|it| !it.seats.is_empty()));
    (picture.figure, picture.figure_place) = (Some(Figure::KeyRing(first)), FigurePlace::Alone);
    picture.tally = Some((Phrase::new("rings").with("count", rings.len() as u64), Tint::Plain));
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    (picture.stage_needed, picture.traces) = (Some([720, 420]), Some(across));
    picture
}
