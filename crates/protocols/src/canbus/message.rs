//! The messages.

use faultline_kernel::ProtocolMessage;

/// A message between a control unit and the bus.
///
/// ```text
/// unit 1            bus             unit 2
///  │── Offer 1 ─────►│◄───── Offer 2 ──│
///  │                 │ id 1 wins       │
///  │◄───── Frame 1 ──│── Frame 1 ─────►│
///  │                 │ id 2 is alone   │
///  │◄───── Frame 2 ──│── Frame 2 ─────►│
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A unit has a frame ready. It competes in every arbitration until it wins.
    #[message(Diamond, 'O', Request)]
    Offer {
        /// The id of the frame, which is also its priority.
        id: u32,
        /// How many frames the unit has offered.
        number: u32,
    },
    /// A frame is complete. All units receive it, including its sender.
    #[message(Square, 'F', Reply)]
    Frame {
        /// The id of the frame.
        id: u32,
        /// The number of its offer.
        number: u32,
    },
}
