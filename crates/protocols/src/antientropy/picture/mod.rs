//! The picture: each site with its versions of the keys that were written last, and who took them
//! from whom. Sites that begin with many keys are compared side by side. The focuses `history` and
//! `exchanges` show what each site held over time.

mod comparison;
mod history;
mod returns;

use super::item::{Item, Key, Store};
use super::node_state::Node;
use super::protocol_info::note;
use super::{AntiEntropy, Message};
use crate::shared::consensus::ballot::Decree;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, Phrase, Row, Sign,
    Structure, Tint, Trace,
};
use faultline_kernel::{NodeId, Time, Value};

/// How many keys a card lists.
const KEYS_SHOWN: usize = 2;
/// How many messages have their versions named.
const ARROWS_MAX: usize = 8;

pub(super) fn illustrate(moment: &Illustrated<'_, AntiEntropy>) -> Illustration {
    let stores = moment.nodes().map(|(_, node, disk)| node.map_or(&disk.items, |node| &node.items));
    let stores: Vec<&Store> = stores.collect();
    let keys = latest_keys(moment);
    let is_compared = moment.config.digests || moment.config.preset > 0;
    let mut picture = Illustration::default();
    picture.has_quiet_clients = true;
    for ((member, node, _), store) in moment.nodes().zip(&stores) {
        let mut card = Card::new(Sign::new("Database"), None);
        let first = keys.first().and_then(|key| store.get(key));
        card.tint =
            Some(first.or(keys.last().and_then(|key| store.get(key))).map_or(Tint::Quiet, tint));
        card.status = Some(status(node, store, &keys, is_compared));
        card.is_filled = !is_compared && keys.iter().any(|key| store.contains_key(key));
        card.rows.push(versions(moment, member.id, store, &keys));
        if is_compared && !moment.config.digests && moment.focus != "bytes" {
            card.rows = comparison::costs(moment, member.id);
        } else if is_compared && moment.focus != "bytes" {
            let sent = Phrase::new("bytes").with("count", node.map_or(0, |node| node.bytes_sent));
            card.rows.insert(0, Row::memory("sent", Content::plain(sent)));
        }
        picture.cards.push(card);
    }
    if ["history", "exchanges", "first-three", "first-and-last"].contains(&moment.focus) {
        history::show(moment, &stores, &keys, &mut picture);
        return picture;
    }
    let mut traces = in_flight(moment);
    for trace in traces.iter_mut().filter(|_| is_compared && !moment.config.digests) {
        (trace.is_arrow, trace.is_weak) = (true, false);
    }
    traces.extend(keys.iter().flat_map(|key| sources(moment, &stores, *key)));
    (picture.traces, picture.has_much_traffic) = (Some(traces), true);
    picture.structure = structure(stores.len());
    if moment.focus == "bytes" {
        picture.figure = Some(Figure::Bars(comparison::total_costs(moment)));
        picture.figure_place = FigurePlace::Below(42);
        picture.stage_needed = (stores.len() <= 4).then_some([640, 390]);
    } else if is_compared {
        let key = keys.last().copied().unwrap_or(Key(0));
        let (figure, percent) = match moment.config.digests {
            true => (Figure::Tree(comparison::trees(moment, &stores, key)), 68),
            false => (Figure::Grid(comparison::table(moment, &stores, key)), 75),
        };
        (picture.figure, picture.figure_place) = (Some(figure), FigurePlace::Below(percent));
    } else {
        picture.tally = Some((tally(&stores, &keys), Tint::Plain));
        picture.stage_needed = (stores.len() <= 8).then_some([780, 460]);
    }
    picture
}

/// A few sites stand clockwise in two columns, which leave space for cards even on a phone.
fn structure(sites: usize) -> Structure {
    match u8::try_from(sites) {
        Ok(2) => Structure::Places([[0, 0], [1, 0]].into()),
        Ok(sites @ 7..=10) => {
            let last = (sites - 1) / 2;
            let place = |site: u8| {
                let row = if site <= last { site } else { 2 * last + 1 - site };
                let indent = u8::from(row == 0 || row == last);
                [if site <= last { 6 - indent } else { indent }, row]
            };
            Structure::Places((0..sites).map(place).collect())
        }
        Ok(_) | Err(_) => Structure::Ring,
    }
}

/// The keys that clients have written or deleted last, in their order.
fn latest_keys(moment: &Illustrated<'_, AntiEntropy>) -> Vec<Key> {
    let kinds = [note::WRITES, note::DELETES, note::DELETES_WITHOUT_CERTIFICATE];
    let mut names: Vec<Value> = Vec::new();
    for (.., note) in moment.past.notes(&kinds).iter().rev() {
        if names.len() < KEYS_SHOWN && !names.contains(&note.args[0]) {
            names.push(note.args[0]);
        }
    }
    let keys = (0..moment.config.keys).map(Key).filter(|key| names.contains(&(*key).into()));
    keys.take(names.len()).collect()
}

