//! What servers have in common that keep copies of the same data, in the order of a view: primary
//! and backups, or a chain.
//!
//! A *view* is a numbered list of servers (Oki and Liskov 1988). One more node, the view service,
//! decides on it: see `view_service.rs`. A server obeys only the view with the highest number that
//! it has heard of. What it keeps is in `replica.rs`.

use crate::shared::declare::role_groups::{add_group, nodes};
use crate::shared::kv::kv_requests;
use crate::shared::kv::kv_store::Outcome;
use crate::shared::replication::replica::{Replica, UpdateLog};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use core::fmt::Write;
use faultline_kernel::{
    Cx, KnobSet, LINEARIZABLE, NodeId, NodeSpec, Note, Protocol, ProtocolAnswer, ShortText, Span,
    Time, TimerName, require,
};
use serde::{Deserialize, Serialize};

/// A protocol whose servers follow the views of a view service.
pub(crate) trait ReplicaGroup:
    Protocol<Disk = Disk, Write = Disk, Timer = Timer, Answer = ClientAnswer>
{
    /// The numbers of the notes that all of them have.
    const NOTES: GroupNotes;
    /// The numbers of the properties that all of them have.
    const PROPERTIES: GroupProperties;

    /// The knobs that all of them have.
    fn group(config: &Self::Config) -> &GroupConfig;
    /// What a server keeps; `None` if the node is the view service.
    fn replica(node: &Self::Node) -> Option<&Replica>;
    /// What a server tells the view service.
    fn ping(view: u64, status: ServerStatus) -> Self::Message;
    /// What the view service tells the servers.
    fn new_view(view: View) -> Self::Message;
}

/// The notes of [`ReplicaGroup::NOTES`], each with its arguments.
pub(crate) struct GroupNotes {
    /// A server starts again and asks for the next view. The view service.
    pub(crate) asks_for_view: u8,
    /// The view service takes a server to have crashed. The server, and how long it was silent.
    pub(crate) is_silent: u8,
    /// The view service learns that a server has restarted. The server.
    pub(crate) has_restarted: u8,
    /// The view service hears from a server that is in no view. The server.
    pub(crate) lets_join: u8,
    /// A view begins. Its number, its first server, the others, and all of them.
    pub(crate) begins_view: u8,
    /// No server that runs has all the data. The number of the view that stays.
    pub(crate) lacks_data: u8,
    /// A server recognises a request that was carried out before. The update, and the client.
    pub(crate) knows_request: u8,
    /// A server starts with an empty disk in the middle of a run. The view service.
    pub(crate) starts_empty: u8,
    /// The view service learns of that. The server.
    pub(crate) is_empty: u8,
    /// No server is left that is known to have all the data. The one whose data count now.
    pub(crate) loses_data: u8,
    /// The view service starts with an empty disk in the middle of a run.
    pub(crate) forgets_view: u8,
    /// It has heard from all servers since. The highest view among them, and the server whose data
    /// count.
    pub(crate) learns_view: u8,
}

/// The properties of [`ReplicaGroup::PROPERTIES`]: see `replica_checker.rs`.
pub(crate) struct GroupProperties {
    pub(crate) writes_survive: u8,
    pub(crate) fresh_reads: u8,
    pub(crate) all_agree: u8,
}

/// A view: which servers keep the data, and in which order.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct View {
    /// Its number. Each view has a higher one than the last; 0 means that there is none yet.
    pub number: u64,
    /// The servers that have had all the data when it began. The first one takes the updates. If
    /// all such servers have lost their disks there is none, and the data of the first one that
    /// joins count.
    pub ready: Vec<NodeId>,
    /// Those behind them, which are to get the data.
    pub joining: Vec<NodeId>,
}

/// What a server says of itself when it pings the view service.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ServerStatus {
    /// It has crashed and restarted. It may have missed updates, so it waits for the next view.
    Restarted,
    /// It does not have the data of this view, or is not in it.
    Behind,
    /// It has the data.
    UpToDate,
}

