//! Numbers of whole runs: what a sweep makes a table of.
//!
//! Some are there for every protocol; the others a protocol names itself, and what they mean is
//! said here once for all protocols.

mod detection;
mod leaderless_time;
mod metric_descriptions;
mod note_intervals;
mod over_time;
mod rounding;
mod run_key;
mod service;
mod spread;
mod telling;

pub use metric_descriptions::metrics;
pub use over_time::{MetricOverTime, over_time, shown_over_time};
pub use rounding::rounded;
pub use run_key::run_key;
pub(crate) use telling::settling_time;
pub use telling::{TellingMetric, decision_metrics, named_metrics, telling_metrics};

use faultline_kernel::{Audience, MetricDefinition, NodeId, Span, Time, Value};
use faultline_scenario::base::spread_metrics::SpreadMetric;
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::protocol_entry::ProtocolEntry;
use faultline_scenario::{Error, Scenario, nearest_first};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Log, Progress, Record};
use leaderless_time::LeaderlessTime;
use service::{Fate, Service, is_attempt, mean_wait};
pub(crate) use service::{service, wait_percentile};
use std::collections::BTreeMap;
pub(crate) use telling::say;

/// What is counted for every protocol: its name, its unit, and what it is.
const COMMON_METRICS: [(&str, &str, &str, CommonMetric); 10] = [
    ("events", "count", "events in the log", CommonMetric::Events),
    ("messages", "count", "messages sent", CommonMetric::Kind(EventKind::Send)),
    ("lost", "count", "messages lost", CommonMetric::Kind(EventKind::Lost)),
    ("requests", "count", "requests of clients, each time they ask a node", CommonMetric::Attempts),
    ("answered", "count", "requests answered with what the client wanted", CommonMetric::Answered),
    (
        "given_up",
        "count",
        "requests that clients gave up because they heard nothing",
        CommonMetric::Kind(EventKind::ClientTimeout),
    ),
    (
        "median_latency_ms",
        "ms",
        "median wait of a request until it is served",
        CommonMetric::Latency(500),
    ),
    (
        "p99_latency_ms",
        "ms",
        "99th percentile of the waits of requests until they are served",
        CommonMetric::Latency(990),
    ),
    (
        "longest_without_answer_ms",
        "ms",
        "longest time in which no client got what it wanted though one had asked",
        CommonMetric::LongestWithoutAnswer,
    ),
    ("broken", "count", "properties that broke", CommonMetric::Kind(EventKind::Broken)),
];

#[derive(Clone, Copy)]
enum CommonMetric {
    Events,
    Kind(EventKind),
    Attempts,
    Answered,
    /// The time after which so many of a thousand requests had been served.
    Latency(usize),
    LongestWithoutAnswer,
}

/// Plays a scenario up to `until` and counts; a number is `None` if the event from or until which
/// it counts never happened.
///
/// # Errors
/// What is wrong with the scenario, a metric that its protocol does not have, or that the run is as
/// long as a run may be.
pub fn measure(
    scenario: &Scenario,
    until: Time,
    wanted: &[String],
) -> Result<BTreeMap<String, Option<f64>>, Error> {
    if scenario.is_swarm() {
        return crate::swarm::measure(scenario, until, wanted);
    }
    let mut run = MeasuredRun::begin(scenario, until, wanted)?;
    while !run.advance(100_000)? {}
    Ok(run.values())
}

/// A run whose metrics are wanted. It can be played a stretch at a time.
pub(crate) struct MeasuredRun {
    scenario: Scenario,
    until: Time,
    wanted: Vec<(String, Measure)>,
    recording: HeadlessRun,
    /// Set if it is wanted: it is added up while the run is played.
    leaderless_time: Option<LeaderlessTime>,
}

/// How a metric is measured.
#[derive(Clone, Copy)]
enum Measure {
    Common(CommonMetric),
    OfProtocol(MetricDefinition),
    Spread(SpreadMetric),
    /// How many notes of this kind there are.
    Notes(u8),
}

impl Measure {
    /// How a protocol's metric with this id is measured.
    fn find(protocol: &ProtocolEntry, id: &str) -> Option<Self> {
        let common = COMMON_METRICS.iter().find(|(known, ..)| *known == id);
        let own = protocol.metrics.iter().find(|metric| metric.id == id);
        let note = (0..=u8::MAX).zip(protocol.about.notes).find(|(_, note)| note.id == id);
        common
            .map(|found| Self::Common(found.3))
            .or(own.map(|metric| Self::OfProtocol(metric.measure)))
            .or(protocol.spread.and(SpreadMetric::find(id)).map(Self::Spread))
            .or(note.map(|(kind, _)| Self::Notes(kind)))
    }
}

