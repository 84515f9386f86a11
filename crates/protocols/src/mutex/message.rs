//! The messages.

use faultline_kernel::ProtocolMessage;

/// The messages of all five algorithms.
///
/// ```text
/// a coordinator (van Steen and Tanenbaum §6.3), and in Maekawa's algorithm each node of a quorum
///
/// node                                  coordinator
///  │── Request { clock } ──────────────────────►│  is another node in? Then the request waits
///  │◄──────────── Grant { request, number } ────│  no
///  enters, and leaves
///  │── Release { clock } ──────────────────────►│  the next one
///
/// only in Maekawa's algorithm: a request with a lower timestamp has come after the grant
///
/// node                                  node of its quorum
///  │── Request { clock } ──────────────────────►│
///  │◄────────────────────── Fail { request } ───│  a request with a lower timestamp goes first
///  │◄────────── Inquire { request, number } ────│  may I have my grant back?
///  │── Relinquish { number } ──────────────────►│  yes, since another node has sent Fail
///
/// a token ring (Le Lann, 1977)
///
/// node                                  next node
///  │── Token { number } ───────────────────────►│  enters if it wants to; passes it on
///
/// Lamport, 1978
///
/// node                                  every other node
///  │── Request { clock } ──────────────────────►│  puts it into its queue
///  │◄──────── Acknowledge { clock, request } ───│
///  enters if its request is the first in its queue, and all others have sent something later
///  │── Release { clock } ──────────────────────►│  removes the request from its queue
///
/// Ricart and Agrawala, 1981
///
/// node                                  every other node
///  │── Request { clock } ──────────────────────►│  does it want to enter, with a lower timestamp?
///  │◄─────────────────────── Reply { request } ─│  no: at once. Yes: when it has left
/// ```
///
/// The papers assume that no message is lost. Here a node sends its request, or the token, again
/// after some time, and every message may arrive twice, late, or not at all.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// The sender wants to enter.
    #[message(Diamond, 'R', Request)]
    Request {
        /// The timestamp of its request.
        clock: u64,
    },
    /// Lamport: the request has arrived.
    #[message(Diamond, 'A', Reply)]
    Acknowledge {
        /// The sender's clock.
        clock: u64,
        /// The timestamp of the sender's own request, if it has one.
        request: Option<u64>,
    },
    /// The sender has left the critical section.
    #[message(Square, 'L', Request)]
    Release {
        /// All requests of the sender up to this timestamp are over.
        clock: u64,
    },
    /// Ricart and Agrawala: the receiver may enter, as far as the sender is concerned.
    #[message(Diamond, 'R', Reply, fields(for_request = request))]
    Reply {
        /// The timestamp of the receiver's request.
        request: u64,
    },
    /// The receiver may enter, as far as the sender is concerned, which lets in no other node now.
    #[message(Diamond, 'G', Reply, fields(for_request = request, number))]
    Grant {
        /// The timestamp of the receiver's request.
        request: u64,
        /// The number of the grant: the sender's clock at that time.
        number: u64,
    },
    /// Maekawa: another request goes first.
    #[message(Diamond, 'F', Refusal, fields(for_request = request))]
    Fail {
        /// The timestamp of the receiver's request.
        request: u64,
    },
    /// Maekawa: the sender wants its grant back.
    #[message(Triangle, 'I', Request, fields(for_request = request, number))]
    Inquire {
        /// The timestamp of the receiver's request.
        request: u64,
        /// The number of the grant.
        number: u64,
    },
    /// Maekawa: the sender returns the grant.
    #[message(Triangle, 'I', Reply)]
    Relinquish {
        /// The number of the grant.
        number: u64,
    },
    /// Only the node that has the token may enter.
    #[message(Round, 'T', Request, fields(token = number))]
    Token {
        /// How often it has been passed on.
        number: u64,
    },
}
