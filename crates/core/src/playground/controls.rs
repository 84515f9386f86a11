//! The few settings that a playground keeps in sight.

use super::wording::say;
use crate::settings::{NetworkSetting, Setting, SettingChoice, SettingRow, SettingScope};
use crate::{Scenario, Session};
use faultline_kernel::illustration::Phrase;
use faultline_kernel::playground::{Control, Controlled};

/// A slider, a switch or a choice.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ControlRow {
    /// The id of its knob, or `loss`, `duplicates`, `latency` or `load`.
    pub id: &'static str,
    /// Its setting, with a short name, the value that is in force, and the range of the control.
    pub row: SettingRow,
    /// The names of its values, if it is a choice.
    pub choice: Option<SettingChoice>,
}

impl Session {
    /// The controls of the playground; none if the protocol has no playground.
    #[must_use]
    pub fn controls(&self) -> Vec<ControlRow> {
        let knobs = self.knob_settings().into_iter().flatten();
        let others = [self.network_settings(SettingScope::All), self.other_settings()].concat();
        let rows: Vec<SettingRow> = knobs.chain(others).collect();
        let controls = self.run_at().playground().unwrap_or_default().controls;
        controls.iter().filter_map(|control| self.control_row(control, &rows)).collect()
    }

    /// What may go wrong with the settings of this run, if they give up a guarantee.
    #[must_use]
    pub fn caution(&self) -> Option<String> {
        let caution = self.run_at().playground()?.caution.or_else(|| {
            let [_, rules] = self.knob_settings();
            let property = rules.into_iter().find(|rule| rule.value > 0)?.breaks?;
            Some(Phrase::new("rule-is-off").with_phrase("property", Phrase::text(property)))
        })?;
        Some(say(&self.branch_run().play, "caution", &caution))
    }

    /// The scenario without what the reader has done since it was opened, to start again from.
    #[doc(hidden)]
    #[must_use]
    pub fn scenario_as_opened(&self) -> Scenario {
        self.opened_scenario().clone()
    }

    fn control_row(&self, control: &Control, rows: &[SettingRow]) -> Option<ControlRow> {
        let network = |setting| Setting::Network(SettingScope::All, setting);
        let (id, setting) = match control.sets {
            Controlled::Knob(id) => (id, Setting::Knob(id)),
            Controlled::Loss => ("loss", network(NetworkSetting::Loss)),
            Controlled::Duplicates => ("duplicates", network(NetworkSetting::Duplicates)),
            Controlled::Latency => ("latency", network(NetworkSetting::LatencyMax)),
            Controlled::Load => ("load", Setting::RequestsEvery),
            _ => return None,
        };
        let mut row = self.with_real_value(rows.iter().find(|row| row.setting == setting)?.clone());
        row.name = say(&self.branch_run().play, "control", &Phrase::new(id));
        row.value = control.value.unwrap_or(row.value);
        if let Some(range) = &control.range {
            // A story, or the form with all settings, may have chosen a value outside the range.
            row.min = row.min.max(*range.start()).min(row.value);
            row.max = row.max.min(*range.end()).max(row.value);
        }
        Some(ControlRow { id, row, choice: self.setting_choice(setting) })
    }
}
