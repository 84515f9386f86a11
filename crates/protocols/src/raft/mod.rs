//! Raft: several servers keep identical copies of a log, and one of them is the leader.
//!
//! Time is divided into *terms*, and each term has at most one leader. A follower that does not
//! hear from a leader within its election timeout becomes a candidate: it starts the next term and
//! asks the others for their votes. Each server votes once per term, and only for a candidate whose
//! log is at least as up to date as its own. A majority of the votes makes the candidate the
//! leader.
//!
//! Clients send their commands to the leader. It appends each command to its log and sends it to
//! the followers, together with the index and term of the entry before it. A follower that does not
//! have that entry refuses; the leader then tries an earlier place, until it finds where the two
//! logs agree, and replaces what the follower has after that.
//! Once a majority has stored an entry of the leader's own term, this entry and all before it are
//! *committed*: every later leader has them. The leader applies them and answers the clients.
//!
//! Term, vote and log are on disk before any message depends on them, so a crash takes nothing
//! back.
//!
//! Left out: protection against a server that returns under its old name with an empty disk. It
//! takes part at once, and so may vote twice in a term or help to elect a leader that lacks
//! committed entries; a leader only fills its log again. Timeouts do not adapt to the network: no
//! leader is elected while a round trip takes longer than the longest election timeout.
//!
//! Sources: Ongaro and Ousterhout, "In search of an understandable consensus algorithm (extended
//! version)", 2014, to which plain section numbers refer; and Ongaro's dissertation, "Consensus:
//! bridging theory and practice", 2014, which is cited as "diss.".
//!
//! # Where the rules of Figure 2 are
//!
//! The files at the top of this folder are the paper's algorithm. Read [`Message`] first; then
//! `on_message` and `on_timer` below lead to every handler.
//!
//! | Figure 2 | file | function or type |
//! |---|---|---|
//! | **State** | | |
//! | currentTerm, votedFor, log | `disk.rs`, `log.rs` | [`Disk`], [`Log`] |
//! | on stable storage before responding | `durable_sends.rs` | `save_then_send` |
//! | commitIndex, lastApplied | `node_state.rs` | [`Node`] |
//! | nextIndex, matchIndex | `follower_progress.rs` | [`FollowerProgress`] |
//! | **AppendEntries RPC, receiver** | | |
//! | 1. refuse an older term | `term.rs` | `check_term` |
//! | 2. refuse without the previous entry | `replication_at_follower.rs` | `on_append` |
//! | 3, 4. delete conflicts, append what is new | `replication_at_follower.rs` | `store` |
//! | 5. follow leaderCommit | `commit.rs` | `on_leader_commit` |
//! | **RequestVote RPC, receiver** | | |
//! | 1. refuse an older term | `term.rs` | `check_term` |
//! | 2. vote once, for an up-to-date log | `voting.rs` | `on_request_vote` |
//! | **All servers** | | |
//! | apply what is committed | `commit.rs` | `apply` |
//! | a newer term: become a follower | `term.rs` | `adopt` |
//! | **Followers** | | |
//! | respond to RPCs | `mod.rs` | `on_message` |
//! | election timeout: become a candidate | `election.rs` | `on_timeout` |
//! | **Candidates** | | |
//! | start an election | `election.rs` | `start_election` |
//! | votes of a majority: become the leader | `election.rs` | `on_vote` |
//! | a new leader: become a follower | `replication_at_follower.rs` | `follow_leader` |
//! | election timeout: start a new election | `election.rs` | `on_timeout` |
//! | **Leaders** | | |
//! | first AppendEntries upon election | `election.rs` | `become_leader` |
//! | heartbeats | `replication_by_leader.rs` | `on_heartbeat` |
//! | a command: append it | `request.rs` | `submit` |
//! | respond after it is applied | `request.rs` | `on_applied` |
//! | send entries from nextIndex on | `replication_by_leader.rs` | `send` |
//! | success: update nextIndex, matchIndex | `replication_by_leader.rs` | `on_accepted` |
//! | failure: decrement nextIndex, retry | `replication_by_leader.rs` | `on_refused` |
//! | commit what a majority has, of its term | `commit.rs` | `advance` |
//!
//! Two things differ from the figure. A leader sends entries without waiting for each reply, so
//! nextIndex advances when they are sent (`follower_progress.rs`). And a message waits until the
//! sender's disk has been written, so a server learns that its own vote or copy is stored from a
//! message to itself.
//!
//! `quorum.rs` and `cluster_configuration.rs` count majorities. The folders are not needed to
//! understand these rules:
//!
//! - `extensions/` has membership changes, snapshots, reads, leadership transfer, PreVote and
//!   CheckQuorum. With fixed members and the default knobs, calls into its modules do not change
//!   how servers vote, replicate or commit, so you can skip them.
//! - `variants/` has the rules that are wrong or changed on purpose. A function has at most one
//!   statement that calls `variants::`; skip it, and what remains is the correct rule.
//! - `clients/` has the key-value store that is replicated, and its requests.
//! - `properties/` checks Figure 3, `presentation/` describes the pictures, `scenarios/` has the
//!   stories, and `tests/` tests the paper's rules one after the other.

