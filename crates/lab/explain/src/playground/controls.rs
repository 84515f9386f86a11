//! The few settings that a playground keeps in sight.

use super::control_changes::network_in_force;
use super::narration::run_at;
use super::round_values;
use super::wording::say;
use crate::forms::settings;
use crate::settings::{NetworkSetting, Setting, SettingChoice, SettingRow, SettingScope};
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Control, Controlled};
use faultline_session::Session;

/// A slider, a switch or a choice.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ControlRow {
    /// The id of its knob, or `loss`, `duplicates`, `latency` or `load`.
    pub id: &'static str,
    /// Its setting, with a short name, the value that is in force, and the range of the control.
    pub row: SettingRow,
    /// The names of its values, if it is a choice.
    pub choice: Option<SettingChoice>,
    /// The only values at which its slider stops, in order; empty if it stops at all of them.
    pub steps: Vec<u64>,
    pub(super) control: Control,
}

/// What a new value of a control does to the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ControlEffect {
    /// It applies from this moment on.
    FromNowOn,
    /// The run becomes a swarm, which plays what the reader has done from its start.
    Restarts,
    /// The run is replayed with what the reader has done, and goes on from the last action.
    Replays,
}

impl ControlRow {
    /// What this value would do to the run.
    #[must_use]
    pub fn effect(&self, value: u64) -> ControlEffect {
        let is_resize = self.control.resizes.iter().any(|(size, _)| *size == value);
        let is_network = matches!(self.row.setting, Setting::Network(..));
        if is_resize || (is_network && !self.control.replays) {
            ControlEffect::FromNowOn
        } else if self.is_size() && value > self.row.max {
            ControlEffect::Restarts
        } else {
            ControlEffect::Replays
        }
    }

    /// The value that it should get now on its way to this one, if it adds or removes nodes: the
    /// nearest that is possible at this moment, or else the next one, for which it has to wait.
    #[must_use]
    pub fn step_towards(&self, wanted: u64) -> Option<u64> {
        let (resizes, now) = (&self.control.resizes, self.row.value);
        resizes.iter().find(|(size, _)| *size == wanted)?;
        let way = now.min(wanted)..=now.max(wanted);
        let steps = resizes.iter().filter(|(size, _)| *size != now && way.contains(size));
        let best = steps.min_by_key(|(size, resize)| match resize {
            Ok(_) => (false, size.abs_diff(wanted)),
            Err(_) => (true, size.abs_diff(now)),
        });
        best.map(|(size, _)| *size)
    }

    /// Whether it is the slider for the number of nodes, which may lead to a swarm.
    pub fn is_size(&self) -> bool {
        !self.control.steps.is_empty()
    }

    /// Whether it changes the membership by a request to the protocol.
    pub fn asks_for_members(&self) -> bool {
        !self.is_size() && !self.control.resizes.is_empty()
    }

    /// Shows a value, which a story or the form with all settings may have chosen freely.
    pub(super) fn show(&mut self, value: u64) {
        self.row.value = value;
        self.row.min = self.row.min.min(value);
        self.row.max = self.row.max.max(value);
        let range = self.row.min..=self.row.max;
        if self.is_size() {
            self.steps = self.control.steps.to_vec();
        } else {
            self.steps = round_values::stops(&range);
            if range.contains(&self.row.default) {
                self.add_stop(self.row.default);
            }
        }
        self.add_stop(value);
    }

    fn add_stop(&mut self, value: u64) {
        if let Err(index) = self.steps.binary_search(&value)
            && !self.steps.is_empty()
        {
            self.steps.insert(index, value);
        }
    }
}

/// The controls of the playground; none if the protocol has no playground.
#[must_use]
pub fn controls_of(session: &Session) -> Vec<ControlRow> {
    control_rows(session, &run_at(session).playground().unwrap_or_default().controls)
}

pub(super) fn control_rows(session: &Session, controls: &[Control]) -> Vec<ControlRow> {
    let knobs = settings::knob_settings(session).into_iter().flatten();
    let others =
        [settings::network_settings(session, SettingScope::All), settings::other_settings(session)]
            .concat();
    let rows: Vec<SettingRow> = knobs.chain(others).collect();
    controls.iter().filter_map(|control| control_row(session, control, &rows)).collect()
}

/// What may go wrong with the settings of this run, if they give up a guarantee.
#[must_use]
pub fn caution_of(session: &Session) -> Option<String> {
    let caution = run_at(session).playground()?.caution.or_else(|| {
        let [_, rules] = settings::knob_settings(session);
        let property = rules.into_iter().find(|rule| rule.value > 0)?.breaks?;
        Some(Phrase::new("rule-is-off").with_phrase("property", Phrase::text(property)))
    })?;
    Some(say(&session.timeline().branch_run().play, "caution", &caution))
}

fn control_row(session: &Session, control: &Control, rows: &[SettingRow]) -> Option<ControlRow> {
    let network = |setting| Setting::Network(SettingScope::All, setting);
    let (id, setting) = match control.sets {
        Controlled::Knob(id) => (id, Setting::Knob(id)),
        Controlled::Loss => ("loss", network(NetworkSetting::Loss)),
        Controlled::Duplicates => ("duplicates", network(NetworkSetting::Duplicates)),
        Controlled::Latency => ("latency", network(NetworkSetting::LatencyMax)),
        Controlled::Load => ("load", Setting::RequestsEvery),
    };
    let mut row =
        settings::with_real_value(session, rows.iter().find(|row| row.setting == setting)?.clone());
    let play = &session.timeline().branch_run().play;
    let is_inside = id == "latency" && !play.shown_sites().is_empty();
    row.name = say(play, "control", &Phrase::new(if is_inside { "latency-inside" } else { id }));
    let in_force = match setting {
        Setting::Network(scope, setting) if !control.replays => {
            settings::network_value(&network_in_force(session), scope, setting)
        }
        _ => control.value.unwrap_or(row.value),
    };
    if let Some(range) = &control.range {
        row.min = row.min.max(*range.start());
        row.max = row.max.min(*range.end());
    }
    let (choice, control) = (settings::setting_choice(session, setting), control.clone());
    let mut shown = ControlRow { id, row, choice, steps: Vec::new(), control };
    shown.show(in_force);
    Some(shown)
}
