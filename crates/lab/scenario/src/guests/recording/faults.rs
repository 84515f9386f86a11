//! The faults of a recording, as the inputs of a scenario.

use super::script::{Fate, Member};
use crate::Input;
use crate::scenario::INPUTS_MAX;
use faultline_foreign::recording::{Action, Recording, TIME_US_MAX};
use faultline_kernel::NodeId;
use faultline_sim::Party;

/// Into how many parts a partition is told; beyond it, link by link.
const SIDES_MAX: usize = 8;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Condition {
    Up,
    Paused,
    Down,
}

/// The faults, and what holds between them.
pub(super) struct Faults {
    inputs: Vec<(u64, Input)>,
    /// For each member, since when it is in which condition.
    conditions: Vec<Vec<(u64, Condition)>>,
    /// Since when which links are cut: in order, each as its [`key`].
    cuts: Vec<(u64, Vec<u64>)>,
    pub(super) first_bystander: NodeId,
    /// Whether later faults were left out.
    pub(super) is_partial: bool,
}

impl Faults {
    pub(super) fn new(recording: &Recording, ids: &[NodeId], servers: usize) -> Self {
        let id = |node: &u32| ids[*node as usize];
        let mut touched = servers;
        let mut touch = |node: &u32| touched = touched.max(id(node).index() + 1);
        for event in &recording.events {
            match &event.action {
                Action::Crash { node } | Action::Pause { node } => touch(node),
                Action::Cut { links } => links.iter().flatten().for_each(&mut touch),
                _ => {}
            }
        }
        let mut faults = Self {
            inputs: Vec::new(),
            conditions: vec![Vec::new(); ids.len()],
            cuts: Vec::new(),
            first_bystander: NodeId(touched as u32),
            is_partial: false,
        };
        for event in &recording.events {
            // All nodes start at 0, before any fault.
            let at_us = event.at_us.max(1);
            match &event.action {
                Action::Crash { node } => faults.change(at_us, id(node), None, Condition::Down),
                Action::Restart { node } => {
                    faults.change(at_us, id(node), Some(Condition::Down), Condition::Up);
                }
                Action::Pause { node } => {
                    faults.change(at_us, id(node), Some(Condition::Up), Condition::Paused);
                }
                Action::Resume { node } => {
                    faults.change(at_us, id(node), Some(Condition::Paused), Condition::Up);
                }
                Action::Cut { links } if !faults.is_partial => {
                    let links = links.iter().filter(|[one, other]| one != other);
                    faults.cut(at_us, links.map(|[one, other]| key(id(one), id(other))).collect());
                }
                _ => {}
            }
        }
        faults
    }

    /// Why a message that is sent then does not arrive, if it would have come at `due_us`.
    pub(super) fn fate(&self, [from, to]: [NodeId; 2], sent_us: u64, due_us: u64) -> Fate {
        let cut = since(&self.cuts, sent_us);
        if cut.is_some_and(|links| links.binary_search(&key(from, to)).is_ok()) {
            Fate::Cut
        } else if self.condition(to, due_us) == Condition::Down {
            Fate::Missed
        } else {
            Fate::Lost
        }
    }

    pub(super) fn runs(&self, node: NodeId, at_us: u64) -> bool {
        self.condition(node, at_us) == Condition::Up
    }

    /// The inputs with their times. What a node had written before it was paused is read later, so
    /// here its pause begins after that.
    pub(super) fn inputs(mut self, members: &[Member]) -> Vec<(u64, Input)> {
        for (at_us, input) in &mut self.inputs {
            let Input::Pause { node } = *input else { continue };
            let (steps, changes) = (&members[node.index()].steps, &self.conditions[node.index()]);
            let next = changes.get(changes.partition_point(|(time, _)| time <= at_us));
            let until_us = next.map_or(u64::MAX, |(time, _)| *time);
            let before = &steps[..steps.partition_point(|step| step.at_us < until_us)];
            let after_us = before.last().map_or(0, |step| step.at_us + 1);
            *at_us = after_us.min(TIME_US_MAX).max(*at_us);
        }
        self.inputs.sort_by_key(|(at_us, _)| *at_us);
        self.inputs
    }

    fn condition(&self, node: NodeId, at_us: u64) -> Condition {
        since(&self.conditions[node.index()], at_us).copied().unwrap_or(Condition::Up)
    }

    /// Changes the condition of a node, if it is in the one that is `needed`.
    fn change(&mut self, at_us: u64, node: NodeId, needed: Option<Condition>, new: Condition) {
        let old = self.condition(node, at_us);
        let input = match (old, new) {
            _ if old == new || needed.is_some_and(|needed| needed != old) => return,
            (_, Condition::Down) => Input::Crash { node },
            (_, Condition::Paused) => Input::Pause { node },
            (Condition::Down, _) => Input::Restart { node },
            _ => Input::Resume { node },
        };
        // The last places are kept for all nodes to run again.
        if new == Condition::Up || self.has_space(1) {
            self.inputs.push((at_us, input));
            self.conditions[node.index()].push((at_us, new));
        }
    }

    fn cut(&mut self, at_us: u64, mut links: Vec<u64>) {
        links.sort_unstable();
        links.dedup();
        let mut inputs = Vec::new();
        if self.cuts.last().is_some_and(|(_, before)| !before.is_empty()) {
            inputs.push(Input::Heal);
        }
        let each = |link: &u64| {
            let (from, to) = (NodeId((link >> 32) as u32), NodeId(*link as u32));
            Input::CutLink { from, to, both: true }
        };
        match sides(&links, self.first_bystander.0) {
            Some(groups) => inputs.push(Input::Cut { groups }),
            None => inputs.extend(links.iter().map(each)),
        }
        if !self.has_space(inputs.len()) {
            inputs.truncate(usize::from(inputs.first() == Some(&Input::Heal)));
            links.clear();
        }
        self.inputs.extend(inputs.into_iter().map(|input| (at_us, input)));
        self.cuts.push((at_us, links));
    }

    fn has_space(&mut self, count: usize) -> bool {
        self.is_partial |= self.inputs.len() + count + 1 + self.conditions.len() > INPUTS_MAX;
        !self.is_partial
    }
}

fn key(one: NodeId, other: NodeId) -> u64 {
    u64::from(one.0.min(other.0)) << 32 | u64::from(one.0.max(other.0))
}

/// What the last change up to a time has brought.
fn since<T>(changes: &[(u64, T)], at_us: u64) -> Option<&T> {
    changes[..changes.partition_point(|(time, _)| *time <= at_us)].last().map(|(_, it)| it)
}

/// The sides, if exactly the links between some groups of the first `count` members are cut.
fn sides(links: &[u64], count: u32) -> Option<Vec<Vec<Party>>> {
    let mut sides: Vec<Vec<NodeId>> = Vec::new();
    for node in (0..count).map(NodeId).filter(|_| !links.is_empty()) {
        let is_cut = |other: &NodeId| links.binary_search(&key(node, *other)).is_ok();
        let own = sides.iter().position(|side| !is_cut(&side[0]));
        let fits = |(place, side): (usize, &Vec<NodeId>)| {
            side.iter().all(|other| is_cut(other) != (Some(place) == own))
        };
        if !sides.iter().enumerate().all(fits) {
            return None;
        }
        match own {
            Some(place) => sides[place].push(node),
            None => sides.push(vec![node]),
        }
    }
    let parties = |side: &Vec<NodeId>| side.iter().copied().map(Party::Node).collect();
    (2..=SIDES_MAX).contains(&sides.len()).then(|| sides.iter().map(parties).collect())
}
