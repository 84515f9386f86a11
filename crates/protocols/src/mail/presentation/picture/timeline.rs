//! Who is responsible for an email: a bar while a server keeps it, and one while it is in an inbox.

use super::{IN_TRANSIT, Moment};
use crate::mail::protocol_info::note;
use crate::shared::presentation::lane_bars::switch;
use crate::shared::presentation::lane_marks::LaneMarks;
use crate::shared::presentation::recent_past::RecentPast;
use crate::shared::presentation::service_lanes::bar;
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Bar, Cell, LaneArrow, LaneMessages, Lanes, Noted, Phrase, Tint,
};

/// The notes with which a server sends an email.
const SENDINGS: &[u8] = &[note::KEEPS, note::TRIES_AGAIN];
/// Among how many of the newest emails of a queue or an inbox a Message-ID is looked for.
const SEARCHED_MAX: usize = 16;

/// The repeats to a server that has crashed have numbers in place of the text of the email.
pub(super) fn with_attempts(moment: &Moment<'_>) -> Lanes {
    let mut lanes = lanes(moment, |_| Phrase::new("delivers"));
    let (sendings, crashes) = (moment.latest_notes(SENDINGS), moment.past.crashes());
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
    for sending in moment.latest_notes(SENDINGS) {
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
    let mut lanes = Lanes::new(moment.node_ids());
    if moment.config.sabotage.delete_early {
        // No server waits for a reply.
        lanes.messages = LaneMessages::Only(&["mail", "bounce"]);
    }
    let states = [note::DELIVERS, note::DELIVERS_TWICE, note::DELIVERS_RETURN];
    for noted in moment.latest_notes(&states) {
        let cell = match noted.kind {
            note::DELIVERS => Cell::new(delivered(&noted), Tint::Good, true),
            note::DELIVERS_TWICE => Cell::new(Phrase::new("delivers-again"), Tint::Warning, true),
            _ => Cell::new(Phrase::new("delivers-bounce"), Tint::Warning, true),
        };
        switch(&mut lanes.bars, noted.node, noted.time, Some(cell));
    }
    for noted in moment.latest_notes(&[note::KNOWS_MAIL, note::RETURNS, note::SETS_ASIDE]) {
        let is_known = noted.kind == note::KNOWS_MAIL;
        let (id, tint) =
            if is_known { ("discards", Tint::Good) } else { ("gives-up", Tint::Warning) };
        lanes.add_refusal(noted.node, noted.time, Phrase::new(id), tint);
    }
    // Only a repeat that brings a second copy says why it was sent.
    let repeats = moment.latest_notes(&[note::TRIES_AGAIN, note::KNOWS_MAIL, note::DELIVERS_TWICE]);
    for (sent, next) in repeats.iter().zip(repeats.iter().skip(1)) {
        let is_second_copy =
            next.kind != note::TRIES_AGAIN && next.value("mail") == sent.value("mail");
        if sent.kind == note::TRIES_AGAIN && is_second_copy {
            lanes.add_dot(sent.node, sent.time, Phrase::new("sends-again"), Tint::Warning);
        }
    }
    lanes.bars.extend(without_copy(moment));
    lanes.bars.extend(moment.node_ids().into_iter().flat_map(|server| kept(moment, server)));
    lanes
}

/// For each server that has deleted the latest such email early, the time until its delivery. From
/// then on the missing copy is no danger, so it deserves no warning.
fn without_copy(moment: &Moment<'_>) -> Vec<Bar> {
    let mut notes = moment.latest_notes(&[note::DELETES_EARLY, note::DELIVERS]);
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
    let kinds = [note::KEEPS, note::RETURNS, note::SETS_ASIDE, note::DELETES_EARLY];
    let own = moment.notes_of(server, &kinds);
    let queue = &moment.storages[server.index()].disk.queue;
    let mut replies = moment.arrived(server, &["accepted"]);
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
