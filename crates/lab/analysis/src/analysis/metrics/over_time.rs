//! How a metric changes while a run goes on: its value in each of many equal intervals.

use super::service::{Fate, Wait, is_attempt, mean_wait, service, wait_percentile};
use super::{COMMON_METRICS, CommonMetric, mean, metrics, millis, real};
use faultline_kernel::{MetricDefinition, Span, Time, Value};
use faultline_scenario::base::metric_description::MetricDescription;
use faultline_session::Session;
use faultline_sim::{EventKind, Log, Record};
use std::ops::Range;

/// How many intervals there are at most.
const INTERVALS_MAX: u64 = 120;

/// A metric in the course of a run.
#[derive(Clone, PartialEq, Debug)]
pub struct MetricOverTime {
    /// How long each interval is. The first one begins with the run.
    pub interval: Span,
    /// The value in each interval; `None` where nothing was measured.
    pub values: Vec<Option<f64>>,
}

/// What is measured, in the order of time. Each kind says how an interval becomes one number.
enum Samples {
    Count(Vec<Time>),
    Mean(Vec<(Time, u64)>),
    /// So many thousandths of the waits are no longer.
    LatencyPercentile(Vec<Wait>, usize),
    MeanLatency(Vec<Wait>),
}

/// The metrics that can be shown over time.
#[must_use]
pub fn shown_over_time(session: &Session) -> Vec<MetricDescription> {
    let mut known = metrics(session.timeline().protocol());
    known.retain(|metric| samples_of(session, metric.id).is_some());
    known
}

/// A metric in each interval up to the end of what has been played; `None` if the protocol does
/// not have it, or if it only has a value for a whole run.
#[must_use]
pub fn over_time(session: &Session, id: &str) -> Option<MetricOverTime> {
    let samples = samples_of(session, id)?;
    let interval = interval(session.timeline().end().time);
    let start = |index: u64| Time(index * interval.0);
    let indexes = 0..=session.timeline().end().time.0 / interval.0;
    let values = indexes.map(|index| samples.value(start(index)..start(index + 1)));
    Some(MetricOverTime { interval, values: values.collect() })
}

fn samples_of(session: &Session, id: &str) -> Option<Samples> {
    let timeline = session.timeline();
    let log = timeline.branch_run().play.run.log();
    let waits = || {
        let mut waits = service(log, log.len(), timeline.about(), timeline.end().time).waits;
        // Requests that still wait are left out: nobody knows when they will end.
        waits.retain(|wait| wait.fate != Fate::Open);
        waits
    };
    let own = || timeline.protocol_entry().metrics.iter().find(|metric| metric.id == id);
    Some(match COMMON_METRICS.iter().find(|(known, ..)| *known == id).map(|found| found.3) {
        Some(CommonMetric::Events) => events(log, |_| true),
        Some(CommonMetric::Kind(EventKind::Broken)) => return None,
        Some(CommonMetric::Kind(kind)) => events(log, |record| record.kind() == kind),
        Some(CommonMetric::Attempts) => events(log, |record| is_attempt(log, record)),
        Some(CommonMetric::Answered) => {
            let served = waits().into_iter().filter(|wait| wait.fate == Fate::Served);
            Samples::Count(served.map(|wait| wait.end).collect())
        }
        Some(CommonMetric::Latency(permille)) => Samples::LatencyPercentile(waits(), permille),
        Some(CommonMetric::LongestWithoutAnswer) => return None,
        None => match own()?.measure {
            MetricDefinition::NoteCount(kinds) => events(log, |record| is_note(record, kinds)),
            MetricDefinition::MeanArgument(kind, place) => {
                let notes = log.iter_from(0).filter(|record| is_note(record, &[kind]));
                let argument = |record: &Record| match log.note(record)?.args[place] {
                    Value::Number(number) => Some((record.time, number)),
                    _ => None,
                };
                Samples::Mean(notes.filter_map(argument).collect())
            }
            MetricDefinition::ClientLatency => Samples::MeanLatency(waits()),
            _ => return None,
        },
    })
}

impl Samples {
    /// The value in an interval. Times are given in milliseconds.
    fn value(&self, interval: Range<Time>) -> Option<f64> {
        match self {
            Self::Count(times) => Some(real(within(times, interval, |time| *time).len() as u64)),
            Self::Mean(numbers) => {
                mean(within(numbers, interval, |it| it.0).iter().map(|(_, number)| real(*number)))
            }
            Self::MeanLatency(waits) => mean_wait(within(waits, interval, |wait| wait.end)),
            Self::LatencyPercentile(waits, permille) => {
                let here = within(waits, interval, |wait| wait.end);
                wait_percentile(here, *permille).map(|wait| millis(wait.0))
            }
        }
    }
}

/// The samples of an interval, out of a list that is sorted by time.
fn within<T>(samples: &[T], interval: Range<Time>, time: impl Fn(&T) -> Time) -> &[T] {
    let before = |limit: Time| samples.partition_point(|sample| time(sample) < limit);
    &samples[before(interval.start)..before(interval.end)]
}

/// The shortest round interval of which so few are needed.
fn interval(end: Time) -> Span {
    let mut decade = 1_000;
    loop {
        let fits = |times: &u64| end.0 / (decade * times) < INTERVALS_MAX;
        if let Some(times) = [1, 2, 5].iter().find(|times| fits(times)) {
            return Span(decade * times);
        }
        decade *= 10;
    }
}

/// The times of the events that count.
fn events(log: &Log, counts: impl Fn(&Record) -> bool) -> Samples {
    Samples::Count(log.iter_from(0).filter(|it| counts(it)).map(|record| record.time).collect())
}

fn is_note(record: &Record, kinds: &[u8]) -> bool {
    record.kind() == EventKind::Note && kinds.contains(&record.subkind())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::metrics::measure;
    use faultline_session::Command;

    #[test]
    fn an_interval_is_a_round_number_of_which_few_are_needed() {
        let intervals = [0, 119_999, 120_000, 900_000, 3_000_000].map(|end| interval(Time(end)).0);
        assert_eq!(intervals, [1_000, 1_000, 2_000, 10_000, 50_000]);
    }

    #[test]
    fn the_intervals_add_up_to_the_number_of_the_whole_run() {
        let scenario =
            faultline_scenario::library_scenario("balancer", "one-slow").expect("it is there");
        let mut session = Session::open(scenario.clone()).expect("it is valid");
        let until = Time(2_000_000);
        session.apply(Command::RunTo(until)).expect("it can be played");
        while session.work(100_000) {}
        let ids: Vec<String> =
            shown_over_time(&session).iter().map(|metric| metric.id.to_owned()).collect();
        assert!(ids.len() > 6 && !ids.iter().any(|id| id == "longest_without_answer_ms"));
        let whole = measure(&scenario, until, &ids).expect("they can be measured");
        let counted: Vec<&str> = metrics(session.timeline().protocol())
            .iter()
            .filter(|metric| metric.unit == "count" && ids.iter().any(|id| id == metric.id))
            .map(|metric| metric.id)
            .collect();
        for id in counted {
            let parts = over_time(&session, id).expect("it can be shown over time").values;
            assert_eq!(Some(parts.into_iter().flatten().sum()), whole[id], "{id}");
        }
    }
}
