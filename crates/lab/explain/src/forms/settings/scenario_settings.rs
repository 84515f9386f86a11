//! The settings of a scenario, whether it is a run of events or a swarm.

use super::giving_way::give_way_to;
use super::interventions::move_intervention;
use super::network::{network_value, set_network_value};
use super::{
    FIRST_REQUEST, NetworkSetting, PPM_PER_CENT, Setting, SettingRow, SettingScope, SettingUnit,
    other_row,
};
use faultline_kernel::{Knob, Span, Unit};
use faultline_scenario::scenario::Network;
use faultline_scenario::scenario::protocol_entry::ProtocolEntry;
use faultline_scenario::words::word;
use faultline_scenario::{Error, Scenario};
use faultline_sim::Workload;

/// Seeds of links and files are numbers that JavaScript can write.
const SEED_MAX: u64 = 1 << 53;

/// How often clients ask if nothing else is said.
const USUAL_INTERVAL: Span = Span::millis(50);

/// The knobs of its protocol, first those for the rules as they are, then the rules that can be
/// broken.
pub fn knob_rows(scenario: &Scenario, protocol: &ProtocolEntry) -> [Vec<SettingRow>; 2] {
    let about = protocol.about;
    let row = |knob: &'static Knob| SettingRow {
        setting: Setting::Knob(knob.id),
        name: word(&[about.id, "knob", knob.id]),
        unit: match knob.unit {
            Unit::Count => SettingUnit::Count,
            Unit::Millis => SettingUnit::Millis,
            Unit::Switch => SettingUnit::Switch,
        },
        value: scenario.config.get(knob.id).copied().unwrap_or(knob.default),
        min: knob.min,
        max: if scenario.is_swarm() { knob.max_in_swarm } else { knob.max },
        default: knob.default,
        breaks: knob.breaks.map(|property| word(&[about.id, "property", property])),
    };
    // Another wording is chosen in the pseudocode. Here it can only be taken back.
    let is_listed = |knob: &&Knob| {
        knob.breaks.is_some()
            || !protocol.alters_rule(knob)
            || scenario.config.get(knob.id).is_some_and(|value| *value != knob.default)
    };
    let (rules, broken) =
        protocol.knobs.iter().filter(is_listed).partition(|it| it.breaks.is_none());
    let rows = |knobs: Vec<&'static Knob>| knobs.into_iter().map(row);
    [rows(rules).collect(), rows(broken).collect()]
}

/// The settings of its network for a part of the cluster.
pub fn network_rows(scenario: &Scenario, part: SettingScope) -> Vec<SettingRow> {
    let network = &scenario.network;
    let usual = if part == SettingScope::All { Network::default() } else { network.clone() };
    let row = |setting: &NetworkSetting| {
        let (id, unit, max) = setting.about();
        SettingRow {
            setting: Setting::Network(part, *setting),
            name: word(&["setting", id]),
            unit,
            value: network_value(network, part, *setting),
            min: setting.min(),
            max,
            default: network_value(&usual, SettingScope::All, *setting),
            breaks: None,
        }
    };
    NetworkSetting::of(part).iter().map(row).collect()
}

/// Its seed.
pub fn seed_row(scenario: &Scenario) -> SettingRow {
    other_row(Setting::Seed, "seed", SettingUnit::Count, scenario.seed, [0, 0, SEED_MAX])
}

/// Gives a setting another value. The interventions stay that still make sense.
///
/// # Errors
/// Why this value is impossible, in words for the user.
pub fn set(
    scenario: &mut Scenario,
    protocol: &ProtocolEntry,
    row: &SettingRow,
    value: u64,
) -> Result<(), Error> {
    if !(row.min..=row.max).contains(&value) {
        return Err(Error::new(format!("{} – {}", row.min, row.max)));
    }
    match row.setting {
        Setting::Knob(id) => {
            let (values, members) = (protocol.values(scenario)?, scenario.member_count());
            let before = scenario.config.insert(id.to_owned(), value);
            move_other_end(scenario, protocol, id, [before.unwrap_or(row.default), value]);
            give_way_to(scenario, protocol, id, &values);
            scenario.resize_sites(members);
        }
        Setting::Network(part, setting) => {
            set_network_value(&mut scenario.network, part, setting, value)
        }
        Setting::Seed => scenario.seed = value,
        Setting::InterventionTime(place) => move_intervention(scenario, place, value),
        Setting::RequestsEvery => {
            let every = Span::millis(value);
            let usual = Workload::new(every, FIRST_REQUEST, u32::MAX);
            let changed = Workload { every, ..scenario.workload.unwrap_or(usual) };
            scenario.workload = (value > 0).then_some(changed);
        }
        Setting::Clients => {
            let clients = u16::try_from(value).unwrap_or(Workload::CLIENTS_MAX);
            scenario.workload = scenario.workload.map(|load| Workload { clients, ..load });
        }
        Setting::Reads => {
            let reads_ppm = u32::try_from(value * PPM_PER_CENT).ok();
            // Who wants reads wants clients.
            let usual = Workload::new(USUAL_INTERVAL, FIRST_REQUEST, u32::MAX);
            scenario.workload = Some(Workload { reads_ppm, ..scenario.workload.unwrap_or(usual) });
        }
    }
    scenario.adapt_to_settings().map_err(|error| with_names_of_knobs(protocol, &error))
}

/// If a knob is one end of a range, such as the shortest timeout, and passes the other end,
/// that moves in proportion. If both were equal, timeouts would not be random any more.
fn move_other_end(
    scenario: &mut Scenario,
    protocol: &ProtocolEntry,
    id: &str,
    [before, value]: [u64; 2],
) {
    let (other, is_min) = match id.contains("_min") {
        true => (id.replace("_min", "_max"), true),
        false => (id.replace("_max", "_min"), false),
    };
    let Some(knob) = protocol.knobs.iter().find(|it| it.id == other && it.id != id) else {
        return;
    };
    let end = scenario.config.entry(other).or_insert(knob.default);
    // Only the longest can be set to the shortest, to see why timeouts are random.
    if (is_min && value >= *end) || (!is_min && value < *end) {
        let moved = u128::from(*end) * u128::from(value) / u128::from(before.max(1));
        *end = u64::try_from(moved).unwrap_or(u64::MAX).clamp(knob.min, knob.max);
    }
}

/// An error about knobs that contradict each other, with their names instead of their ids.
fn with_names_of_knobs(protocol: &ProtocolEntry, error: &Error) -> Error {
    let names = |text: String, knob: &Knob| {
        let name = word(&[protocol.about.id, "knob", knob.id]);
        text.replace(knob.id, &format!("“{name}”"))
    };
    Error::new(protocol.knobs.iter().fold(error.message().to_owned(), names))
}
