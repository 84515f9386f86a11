//! What is compared, as a link names it: `compare.policy.mean_wait_ms.5000`.

use super::texts::say;
use faultline_explain::settings::{NetworkSetting, Setting, SettingScope};
use faultline_scenario::Error;

/// The last part of a link that compares only two values.
const PAIR: &str = "only";

/// What the reader has chosen. Whatever is empty gets its default.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Choice {
    /// The [`setting_id`] of the setting.
    pub setting: String,
    /// The id of the metric.
    pub metric: String,
    /// How long each run is played.
    pub span_ms: Option<u64>,
    /// The value that the setting had before the reader changed it.
    pub before: Option<u64>,
    /// Whether only that value and the present one are compared.
    pub is_pair: bool,
}

impl Choice {
    /// Reads what follows `ask=` in a link.
    ///
    /// # Errors
    /// If a part is not a number, or there are too many.
    pub fn parse(question: &str) -> Result<Self, Error> {
        let mut parts = question.splitn(6, '.').skip(1);
        let [setting, metric, span, before, rest] = [(); 5].map(|()| parts.next().unwrap_or(""));
        let number = |text: &str| match text {
            "" => Ok(None),
            _ => text.parse().map(Some).map_err(|_| unknown("compare-unreadable", text)),
        };
        if !["", PAIR].contains(&rest) {
            return Err(unknown("compare-unreadable", rest));
        }
        let (span_ms, before) = (number(span)?, number(before)?);
        let is_pair = rest == PAIR && before.is_some();
        Ok(Self { setting: setting.into(), metric: metric.into(), span_ms, before, is_pair })
    }

    /// The text that [`Self::parse`] reads.
    #[must_use]
    pub fn question(&self) -> String {
        let [span, before] = [self.span_ms, self.before]
            .map(|number| number.map(|it| it.to_string()).unwrap_or_default());
        let rest = if self.is_pair { PAIR } else { "" };
        let parts = ["compare", &self.setting, &self.metric, &span, &before, rest];
        parts.join(".").trim_end_matches('.').to_owned()
    }
}

/// An error that quotes a part of a link, or its start if it is long.
pub(super) fn unknown(id: &str, part: &str) -> Error {
    const QUOTED_MAX: usize = 40;
    let mut quoted: String = part.chars().take(QUOTED_MAX).collect();
    if quoted.len() < part.len() {
        quoted.push('…');
    }
    Error::new(say(id, &[("name", quoted.into())]))
}

/// The name of a setting in a link; `None` if its values cannot be compared. Only the id of a knob
/// has no hyphen.
#[must_use]
pub fn setting_id(setting: Setting) -> Option<String> {
    let (scope, setting) = match setting {
        Setting::Knob(id) => return Some(id.to_owned()),
        Setting::RequestsEvery => return Some("clients-every".to_owned()),
        Setting::Clients => return Some("clients-count".to_owned()),
        Setting::Reads => return Some("clients-reads".to_owned()),
        Setting::Seed | Setting::InterventionTime(_) => return None,
        Setting::Network(scope, setting) => (scope, setting),
    };
    let name = match setting {
        NetworkSetting::LatencyMin => "latency-min",
        NetworkSetting::LatencyMax => "latency",
        NetworkSetting::Loss => "loss",
        NetworkSetting::Duplicates => "duplicates",
        NetworkSetting::DiskMin => "disk-min",
        NetworkSetting::DiskMax => "disk",
        NetworkSetting::Clock => "clock",
    };
    Some(match scope {
        SettingScope::All => format!("network-{name}"),
        SettingScope::Node(node) => format!("{node}-{name}"),
        SettingScope::Link(one, other) => format!("{}-{}-{name}", one.min(other), one.max(other)),
        SettingScope::Part(index) => format!("part{index}-{name}"),
    })
}
