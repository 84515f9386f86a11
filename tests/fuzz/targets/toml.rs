//! The bytes of a scenario file: TOML, JSON or a link, in any encoding.

#![no_main]

use faultline_scenario::ScenarioFile;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    faultline_fuzz::play(ScenarioFile::from_bytes(bytes).and_then(|file| file.scenario()));
});
