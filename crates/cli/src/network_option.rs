//! The option `--network`: another network, or other settings for a part of it.

use crate::option_values::text;
use crate::out::CliError;
use faultline_scenario::{Scenario, ScopedNetwork};
use faultline_script::amounts;
use lexopt::Parser;
use serde_json::{Map, Value, json};

/// Ends the help of each command that has the option.
pub(crate) const HELP: &str = "\
SETTINGS of --network are joined by commas: latency=80ms or latency=80ms..90ms, loss=5%,
duplicates=1%, disk=2ms..20ms (how long a write takes). They apply to the whole network, or to the
part that is named before them:
  n3:disk=20ms              n3: all messages from and to it, and its disk
  n1>n2:loss=100%           the messages from n1 to n2
  n1+n2/n3+n4:latency=80ms  messages between these groups, such as data centres
";

const PART_HINT: &str = "write n3, n1>n2 or n1+n2/n3";
const SETTING_HINT: &str = "write latency=80ms..90ms, loss=5%, duplicates=1% or disk=2ms";

/// What one `--network` asks for: a part of the network, or all of it, and its settings.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NetworkOption {
    /// Names a part by the same keys as `[[network.overrides]]`; empty for the whole network.
    part: Map<String, Value>,
    /// The settings, by the keys of `[network]`.
    settings: Map<String, Value>,
}

impl NetworkOption {
    /// Reads the value of the option.
    pub(crate) fn read(parser: &mut Parser) -> Result<Self, CliError> {
        let text = text(parser)?;
        Self::parse(&text).map_err(|what| CliError::bad_input(format!("--network: {what}")))
    }

    fn parse(text: &str) -> Result<Self, String> {
        let (part, settings) = match text.split_once(':') {
            Some((part, _)) if part.trim().is_empty() => {
                return Err(format!("“{text}” names no part before the colon; {PART_HINT}"));
            }
            Some((part, settings)) => (parse_part(part)?, settings),
            None => (Map::new(), text),
        };
        let settings = split_settings(settings);
        if settings.iter().any(|setting| setting.trim().is_empty()) {
            return Err(format!("a setting is missing; {SETTING_HINT}"));
        }
        let settings = settings.into_iter().map(parse_setting).collect::<Result<_, _>>()?;
        Ok(Self { part, settings })
    }

    /// Changes the network of a scenario, and removes the story and the expectations.
    pub(crate) fn apply_to(&self, scenario: &mut Scenario) -> Result<(), CliError> {
        let bad = |error: serde_json::Error| CliError::bad_input(format!("--network: {error}"));
        scenario.remove_descriptions();
        if self.part.is_empty() {
            let mut network = serde_json::to_value(&scenario.network).map_err(bad)?;
            for (key, value) in &self.settings {
                network[key] = value.clone();
            }
            scenario.network = serde_json::from_value(network).map_err(bad)?;
            return Ok(());
        }
        let keys = self.part.iter().chain(&self.settings);
        let keys: Map<String, Value> =
            keys.map(|(key, value)| (key.clone(), value.clone())).collect();
        let part: ScopedNetwork = serde_json::from_value(Value::Object(keys)).map_err(bad)?;
        scenario.network.overrides.push(part);
        Ok(())
    }
}

/// Splits at the commas. A setting begins with its name, so a comma before a digit is in a number.
fn split_settings(text: &str) -> Vec<&str> {
    let is_in_number = |at: &usize| text[at + 1..].starts_with(|it: char| it.is_ascii_digit());
    let ends = text.match_indices(',').map(|(at, _)| at).filter(|at| !is_in_number(at));
    let mut start = 0;
    ends.chain([text.len()]).map(|end| &text[std::mem::replace(&mut start, end + 1)..end]).collect()
}

/// `n3`, `n1>n2`, or `n1+n2/n3+n4`.
fn parse_part(text: &str) -> Result<Map<String, Value>, String> {
    let part = if let Some((from, to)) = text.split_once('>') {
        json!({ "from": from.trim(), "to": to.trim() })
    } else if text.contains('/') {
        let group = |group: &str| -> Vec<String> {
            group.split('+').map(|node| node.trim().to_owned()).collect()
        };
        json!({ "groups": text.split('/').map(group).collect::<Vec<_>>() })
    } else {
        json!({ "node": text.trim() })
    };
    // Read once here, so that an unknown name is reported with the option that has it.
    let known: Result<ScopedNetwork, _> = serde_json::from_value(part.clone());
    match (known, part) {
        (Ok(_), Value::Object(keys)) => Ok(keys),
        _ => Err(format!("“{text}” names no part; {PART_HINT}")),
    }
}