/// A value that names a colour has that one, and any other that of the site where it was written.
fn tint_of(value: Value, writer: NodeId) -> Tint {
    const COLOURS: [&str; 6] = ["blue", "red", "green", "amber", "violet", "teal"];
    let is_colour = matches!(value, Value::Label(name) if COLOURS.contains(&name.as_str()));
    if is_colour { Tint::Of(value) } else { Tint::node(writer) }
}

fn tint(item: &Item) -> Tint {
    item.value.map_or(Tint::Plain, |value| tint_of(value.into(), item.timestamp.by))
}

fn value(item: &Item) -> Phrase {
    item.value.map_or_else(|| Phrase::new("deleted"), Phrase::of)
}

/// The timestamp of the latest version that a site has of these keys.
fn status(node: Option<&Node>, store: &Store, keys: &[Key], is_compared: bool) -> Phrase {
    let latest = keys.iter().filter_map(|key| store.get(key)).max_by_key(|item| item.timestamp);
    match latest {
        _ if is_compared => Phrase::new("keys").with("count", store.len() as u64),
        Some(item) => Phrase::new("stamp").with("time", item.timestamp.time.since(Time::ZERO)),
        None if node.is_some_and(|node| !node.dormant.is_empty()) => Phrase::new("remembers"),
        None => Phrase::new("has-nothing"),
    }
}

fn version(key: Key, item: &Item) -> Phrase {
    Phrase::new("version").with("key", key).with_phrase("value", value(item))
}

/// What a site has of these keys; below a death certificate, what is left of its lifetime.
fn versions(
    moment: &Illustrated<'_, AntiEntropy>,
    site: NodeId,
    store: &Store,
    keys: &[Key],
) -> Row {
    let node = moment.storages[site.index()].node.as_ref();
    let cell = |key: &Key| match store.get(key) {
        Some(item) => Some(Cell::new(version(*key, item), tint(item), true)),
        None => {
            let words = Phrase::new("dormant").with("key", *key);
            node?.dormant.contains_key(key).then(|| Cell::new(words, Tint::Plain, false))
        }
    };
    let cells = Content::Cells(keys.iter().filter_map(cell).collect(), 0);
    let row = Row::new(Phrase::default(), cells).on_disk();
    let (now, lifetime) = (moment.clocks[site.index()], moment.config.certificate_lifetime.0);
    match keys.iter().filter_map(|key| store.get(key)).find(|item| item.is_certificate()) {
        Some(item) => row.with_bar(lifetime.saturating_sub(item.age(now).0), lifetime),
        None => row,
    }
}

/// A line for each message with versions, which names the first one.
fn in_flight(moment: &Illustrated<'_, AntiEntropy>) -> Vec<Trace> {
    let arrow = |(from, to, message): &(NodeId, NodeId, &Message)| {
        let Message::Items { items, .. } = message else { return None };
        let (key, item) = items.first()?;
        let mut line = Trace::line(*from, *to).weak().saying(version(*key, item));
        line.tint = tint(item);
        Some(line)
    };
    moment.in_flight.iter().filter_map(arrow).take(ARROWS_MAX).collect()
}

/// For each site that has a version of a key, an arrow from the site from which it took that.
fn sources(moment: &Illustrated<'_, AntiEntropy>, stores: &[&Store], key: Key) -> Vec<Trace> {
    let kinds = [note::WRITES, note::DELETES, note::AWAKENS_CERTIFICATE];
    let taken = [note::TAKES, note::TAKES_CERTIFICATE, note::TAKES_EARLIER];
    let mut last: BTreeMap<NodeId, Value> = BTreeMap::new();
    for (_, site, note) in moment.past.notes(&[kinds, taken].concat()) {
        if let [name, second, third, _] = note.args
            && name == key.into()
        {
            last.insert(site, if note.kind == note::TAKES { third } else { second });
        }
    }
    let arrow = |(site, from): (NodeId, Value)| {
        let Value::Node(from) = from else { return None };
        Some(Trace::arrow(from, site, tint(stores[site.index()].get(&key)?)))
    };
    last.into_iter().filter_map(arrow).collect()
}

/// How many sites have which version.
fn tally(stores: &[&Store], keys: &[Key]) -> Phrase {
    let mut counts = BTreeMap::new();
    for (store, key) in stores.iter().flat_map(|store| keys.iter().map(move |key| (store, key))) {
        if let Some(item) = store.get(key) {
            *counts.entry((*key, item.value)).or_insert(0_u32) += 1;
        }
    }
    let sites = stores.len() as u64;
    let part = |((key, value), count): (&(Key, Option<Decree>), &u32)| {
        let phrase = Phrase::new("spread").with("key", *key).with("value", *value);
        phrase.with("count", *count).with("sites", sites)
    };
    match counts.is_empty() {
        true => Phrase::new("all-empty"),
        false => Phrase::list(counts.iter().take(KEYS_SHOWN).map(part)),
    }
}
