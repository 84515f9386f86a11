//! The picture: the copies at each edge with their time to live, the versions at the origin, and a
//! table of the latest hits and misses, or the curve of a time to live that hits renew. The focuses
//! show the waits of readers, the places of a cache, or copies or fetches over time.

mod copies;
mod fetches;
mod lifetime;
mod places;
mod requests;

use super::config::ORIGIN;
use super::{Caching, Config, Disk, Edge, Node, Origin};
use crate::shared::declare::service_cards::{cells, counted, dots, lettered};
use crate::shared::declare::service_lanes::TIMELINE_STAGE;
use alloc::vec;
use core::iter::repeat;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{Time, Value};

/// How many copies the card of an edge lists if it has much space, and otherwise.
const COPIES_MAX: [usize; 2] = [4, 2];
/// How many changed pages the card of the origin lists.
const CHANGED_MAX: usize = 2;
/// With more edges, the picture needs all of any stage.
const MAGNIFIED_EDGES_MAX: u32 = 2;

type Moment<'a> = Illustrated<'a, Caching>;

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    // Beside a figure that is the subject, cards have one row or none.
    let (figure, place, rows) = match moment.focus {
        "waits" => {
            let share = if config.work.is_some() { 52 } else { 36 };
            (Figure::Bars(requests::waits(moment)), FigurePlace::Below(share), 1)
        }
        "places" => (Figure::Tree(places::board(moment)), FigurePlace::Alone, 0),
        "copies" => (Figure::Lanes(copies::over_time(moment)), FigurePlace::Alone, 0),
        "fetches" => (Figure::Lanes(fetches::lanes(moment)), FigurePlace::Alone, 0),
        _ if config.sabotage.renew_on_use => {
            (Figure::Chart(lifetime::chart(moment)), FigurePlace::Below(68), 1)
        }
        _ => (Figure::Grid(requests::grid(moment)), FigurePlace::Below(28), usize::MAX),
    };
    let (pages, is_brief) = (&moment.storages[ORIGIN.index()].disk, rows <= 1);
    for ((member, node, _), clock) in moment.nodes().zip(moment.clocks) {
        let edge = |edge: &Edge| edge_card(config, member.rank, edge, pages, (*clock, is_brief));
        let mut card = match node {
            Some(Node::Origin(origin)) => origin_card(config, origin, pages),
            Some(Node::Edge(it)) => edge(it),
            None if member.id == ORIGIN => origin_card(config, &Origin::default(), pages),
            None => edge(&Edge::default()),
        };
        card.rows.truncate(rows);
        if moment.focus == "waits" && config.work.is_none() {
            show_page(&mut card, node, pages);
        }
        if place == FigurePlace::Alone {
            card.is_filled &= member.id == ORIGIN;
            card.status = Some(Phrase::new(if member.id == ORIGIN { "original" } else { "copy" }));
        }
        if moment.focus == "fetches" && config.work.is_some() {
            card.rows.push(queue_row(member.id == ORIGIN, node));
        }
        picture.cards.push(card);
    }
    picture.structure = Structure::Tiers(vec![config.edge_nodes().collect(), vec![ORIGIN]]);
    picture.traces = Some(config.edge_nodes().map(|edge| Trace::line(edge, ORIGIN)).collect());
    (picture.figure, picture.figure_place) = (Some(figure), place);
    picture.has_quiet_clients = is_brief;
    let is_sparse = is_brief && config.edges <= MAGNIFIED_EDGES_MAX;
    let stage = if moment.focus == "places" { [820, 470] } else { TIMELINE_STAGE };
    picture.stage_needed = is_sparse.then_some(stage);
    picture
}

/// Beside the waits it matters where the page is: the original and its copies look the same.
fn show_page(card: &mut Card, node: Option<&Node>, pages: &Disk) {
    let (label, cell) = match node {
        Some(Node::Edge(edge)) => {
            let cell = edge.cache.entries().last().map(|copy| {
                let is_stale = copy.value != pages.version(copy.key);
                let tint = if is_stale { Tint::Warning } else { Tint::Hue(2) };
                Cell::new(page_phrase(copy.key), tint, true)
            });
            card.is_filled = cell.is_some();
            card.status = Some(Phrase::new("is-near"));
            ("own-copy", cell)
        }
        Some(Node::Origin(_)) => {
            card.status = Some(Phrase::new("is-far"));
            ("original", Some(Cell::new(Phrase::new("all-pages"), Tint::Hue(2), true)))
        }
        None => return,
    };
    let empty = Content::Words(Phrase::new("is-empty"), Tint::Quiet);
    card.rows = vec![Row::memory(label, cell.map_or(empty, |it| Content::Cells(vec![it], 0)))];
}

