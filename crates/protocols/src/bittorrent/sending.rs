//! A peer sends one piece after the other, so it has to choose to whom it sends.
//!
//! A leecher sends to those that send most to it. One slot is for the peer that has waited longest:
//! it may be a better partner, or have nothing to give yet. A seed serves all in turn.

use super::config::FIRST_SEED;
use super::protocol_info::note;
use super::{BitTorrent, Message, Node, Peer, Timer};
use alloc::vec::Vec;
use core::cmp::Reverse;
use faultline_kernel::{Cx, NodeId, Note};

/// Unchokes those whose turn it is, and chokes the others, but none in the middle of a piece.
pub(super) fn on_round(node: &mut Node, cx: &mut impl Cx<BitTorrent>) {
    let (now, patience) = (cx.now(), cx.config().patience());
    for peer in node.peers.values_mut() {
        peer.received /= 2;
        // It has its turn, and wants nothing.
        if peer.unchoked && now.since(peer.unchoked_at.max(peer.served_at)) >= patience {
            peer.served_at = now;
            peer.missed_turn = true;
        }
    }
    let is_seed = node.is_complete(cx.config());
    let chosen = choose(node, cx.me(), cx.config().slots_of(cx.me()), is_seed);
    let sending_to = node.uploads.front().map(|(to, _)| *to);
    for (id, peer) in &mut node.peers {
        if chosen.contains(id) {
            unchoke(*id, peer, is_seed, cx);
        } else if peer.unchoked && sending_to != Some(*id) {
            peer.unchoked = false;
            node.uploads.retain(|(to, _)| to != id);
            cx.send(*id, Message::Choke);
        }
    }
}

/// Another peer is interested. If there is a free slot, it need not wait for the next round.
pub(super) fn on_interested(node: &mut Node, from: NodeId, cx: &mut impl Cx<BitTorrent>) {
    let is_seed = node.is_complete(cx.config());
    let unchoked = node.peers.values().filter(|peer| peer.unchoked).count();
    let Some(peer) = node.peers.get_mut(&from) else { return };
    peer.interested = true;
    if unchoked < cx.config().slots_of(cx.me()) {
        unchoke(from, peer, is_seed, cx);
    }
}

fn unchoke(id: NodeId, peer: &mut Peer, is_seed: bool, cx: &mut impl Cx<BitTorrent>) {
    if !core::mem::replace(&mut peer.unchoked, true) {
        peer.unchoked_at = cx.now();
        let kind = if peer.received > 0 { note::GIVES_BACK } else { note::GIVES_A_TRY };
        if !is_seed {
            cx.note(|| Note::new(kind, &[id.into()]));
        }
        cx.send(id, Message::Unchoke);
    }
}

fn choose(node: &Node, me: NodeId, slots: usize, is_seed: bool) -> Vec<NodeId> {
    let interested = node.peers.iter().filter(|(_, peer)| peer.interested);
    let mut in_turn: Vec<(&NodeId, &Peer)> = interested.collect();
    // If several have waited equally long, each peer begins with the one after itself.
    in_turn.sort_by_key(|(id, peer)| (peer.served_at, !peer.unchoked, id.0.wrapping_sub(me.0)));
    let mut chosen = Vec::new();
    if !is_seed {
        chosen.clone_from(&in_turn);
        chosen.sort_by_key(|(_, peer)| Reverse(peer.received));
        chosen.truncate(slots.saturating_sub(1));
        in_turn.retain(|peer| !chosen.contains(peer));
    }
    chosen.extend(in_turn);
    chosen.into_iter().take(slots).map(|(id, _)| *id).collect()
}

/// Another peer wants a piece. If its link is so slow that its turn was over before the request
/// came, it gets the piece all the same: otherwise it would miss every turn.
pub(super) fn on_request(node: &mut Node, upload: (NodeId, u32), cx: &mut impl Cx<BitTorrent>) {
    let (to, piece) = upload;
    let Some(peer) = node.peers.get_mut(&to) else { return };
    let has_turn = core::mem::take(&mut peer.missed_turn) || peer.unchoked;
    let may_send = has_turn && node.file.pieces.contains(&piece);
    if may_send && !node.uploads.contains(&upload) {
        node.uploads.push_back(upload);
        if node.uploads.len() == 1 {
            cx.set_timer(Timer::Upload, cx.config().piece_time);
        }
    }
}

/// Forgets some uploads. If that was what the peer is sending, it begins with the next one.
pub(super) fn forget(
    node: &mut Node,
    forgotten: impl Fn(&(NodeId, u32)) -> bool,
    cx: &mut impl Cx<BitTorrent>,
) {
    let first = node.uploads.front().copied();
    node.uploads.retain(|upload| !forgotten(upload));
    match node.uploads.front() {
        None => cx.cancel_timer(Timer::Upload),
        next if next.copied() != first => cx.set_timer(Timer::Upload, cx.config().piece_time),
        _ => {}
    }
}

/// The last part of a piece goes out.
pub(super) fn on_sent(node: &mut Node, cx: &mut impl Cx<BitTorrent>) {
    let Some((to, piece)) = node.uploads.pop_front() else { return };
    node.sent = node.sent.saturating_add(1);
    let now = cx.now();
    node.peers.entry(to).and_modify(|peer| peer.served_at = now);
    if cx.me() == FIRST_SEED {
        cx.note(|| Note::new(note::SEED_SENDS, &[piece.into(), to.into(), node.sent.into()]));
    }
    let damaged = node.file.damaged.contains(&piece) || cx.config().damages == Some(cx.me());
    cx.send(to, Message::Piece { piece, damaged });
    if !node.uploads.is_empty() {
        cx.set_timer(Timer::Upload, cx.config().piece_time);
    }
}
