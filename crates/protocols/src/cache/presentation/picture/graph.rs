//! The graph: the copy at each edge, what last happened there, and the version at the origin.

use super::{Moment, memory, requests, waiting};
use crate::cache::config::ORIGIN;
use crate::cache::protocol_info::note;
use crate::shared::presentation::picture_parts::{named, warn};
use crate::shared::presentation::service_cards::{counted, lettered, millis};
use crate::shared::presentation::service_graph::{last_deed, linked, set_status, words};
use alloc::vec;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, Sign, Structure, Tint, Trail,
};
use faultline_kernel::{NodeId, NodeSpec, Span};

const DEEDS: &[(u8, &str, Tint)] = &[
    (note::HITS, "had-hit", Tint::Good),
    (note::MISSES, "had-miss", Tint::Plain),
    (note::EXPIRES, "has-expired", Tint::Plain),
    (note::PURGES, "was-purged", Tint::Plain),
    (note::REMOVES_OLDEST, "has-evicted", Tint::Plain),
    (note::REMOVES_UNUSED, "has-evicted", Tint::Plain),
];

pub(super) fn picture(moment: &Moment<'_>) -> Illustration {
    let card = |member: &NodeSpec| match member.id {
        ORIGIN => origin_card(moment),
        _ => edge_card(moment, member),
    };
    let edges: Vec<NodeId> = moment.config.edge_nodes().collect();
    let links = edges.iter().map(|edge| link(moment, *edge)).collect();
    let tiers = Structure::Tiers(vec![edges, vec![ORIGIN]]);
    let graph = Graph::of_boxes(3).needing(1, vec![ORIGIN]);
    linked(moment.members.iter().map(card).collect(), links, tiers, graph)
}

fn origin_card(moment: &Moment<'_>) -> Card {
    let status = counted("origin-status", waiting(moment, ORIGIN));
    let mut card = named(Sign::new("Database"), Phrase::new("origin"), status, Some(Tint::Plain));
    let change = moment.notes(&[note::CHANGES]).pop();
    let page = change.and_then(|noted| u32::try_from(noted.number("page")?).ok()).unwrap_or(1);
    let version = moment.storages[ORIGIN.index()].disk.version(page);
    card.rows.push(page_row(page, version, Tint::Good).on_disk());
    card.box_lines = Some(2);
    card
}

/// Of several copies, an edge shows a stale one, or else the latest.
fn edge_card(moment: &Moment<'_>, member: &NodeSpec) -> Card {
    let (node, name) = (member.id, lettered("edge", member.rank, moment.config.edges));
    let mut card = Card::new(Sign::SERVER, Some(name));
    let Some(edge) = memory(moment, node) else { return card };
    let (origin, copies) = (&moment.storages[ORIGIN.index()].disk, edge.cache.entries());
    let stale = copies.iter().rfind(|copy| copy.value != origin.version(copy.key));
    if stale.is_some() {
        warn(&mut card, Phrase::new("is-outdated"));
    } else if edge.writes.values().any(|write| write.is_answered) {
        set_status(&mut card, Phrase::new("has-unsaved"), Tint::Warning);
    } else if !edge.reads.is_empty() {
        set_status(&mut card, counted("misses-wait", edge.reads.len()), Tint::Plain);
    } else {
        let unread = (Phrase::new("has-no-reader"), Tint::Quiet);
        let (status, tint) = last_deed(moment, node, DEEDS, "page").unwrap_or(unread);
        let miss =
            requests::visits(moment, &[note::MISSES]).into_iter().rfind(|it| it.edge == node);
        set_status(&mut card, status.with("millis", miss.map(|it| it.millis(moment.now))), tint);
    }
    let tint = if stale.is_some() { Tint::Warning } else { Tint::Good };
    card.rows = match stale.or(copies.last()) {
        Some(copy) => vec![
            page_row(copy.key, copy.value, tint).showing(&["copy"]),
            lifetime_row(copy.expires.since(moment.clocks[node.index()]), moment.config.ttl),
        ],
        None => vec![Row::memory("cache", words("is-empty", Tint::Quiet))],
    };
    card
}

fn lifetime_row(left: Span, ttl: Span) -> Row {
    let time = match millis(left) {
        count @ ..2_000 => Phrase::new("millis").with("count", count),
        count => Phrase::new("seconds").with("count", count / 1_000),
    };
    Row::memory("expires-in", Content::plain(time)).with_bar(left.0, ttl.0)
}

fn page_row(page: u32, version: u32, tint: Tint) -> Row {
    let parts =
        [Phrase::new("page").with("page", page), Phrase::new("version").with("value", version)];
    Row::new(Phrase::default(), Content::Words(Phrase::list(parts), tint))
}

fn link(moment: &Moment<'_>, edge: NodeId) -> Trail {
    match memory(moment, edge).and_then(|edge| edge.reads.values().next()) {
        Some(read) => Trail::arrow(edge, ORIGIN, Tint::Plain)
            .saying(Phrase::new("needs-page").with("page", read.page)),
        None => Trail::line(edge, ORIGIN),
    }
}
