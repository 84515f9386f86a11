//! Reads the values of flags. An error says what is allowed.

use super::{CLIENTS_MAX, Distribution, SECONDS_MAX};
use crate::nemesis::FaultKind;
use faultline_foreign::ConsistencyModel;
use std::ops::RangeInclusive;

pub(super) fn number(text: &str, range: RangeInclusive<f64>) -> Result<f64, String> {
    // A decimal comma is read, unless it could also separate thousands.
    let is_ambiguous = text.split_once(',').is_some_and(|it| it.0 != "0" && it.1.len() == 3);
    if is_ambiguous {
        return Err(format!(
            "the comma in “{text}” has two meanings; leave it out, or use a point"
        ));
    }
    let number = text.replacen(',', ".", 1).parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| {
        format!("“{text}” is not a number from {} to {}", range.start(), range.end())
    })
}

pub(super) fn whole(text: &str, range: RangeInclusive<u64>) -> Result<u64, String> {
    let (low, high) = (range.start(), range.end());
    let number = text.parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| format!("“{text}” is not a whole number from {low} to {high}"))
}

pub(super) fn seconds(text: &str, least: f64) -> Result<u64, String> {
    let seconds = number(text, least..=SECONDS_MAX as f64).map_err(|it| it + ", in seconds")?;
    Ok((seconds * 1e6).round() as u64)
}

pub(super) fn concurrency(text: &str) -> Result<(u64, bool), String> {
    let count = whole(text.strip_suffix('n').unwrap_or(text), 1..=CLIENTS_MAX);
    let wrong = |_| format!("“{text}” is neither a number from 1 to {CLIENTS_MAX} nor like 2n");
    Ok((count.map_err(wrong)?, text.ends_with('n')))
}

pub(super) fn availability(text: &str) -> Result<u32, String> {
    let fraction = if text == "total" { Ok(1.0) } else { number(text, 0.0..=1.0) };
    Ok((fraction.map_err(|error| error + ", nor total")? * 1e6).round() as u32)
}

pub(super) fn distribution(text: &str) -> Result<Distribution, String> {
    match text {
        "constant" => Ok(Distribution::Constant),
        "uniform" => Ok(Distribution::Uniform),
        "exponential" => Ok(Distribution::Exponential),
        _ => Err(none_of(text, &["constant", "uniform", "exponential"])),
    }
}

pub(super) fn faults(text: &str) -> Result<Vec<FaultKind>, String> {
    let mut faults = Vec::new();
    for name in text.split(',').map(str::trim) {
        let fault = match name {
            "partition" => FaultKind::Partition,
            "kill" => FaultKind::Kill,
            "pause" if cfg!(unix) => FaultKind::Pause,
            "pause" => return Err("pause is not supported on this system".to_owned()),
            _ => return Err(none_of(name, &["partition", "kill", "pause"])),
        };
        if !faults.contains(&fault) {
            faults.push(fault);
        }
    }
    Ok(faults)
}

pub(super) fn models(text: &str) -> Result<Vec<ConsistencyModel>, String> {
    text.split(',').map(ConsistencyModel::named).collect()
}

pub(super) fn none_of(text: &str, known: &[&str]) -> String {
    format!("“{text}” is not supported; there are {}", known.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decimal_comma_is_read_unless_it_has_two_meanings() {
        assert_eq!([seconds("1,5", 0.0), seconds("0,125", 0.0)], [Ok(1_500_000), Ok(125_000)]);
        assert!(seconds("1,500", 0.0).is_err_and(|error| error.contains("two meanings")));
    }
}
