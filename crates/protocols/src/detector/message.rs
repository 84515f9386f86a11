//! The message between nodes.

use faultline_kernel::ProtocolMessage;

/// The only message.
///
/// ```text
/// n1                                   n2
///  │── Heartbeat { sequence: 1 } ──────►│  starts to measure the silence
///  │── Heartbeat { sequence: 2 } ──────►│  about 100 ms later: an interval for the window
///  │                                    │  …
///  ×                                    │  the silence is too long: n2 suspects n1
/// ```
///
/// Heartbeats may overtake one another or arrive twice. Only one that is newer than all before
/// shows that the sender is alive, so they are numbered; they are ordered by generation first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, ProtocolMessage)]
#[message(Round, 'H', Request, routine, fields(life = generation, number = sequence))]
pub struct Heartbeat {
    /// Rises each time the sender starts, see [`super::Disk::generation`].
    pub generation: u64,
    /// The number of the heartbeat within its generation, from 1.
    pub sequence: u32,
}
