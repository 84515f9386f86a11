//! The picture: the circle, what each node takes for its part of it and for its successor, and the
//! route of the last lookup.

use super::Dht;
use super::lookup::Purpose;
use super::node_state::{Node, Stage, key_of};
use super::protocol_info::note;
use crate::shared::consensus::ballot::Decree;
use crate::shared::ring_position::BITS;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Figure, FigurePlace, Illustrated, Illustration, KeyRing, Phrase, RingArc, RingKey,
    RingPart, Tint, Trace,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// For how long the route and the result of a lookup stay. The ring may have changed after that.
const ROUTE_STAYS: Span = Span(300_000);
/// How many lookups are shown if they began at the same time.
const LOOKUPS_MAX: usize = 2;
/// Among more nodes than these, none says that its predecessor is down.
const DETAILED_MAX: usize = 8;
/// How many lists of successors are shown, and how many nodes of each.
const LISTS_MAX: usize = 4;
/// The colour of a member, and of one that takes the item of the last lookup for its own.
const MEMBER: Tint = Tint::Hue(1);
const OWNER: Tint = Tint::Hue(2);

/// The lookup of a client.
struct Search {
    origin: NodeId,
    text: Decree,
    since: Time,
    hops: u32,
    /// Its result, and when it had that.
    found: Option<(NodeId, Time)>,
}

pub(super) fn illustrate(moment: &Illustrated<'_, Dht>) -> Illustration {
    let (config, mut ring) = (moment.config, KeyRing::new(1 << BITS));
    let nodes: Vec<Option<&Node>> = moment.nodes().map(|(_, node, _)| node).collect();
    let cycles = cycles(&nodes);
    let mut rings: Vec<NodeId> = cycles.iter().flatten().copied().collect();
    rings.sort_unstable();
    rings.dedup();
    let mut searches = searches(moment);
    let item = searches.first().map(|it| key_of(it.text));
    let owns_item = |id: NodeId| {
        let before = nodes[id.index()].and_then(|it| it.predecessor);
        item.zip(before)
            .is_some_and(|(key, it)| key.is_in(config.position(it), config.position(id)))
    };
    // Where there are several rings, each has one colour.
    let tint = |node: NodeId| match cycles[node.index()].filter(|_| rings.len() > 1) {
        Some(first) => Tint::Hue(1 + rings.partition_point(|it| *it < first) as u64),
        None if owns_item(node) => OWNER,
        None => MEMBER,
    };
    if let Some(search) = searches.first() {
        let text = Phrase::new("key").with("text", search.text);
        ring.keys
            .push(RingKey::new(key_of(search.text).0.into(), Cell::new(text, Tint::Plain, true)));
    }
    searches.retain(|it| it.found.is_none_or(|(_, time)| moment.now.since(time) <= ROUTE_STAYS));
    let on_ring = nodes.iter().flatten().filter(|it| it.is_member()).count();
    let skipped = on_ring.saturating_sub(cycle_length(&nodes, &rings));
    ring.centre = centre(&searches, rings.len(), skipped);
    if let [search] = &searches[..]
        && let Some(owner) = true_owner(moment, search).filter(|it| is_wrong(search, *it))
    {
        ring.centre.insert(1, Phrase::new("belongs").with("owner", owner));
    }
    if let [search] = &searches[..]
        && let Some(change) = change_of_owner(moment, search)
    {
        ring.centre.insert(1, change);
    }
    for search in &searches {
        add_route(moment, search, &mut ring.chords);
    }
    let mut picture = Illustration::default();
    let newcomer = moment.past.notes(&[note::JOINED]).pop().map(|(_, node, _)| node);
    for (member, node, _) in moment.nodes() {
        let (id, position) = (member.id, |node| u64::from(config.position(node).0));
        let member = node.filter(|node| node.is_member());
        let mut card = Card::default();
        card.tint = Some(member.map_or(Tint::Quiet, |_| tint(id)));
        card.status = node.and_then(|node| status(id, node, &nodes, &searches));
        let is_new = member.is_some() && newcomer == Some(id);
        card.status = card.status.or_else(|| is_new.then(|| Phrase::new("newcomer")));
        picture.cards.push(card);
        ring.seats.push((id, position(id)));
        let before =
            member.and_then(|it| it.predecessor.or(it.successors.is_empty().then_some(id)));
        ring.arcs
            .extend(before.map(|before| RingArc::new(position(before), position(id), tint(id))));
    }
    add_successors(&nodes, &mut ring, &|node| (rings.len() > 1).then(|| tint(node)));
    ring.shows_positions = moment.focus == "positions";
    if moment.focus == "lists" {
        add_lists(&nodes, !searches.is_empty(), &mut ring);
    }
    ring.legend = legend(&ring);
    picture.figure = Some(Figure::KeyRing(ring));
    picture.figure_place = FigurePlace::Alone;
    picture.stage_needed = Some(if config.nodes <= 8 { [720, 440] } else { [820, 490] });
    (picture.has_much_traffic, picture.has_quiet_clients) = (true, true);
    picture.traces = Some(Vec::new());
    picture
}

