//! The identity of a measured run.

use super::{CommonMetric, Measure};
use faultline_kernel::{Digest, MetricDefinition, Time};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::protocol_catalogue::protocol;
use faultline_sim::EventKind;

/// The name of a row of a sweep: a hash of all that determines its numbers.
#[must_use]
pub fn run_key(scenario: &Scenario, until: Time, wanted: &[String]) -> String {
    let mut digest = Digest::default();
    // The last release that measured every metric differently.
    digest.bytes(b"0.1.0");
    scenario.runs_by().into_iter().for_each(|version| digest.word(version.into()));
    digest.bytes(scenario.to_json().as_bytes());
    digest.word(until.0);
    for id in wanted {
        digest.bytes(id.as_bytes());
        let measure = protocol(&scenario.protocol).ok().and_then(|it| Measure::find(it, id));
        if let Some(revision @ 1..) = measure.map(Measure::revision) {
            digest.word(revision);
        }
    }
    format!("{:016x}", digest.value())
}

impl Measure {
    /// Raise this whenever the same run gets another value, so that a sweep does not take the rows
    /// of an earlier release for its own. The rows of other metrics keep their keys.
    fn revision(self) -> u64 {
        match self {
            Self::Common(CommonMetric::Kind(EventKind::Send | EventKind::Lost))
            | Self::Common(CommonMetric::Answered)
            | Self::Notes(_) => 0,
            // New notes change the number of events, and corrected properties that of violations.
            Self::Common(
                CommonMetric::Events
                | CommonMetric::Kind(_)
                | CommonMetric::Attempts
                | CommonMetric::Latency(_)
                | CommonMetric::LongestWithoutAnswer,
            )
            | Self::Spread(_) => 1,
            Self::OfProtocol(definition) => match definition {
                MetricDefinition::NoteCount(_)
                | MetricDefinition::MeanArgument(..)
                | MetricDefinition::TimeToFirst(_)
                | MetricDefinition::TimeBetween(..)
                | MetricDefinition::RoleShare(_)
                | MetricDefinition::MessagesPerNode(_)
                | MetricDefinition::MessagesPerNote(_)
                | MetricDefinition::MessagesPerPeriod(_) => 0,
                MetricDefinition::TimeWithoutLeader(..)
                | MetricDefinition::ClientLatency
                | MetricDefinition::TimeToLast(..)
                | MetricDefinition::MeanTime(..)
                | MetricDefinition::DetectionTime(..)
                | MetricDefinition::PeriodOfFirstLoss(..)
                | MetricDefinition::FalsePositives(_) => 1,
            },
        }
    }
}
