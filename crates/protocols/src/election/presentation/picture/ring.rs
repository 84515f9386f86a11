//! The ring with the number that each server has sent last.

use super::{Moment, hue, settled_leader, tint};
use crate::election::protocol_info::note;
use crate::election::{Message, RingMessage};
use alloc::vec::Vec;
use faultline_kernel::NodeId;
use faultline_kernel::illustration::{
    Card, Illustration, Noted, Participation, Phrase, Tint, Trail,
};

/// What a server has done with a number.
#[derive(Clone, Copy)]
pub(super) struct Deed {
    pub(super) server: NodeId,
    /// The kind of its note.
    pub(super) kind: u8,
    pub(super) number: u64,
}

impl Deed {
    pub(super) fn is_sending(&self) -> bool {
        matches!(self.kind, note::STARTS | note::PASSES_ON | note::PASSES_ALL)
    }
}

/// Those of the last election.
pub(super) fn deeds(moment: &Moment<'_>) -> Vec<Deed> {
    const KINDS: &[u8] = &[
        note::STARTS,
        note::PASSES_ON,
        note::PASSES_ALL,
        note::STOPS,
        note::REPLACES,
        note::COMES_BACK,
    ];
    let notes = moment.notes(KINDS);
    let last_start = notes.iter().rposition(|noted| noted.kind == note::STARTS).unwrap_or(0);
    let before = notes[..last_start].iter().rposition(|noted| noted.kind == note::COMES_BACK);
    let deed = |noted: &Noted| {
        let number = noted.number("theirs").or(noted.number("number")).or(noted.number("own"))?;
        Some(Deed { server: noted.node, kind: noted.kind, number })
    };
    notes[before.map_or(0, |place| place + 1)..].iter().filter_map(deed).collect()
}

pub(super) fn add(picture: &mut Illustration, moment: &Moment<'_>, deeds: &[Deed]) {
    let servers = moment.node_ids();
    picture.has_much_traffic = true;
    picture.trails = Some(servers.iter().map(|server| link(moment, deeds, *server)).collect());
}

/// The link to the next server, with what has gone that way last and what became of it.
fn link(moment: &Moment<'_>, deeds: &[Deed], server: NodeId) -> Trail {
    let (config, next) = (moment.config, moment.config.after(server, 1));
    // A number may still wait for the message before it to be acknowledged.
    let is_in_use = moment.memory(server).is_some_and(|node| node.outgoing.len() > 1)
        || moment.in_flight.iter().any(|(from, to, message)| {
            [*from, *to] == [server, next]
                && matches!(message, Message::Ring { content: RingMessage::Candidate(_), .. })
        });
    let sent = deeds.iter().rfind(|deed| deed.server == server && deed.is_sending());
    let Some(&Deed { number, .. }) = sent.filter(|_| !is_in_use) else {
        return Trail::arrow(server, next, Tint::Quiet);
    };
    let leader = settled_leader(moment, server);
    if let Some(leader) = leader.filter(|_| leader == settled_leader(moment, next)) {
        let words = Phrase::new("announced").with("number", config.number(leader));
        return Trail::arrow(server, next, tint(config, leader)).saying(words);
    }
    let arrow = Trail::arrow(server, next, hue(config, number));
    let fate = deeds.iter().rfind(|deed| deed.server == next && deed.number == number);
    let id = match fate.map(|deed| deed.kind) {
        Some(note::STOPS) => "is-stopped",
        Some(note::REPLACES) => "is-replaced",
        _ => return arrow.saying(Phrase::of(number)),
    };
    arrow.weak().saying(Phrase::new(id).with("number", number))
}

/// The comparison that a server has made last.
pub(super) fn add_status(card: &mut Card, moment: &Moment<'_>, deeds: &[Deed], server: NodeId) {
    let mut own = deeds.iter().rev().filter(|deed| deed.server == server);
    let Some(last) = own.next() else { return };
    // A server that replaces a number starts with its own in the same step.
    let replaced =
        own.next().filter(|deed| deed.kind == note::REPLACES && last.kind == note::STARTS);
    let (deed, own_tint) = (replaced.unwrap_or(last), tint(moment.config, server));
    let (id, tint) = match deed.kind {
        note::STARTS => ("sends-own", own_tint),
        note::STOPS => ("stops", own_tint),
        note::REPLACES => ("replaces", own_tint),
        note::PASSES_ALL => ("passes-lower", Tint::Warning),
        _ => ("passes", Tint::Plain),
    };
    let own = moment.config.number(server);
    card.status = Some(Phrase::new(id).with("number", deed.number).with("own", own));
    card.tint = Some(tint);
    // A server that passes another number on is no longer in the race.
    if ![note::STARTS, note::STOPS, note::REPLACES].contains(&deed.kind) {
        card.participation = Participation::Member;
    }
}
