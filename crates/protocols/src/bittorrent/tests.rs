//! Unit tests of the rules.

use super::{BitTorrent, Config, Message, Node, Timer};
use crate::shared::test_helpers::config_with;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, Protocol, ProtocolConfig};

type RecordingCx = crate::shared::test_helpers::RecordingCx<BitTorrent>;

fn config(knobs: &[(&str, u64)]) -> Config {
    config_with(knobs).expect("they fit together")
}

/// A leecher that has just started, and its context.
struct Leecher {
    node: Node,
    cx: RecordingCx,
}

impl Leecher {
    fn start(me: u32, knobs: &[(&str, u64)]) -> Self {
        let mut cx = RecordingCx::with(me, config(knobs));
        let member = cx.config.members().swap_remove(me as usize);
        let node = BitTorrent::boot(&Default::default(), &member, &mut cx);
        Self { node, cx }
    }

    /// What it sends when this message arrives.
    fn receive(&mut self, from: u32, message: Message) -> Vec<(u32, Message)> {
        self.cx.clear();
        BitTorrent::on_message(&mut self.node, NodeId(from), message, &mut self.cx);
        self.cx.sent.iter().map(|(to, message)| (to.0, message.clone())).collect()
    }

    fn hears_of(&mut self, from: u32, pieces: &[u32]) {
        let pieces = pieces.iter().copied().collect();
        self.receive(from, Message::Bitfield { pieces, unchokes: false, asks: false });
    }
}

fn piece(piece: u32, damaged: bool) -> Message {
    Message::Piece { piece, damaged }
}

#[test]
fn the_rarest_piece_comes_first_and_each_is_asked_for_once() {
    let mut leecher = Leecher::start(1, &[("leechers", 3), ("pieces", 3)]);
    leecher.hears_of(0, &[1, 2, 3]);
    leecher.hears_of(2, &[1, 2]);
    leecher.hears_of(3, &[1]);
    assert_eq!(leecher.receive(0, Message::Unchoke), [(0, Message::Request(3))]);
    assert_eq!(leecher.receive(2, Message::Unchoke), [(2, Message::Request(2))]);
    let sent = leecher.receive(0, piece(3, false));
    let expected = [(2, Message::Have(3)), (3, Message::Have(3)), (0, Message::Request(1))];
    assert_eq!(sent, expected);
}

#[test]
fn a_damaged_piece_is_discarded_and_its_sender_is_not_asked_again() {
    let mut leecher = Leecher::start(1, &[("leechers", 2), ("pieces", 2)]);
    leecher.hears_of(0, &[1, 2]);
    leecher.hears_of(2, &[1, 2]);
    leecher.receive(2, Message::Unchoke);
    assert_eq!(leecher.receive(2, piece(1, true)), [(2, Message::NotInterested)]);
    assert!(leecher.node.file.pieces.is_empty());
    assert_eq!(leecher.receive(2, Message::Unchoke), []);
    assert_eq!(leecher.receive(0, Message::Unchoke), [(0, Message::Request(1))]);
}

#[test]
fn a_leecher_sends_to_those_that_send_to_it_and_to_one_more() {
    let mut leecher = Leecher::start(1, &[("leechers", 4), ("pieces", 3), ("slots", 2)]);
    for from in [0, 3, 4] {
        leecher.hears_of(from, &[1, 2, 3]);
    }
    leecher.receive(4, piece(1, false));
    leecher.receive(4, piece(2, false));
    for from in [2, 3] {
        assert_eq!(leecher.receive(from, Message::Interested), [(from, Message::Unchoke)]);
    }
    assert_eq!(leecher.receive(4, Message::Interested), [], "both slots are taken");
    BitTorrent::on_timer(&mut leecher.node, Timer::Round, &mut leecher.cx);
    assert_eq!(leecher.cx.sent, [(NodeId(3), Message::Choke), (NodeId(4), Message::Unchoke)]);
    // It sends one piece after the other.
    leecher.receive(2, Message::Request(1));
    leecher.receive(4, Message::Request(2));
    leecher.cx.clear();
    BitTorrent::on_timer(&mut leecher.node, Timer::Upload, &mut leecher.cx);
    assert_eq!(leecher.cx.sent, [(NodeId(2), piece(1, false))]);
    assert_eq!(leecher.cx.timers.len(), 1, "the next upload begins");
}

#[test]
fn peers_know_each_other_or_neither_does() {
    for (leechers, swarm, most) in [(8, 1, 8), (40, 1, 10), (8, 0, 8)] {
        let config = config(&[("leechers", leechers), ("swarm", swarm)]);
        let known = |id: u32| config.neighbours(NodeId(id)).collect::<Vec<_>>();
        assert_eq!(known(0).len(), most);
        for one in 0..=config.leechers {
            assert!(known(one).iter().all(|other| known(other.0).contains(&NodeId(one))));
        }
    }
}
