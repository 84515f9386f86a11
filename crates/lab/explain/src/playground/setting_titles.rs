//! The short names of settings. The long name of a setting serves as its help.

use super::wording::message;
use crate::settings::{NetworkSetting, Setting, SettingRow};
use faultline_kernel::illustration::Phrase;
use faultline_session::Session;

/// The short name of a setting, which a playground's control has too. Without such a text, it
/// is the long name without its final parenthesis.
#[must_use]
pub fn setting_title(session: &Session, row: &SettingRow) -> String {
    let id = match row.setting {
        Setting::Knob(id) => id,
        Setting::Network(_, NetworkSetting::LatencyMin) => "latency-min",
        Setting::Network(_, NetworkSetting::LatencyMax) => "latency-max",
        Setting::Network(_, NetworkSetting::Loss) => "loss",
        Setting::RequestsEvery => "load",
        Setting::InterventionTime(_) => return row.name.clone(),
        _ => "",
    };
    message(&session.timeline().branch_run().play, &["control-", id].concat(), &Phrase::default())
        .unwrap_or_else(|| shortened(&row.name))
}

fn shortened(name: &str) -> String {
    let start = name.strip_suffix([')', '）']).and_then(|it| it.rsplit_once(['(', '（']));
    let mut letters = start.map_or(name, |(start, _)| start.trim_end()).chars();
    letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect()
}
