//! The messages.

use super::presentation::show::address_value;
use super::{Address, DomainName, Zone};
use faultline_kernel::{ProtocolMessage, Span};

/// The messages. A reply has the number of its question.
///
/// ```text
/// resolver                                     name servers
///  │── Question { number, name } ────────────►│  root
///  │◄── Reply { number, Referral { zone } } ───│  ask the server for org
///  │── Question ──────────────────────────────►│  org
///  │◄── Reply { Referral } ────────────────────│  ask the server for example.org
///  │── Question ──────────────────────────────►│  example.org
///  │◄── Reply { Address { address, ttl } } ────│
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// Which address does this name have?
    #[message(Diamond, 'Q', Request, fields(name, number))]
    Question {
        /// A random number.
        number: u32,
        /// The name.
        name: DomainName,
    },
    /// What the sender knows of it. It may be forged.
    #[message(
        Diamond, 'R', Reply, id = "referral",
        when = { number, reply: Reply::Referral { zone, ttl } },
        fields(zone = zone.word(), ttl, number),
    )]
    #[message(
        Square, 'A', Reply, id = "address",
        when = { number, reply: Reply::Address { address: address @ Some(_), ttl } },
        fields(address = address_value(*address), ttl, number),
    )]
    #[message(
        Square, 'N', Refusal, id = "no-such-name",
        when = { number, reply: Reply::Address { address: None, ttl } },
        fields(address = address_value(None), ttl, number),
    )]
    Reply {
        /// The number of the question.
        number: u32,
        /// The reply.
        reply: Reply,
    },
}

/// What a name server knows of a name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Reply {
    /// The server of this zone knows more.
    Referral {
        /// The zone.
        zone: Zone,
        /// How long a resolver may remember that.
        ttl: Span,
    },
    /// Its address; `None` if there is no such name.
    Address {
        /// The address.
        address: Option<Address>,
        /// How long a resolver may remember that.
        ttl: Span,
    },
}
