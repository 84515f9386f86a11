//! The messages.

use faultline_kernel::{ProtocolMessage, RequestId, Time, Value};

/// A message between a worker and the lock service, or between a worker and the store.
///
/// ```text
/// worker                     lock service
///  │── Acquire { asked_at } ──────►│  does no other worker have the lock?
///  │◄── Grant { asked_at, token } │  no: a lease begins, with a token higher than all before
///  │◄────────────────────── Taken │  yes: the worker asks again later
///
/// worker                           store
///  │── Read { token } ────────────►│  has it seen a higher token?
///  │◄──────────── Value { value } │  no
///  │── Write { token, value } ────►│  has it seen a higher token?
///  │◄──────────────────── Written │  no
///  │◄──────────────────── Refused │  yes, to either of them
///
/// worker                     lock service
///  │── Release { token } ─────────►│  the lock is free before the lease is over
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A worker wants the lock.
    #[message(Diamond, 'L', Request, fields())]
    Acquire {
        /// When it asked, by its own clock.
        asked_at: Time,
    },
    /// The worker has the lock.
    #[message(Diamond, 'L', Reply, fields(..token_field(*token)))]
    Grant {
        /// The moment that the worker has named. It counts its lease from there.
        asked_at: Time,
        /// The fencing token.
        token: u64,
    },
    /// Another worker has the lock.
    #[message(Diamond, 'L', Refusal, fields())]
    Taken {
        /// The moment that the worker has named.
        asked_at: Time,
    },
    /// The worker does not need the lock any more.
    #[message(Triangle, 'L', Request, fields(..token_field(*token)))]
    Release {
        /// The token of its lease.
        token: u64,
    },
    /// A worker wants to know the value.
    #[message(Round, 'R', Request, fields(..token_field(*token)))]
    Read {
        /// The request of the client for which it works.
        request: RequestId,
        /// The token of its lease; 0 if it works without the lock.
        token: u64,
    },
    /// The value in the store.
    #[message(Round, 'R', Reply, fields(value))]
    Value {
        /// The request for which it was read.
        request: RequestId,
        /// The token with which it was read.
        token: u64,
        /// The value.
        value: u32,
    },
    /// A worker replaces the value.
    #[message(Square, 'W', Request, fields(value, ..token_field(*token)))]
    Write {
        /// The request.
        request: RequestId,
        /// The token of its lease; 0 if it works without the lock.
        token: u64,
        /// The value that it has read.
        expected: u32,
        /// The new value.
        value: u32,
    },
    /// The new value is stored.
    #[message(Square, 'W', Reply, fields())]
    Written {
        /// The request.
        request: RequestId,
    },
    /// The store does not accept the token, or the value is not the expected one.
    #[message(Square, 'W', Refusal, fields(..token_field(*token)))]
    Refused {
        /// The request.
        request: RequestId,
        /// The token that the worker has sent.
        token: u64,
    },
}

/// A worker without the lock has no token to show.
fn token_field(token: u64) -> impl Iterator<Item = (&'static str, Value)> {
    (token > 0).then_some(("token", token.into())).into_iter()
}
