//! The crashes, pauses, partitions and cut links that affect the lanes of a sequence diagram.

use super::past::{Past, SEARCHED_EVENTS_MAX};
use super::texts::say;
use faultline_kernel::NodeId;
use faultline_picture::Colour;
use faultline_picture::sequence::{self, Sequence, Tag, TagLook};
use faultline_scenario::words;
use faultline_sim::{Condition, EventKind, Input, Party};
use std::ops::{Range, RangeInclusive};

/// How many faults are drawn: the latest ones.
const SEQUENCE_FAULTS_MAX: usize = 6;

/// A fault, from the event in which it began to the one that ended it.
pub struct Fault {
    pub(crate) kind: FaultKind,
    /// The event in which it began.
    pub start: u32,
    /// The event that ended it, if one has.
    pub end: Option<u32>,
}

pub(crate) enum FaultKind {
    Crash(NodeId),
    Pause(NodeId),
    Partition(Vec<Vec<Party>>),
    /// A link, and whether it is cut in both directions.
    Cut([NodeId; 2], bool),
}

impl Fault {
    /// The side of a partition that a node is on. The nodes of no group form the last side.
    pub fn side(&self, node: NodeId) -> Option<usize> {
        let FaultKind::Partition(groups) = &self.kind else { return None };
        let side = groups.iter().position(|group| group.contains(&Party::Node(node)));
        Some(side.unwrap_or(groups.len()))
    }

    fn affects(&self, nodes: &[NodeId]) -> bool {
        match self.kind {
            FaultKind::Crash(node) | FaultKind::Pause(node) => nodes.contains(&node),
            // A message of a node to itself takes no link.
            FaultKind::Cut([from, to], _) if from == to => false,
            FaultKind::Cut(ends, _) => ends.iter().all(|node| nodes.contains(node)),
            FaultKind::Partition(_) => {
                nodes.windows(2).any(|pair| self.side(pair[0]) != self.side(pair[1]))
            }
        }
    }

    fn is_ended_by(&self, scope: Scope) -> bool {
        match (&self.kind, scope) {
            (FaultKind::Crash(own) | FaultKind::Pause(own), Scope::Node(node)) => *own == node,
            (FaultKind::Partition(_), Scope::Partition) => true,
            (FaultKind::Partition(_) | FaultKind::Cut(..), Scope::Network) => true,
            (FaultKind::Cut(own, _), Scope::Link([from, to], both)) => {
                *own == [from, to] || (both && *own == [to, from])
            }
            _ => false,
        }
    }
}

/// Whose faults an input ends.
#[derive(Clone, Copy)]
enum Scope {
    Node(NodeId),
    Partition,
    Link([NodeId; 2], bool),
    Network,
}

/// Whether the input in this event begins or ends a fault.
pub(super) fn is_change(past: &Past<'_>, event: u32) -> bool {
    change(past, event).is_some()
}

/// If the input in this event ends faults: whose, and the fault that begins there instead.
fn change(past: &Past<'_>, event: u32) -> Option<(Scope, Option<FaultKind>)> {
    let scheduled = past.play.run.inputs().get(past.record(event).other as usize)?;
    Some(match scheduled.input {
        Input::Crash { node } => (Scope::Node(node), Some(FaultKind::Crash(node))),
        Input::Pause { node } => (Scope::Node(node), Some(FaultKind::Pause(node))),
        Input::Restart { node } | Input::Resume { node } => (Scope::Node(node), None),
        Input::Damage { node, .. } if past.play.has_restarted_node(event) => {
            (Scope::Node(node), None)
        }
        Input::Cut { ref groups } => {
            (Scope::Partition, Some(FaultKind::Partition(groups.to_vec())))
        }
        Input::CutLink { from, to, both } => {
            (Scope::Link([from, to], both), Some(FaultKind::Cut([from, to], both)))
        }
        Input::HealLink { from, to, both } => (Scope::Link([from, to], both), None),
        Input::Heal => (Scope::Network, None),
        Input::CrashSome { .. }
        | Input::LoseDisk { .. }
        | Input::Damage { .. }
        | Input::Clock { .. }
        | Input::Fire { .. }
        | Input::Request { .. }
        | Input::Members { .. }
        | Input::Loss { .. }
        | Input::Duplication { .. }
        | Input::Latency { .. }
        | Input::Disk { .. }
        | Input::Load { .. }
        | Input::Override(_)
        | Input::Bandwidth { .. }
        | Input::Drop { .. }
        | Input::Duplicate { .. }
        | Input::Deliver { .. }
        | Input::Delay { .. }
        | Input::Hold { .. }
        | Input::Timers { .. }
        | Input::Yield { .. }
        | Input::Partner { .. }
        | Input::Ballot { .. }
        | Input::StepByStep => return None,
    })
}

