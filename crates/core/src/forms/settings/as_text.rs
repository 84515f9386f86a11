//! The settings of a run in words, by which a user tells two runs apart.

use super::{Setting, SettingRow, SettingScope, SettingUnit};
use crate::catalogue::words::word;
use crate::session::Session;

impl Session {
    /// All settings but the seed, with their values as they are read.
    pub(crate) fn settings_as_text(&self) -> Vec<(String, String)> {
        let knobs = self.knob_settings().into_iter().flatten();
        let rows = knobs.chain(self.network_settings(SettingScope::All));
        let rows = rows.chain(self.other_settings());
        let rows = rows.filter(|row| row.setting != Setting::Seed);
        let interventions = self.branch_run().play.inputs().len().to_string();
        let mut all: Vec<_> = rows.map(|row| (row.name.clone(), value_as_text(&row))).collect();
        for (part, part_name) in self.network_parts() {
            let own = self.network_settings(part).into_iter().filter(|it| it.value != it.default);
            all.extend(own.map(|it| (format!("{part_name}: {}", it.name), value_as_text(&it))));
        }
        all.push((word(&["setting", "interventions"]), interventions));
        all
    }
}

fn value_as_text(row: &SettingRow) -> String {
    match row.unit {
        SettingUnit::Count => row.value.to_string(),
        SettingUnit::Millis => format!("{} ms", row.value),
        SettingUnit::Percent => format!("{} %", row.value),
        SettingUnit::Switch => word(&["setting", if row.value == 0 { "off" } else { "on" }]),
    }
}
