//! Who is responsible for an email: a bar while a server keeps it, and one while it is in an inbox.

use crate::mail::protocol_info::{INFO, note};
use crate::mail::{Mail, StoreAndForward};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::service_lanes::{arrivals, bar};
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Bar, Cell, Illustrated, LaneArrow, LaneEvent, LaneMessages, Lanes, PastNote, Phrase, Tint,
};
use faultline_kernel::{NodeId, Note, Value};

/// The notes that are dots on the lanes, each with its words and colour.
const EVENTS: [(u8, &str, Tint); 3] = [
    (note::KNOWS_MAIL, "discards", Tint::Good),
    (note::RETURNS, "gives-up", Tint::Warning),
    (note::SETS_ASIDE, "gives-up", Tint::Warning),
];
/// The notes with which the bar of an inbox begins.
const INBOX: [(u8, &str, Tint); 3] = [
    (note::DELIVERS, "delivers", Tint::Good),
    (note::DELIVERS_TWICE, "delivers-again", Tint::Warning),
    (note::DELIVERS_RETURN, "delivers-bounce", Tint::Warning),
];
/// The notes with which a server ends its responsibility without an acceptance.
const ENDS: [u8; 3] = [note::RETURNS, note::SETS_ASIDE, note::DELETES_EARLY];

type Moment<'a> = Illustrated<'a, StoreAndForward>;

