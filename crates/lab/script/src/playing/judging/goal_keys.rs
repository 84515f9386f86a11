//! What the keys `role` and `waiting` of a goal mean, in a scenario file and in the lines that a
//! script has for them.

use faultline_kernel::{NodeId, ProtocolInfo, RoleShape, Span, Time, Value};
use faultline_sim::{AnswerFate, Condition, EventKind, Log, Record, RequestFate, World};
use std::ops::Range;

/// A waiting client is looked for among so many events, or those of twice the time that it has to
/// wait if these are more.
const LOOKBACK_MIN: u32 = 2_000;

/// Whether a node shows exactly this role, or is asked to be the leader and is that in fact.
#[must_use]
pub fn is_in_role(about: &ProtocolInfo, world: &World, node: NodeId, role: &str) -> bool {
    let kind = |index: u8| about.roles[usize::from(index)];
    let leads = |index: u8| kind(index).id == role && kind(index).shape == RoleShape::Crowned;
    kind(world.node_view(node).role).id == role || world.hidden_roles(node).into_iter().any(leads)
}

/// The nodes that are running and are in this role.
#[must_use]
pub fn running_in_role(about: &ProtocolInfo, world: &World, role: &str) -> Vec<NodeId> {
    let has_role = |node: &NodeId| {
        world.condition(*node) == Condition::Up && is_in_role(about, world, *node, role)
    };
    world.members().iter().map(|member| member.id).filter(has_role).collect()
}

/// How much time must pass at least, after so many events and from `now` on, until a client has
/// waited for the `wanted` time.
#[must_use]
pub fn wait_left(log: &Log, events: u32, now: Time, wanted: Span, has_workload: bool) -> Span {
    let first = log.count_until(Time(now.0.saturating_sub(wanted.0.saturating_mul(2))));
    let first = first.min(events.saturating_sub(LOOKBACK_MIN));
    let longest = oldest_open_request(log, first..events, has_workload).map(|at| now.since(at).0);
    Span(longest.map_or(wanted.0.max(1), |longest| wanted.0.saturating_sub(longest)))
}

/// When the oldest of the requests among these events was made whose client still waits for it.
/// A client that asks anew has given up its earlier request, unless there is a workload.
fn oldest_open_request(log: &Log, events: Range<u32>, has_workload: bool) -> Option<Time> {
    let mut open: Vec<(Value, &Record)> = Vec::new();
    for record in log.iter_from(events.start).take(events.len()) {
        let number = || log.note(record).map_or(Value::Nothing, |note| note.args[0]);
        let ended = match record.kind() {
            EventKind::Request => {
                let fate = record.request_fate();
                let waits = !matches!(fate, RequestFate::Late | RequestFate::NodeDown);
                open.retain(|it| has_workload || log.client(it.1) != log.client(record));
                open.extend(waits.then(|| (number(), record)));
                continue;
            }
            EventKind::Answer if record.answer_fate() == AnswerFate::Heard => {
                Value::Number(record.other.into())
            }
            EventKind::ClientTimeout => number(),
            _ => continue,
        };
        open.retain(|(request, _)| *request != ended);
    }
    open.first().map(|(_, request)| request.time)
}
