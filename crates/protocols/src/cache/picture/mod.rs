//! The picture: the copies at each edge with their time to live, the versions at the origin, and a
//! table of the latest hits and misses, or the curve of a time to live that hits renew.

mod lifetime;

use super::config::ORIGIN;
use super::protocol_info::note;
use super::{Caching, Config, Disk, Edge, Node, Origin};
use crate::shared::declare::service_cards::{cells, counted, dots, lettered};
use alloc::vec;
use alloc::vec::Vec;
use core::iter::repeat;
use faultline_kernel::illustration::{
    Card, Cell, Column, Content, Figure, FigurePlace, Grid, Illustrated, Illustration, PastNote,
    PastRequest, Phrase, Row, Sign, Structure, Tint, Trace,
};
use faultline_kernel::{Span, Time, Value};

/// How many copies the card of an edge lists if it has much space, and otherwise.
const COPIES_MAX: [usize; 2] = [4, 2];
/// How many changed pages the card of the origin lists.
const CHANGED_MAX: usize = 2;
/// More edges share one row of the table.
const EDGE_ROWS_MAX: u32 = 3;
/// Only a cache that is at most so large has a row for what it evicts.
const SMALL_CAPACITY: usize = 8;
const COLUMNS_MAX: usize = 16;

pub(super) fn illustrate(moment: &Illustrated<'_, Caching>) -> Illustration {
    let (config, mut picture) = (moment.config, Illustration::default());
    let pages = &moment.storages[ORIGIN.index()].disk;
    for ((member, node, _), clock) in moment.nodes().zip(moment.clocks) {
        picture.cards.push(match node {
            Some(Node::Origin(origin)) => origin_card(config, origin, pages),
            Some(Node::Edge(edge)) => edge_card(config, member.rank, edge, pages, *clock),
            None if member.id == ORIGIN => origin_card(config, &Origin::default(), pages),
            None => edge_card(config, member.rank, &Edge::default(), pages, *clock),
        });
    }
    picture.structure = Structure::Tiers(vec![config.edge_nodes().collect(), vec![ORIGIN]]);
    picture.traces = Some(config.edge_nodes().map(|edge| Trace::line(edge, ORIGIN)).collect());
    (picture.figure, picture.figure_place) = match config.sabotage.renew_on_use {
        true => (Some(Figure::Chart(lifetime::chart(moment))), FigurePlace::Below(52)),
        false => (Some(Figure::Grid(requests(moment))), FigurePlace::Below(28)),
    };
    picture
}

fn page_phrase(page: impl Into<Value>) -> Phrase {
    Phrase::new("page").with("page", page)
}

fn origin_card(config: &Config, origin: &Origin, pages: &Disk) -> Card {
    let mut card = Card::new(Sign::new("Database"), Some(Phrase::new("origin")));
    card.status = Some(counted("origin-status", origin.queue.len()));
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

fn edge_card(config: &Config, rank: u32, edge: &Edge, pages: &Disk, now: Time) -> Card {
    let mut card = Card::new(Sign::new("Zap"), Some(lettered("edge", rank, config.edges)));
    card.status = Some(Phrase::new("counts").with("hits", edge.hits).with("misses", edge.misses));
    let is_small = config.edges > 1 || config.sabotage.renew_on_use;
    let (copies, lines) = (edge.cache.entries(), COPIES_MAX[usize::from(is_small)]);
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
        let version = Content::Words(Phrase::new(id).with("version", copy.value), tint);
        let row = Row::new(page_phrase(copy.key), version);
        card.rows.push(row.with_bar(copy.expires.since(now).0, config.ttl.0));
    }
    card.rows.resize_with(lines, Row::blank);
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

/// A column for each of the latest requests at an edge.
fn requests(moment: &Illustrated<'_, Caching>) -> Grid {
    let (config, past) = (moment.config, moment.past);
    let mut rows: Vec<_> = match config.edges {
        ..=EDGE_ROWS_MAX => config.edge_nodes().map(|it| (Phrase::of(it), Some(it))).collect(),
        _ => vec![(Phrase::new("edges"), None)],
    };
    let edge_rows = rows.len();
    rows.push((Phrase::new("waited"), None));
    rows.extend((config.capacity <= SMALL_CAPACITY).then(|| (Phrase::new("evicted"), None)));
    let mut grid = Grid::with_rows(Phrase::new("requests"), rows);
    grid.slots = 10;
    let reads = [note::HITS, note::MISSES, note::JOINS, note::OWN_CHANGE];
    let notes = past.notes(&[&reads[..], &[note::WRITES_THROUGH, note::WRITES_BACK]].concat());
    let evictions = past.notes(&[note::REMOVES_OLDEST, note::REMOVES_UNUSED]);
    let (changes, mut requests) = (past.notes(&[note::CHANGES]), past.requests());
    for told @ (time, edge, about) in notes.iter().rev().take(COLUMNS_MAX) {
        let page = about.args[0];
        let mut cells = vec![None; grid.rows.len()];
        cells[(edge.index() - 1).min(edge_rows - 1)] = Some(outcome(told, &changes));
        let is_it = |it: &PastRequest| (it.asked, it.node, it.args[0]) == (*time, *edge, page);
        let request = requests.iter().rposition(is_it).map(|place| requests.remove(place));
        if let Some((answered, ..)) = request.and_then(|request| request.answer) {
            let waited = answered.since(*time);
            let text =
                if waited == Span::ZERO { Phrase::new("at-once") } else { Phrase::of(waited) };
            cells[edge_rows] = Some(Cell::new(text, Tint::Plain, false));
            // An edge evicts a page when it stores the one with which it answers.
            let is_for_it = |it: &&PastNote| (it.0, it.1, it.2.args[1]) == (answered, *edge, page);
            if let Some(cell) = cells.get_mut(edge_rows + 1) {
                let evicted = evictions.iter().rfind(is_for_it);
                *cell = evicted.map(|it| Cell::new(page_phrase(it.2.args[0]), Tint::Quiet, false));
            }
        }
        grid.columns.insert(0, Column::new(page_phrase(page), cells));
    }
    grid
}

/// What an edge did with a request. A hit is stale if the origin had a later version by then.
fn outcome((time, _, told): &PastNote, changes: &[PastNote]) -> Cell {
    let [page, version, ..] = told.args;
    let latest = || changes.iter().rfind(|it| it.0 <= *time && it.2.args[0] == page);
    let (id, tint, filled) = match told.kind {
        note::HITS if latest().is_some_and(|it| it.2.args[1] != version) => {
            ("stale-hit", Tint::Warning, true)
        }
        note::HITS | note::OWN_CHANGE => ("hit", Tint::Good, true),
        note::MISSES => ("miss", Tint::Warning, false),
        note::JOINS => ("joins", Tint::Hue(1), false),
        _ => ("write", Tint::Hue(2), true),
    };
    Cell::new(Phrase::new(id), tint, filled)
}
