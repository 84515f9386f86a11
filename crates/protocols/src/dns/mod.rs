//! The domain name system: finding the address of a computer by its name.
//!
//! No server knows all names. Each is responsible for a *zone*, and can hand over parts of it to
//! others: the root knows who is responsible for `org`, that server knows who is responsible for
//! `example.org`, and there the addresses are. A *resolver* asks one after the other on behalf of
//! its clients.
//!
//! It keeps what it learns for the *time to live* that the owner has set, also that a name does not
//! exist. So nearly all questions are answered at once, and the root is hardly ever asked. But when
//! an address changes, some clients get the old one for a while.
//!
//! Anybody can send a resolver an answer and claim to be the right server. So each question has a
//! random number, and an answer without it is ignored.
//!
//! Left out: secondary servers, so the server of `example.org` that loses its disk has the
//! addresses of the beginning again; aliases; signatures (DNSSEC); and old answers while a server
//! is down. Names that differ in capitals are different names. A reply is matched to its query by
//! the number alone, not by the name too.
//!
//! Sources: Mockapetris, "Domain names: concepts and facilities", RFC 1034, and "Domain names:
//! implementation and specification", RFC 1035, both 1987; Andrews, "Negative caching of DNS
//! queries", RFC 2308, 1998; Hubert and van Mook, "Measures for making DNS more resilient against
//! forged answers", RFC 5452, 2009.
//!
//! Read [`Message`] first, then `resolver.rs`, `zone.rs` and `name_server.rs`.

mod protocol_info;
mod config;
mod message;
mod name_server;
mod node_state;
mod presentation;
mod properties;
mod resolver;
mod stranger;
mod zone;
#[cfg(test)]
mod tests;

pub use crate::shared::collections::ttl_cache::{Entry, TtlCache};
pub use config::{Config, Sabotage};
pub use message::{Message, Reply};
pub use node_state::{ClientAnswer, Disk, Given, Lookup, Node, Request, Resolver, Timer};
pub use properties::CheckerState;
pub use zone::{Address, DomainName, Zone};

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct NameService;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = NameService;

impl faultline_kernel::Protocol for NameService {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// The new content.
    type Write = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        let me = cx.me();
        match cx.config().zone_of(me) {
            Some(zone) => Node::NameServer(zone, disk.clone()),
            None if Some(me) == cx.config().stranger() => {
                stranger::start(cx);
                Node::Stranger
            }
            None => Node::Resolver(Resolver::default()),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::NameServer(zone, disk), Message::Question { number, name }) => {
                name_server::on_question(*zone, disk, (from, number, name), cx);
            }
            (Node::Resolver(node), Message::Reply { number, reply }) => {
                resolver::on_reply(node, number, reply, cx);
            }
            // No node sends these.
            (Node::NameServer(..), Message::Reply { .. })
            | (Node::Resolver(_), Message::Question { .. })
            | (Node::Stranger, _) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Resolver(node), Timer::Expire) => resolver::on_expire_timeout(node, cx),
            (Node::Resolver(node), Timer::Retry) => resolver::on_retry_timeout(node, cx),
            (Node::Stranger, Timer::Forge) => stranger::forge(cx),
            (Node::Resolver(_), Timer::Forge)
            | (Node::Stranger, Timer::Expire | Timer::Retry)
            | (Node::NameServer(..), _) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match (node, request) {
            (Node::Resolver(node), Request::Find { find }) => {
                resolver::on_find(node, id, find, cx);
            }
            (Node::NameServer(Zone::Example, disk), Request::Set { set, address }) => {
                name_server::on_set(disk, id, (set, address), cx);
            }
            (_, Request::Find { .. }) => cx.answer(id, ClientAnswer::AskResolver),
            (_, Request::Set { .. }) => {
                let owner = cx.config().server_of(Zone::Example);
                cx.answer(id, ClientAnswer::AskOwner(owner));
            }
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member.id)
    }
}