impl MeasuredRun {
    /// The run before its first event. Errors are those of [`measure`].
    pub(crate) fn begin(scenario: &Scenario, until: Time, ids: &[String]) -> Result<Self, Error> {
        let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
        let mut wanted = Vec::new();
        for id in ids {
            let measure = Measure::find(protocol, id).ok_or_else(|| {
                let known = metrics(protocol.about.id);
                let known: Vec<&str> = known.iter().map(|metric| metric.id).collect();
                let (protocol, known) = (protocol.about.id, nearest_first(id, &known));
                Error::new(format!("{protocol} has no metric “{id}”; it has {known}"))
            })?;
            wanted.push((id.clone(), measure));
        }
        let recording = HeadlessRun::begin(scenario, ids.iter().any(|id| id == "broken"))?;
        let leaderless_time = wanted.iter().find_map(|(_, measure)| match measure {
            Measure::OfProtocol(MetricDefinition::TimeWithoutLeader(roles, last_notes)) => {
                Some(LeaderlessTime::begin(recording.members().len(), roles, last_notes))
            }
            _ => None,
        });
        Ok(Self { scenario: scenario.clone(), until, wanted, recording, leaderless_time })
    }

    /// Plays on for at most so many events; returns whether that was all. It is an error if the run
    /// is as long as a run may be.
    pub(crate) fn advance(&mut self, events: u32) -> Result<bool, Error> {
        let progress = match &mut self.leaderless_time {
            Some(time) => time.advance(&mut self.recording, self.until, events),
            None => self.recording.play.run.advance(self.until, events),
        };
        match progress {
            Progress::More => Ok(false),
            Progress::Done => Ok(true),
            Progress::Full => Err(self.recording.play.why_full()),
        }
    }

    /// The run, as far as it has been played.
    pub(crate) fn played(&self) -> &HeadlessRun {
        &self.recording
    }

    /// The metrics of the run, after it has been played to its end.
    pub(crate) fn values(&self) -> BTreeMap<String, Option<f64>> {
        let log = self.recording.log();
        let evaluator = MetricEvaluator {
            recording: &self.recording,
            scenario: &self.scenario,
            until: self.until,
            without: self.leaderless_time.as_ref().map_or(Span::ZERO, |time| time.total),
            service: service(log, log.len(), self.recording.about, self.until),
        };
        let value = |measure: Measure| match measure {
            Measure::Common(metric) => evaluator.evaluate_common(metric),
            Measure::OfProtocol(metric) => evaluator.evaluate(metric),
            Measure::Spread(metric) => evaluator.evaluate_spread(metric),
            Measure::Notes(kind) => Some(count(
                self.recording.play.log_index().events(EventKind::Note, kind, log.len()).iter(),
            )),
        };
        self.wanted.iter().map(|(id, measure)| (id.clone(), value(*measure))).collect()
    }
}

/// A run in which something is counted.
struct MetricEvaluator<'a> {
    recording: &'a HeadlessRun,
    scenario: &'a Scenario,
    until: Time,
    /// How long it was without a leader, if that is counted.
    without: Span,
    service: Service,
}

