//! The two generals: can two parties agree on something if their messages may be lost?
//!
//! Two generals stand on two hills, and between them, in the valley, lies a city. Together they can
//! take it; one who attacks alone is beaten. They can only send messengers through the valley, and
//! any of these may be caught.
//!
//! The first general plans an attack at a certain time and tells the second. Each confirms what has
//! reached him, and at the time of the attack each attacks if he has as many confirmations as he
//! wants. The knobs set how many that are. But the general who sends the last message that the
//! other one needs does not learn whether it has arrived. So no setting is safe (Akkoyunlu,
//! Ekanadham and Huber 1975; Gray 1978). With more messengers it is rarer that a general attacks
//! alone. How often it happens is the average of the metric `broken` in a sweep over many seeds.
//!
//! A message that comes too late is as bad as a lost one, and so is one that finds a general who is
//! down. `properties.rs` says what is promised all the same.
//!
//! Left out: sending a message again when no confirmation comes. It would make a lone attack rarer,
//! as more messengers do, and never impossible.
//!
//! Read [`Message`] first, then `exchange.rs`.

mod protocol_info;
mod questions;
mod exchange;
mod message;
mod node_state;
mod presentation;
mod properties;

pub use message::Message;
pub use node_state::{ClientAnswer, Config, KnownPlan, Node, Request, Timer};
pub use properties::CheckerState;

use core::convert::Infallible;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Generals;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Generals;

impl faultline_kernel::Protocol for Generals {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as faultline_kernel::Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const QUESTIONS: &'static [faultline_kernel::questions::Question] = questions::QUESTIONS;
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = Infallible;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        node_state::boot(cx)
    }

    fn on_message(node: &mut Node, _: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        exchange::on_message(node, message, cx);
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Attack => exchange::on_attack_time(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        exchange::on_request(node, id, cx);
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
}
