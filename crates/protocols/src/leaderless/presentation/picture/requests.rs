//! The requests of clients so far, and the replicas that have missed the last write.

use super::Moment;
use crate::leaderless::Config;
use crate::leaderless::protocol_info::INFO;
use crate::shared::presentation::recent_past::RecentPast;
use alloc::collections::BTreeSet;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Arrival, PastRequest};
use faultline_kernel::{NodeId, Time, Value};

/// The messages that bring a copy to be stored.
pub(super) const WRITES: &[&str] = &["store", "repair", "handoff"];
/// How many arrivals at a node the past has at most.
const ARRIVALS_KNOWN: usize = 512;

/// A read or a write.
pub(crate) struct ClientRequest {
    pub(crate) node: NodeId,
    pub(crate) asked: Time,
    pub(crate) key: Value,
    /// The value to write; `None` for a read.
    pub(crate) written: Option<u64>,
    /// How many replicas the client has asked for, instead of R or W.
    pub(super) replicas: Option<u64>,
    /// When it was answered, and the same if it has succeeded.
    pub(super) answered: Option<Time>,
    pub(crate) done: Option<Time>,
    /// When its client found the node down, or gave up.
    pub(super) failed: Option<Time>,
    /// The id of the answer, and the value in it.
    pub(crate) answer: Option<&'static str>,
    pub(crate) returned: Value,
}

pub(super) fn all(moment: &Moment<'_>) -> Vec<ClientRequest> {
    moment.past.requests().iter().map(ClientRequest::new).collect()
}

impl ClientRequest {
    pub(crate) fn new(past: &PastRequest) -> Self {
        let argument = |name| {
            let mut named = INFO.requests[usize::from(past.kind)].args.iter().zip(past.args);
            named.find_map(|(known, value)| (*known == name).then_some(value)).unwrap_or_default()
        };
        let number = |name| if let Value::Number(it) = argument(name) { Some(it) } else { None };
        let answered = past.answer.map(|(time, ..)| time);
        let kind = past.answer.map(|(_, kind, _)| &INFO.answers[usize::from(kind)]);
        Self {
            node: past.node,
            asked: past.asked,
            key: argument("key"),
            written: number("value"),
            replicas: number("replicas"),
            answered,
            done: answered.filter(|_| kind.is_some_and(|kind| kind.done)),
            failed: past.failed,
            answer: kind.map(|kind| kind.id),
            returned: past.answer.map_or(Value::Nothing, |(.., value)| value),
        }
    }

    pub(crate) fn is_read(&self) -> bool {
        self.written.is_none()
    }

    /// How many replicas have to answer it.
    pub(crate) fn quorum(&self, config: &Config) -> u64 {
        let usual = if self.is_read() { config.read_quorum } else { config.write_quorum };
        self.replicas.map_or(usual.enough.into(), |own| own.min(usual.of.into()))
    }

    /// Whether it is a read whose client has asked for so few copies that they may miss a write.
    pub(super) fn is_unpromised(&self, config: &Config) -> bool {
        self.is_read() && self.replicas.is_some_and(|own| may_miss(config, own))
    }

    /// The nodes whose replies have made its quorum, once that is complete.
    pub(crate) fn quorum_members(&self, moment: &Moment<'_>) -> Option<Vec<NodeId>> {
        let kind = if self.is_read() { "found" } else { "stored" };
        let mut replies = moment.arrived(self.node, &[kind]);
        let end = self.answered.unwrap_or(moment.now);
        replies.retain(|reply| reply.asked >= Some(self.asked) && reply.time <= end);
        // Other requests may be open, too. A read asks at once; a write ends with its last reply.
        let is_replica = |node| moment.config.is_replica(node);
        let sent = match self.written {
            None => Some(self.asked),
            Some(_) => self.done.and(replies.iter().rfind(|reply| is_replica(reply.from)))?.asked,
        };
        // The stand-in is asked later than the replicas.
        replies.retain(|reply| reply.asked == sent || !is_replica(reply.from));
        let replies = first_of_each(replies);
        let quorum = replies.get(..self.quorum(moment.config) as usize)?;
        Some(quorum.iter().map(|reply| reply.from).collect())
    }

    /// The copies that its coordinator has received for it, the earliest first.
    pub(super) fn copies_found(&self, moment: &Moment<'_>) -> Vec<Arrival> {
        let mut replies = moment.arrived(self.node, &["found"]);
        replies.retain(|reply| reply.asked == Some(self.asked));
        first_of_each(replies)
    }
}

/// The network may repeat a reply, but each node counts once.
fn first_of_each(mut replies: Vec<Arrival>) -> Vec<Arrival> {
    let mut senders = BTreeSet::new();
    replies.retain(|reply| senders.insert(reply.from));
    replies
}

/// Whether a read of so many copies need not meet a write quorum.
pub(super) fn may_miss(config: &Config, copies: u64) -> bool {
    copies <= u64::from(config.replica_count() - config.write_quorum.enough)
}

/// The time from the confirmation of the last write until a write has reached a replica.
pub(super) struct Gap {
    pub(super) node: NodeId,
    pub(super) from: Time,
    pub(super) until: Option<Time>,
}

pub(super) fn gaps(moment: &Moment<'_>, requests: &[ClientRequest]) -> Vec<Gap> {
    let mut writes = requests.iter().rev().filter(|request| !request.is_read());
    let last = writes.find_map(|write| Some((write.asked, write.done?)));
    let Some((asked, from)) = last else { return Vec::new() };
    let is_write = |arrival: &&Arrival| {
        arrival.time >= asked && WRITES.contains(&INFO.messages[usize::from(arrival.kind)].id)
    };
    let gap = |node: NodeId| {
        let arrivals = moment.past.arrivals(node);
        let is_known = arrivals.len() < ARRIVALS_KNOWN || arrivals[0].time < asked;
        let until = arrivals.iter().find(is_write).map(|write| write.time);
        (is_known && until.is_none_or(|until| from < until)).then_some(Gap { node, from, until })
    };
    moment.config.replicas().filter_map(gap).collect()
}