/// What the nodes before a gap in the ring have in their lists of successors. If the first one is
/// down, an arrow leads to the first that is not.
fn add_lists(nodes: &[Option<&Node>], is_searching: bool, ring: &mut KeyRing) {
    let all = (0..).map(NodeId).zip(nodes).filter_map(|(id, node)| Some((id, (*node)?)));
    let is_down = |id: &NodeId| nodes[id.index()].is_none();
    let before_gaps = all.filter(|(id, node)| {
        nodes[(id.index() + 1) % nodes.len()].is_none() && !node.successors.is_empty()
    });
    for (id, node) in before_gaps.take(LISTS_MAX) {
        let list = Phrase::list(node.successors.iter().take(LISTS_MAX).map(|it| Phrase::of(*it)));
        ring.centre.push(Phrase::new("list").with("node", id).with_phrase("list", list));
        let place = node.successors.iter().position(|it| !is_down(it)).filter(|it| *it > 0);
        if let Some(place) = place.filter(|_| !is_searching || nodes.len() <= DETAILED_MAX) {
            let words = Phrase::new("in-list").with("place", place as u64 + 1);
            ring.chords
                .push(Trace::arrow(id, node.successors[place], Tint::Quiet).weak().saying(words));
        }
    }
}

/// A dashed arrow is explained as what the first one is.
fn legend(ring: &KeyRing) -> Vec<(RingPart, Phrase)> {
    let weak = ring.chords.iter().find(|it| it.is_weak).and_then(|it| it.words.as_ref()?.id);
    let weak = match weak {
        Some("finger") => "a-finger",
        Some(_) => "a-spare",
        None => "no-hop",
    };
    let legend = [
        (RingPart::Arc, "arc"),
        (RingPart::Rim, "knows-successor"),
        (RingPart::Chord, "hop"),
        (RingPart::WeakChord, weak),
    ];
    legend.map(|(part, id)| (part, Phrase::new(id))).into()
}

/// For each node the lowest node of the cycle to which its successors lead, if they lead to one.
fn cycles(nodes: &[Option<&Node>]) -> Vec<Option<NodeId>> {
    let next = |id: &NodeId| {
        let node = nodes[id.index()].filter(|node| node.is_member())?;
        Some(node.successors.first().copied().unwrap_or(*id))
    };
    let cycle =
        |id| core::iter::successors(Some(id), next).skip(nodes.len() + 1).take(nodes.len()).min();
    (0..).map(NodeId).take(nodes.len()).map(cycle).collect()
}

/// The lookups of clients that began last.
fn searches(moment: &Illustrated<'_, Dht>) -> Vec<Search> {
    let (results, mut all) = (moment.past.notes(&[note::FINDS]), Vec::new());
    for (member, node, _) in moment.nodes() {
        let (Some(node), origin) = (node, member.id) else { continue };
        for lookup in node.lookups.values() {
            if let Purpose::Client(_, text) = lookup.purpose {
                all.push(Search {
                    origin,
                    text,
                    since: lookup.since,
                    hops: lookup.hops,
                    found: None,
                });
            }
        }
        let ended = results.iter().rev().find(|(_, by, _)| *by == origin);
        if let Some((it, (time, ..))) = node.last_found.zip(ended) {
            let found = Some((it.owner, *time));
            all.push(Search { origin, text: it.text, since: it.since, hops: it.hops, found });
        }
    }
    let last = all.iter().map(|search| (search.since, key_of(search.text))).max();
    all.retain(|search| Some((search.since, key_of(search.text))) == last);
    all.truncate(LOOKUPS_MAX);
    all
}

/// How many nodes the successors lead through, if they form one ring.
fn cycle_length(nodes: &[Option<&Node>], rings: &[NodeId]) -> usize {
    let [first] = *rings else { return nodes.len() };
    let next =
        |id: &NodeId| nodes[id.index()]?.successors.first().copied().filter(|it| *it != first);
    core::iter::successors(Some(first), next).take(nodes.len()).count()
}

/// The running member that comes next after the item.
fn true_owner(moment: &Illustrated<'_, Dht>, search: &Search) -> Option<NodeId> {
    let members = moment.nodes().filter(|(_, node, _)| node.is_some_and(Node::is_member));
    let distance = |id: &NodeId| key_of(search.text).distance_to(moment.config.position(*id));
    members.map(|(member, ..)| member.id).min_by_key(distance)
}

/// Whether the node that was found has joined since another one was found for the same item.
fn change_of_owner(moment: &Illustrated<'_, Dht>, search: &Search) -> Option<Phrase> {
    let (owner, _) = search.found?;
    let (joined, ..) = moment.past.notes(&[note::JOINED]).into_iter().rfind(|it| it.1 == owner)?;
    let mut results = moment.past.notes(&[note::FINDS]).into_iter();
    let (.., earlier) = results.rfind(|it| it.0 < joined && it.2.args[0] == search.text.into())?;
    let words = Phrase::new("was-of").with("owner", owner).with("before", earlier.args[1]);
    (earlier.args[1] != owner.into()).then_some(words)
}