/// Disk: survives a crash. A change is a whole new content.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
#[serde(from = "EmptyDisk", into = "EmptyDisk")]
pub struct Disk {
    /// The last view that the node knows; none if it has lost its disk.
    pub view: View,
    /// View service: the servers of the view that have all the data.
    pub up_to_date: BTreeSet<NodeId>,
    /// Server: its updates.
    pub log: UpdateLog,
}

/// In a scenario all disks are empty at first.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct EmptyDisk {}

impl From<EmptyDisk> for Disk {
    fn from(_: EmptyDisk) -> Self {
        Self::default()
    }
}

impl From<Disk> for EmptyDisk {
    fn from(_: Disk) -> Self {
        Self {}
    }
}

impl View {
    /// All its servers, in order.
    pub(crate) fn servers(&self) -> impl DoubleEndedIterator<Item = NodeId> + '_ {
        self.ready.iter().chain(&self.joining).copied()
    }

    /// The server that takes the updates.
    pub(crate) fn first(&self) -> Option<NodeId> {
        self.servers().next()
    }

    /// The server at the end.
    pub(crate) fn last(&self) -> Option<NodeId> {
        self.servers().next_back()
    }

    /// The server before this one, and the one behind it.
    pub(crate) fn neighbours(&self, server: NodeId) -> [Option<NodeId>; 2] {
        let before = self.servers().take_while(|other| *other != server).last();
        let after = self.servers().rev().take_while(|other| *other != server).last();
        let is_in = self.servers().any(|other| other == server);
        [before, after].map(|neighbour| neighbour.filter(|_| is_in))
    }
}

/// The names of servers, such as `n2, n3`; of many only the first and the last.
pub(crate) fn names(servers: &[NodeId]) -> Option<ShortText> {
    const NAMES_MAX: usize = 4;
    let (first, last) = (servers.first()?, servers.last()?);
    if servers.len() > NAMES_MAX {
        return Some(ShortText::format(format_args!("{first} … {last}")));
    }
    let mut names = ShortText::default();
    for (place, server) in servers.iter().enumerate() {
        let separator = if place > 0 { ", " } else { "" };
        // Writing into a label cannot fail: it drops what does not fit.
        let _ = write!(names, "{separator}{server}");
    }
    Some(names)
}

/// The knobs of a group.
#[derive(Clone, Debug, KnobSet)]
#[knobs(check)]
pub struct GroupConfig {
    /// How many servers there are.
    #[knob(count, 1..=5, default = 3, extreme = [1, 2, 5])]
    pub servers: u32,
    /// The time between two pings of a server. What was not confirmed is sent again then.
    #[knob(millis, 1..=60_000, default = 100, random = [100, 30], extreme = [250])]
    pub ping: Span,
    /// After so much silence the view service takes a server to have crashed.
    #[knob(millis, 2..=600_000, default = 350, extreme = [350, 700])]
    pub timeout: Span,
}

fn check(group: &GroupConfig) -> Result<(), &'static str> {
    require(group.timeout > group.ping, "timeout_ms is not above ping_ms")
}

