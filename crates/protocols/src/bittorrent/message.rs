//! The messages.

use alloc::collections::BTreeSet;
use faultline_kernel::ProtocolMessage;

/// The messages between two peers that know each other.
///
/// ```text
/// A                                 B
///  │── Bitfield { A's pieces } ────►│  when A starts
///  │◄──── Bitfield { B's pieces } ──│
///  │── Interested ─────────────────►│  B has a piece that A lacks
///  │◄───────────────────── Unchoke ─│  when it is A's turn
///  │── Request(piece) ────────────►│  it may have to wait for what others have asked for
///  │◄───────────── Piece { piece } ─│
///  │◄─────────────────────── Choke ─│  now it is the turn of another peer
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// All pieces that the sender has.
    #[message(Round, 'B', Request, routine, fields(pieces = pieces.len() as u32))]
    Bitfield {
        /// Their numbers, from 1.
        pieces: BTreeSet<u32>,
        /// Whether the receiver may ask for them.
        unchokes: bool,
        /// Whether the sender has started, or missed messages, and wants to know the same.
        asks: bool,
    },
    /// The sender has a new piece: this one.
    #[message(Round, 'H', Request, routine, fields(piece = _0))]
    Have(u32),
    /// The receiver has something that the sender lacks.
    #[message(Round, 'I', Request, routine)]
    Interested,
    /// It no longer has.
    #[message(Round, 'I', Refusal, routine)]
    NotInterested,
    /// The receiver may ask for pieces.
    #[message(Diamond, 'U', Request)]
    Unchoke,
    /// It may not any more. What it has asked for is forgotten.
    #[message(Diamond, 'U', Refusal)]
    Choke,
    /// The sender wants this piece.
    #[message(Triangle, 'R', Request, fields(piece = _0))]
    Request(u32),
    /// It no longer does, because it has got it elsewhere.
    #[message(Triangle, 'R', Refusal, fields(piece = _0))]
    Cancel(u32),
    /// The last part of a piece.
    #[message(Square, 'P', Reply, fields(piece))]
    Piece {
        /// Its number.
        piece: u32,
        /// Whether the data do not have the hash that they should have.
        damaged: bool,
    },
}
