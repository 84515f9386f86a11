//! What a node keeps in memory and on disk, its timers, and what clients may ask.

use super::{Address, DomainName, Zone};
use crate::shared::collections::ttl_cache::TtlCache;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;
use faultline_kernel::{NodeId, ProtocolAnswer, ProtocolRequest, RequestId, Time, TimerName};
use serde::{Deserialize, Serialize};

/// Memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A resolver.
    Resolver(Resolver),
    /// The server of a zone. What it has on disk, or is writing there.
    NameServer(Zone, Disk),
    /// A stranger, who has nothing to remember.
    Stranger,
}

/// The memory of a resolver. It loses all of it in a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Resolver {
    /// The addresses that it remembers; `None` for a name that does not exist.
    pub addresses: TtlCache<DomainName, Option<Address>>,
    /// The zones of which it remembers who is responsible. It always knows the root.
    pub zones: TtlCache<Zone, ()>,
    /// What it is looking up, by the numbers of the open questions.
    pub lookups: BTreeMap<u32, Lookup>,
    /// How many answers it has given.
    pub answers: u32,
    /// The last one.
    pub last_given: Option<Given>,
}

/// A name that is being looked up.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Lookup {
    /// The name.
    pub name: DomainName,
    /// The zone whose server was asked last.
    pub zone: Zone,
    /// The clients that wait for the address.
    pub clients: Vec<RequestId>,
    /// When the present question was asked first.
    pub since: Time,
}

/// What a resolver has told clients.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Given {
    /// The name.
    pub name: DomainName,
    /// Its address, or that it has none.
    pub address: Option<Address>,
    /// Whether the resolver has remembered it, and not just learned it.
    pub from_cache: bool,
}

/// Disk. Only the server of `example.org` has anything there. A scenario cannot set it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Disk {
    /// The addresses that were set in this run.
    #[serde(skip)]
    pub addresses: BTreeMap<DomainName, Address>,
}

impl Disk {
    /// The address of a name.
    pub(super) fn address(&self, name: DomainName) -> Option<Address> {
        self.addresses.get(&name).copied().or_else(|| name.first_address())
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// The time to live of an address is over.
    #[timer(shown)]
    Expire,
    /// A resolver has waited long enough for a reply.
    Retry,
    /// The stranger sends forged answers.
    Forge,
}

/// What a client asks for. A scenario writes `{ find = "www.example.org" }`, or
/// `{ set = "www.example.org", address = 9 }` for the address 192.0.2.9.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize, ProtocolRequest)]
#[serde(untagged, deny_unknown_fields)]
#[request(sample, examples = || [Self::sample(0), Self::sample(4)].into())]
pub enum Request {
    /// The address of a name.
    #[request(fields(name = find))]
    Find {
        /// The name.
        find: DomainName,
    },
    /// A new address for a name in `example.org`.
    #[request(fields(name = set, address))]
    Set {
        /// The name.
        set: DomainName,
        /// The address.
        address: Address,
    },
}

/// The address of one of three names, and now and then a change.
fn sample(number: u32) -> Request {
    let names = ["www", "ftp", "new"];
    let name = DomainName::in_example(names[number as usize % names.len()]);
    // The numbers of other addresses are lower.
    let address = Address(u8::try_from(100 + number % 100).unwrap_or_default());
    let is_change = number % 5 == 4;
    if is_change { Request::Set { set: name, address } } else { Request::Find { find: name } }
}

/// The answer to a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ProtocolAnswer)]
pub enum ClientAnswer {
    /// The address.
    #[answer(done)]
    Found,
    /// There is no such name.
    #[answer(done)]
    NoSuchName,
    /// The name has the new address.
    #[answer(done)]
    Set,
    /// The node is not a resolver.
    #[answer(redirect = NodeId(0))]
    AskResolver,
    /// The node is not responsible for the name, but this one is.
    #[answer(redirect = _0)]
    AskOwner(NodeId),
}