mod message;
mod node_state;
mod disk;
mod log;
mod entry;
mod term;
mod election;
mod voting;
mod request;
mod replication_by_leader;
mod follower_progress;
mod replication_at_follower;
mod commit;
mod durable_sends;
mod quorum;
mod cluster_configuration;

mod config;
mod protocol_info;
mod questions;

mod clients;
mod extensions;
mod variants;
mod properties;
mod presentation;
#[cfg(test)]
mod tests;

pub use clients::client_api::{ClientAnswer, MembershipChange, Request};
pub use clients::state_machine::{Session, StateMachine};
pub use cluster_configuration::Configuration;
pub use config::Config;
pub use disk::{Disk, DiskWrite};
pub use entry::{Command, CommandId, Entries, Entry, Key, PackedConfiguration};
pub use extensions::heartbeat_rounds::HeartbeatRounds;
pub use extensions::leadership_transfer::LeadershipTransfer;
pub use extensions::new_server_catch_up::WaitingChange;
pub use extensions::reads::{LeaderReads, Read, ReadMode, ServedRead};
pub use extensions::snapshot::Snapshot;
pub use extensions::snapshot_chunk::{Chunk, PartialSnapshot, SnapshotRecord};
pub use follower_progress::FollowerProgress;
pub use log::{EntryId, Log};
pub use message::{Conflict, Message};
pub use node_state::{Candidate, Leader, Node, Role, Timer};
pub use properties::CheckerState;
pub use quorum::ServerSet;
pub use variants::rule_changes::RuleChanges;
pub use variants::sabotage::Sabotage;

use alloc::vec::Vec;
use clients::{earlier_operations, random_requests};
use core::ops::Range;
use extensions::{disruptive_servers, heartbeat_rounds, leadership_transfer, snapshot};
use faultline_kernel::illustration::{Illustrated, Illustration, Phrase};
use faultline_kernel::inspection::{LogEntry, WholeValue};
use faultline_kernel::playground::{Playground, Sentence, Situation};
use faultline_kernel::reasons::{Delivery, Reasons};
use faultline_kernel::{
    Cx, Damage, DamageKind, DamageRefusal, KeyedRng, Metric, NodeId, NodeSpec, NodeStorage,
    NodeView, ProtocolInfo, RequestId, StripCell,
};
use presentation::{picture, playground, show};
use protocol_info::note;
use replication_at_follower::Append;
use variants::damage;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Raft;

/// The name by which the catalogue finds it.
pub type ThisProtocol = Raft;

