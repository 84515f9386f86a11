//! Each site with its versions of the keys that were written last, and who took them from whom.

use super::{ARROWS_MAX, Moment, store, tally, tint, trees, value};
use crate::antientropy::Message;
use crate::antientropy::item::{Item, Key};
use crate::antientropy::protocol_info::note;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Density, Figure, FigurePlace, Illustration, Phrase, Row, Sign, Structure,
    Tint, Trace,
};
use faultline_kernel::{NodeId, Time};

/// Up to so many sites stand in two columns, which leave space for cards even on a phone.
const IN_COLUMNS_MAX: usize = 10;

pub(super) fn overview(moment: &Moment<'_>, keys: &[Key]) -> Illustration {
    let mut picture = graph(moment, keys);
    if !moment.config.digests {
        picture.tally = Some((tally(moment, keys), Tint::Plain));
        picture.density = (moment.members.len() <= IN_COLUMNS_MAX).then_some(Density::Medium);
        return picture;
    }
    for (card, (_, node, _)) in picture.cards.iter_mut().zip(moment.nodes()) {
        let sent = Phrase::new("bytes").with("count", node.map_or(0, |node| node.bytes_sent));
        card.rows.insert(0, Row::memory("sent", Content::plain(sent)));
    }
    let latest = keys.last().copied().unwrap_or(Key(0));
    picture.figure = Some(Figure::Tree(trees::of_last_exchange(moment, latest)));
    picture.figure_place = FigurePlace::Below(68);
    picture
}

/// The sites without a figure.
pub(super) fn graph(moment: &Moment<'_>, keys: &[Key]) -> Illustration {
    let mut picture = Illustration::default();
    picture.cards = moment.members.iter().map(|site| card(moment, site.id, keys)).collect();
    let taken = keys.iter().flat_map(|key| sources(moment, *key));
    picture.traces = Some(in_flight(moment).into_iter().chain(taken).collect());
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

fn card(moment: &Moment<'_>, site: NodeId, keys: &[Key]) -> Card {
    let (store, node) = (store(moment, site), moment.memory(site));
    let items = || keys.iter().filter_map(|key| store.get(key));
    // Sites that begin with keys always have some version, so having one is no news.
    let begins_empty = moment.config.preset == 0;
    let mut card = Card::new(Sign::new("Database"), None);
    card.tint = Some(items().next().map_or(Tint::Quiet, tint));
    card.is_filled = begins_empty && items().next().is_some();
    card.status = Some(match items().map(|item| item.timestamp.time).max() {
        _ if !begins_empty => Phrase::new("keys").with("count", store.len() as u64),
        Some(time) => Phrase::new("stamp").with("time", time.since(Time::ZERO)),
        None if node.is_some_and(|node| !node.dormant.is_empty()) => Phrase::new("remembers"),
        None => Phrase::new("has-nothing"),
    });
    let cell = |key: &Key| match store.get(key) {
        Some(item) => Some(Cell::new(version(*key, item), tint(item), true)),
        None => {
            let words = Phrase::new("dormant").with("key", *key);
            node?.dormant.contains_key(key).then(|| Cell::new(words, Tint::Plain, false))
        }
    };
    let cells = Content::Cells(keys.iter().filter_map(cell).collect(), 0);
    let mut row = Row::new(Phrase::default(), cells).on_disk();
    if let Some(certificate) = items().find(|item| item.is_certificate()) {
        let (now, lifetime) = (moment.clocks[site.index()], moment.config.certificate_lifetime.0);
        row = row.with_bar(lifetime.saturating_sub(certificate.age(now).0), lifetime);
    }
    card.rows.push(row);
    card
}

fn version(key: Key, item: &Item) -> Phrase {
    Phrase::new("version").with("key", key).with_phrase("value", value(item))
}

/// An arrow for each message with versions, which names the first one.
fn in_flight(moment: &Moment<'_>) -> Vec<Trace> {
    let arrow = |(from, to, message): &(NodeId, NodeId, &Message)| {
        let Message::Items { items, .. } = message else { return None };
        let (key, item) = items.first()?;
        Some(Trace::arrow(*from, *to, tint(item)).saying(version(*key, item)))
    };
    moment.in_flight.iter().filter_map(arrow).take(ARROWS_MAX).collect()
}

/// For each site that has a version of a key, an arrow from the site from which it took that.
fn sources(moment: &Moment<'_>, key: Key) -> Vec<Trace> {
    let own = [note::WRITES, note::DELETES, note::AWAKENS_CERTIFICATE];
    let taken = [note::TAKES, note::TAKES_CERTIFICATE, note::TAKES_EARLIER];
    let mut changes = moment.notes(&[own, taken].concat());
    changes.retain(|change| change.value("key") == key.into());
    let sources: BTreeMap<_, _> = changes.iter().map(|it| (it.node, it.node_id("from"))).collect();
    let arrow = |(site, source): (NodeId, Option<NodeId>)| {
        Some(Trace::arrow(source?, site, tint(store(moment, site).get(&key)?)))
    };
    sources.into_iter().filter_map(arrow).collect()
}