impl GroupConfig {
    pub(crate) fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        nodes(0..self.servers)
    }

    /// The last node.
    pub(crate) fn view_service(&self) -> NodeId {
        NodeId(self.servers)
    }

    pub(crate) fn members(&self) -> Vec<NodeSpec> {
        let (servers, service) = (0..self.servers, self.servers..self.servers + 1);
        let mut members = Vec::new();
        add_group(&mut members, "view-service", &service, &[&servers]);
        add_group(&mut members, "server", &servers, &[&servers, &service]);
        members.sort_by_key(|member| member.id);
        members
    }

    /// The properties that break if this node loses its disk: the only server has the only copy.
    pub(crate) fn needs_disk(&self, node: NodeId) -> &'static [&'static str] {
        match self.servers == 1 && node != self.view_service() {
            true => &["writes-survive", "fresh-reads", LINEARIZABLE],
            false => &[],
        }
    }

    /// The view with which every run begins.
    pub(crate) fn first_view(&self) -> View {
        View { number: 1, ready: self.servers().collect(), joining: Vec::new() }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
pub enum Timer {
    /// A server is to show that it runs.
    Ping,
    /// The view service has not heard from this server for too long.
    Silence(NodeId),
}

/// The answer to a client.
#[derive(Clone, PartialEq, Eq, Debug, ProtocolAnswer)]
#[answer(outcome)]
pub enum ClientAnswer {
    /// The command was carried out, with this outcome.
    #[answer(done, id = "done", when = (Outcome::Done))]
    #[answer(done, id = "read", when = (Outcome::Read(_)))]
    #[answer(done, id = "swapped", when = (Outcome::Swapped))]
    #[answer(done, id = "differs", when = (Outcome::Mismatch(_)))]
    Applied(Outcome),
    /// Another server is in charge.
    #[answer(redirect = hint)]
    Elsewhere {
        /// That server, as far as this one knows.
        hint: Option<NodeId>,
    },
    /// Too many clients wait.
    Busy,
}

fn outcome(answer: &ClientAnswer) -> faultline_kernel::Outcome {
    match answer {
        ClientAnswer::Applied(outcome) => kv_requests::outcome(*outcome),
        // Nothing was done. A server that is replaced gives no answer to the clients whose
        // updates it has, because the next one may have them, too.
        ClientAnswer::Elsewhere { .. } | ClientAnswer::Busy => faultline_kernel::Outcome::Refused,
    }
}

/// Starts a server. One that has crashed may have missed updates, and does not know whether another
/// one has taken its place. So it does nothing until the next view. With an empty disk it knows
/// no view, and its pings say so.
pub(crate) fn start<P: ReplicaGroup>(disk: &Disk, cx: &mut impl Cx<P>) -> Replica {
    let mut replica = Replica::of(disk.clone());
    if disk.view.number == 0 && cx.now() == Time::ZERO {
        replica.durable.view = P::group(cx.config()).first_view();
        replica.status = ServerStatus::UpToDate;
        cx.save(replica.durable.clone());
        cx.set_timer(Timer::Ping, P::group(cx.config()).ping);
    } else {
        let service = P::group(cx.config()).view_service();
        let is_empty = disk.view.number == 0;
        let kind = if is_empty { P::NOTES.starts_empty } else { P::NOTES.asks_for_view };
        cx.note(|| Note::new(kind, &[service.into()]));
        ping(&replica, cx);
    }
    replica
}

/// Shows the view service that the server runs.
pub(crate) fn ping<P: ReplicaGroup>(replica: &Replica, cx: &mut impl Cx<P>) {
    let (service, next) = (P::group(cx.config()).view_service(), P::group(cx.config()).ping);
    cx.send(service, P::ping(replica.durable.view.number, replica.status));
    cx.set_timer(Timer::Ping, next);
}

/// A server hears of a view. Returns whether it is newer than its own, and the server has a place
/// in it, or has lost its place.
///
/// After a restart it may be behind the others although the view service thought that it was not.
/// Then it waits for one view more, in which it gets the data. With an empty disk it ignores a
/// view that counts on its data.
pub(crate) fn adopt_view<P: ReplicaGroup>(
    replica: &mut Replica,
    view: View,
    cx: &mut impl Cx<P>,
) -> bool {
    let lacks_data = replica.durable.view.number == 0 && view.ready.contains(&cx.me());
    if view.number <= replica.durable.view.number || lacks_data {
        return false;
    }
    let may_be_behind = replica.status == ServerStatus::Restarted
        && view.ready.len() > 1
        && view.ready.contains(&cx.me());
    replica.durable.view = view;
    replica.early.clear();
    cx.save(replica.durable.clone());
    if may_be_behind {
        ping(replica, cx);
        return false;
    }
    replica.status = ServerStatus::Behind;
    true
}
