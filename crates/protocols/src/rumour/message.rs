//! The messages between sites.

use faultline_kernel::ProtocolMessage;

/// The messages. There is only one rumour, so no message has to name it.
///
/// ```text
/// push: an infective site chooses a partner
///
/// infective site                 partner
///  │── Push ──────────────────────►│
///  │◄─────────────────── WasNew ───│  it did not know the rumour, and is infective now
///  │◄───────────────── WasKnown ───│  it knew the rumour: an unnecessary contact
///
/// pull: every site chooses a partner
///
/// any site                       partner
///  │── Pull ──────────────────────►│
///  │◄──────────────── PullReply ───│  if the partner is infective; otherwise no reply
///  │── WasNew or WasKnown ────────►│
/// ```
///
/// `WasNew` and `WasKnown` are the feedback, which a blind epidemic does without.
/// The numbers are the indices in `super::protocol_info::INFO`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
#[repr(u8)]
pub enum Message {
    /// The rumour.
    #[message(Round, 'R', Request)]
    Push = 0,
    /// Asks for the rumour.
    #[message(Diamond, '?', Request, routine)]
    Pull = 1,
    /// The rumour, as the answer to a pull.
    #[message(Round, 'R', Reply, id = "tell")]
    PullReply = 2,
    /// Feedback: the rumour was new to the sender.
    #[message(Triangle, 'N', Reply, id = "new")]
    WasNew = 3,
    /// Feedback: the sender knew the rumour already.
    #[message(Triangle, 'K', Refusal, id = "knew")]
    WasKnown = 4,
}
