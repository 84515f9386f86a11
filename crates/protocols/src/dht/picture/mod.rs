//! The picture: the circle, what each node takes for its part of it and for its neighbours, and the
//! route of the last lookup.

mod groups;
mod neighbours;
mod search;

use super::Dht;
use super::node_state::{Node, Stage, key_of};
use super::protocol_info::note;
use crate::shared::ring_position::BITS;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bars, Card, Cell, Figure, FigurePlace, Illustrated, Illustration, KeyRing, Phrase, RingArc,
    RingKey, RingPart, Tint,
};
use faultline_kernel::{NodeId, Span, Value};
use search::Search;

/// For how long the route and the result of a lookup stay. The ring may have changed after that.
const ROUTE_STAYS: Span = Span(300_000);
/// Among more nodes than these, the picture is about routes, and else about neighbours.
const DETAILED_MAX: usize = 8;
/// The colour of a member, and of one that takes the item of the last lookup for its own.
const MEMBER: Tint = Tint::Hue(1);
const OWNER: Tint = Tint::Hue(2);

type Moment<'a> = Illustrated<'a, Dht>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (mut picture, mut ring) = (Illustration::default(), KeyRing::new(1 << BITS));
    let nodes: Vec<Option<&Node>> = moment.nodes().map(|(_, node, _)| node).collect();
    let cycles = neighbours::cycles(&nodes);
    let mut rings: Vec<NodeId> = cycles.iter().flatten().copied().collect();
    rings.sort_unstable();
    rings.dedup();
    let searches = search::searches(moment);
    if moment.focus == "groups" {
        return groups::illustrate(moment, (&cycles, &rings), &searches);
    }
    let item = searches.first();
    let is_recent = |it: &&Search| it.found.is_none_or(|it| moment.now.since(it.1) <= ROUTE_STAYS);
    let recent = item.filter(is_recent);
    let newcomer = moment.past.notes(&[note::JOINED]).pop().map(|(_, node, _)| node);
    let asked = recent.filter(|it| it.found.is_some()).map(|it| search::asked(moment, it));
    let asked = asked.unwrap_or_default();
    for (member, node, _) in moment.nodes() {
        let (mut card, id) = (Card::default(), member.id);
        let arc = arc(moment, &nodes, id);
        let is_owner = arc.zip(item).is_some_and(|(before, it)| {
            key_of(it.text).is_in(moment.config.position(before), moment.config.position(id))
        });
        let tint = match cycles[id.index()].filter(|_| rings.len() > 1) {
            _ if !node.is_some_and(Node::is_member) => Tint::Quiet,
            Some(first) => Tint::Hue(1 + rings.partition_point(|it| *it < first) as u64),
            None if is_owner => OWNER,
            None => MEMBER,
        };
        card.status = node.and_then(|node| status(moment, id, node, recent));
        card.status = card.status.or((newcomer == Some(id)).then(|| Phrase::new("newcomer")));
        if node.is_none() {
            let silent = asked.iter().find(|it| it.1 == id && it.2);
            card.status = silent.map(|it| Phrase::new("is-silent").with("number", it.0));
        }
        (card.tint, card.is_filled) = (Some(tint), tint != Tint::Quiet);
        picture.cards.push(card);
        ring.seats.push((id, position(moment, id)));
        let stretch = |before| RingArc::new(position(moment, before), position(moment, id), tint);
        ring.arcs.extend(arc.map(stretch));
    }
    if let Some(search) = item {
        let cell = Cell::new(Phrase::new("key").with("text", search.text), Tint::Plain, true);
        ring.keys.push(RingKey::new(key_of(search.text).0.into(), cell));
    }
    ring.centre = match recent {
        Some(search) => search::headlines(moment, search),
        None => [shape(&nodes, &rings)].into(),
    };
    add_lines(moment, &nodes, (recent, newcomer), &mut ring);
    if let Some(search) = recent.filter(|_| nodes.len() <= DETAILED_MAX) {
        add_split(moment, &nodes, search, &mut ring);
    }
    ring.shows_positions = moment.focus == "positions";
    if !ring.shows_positions {
        ring.landmarks = ring.seats.iter().map(|it| it.1).collect();
    }
    ring.legend = legend(&ring, nodes.contains(&None));
    (picture.figure, picture.figure_place) = (Some(Figure::KeyRing(ring)), FigurePlace::Alone);
    picture.stage_needed = Some(if nodes.len() <= DETAILED_MAX { [720, 420] } else { [800, 460] });
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture.traces = Some(Vec::new());
    picture
}

fn position(moment: &Moment<'_>, node: NodeId) -> u64 {
    moment.config.position(node).0.into()
}

/// The node behind which the arc of a member begins: its predecessor, or while it knows none, the
/// member before it.
fn arc(moment: &Moment<'_>, nodes: &[Option<&Node>], id: NodeId) -> Option<NodeId> {
    let node = nodes[id.index()].filter(|it| it.is_member())?;
    let members =
        moment.config.others(id).filter(|it| nodes[it.index()].is_some_and(Node::is_member));
    node.predecessor.or_else(|| members.last()).or(Some(id))
}

