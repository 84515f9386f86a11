//! The identity of a measured run.

use crate::Scenario;
use faultline_kernel::{Digest, Time};

/// The name of a row of a sweep: a hash of all that determines its numbers.
#[must_use]
pub fn run_key(scenario: &Scenario, until: Time, wanted: &[String]) -> String {
    let mut digest = Digest::default();
    // The last release that measured a run differently: sweeps of later ones can be resumed.
    digest.bytes(b"0.1.0");
    scenario.runs_by().into_iter().for_each(|version| digest.word(version.into()));
    digest.bytes(scenario.to_json().as_bytes());
    digest.word(until.0);
    wanted.iter().for_each(|id| digest.bytes(id.as_bytes()));
    format!("{:016x}", digest.value())
}
