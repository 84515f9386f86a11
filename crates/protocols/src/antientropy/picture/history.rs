//! A lane for each site, with a bar for what it held, and an arrow for each version that was sent.

use super::{returns, tally, tint_of};
use crate::antientropy::item::{Key, Store};
use crate::antientropy::protocol_info::note;
use crate::antientropy::{AntiEntropy, Message};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Card, Cell, Content, Figure, FigurePlace, Illustrated, Illustration, LaneArrow, LaneEvent,
    LaneMessages, Lanes, PastNote, Phrase, Row, Sign, Tint,
};
use faultline_kernel::{NodeId, Span, Time, Value};

/// The notes by which a site changes what it holds.
const CHANGES: [u8; 9] = [
    note::WRITES,
    note::DELETES,
    note::DELETES_WITHOUT_CERTIFICATE,
    note::TAKES,
    note::TAKES_CERTIFICATE,
    note::TAKES_EARLIER,
    note::DISCARDS_CERTIFICATE,
    note::KEEPS_DORMANT,
    note::AWAKENS_CERTIFICATE,
];
/// How many of the latest ones are read.
const CHANGES_MAX: usize = 256;
/// Up to so many sites have the space to show their clocks.
const CLOCKS_MAX: usize = 4;
/// The axis is even, so that lifetimes can be compared. It shows at most so much time.
const WINDOW_MAX: Span = Span::millis(6_000);
/// Without death certificates there are no lifetimes, and less is enough.
const SHORT_WINDOW: Span = Span::millis(900);
/// The least that is shown right after a deletion.
const CLOSE_WINDOW: Span = Span::millis(300);
/// For so long an exchange counts as one of the latest.
const LATELY: Span = Span::millis(140);

type Moment<'a> = Illustrated<'a, AntiEntropy>;

/// What a site has of a key.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Held {
    Nothing,
    /// A value, with its colour.
    Value(Value, Tint),
    Certificate,
    Dormant,
}

/// What a site has of each key that is shown.
type Holdings = [Held; super::KEYS_SHOWN];
const EMPTY: Holdings = [Held::Nothing; super::KEYS_SHOWN];

/// Makes the lanes the whole stage. In the focus `exchanges` they have every message.
pub(super) fn show(
    moment: &Moment<'_>,
    stores: &[&Store],
    keys: &[Key],
    picture: &mut Illustration,
) {
    let shows_all = moment.focus == "exchanges";
    let mut lanes = Lanes::new(moment.members.iter().map(|site| site.id).collect());
    lanes.messages = if shows_all { LaneMessages::All } else { LaneMessages::Only(&["items"]) };
    let deleted = moment.past.notes(&[note::DELETES]).pop().map(|(time, ..)| time);
    let longest = match deleted {
        _ if moment.config.sabotage.no_certificates => SHORT_WINDOW,
        // A new certificate gets a third of the axis.
        Some(time) => Span(3 * moment.now.since(time).0).clamp(CLOSE_WINDOW, WINDOW_MAX),
        None => WINDOW_MAX,
    };
    lanes.window = (!shows_all).then(|| moment.now.since(Time::ZERO).min(longest));
    let histories = histories(moment, stores, keys, &mut lanes);
    // Once a key is deleted, the way in which its value once spread only distracts.
    // Where values are swapped for ever, so do all but the latest exchanges.
    let lately = Time(moment.now.0.saturating_sub(LATELY.0));
    let swaps = (!moment.past.notes(&[note::TAKES_EARLIER]).is_empty()).then_some(lately);
    let newest = lanes.events.last().map(|event| event.tint).filter(|_| swaps.is_some());
    if let Some(begin) = deleted.max(swaps).filter(|_| !shows_all) {
        for arrow in &mut lanes.arrows {
            arrow.is_hidden = arrow.time < begin && Some(arrow.tint) != newest;
        }
    }
    refusals(moment, &histories, &mut lanes);
    if !shows_all {
        returns::show(moment, &mut lanes);
    }
    lanes.arrows.extend(in_flight(moment, keys));
    let crashes = moment.past.crashes();
    for (member, history) in moment.members.iter().zip(&histories) {
        let mut present = EMPTY;
        for (held, key) in present.iter_mut().zip(keys) {
            *held = held_now(moment, stores, member.id, *key);
        }
        lanes.bars.extend(bars(member.id, history, present, keys, &crashes));
        let (mut card, look) = (Card::new(Sign::new("Database"), None), look(present, keys));
        card.tint = Some(look.as_ref().map_or(Tint::Quiet, |look| look.tint));
        card.status = Some(look.map_or_else(|| Phrase::new("has-nothing"), |look| look.text));
        if stores.len() <= CLOCKS_MAX {
            let clock = Phrase::of(rounded(moment.clocks[member.id.index()]));
            card.rows.push(Row::memory("clock", Content::plain(clock)));
        }
        picture.cards[member.id.index()] = card;
    }
    if let Some(newest) = newest {
        lanes.bars.iter_mut().for_each(|bar| bar.cell.filled &= bar.cell.tint == newest);
    }
    // Where values compete among many sites, each meeting needs its space.
    if keys.len() == 1
        && stores.len() > CLOCKS_MAX
        && deleted.is_none()
        && moment.past.notes(&[note::WRITES]).len() > 1
    {
        lanes.window = None;
        returns::add_timestamps(moment, &mut lanes);
        returns::keep_meetings(&mut lanes);
    }
    returns::mark_gaps(moment, &mut lanes);
    lanes.events.sort_by_key(|event| event.time);
    picture.tally = Some((tally(stores, keys), Tint::Plain));
    hide_bygones(moment, &mut lanes);
    returns::keep_three(moment, &mut lanes);
    picture.stage_needed = (lanes.nodes.len() <= CLOCKS_MAX).then_some([790, 440]);
    (picture.figure, picture.figure_place) = (Some(Figure::Lanes(lanes)), FigurePlace::Alone);
}

