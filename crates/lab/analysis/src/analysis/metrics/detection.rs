//! Reads from the log how soon crashes were noticed, and how often a running node was suspected.

use super::{MetricEvaluator, real};
use faultline_kernel::{NodeId, Time, Value};
use faultline_sim::{EventKind, Input, LossReason, Record, is_in_crash_share};
use std::collections::BTreeMap;

impl MetricEvaluator<'_> {
    /// From each crash to the first note about the node, in microseconds.
    pub(super) fn detections(&self, subkind: &'static [u8]) -> Option<Vec<f64>> {
        self.first_signs(|record| self.about(record, subkind))
    }

    /// From each crash to the first message of these kinds that finds the node down, in
    /// microseconds.
    pub(super) fn first_losses(&self, subkind: &'static [u8]) -> Option<Vec<f64>> {
        self.first_signs(|record| {
            let finds_it_down = record.kind() == EventKind::Lost
                && record.loss_reason() == LossReason::Down
                && subkind.contains(&record.subkind());
            finds_it_down.then_some(NodeId(record.other))
        })
    }

    /// From each crash to the first event that is a sign of it, in microseconds; `sign` gives the
    /// node that the event is about. It is `None` if the run ends before the sign of some crash,
    /// since the crashes that were noticed are the quick ones.
    fn first_signs(&self, sign: impl Fn(&Record) -> Option<NodeId>) -> Option<Vec<f64>> {
        // The time of each crash, until it is noticed.
        let mut down: BTreeMap<NodeId, Option<Time>> = BTreeMap::new();
        let mut found = Vec::new();
        for record in self.recording.log().iter_from(0) {
            for node in self.crashed_by(record) {
                down.entry(node).or_insert(Some(record.time));
            }
            if record.kind() == EventKind::Boot {
                record.node_id().map(|node| down.remove(&node));
            } else if let Some(crash) = sign(record).and_then(|node| down.get_mut(&node)?.take()) {
                found.push(real(record.time.since(crash).0));
            }
        }
        down.values().all(Option::is_none).then_some(found)
    }

    pub(super) fn false_alarms(&self, subkind: &'static [u8]) -> f64 {
        let mut up = vec![false; self.recording.members().len()];
        let mut alarms = 0.0;
        for record in self.recording.log().iter_from(0) {
            self.crashed_by(record).into_iter().for_each(|node| up[node.index()] = false);
            if record.kind() == EventKind::Boot {
                record.node_id().into_iter().for_each(|node| up[node.index()] = true);
            } else if self.about(record, subkind).is_some_and(|node| up[node.index()]) {
                alarms += 1.0;
            }
        }
        alarms
    }

    /// The nodes that an event crashes. Some of them may be down already.
    pub(super) fn crashed_by(&self, record: &Record) -> Vec<NodeId> {
        let index = (record.kind() == EventKind::Input).then_some(record.other);
        let input = index.and_then(|index| self.recording.play.input(index));
        match input {
            Some(Input::Crash { node }) => vec![node],
            Some(Input::CrashSome { ppm }) => {
                let nodes = (0..).map(NodeId).take(self.recording.members().len());
                let seed = self.scenario.seed;
                nodes.filter(|node| is_in_crash_share(seed, record.time, *node, ppm)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The node that a note of these kinds is about: its first argument.
    fn about(&self, record: &Record, subkind: &[u8]) -> Option<NodeId> {
        let is = record.kind() == EventKind::Note && subkind.contains(&record.subkind());
        match self.recording.log().note(record).filter(|_| is)?.args[0] {
            Value::Node(node) => Some(node),
            _ => None,
        }
    }
}
