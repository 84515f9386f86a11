//! Rounds the times of lines, wherever that changes no event of the protocol.
//!
//! A line stays between the events and the lines around it, so everything keeps its order.

use super::acts::{self, Act};
use super::comparing::{first_difference, is_of_protocol};
use super::source::Source;
use faultline_kernel::Time;
use faultline_scenario::{Error, Input, Scenario};
use faultline_sim::EventKind;

/// To what a time is rounded, in microseconds. The first that fits is taken.
const UNITS: [u64; 4] = [10_000, 1_000, 100, 10];
/// How often the run is played to find the roundings that change it.
const TRIALS_MAX: usize = 8;

/// The instants that get another time, or need no `step`: each with its old and its new time.
#[derive(Default)]
pub(super) struct ShortTimes(Vec<(Time, Time)>);

impl ShortTimes {
    pub(super) fn find(source: &Source, acts: &[Act]) -> Result<Self, Error> {
        let mut times = Self::proposed(source, acts);
        let moves_an_act = |(old, _): &(Time, Time)| acts.iter().any(|act| act.at == *old);
        for _ in 0..TRIALS_MAX {
            let inputs = acts::plan(times.applied_to(acts).iter());
            let trial = Scenario { inputs, ..source.told.clone() };
            let Some(time) = first_difference(source.run.log(), &trial, source.end)? else {
                return Ok(times);
            };
            let suspect = times.0.iter().rposition(|it| it.0.min(it.1) <= time && moves_an_act(it));
            let Some(suspect) = suspect else { break };
            times.0.remove(suspect);
        }
        times.0.retain(|instant| !moves_an_act(instant));
        Ok(times)
    }

    fn proposed(source: &Source, acts: &[Act]) -> Self {
        let (log, steps) = (source.run.log(), &source.told.steps);
        let times = acts.iter().map(|act| act.at).chain(steps.iter().map(|step| step.at_us));
        let mut instants = Vec::from_iter(times.chain([source.played_until]));
        instants.sort_unstable();
        instants.dedup();
        let (mut moved, mut earliest) = (Vec::new(), 0);
        for (index, &time) in instants.iter().enumerate() {
            let here = &acts[acts.partition_point(|it| it.at < time)..];
            let here = &here[..here.partition_point(|it| it.at == time)];
            let is_fixed = here.iter().any(|act| act.is_given || act.is_pinned)
                || steps[..source.authored_steps].iter().any(|step| step.at_us == time);
            let events = log.count_until(time);
            let next = log.get(events).map_or(source.end.0 + 1, |record| record.time.0);
            let next = instants.get(index + 1).map_or(next, |instant| next.min(instant.0));
            let new = match here.first() {
                _ if is_fixed => None,
                // A caption may tell what has only just become true.
                None => roundest(time, time.0..next),
                Some(first) if follows_boot(source, first) && !first.input.switches_timers() => {
                    here[1..].iter().all(|act| act.step.is_none()).then_some(time)
                }
                Some(first) if are_silent(source, here, events) => {
                    let before = first.event.checked_sub(1).and_then(|event| log.get(event));
                    roundest(time, earliest.max(before.map_or(0, |it| it.time.0 + 1))..next)
                }
                Some(_) => None,
            };
            moved.extend(new.map(|new| (time, new)));
            earliest = new.unwrap_or(time).max(time).0 + 1;
        }
        Self(moved)
    }

    fn new_time(&self, old: Time) -> Option<Time> {
        self.0.binary_search_by_key(&old, |(old, _)| *old).ok().map(|index| self.0[index].1)
    }

    /// The time that is written for this one.
    pub(super) fn of(&self, time: Time) -> Time {
        self.new_time(time).unwrap_or(time)
    }

    pub(super) fn applied_to(&self, acts: &[Act]) -> Vec<Act> {
        let moved = |act: &Act| match self.new_time(act.at) {
            Some(at) => Act { at, step: None, ..act.clone() },
            None => act.clone(),
        };
        acts.iter().map(moved).collect()
    }
}

/// Whether only the start of the nodes comes before an act, for which it seldom needs a `step`.
fn follows_boot(source: &Source, act: &Act) -> bool {
    let mut before = source.run.log().iter_from(0).take(act.event as usize);
    act.at == Time::ZERO && before.all(|it| !it.begins_step() || it.kind() == EventKind::Boot)
}

/// Whether the acts that end an instant after so many `events` start nothing that takes time.
fn are_silent(source: &Source, acts: &[Act], events: u32) -> bool {
    let is_silent = |act: &Act| {
        !matches!(
            act.input,
            Input::Clock { .. }
                | Input::Hold { .. }
                | Input::Fire { skips_wait: true, .. }
                | Input::StepByStep
                | Input::Members { .. }
                | Input::Damage { .. }
                | Input::Bandwidth { .. }
                | Input::Timers { .. }
                | Input::Partner { .. }
                | Input::Ballot { .. }
                | Input::Yield { .. }
                | Input::Load { .. }
        )
    };
    let first = acts[0].event;
    acts.iter().all(is_silent)
        && !source.run.log().iter_from(first).take((events - first) as usize).any(is_of_protocol)
}

/// The time with the fewest digits that is near this one, and within a range of microseconds.
fn roundest(Time(time): Time, range: std::ops::Range<u64>) -> Option<Time> {
    UNITS.iter().find_map(|unit| {
        let below = time - time % unit;
        let fitting = [below, below + unit].into_iter().filter(|round| range.contains(round));
        fitting.min_by_key(|round| round.abs_diff(time)).map(Time)
    })
}
