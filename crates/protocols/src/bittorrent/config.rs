//! The knobs, and which peers know each other.

use crate::shared::declare::knob_values::KnobValues;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{Knob, NodeId, NodeSpec, ProtocolConfig, Span};

/// The peer that has the file at the beginning.
pub(super) const FIRST_SEED: NodeId = NodeId(0);

/// Up to this many peers all know one another.
const ALL_KNOWN_MAX: u32 = 20;

/// The knobs.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many peers want the file.
    pub leechers: u32,
    /// Into how many pieces it is divided.
    pub pieces: u32,
    /// How long a peer needs to send one piece.
    pub piece_time: Span,
    /// Whether peers ask for the piece that the fewest others have, and not for any of them.
    pub rarest_first: bool,
    /// To how many others a peer sends at a time.
    pub slots: u32,
    /// Whether leechers pass pieces on. If not, the first seed is a server, and they are clients.
    pub swarm: bool,
    /// A peer that never sends anything.
    pub free_rider: Option<NodeId>,
    /// A peer that damages every piece that it sends.
    pub damages: Option<NodeId>,
    /// Broken on purpose: peers do not check the hashes of pieces.
    pub skip_hash: bool,
    /// Broken on purpose: peers never ask again for what has not come.
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[
        Knob::count("leechers", 1, 8, 100),
        Knob::count("pieces", 1, 8, 64),
        Knob::millis("piece_ms", 10, 100, 60_000),
        Knob { default: 1, ..Knob::switch("rarest_first") },
        Knob::count("slots", 1, 3, 20),
        Knob { default: 1, ..Knob::switch("swarm") },
        Knob::count("free_rider", 0, 0, 101),
        Knob::count("damages", 0, 0, 101),
        Knob::sabotage("skip_hash", "right-pieces"),
        Knob::sabotage("ask_once", "gets-file"),
    ];

    const RANDOMIZED: &'static [(&'static str, &'static [u64])] = &[
        ("leechers", &[4, 3, 2]),
        ("pieces", &[8, 4]),
        ("piece_ms", &[20, 30]),
        ("slots", &[3, 2, 1]),
        ("free_rider", &[0, 0, 3]),
        ("damages", &[0, 2]),
    ];

    const EXTREMES: &'static [(&'static str, &'static [u64])] = &[
        ("leechers", &[1, 1, 8]),
        ("pieces", &[1, 2, 16]),
        ("piece_ms", &[10, 200]),
        ("slots", &[1, 20]),
        ("rarest_first", &[0]),
        ("swarm", &[0, 1]),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        let knobs = KnobValues::of::<Self>(values);
        let leechers = knobs.count("leechers");
        let leecher = |id, error| match knobs.count(id) {
            0 => Ok(None),
            number if (2..=leechers + 1).contains(&number) => Ok(Some(NodeId(number - 1))),
            _ => Err(error),
        };
        Ok(Self {
            leechers,
            pieces: knobs.count("pieces"),
            piece_time: knobs.millis("piece_ms"),
            rarest_first: knobs.is_on("rarest_first"),
            slots: knobs.count("slots"),
            swarm: knobs.is_on("swarm"),
            free_rider: leecher("free_rider", "free_rider is 0, or from 2 to leechers + 1")?,
            damages: leecher("damages", "damages is 0, or from 2 to leechers + 1")?,
            skip_hash: knobs.is_on("skip_hash"),
            ask_once: knobs.is_on("ask_once"),
        })
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.leechers + 1, "peer")
    }
}

impl Config {
    /// After how long a peer decides again to whom it sends: every ten seconds in BitTorrent.
    pub(super) fn round(&self) -> Span {
        Span(2 * self.piece_time.0)
    }

    /// After how long a piece should have come: twice the time for one in each slot.
    pub(super) fn patience(&self) -> Span {
        Span(2 * u64::from(self.slots + 1) * self.piece_time.0)
    }

    /// To how many others this peer sends at a time.
    pub(super) fn slots_of(&self, me: NodeId) -> usize {
        if self.free_rider == Some(me) { 0 } else { self.slots as usize }
    }

    /// The peers that this one knows: all, or in a large swarm those at certain distances.
    pub(super) fn neighbours(&self, me: NodeId) -> impl Iterator<Item = NodeId> {
        let count = self.leechers + 1;
        nodes(0..count).filter(move |other| {
            let apart = other.0.abs_diff(me.0);
            let distance = apart.min(count - apart);
            match self.swarm {
                true => distance > 0 && (count <= ALL_KNOWN_MAX || distance.is_power_of_two()),
                false => (me == FIRST_SEED) != (*other == FIRST_SEED),
            }
        })
    }
}