/// `latency=80ms..90ms` becomes `latency_us = [80000, 90000]`.
fn parse_setting(text: &str) -> Result<(String, Value), String> {
    let bad = |what: &str| format!("“{text}” {what}");
    let (name, value) =
        text.split_once('=').ok_or_else(|| bad(&format!("is not a setting; {SETTING_HINT}")))?;
    if let Some(error) = amounts::ambiguity(value) {
        return Err(error);
    }
    let range = || {
        let range = amounts::spans(value).map(|[min, max]| json!([min.0, max.0]));
        range.ok_or_else(|| bad("needs a time, or two: 80ms or 80ms..90ms"))
    };
    let share = || {
        let ppm = amounts::share(value).filter(|ppm| *ppm <= 1_000_000);
        ppm.map(Value::from).ok_or_else(|| bad("needs a percentage such as 5% or 0.1%"))
    };
    let (key, value) = match name.trim() {
        "latency" => ("latency_us", range()?),
        "disk" => ("disk_us", range()?),
        "loss" => ("loss_ppm", share()?),
        "duplicates" => ("duplicate_ppm", share()?),
        _ => return Err(bad("is none of latency, loss, duplicates, disk")),
    };
    Ok((key.to_owned(), value))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn network_after(options: &[&str]) -> Value {
        let mut scenario = Scenario::plain("echo", 1).expect("there is echo");
        for text in options {
            let option = NetworkOption::parse(text).expect("it can be read");
            option.apply_to(&mut scenario).expect("it fits");
        }
        scenario.check().expect("it can be played");
        serde_json::to_value(&scenario.network).expect("a network is JSON")
    }

    #[test]
    fn settings_without_a_part_hold_for_the_whole_network() {
        let network = network_after(&["latency=80ms..90ms,loss=0.05%", "duplicates=1%,disk=2ms"]);
        assert_eq!(network["latency_us"], json!([80_000, 90_000]));
        assert_eq!(
            (&network["loss_ppm"], &network["duplicate_ppm"]),
            (&json!(500), &json!(10_000))
        );
        assert_eq!(network["disk_us"], json!([2_000, 2_000]));
    }

    #[test]
    fn a_comma_before_a_digit_is_a_decimal_comma() {
        let typed = network_after(&["latency=1,5–2,5 ms,loss=2,5%, disk=1-2ms"]);
        assert_eq!(typed, network_after(&["latency=1.5ms..2.5ms,loss=2.5%,disk=1ms..2ms"]));
    }

    #[test]
    fn a_part_is_a_node_a_link_or_groups() {
        let network = network_after(&["n2:disk=20ms", "n1>n2:loss=100%", "n1/n2:latency=1s"]);
        let expected = json!([
            { "node": "n2", "disk_us": [20_000, 20_000] },
            { "from": "n1", "to": "n2", "loss_ppm": 1_000_000 },
            { "groups": [["n1"], ["n2"]], "latency_us": [1_000_000, 1_000_000] },
        ]);
        assert_eq!(network["overrides"], expected);
    }

    #[test]
    fn what_is_wrong_is_named() {
        for (text, culprit) in [
            ("loss", "“loss” is not a setting"),
            ("loss=5", "“loss=5” needs a percentage"),
            ("loss=101%", "“loss=101%” needs a percentage"),
            ("latency=fast", "“latency=fast” needs a time"),
            ("latency=1,000ms", "write “1000ms” or “1ms”"),
            ("speed=5ms", "“speed=5ms” is none of"),
            ("server3:loss=5%", "“server3” names no part"),
            ("n1>:loss=5%", "“n1>” names no part"),
            (":loss=5%", "“:loss=5%” names no part before the colon"),
            ("n3:", "a setting is missing"),
            ("loss=5%,", "a setting is missing"),
            ("", "a setting is missing"),
        ] {
            let error = NetworkOption::parse(text).expect_err(text);
            assert!(error.contains(culprit), "{error}");
        }
    }
}