/// The latest faults of these nodes that last into a range of events, the earliest first.
pub fn during(past: &Past<'_>, nodes: &[NodeId], events: RangeInclusive<u32>) -> Vec<Fault> {
    let mut faults = all_during(past, nodes, events);
    faults.split_off(faults.len().saturating_sub(SEQUENCE_FAULTS_MAX))
}

/// The same without a limit on their number.
pub(crate) fn all_during(
    past: &Past<'_>,
    nodes: &[NodeId],
    events: RangeInclusive<u32>,
) -> Vec<Fault> {
    let index = past.play.log_index();
    let inputs = index.events(EventKind::Input, 0, events.end() + 1);
    let (first, mut faults) = (past.log.step_begin(*events.start()), Vec::<Fault>::new());
    for &event in &inputs[inputs.len().saturating_sub(SEARCHED_EVENTS_MAX)..] {
        let Some((scope, begun)) = change(past, event) else { continue };
        for fault in faults.iter_mut().filter(|it| it.end.is_none() && it.is_ended_by(scope)) {
            fault.end = Some(event);
        }
        faults.retain(|fault| fault.end.is_none_or(|end| end >= first));
        let Some(kind) = begun else { continue };
        let fault = Fault { kind, start: event, end: None };
        if fault.affects(nodes) {
            faults.push(fault);
        }
    }
    faults
}

/// Adds faults to a diagram that has its lanes. One that began before `first` is there from the
/// edge on, where the sign of an outage stands.
pub fn add(diagram: &mut Sequence, past: &Past<'_>, faults: &[Fault], first: u32) {
    for fault in faults {
        let (start, end) = (past.at(fault.start), fault.end.map(|event| past.at(event)));
        let Some((kind, label)) = drawn(diagram, past, fault) else { continue };
        let lane = if let sequence::FaultKind::Outage(lane) = kind { Some(lane) } else { None };
        let (condition, [begins, ends]) = match fault.kind {
            FaultKind::Crash(_) => (Condition::Down, ["why-crashed", "why-restarts"]),
            _ => (Condition::Paused, ["why-paused", "why-resumes"]),
        };
        if fault.start >= first || lane.is_some() {
            let tag = Tag::new(say(begins, &[]), Colour::Warning, TagLook::Outage(condition));
            // A crash ends a pause, but the node does not run again.
            diagram.event(start, lane, sequence::EventKind::Fault).tags =
                Vec::from_iter(lane.map(|_| tag));
        }
        if let Some(end) = end {
            let tag = Tag::new(say(ends, &[]), Colour::Good, TagLook::Restart);
            diagram.event(end, lane, sequence::EventKind::Fault).tags.extend(lane.map(|_| tag));
        }
        diagram.faults.push(sequence::Fault { kind, start, end, label });
    }
}

/// Adds a tag for each disk that is erased in these events.
pub(super) fn add_lost_disks(diagram: &mut Sequence, past: &Past<'_>, events: Range<u32>) {
    let index = past.play.log_index();
    for &event in index.events(EventKind::Input, 0, events.end) {
        let scheduled = past.play.run.inputs().get(past.record(event).other as usize);
        if let Some(&Input::LoseDisk { node }) = scheduled.map(|it| &it.input)
            && let Some(lane) = diagram.lane_of(node).filter(|_| event >= events.start)
        {
            let tag = Tag::new(say("why-lost-disk", &[]), Colour::Warning, TagLook::Refusal);
            diagram.event(past.at(event), Some(lane), sequence::EventKind::Fault).tags.push(tag);
        }
    }
}

fn drawn(
    diagram: &Sequence,
    past: &Past<'_>,
    fault: &Fault,
) -> Option<(sequence::FaultKind, String)> {
    Some(match fault.kind {
        FaultKind::Crash(node) | FaultKind::Pause(node) => {
            (sequence::FaultKind::Outage(diagram.lane_of(node)?), String::new())
        }
        FaultKind::Partition(_) => {
            let sides = diagram.lanes.iter().filter_map(|lane| fault.side(lane.node?)).collect();
            (sequence::FaultKind::Partition(sides), say("why-partition", &[]))
        }
        FaultKind::Cut([from, to], both) => {
            let names = past.play.names();
            let ends = [("from", names.node(from)), ("to", names.node(to))];
            let link =
                words::say(if both { "picture-both-ways" } else { "picture-one-way" }, &ends);
            let arguments =
                [("name", words::plain("picture-link-cut").into()), ("value", link.into())];
            let lanes = [diagram.lane_of(from)?, diagram.lane_of(to)?];
            (sequence::FaultKind::Cut(lanes), words::say("picture-named-value", &arguments))
        }
    })
}
