//! A stranger sends resolvers forged answers. It does not see their questions, so it has to guess
//! their numbers.

use super::node_state::Timer;
use super::protocol_info::note;
use super::{Address, DomainName, Message, NameService, Reply};
use faultline_kernel::{Cx, Note};

/// How many forged answers it sends at a time.
pub(super) const GUESSES: u32 = 16;

/// The address to which it wants to lead the clients.
pub(super) const FORGED: Address = Address(66);

pub(super) fn start(cx: &mut impl Cx<NameService>) {
    if let Some(forge) = cx.config().forge {
        cx.set_timer(Timer::Forge, forge);
    }
}

/// Sends each resolver answers with different numbers, the lowest ones.
pub(super) fn forge(cx: &mut impl Cx<NameService>) {
    let name = DomainName::in_example("www");
    cx.note(|| Note::new(note::FORGES, &[GUESSES.into(), name.into()]));
    for resolver in cx.config().resolver_nodes() {
        for number in 0..GUESSES {
            let reply = Reply::Address { address: Some(FORGED), ttl: cx.config().ttl };
            cx.send(resolver, Message::Reply { number, reply });
        }
    }
    start(cx);
}
