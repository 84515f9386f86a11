//! A scenario as JSON: what is in a link.

#![no_main]

use faultline_scenario::Scenario;

libfuzzer_sys::fuzz_target!(|json: &str| faultline_fuzz::play(Scenario::from_json(json)));
