//! Reads the values of options.

use crate::out::{CliError, print_to_stderr};
use faultline_kernel::Time;
use faultline_scenario::scenario::TIME_MAX;
use faultline_scenario::{Error, Scenario, read_knob};
use faultline_script::amounts;
use lexopt::{Parser, ValueExt};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// How many seeds one call may ask for.
const SEEDS_MAX: u64 = 100_000_000;

/// The value of an option, as text.
///
/// # Errors
/// What is wrong with it.
pub fn text(parser: &mut Parser) -> Result<String, CliError> {
    Ok(parser.value()?.string()?)
}

/// The value of an option, as a number.
///
/// # Errors
/// What is wrong with it.
pub fn number(parser: &mut Parser, option: &str) -> Result<u64, CliError> {
    let text = text(parser)?;
    whole(&text)
        .ok_or_else(|| CliError::bad_input(format!("{option}: “{text}” is not a number from 0 up")))
}

/// A whole number, which may have a plus sign or groups of digits.
pub(crate) fn whole(text: &str) -> Option<u64> {
    amounts::whole(text.strip_prefix('+').unwrap_or(text))
}

/// The value of `--threads`: more than the machine has cores would gain nothing.
pub(crate) fn threads(parser: &mut Parser) -> Result<usize, CliError> {
    match number(parser, "--threads")? {
        0 => Err(CliError::bad_input("--threads: at least 1 is needed")),
        count => Ok(cores().min(usize::try_from(count).unwrap_or(usize::MAX))),
    }
}

/// How many cores this process may use.
pub(crate) fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// The value of an option, as a time such as `10s`.
///
/// # Errors
/// What is wrong with it.
pub fn time(parser: &mut Parser, option: &str) -> Result<Time, CliError> {
    let text = text(parser)?;
    let time = duration(&text).ok_or_else(|| {
        let no_time = || format!("“{text}” is not a time; write 10s, 1.5s, 250ms or 300us");
        let why = amounts::ambiguity(&text).unwrap_or_else(no_time);
        CliError::bad_input(format!("{option}: {why}"))
    })?;
    if time > TIME_MAX {
        return Err(CliError::bad_input(format!("{option}: {text} is more than a virtual day")));
    }
    Ok(time)
}

/// A time such as `10s`, `1.5s`, `250ms` or `300us`.
pub(crate) fn duration(text: &str) -> Option<Time> {
    faultline_scenario::read_span(text).map(|span| Time(span.0))
}

/// The value of an option, as a range of seeds that includes both ends, or as a single seed.
///
/// # Errors
/// What is wrong with it.
pub fn seeds(parser: &mut Parser) -> Result<RangeInclusive<u64>, CliError> {
    let text = text(parser)?;
    let bad = |what: &str| CliError::bad_input(format!("--seeds: “{text}” {what}"));
    let [first, last] = amounts::ends(&text).unwrap_or([text.clone(), text.clone()]);
    let (Some(first), Some(last)) = (whole(&first), whole(&last)) else {
        return Err(bad("is not a range of seeds; write 1..1000 or 7"));
    };
    if last < first {
        return Err(bad("begins with the larger one"));
    }
    if last - first >= SEEDS_MAX {
        return Err(CliError::bad_input(format!(
            "--seeds: “{text}” has more than {SEEDS_MAX} seeds"
        )));
    }
    Ok(first..=last)
}

/// Sets a knob from `knob=value`, and removes the story and the expectations.
///
/// # Errors
/// What is wrong with it.
pub fn set(scenario: &mut Scenario, written: &str) -> Result<(), CliError> {
    let bad = |what: &str| CliError::bad_input(format!("--set: “{written}” {what}"));
    let (knob, value) = written.split_once('=').ok_or_else(|| bad("is not knob=value"))?;
    let (knob, value) = setting(&scenario.protocol, knob, value)
        .map_err(|error| bad(&format!("is not knob=value: {error}")))?;
    scenario.config.insert(knob, value);
    scenario.remove_descriptions();
    Ok(())
}

/// The id of a knob and its value. Here `on` and `off` are 1 and 0 for any knob.
fn setting(protocol: &str, knob: &str, text: &str) -> Result<(String, u64), Error> {
    let number = value(text).map(|number| number.to_string());
    read_knob(protocol, knob, number.as_deref().unwrap_or(text))
}

/// The value of a knob: a number, `on` or `off`.
#[must_use]
pub fn value(text: &str) -> Option<u64> {
    match text {
        "on" => Some(1),
        "off" => Some(0),
        _ => text.parse().ok(),
    }
}

