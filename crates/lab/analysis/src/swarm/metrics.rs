//! Metrics of a whole run of a swarm, computed from its counts.

use super::{SwarmEntry, SwarmRun, SwarmSession};
use faultline_kernel::{Audience, Spread, SwarmMeasure, Time};
use faultline_scenario::base::metric_description::MetricDescription;
use faultline_scenario::base::spread_metrics::{Reach, SpreadMetric};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::{Error, Scenario, nearest_first};
use faultline_session::run::scenario_run::too_long;
use faultline_sim::swarm::SliceCounts;
use std::collections::BTreeMap;

/// The count of a slice that a metric sums.
type CountReader = fn(&SliceCounts) -> u32;

/// The metrics that every swarm has: id, description, and the count that is summed.
const COMMON_METRICS: [(&str, &str, CountReader); 2] = [
    ("messages", "messages sent", |slice| slice.sends),
    ("lost", "messages lost", |slice| slice.losses),
];

/// The metrics of a protocol's swarms. Empty if it cannot run as a swarm.
pub fn metrics(protocol: &str) -> Vec<MetricDescription> {
    let Some((protocol, swarm_entry)) =
        protocol_catalogue::protocol(protocol).ok().zip(SwarmEntry::find(protocol))
    else {
        return Vec::new();
    };
    let about = protocol.about;
    let role = |which: u8| about.roles[usize::from(which)].id;
    let condition = |audience| match audience {
        Audience::All => ", if all running nodes are reached",
        Audience::Reached => "",
    };
    let in_words = |measure| match measure {
        SwarmMeasure::RoleShare(which) => {
            ("share", format!("nodes that are up and {} at the end", role(which)))
        }
        SwarmMeasure::MessagesPerNode(which) => {
            let ids = which.iter().map(|which| about.messages[usize::from(*which)].id);
            let ids = ids.collect::<Vec<_>>().join(", ");
            ("count", format!("messages per node: {ids}"))
        }
        SwarmMeasure::TimeToLast(which, knob, audience) => {
            let role = role(which);
            let text = format!("from the first node that becomes {role} to the last");
            ("periods", format!("{text}, in {knob}{}", condition(audience)))
        }
        SwarmMeasure::MeanTime(which, knob, audience) => {
            let role = role(which);
            let text = format!("from the first node that becomes {role} to the mean of the others");
            ("periods", format!("{text}, in {knob}{}", condition(audience)))
        }
    };
    let everywhere =
        COMMON_METRICS.iter().map(|(id, text, _)| (*id, ("count", (*text).to_owned())));
    let own = swarm_entry.metrics.iter().map(|metric| (metric.id, in_words(metric.measure)));
    let listing = |(id, (unit, says))| MetricDescription { id, unit, says };
    let of_spread = protocol.spread.into_iter().flat_map(|_| SpreadMetric::descriptions());
    everywhere.chain(own).map(listing).chain(of_spread).collect()
}

/// Plays a swarm until `until` and computes metrics. One is `None` if the event from which it is
/// measured never happened.
///
/// # Errors
/// As [`crate::analysis::metrics::measure`].
pub fn measure(
    scenario: &Scenario,
    until: Time,
    wanted: &[String],
) -> Result<BTreeMap<String, Option<f64>>, Error> {
    let mut run = SwarmRun::begin(scenario)?;
    let about = run.about();
    let known = metrics(about.id);
    if let Some(id) = wanted.iter().find(|id| !known.iter().any(|metric| metric.id == *id)) {
        let known: Vec<&str> = known.iter().map(|metric| metric.id).collect();
        let known = nearest_first(id, &known);
        let protocol = about.id;
        return Err(Error::new(format!(
            "a swarm of {protocol} has no metric “{id}”; it has {known}"
        )));
    }
    run.play_until(until);
    if run.is_truncated_before(until) {
        return Err(too_long());
    }
    Ok(wanted
        .iter()
        .map(|id| (id.clone(), metric_value(&run, run.slices(), scenario, id)))
        .collect())
}

/// How far a swarm has been played, and whether nothing follows that.
#[must_use]
pub fn played_until(swarm: &SwarmSession) -> (Time, bool) {
    (swarm.run.time_of(swarm.run.played().saturating_sub(1)), swarm.run.is_over())
}

