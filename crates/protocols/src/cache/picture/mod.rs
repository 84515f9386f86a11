//! The pictures: the copies at each edge and the versions at the origin, how long readers wait, and
//! what a full cache evicts.

mod copies;
mod fetches;
mod lifetime;
mod places;
mod requests;

use super::config::ORIGIN;
use super::{Caching, Edge, Node};
use crate::shared::declare::service_cards::{counted, lettered};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Density, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{Choice, NodeId, NodeSpec};

type Moment<'a> = Illustrated<'a, Caching>;

/// So many edges have a lane. With more of them, the picture needs all of any stage.
const EDGES_SHOWN: usize = 2;
const EDGE_TINT: Tint = Tint::Hue(1);
const ORIGIN_TINT: Tint = Tint::Hue(2);

#[derive(Clone, Copy, Choice)]
pub(super) enum View {
    /// Edges and origin, with how long the latest readers have waited. Where hits renew a copy, it
    /// has the time that the copy has left instead.
    Readers,
    /// The versions of one page over time, and the copies of it.
    Copies,
    /// Hits and misses over time, and the work that they cause at the origin.
    Fetches,
    /// What a full cache evicts, beside a smaller one.
    Places,
}

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let edges: Vec<NodeId> = config.edge_nodes().collect();
    let shown = moment.subject.choose(&edges, EDGES_SHOWN);
    let mut cards = vec![origin_card(moment)];
    cards.extend(moment.members.iter().skip(1).map(|member| edge_card(moment, member)));
    picture.density = (edges.len() <= EDGES_SHOWN).then_some(Density::Medium);
    picture.figure_place = FigurePlace::Alone;
    picture.figure = Some(match moment.view() {
        View::Readers if config.sabotage.renew_on_use => {
            picture.figure_place = FigurePlace::Below(68);
            Figure::Chart(lifetime::chart(moment))
        }
        View::Readers => {
            picture.figure_place = FigurePlace::Below(if config.work.is_some() { 52 } else { 36 });
            Figure::Bars(requests::waits(moment))
        }
        View::Copies => Figure::Lanes(copies::lanes(moment, shown, &mut cards)),
        View::Fetches => Figure::Lanes(fetches::lanes(moment, shown, &mut cards)),
        View::Places => {
            Figure::Tree(places::board(moment, moment.subject.first_of(&edges).unwrap_or(edges[0])))
        }
    });
    picture.cards = cards;
    picture.traces = Some(edges.iter().map(|edge| Trace::line(*edge, ORIGIN)).collect());
    picture.structure = Structure::Tiers(vec![edges, vec![ORIGIN]]);
    picture.has_quiet_clients = true;
    picture
}

fn memory<'a>(moment: &Moment<'a>, edge: NodeId) -> Option<&'a Edge> {
    if let Node::Edge(memory) = moment.memory(edge)? { Some(memory) } else { None }
}

/// How many fetches wait at the origin, or how many readers at an edge.
fn waiting(moment: &Moment<'_>, node: NodeId) -> usize {
    match moment.memory(node) {
        Some(Node::Origin(origin)) => origin.queue.len(),
        Some(Node::Edge(edge)) => edge.reads.len(),
        None => 0,
    }
}

/// Beside lanes a card only says what kind of node it is.
fn strip(cards: &mut [Card]) {
    for card in cards.iter_mut() {
        card.rows.clear();
        card.status = Some(Phrase::new("has-cache"));
        card.tint = Some(EDGE_TINT);
        card.is_filled = false;
    }
    cards[ORIGIN.index()].status = Some(Phrase::new("has-original"));
    cards[ORIGIN.index()].tint = Some(ORIGIN_TINT);
}

fn origin_card(moment: &Moment<'_>) -> Card {
    let mut card = Card::new(Sign::new("Database"), Some(Phrase::new("origin")));
    card.status = Some(counted("origin-status", waiting(moment, ORIGIN)));
    card.tint = Some(ORIGIN_TINT);
    let changed = moment.storages[ORIGIN.index()].disk.pages.last_key_value();
    let label = changed
        .map_or(Phrase::new("all-pages"), |(page, _)| Phrase::new("page").with("page", *page));
    let version = Phrase::new("version").with("value", changed.map_or(1, |(_, version)| *version));
    card.rows.push(Row::new(label, Content::plain(version)).on_disk());
    card
}

/// An edge shows its latest copy, and is filled while it has one.
fn edge_card(moment: &Moment<'_>, member: &NodeSpec) -> Card {
    let name = lettered("edge", member.rank, moment.config.edges);
    let mut card = Card::new(Sign::new("Zap"), Some(name));
    let copies = memory(moment, member.id).map_or(&[][..], |edge| edge.cache.entries());
    card.status = Some(counted("edge-status", copies.len()));
    card.tint = Some(EDGE_TINT);
    let Some(copy) = copies.last() else {
        card.rows.push(Row::memory("cache", Content::Words(Phrase::new("is-empty"), Tint::Quiet)));
        return card;
    };
    card.is_filled = true;
    let mut version = Content::Words(Phrase::new("version").with("value", copy.value), Tint::Good);
    if copy.value != moment.storages[ORIGIN.index()].disk.version(copy.key) {
        version =
            Content::Words(Phrase::new("old-version").with("value", copy.value), Tint::Warning);
        card.status = Some(Phrase::new("serves-old"));
        card.tint = Some(Tint::Warning);
    }
    let left = copy.expires.since(moment.clocks[member.id.index()]);
    let row = Row::new(Phrase::new("page").with("page", copy.key), version);
    card.rows.push(row.with_bar(left.0, moment.config.ttl.0));
    card
}
