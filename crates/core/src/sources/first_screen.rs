//! The run on the first screen of the page.

use super::library;
use crate::{Error, Scenario, Staging};
use faultline_kernel::Time;

/// When the run opens: the first leader has been elected, and its heartbeats are on their way.
const OPENS_AT: Time = Time(283_000);

/// The cluster of the first story, left to itself and drawn with few labels.
///
/// # Errors
/// If the library has no first scenario.
pub fn scenario() -> Result<Scenario, Error> {
    let mut scenario = library::first()?;
    scenario.library_id.clear();
    scenario.inputs.clear();
    scenario.steps.clear();
    scenario.expect.clear();
    scenario.open_us = Some(OPENS_AT);
    scenario.staging = Staging::default();
    scenario.staging.hide = Vec::from(["terms", "timers", "logs", "key"].map(str::to_owned));
    Ok(scenario)
}