/// The route of a search, or else what is news about the neighbours; and the successors.
fn add_lines(
    moment: &Moment<'_>,
    nodes: &[Option<&Node>],
    (search, newcomer): (Option<&Search>, Option<NodeId>),
    ring: &mut KeyRing,
) {
    let is_small = nodes.len() <= DETAILED_MAX;
    match search {
        Some(search) => search::add_route(moment, search, ring),
        None if is_small => {
            neighbours::add_predecessors(nodes, newcomer, ring);
            neighbours::add_reply(moment, nodes, ring);
        }
        None => {}
    }
    if moment.focus == "lists" && (is_small || search.is_none()) {
        neighbours::add_lists(moment, nodes, ring);
    }
    neighbours::add_successors(nodes, newcomer, ring);
    if moment.config.sabotage.trust_predecessor {
        neighbours::add_history(moment, nodes, ring);
    }
    // The arc of a crashed node belongs to nobody while the next one still believes in it.
    let believed = nodes.iter().flatten().filter_map(|it| it.predecessor);
    for down in believed.filter(|it| is_small && nodes[it.index()].is_none()) {
        let Some(before) = moment.config.others(down).last() else { continue };
        let (first, last) = (position(moment, before), position(moment, down));
        if !ring.keys.is_empty() {
            ring.arcs.push(RingArc::new(first, last, Tint::Warning));
        } else if !moment.config.sabotage.trust_predecessor {
            let cell = Cell::new(Phrase::new("no-owner"), Tint::Warning, false);
            ring.keys.push(RingKey::new(first + 1, cell));
        }
    }
}

/// If the item has passed to a node that has joined: how much of the ring has passed with it, and
/// what its old owner keeps. The way of the search is then beside the point.
fn add_split(moment: &Moment<'_>, nodes: &[Option<&Node>], search: &Search, ring: &mut KeyRing) {
    let Some((Value::Node(old), new)) = search::change_of_owner(moment, search) else { return };
    let is_split = arc(moment, nodes, old) == Some(new);
    let Some(before) = arc(moment, nodes, new).filter(|_| is_split) else { return };
    let size = ring.size;
    let length = |from, to| (position(moment, to) + size - position(moment, from)) % size;
    let kept = Cell::new(Phrase::new("stays").with("node", old), MEMBER, false);
    ring.keys.push(RingKey::new((position(moment, new) + length(new, old) / 2) % size, kept));
    let moved = (length(before, new) * 100 + size / 2) / size;
    let passes = Phrase::new("passes").with("old", old).with("new", new);
    let shares = [(Phrase::new("unmoved"), 100 - moved, MEMBER), (passes, moved, OWNER)];
    let mut bars = Bars::new(Phrase::new("shares"), shares.into());
    (bars.unit, bars.axis_min) = (Some("percent"), 100);
    ring.bars = Some(bars);
    ring.chords.iter_mut().filter(|it| it.tint == Tint::Plain).for_each(|it| it.tint = Tint::Quiet);
}

/// Only what the ring has is explained. A dashed arrow is explained as what the first one is.
fn legend(ring: &KeyRing, has_crashes: bool) -> Vec<(RingPart, Phrase)> {
    let meanings = [(Tint::Warning, "no-hop"), (Tint::Good, "a-spare")];
    let weak = ring
        .chords
        .iter()
        .find(|it| it.is_weak)
        .map(|weak| meanings.iter().find(|it| it.0 == weak.tint).map_or("a-finger", |it| it.1));
    let has_hop =
        ring.chords.iter().find(|it| !it.is_weak).is_some_and(|it| it.tint == Tint::Plain);
    let legend = [
        (RingPart::Rim, Some("knows-successor")),
        (RingPart::Chord, has_hop.then_some("hop")),
        (RingPart::WeakChord, weak),
        (RingPart::Down, has_crashes.then_some("is-down")),
    ];
    legend.into_iter().filter_map(|(part, id)| Some((part, Phrase::new(id?)))).collect()
}

/// Whether the nodes form one ring.
fn shape(nodes: &[Option<&Node>], rings: &[NodeId]) -> Phrase {
    let members = || nodes.iter().flatten().filter(|it| it.is_member());
    let missed = members().filter_map(|it| it.predecessor).find(|it| nodes[it.index()].is_none());
    match members().count().saturating_sub(neighbours::cycle_length(nodes, rings)) {
        0 if missed.is_some() && rings.len() == 1 => Phrase::new("unnoticed").with("node", missed),
        0 => Phrase::new("rings").with("count", rings.len() as u64),
        skipped => Phrase::new("skips").with("count", skipped as u64),
    }
}

/// What sets a node apart from the other members.
fn status(moment: &Moment<'_>, id: NodeId, node: &Node, search: Option<&Search>) -> Option<Phrase> {
    match (node.stage, search) {
        (Stage::Outside, _) => Some(Phrase::new("outside")),
        (Stage::Joining(_), _) => Some(Phrase::new("joins")),
        (Stage::Member, Some(search)) if search.origin == id => Some(match search.found {
            Some((owner, _)) => Phrase::new("was-told").with("owner", owner),
            None => Phrase::new("searches"),
        }),
        (Stage::Member, Some(search))
            if search.found.is_some() || moment.members.len() > DETAILED_MAX =>
        {
            (search::true_owner(moment, search) == Some(id)).then(|| Phrase::new("owner"))
        }
        (Stage::Member, _) => None,
    }
}