/// Once a certificate has been discarded, the way in which it spread only distracts.
fn hide_bygones(moment: &Moment<'_>, lanes: &mut Lanes) {
    let ended = moment.past.notes(&[note::DISCARDS_CERTIFICATE]).first().map(|it| it.0);
    for arrow in lanes.arrows.iter_mut().filter(|_| lanes.messages != LaneMessages::All) {
        arrow.is_hidden |= Some(arrow.time) < ended;
    }
}

/// A version that brought nothing new is left out, unless it was another value than the site's.
fn refusals(moment: &Moment<'_>, histories: &[Vec<(Time, Holdings)>], lanes: &mut Lanes) {
    for (time, site, told) in moment.past.notes(&[note::KEEPS]).into_iter().rev().take(CHANGES_MAX)
    {
        let Value::Node(from) = told.args[1] else { continue };
        let held = |site: NodeId| histories[site.index()].iter().rfind(|it| it.0 <= time);
        let mut arrow = LaneArrow::received(site, time, None, Tint::Quiet);
        arrow.is_hidden = lanes.messages != LaneMessages::All;
        if let [Some(Held::Value(own, kept)), Some(Held::Value(other, tint))] =
            [site, from].map(|it| held(it).map(|it| it.1[0]))
            && own != other
        {
            (arrow.tint, arrow.is_hidden) = (tint, false);
            let words = Phrase::new("keeps").with("value", own);
            lanes.events.push(LaneEvent::new(site, time, Some(words), kept).refusal());
        }
        lanes.arrows.push(arrow);
    }
}

/// The versions on their way, and the timestamps that are about to meet a dormant certificate.
fn in_flight(moment: &Moment<'_>, keys: &[Key]) -> Vec<LaneArrow> {
    let arrow = |(from, to, message): &(NodeId, NodeId, &Message)| {
        let (words, tint) = match message {
            Message::Items { items, .. } => {
                let (key, item) = items.iter().find(|(key, _)| keys.contains(key))?;
                let words = item.value.map(|value| Phrase::new("holds").with("value", value));
                let words = words.unwrap_or_else(|| Phrase::new("certificate"));
                (words.with("key", *key), super::tint(item))
            }
            Message::Timestamps { timestamps, .. } => {
                let dormant = &moment.storages[to.index()].node.as_ref()?.dormant;
                let (key, _) = timestamps.iter().find(|(key, _)| dormant.contains_key(key))?;
                let item = moment.storages[from.index()].disk.items.get(key);
                (Phrase::new("offers").with("key", *key), item.map_or(Tint::Plain, super::tint))
            }
            Message::Digests { .. } => return None,
        };
        Some(LaneArrow::in_flight(*from, *to, Some(words), tint))
    };
    moment.in_flight.iter().filter_map(arrow).take(super::ARROWS_MAX).collect()
}

fn rounded(time: Time) -> Span {
    Span::millis(time.0.saturating_add(500) / 1_000)
}

fn held_now(moment: &Moment<'_>, stores: &[&Store], site: NodeId, key: Key) -> Held {
    let node = moment.storages[site.index()].node.as_ref();
    match stores[site.index()].get(&key) {
        Some(item) => {
            item.value.map_or(Held::Certificate, |it| Held::Value(it.into(), super::tint(item)))
        }
        None if node.is_some_and(|node| node.dormant.contains_key(&key)) => Held::Dormant,
        None => Held::Nothing,
    }
}

