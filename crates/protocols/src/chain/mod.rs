//! Chain replication: the servers stand in a row, and every update goes down the row.
//!
//! Clients send updates to the first server, the head. Each server writes an update to its disk and
//! passes it on to the next one. When it has reached the last server, the tail, all have it. So the
//! tail answers the client, and an acknowledgement goes back up the row. Reads go to the tail
//! alone: whatever is there, is everywhere (van Renesse and Schneider 2004).
//!
//! The view service (the paper calls it the master) watches the servers. If one crashes, its
//! neighbours become neighbours, and the one in front sends again what may have been lost. A new
//! server becomes the tail. It first gets the data; meanwhile updates and reads wait, while in the
//! paper the old tail goes on until the new one has caught up.
//!
//! With `read_anywhere` every server answers reads (Terrace and Freedman 2009, CRAQ). If it has an
//! update of the variable that may not have reached the tail yet, it asks the tail how far it is.
//!
//! The paper assumes that servers fail only by crashing, and that the view service notices exactly
//! that. If it takes a tail to have crashed that is only cut off, this tail goes on answering reads
//! with old values. In practice a tail needs a lease for that reason.
//!
//! Left out: the lease of the tail; snapshots, so the log of updates is never shortened; and a
//! replicated view service.
//!
//! Read [`Message`] first, then `updates.rs`, `reads.rs` and `views.rs`; `view_service.rs` and
//! `replica.rs`, in `shared/replication/`, are shared with primary-backup replication.

mod protocol_info;
mod config;
mod message;
mod node_state;
mod presentation;
mod properties;
mod reads;
mod updates;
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
pub use config::{Config, Sabotage};
pub use message::Message;
pub use node_state::{Node, Server};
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
pub struct Chain;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Chain;

impl ReplicaGroup for Chain {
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

impl faultline_kernel::Protocol for Chain {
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
            Message::NewView(view) => views::on_view(server, view, cx),
            Message::Copy { view, log, confirmed } => {
                updates::on_copy(server, from, view, (log, confirmed), cx);
            }
            Message::Update { view, number, update } => {
                updates::on_update(server, from, view, (number, update), cx);
            }
            Message::Acknowledge { view, number } => {
                updates::on_acknowledge(server, view, number, cx);
            }
            Message::AskTail { view, read } => reads::on_ask(server, from, view, read, cx),
            Message::Version { view, read, number } => {
                reads::on_version(server, view, read, number, cx);
            }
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
            Node::Server(server) => updates::on_request(server, id, command, cx),
            Node::ViewService(service) => {
                let hint = updates::in_charge(&service.durable.view, command);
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

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, _: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref())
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
