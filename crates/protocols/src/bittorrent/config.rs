//! The knobs, and which peers know each other.

use super::protocol_info::property;
use crate::shared::declare::role_groups::nodes;
use alloc::vec::Vec;
use faultline_kernel::{KnobSet, NodeId, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

/// The peer that has the file at the beginning.
pub(super) const FIRST_SEED: NodeId = NodeId(0);

/// Up to this many peers all know one another.
const ALL_KNOWN_MAX: u32 = 20;

/// The knobs.
#[derive(Clone, Debug, KnobSet)]
#[knobs(extreme(leechers, pieces, piece_ms, slots))]
pub struct Config {
    /// How many peers want the file.
    #[knob(count, 1..=100, default = 8, random = [4, 3, 2], extreme = [1, 1, 8])]
    pub leechers: u32,
    /// Into how many pieces it is divided.
    #[knob(count, 1..=64, default = 8, random = [8, 4], extreme = [1, 2, 16])]
    pub pieces: u32,
    /// How long a peer needs to send one piece.
    #[knob(
        millis, id = "piece_ms", 10..=60_000, default = 100, random = [20, 30], extreme = [10, 200],
    )]
    pub piece_time: Span,
    /// Whether peers ask for the piece that the fewest others have, and not for any of them.
    #[knob(switch, default = true, extreme = [false])]
    pub rarest_first: bool,
    /// To how many others a peer sends at a time.
    #[knob(count, 1..=20, default = 3, random = [3, 2, 1], extreme = [1, 20])]
    pub slots: u32,
    /// Whether leechers pass pieces on. If not, the first seed is a server, and they are clients.
    #[knob(switch, default = true, extreme = [false, true])]
    pub swarm: bool,
    /// A peer that never sends anything.
    #[knob(count, 0..=101, default = 0, random = [0, 0, 3])]
    #[computed(leecher(free_rider, leechers, "free_rider is 0, or from 2 to leechers + 1")?)]
    pub free_rider: Option<NodeId>,
    /// A peer that damages every piece that it sends.
    #[knob(count, 0..=101, default = 0, random = [0, 2])]
    #[computed(leecher(damages, leechers, "damages is 0, or from 2 to leechers + 1")?)]
    pub damages: Option<NodeId>,
    /// Broken on purpose: peers do not check the hashes of pieces.
    #[knob(breaks = property::id::RIGHT_PIECES)]
    pub skip_hash: bool,
    /// Broken on purpose: peers never ask again for what has not come.
    #[knob(breaks = property::id::GETS_FILE)]
    pub ask_once: bool,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.leechers + 1, "peer")
    }
}

/// The leecher that a knob names, counted from 1; 0 is none.
fn leecher(
    number: u32,
    leechers: u32,
    error: &'static str,
) -> Result<Option<NodeId>, &'static str> {
    require(number == 0 || (2..=leechers + 1).contains(&number), error)?;
    Ok(number.checked_sub(1).map(NodeId))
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
