//! Who took the versions from whom, and what sites compare to find them.

use super::{ARROWS_MAX, Moment, graph, store, tally, tint, trees, version};
use crate::antientropy::Message;
use crate::antientropy::item::Key;
use crate::antientropy::protocol_info::note;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Content, Density, Figure, FigurePlace, Illustration, Phrase, Row, SideCount, Structure, Tint,
    Trail,
};

/// Up to so many sites stand in two columns, which leave space for cards even on a phone.
const IN_COLUMNS_MAX: usize = 10;

pub(super) fn overview(moment: &Moment<'_>, keys: &[Key]) -> Illustration {
    let mut picture = with_sources(moment, keys);
    if !moment.config.digests {
        picture.tally = Some((tally(moment, keys), Tint::Plain));
        picture.density = (moment.members.len() <= IN_COLUMNS_MAX).then_some(Density::Medium);
        return picture;
    }
    for (card, (_, node, _)) in picture.cards.iter_mut().zip(moment.nodes()) {
        let sent = Phrase::new("bytes").with("count", node.map_or(0, |node| node.bytes_sent));
        card.rows.push(Row::memory("sent", Content::plain(sent)));
    }
    if let Some(graph) = &mut picture.graph {
        graph.box_lines = Some(3);
    }
    let latest = keys.last().copied().unwrap_or(Key(0));
    picture.figure = Some(Figure::Tree(trees::of_last_exchange(moment, latest)));
    picture.figure_place = FigurePlace::Below(68);
    picture
}

/// The graph with an arrow for each version that was taken. Sites that begin with keys say how many
/// they have, in place of a timestamp.
pub(super) fn with_sources(moment: &Moment<'_>, keys: &[Key]) -> Illustration {
    let mut picture = graph::picture(moment, keys);
    if moment.config.preset > 0 {
        for (card, site) in picture.cards.iter_mut().zip(moment.node_ids()) {
            card.status = Some(Phrase::new("keys").with("count", store(moment, site).len() as u64));
            card.rows.iter_mut().skip(1).for_each(|row| row.is_detail = true);
        }
    }
    if let Some(graph) = &mut picture.graph {
        graph.routine = None;
        // The tally or the figure says how far the sites agree.
        if moment.subject.cut_off.is_empty() {
            graph.count = SideCount::None;
        }
    }
    let taken = keys.iter().flat_map(|key| sources(moment, *key));
    picture.trails = Some(in_flight(moment).into_iter().chain(taken).collect());
    picture.has_much_traffic = true;
    if moment.members.len() <= IN_COLUMNS_MAX {
        picture.structure = two_columns(u8::try_from(moment.members.len()).unwrap_or(0));
    }
    picture
}

/// The first half of the sites from top to bottom, and the others back up, as in a narrow ring.
fn two_columns(sites: u8) -> Structure {
    const WIDTH: u8 = 6;
    let last_row = sites.saturating_sub(1) / 2;
    let place = |site: u8| {
        let row = if site <= last_row { site } else { 2 * last_row + 1 - site };
        let indent = u8::from(last_row > 1 && (row == 0 || row == last_row));
        [if site <= last_row { indent } else { WIDTH - indent }, row]
    };
    Structure::Places((0..sites).map(place).collect())
}

/// An arrow for each message with versions, which names the first one.
fn in_flight(moment: &Moment<'_>) -> Vec<Trail> {
    let arrow = |(from, to, message): &(NodeId, NodeId, &Message)| {
        let Message::Items { items, .. } = message else { return None };
        let (key, item) = items.first()?;
        Some(Trail::arrow(*from, *to, tint(item)).saying(version(*key, item)))
    };
    moment.in_flight.iter().filter_map(arrow).take(ARROWS_MAX).collect()
}

/// For each site that has a version of a key, an arrow from the site from which it took that.
fn sources(moment: &Moment<'_>, key: Key) -> Vec<Trail> {
    let own = [note::WRITES, note::DELETES, note::AWAKENS_CERTIFICATE];
    let taken = [note::TAKES, note::TAKES_CERTIFICATE, note::TAKES_EARLIER];
    let mut changes = moment.notes(&[own, taken].concat());
    changes.retain(|change| change.value("key") == key.into());
    let sources: BTreeMap<_, _> = changes.iter().map(|it| (it.node, it.node_id("from"))).collect();
    let arrow = |(site, source): (NodeId, Option<NodeId>)| {
        Some(Trail::arrow(source?, site, tint(store(moment, site).get(&key)?)))
    };
    sources.into_iter().filter_map(arrow).collect()
}
