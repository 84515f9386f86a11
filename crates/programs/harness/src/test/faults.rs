//! Carries out what the nemesis has chosen.

use super::{Stop, Test};
use crate::nemesis::Change;
use crate::node::Node;
use faultline_foreign::recording::Action;

impl Test<'_, '_> {
    pub(super) fn apply(&mut self, change: Change) -> Result<(), Stop> {
        // A fault must not hide that a node has ended by itself.
        self.watch()?;
        let all: Vec<usize> = (0..self.nodes.len()).collect();
        match change {
            Change::Cut(links) => self.cut(links),
            Change::Kill(nodes) => {
                let can = |node: &Node| node.process.is_some() && node.ending_since_us.is_none();
                for node in self.announce("kill", nodes, can, |node| Action::Crash { node }) {
                    self.nodes[node].kill();
                    self.network.forget_held(node);
                }
            }
            Change::Restart => {
                let can = |node: &Node| node.process.is_none();
                for node in self.announce("restart", all, can, |node| Action::Restart { node }) {
                    self.start(node)?;
                }
            }
            Change::Pause(nodes) => {
                let can = |node: &Node| node.process.is_some() && node.setup.is_none();
                for node in self.announce("pause", nodes, can, |node| Action::Pause { node }) {
                    self.set_paused(node, true);
                }
            }
            Change::Resume => {
                let can = |node: &Node| node.is_paused;
                for node in self.announce("resume", all, can, |node| Action::Resume { node }) {
                    self.set_paused(node, false);
                    self.deliver_held(node)?;
                }
            }
        }
        self.note_faults();
        Ok(())
    }

    /// Opens or closes a period of faults. A node that starts again is down until it is set up.
    pub(super) fn note_faults(&mut self) {
        let is_out = |node: &Node| {
            node.is_paused
                || (node.starts > 0 && node.process.is_none())
                || (node.starts > 1 && node.setup.is_some())
        };
        let has_faults = !self.network.cut.is_empty() || self.nodes.iter().any(is_out);
        let now_us = self.clock.now_us();
        match self.fault_periods.last_mut().filter(|[_, end]| *end == u64::MAX) {
            Some([_, end]) if !has_faults => *end = now_us,
            None if has_faults => self.fault_periods.push([now_us, u64::MAX]),
            _ => {}
        }
    }

    fn cut(&mut self, links: Vec<[usize; 2]>) {
        if links == self.network.cut {
            return;
        }
        let name = |link: &[usize; 2]| link.map(|node| self.nodes[node].name.as_str()).join("–");
        let names: Vec<String> = links.iter().map(name).collect();
        self.say(&match names.len() {
            0 => "the network heals".to_owned(),
            1..=10 => format!("partition: cut {}", names.join(", ")),
            count => format!("partition: cut {count} links"),
        });
        let recorded = links.iter().map(|link| link.map(|node| node as u32)).collect();
        self.recorder.fault(self.clock.now_us(), Action::Cut { links: recorded });
        self.network.cut = links;
    }

    /// Tells and records what happens to those of the nodes to which it can, and returns them.
    fn announce(
        &mut self,
        verb: &str,
        mut nodes: Vec<usize>,
        can: fn(&Node) -> bool,
        action: fn(u32) -> Action,
    ) -> Vec<usize> {
        nodes.retain(|node| can(&self.nodes[*node]));
        let names: Vec<&str> = nodes.iter().map(|node| self.nodes[*node].name.as_str()).collect();
        if !names.is_empty() {
            self.say(&format!("{verb} {}", names.join(", ")));
        }
        for node in &nodes {
            self.recorder.fault(self.clock.now_us(), action(*node as u32));
        }
        nodes
    }

    fn set_paused(&mut self, node: usize, is_paused: bool) {
        self.nodes[node].is_paused = is_paused;
        if let Some(process) = &self.nodes[node].process {
            process.set_paused(is_paused);
        }
    }
}