pub(super) fn lanes(moment: &Moment<'_>, is_alone: bool) -> Lanes {
    let mut lanes = Lanes::new(moment.members.iter().map(|member| member.id).collect());
    lanes.filled_width = if is_alone { 40 } else { 0 };
    // What the sender is told matters where that may be wrong.
    let sabotage = moment.config.sabotage;
    lanes.clients_above = u8::from(is_alone && (sabotage.delete_early || sabotage.accept_early));
    let looks = |table: &[(u8, &'static str, Tint)]| {
        let kinds: Vec<u8> = table.iter().map(|it| it.0).collect();
        let look = |(time, node, told): PastNote| {
            let (_, id, tint) = table.iter().find(|it| it.0 == told.kind)?;
            let words = delivered_id(moment, node, &told).unwrap_or_else(|| Phrase::new(id));
            Some((time, node, words, *tint))
        };
        latest(moment.past.notes(&kinds)).into_iter().filter_map(look).collect::<Vec<_>>()
    };
    for (time, node, words, tint) in looks(&INBOX) {
        switch(&mut lanes.bars, node, time, Some(Cell::new(words, tint, true)));
    }
    for (time, node, words, tint) in looks(&EVENTS) {
        lanes.events.push(LaneEvent::new(node, time, Some(words), tint).refusal());
    }
    lanes.events.extend(needless_retries(moment));
    lanes.events.sort_by_key(|event| event.time);
    lanes.bars.extend(without_copy(moment));
    if sabotage.delete_early {
        lanes.messages = LaneMessages::Only(&["mail", "bounce"]);
    }
    let notes = latest(moment.past.notes(&[&ENDS[..], &[note::KEEPS]].concat()));
    for member in moment.members {
        let own: Vec<_> = notes.iter().filter(|it| it.1 == member.id).collect();
        lanes.bars.extend(kept(moment, member.id, &own));
    }
    if moment.focus == "ids" {
        lanes.arrows = with_ids(moment);
    } else {
        lanes.arrows = attempts(moment);
    }
    lanes
}

/// Where Message-IDs are the subject, an inbox says which one it has got.
fn delivered_id(moment: &Moment<'_>, server: NodeId, told: &Note) -> Option<Phrase> {
    if moment.focus != "ids" || told.kind != note::DELIVERS {
        return None;
    }
    let inbox = moment.storages[server.index()].disk.mailbox.iter().rev().take(16);
    let mut same = inbox.filter(|it| told.args[0] == it.text.into());
    let id = same.next()?.id;
    same.all(|it| it.id == id).then(|| Phrase::new("delivers-id").with("id", id.number))
}

/// The attempts that brought a second copy to an inbox.
fn needless_retries(moment: &Moment<'_>) -> Vec<LaneEvent> {
    let kinds = [note::TRIES_AGAIN, note::KNOWS_MAIL, note::DELIVERS_TWICE];
    let retry = |pair: &[PastNote]| {
        let [(time, node, tries), (.., next)] = pair else { return None };
        let is_it =
            tries.kind == kinds[0] && next.kind != kinds[0] && tries.args[0] == next.args[0];
        is_it.then(|| LaneEvent::new(*node, *time, Some(Phrase::new("sends-again")), Tint::Warning))
    };
    latest(moment.past.notes(&kinds)).windows(2).filter_map(retry).collect()
}

/// For each server that has deleted the latest such email early, the time until its delivery.
fn without_copy(moment: &Moment<'_>) -> Vec<Bar> {
    let notes = latest(moment.past.notes(&[note::DELETES_EARLY, note::DELIVERS]));
    let last = notes.iter().rfind(|it| it.2.kind == note::DELETES_EARLY);
    let own = || notes.iter().filter(|it| last.is_some_and(|last| last.2.args[0] == it.2.args[0]));
    let mut bars = Vec::new();
    for &(time, node, _) in own().filter(|it| it.2.kind == note::DELETES_EARLY) {
        let delivery = own().find(|it| it.2.kind == note::DELIVERS && it.0 > time);
        switch(&mut bars, node, time, None);
        let cell = Cell::new(Phrase::new("no-copy"), Tint::Warning, false);
        bars.push(bar(node, time, delivery.map(|it| it.0), cell));
    }
    bars
}

/// The repeats to a server that has crashed have numbers in place of the text of the email.
fn attempts(moment: &Moment<'_>) -> Vec<LaneArrow> {
    let notes = latest(moment.past.notes(&[note::KEEPS, note::TRIES_AGAIN]));
    let crashes = moment.past.crashes();
    let arrow = |(place, (time, node, told)): (usize, &PastNote)| {
        let [_, Value::Node(next), ..] = told.args else { return None };
        let same = notes[..=place]
            .iter()
            .rev()
            .filter(|it| it.1 == *node && it.2.args[..2] == told.args[..2]);
        let repeats = same.take_while(|it| it.2.kind == note::TRIES_AGAIN).count() as u64;
        let words = Some(Phrase::new("attempt").with("number", repeats + 1));
        let is_numbered = repeats > 0 && crashes.iter().any(|it| it.1 == next && it.0 < *time);
        is_numbered.then(|| LaneArrow::sent(*node, *time, words, Tint::Plain).with_peer(next))
    };
    notes.iter().enumerate().filter_map(arrow).collect()
}

/// A bar for each email in a server's queue, until the next server has accepted it.
fn kept(moment: &Moment<'_>, server: NodeId, notes: &[&PastNote]) -> Vec<Bar> {
    let queue = &moment.storages[server.index()].disk.queue;
    let (mut accepted, mut bars) =
        (arrivals(moment.past, &INFO, server, &["accepted"]), Vec::new());
    for (place, &&(from, _, told)) in notes.iter().enumerate() {
        let (note::KEEPS, [text, next, ..]) = (told.kind, told.args) else { continue };
        let is_bounce =
            notes[..place].last().is_some_and(|it| it.0 == from && it.2.kind == note::RETURNS);
        let later = notes[place + 1..].iter().find(|it| it.2.args[..2] == [text, next]);
        let mut until = later.filter(|it| ENDS.contains(&it.2.kind)).map(|it| it.0);
        let is_queued = later.is_none() && queue.iter().any(|it| text == it.mail.text.into());
        if !is_queued {
            let reply = accepted.iter().position(|it| {
                let is_in_time = it.asked >= Some(from) && until.is_none_or(|end| it.time < end);
                is_in_time && next == it.from.into()
            });
            until = reply.map(|reply| accepted.remove(reply).time).or(until);
        }
        if is_queued || until > Some(from) {
            let (words, tint) = match is_bounce {
                true => (Phrase::new("bounce"), Tint::Warning),
                false => (Phrase::new("stores"), Tint::Hue(1)),
            };
            bars.push(bar(server, from, until, Cell::new(words, tint, true)));
        }
    }
    bars
}

/// The emails with their Message-IDs, which the copies on the disks tell.
fn with_ids(moment: &Moment<'_>) -> Vec<LaneArrow> {
    let mut mails: Vec<&Mail> = Vec::new();
    for (_, _, disk) in moment.nodes() {
        mails.extend(latest(disk.queue.iter().map(|it| &it.mail).collect()));
        mails.extend(disk.mailbox.iter().rev().take(16));
    }
    let arrow = |(time, node, told): PastNote| {
        let [text, Value::Node(next), ..] = told.args else { return None };
        let mut same = mails.iter().filter(|it| text == it.text.into());
        let id = same.next()?.id;
        let words = Phrase::new("with-id").with("text", text).with("id", id.number);
        let arrow = LaneArrow::sent(node, time, Some(words), Tint::Hue(1)).with_peer(next);
        same.all(|it| it.id == id).then_some(arrow)
    };
    let sendings = latest(moment.past.notes(&[note::KEEPS, note::TRIES_AGAIN]));
    sendings.into_iter().filter_map(arrow).collect()
}
