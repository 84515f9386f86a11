//! The settings of a swarm, as a form shows them.

use super::SwarmSession;
use faultline_explain::settings::{self, NetworkSetting, Setting, SettingRow, SettingScope};
use faultline_kernel::Time;
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::TIME_MAX;
use faultline_scenario::{Error, Scenario};
use faultline_sim::swarm::TimeModel;

/// How many times longer than in the library a swarm may run with other settings.
const LONGER: u64 = 5;

impl SwarmSession {
    /// The knobs, the network and the seed.
    #[must_use]
    pub fn settings(&self) -> Vec<SettingRow> {
        let protocol = protocol_catalogue::protocol(&self.scenario.protocol);
        let knobs = protocol
            .map(|protocol| settings::knob_rows(&self.scenario, protocol))
            .unwrap_or_default();
        let network = settings::network_rows(&self.scenario, SettingScope::All);
        // In cycles no message takes time; and there are no disks to wait for.
        let in_cycles = self.scenario.time == Some(TimeModel::Cycles);
        let has_effect = |row: &SettingRow| match row.setting {
            Setting::Network(_, NetworkSetting::LatencyMin | NetworkSetting::LatencyMax) => {
                !in_cycles
            }
            Setting::Network(_, NetworkSetting::DiskMin | NetworkSetting::DiskMax) => false,
            _ => true,
        };
        let rows = knobs.into_iter().flatten().chain(network.into_iter().filter(has_effect));
        rows.chain([settings::seed_row(&self.scenario)]).collect()
    }

    /// The same swarm with another value for a setting, from its beginning.
    ///
    /// # Errors
    /// Why this value is impossible, in words for the user.
    pub fn with_setting(&self, row: &SettingRow, value: u64) -> Result<Scenario, Error> {
        let mut scenario = Scenario { open_us: Some(Time::ZERO), ..self.scenario() };
        let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
        settings::set(&mut scenario, protocol, row, value)?;
        // With other settings it may go on for longer.
        if !self.scenario.library_id.is_empty() {
            let until = scenario.until_us.map(|until| Time(until.0 * LONGER));
            scenario.until_us = until.map(|until| until.min(TIME_MAX));
        }
        Ok(scenario)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_swarm_has_the_settings_that_matter_to_it_and_runs_with_others() {
        let scenario =
            faultline_scenario::library_scenario("rumour", "ten-thousand").expect("it exists");
        let swarm = SwarmSession::open(scenario).expect("it is valid");
        let rows = swarm.settings();
        let network = rows.iter().filter(|row| matches!(row.setting, Setting::Network(..)));
        let names: Vec<&str> = network.map(|row| row.name.as_str()).collect();
        assert_eq!(names, ["messages lost", "messages that arrive twice"], "nothing takes time");
        let nodes = rows.iter().find(|row| row.setting == Setting::Knob("nodes")).expect("a knob");
        let fewer = swarm.with_setting(nodes, 500).expect("it is allowed");
        assert_eq!(SwarmSession::open(fewer).expect("it is valid").count(), 500);
        assert!(swarm.with_setting(nodes, 2_000_000).is_err());
    }
}