fn is_wrong(search: &Search, owner: NodeId) -> bool {
    search.found.is_some_and(|it| it.0 != owner)
}

fn centre(searches: &[Search], rings: usize, skipped: usize) -> Vec<Phrase> {
    let rings = match skipped {
        0 => Phrase::new("rings").with("count", rings as u64),
        _ => Phrase::new("skips").with("count", skipped as u64),
    };
    let about = |id, search: &Search| {
        let phrase = Phrase::new(id).with("text", search.text).with("hops", search.hops);
        phrase.with("origin", search.origin).with("owner", search.found.map(|it| it.0))
    };
    match searches {
        [] => [rings].into(),
        [search @ Search { found: None, .. }] => {
            [about("asks", search), about("hops", search)].into()
        }
        [search] => [about("found", search), about("hops", search)].into(),
        several => {
            core::iter::once(rings).chain(several.iter().map(|it| about("says", it))).collect()
        }
    }
}

/// The nodes that were asked, with their numbers; then the owner, or the fingers of the node that
/// still asks.
fn add_route(moment: &Illustrated<'_, Dht>, search: &Search, chords: &mut Vec<Trace>) {
    let mut notes = moment.past.notes(&[note::ASKS, note::NO_ANSWER]);
    notes.retain(|(time, by, _)| {
        *by == search.origin && search.found.is_none_or(|it| *time <= it.1)
    });
    let asks = notes.iter().enumerate().rev().filter_map(|(place, (.., note))| match note.args {
        [Value::Node(next), text, ..] if text == search.text.into() => Some((place, next)),
        _ => None,
    });
    let asks: Vec<_> = asks.take((search.hops as usize).min(moment.members.len())).collect();
    let mut last = search.origin;
    for (later, (place, next)) in asks.into_iter().enumerate().rev() {
        let about = notes[place + 1..].iter().find(|(.., note)| note.args[0] == next.into());
        let hop =
            Trace::arrow(last, next, Tint::Plain).saying(Phrase::of(search.hops - later as u32));
        if about.is_some_and(|(.., note)| note.kind == note::NO_ANSWER) {
            chords.push(hop.weak());
        } else {
            chords.push(hop);
            last = next;
        }
    }
    if let Some((owner, _)) = search.found {
        let is_wrong = true_owner(moment, search).is_some_and(|it| is_wrong(search, it));
        let tint = if is_wrong { Tint::Warning } else { Tint::Good };
        return chords.push(Trace::arrow(last, owner, tint));
    }
    let Some(node) = &moment.storages[search.origin.index()].node else { return };
    for finger in node.fingers.iter().flatten().filter(|it| node.successors.first() != Some(it)) {
        if !chords.iter().any(|chord| (chord.from, chord.to) == (search.origin, *finger)) {
            let line = Trace::arrow(search.origin, *finger, Tint::Quiet).weak();
            chords.push(line.saying(Phrase::new("finger")));
        }
    }
}

/// An arrow from each node to its successor.
fn add_successors(
    nodes: &[Option<&Node>],
    ring: &mut KeyRing,
    tint_of_ring: &dyn Fn(NodeId) -> Option<Tint>,
) {
    let arrow = |(from, node): (NodeId, &Option<&Node>)| {
        let to = *node.as_ref()?.successors.first()?;
        let tint =
            if nodes[to.index()].is_none() { Some(Tint::Warning) } else { tint_of_ring(from) };
        let is_drawn = ring.chords.iter().any(|chord| (chord.from, chord.to) == (from, to));
        let mut arrow = Trace::arrow(from, to, tint.unwrap_or(Tint::Quiet));
        let skips = to.index() != (from.index() + 1) % nodes.len();
        let is_named = skips && nodes.len() <= DETAILED_MAX && tint_of_ring(from).is_none();
        arrow.words = is_named.then(|| Phrase::new("successor"));
        (!is_drawn).then_some(arrow)
    };
    ring.rim = (0..).map(NodeId).zip(nodes).filter_map(arrow).collect();
    // The legend shows the first one.
    if let Some(usual) = ring.rim.iter().position(|it| it.tint != Tint::Warning) {
        ring.rim.swap(0, usual);
    }
}

/// What sets a node apart from the other members.
fn status(id: NodeId, node: &Node, nodes: &[Option<&Node>], searches: &[Search]) -> Option<Phrase> {
    let asks = |search: &Search| search.origin == id && search.found.is_none();
    match (node.stage, node.predecessor) {
        (Stage::Outside, _) => Some(Phrase::new("outside")),
        (Stage::Joining(_), _) => Some(Phrase::new("joins")),
        _ if searches.iter().any(asks) => Some(Phrase::new("searches")),
        (_, Some(before)) if nodes[before.index()].is_none() && nodes.len() <= DETAILED_MAX => {
            Some(Phrase::new("predecessor").with("before", before))
        }
        (Stage::Member, _) => None,
    }
}
