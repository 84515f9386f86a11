//! The pictures: the circle, what each node takes for its part of it and for its neighbours, and
//! the route of the last lookup.

mod graph;
mod figures;
mod neighbours;
mod search;
mod sides;
mod traffic;

use crate::dht::Dht;
use crate::dht::node_state::{Node, key_of};
use crate::dht::protocol_info::note;
use crate::shared::ring_position::BITS;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Density, Figure, FigurePlace, Illustrated, Illustration, KeyRing, Phrase, RingArc,
    RingKey, RingPart, Tint,
};
use faultline_kernel::{Choice, NodeId, Span};
use neighbours::Rings;
use search::Search;

type Moment<'a> = Illustrated<'a, Dht>;

/// For how long a route or a reply stays in the picture. The ring may have changed after that.
const NEWS_LASTS: Span = Span::millis(300);
/// Among more nodes than these, the arrows between neighbours have no space for words.
const DETAILED_MAX: usize = 8;
/// The colour of a member, and of one that takes the item of the last lookup for its own.
const MEMBER: Tint = Tint::Hue(1);
const OWNER: Tint = Tint::Hue(2);

#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// The successor of each node, and who owns the key of the last lookup.
    Graph,
    /// The nodes at equal distances, with the last lookup or with what they know of each other.
    Ring,
    /// Two circles side by side, so that rings which have come apart are seen apart.
    Sides,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let search = Search::latest(moment);
    let search = search.as_ref();
    let mut picture = graph::nodes(moment, search);
    picture.trails = Some(Vec::new());
    let ring = match moment.view() {
        View::Graph => return traffic::with_traffic(graph::picture(moment, search, picture)),
        View::Ring => ring(moment, search, &mut picture.cards),
        View::Sides => sides::circles(moment, search, &mut picture),
    };
    picture.figure = Some(Figure::KeyRing(ring));
    picture.figure_place = FigurePlace::Alone;
    picture.density = Some(Density::Medium);
    picture.has_quiet_clients = true;
    picture
}

fn is_small(moment: &Moment<'_>) -> bool {
    moment.members.len() <= DETAILED_MAX
}

fn is_down(moment: &Moment<'_>, node: NodeId) -> bool {
    moment.memory(node).is_none()
}

fn is_member(moment: &Moment<'_>, node: NodeId) -> bool {
    moment.memory(node).is_some_and(Node::is_member)
}

fn position(moment: &Moment<'_>, node: NodeId) -> u64 {
    moment.config.position(node).0.into()
}

/// The node that has joined last.
fn newcomer(moment: &Moment<'_>) -> Option<NodeId> {
    moment.notes(&[note::JOINED]).pop().map(|joined| joined.node)
}

/// The node behind which the arc of a member begins: its predecessor, or while it knows none, the
/// member before it.
fn arc_start(moment: &Moment<'_>, id: NodeId) -> Option<NodeId> {
    let node = moment.memory(id).filter(|node| node.is_member())?;
    let before = || moment.config.others(id).filter(|other| is_member(moment, *other)).last();
    node.predecessor.or_else(before).or(Some(id))
}

/// A circle with these nodes, their arcs in the colours of their cards, and the item of a search.
fn circle(
    moment: &Moment<'_>,
    nodes: &[NodeId],
    search: Option<&Search>,
    cards: &[Card],
) -> KeyRing {
    let mut ring = KeyRing::new(1 << BITS);
    ring.landmarks = moment.members.iter().map(|member| position(moment, member.id)).collect();
    for &node in nodes {
        let (end, tint) = (position(moment, node), cards[node.index()].tint.unwrap_or(MEMBER));
        ring.seats.push((node, end));
        let start = arc_start(moment, node).map(|start| position(moment, start));
        ring.arcs.extend(start.map(|start| RingArc::new(start, end, tint)));
    }
    if let Some(search) = search {
        let cell = Cell::new(Phrase::new("item").with("text", search.text), Tint::Plain, true);
        ring.keys.push(RingKey::new(key_of(search.text).0.into(), cell));
    }
    ring
}

/// All nodes, with the route of a recent search or else with what is news about their neighbours.
fn ring(moment: &Moment<'_>, search: Option<&Search>, cards: &mut [Card]) -> KeyRing {
    let mut ring = circle(moment, &moment.node_ids(), search, cards);
    ring.legend.push((RingPart::Rim, Phrase::new("legend-successor")));
    let recent = search.filter(|search| search.is_recent(moment));
    if let Some(search) = recent {
        search.add_route(moment, &mut ring, cards);
        figures::add(moment, search, &mut ring);
    } else {
        ring.centre.push(Rings::of(moment).headline(moment));
        neighbours::add_news(moment, &mut ring);
    }
    if is_small(moment) || recent.is_none() {
        neighbours::add_lists(moment, &mut ring);
    }
    neighbours::add_successors(moment, &mut ring);
    if moment.members.iter().any(|member| is_down(moment, member.id)) {
        ring.legend.push((RingPart::Down, Phrase::new("legend-down")));
    }
    // Each arrow has added its meaning.
    ring.legend.dedup();
    ring
}
