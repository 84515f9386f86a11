//! Who is sending to whom, beside who has which piece. What stands out is what the first seed has
//! sent, or what is damaged if a peer damages pieces.

use super::{
    FROM_OTHERS, FROM_SEED, Moment, Transfer, all_have_file, file, has_file, leechers, overdue,
    pieces, ring, tint_from, under_way,
};
use crate::bittorrent::Message;
use crate::bittorrent::config::FIRST_SEED;
use crate::bittorrent::protocol_info::{INFO, note};
use crate::shared::presentation::past_messages::arrived;
use crate::shared::presentation::sentences::those;
use crate::shared::presentation::service_cards::counted;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{
    Cell, Figure, Grid, Illustration, Phrase, Region, Tint, Trail,
};
use faultline_kernel::{NodeId, Span};

pub(super) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let late = overdue(moment);
    let mut arrows = match moment.config.damages {
        Some(_) => damage(moment),
        None if all_have_file(moment) => ways_taken(moment),
        None => under_way(moment).map(|it| it.arrow("piece", tint_from(it.from))).collect(),
    };
    for &Transfer { from, to, piece } in &late {
        arrows.push(Transfer { from: to, to: from, piece }.arrow("late", Tint::Warning).weak());
    }
    if let [Transfer { from, to, piece }] = late[..] {
        let has_it = |peer| peer != from && file(moment, peer).pieces.contains(&piece);
        let line = |holder| Trail::line(holder, to).weak().saying(Phrase::new("not-asked"));
        arrows.extend(those(&moment.node_ids(), &has_it).into_iter().map(line));
    }
    // A client has only the server to wait for.
    for client in leechers(moment).into_iter().filter(|_| !moment.config.swarm) {
        let is_served = arrows.iter().any(|arrow| arrow.to == client || arrow.from == client);
        if !is_served && !has_file(moment, client) && moment.memory(client).is_some() {
            arrows.push(Trail::line(client, FIRST_SEED).weak().saying(Phrase::new("waits")));
        }
    }
    let mut grid = grid(moment);
    let (id, tint) =
        if late.is_empty() { ("asked-for", Tint::Quiet) } else { ("awaited", Tint::Warning) };
    grid.key.push(Cell::new(Phrase::new(id), tint, !late.is_empty()));
    let mut picture = ring(moment, |_| None, arrows, Figure::Grid(grid));
    let region = |peer| Region::new(Phrase::new("free-rider"), Vec::from([peer]), Tint::Warning);
    picture.regions.extend(moment.config.free_rider.map(region));
    if !moment.config.swarm {
        let count = leechers(moment).into_iter().filter(|peer| has_file(moment, *peer)).count();
        let tenths = (moment.now.0 + 50_000) / 100_000;
        let words = Phrase::new("finished").with("time", Span::millis(100 * tenths));
        let words = words.with("count", count as u64).with("all", moment.config.leechers);
        picture.tally = Some((words, Tint::Plain));
    }
    picture
}

/// Every way that a piece has taken. One that has brought the whole file says so.
fn ways_taken(moment: &Moment<'_>) -> Vec<Trail> {
    let mut ways = Vec::new();
    for to in moment.node_ids() {
        let pieces = arrived(moment.past, &INFO, to, "piece");
        let senders: BTreeSet<NodeId> = pieces.iter().map(|piece| piece.from).collect();
        for &from in &senders {
            let mut way = Trail::arrow(from, to, tint_from(from));
            way.words = (senders.len() == 1).then(|| counted("all-pieces", pieces.len()));
            ways.push(way);
        }
    }
    ways
}

/// The ways of damaged pieces that peers have kept or are sending, and who shuns whom for one.
fn damage(moment: &Moment<'_>) -> Vec<Trail> {
    let damager = moment.config.damages;
    let kept = moment.notes(&[note::KEEPS_DAMAGED]);
    let ways: BTreeSet<_> =
        kept.iter().filter_map(|it| Some((it.node_id("peer")?, it.node))).collect();
    let tint = |from| if damager == Some(from) { FROM_SEED } else { Tint::Warning };
    let mut arrows: Vec<_> =
        ways.iter().map(|&(from, to)| Trail::arrow(from, to, tint(from))).collect();
    for sent in under_way(moment).filter(|sent| !ways.contains(&(sent.from, sent.to))) {
        if damager == Some(sent.from) || file(moment, sent.from).damaged.contains(&sent.piece) {
            arrows.push(sent.arrow("damaged-piece", Tint::Warning));
        }
    }
    for (member, node, _) in moment.nodes() {
        for (&other, _) in node.iter().flat_map(|it| &it.peers).filter(|(_, it)| it.distrusted) {
            let mut ban = Trail::arrow(member.id, other, Tint::Plain).weak();
            let words = Phrase::new("shuns").with("node", member.id).with("peer", other);
            ban.words = arrows.iter().all(|arrow| !arrow.is_weak).then_some(words);
            arrows.push(ban);
        }
    }
    arrows
}

/// Who has which piece, in the colour of its sender.
pub(super) fn grid(moment: &Moment<'_>) -> Grid {
    let key = |id, tint, filled| Cell::new(Phrase::new(id).with("seed", FIRST_SEED), tint, filled);
    let mut grid;
    if moment.config.damages.is_some() {
        grid = pieces::grid(moment, Phrase::new("who-has"), |_, _| (FROM_OTHERS, false));
        grid.key.push(key("damaged", Tint::Warning, true));
    } else {
        let sends = moment.notes(&[note::SEED_SENDS]);
        let look = |peer: NodeId, piece: u32| {
            let mut own = sends.iter().filter(|sent| sent.node_id("peer") == Some(peer));
            let is_from_seed = own.any(|sent| sent.value("piece") == piece.into());
            (if is_from_seed { FROM_SEED } else { tint_from(peer) }, true)
        };
        // A crash resets a peer's own count, and of a long run only the latest notes are known.
        let sent = |peer| moment.memory(peer).map_or(0, |node| u64::from(node.sent));
        let title = Phrase::new("sent").with("count", sent(FIRST_SEED).max(sends.len() as u64));
        let by_others: u64 = leechers(moment).into_iter().map(sent).sum();
        let by_others = by_others.max(seen_from_leechers(moment));
        grid = pieces::grid(moment, title.with("seed", FIRST_SEED).with("others", by_others), look);
        grid.key.push(key("from-seed", FROM_SEED, true));
        grid.key.extend(moment.config.swarm.then(|| key("from-others", FROM_OTHERS, true)));
    }
    grid
}

/// How many pieces from leechers have arrived lately or are on their way.
fn seen_from_leechers(moment: &Moment<'_>) -> u64 {
    // Without a crash their own counts are right, and do not include a message's duplicates.
    if moment.past.crashes().is_empty() {
        return 0;
    }
    let (peers, leechers) = (moment.node_ids(), leechers(moment));
    let received = peers.iter().flat_map(|peer| arrived(moment.past, &INFO, *peer, "piece"));
    let coming = moment.in_flight.iter().filter(|(.., sent)| matches!(sent, Message::Piece { .. }));
    let senders = received.map(|piece| piece.from).chain(coming.map(|(from, ..)| *from));
    senders.filter(|sender| leechers.contains(sender)).count() as u64
}