/// The metrics of what a swarm has played up to a time. Messages of single kinds are left out,
/// because they are counted only for the whole run.
#[must_use]
pub fn values_until(swarm: &SwarmSession, until: Time) -> BTreeMap<String, Option<f64>> {
    let (run, protocol) = (&swarm.run, swarm.protocol());
    let slices = &run.slices()[..run.played().min(run.slice_at(until) + 1) as usize];
    let own = SwarmEntry::find(protocol).into_iter().flat_map(|entry| entry.metrics);
    let own = own.filter(|metric| !matches!(metric.measure, SwarmMeasure::MessagesPerNode(_)));
    let ids = own.map(|metric| metric.id).chain(COMMON_METRICS.map(|(id, ..)| id));
    ids.map(|id| (id.to_owned(), metric_value(run, slices, &swarm.scenario, id))).collect()
}

fn metric_value(
    run: &SwarmRun,
    slices: &[SliceCounts],
    scenario: &Scenario,
    id: &str,
) -> Option<f64> {
    if let Some((.., count)) = COMMON_METRICS.iter().find(|(known, ..)| *known == id) {
        return Some(to_f64(slices.iter().map(|slice| u64::from(count(slice))).sum()));
    }
    let nodes = to_f64(run.count().into());
    if let (Some(spread), Some(metric)) = (run.protocol.spread, SpreadMetric::find(id)) {
        return metric.value(&history(run, spread), knob_us(run, scenario, spread.round)?);
    }
    let own = SwarmEntry::find(run.protocol.about.id)?.metrics;
    match own.iter().find(|metric| metric.id == id)?.measure {
        SwarmMeasure::RoleShare(role) => {
            let last = slices.last()?.roles[usize::from(role)];
            Some(to_f64(last.into()) / nodes)
        }
        SwarmMeasure::MessagesPerNode(which) => {
            let sends_by_kind = run.swarm.sends_by_kind();
            let sum = which.iter().map(|kind| sends_by_kind[usize::from(*kind)]).sum();
            Some(to_f64(sum) / nodes)
        }
        SwarmMeasure::TimeToLast(.., Audience::All) | SwarmMeasure::MeanTime(.., Audience::All)
            if !has_reached_all(run, slices.last()?) =>
        {
            None
        }
        SwarmMeasure::TimeToLast(role, knob, _) => {
            let roles_entered = |slice: &SliceCounts| slice.roles_entered[usize::from(role)] > 0;
            let [first, last] =
                [slices.iter().position(roles_entered)?, slices.iter().rposition(roles_entered)?];
            Some(to_f64((last - first) as u64) * period(run, scenario, knob)?)
        }
        SwarmMeasure::MeanTime(role, knob, _) => {
            let roles_entered =
                |slice: &SliceCounts| u64::from(slice.roles_entered[usize::from(role)]);
            let first = slices.iter().position(|slice| roles_entered(slice) > 0)?;
            let since = (0..).zip(&slices[first..]);
            let (sum, count) = since.fold((0, 0), |(sum, count), (slices, slice)| {
                (sum + slices * roles_entered(slice), count + roles_entered(slice))
            });
            // The first node is where the time begins, and not part of the average.
            let others = count.checked_sub(1).filter(|others| *others > 0)?;
            Some(to_f64(sum) / to_f64(others) * period(run, scenario, knob)?)
        }
    }
}

/// Whether some nodes run at the end of a slice, and all of those have the news.
fn has_reached_all(run: &SwarmRun, slice: &SliceCounts) -> bool {
    let all_know = |spread: &Spread| slice.roles[usize::from(spread.uninformed_role)] == 0;
    run.down(slice) < run.count() && run.protocol.spread.is_some_and(all_know)
}

/// How far the news had spread at the end of each slice.
fn history(run: &SwarmRun, spread: &Spread) -> Vec<Reach> {
    let mut messages = 0;
    let reach = |(index, slice): (u32, &SliceCounts)| {
        messages += u64::from(slice.sends);
        let up = run.count() - run.down(slice);
        let informed = up - slice.roles[usize::from(spread.uninformed_role)];
        let [nodes, up, informed] = [run.count(), up, informed].map(|count| count as usize);
        Reach { time: run.time_of(index), nodes, up, informed, messages }
    };
    (0..).zip(run.slices()).map(reach).collect()
}

/// The length of a slice in units of a knob that is given in milliseconds.
fn period(run: &SwarmRun, scenario: &Scenario, id: &str) -> Option<f64> {
    Some(to_f64(run.slice_length().0) / knob_us(run, scenario, id)?)
}

/// The value of such a knob, in microseconds.
fn knob_us(run: &SwarmRun, scenario: &Scenario, id: &str) -> Option<f64> {
    let knob = run.protocol.knobs.iter().find(|knob| knob.id == id)?;
    let millis = scenario.config.get(id).copied().unwrap_or(knob.default);
    Some(to_f64(millis) * 1e3)
}

#[expect(clippy::cast_precision_loss, reason = "counts and times of a run are far below 2^53")]
fn to_f64(number: u64) -> f64 {
    number as f64
}
