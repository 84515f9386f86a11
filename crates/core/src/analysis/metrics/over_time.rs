//! How a metric changes while a run goes on: its value in each of many equal intervals.

use super::service::{percentile, service};
use super::{COMMON_METRICS, CommonMetric, MetricDescription, metrics, real};
use crate::session::Session;
use faultline_kernel::{MetricDefinition, Span, Time, Value};
use faultline_sim::{EventKind, Log, Record};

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

/// How what happens in an interval becomes one number.
#[derive(Clone, Copy)]
enum Summary {
    Count,
    Mean,
    /// So many thousandths of the values are no greater. Times are given in milliseconds.
    LatencyPercentile(usize),
    MeanLatency,
}

impl Session {
    /// The metrics that can be shown over time.
    #[must_use]
    pub fn metrics_over_time(&self) -> Vec<MetricDescription> {
        let mut known = metrics(self.protocol());
        known.retain(|metric| self.samples(metric.id).is_some());
        known
    }

    /// A metric in each interval up to the end of what has been played; `None` if the protocol does
    /// not have it, or if it only has a value for a whole run.
    #[must_use]
    pub fn metric_over_time(&self, id: &str) -> Option<MetricOverTime> {
        let (summary, samples) = self.samples(id)?;
        let interval = interval(self.end().time);
        let count = self.end().time.0 / interval.0 + 1;
        let mut samples = samples.into_iter().peekable();
        let values = (1..=count).map(|place| {
            let end = Time(place * interval.0);
            let here = std::iter::from_fn(|| samples.next_if(|(time, _)| *time < end));
            summary.of(here.map(|(_, value)| value).collect())
        });
        Some(MetricOverTime { interval, values: values.collect() })
    }

    /// What is measured, in the order of time, and what becomes of it.
    fn samples(&self, id: &str) -> Option<(Summary, Vec<(Time, u64)>)> {
        let log = self.branch_run().play.run.log();
        let about = self.about();
        let end = self.end().time;
        let served = || service(log, log.len(), about, end);
        // Requests that still wait are left out: nobody knows when they will end.
        let waits = || served().ended.into_iter().map(|(time, wait)| (time, wait.0)).collect();
        let own = || self.protocol_entry().metrics.iter().find(|metric| metric.id == id);
        Some(match COMMON_METRICS.iter().find(|(known, ..)| *known == id).map(|found| found.3) {
            Some(CommonMetric::Events) => (Summary::Count, events(log, |_| true)),
            Some(CommonMetric::Kind(EventKind::Broken)) => return None,
            Some(CommonMetric::Kind(kind)) => {
                (Summary::Count, events(log, |record| record.kind() == kind))
            }
            Some(CommonMetric::Answered) => {
                (Summary::Count, served().served.into_iter().map(|time| (time, 1)).collect())
            }
            Some(CommonMetric::Latency(permille)) => {
                (Summary::LatencyPercentile(permille), waits())
            }
            Some(CommonMetric::LongestWithoutAnswer) => return None,
            None => match own()?.measure {
                MetricDefinition::NoteCount(kinds) => {
                    (Summary::Count, events(log, |record| is_note(record, kinds)))
                }
                MetricDefinition::MeanArgument(kind, place) => {
                    let notes = log.iter_from(0).filter(|record| is_note(record, &[kind]));
                    let argument = |record: &Record| match log.note(record)?.args[place] {
                        Value::Number(number) => Some((record.time, number)),
                        _ => None,
                    };
                    (Summary::Mean, notes.filter_map(argument).collect())
                }
                MetricDefinition::ClientLatency => (Summary::MeanLatency, waits()),
                _ => return None,
            },
        })
    }
}

impl Summary {
    fn of(self, values: Vec<u64>) -> Option<f64> {
        let mean = |values: &[u64]| {
            (!values.is_empty()).then(|| real(values.iter().sum()) / real(values.len() as u64))
        };
        match self {
            Self::Count => Some(real(values.len() as u64)),
            Self::Mean => mean(&values),
            Self::MeanLatency => mean(&values).map(|micros| micros / 1e3),
            Self::LatencyPercentile(permille) => {
                percentile(values, permille).map(|micros| real(micros) / 1e3)
            }
        }
    }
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
fn events(log: &Log, counts: impl Fn(&Record) -> bool) -> Vec<(Time, u64)> {
    log.iter_from(0).filter(|record| counts(record)).map(|record| (record.time, 1)).collect()
}

fn is_note(record: &Record, kinds: &[u8]) -> bool {
    record.kind() == EventKind::Note && kinds.contains(&record.subkind())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Command;
    use crate::analysis::metrics::measure;

    #[test]
    fn an_interval_is_a_round_number_of_which_few_are_needed() {
        let intervals = [0, 119_999, 120_000, 900_000, 3_000_000].map(|end| interval(Time(end)).0);
        assert_eq!(intervals, [1_000, 1_000, 2_000, 10_000, 50_000]);
    }

    #[test]
    fn the_intervals_add_up_to_the_number_of_the_whole_run() {
        let scenario = crate::library_scenario("balancer", "one-slow").expect("it is there");
        let mut session = Session::open(scenario.clone()).expect("it is valid");
        let until = Time(2_000_000);
        session.apply(Command::RunTo(until)).expect("it can be played");
        while session.work(100_000) {}
        let ids: Vec<String> =
            session.metrics_over_time().iter().map(|metric| metric.id.to_owned()).collect();
        assert!(ids.len() > 6 && !ids.iter().any(|id| id == "longest_without_answer_ms"));
        let whole = measure(&scenario, until, &ids).expect("they can be measured");
        let counted: Vec<&str> = metrics(session.protocol())
            .iter()
            .filter(|metric| metric.unit == "count" && ids.iter().any(|id| id == metric.id))
            .map(|metric| metric.id)
            .collect();
        for id in counted {
            let parts = session.metric_over_time(id).expect("it can be shown over time").values;
            assert_eq!(Some(parts.into_iter().flatten().sum()), whole[id], "{id}");
        }
    }
}