/// The fetches that wait at the origin, or the readers that wait at an edge.
fn queue_row(is_origin: bool, node: Option<&Node>) -> Row {
    let count = match node {
        Some(Node::Origin(it)) => it.queue.len(),
        Some(Node::Edge(it)) => it.reads.len(),
        None => 0,
    };
    let (label, tint) =
        if is_origin { ("queue", Tint::Warning) } else { ("waiting", Tint::Hue(1)) };
    Row::memory(label, dots(repeat(tint), count))
}

fn page_phrase(page: impl Into<Value>) -> Phrase {
    Phrase::new("page").with("page", page)
}

fn origin_card(config: &Config, origin: &Origin, pages: &Disk) -> Card {
    let mut card = Card::new(Sign::new("Database"), Some(Phrase::new("origin")));
    card.status = Some(counted("origin-status", origin.queue.len()));
    card.is_filled = origin.queue.len() > 1;
    card.tint = Some(if card.is_filled { Tint::Warning } else { Tint::Hue(2) });
    let version = |label: Phrase, version: u32| {
        Row::new(label, Content::plain(Phrase::new("version").with("version", version))).on_disk()
    };
    let changed = pages.pages.iter().take(CHANGED_MAX);
    card.rows = changed.map(|(page, number)| version(page_phrase(*page), *number)).collect();
    card.rows.push(match pages.pages.len() {
        0 => version(Phrase::new("all-pages"), 1),
        1..=CHANGED_MAX => version(Phrase::new("other-pages"), 1),
        all => Row::new(counted("more", all - CHANGED_MAX), Content::Blank),
    });
    card.rows.resize_with(CHANGED_MAX + 1, Row::blank);
    if config.work.is_some() {
        let queue = dots(repeat(Tint::Warning), origin.queue.len());
        card.rows.insert(0, Row::memory("queue", queue));
    }
    card
}

/// A brief card has only the latest copy.
fn edge_card(
    config: &Config,
    rank: u32,
    edge: &Edge,
    pages: &Disk,
    (now, is_brief): (Time, bool),
) -> Card {
    let mut card = Card::new(Sign::new("Zap"), Some(lettered("edge", rank, config.edges)));
    card.status = Some(Phrase::new("counts").with("hits", edge.hits).with("misses", edge.misses));
    card.tint = Some(Tint::Hue(1));
    let (copies, lines) = (edge.cache.entries(), COPIES_MAX[usize::from(config.edges > 1)]);
    let copies = &copies[if is_brief { copies.len().saturating_sub(1) } else { 0 }..];
    let lines = lines.min(config.capacity);
    // If not all have space, the first line counts those that are evicted first.
    let hidden = if copies.len() > lines { copies.len() + 1 - lines } else { 0 };
    if copies.is_empty() {
        card.rows.push(Row::memory("cache", Content::Words(Phrase::new("is-empty"), Tint::Quiet)));
    } else if hidden > 0 {
        card.rows.push(Row::new(counted("more", hidden), Content::Blank));
    }
    for copy in &copies[hidden..] {
        let is_stale = copy.value != pages.version(copy.key);
        let (id, tint) = if is_stale { ("stale", Tint::Warning) } else { ("version", Tint::Good) };
        if is_stale && is_brief {
            (card.tint, card.is_filled) = (Some(Tint::Warning), true);
            card.status = Some(Phrase::new("serves-old"));
        }
        let version = Content::Words(Phrase::new(id).with("version", copy.value), tint);
        let row = Row::new(page_phrase(copy.key), version);
        card.rows.push(row.with_bar(copy.expires.since(now).0, config.ttl.0));
    }
    card.rows.resize_with(lines, Row::blank);
    if is_brief {
        return card;
    }
    if config.sabotage.write_back {
        let unsent = edge.writes.values().map(|it| page_phrase(it.page));
        let unsent = cells(unsent.map(|it| Cell::new(it, Tint::Warning, false)), edge.writes.len());
        card.rows.insert(0, Row::memory("unsaved", unsent));
    }
    // Where the origin takes its time, those who wait matter most.
    let place = if config.work.is_some() { 0 } else { card.rows.len() };
    card.rows.insert(place, Row::memory("waiting", dots(repeat(Tint::Hue(1)), edge.reads.len())));
    card
}
