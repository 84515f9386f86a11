//! Who is responsible for an email: a bar while a server keeps it, and one while it is in an inbox.

use super::{IN_TRANSIT, Moment};
use crate::mail::protocol_info::{INFO, note};
use crate::shared::declare::lane_bars::{latest, switch};
use crate::shared::declare::past_messages::arrived;
use crate::shared::declare::service_lanes::bar;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneEvent, LaneMessages, Lanes, Noted, Phrase, Tint,
};

/// The notes with which a server sends an email.
const SENDINGS: &[u8] = &[note::KEEPS, note::TRIES_AGAIN];
/// Among how many of the newest emails of a queue or an inbox a Message-ID is looked for.
const SEARCHED_MAX: usize = 16;

/// The repeats to a server that has crashed have numbers in place of the text of the email.
pub(super) fn with_attempts(moment: &Moment<'_>) -> Lanes {
    let mut lanes = lanes(moment, |_| Phrase::new("delivers"));
    let (sendings, crashes) = (latest(moment.notes(SENDINGS)), moment.past.crashes());
    for (place, sending) in sendings.iter().enumerate() {
        let Some(next) = sending.node_id("next") else { continue };
        let same = sendings[..=place].iter().rev().filter(|other| is_same_hop(other, sending));
        let repeats = same.take_while(|other| other.kind == note::TRIES_AGAIN).count() as u64;
        if repeats > 0 && crashes.iter().any(|(time, node)| *node == next && *time < sending.time) {
            let words = Some(Phrase::new("attempt").with("number", repeats + 1));
            let arrow = LaneArrow::sent(sending.node, sending.time, words, Tint::Plain);
            lanes.arrows.push(arrow.with_peer(next));
        }
    }
    lanes
}

/// The messages and the inboxes name the Message-IDs.
pub(super) fn with_ids(moment: &Moment<'_>) -> Lanes {
    let mut lanes = lanes(moment, |delivery| match id_of(moment, delivery) {
        Some(id) => Phrase::new("delivers-id").with("id", id),
        None => Phrase::new("delivers"),
    });
    for sending in latest(moment.notes(SENDINGS)) {
        if let (Some(id), Some(next)) = (id_of(moment, &sending), sending.node_id("next")) {
            let words = Phrase::new("with-id").with("text", sending.value("mail")).with("id", id);
            let arrow = LaneArrow::sent(sending.node, sending.time, Some(words), IN_TRANSIT);
            lanes.arrows.push(arrow.with_peer(next));
        }
    }
    lanes
}

/// The Message-ID of the email in a note, if all copies with its text on the disks have the same.
fn id_of(moment: &Moment<'_>, noted: &Noted) -> Option<u32> {
    let copies = moment.nodes().flat_map(|(.., disk)| {
        let queued = disk.queue.iter().rev().take(SEARCHED_MAX).map(|queued| &queued.mail);
        queued.chain(disk.mailbox.iter().rev().take(SEARCHED_MAX))
    });
    let text = noted.value("mail");
    let mut same = copies.filter(|mail| text == mail.text.into());
    let id = same.next()?.id;
    same.all(|mail| mail.id == id).then_some(id.number)
}

fn is_same_hop(one: &Noted, other: &Noted) -> bool {
    one.node == other.node
        && ["mail", "next"].iter().all(|name| one.value(name) == other.value(name))
}

