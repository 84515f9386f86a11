//! The graph, from which every view starts: the version that each site has of the key that was
//! changed last.

use super::super::show::NAMED_KEYS;
use super::{CHANGES, Moment, store, tint, version};
use crate::antientropy::item::{Item, Key};
use crate::antientropy::protocol_info::note;
use alloc::format;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Card, Content, Graph, Illustration, Phrase, Row, SideCount, Sign, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

pub(super) fn picture(moment: &Moment<'_>, keys: &[Key]) -> Illustration {
    let change = moment.notes(&CHANGES).pop();
    let changed = change.map(|change| change.value("key"));
    let key = keys.iter().copied().find(|key| changed == Some((*key).into())).unwrap_or(Key(0));
    let sites = moment.node_ids();
    let versions = sites.iter().map(|site| store(moment, *site).get(&key));
    let newest = versions.clone().flatten().max_by_key(|item| item.timestamp);
    let value = |item: Option<&Item>| Value::from(item.and_then(|item| item.value));
    // The last change may have left no version behind, as a deletion without a certificate does.
    let current = match change {
        Some(change) if change.kind != note::WRITES => Value::Nothing,
        Some(write) if newest.is_none_or(|item| item.timestamp.time < write.time) => {
            write.value("value")
        }
        Some(_) | None => value(newest),
    };

    let mut times: Vec<Time> = versions.clone().flatten().map(|item| item.timestamp.time).collect();
    times.dedup();

    let mut graph = Graph::of_boxes(2);
    graph.count = SideCount::Nodes(versions.map(|item| value(item) == current).collect());
    graph.routine = Some(Phrase::new("routine"));
    Illustration {
        cards: sites.iter().map(|site| card(moment, *site, key, &times)).collect(),
        graph: Some(graph),
        ..Illustration::default()
    }
}

/// Says which clocks are wrong, since their times decide between versions.
pub(super) fn with_clock_errors(mut picture: Illustration, moment: &Moment<'_>) -> Illustration {
    for (card, clock) in picture.cards.iter_mut().zip(moment.clocks.iter()) {
        let error = Span(clock.0.abs_diff(moment.now.0));
        let words = Phrase::new(if *clock > moment.now { "ahead" } else { "behind" });
        card.chip = (error >= Span::millis(1)).then(|| (words.with("error", error), Tint::Warning));
    }
    picture
}

fn card(moment: &Moment<'_>, site: NodeId, key: Key, times: &[Time]) -> Card {
    let item = store(moment, site).get(&key);
    let is_dormant = moment.memory(site).is_some_and(|node| node.dormant.contains_key(&key));
    let words = match item {
        Some(item) => item.value.map_or_else(|| Phrase::new("marked-deleted"), Phrase::of),
        None if is_dormant => Phrase::new("is-dormant"),
        None => Phrase::new("absent"),
    };
    let colour = item.map_or(Tint::Quiet, tint);
    let field = NAMED_KEYS.get(usize::from(key.0)).map_or(&[][..], core::slice::from_ref);
    let held = Row::new(Phrase::new("key").with("key", key), Content::Words(words, colour));

    let mut card = Card::new(Sign::new("Database"), None);
    (card.tint, card.is_filled) = (Some(colour), item.is_some());
    card.rows.push(held.on_disk().showing(field));
    if let Some(item) = item {
        card.rows.push(timestamp(moment, site, item, times));
        // Released links point at this row.
        let words = Content::Words(version(key, item), colour);
        card.rows.push(Row::new(Phrase::default(), words).on_disk().detail());
    }
    card
}

/// Where and when a version was written. A death certificate has a bar for its remaining life.
fn timestamp(moment: &Moment<'_>, site: NodeId, item: &Item, times: &[Time]) -> Row {
    let time = Content::plain(distinct_time(item.timestamp.time, times));
    let row = Row::new(Phrase::new("written-by").with("site", item.timestamp.by), time).on_disk();
    if !item.is_certificate() {
        return row;
    }
    let lifetime = moment.config.certificate_lifetime.0;
    row.with_bar(lifetime.saturating_sub(item.age(moment.clocks[site.index()]).0), lifetime)
}

/// A time with enough digits to tell it from the others. Usually it is rounded to milliseconds, and
/// from a second on to tenths of a second.
fn distinct_time(time: Time, others: &[Time]) -> Phrase {
    let rounded = |time: Time, unit: u64| time.0.saturating_add(unit / 2) / unit;
    let is_ambiguous =
        |unit| others.iter().any(|it| *it != time && rounded(*it, unit) == rounded(time, unit));
    if time.0 >= 1_000 && is_ambiguous(1_000) {
        let fraction = Phrase::text(format!("{:03}", time.0 % 1_000));
        Phrase::new("exact-time").with("millis", time.0 / 1_000).with_phrase("fraction", fraction)
    } else if time.0 >= 1_000_000 && is_ambiguous(100_000) {
        Phrase::new("time-in-millis").with("millis", rounded(time, 1_000))
    } else {
        Phrase::of(time.since(Time::ZERO))
    }
}