/// For each site, what it held from when on. Adds the writes and the arrows to the lanes.
fn histories(
    moment: &Moment<'_>,
    stores: &[&Store],
    keys: &[Key],
    lanes: &mut Lanes,
) -> Vec<Vec<(Time, Holdings)>> {
    let mut histories: Vec<Vec<(Time, Holdings)>> = alloc::vec![Vec::new(); stores.len()];
    let notes = moment.past.notes(&CHANGES);
    for change @ &(time, site, told) in &notes[notes.len().saturating_sub(CHANGES_MAX)..] {
        let [name, second, third, _] = told.args;
        let Some(place) = keys.iter().position(|key| name == (*key).into()) else { continue };
        let mut holdings = histories[site.index()].last().map_or(EMPTY, |last| last.1);
        let sender = if told.kind == note::TAKES { third } else { second };
        let sender = if let Value::Node(sender) = sender { Some(sender) } else { None };
        let senders = sender.iter().flat_map(|sender| histories[sender.index()].iter().rev());
        let mut values = senders.map(|it| it.1[place]).filter(|it| matches!(it, Held::Value(..)));
        holdings[place] = match told.kind {
            note::WRITES => Held::Value(second, tint_of(second, site)),
            note::TAKES => values
                .find(|it| matches!(it, Held::Value(value, _) if *value == second))
                .unwrap_or_else(|| Held::Value(second, tint_of(second, site))),
            // This note does not name the value: it is the sender's last one that differs.
            note::TAKES_EARLIER => {
                values.find(|it| *it != holdings[place]).unwrap_or(Held::Nothing)
            }
            note::DELETES | note::TAKES_CERTIFICATE | note::AWAKENS_CERTIFICATE => {
                Held::Certificate
            }
            note::KEEPS_DORMANT => Held::Dormant,
            _ => Held::Nothing,
        };
        let tint = if let Held::Value(_, tint) = holdings[place] { tint } else { Tint::Plain };
        if sender.is_some() {
            let words = look(holdings, keys).filter(|_| lanes.messages == LaneMessages::All);
            lanes.arrows.push(LaneArrow::received(site, time, words.map(|it| it.text), tint));
        }
        lanes.events.extend(event(moment, stores, keys[place], change, tint));
        histories[site.index()].push((time, holdings));
    }
    histories
}

/// What a client has asked for, and a certificate that awakens.
fn event(
    moment: &Moment<'_>,
    stores: &[&Store],
    key: Key,
    &(time, site, told): &PastNote,
    tint: Tint,
) -> Option<LaneEvent> {
    let words = match told.kind {
        note::WRITES => {
            // The note has no timestamp. A site may still have it, or else the clock is true.
            let mut items = stores.iter().filter_map(|store| store.get(&key));
            let item = items.find(|it| it.timestamp.by == site && told.args[1] == it.value.into());
            let is_true =
                moment.clocks[site.index()] == moment.now && told.args[2] == Value::Nothing;
            let stamp = item.map(|item| item.timestamp.time).or(is_true.then_some(time));
            Phrase::new("written").with("time", stamp.map(rounded))
        }
        note::DELETES | note::DELETES_WITHOUT_CERTIFICATE => Phrase::new("deleted"),
        note::AWAKENS_CERTIFICATE => Phrase::new("awakens"),
        _ => return None,
    };
    Some(LaneEvent::new(site, time, Some(words), tint))
}

/// A bar for each time in which a site held the same. A lost disk leaves no note, so a bar ends at
/// a crash if what follows shows that the site no longer had it.
fn bars(
    site: NodeId,
    history: &[(Time, Holdings)],
    present: Holdings,
    keys: &[Key],
    crashes: &[(Time, NodeId)],
) -> Vec<Bar> {
    let bar = |(place, &(from, holdings)): (usize, &(Time, Holdings))| {
        let mut bar = Bar::new(site, from, look(holdings, keys)?);
        let next = history.get(place + 1);
        bar.until = next.map(|next| next.0);
        if next.map_or(present != holdings, |next| next.1 == holdings) {
            let is_within = |time| from <= time && bar.until.is_none_or(|until| time <= until);
            let crash = crashes.iter().rfind(|it| it.1 == site && is_within(it.0));
            bar.until = crash.map(|crash| crash.0).or(bar.until);
        }
        (bar.until != Some(from)).then_some(bar)
    };
    history.iter().enumerate().filter_map(bar).collect()
}

/// Holdings in words and one colour. Two keys together have a colour of their own.
fn look(holdings: Holdings, keys: &[Key]) -> Option<Cell> {
    let cell = |(held, key): (&Held, &Key)| {
        let (words, tint) = match *held {
            Held::Nothing => return None,
            Held::Value(value, tint) => (Phrase::new("holds").with("value", value), tint),
            Held::Certificate => (Phrase::new("certificate"), Tint::Plain),
            Held::Dormant => (Phrase::new("dormant-certificate"), Tint::Hue(1)),
        };
        Some(Cell::new(words.with("key", *key), tint, true))
    };
    let mut cells: Vec<Cell> = holdings.iter().zip(keys).filter_map(cell).collect();
    if cells.len() < 2 {
        return cells.pop();
    }
    Some(Cell::new(Phrase::list(cells.into_iter().map(|cell| cell.text)), Tint::Good, true))
}