impl faultline_kernel::Protocol for Raft {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as faultline_kernel::Choice>::NAMES;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const QUESTIONS: &'static [faultline_kernel::questions::Question] = questions::QUESTIONS;
    const DAMAGES: &'static [DamageKind] = damage::DAMAGES;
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
        election::start(disk, cx)
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        if disruptive_servers::intercepts(node, from, &message, cx)
            || !term::check_term(node, from, &message, cx)
        {
            return;
        }
        match message {
            Message::RequestVote { last_log_index, last_log_term, .. } => {
                voting::on_request_vote(node, from, last_log_index, last_log_term, cx)
            }
            Message::Vote { granted, .. } => election::on_vote(node, from, granted, cx),
            Message::AppendEntries {
                prev_log_index,
                prev_log_term,
                entries,
                leader_commit,
                round,
                ..
            } => {
                let append =
                    Append { prev_log_index, prev_log_term, entries, leader_commit, round };
                replication_at_follower::on_append(node, from, &append, cx);
            }
            Message::AppendAccepted { match_index, round, .. } => {
                heartbeat_rounds::on_round_returned(node, from, round, cx);
                replication_by_leader::on_accepted(node, from, match_index, cx);
            }
            Message::AppendRefused { prev_log_index, conflict, round, .. } => {
                heartbeat_rounds::on_round_returned(node, from, round, cx);
                replication_by_leader::on_refused(node, from, prev_log_index, conflict, cx);
            }
            // The other messages belong to extensions.
            Message::PreVote { .. } => {}
            Message::PreVoteAnswer { granted, .. } => {
                disruptive_servers::on_pre_vote_answer(node, from, granted, cx)
            }
            Message::InstallSnapshot { chunk, round, .. } => {
                snapshot::on_install(node, from, &chunk, round, cx);
            }
            Message::SnapshotStored { index, offset, stored, round, .. } => {
                heartbeat_rounds::on_round_returned(node, from, round, cx);
                snapshot::on_snapshot_stored(node, from, (index, offset, stored), cx);
            }
            Message::TimeoutNow { .. } => leadership_transfer::on_timeout_now(node, from, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Election => election::on_timeout(node, cx),
            Timer::Heartbeat => replication_by_leader::on_heartbeat(node, cx),
            Timer::Retry => election::request_votes(node, cx),
        }
    }

    fn skipped_wait(config: &Config, timer: Timer) -> Option<fn(&mut Node)> {
        extensions::disruptive_servers::skipped_wait(config, timer)
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        request::on_request(node, id, &request, cx);
    }

    fn damage(
        _: &Config,
        storages: &mut [NodeStorage<Self>],
        node: NodeId,
        damage: &Damage,
    ) -> Result<(), DamageRefusal> {
        damage::damage(storages, node, damage)
    }

    fn on_damaged(node: &mut Node, cx: &mut impl Cx<Self>) {
        damage::on_damaged(node, cx);
    }

    fn write(disk: &mut Disk, write: DiskWrite) {
        disk.write(&write);
    }

    fn earlier_operations(_: &Config, disks: &[Disk]) -> Vec<faultline_kernel::EarlierOperation> {
        earlier_operations::on_disks(disks)
    }

    fn absent_nodes(moment: &Illustrated<'_, Self>) -> Vec<NodeId> {
        presentation::spare::absent_nodes(moment)
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn outcomes(situation: &Situation<'_, Self>) -> Option<Vec<Sentence>> {
        Some(playground::outcomes(situation))
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn reasons(delivery: &Delivery<'_, Self>) -> Option<Reasons> {
        Some(presentation::reasons::reasons(delivery))
    }

    fn message_rows(config: &Config, message: &Message) -> Option<Vec<Phrase>> {
        Some(presentation::message_rows::message_rows(config, message))
    }

    fn is_quorum(_: &Config, leader: &Node, reaches: &dyn Fn(NodeId) -> bool) -> bool {
        let configuration = leader.configuration();
        configuration
            .is_quorum(configuration.all_voters().iter().filter(|it| reaches(*it)).collect())
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member.id)
    }

    fn hidden_roles(_: &Config, storage: &NodeStorage<Self>, member: &NodeSpec) -> Vec<u8> {
        show::hidden_roles(storage.node.as_ref(), member.id)
    }

    fn whole_field(
        _: &Config,
        storage: &NodeStorage<Self>,
        _: &NodeSpec,
        id: &str,
    ) -> Option<Vec<WholeValue>> {
        show::whole_field(storage.node.as_ref(), &storage.disk, id)
    }

    fn log_indexes(storage: &NodeStorage<Self>) -> Range<u64> {
        show::log_indexes(storage.node.as_ref(), &storage.disk)
    }

    fn log_entry(storage: &NodeStorage<Self>, index: u64) -> Option<LogEntry> {
        show::log_entry(storage.node.as_ref(), &storage.disk, index)
    }

    fn full_strip(node: Option<&Node>, disk: &Disk) -> Vec<StripCell> {
        show::full_strip(node, disk)
    }

    fn random_request(
        config: &Config,
        mood: u64,
        number: u64,
        rng: &mut KeyedRng,
    ) -> Option<Request> {
        random_requests::random_request(config, mood, number, rng)
    }
}
