//! Reads from the log how news has spread.

use super::{Measure, MeasuredRun, MetricEvaluator, count};
use faultline_kernel::{MetricDefinition, NodeId, Spread, Time, Value};
use faultline_scenario::base::spread_metrics::{Reach, SpreadMetric};
use faultline_sim::{Condition, EventKind, Input, Record};
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq)]
enum State {
    Down,
    Uninformed,
    Informed,
}

impl MeasuredRun {
    /// [`Self::values`] for a text beside the picture, whose chart counts the rounds that were
    /// played. The metric divides the time by the shortest round, which gives more with jitter.
    pub(crate) fn values_as_drawn(&self) -> BTreeMap<String, Option<f64>> {
        let mut values = self.values();
        for (id, measure) in &self.wanted {
            if let Measure::OfProtocol(MetricDefinition::TimeToLast(from, to, knob, _)) = *measure
                && values[id].is_some()
                && self.recording.play.protocol.spread.is_some()
            {
                values.insert(id.clone(), self.rounds_played(from, to, knob));
            }
        }
        values
    }

    /// The share of the nodes that know a rumour at its start and after each round, up to the last
    /// round with news. It is empty if the protocol spreads none.
    pub(crate) fn informed_by_round(&self) -> Vec<f64> {
        let play = &self.recording.play;
        let spreading = play.protocol.metrics.iter().find_map(|metric| match metric.measure {
            MetricDefinition::TimeToLast(from, to, knob, _) => Some((from, to, knob)),
            _ => None,
        });
        let Some((from, to, knob)) = spreading.filter(|_| play.protocol.spread.is_some()) else {
            return Vec::new();
        };
        let is_news =
            |it: &&Record| it.kind() == EventKind::Note && [from, to].contains(&it.subkind());
        let news: Vec<Time> =
            play.run.log().iter_from(0).filter(is_news).map(|it| it.time).collect();
        let (Some(&first), Some(&last)) = (news.first(), news.last()) else { return Vec::new() };
        let rounds = play.rounds(knob.trim_end_matches("_ms"), u32::MAX).into_iter();
        let starts =
            rounds.map(|round| round.start).filter(|start| first < *start && *start <= last);
        let known =
            starts.map(|start| news.partition_point(|time| *time < start)).chain([news.len()]);
        let nodes = count(0..play.members() - play.absent_nodes().len());
        known.map(|known| (count(0..known) / nodes).min(1.0)).collect()
    }

    /// The rounds from the first note of one kind to the last of the other.
    fn rounds_played(&self, from: u8, to: u8, knob: &str) -> Option<f64> {
        let times = |note: u8| {
            let is = move |it: &&Record| it.kind() == EventKind::Note && it.subkind() == note;
            self.recording.log().iter_from(0).filter(is).map(|record| record.time)
        };
        let (begin, first, last) = (times(from).next()?, times(to).next()?, times(to).max()?);
        let mut rounds = self.recording.play.rounds(knob.trim_end_matches("_ms"), u32::MAX);
        rounds.retain(|round| begin < round.start && round.start <= last);
        // A round that was already under way counts if it brought news.
        let has_early_news = rounds.first().is_none_or(|round| first < round.start);
        Some(count(rounds.iter()) + f64::from(has_early_news))
    }
}

impl MetricEvaluator<'_> {
    pub(super) fn evaluate_spread(&self, metric: SpreadMetric) -> Option<f64> {
        let spread = self.recording.play.protocol.spread?;
        let (mut history, clock) = (self.history(spread), self.round_clock(spread.round));
        history.iter_mut().for_each(|reach| reach.time = clock(reach.time));
        metric.value(&history, self.period(spread.round)?)
    }

    /// Whether some members run in the end, and all of those have the news.
    pub(super) fn has_reached_all(&self) -> bool {
        let (world, absent) = (self.recording.play.run.head(), self.recording.play.absent_nodes());
        let members = world.members().iter().map(|member| member.id);
        let runs = |node: &NodeId| world.condition(*node) != Condition::Down;
        let running = Vec::from_iter(members.filter(|node| runs(node) && !absent.contains(node)));
        !running.is_empty() && !running.iter().any(|node| world.lacks_news(*node))
    }

    /// Converts times for a metric whose unit is this knob. A script plays its rounds without
    /// waiting for them, so there each counts as one whole unit.
    pub(super) fn round_clock(&self, knob: &str) -> impl Fn(Time) -> Time + use<> {
        let mut inputs = self.scenario.inputs.iter();
        let mut rounds = Vec::new();
        if inputs.any(|it| matches!(it.input, Input::Timers { on: false })) {
            rounds = self.recording.play.rounds(knob.trim_end_matches("_ms"), u32::MAX);
        }
        let is_prerecorded = rounds.iter().any(|round| round.is_forced);
        let length = self.period(knob).unwrap_or_default() as u64;
        move |time| {
            let played = rounds.partition_point(|round| round.start <= time) as u64;
            if is_prerecorded { Time(played * length) } else { time }
        }
    }

    /// The reach after each instant at which it changed.
    fn history(&self, spread: &Spread) -> Vec<Reach> {
        let log = self.recording.log();
        let mut states = vec![State::Down; self.recording.members().len()];
        let first_change = log.iter_from(0).find_map(|record| self.resizing(record, spread));
        let at_end = states.len() - self.recording.play.absent_nodes().len();
        let mut members = first_change.map_or(at_end, |[before, _]| before);
        let (mut history, mut messages) = (Vec::<Reach>::new(), 0);
        for record in log.iter_from(0) {
            messages += u64::from(record.kind() == EventKind::Send);
            let before = members;
            members = self.resizing(record, spread).map_or(before, |[_, after]| after);
            let (nodes, state) = self.change(record, spread);
            let mut is_changed = members != before;
            for node in nodes {
                let old = std::mem::replace(&mut states[node.index()], state);
                is_changed |= old != state && node.index() < members;
            }
            if is_changed {
                let count = |state| states[..members].iter().filter(|it| **it == state).count();
                let [nodes, up, informed] =
                    [members, members - count(State::Down), count(State::Informed)];
                history.pop_if(|last| last.time == record.time);
                history.push(Reach { time: record.time, nodes, up, informed, messages });
            }
        }
        history
    }

    /// How many nodes are members before an event and after it, if it changes that.
    fn resizing(&self, record: &Record, spread: &Spread) -> Option<[usize; 2]> {
        if (record.kind(), record.subkind()) != (EventKind::Note, spread.resize_note) {
            return None;
        }
        match self.recording.log().note(record)?.args {
            [Value::Number(before), Value::Number(after), ..] => {
                Some([before as usize, after as usize])
            }
            _ => None,
        }
    }

    /// The nodes whose state an event changes, and their new state.
    fn change(&self, record: &Record, spread: &Spread) -> (Vec<NodeId>, State) {
        match record.kind() {
            EventKind::Boot => (Vec::from_iter(record.node_id()), State::Uninformed),
            EventKind::Note if spread.informed_notes.contains(&record.subkind()) => {
                (Vec::from_iter(record.node_id()), State::Informed)
            }
            _ => (self.crashed_by(record), State::Down),
        }
    }
}
