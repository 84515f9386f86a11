//! Reads the `set` lines about the network and the load, which only a script with `from` has.

use super::cast::Cast;
use super::direct::{read_latency, read_share};
use super::words::{self, Words};
use serde_json::{Value, json};

/// Reads what follows `set`, and returns whether it is such a setting.
pub(super) fn read(cast: &mut Cast<'_>, words: Words<'_>) -> Result<bool, String> {
    let Some(origin) = &cast.origin else { return Ok(false) };
    let all = words::split(&words.text().replacen('=', " ", 1))?;
    let (mut words, mut scenario) = (Words(&all), origin.scenario.clone());
    if words.take("loss to|loss") {
        scenario["network"]["loss_ppm"] = read_share(words)?.into();
    } else if words.take("duplicates to|duplicates") {
        scenario["network"]["duplicate_ppm"] = read_share(words)?.into();
    } else if words.take("latency to|latency") {
        scenario["network"]["latency_us"] = json!(read_latency(cast, words)?);
    } else if words.are("load off") {
        scenario["load"] = Value::Null;
    } else if words.take("load to|load") {
        words.take("every");
        scenario["load"]["every_us"] = cast.span(words)?.0.into();
    } else {
        return Ok(false);
    }
    // Otherwise the first line would be blamed for a value that is out of range.
    cast.lab.start(&scenario)?;
    if let Some(origin) = &mut cast.origin {
        origin.scenario = scenario;
    }
    Ok(true)
}
