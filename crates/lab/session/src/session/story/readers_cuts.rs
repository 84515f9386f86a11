//! The links and the partition that a reader has cut in a what-if.
//!
//! A story's `heal` repairs the whole network, and its partition replaces any other. So each such
//! input stays in the plan, and is followed at once by inputs that restore the reader's cuts.

use crate::session::network_gestures::{change_cuts, cutting, kept_cuts, links};
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_scenario::scenario::input_validation::GROUPS_MAX;
use faultline_scenario::scenario::partitions::{combined, refines, side_of};
use faultline_sim::{Party, ScheduledInput};
use serde_json::Value;

pub(super) struct ReadersCuts<'a> {
    /// The nodes in the picture.
    nodes: &'a [NodeId],
    /// Directed, and sorted.
    links: Vec<(NodeId, NodeId)>,
    /// The partition that there would be without the story's; empty if there would be none.
    groups: Vec<Vec<Party>>,
}

impl<'a> ReadersCuts<'a> {
    /// The reader's cuts that remain after these inputs.
    pub(super) fn after(inputs: &[ScheduledInput<Value>], nodes: &'a [NodeId]) -> Self {
        let mut own = Self { nodes, links: Vec::new(), groups: Vec::new() };
        let (mut partition, mut healed): (&[Vec<Party>], _) = (&[], Vec::new());
        for (ScheduledInput { after, input, .. }, is_kept) in inputs.iter().zip(kept_cuts(inputs)) {
            match input {
                _ if after.is_none() => {}
                Input::Heal => (healed, own.groups) = (std::mem::take(&mut own.links), Vec::new()),
                Input::Cut { groups } => own.change_partition(partition, groups),
                // A link that was only kept cut still belongs to the one who cut it first.
                _ if is_kept => {
                    for (from, to) in links(input).filter(|link| healed.contains(link)) {
                        change_cuts(&mut own.links, &Input::CutLink { from, to, both: false });
                    }
                }
                _ => change_cuts(&mut own.links, input),
            }
            match input {
                Input::Heal => partition = &[],
                Input::Cut { groups } => partition = groups,
                _ => {}
            }
        }
        own
    }

    /// The reader replaces the `old` partition. Of each side that this splits, the largest part
    /// stays, and the others are the reader's doing. Without a largest part, all of them are.
    fn change_partition(&mut self, old: &[Vec<Party>], new: &[Vec<Party>]) {
        let nodes = self.nodes;
        if old.is_empty() {
            self.groups = new.to_vec();
            return;
        }
        self.groups.retain(|group| refines(new, std::slice::from_ref(group), nodes));
        let mut sizes = vec![vec![0_usize; new.len() + 1]; old.len() + 1];
        nodes.iter().for_each(|node| sizes[side_of(old, *node)][side_of(new, *node)] += 1);
        let is_split_off = |side: &usize| {
            sizes.iter().any(|parts| {
                let size = parts[*side];
                size > 0 && parts.iter().filter(|other| **other >= size).count() > 1
            })
        };
        let members = |side| {
            let on_side = nodes.iter().filter(|node| side_of(new, **node) == side);
            on_side.map(|node| Party::Node(*node)).collect()
        };
        let split_off: Vec<Vec<Party>> =
            (0..=new.len()).filter(is_split_off).map(members).collect();
        self.groups = combined([&self.groups, &split_off], nodes);
        if self.groups.len() < 2 {
            self.groups.clear();
        }
    }

    /// The inputs that restore what a planned one takes back.
    fn restoring(&self, planned: &Input) -> Vec<Input> {
        let (groups, cuts) = match planned {
            Input::Heal => (self.groups.clone(), self.links.clone()),
            Input::Cut { groups } if !self.groups.is_empty() => {
                let both = combined([groups, &self.groups], self.nodes);
                (if both.len() <= GROUPS_MAX { both } else { self.groups.clone() }, Vec::new())
            }
            Input::HealLink { .. } => {
                (Vec::new(), links(planned).filter(|link| self.links.contains(link)).collect())
            }
            _ => return Vec::new(),
        };
        let mut inputs = cutting(&cuts);
        if !groups.is_empty() {
            inputs.insert(0, Input::Cut { groups });
        }
        inputs
    }

    /// A plan that has restored the `former` cuts, changed so that it restores these.
    pub(super) fn replan(
        &self,
        former: &Self,
        plan: &[ScheduledInput<Value>],
    ) -> Vec<ScheduledInput<Value>> {
        let (mut rest, mut changed) = (plan, Vec::new());
        while let Some((planned, later)) = rest.split_first() {
            changed.push(planned.clone());
            rest = later;
            if planned.after.is_none() {
                let scheduled = |input| ScheduledInput { at: planned.at, after: None, input };
                let [old, new] = [former, self].map(|cuts| {
                    Vec::from_iter(cuts.restoring(&planned.input).into_iter().map(scheduled))
                });
                rest = rest.strip_prefix(&old[..]).unwrap_or(rest);
                changed.extend(new);
            }
        }
        changed
    }
}
