//! The key ring: nodes and keys at their positions on a circle.

use super::{Bars, Cell, Phrase, Tint, Trail};
use crate::NodeId;
use alloc::vec::Vec;

/// Positions on a circle, clockwise from the top. Nodes without a seat stand beside it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct KeyRing {
    /// How many positions there are.
    pub size: u64,
    /// The positions of nodes. One with several stands at the first, and has marks at the others.
    pub seats: Vec<(NodeId, u64)>,
    /// Who owns what.
    pub arcs: Vec<RingArc>,
    /// The keys.
    pub keys: Vec<RingKey>,
    /// Lines across the ring, such as fingers, or the hops of a lookup with their numbers.
    pub chords: Vec<Trail>,
    /// Arrows to the next node clockwise, such as successors, which run around the ring. One that
    /// passes a few nodes leaps over them, and one that passes many leads across the ring.
    pub rim: Vec<Trail>,
    /// A few lines in the middle, or beside the ring; the first is the largest.
    pub centre: Vec<Phrase>,
    /// Whether nodes and keys have their positions written beside them, where there is space.
    pub shows_positions: bool,
    /// What its parts mean.
    pub legend: Vec<(RingPart, Phrase)>,
    /// Positions that stand at equal distances. The ring then keeps only the order of things, and
    /// what lies between two of these stands near the middle.
    pub landmarks: Vec<u64>,
    /// Whether the nodes stand within the ring, and only marks at their seats.
    pub has_nodes_within: bool,
    /// Bold arrows along the ring, such as that from a key to its owner.
    pub sweeps: Vec<RingArc>,
    /// Named lists beside the ring. A cell that is hollow and quiet is struck out.
    pub lists: Vec<(Phrase, Vec<Cell>)>,
    /// Bars beside the ring, where there is space.
    pub bars: Option<Bars>,
    /// Further rings beside this one, if it is the whole stage. Each node has a seat on one ring.
    pub beside: Vec<KeyRing>,
}

/// A part of a key ring that its legend explains.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RingPart {
    /// An arc with the node at its end.
    Arc,
    /// A filled key.
    Key,
    /// A hollow key.
    HollowKey,
    /// An arrow of the rim.
    Rim,
    /// A chord that tells what has happened.
    Chord,
    /// A dashed chord.
    WeakChord,
    /// A node that is down.
    Down,
}

impl KeyRing {
    /// An empty ring with so many positions.
    #[must_use]
    pub fn new(size: u64) -> Self {
        Self { size, ..Self::default() }
    }
}

/// A stretch of the ring.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingArc {
    /// The position behind which it begins.
    pub after: u64,
    /// Its last position. If that is `after`, it is the whole ring.
    pub last: u64,
    /// Its colour.
    pub tint: Tint,
}

impl RingArc {
    /// The stretch behind one position, up to another.
    #[must_use]
    pub fn new(after: u64, last: u64, tint: Tint) -> Self {
        Self { after, last, tint }
    }
}

/// A key on the ring.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingKey {
    /// Its position.
    pub position: u64,
    /// Its name and its look.
    pub cell: Cell,
}

impl RingKey {
    /// A key at this position.
    #[must_use]
    pub fn new(position: u64, cell: Cell) -> Self {
        Self { position, cell }
    }
}
