//! The sentence that says what the new value of a control changes, and how to see it.

use super::control_changes::{knob_controls, network_in_force, size_control};
use super::controls::{ControlRow, controls_of};
use super::sentence_row::SentenceRow;
use crate::settings::{SettingRow, SettingUnit};
use faultline_kernel::{Span, Unit};
use faultline_scenario::Scenario;
use faultline_scenario::base::typography::group_digits;
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::words::{self, TextArgument};
use faultline_session::Session;
use std::cmp::Ordering;

/// The arguments of a message by their names.
type Arguments = Vec<(String, TextArgument)>;

/// A setting, or a number that follows from the settings.
struct Number {
    name: &'static str,
    value: u64,
    is_time: bool,
}

/// The message `changed-ID` for the value that a control has in this session. `before` is the
/// control as it was; while the value is still the same, there is no sentence.
#[must_use]
pub fn explain_change(session: &Session, before: &ControlRow) -> Option<SentenceRow> {
    sentence(session.timeline().protocol(), before, &change_arguments(session, before)?)
}

/// Removes the last sentence of [`explain_change`], which says what to try, for a reader who has
/// set up an experiment already.
#[must_use]
pub fn without_advice(mut change: SentenceRow) -> SentenceRow {
    let text = change.text.trim_end_matches('。');
    let end = |stop: &str| Some(text.rfind(stop)? + stop.trim_end().len());
    if let Some(end) = end("。").or_else(|| end(". ")) {
        change.text.truncate(end);
    }
    change
}

/// [`explain_change`] for a swarm, which has no session.
#[must_use]
pub fn explain_swarm_change(swarm: &Scenario, before: &ControlRow) -> Option<SentenceRow> {
    let controls: Vec<_> = size_control(swarm).into_iter().chain(knob_controls(swarm)).collect();
    let numbers = numbers(swarm, &controls, swarm.network.latency_us[1]);
    sentence(&swarm.protocol, before, &arguments(numbers, before)?)
}

/// The arguments that [`explain_change`] gives to its message, for tests.
#[must_use]
pub fn change_arguments(session: &Session, before: &ControlRow) -> Option<Arguments> {
    let latency_us = network_in_force(session).latency_us[1];
    arguments(
        numbers(session.timeline().opened_scenario(), &controls_of(session), latency_us),
        before,
    )
}

fn sentence(protocol: &str, control: &ControlRow, arguments: &Arguments) -> Option<SentenceRow> {
    let named = arguments.iter().map(|(name, argument)| (name.as_str(), argument.clone()));
    let named: Vec<_> = named.collect();
    let text = words::say_if_known(&[protocol, "changed", control.id], &named)?;
    Some(SentenceRow::plain("changed", text))
}

/// The controls come before the knobs, because they show the values that are in force.
fn numbers(scenario: &Scenario, controls: &[ControlRow], latency_us: u64) -> Vec<Number> {
    let derived =
        |(name, value): (&'static str, u64)| Number { name, value, is_time: name.ends_with("_ms") };
    let mut numbers = vec![derived(("round_trip_ms", 2 * latency_us.div_ceil(1_000)))];
    for control in controls {
        numbers.push(Number::of_row(control.id, &control.row));
        numbers.extend(control.control.numbers().iter().copied().map(derived));
    }
    let knobs = protocol_catalogue::protocol(&scenario.protocol).map_or(&[][..], |it| it.knobs);
    numbers.extend(knobs.iter().map(|knob| Number {
        name: knob.id,
        value: scenario.config.get(knob.id).copied().unwrap_or(knob.default),
        is_time: knob.unit == Unit::Millis,
    }));
    numbers
}

/// Each number as `$NAME`, and how the new `$value` compares with it as `$vs_NAME`.
fn arguments(mut numbers: Vec<Number>, before: &ControlRow) -> Option<Arguments> {
    let now = numbers.iter().find(|number| number.name == before.id)?;
    let value = now.value;
    if value == before.row.value {
        return None;
    }
    numbers.extend([Number { name: "value", ..*now }, Number::of_row("before", &before.row)]);
    let both = |number: &Number| {
        let comparison = match value.cmp(&number.value) {
            Ordering::Less => "below",
            Ordering::Equal => "same",
            Ordering::Greater => "above",
        };
        let compared = (["vs_", number.name].concat(), comparison.into());
        [(number.name.to_owned(), number.argument()), compared]
    };
    Some(numbers.iter().flat_map(both).collect())
}

impl Number {
    fn of_row(name: &'static str, row: &SettingRow) -> Self {
        Self { name, value: row.value, is_time: row.unit == SettingUnit::Millis }
    }

    fn argument(&self) -> TextArgument {
        let shown = match self.is_time {
            true => words::span(Span::millis(self.value)),
            false => group_digits(self.value),
        };
        TextArgument::from(self.value).shown_as(shown)
    }
}