/// The ids of metrics, from `a,b,c`.
///
/// # Errors
/// What is wrong with it.
pub fn metrics(text: &str) -> Result<Vec<String>, CliError> {
    let metrics: Vec<String> = text.split(',').map(|id| id.trim().to_owned()).collect();
    match metrics.iter().any(String::is_empty) {
        true => Err(CliError::bad_input(format!("--metrics: “{text}” is not a,b,c"))),
        false => Ok(metrics),
    }
}

/// A knob and its values, from `knob=1,2,3`.
///
/// # Errors
/// What is wrong with it.
pub fn values(written: &str) -> Result<(String, Vec<u64>), CliError> {
    read_values(written, |knob, text| {
        Ok((knob.to_owned(), value(text).ok_or("each value must be a number, on or off")?))
    })
}

/// The same for a protocol's knob, whose values may also be times or the names of choices.
pub(crate) fn values_of(protocol: &str, written: &str) -> Result<(String, Vec<u64>), CliError> {
    read_values(written, |knob, text| setting(protocol, knob, text).map_err(|it| it.to_string()))
}

fn read_values(
    written: &str,
    read: impl Fn(&str, &str) -> Result<(String, u64), String>,
) -> Result<(String, Vec<u64>), CliError> {
    let bad = |what: &str| CliError::bad_input(format!("--set: “{written}” {what}"));
    let (name, texts) = written.split_once('=').ok_or_else(|| bad("is not knob=1,2,3"))?;
    let (mut knob, mut values) = (String::new(), Vec::new());
    if let Some(doubt) = doubtful_comma(texts) {
        print_to_stderr(&format!("warning: --set: {doubt}"));
    }
    for text in texts.split(',') {
        let read = read(name, text).map_err(|why| bad(&format!("is not knob=1,2,3: {why}")))?;
        knob = read.0;
        values.push(read.1);
    }
    let mut known = BTreeSet::new();
    match values.iter().all(|value| known.insert(value)) {
        true => Ok((knob, values)),
        false => Err(bad("has the same value twice")),
    }
}

/// The warning for a list with `1,5s` or `1,000` in it, which look like one value.
fn doubtful_comma(list: &str) -> Option<String> {
    let items = Vec::from_iter(list.split(','));
    let is_doubtful = |pair: &&[&str]| {
        let is_group = pair[1].len() > 1 && pair[1].starts_with('0');
        pair[0].parse::<u64>().is_ok() && (is_group || duration(pair[1]).is_some())
    };
    let pair = items.windows(2).find(is_doubtful)?.join(",");
    Some(format!(
        "“{pair}” is read as two values, because commas separate them; write one value like 1.5s \
         or 1000"
    ))
}

/// The number of a shard and how many there are, from `2/8`.
///
/// # Errors
/// What is wrong with it.
pub fn shard(text: &str) -> Result<(usize, usize), CliError> {
    let numbers = text.split_once('/').map(|(i, n)| (i.parse(), n.parse()));
    match numbers {
        Some((Ok(i), Ok(n))) if (1..=n).contains(&i) => Ok((i, n)),
        _ => Err(CliError::bad_input(format!(
            "--shard: “{text}” is not i/n with i from 1 to n, as in 2/8"
        ))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_to_the_microsecond() {
        let read = |text| duration(text).map(|time| time.0);
        assert_eq!(read("10s"), Some(10_000_000));
        assert_eq!(read("1.5s"), Some(1_500_000));
        assert_eq!(read("0.000001s"), Some(1));
        assert_eq!(read("2.25ms"), Some(2_250));
        assert_eq!(read("7us"), Some(7));
        assert_eq!([read("1,5s"), read(".5s")], [Some(1_500_000), Some(500_000)]);
        for bad in ["", "s", "10", "1e3s", "-1s", "0.5us", "99999999999999999999s", "1,500s"] {
            assert_eq!(read(bad), None, "{bad}");
        }
    }

    #[test]
    fn seeds_are_a_range_in_any_usual_form() {
        for text in ["1..1000", "1..=1000", "1-1000", "1–1,000", "1 to 1 000"] {
            assert_eq!(seeds(&mut Parser::from_args([text])).ok(), Some(1..=1_000), "{text}");
        }
        assert!(seeds(&mut Parser::from_args(["1,5"])).is_err());
    }

    #[test]
    fn a_comma_in_a_list_that_may_belong_to_a_number_is_reported() {
        for list in ["1,5s", "10,0,5s", "500,1,000"] {
            assert!(doubtful_comma(list).is_some(), "{list}");
        }
        for list in ["0,1,2", "1,0", "100,200", "1s,5s", "on,off"] {
            assert_eq!(doubtful_comma(list), None, "{list}");
        }
    }
}
