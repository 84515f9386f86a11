//! The messages.

use super::{Replica, Update, VersionVector};
use alloc::sync::Arc;
use faultline_kernel::ProtocolMessage;

/// A message between replicas.
///
/// ```text
/// replica                                every other replica
///  a client changes something
///  │── State { state } ───────────────────►│  by state: merges it with its own
///  │── Update { update } ─────────────────►│  by operation: applies it after its causes
///
/// replica                                another one, in turn
///  │── Seen { seen } ─────────────────────►│  does this one have more?
///  │◄──────── State { state }, or updates ─│  yes
/// ```
///
/// A message may be lost, or arrive late or twice. What was lost comes with the next comparison.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// Which updates the sender has.
    #[message(Round, 'Q', Request, routine, fields(updates = seen.total()))]
    Seen {
        /// These.
        seen: VersionVector,
    },
    /// All that the sender has.
    #[message(Square, 'S', Request, fields(updates = state.seen.total()))]
    State {
        /// Its replica.
        state: Arc<Replica>,
    },
    /// A single update.
    #[message(Diamond, 'U', Request, fields(change = update.change.label()))]
    Update {
        /// The update.
        update: Update,
    },
}
