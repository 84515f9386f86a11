//! Primary-backup replication: clients write to one server, which passes every update on.
//!
//! The primary gives each update a number and sends it to all backups. When all of them have it on
//! disk, it carries it out and answers the client. So each backup has every confirmed update, and
//! any of them can take over.
//!
//! Who is the primary, the servers learn from a view service, which watches them all. It may be
//! wrong: a primary that it takes to have crashed may only be cut off. Then there are two. But a
//! backup obeys only the primary of the newest view that it knows, and a primary that is not obeyed
//! by all its backups can confirm nothing. For the same reason it asks them before it answers a
//! read: another one may have changed the value.
//!
//! Each view begins with a copy: the primary sends its whole log to its backups, because the last
//! updates of an earlier primary may have reached only some of them. A real system sends only what
//! is missing.
//!
//! Left out: snapshots, so the log of updates is never shortened; leases, so every read costs a
//! round of messages; and a replicated view service.
//!
//! Sources: Alsberg and Day, "A principle for resilient sharing of distributed resources", 1976;
//! Oki and Liskov, "Viewstamped replication", 1988; Budhiraja and others, "The primary-backup
//! approach", 1993; Lamport, Malkhi and Zhou, "Vertical Paxos and primary-backup replication",
//! 2009.
//!
//! Read [`Message`] first, then `primary.rs`, `backup.rs` and `views.rs`; `view_service.rs` and
//! `replica.rs`, in `shared/replication/`, are shared with chain replication.

mod protocol_info;
mod backup;
mod config;
mod message;
mod node_state;
mod presentation;
mod primary;
mod properties;
mod views;
#[cfg(test)]
mod tests;

pub use crate::shared::replication::replica::{
    AnsweredRead, PendingRead, Replica, SentBefore, ToldClients, Update, UpdateLog,
};
pub use crate::shared::replication::replica_group::{
    ClientAnswer, Disk, GroupConfig, ServerStatus, Timer, View,
};
pub use crate::shared::replication::view_service::ViewService;
pub use config::{Config, Relaxations};
pub use message::Message;
pub use node_state::{Node, Primary, Server};
pub use properties::CheckerState;

use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::Command;
use crate::shared::replication::replica_group::{GroupNotes, GroupProperties, ReplicaGroup};
use crate::shared::replication::view_service;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::inspection::{Turn, WholeValue};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{
    Cx, KeyedRng, Metric, NodeId, NodeSpec, NodeStorage, NodeView, ProtocolInfo, RequestId,
};
use presentation::{picture, playground, show};
use protocol_info::{note, property};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct PrimaryBackup;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = PrimaryBackup;

impl ReplicaGroup for PrimaryBackup {
    const NOTES: GroupNotes = GroupNotes {
        asks_for_view: note::ASKS_FOR_VIEW,
        is_silent: note::IS_SILENT,
        has_restarted: note::HAS_RESTARTED,
        lets_join: note::LETS_JOIN,
        begins_view: note::BEGINS_VIEW,
        lacks_data: note::LACKS_DATA,
        knows_request: note::KNOWS_REQUEST,
        starts_empty: note::STARTS_EMPTY,
        is_empty: note::IS_EMPTY,
        loses_data: note::LOSES_DATA,
        forgets_view: note::FORGETS_VIEW,
        learns_view: note::LEARNS_VIEW,
    };
    const PROPERTIES: GroupProperties = GroupProperties {
        writes_survive: property::WRITES_SURVIVE,
        fresh_reads: property::FRESH_READS,
        all_agree: property::ALL_AGREE,
    };

    fn group(config: &Config) -> &GroupConfig {
        &config.group
    }

    fn replica(node: &Node) -> Option<&Replica> {
        node.server().map(|server| &server.replica)
    }

    fn ping(view: u64, status: ServerStatus) -> Message {
        Message::Ping { view, status }
    }

    fn new_view(view: View) -> Message {
        Message::NewView(view)
    }
}

impl faultline_kernel::Protocol for PrimaryBackup {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as faultline_kernel::Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const HAS_ORDERED_CHANNELS: bool = true;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    /// The new content.
    type Write = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Command;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, _member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        match cx.me() == cx.config().group.view_service() {
            true => Node::ViewService(view_service::start(disk, cx)),
            false => Node::Server(views::start(disk, cx)),
        }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        let server = match node {
            Node::Server(server) => server,
            Node::ViewService(service) => {
                if let Message::Ping { view, status } = message {
                    view_service::on_ping(service, from, (view, status), cx);
                }
                return;
            }
        };
        match message {
            Message::Ping { .. } => {}
            Message::NewView(view) | Message::Refuse(view) => views::on_view(server, view, cx),
            Message::Copy { view, log } => backup::on_copy(server, from, view, log, cx),
            Message::Update { view, number, update } => {
                backup::on_update(server, from, view, (number, update), cx);
            }
            Message::Confirm { view, number } => {
                primary::on_confirm(server, from, view, number, cx)
            }
            Message::AskBackup { view, read } => backup::on_ask(server, from, view, read, cx),
            Message::Agree { view, read } => primary::on_agree(server, from, view, read, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (node, timer) {
            (Node::Server(server), Timer::Ping) => views::on_ping_due(server, cx),
            (Node::ViewService(service), Timer::Silence(server)) => {
                view_service::on_silence(service, server, cx);
            }
            (Node::Server(_), Timer::Silence(_)) | (Node::ViewService(_), Timer::Ping) => {}
        }
    }

    fn on_request(node: &mut Node, id: RequestId, command: Command, cx: &mut impl Cx<Self>) {
        match node {
            Node::Server(server) => primary::on_request(server, id, command, cx),
            Node::ViewService(service) => {
                let hint = service.durable.view.first();
                cx.answer(id, ClientAnswer::Elsewhere { hint });
            }
        }
    }

    fn write(disk: &mut Disk, write: Disk) {
        *disk = write;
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

    fn turn(_: &Config, storage: &NodeStorage<Self>, _: NodeId, message: &Message) -> Turn {
        let Message::Update { view, number, .. } = *message else { return Turn::Taken };
        let replica = storage.node.as_ref().and_then(Self::replica);
        replica.map_or(Turn::Missed, |replica| replica.turn(view, number))
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        member: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref(), &storage.disk, member, id)
    }

    fn random_request(_: &Config, _: u64, number: u64, rng: &mut KeyedRng) -> Option<Command> {
        Some(kv_requests::random(number, rng))
    }
}
