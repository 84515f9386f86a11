//! Reads the `set` lines about the disks, the network and the load. Without `from`, a script has
//! only the first.

use super::cast::Cast;
use super::direct::{read_latency, read_share};
use super::disks;
use super::words::{self, Words};
use serde_json::{Value, json};

/// Reads what follows `set`, and returns whether it is such a setting.
pub(super) fn read(cast: &mut Cast<'_>, words: Words<'_>) -> Result<bool, String> {
    let all = words::split(&words.written().replacen('=', " ", 1))?;
    let mut words = Words(&all);
    let is_disk = words.take("disk to|disks to|disk|disks|slow disk|slow disks");
    if is_disk {
        cast.disk = disks::read_time(cast, words)?;
    }
    let Some(origin) = &cast.origin else { return Ok(is_disk) };
    let mut scenario = origin.scenario.clone();
    if is_disk {
        scenario["network"]["disk_us"] = json!([cast.disk.min.0, cast.disk.max.0]);
    } else if words.take("loss to|loss") {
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
