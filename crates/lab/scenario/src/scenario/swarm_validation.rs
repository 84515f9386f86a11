//! The keys of a scenario that make it a swarm, and those that a swarm cannot have.

use crate::scenario::input_validation::check_bounds;
use crate::scenario::node_ranges::{check_count, cut_nodes};
use crate::scenario::protocol_entry::ProtocolEntry;
use crate::scenario::story::Step;
use crate::{Error, Scenario};
use faultline_kernel::Span;

/// The shortest and the longest slice. A protocol may store only the lowest digits of a time, and
/// would take cycles that lie further apart for the same one.
pub(crate) const SLICE_RANGE: [Span; 2] = [Span(100), Span(1_000_000)];
/// The length of a slice if a scenario names none.
pub const DEFAULT_SLICE: Span = Span::millis(100);

/// The protocols that can run as a swarm.
const SWARM_PROTOCOLS: &[&str] = include!(concat!(env!("OUT_DIR"), "/swarm_protocols.rs"));

/// Checks that a swarm has nothing it cannot run, and that only a swarm has the keys of one.
pub(crate) fn check(scenario: &Scenario, protocol: &ProtocolEntry) -> Result<(), Error> {
    let needs_time = "this needs time = \"cycles\" or time = \"timed\"";
    if scenario.time.is_none() {
        return match scenario.slice_us {
            Some(_) => Err(Error::new(needs_time).within("slice_us")),
            None => Ok(()),
        };
    }
    if !SWARM_PROTOCOLS.contains(&protocol.about.id) {
        let protocol = protocol.about.id;
        return Err(Error::new(format!("{protocol} cannot run as a swarm")).within("time"));
    }
    if let Some(Span(slice)) = scenario.slice_us {
        let [Span(min), Span(max)] = SLICE_RANGE;
        check_bounds("slice_us", slice, min, max)?;
    }
    let refers_to_events = [
        ("branches", !scenario.branches.is_empty() || scenario.branch != 0),
        ("expect", !scenario.expect.is_empty()),
        ("load", scenario.workload.is_some()),
        ("end", scenario.end.is_some()),
        ("moment", scenario.moment.is_some()),
        ("check", scenario.check.is_some()),
    ];
    if let Some((key, _)) = refers_to_events.iter().find(|(_, is_there)| *is_there) {
        return Err(Error::new(
            "a swarm keeps counts instead of events, so it cannot have this key",
        )
        .within(*key));
    }
    for (place, step) in scenario.steps.iter().enumerate() {
        if step.point.is_some() {
            let error = Error::new("the steps of a swarm cannot point");
            return Err(error.within("point").within(place).within("steps"));
        }
        check_step(step).map_err(|error| error.within(place).within("steps"))?;
    }
    for (place, input) in scenario.inputs.iter().enumerate() {
        let checked = faultline_sim::swarm::check_inputs(std::slice::from_ref(input));
        checked.map_err(|reason| Error::new(reason).within(place).within("inputs"))?;
    }
    check_count(cut_nodes(scenario.inputs.iter().map(|scheduled| &scheduled.input)))
}

/// Checks that the counts can answer the question of a step.
fn check_step(step: &Step) -> Result<(), Error> {
    if step.task.is_some() {
        return Err(Error::new("a swarm has no exercises").within("exercise"));
    }
    let answers = step.question.iter().flat_map(|question| &question.answers);
    for (place, answer) in answers.enumerate() {
        let counts = answer.condition.as_ref().is_none_or(|it| it.as_role_count().is_some());
        if !counts {
            let error = Error::new("a swarm keeps counts: this needs role and nodes");
            return Err(error.within("if").within(place).within("answers").within("question"));
        }
    }
    Ok(())
}