/// `delivered` gives the words for an email that comes into an inbox.
fn lanes(moment: &Moment<'_>, delivered: impl Fn(&Noted) -> Phrase) -> Lanes {
    const KINDS: &[u8] = &[
        note::DELIVERS,
        note::DELIVERS_TWICE,
        note::DELIVERS_RETURN,
        note::KNOWS_MAIL,
        note::RETURNS,
        note::SETS_ASIDE,
        note::TRIES_AGAIN,
    ];
    let mut lanes = Lanes::new(moment.node_ids());
    if moment.config.sabotage.delete_early {
        // No server waits for a reply.
        lanes.messages = LaneMessages::Only(&["mail", "bounce"]);
    }
    let notes = latest(moment.notes(KINDS));
    for (place, noted) in notes.iter().enumerate() {
        let Noted { time, node, .. } = *noted;
        let event = |id, tint| LaneEvent::new(node, time, Some(Phrase::new(id)), tint);
        let mut inbox =
            |words, tint| switch(&mut lanes.bars, node, time, Some(Cell::new(words, tint, true)));
        let is_second_copy = |next: &Noted| {
            matches!(next.kind, note::KNOWS_MAIL | note::DELIVERS_TWICE)
                && next.value("mail") == noted.value("mail")
        };
        match noted.kind {
            note::DELIVERS => inbox(delivered(noted), Tint::Good),
            note::DELIVERS_TWICE => inbox(Phrase::new("delivers-again"), Tint::Warning),
            note::DELIVERS_RETURN => inbox(Phrase::new("delivers-bounce"), Tint::Warning),
            note::KNOWS_MAIL => lanes.events.push(event("discards", Tint::Good).refusal()),
            note::TRIES_AGAIN if notes.get(place + 1).is_some_and(is_second_copy) => {
                lanes.events.push(event("sends-again", Tint::Warning));
            }
            note::TRIES_AGAIN => {}
            _ => lanes.events.push(event("gives-up", Tint::Warning).refusal()),
        }
    }
    lanes.bars.extend(without_copy(moment));
    for server in moment.node_ids() {
        lanes.bars.extend(kept(moment, server));
    }
    lanes
}

/// For each server that has deleted the latest such email early, the time until its delivery.
fn without_copy(moment: &Moment<'_>) -> Vec<Bar> {
    let mut notes = latest(moment.notes(&[note::DELETES_EARLY, note::DELIVERS]));
    let last = notes.iter().rfind(|it| it.kind == note::DELETES_EARLY).map(|it| it.value("mail"));
    notes.retain(|noted| Some(noted.value("mail")) == last);
    let mut bars = Vec::new();
    for &Noted { time, node, .. } in notes.iter().filter(|it| it.kind == note::DELETES_EARLY) {
        let delivery = notes.iter().find(|noted| noted.kind == note::DELIVERS && noted.time > time);
        switch(&mut bars, node, time, None);
        let cell = Cell::new(Phrase::new("no-copy"), Tint::Warning, false);
        bars.push(bar(node, time, delivery.map(|delivery| delivery.time), cell));
    }
    bars
}

/// A bar for each email in a server's queue, until the next server has accepted it or this one has
/// given it up.
fn kept(moment: &Moment<'_>, server: NodeId) -> Vec<Bar> {
    let mut own =
        latest(moment.notes(&[note::KEEPS, note::RETURNS, note::SETS_ASIDE, note::DELETES_EARLY]));
    own.retain(|noted| noted.node == server);
    let queue = &moment.storages[server.index()].disk.queue;
    let mut replies = latest(arrived(moment.past, &INFO, server, "accepted"));
    let mut bars = Vec::new();
    for (place, keeps) in own.iter().enumerate().filter(|(_, noted)| noted.kind == note::KEEPS) {
        let later = own[place + 1..].iter().find(|other| is_same_hop(other, keeps));
        let mut until = later.filter(|later| later.kind != note::KEEPS).map(|end| end.time);
        if later.is_some() || queue.iter().all(|it| keeps.value("mail") != it.mail.text.into()) {
            let reply = replies.iter().position(|reply| {
                let is_in_time =
                    reply.asked >= Some(keeps.time) && until.is_none_or(|end| reply.time < end);
                is_in_time && keeps.node_id("next") == Some(reply.from)
            });
            until = reply.map(|reply| replies.remove(reply).time).or(until);
            if until <= Some(keeps.time) {
                continue;
            }
        }
        let is_bounce =
            own[..place].last().is_some_and(|it| it.time == keeps.time && it.kind == note::RETURNS);
        let (id, tint) = if is_bounce { ("bounce", Tint::Warning) } else { ("stores", IN_TRANSIT) };
        bars.push(bar(server, keeps.time, until, Cell::new(Phrase::new(id), tint, true)));
    }
    bars
}