impl MetricEvaluator<'_> {
    fn evaluate_common(&self, metric: CommonMetric) -> Option<f64> {
        let log = self.recording.log();
        match metric {
            CommonMetric::Events => Some(f64::from(log.len())),
            CommonMetric::Kind(kind) => {
                Some(count(log.iter_from(0).filter(|record| record.kind() == kind)))
            }
            CommonMetric::Attempts => {
                Some(count(log.iter_from(0).filter(|record| is_attempt(log, record))))
            }
            CommonMetric::Answered => {
                Some(count(self.service.waits.iter().filter(|wait| wait.fate == Fate::Served)))
            }
            CommonMetric::Latency(permille) => {
                wait_percentile(&self.service.waits, permille).map(|wait| millis(wait.0))
            }
            CommonMetric::LongestWithoutAnswer => {
                self.service.longest_outage.map(|outage| millis(outage.0))
            }
        }
    }

    fn evaluate(&self, measure: MetricDefinition) -> Option<f64> {
        let log = self.recording.log();
        let notes = |subkind: &'static [u8]| self.notes(subkind);
        match measure {
            MetricDefinition::NoteCount(subkind) => Some(count(notes(subkind))),
            MetricDefinition::MeanArgument(subkind, place) => mean(self.arguments(subkind, place)),
            MetricDefinition::TimeToFirst(subkind) => {
                notes(subkind).next().map(|note| millis(note.time.0))
            }
            MetricDefinition::TimeWithoutLeader(..) => Some(millis(self.without.0)),
            MetricDefinition::TimeBetween(begins, ends) => {
                Some(millis(note_intervals::time_between(log, begins, ends, self.until).0))
            }
            MetricDefinition::ClientLatency => mean_wait(&self.service.waits),
            MetricDefinition::RoleShare(role) => {
                let node_views = self.recording.node_views();
                let absent = self.recording.play.absent_nodes();
                let all = (0..).map(NodeId).zip(&node_views);
                let those = all.filter(|(node, view)| view.role == role && !absent.contains(node));
                Some(count(those) / self.nodes())
            }
            MetricDefinition::MessagesPerNode(subkind) => {
                let sent = records(log).filter(|(_, record)| record.kind() == EventKind::Send);
                let those = sent.filter(|(_, record)| subkind.contains(&record.subkind()));
                Some(count(those) / self.nodes())
            }
            MetricDefinition::MessagesPerNote(subkind) => {
                let sent = log.iter_from(0).filter(|record| {
                    let to_itself = record.node_id() == Some(NodeId(record.other));
                    record.kind() == EventKind::Send && !to_itself
                });
                let noted = count(notes(subkind));
                (noted > 0.0).then(|| count(sent) / noted)
            }
            MetricDefinition::MessagesPerPeriod(knob) => {
                let sent = records(log).filter(|(_, record)| record.kind() == EventKind::Send);
                Some(count(sent) / self.nodes() / (real(self.until.0) / self.period(knob)?))
            }
            MetricDefinition::TimeToLast(.., Audience::All)
            | MetricDefinition::MeanTime(.., Audience::All)
                if !self.has_reached_all() =>
            {
                None
            }
            MetricDefinition::TimeToLast(from, to, knob, _) => {
                let last = self.spans(from, to, knob).last()?;
                Some(last / self.period(knob)?)
            }
            MetricDefinition::MeanTime(from, to, knob, _) => {
                Some(mean(self.spans(from, to, knob))? / self.period(knob)?)
            }
            MetricDefinition::DetectionTime(subkind, knob) => {
                Some(mean(self.detections(subkind)?.into_iter())? / self.period(knob)?)
            }
            MetricDefinition::PeriodOfFirstLoss(subkind, knob) => {
                let (period, losses) = (self.period(knob)?, self.first_losses(subkind)?);
                mean(losses.into_iter().map(|after| (after / period).floor() + 1.0))
            }
            MetricDefinition::FalsePositives(subkind) => Some(self.false_alarms(subkind)),
        }
    }

    fn nodes(&self) -> f64 {
        real((self.recording.members().len() - self.recording.play.absent_nodes().len()) as u64)
    }

    /// The value of a knob, in microseconds. Without a knob, a period is a millisecond.
    fn period(&self, id: &str) -> Option<f64> {
        if id.is_empty() {
            return Some(1e3);
        }
        let knobs = self.recording.play.protocol.knobs;
        let default = knobs.iter().find(|knob| knob.id == id)?.default;
        let value = self.scenario.config.get(id).copied().unwrap_or(default);
        Some(real(value) * 1e3)
    }

    fn notes(&self, subkind: &'static [u8]) -> impl Iterator<Item = &Record> {
        let all = self.recording.log().iter_from(0);
        all.filter(move |record| {
            record.kind() == EventKind::Note && subkind.contains(&record.subkind())
        })
    }

    /// An argument of all notes of a kind.
    fn arguments(&self, subkind: u8, place: usize) -> impl Iterator<Item = f64> {
        let log = self.recording.log();
        let is =
            move |record: &&Record| record.kind() == EventKind::Note && record.subkind() == subkind;
        log.iter_from(0).filter(is).filter_map(move |record| match log.note(record)?.args[place] {
            Value::Number(number) => Some(real(number)),
            _ => None,
        })
    }

    /// From the first note of one kind to each of the other, in microseconds.
    fn spans(&self, from: u8, to: u8, knob: &str) -> impl Iterator<Item = f64> {
        let clock = self.round_clock(knob);
        let is = move |record: &&Record, subkind: u8| {
            record.kind() == EventKind::Note && record.subkind() == subkind
        };
        let log = self.recording.log();
        let begin = log.iter_from(0).find(|record| is(record, from)).map(|record| record.time);
        let those = log.iter_from(0).filter(move |record| is(record, to));
        those.filter_map(move |record| Some(real(clock(record.time).since(clock(begin?)).0)))
    }
}

fn records(log: &Log) -> impl Iterator<Item = (u32, &Record)> {
    (0..).zip(log.iter_from(0))
}

fn count(things: impl Iterator) -> f64 {
    real(things.count() as u64)
}

fn mean(numbers: impl Iterator<Item = f64>) -> Option<f64> {
    let (count, sum) = numbers.fold((0_u32, 0.0), |(count, sum), one| (count + 1, sum + one));
    (count > 0).then(|| sum / f64::from(count))
}

fn millis(micros: u64) -> f64 {
    real(micros) / 1e3
}

#[expect(clippy::cast_precision_loss, reason = "counts and times of a run are far below 2^53")]
fn real(number: u64) -> f64 {
    number as f64
}
