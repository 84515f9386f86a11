//! The messages.

use faultline_kernel::ProtocolMessage;

/// A message between a phone and a cell.
///
/// ```text
/// old cell           phone            new cell
///  │◄──────── Setup ──│                  │
///  │── Assign ───────►│                  │
///  │◄───── Voice ────►│ moves            │
///  │                  │── Handover ─────►│
///  │                  │◄──────── Assign ─│  or Busy, which ends the call
///  │◄────── Release ──│◄───── Voice ────►│
/// ```
///
/// Every request for a circuit has a higher `attempt` than the one before, so that a late message
/// about an earlier call does no harm.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// Asks for a circuit for a new call.
    #[message(Diamond, 'S', Request)]
    Setup {
        /// The number of this request.
        attempt: u32,
    },
    /// Asks for a circuit for a call that comes from the other cell.
    #[message(Diamond, 'H', Request)]
    Handover {
        /// The number of this request.
        attempt: u32,
    },
    /// The cell has reserved a circuit.
    #[message(Diamond, 'S', Reply)]
    Assign {
        /// The request that it answers.
        attempt: u32,
        /// The number of the circuit.
        circuit: u32,
    },
    /// The cell has no free circuit.
    #[message(Diamond, 'S', Refusal)]
    Busy {
        /// The request that it answers.
        attempt: u32,
    },
    /// The sound of the call, in either direction.
    #[message(Round, 'V', Request, routine)]
    Voice,
    /// Gives a circuit back.
    #[message(Square, 'R', Request)]
    Release {
        /// The request for which it was reserved.
        attempt: u32,
    },
}
