//! SWIM: a group of processes in which every member knows the others, and soon learns of a crash.
//!
//! Once in a *protocol period* each member pings another. If no *ack* comes, it sends a *ping-req*
//! to `k` other members, which ping the target for it: the link between the two may be at fault. If
//! there is still no ack at the end of the period, the member *suspects* the target. The target may
//! refute that; if it does not do so in time, it is *confirmed* as faulty.
//!
//! Such membership updates need no messages of their own. A few of them are piggybacked on each
//! ping and ack, and spread like an infection. So the load of a member does not depend on the size
//! of the group, and the time until all members know of a crash grows only with its logarithm.
//!
//! Updates may overtake one another. Therefore each member has an *incarnation* number, which only
//! the member itself raises, to refute a suspicion. It decides which update overrides which:
//! alive(i) < suspect(i) < alive(i + 1), and confirm overrides them all. A member that was
//! confirmed as faulty by mistake comes back as a new process.
//!
//! With *Lifeguard* a member that may be slow itself suspects others later.
//!
//! Left out: the regular exchange of whole member lists and the second ping over TCP that
//! memberlist has. A member that misses an update learns it only from its own probes, or from a
//! message of the member concerned. Without Lifeguard, timeouts do not adapt: while a round trip
//! takes longer than a period, every probe fails.
//!
//! Sources: Das, Gupta, Motivala, "SWIM", 2002; Dadgar, Phillips, Currey, "Lifeguard", 2018.
//!
//! Read [`Message`] first, then `opinion.rs`, `probe.rs`, `suspect.rs`, `dissemination.rs`,
//! `join.rs`, `lifeguard.rs`.

mod protocol_info;
mod config;
mod dissemination;
mod join_and_leave;
mod lifeguard;
mod group_size_scaling;
mod message;
mod node_state;
mod opinion;
mod probe;
mod presentation;
mod properties;
mod suspect;
#[cfg(test)]
mod test_helpers;

pub use config::{Config, Sabotage};
pub use message::{Body, Message};
pub use node_state::{
    ClientAnswer, Disk, DiskWrite, MEMBER_LIST_PACKET_MAX, Node, PIGGYBACK_MAX, Probe,
    QueuedUpdate, RelayedProbe, Request, Suspicion, Timer,
};
pub use opinion::{Opinion, State, Update};
pub use properties::CheckerState;

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Swim;

/// The name by which the catalogue finds it.
pub type ThisProtocol = Swim;

impl faultline_kernel::Protocol for Swim {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = DiskWrite;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        join_and_leave::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        dissemination::on_message(node, from, message, cx);
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Period => probe::on_period(node, cx),
            Timer::Ping => probe::on_ping_timeout(node, cx),
            Timer::Suspicion(about) => suspect::on_suspicion_timeout(node, about, cx),
            Timer::Nack(origin) => lifeguard::on_nack_timeout(node, origin, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        let me = cx.me();
        let wants_to_join = match request {
            Request::Join => true,
            Request::Leave => false,
            Request::Toggle => !node.is_member(me),
        };
        let answer = match (wants_to_join, node.is_member(me)) {
            (true, false) => {
                join_and_leave::join_group(node, node.opinion(me).generation + 1, cx);
                ClientAnswer::Joins
            }
            (false, true) => {
                join_and_leave::leave(node, cx);
                ClientAnswer::Left
            }
            (true, true) | (false, false) => ClientAnswer::NothingToDo,
        };
        cx.answer(id, answer);
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.generation = u16::try_from(write.generation).unwrap_or(u16::MAX);
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(node, disk, member)
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        member: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref()?, member.id, id)
    }
}
