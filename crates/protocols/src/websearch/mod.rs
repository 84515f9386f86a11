//! Web search: a query goes to every shard of the index, and so waits for the slowest.
//!
//! A front end sends each query to all shards, and answers once all have replied. Each search is
//! slow with a small probability, independently of all others. With 100 shards that are each slow
//! once in 100 searches, 63 % of the queries are slow (Dean and Barroso).
//!
//! There are two remedies. With `hedge`, each shard has a replica, which the front end also asks if
//! the shard has not replied soon. And at a deadline the front end returns what it has, marked as a
//! partial result.
//!
//! Left out: the words of a query, the pages and their ranking, queues at the shards, a tree of
//! servers that merge results, and the cancelling of searches that are no longer needed.
//!
//! Read [`Message`] first, then `front_end.rs` and `shard.rs`.

mod config;
mod front_end;
mod message;
mod node_state;
mod presentation;
mod properties;
mod protocol_info;
mod shard;

pub use config::Config;
pub use message::Message;
pub use node_state::{ClientAnswer, Node, Query, Request, Search, Timer};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct WebSearch;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = WebSearch;

impl faultline_kernel::Protocol for WebSearch {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), _: &NodeSpec, _: &mut impl Cx<Self>) -> Node {
        Node::default()
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Query(id) | Message::Hedge(id) => shard::on_query(node, id, cx),
            Message::Matches(id) => front_end::on_matches(node, from, id, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Search(id) => shard::on_searched(node, id, cx),
            Timer::Hedge(id) => front_end::hedge(node, id, cx),
            Timer::Deadline(id) => front_end::on_deadline(node, id, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        front_end::on_request(node, id, cx);
    }

    fn write((): &mut (), (): ()) {}

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        show::node_view(node, member)
    }
}
