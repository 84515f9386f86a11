//! The Byzantine generals: how do the honest ones agree if some of them lie?
//!
//! Several divisions of an army surround a city, each under a general of its own. One general, the
//! commander, sends the others, his lieutenants, an order: attack or retreat. Some generals may be
//! traitors, and the commander may be one himself. All the same, the loyal lieutenants must do
//! the same, and if the commander is loyal, they must do what he says.
//!
//! So each lieutenant tells the others what he has been told. With oral messages, the algorithm
//! OM(m) copes with m traitors if there are more than 3m generals, and no algorithm copes with them
//! if there are fewer. With signatures that nobody can forge, SM(m) copes with m traitors among any
//! number of generals. Both take m + 1 rounds.
//!
//! Each member that a knob names is a traitor. What he sends to each of the others is drawn at
//! random; only when an order begins and who has passed it on he does not lie about. A general who
//! crashes is counted as a traitor too, as he may have told only some of the others.
//!
//! Left out: traitors who plan their lies, so a run in which all goes well proves nothing; generals
//! who cannot reach each other directly; and slow messages, for which see `pbft`.
//!
//! Source: Lamport, Shostak and Pease, "The Byzantine generals problem", 1982.
//!
//! Read [`Message`] first, then `order_rounds.rs`, which both algorithms share,
//! `oral_messages.rs` and `signed_messages.rs`.

mod protocol_info;
mod order_rounds;
mod config;
mod message;
mod node_state;
mod oral_messages;
mod presentation;
mod properties;
mod signed_messages;
mod traitor;
#[cfg(test)]
mod test_helpers;

pub use config::Config;
pub use message::{Message, Order};
pub use node_state::{ClientAnswer, KnownOrder, Node, Timer};
pub use properties::CheckerState;

use core::convert::Infallible;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Byzantine;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Byzantine;

impl faultline_kernel::Protocol for Byzantine {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as faultline_kernel::Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = Infallible;
    type Message = Message;
    type Timer = Timer;
    /// The order that the commander is to give.
    type Request = Order;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        order_rounds::boot(cx)
    }

    fn on_message(node: &mut Node, _: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        order_rounds::on_message(node, message, cx);
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Decide => order_rounds::on_last_round_over(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, order: Order, cx: &mut impl Cx<Self>) {
        order_rounds::on_request(node, id, order, cx);
    }

    fn write((): &mut (), write: Infallible) {
        match write {}
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn node_view(config: &Config, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        show::node_view(config, node, member)
    }

    fn random_request(_: &Config, _: u64, _: u64, rng: &mut KeyedRng) -> Option<Order> {
        Some(if rng.below(2) == 0 { Order::Attack } else { Order::Retreat })
    }
}
