//! Replicated data types: copies that are changed independently, and become equal again.
//!
//! Each replica has a copy of the same data. A client changes the copy of the replica that it asks,
//! and is answered at once, even if the others cannot be reached. Later the replicas exchange what
//! they have. No replica decides for the others: each data type has a rule for what becomes of
//! changes that were made at the same time, and the rule has the same result everywhere. So
//! replicas that have received the same updates have the same data, in whatever order these came.
//!
//! There are four of them: a counter, a register, a set and a text. They are replicated in one of
//! two ways. By state, a replica sends all that it has, and the receiver merges it with its own. By
//! operation it sends only the last update, and then each must be applied exactly once, and after
//! those that its author knew.
//!
//! Left out: deltas, so by state each message has all data; and garbage collection, so erased
//! characters stay in the text, and by operation all updates stay on disk, from where a replica
//! that has lost its own gets them again. The register is ordered by logical clocks, not by the
//! time of day. The sources assume that no disk is lost; here such a replica goes on under a new
//! name (`../incarnation.rs`).
//!
//! Sources: Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free replicated data types", 2011,
//! and "A comprehensive study of convergent and commutative replicated data types", 2011; for the
//! text, Roh, Jeon, Kim and Lee, "Replicated abstract data types", 2011.
//!
//! Read [`Message`] first, then `exchange.rs`, `state_based.rs` and `operation_based.rs`; the data
//! types are in `pn_counter.rs`, `lww_register.rs`, `or_set.rs` and `rga_text.rs`.

mod protocol_info;
mod questions;
mod operation_based;
mod state_based;
mod config;
mod pn_counter;
mod exchange;
mod message;
mod node_state;
mod presentation;
mod properties;
mod lww_register;
mod replica;
mod request;
mod or_set;
mod rga_text;
mod update;
#[cfg(test)]
mod test_helpers;

pub use crate::shared::causality::version_vector::VersionVector;
pub use config::Config;
pub use lww_register::LwwRegister;
pub use message::Message;
pub use node_state::{Disk, DiskWrite, Node, Timer};
pub use or_set::OrSet;
pub use pn_counter::PnCounter;
pub use properties::CheckerState;
pub use replica::{Data, Replica};
pub use request::{ClientAnswer, Request};
pub use rga_text::{Character, RgaText};
pub use update::{Change, Stamp, Update};

use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration, Phrase};
use faultline_kernel::inspection::WholeValue;
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Choice, Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Crdt;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Crdt;

impl faultline_kernel::Protocol for Crdt {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const QUESTIONS: &'static [faultline_kernel::questions::Question] = questions::QUESTIONS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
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
        exchange::boot(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Seen { seen } => exchange::on_seen(node, from, &seen, cx),
            Message::State { state } => state_based::on_state(node, from, &state, cx),
            Message::Update { update } => operation_based::on_update(node, update, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Compare => exchange::on_compare_timeout(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        exchange::on_request(node, id, request, cx);
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.write(write);
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn message_rows(_: &Config, message: &Message) -> Option<Vec<Phrase>> {
        Some(presentation::message_rows::message_rows(message))
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn node_view(_: &Config, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        show::node_view(node, disk)
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref(), &storage.disk, id)
    }

    fn random_request(_: &Config, mood: u64, number: u64, rng: &mut KeyedRng) -> Option<Request> {
        // Each update makes the replicas larger, and they are sent as a whole.
        const REQUESTS_MAX: u64 = 60;
        (number < REQUESTS_MAX).then(|| Request::random(mood, rng))
    }
}
