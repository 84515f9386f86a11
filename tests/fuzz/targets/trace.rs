//! A trace of another tool, or a recording.

#![no_main]

use faultline_traces::{Options, describe, describe_output, import, recognise};

libfuzzer_sys::fuzz_target!(|text: &str| {
    assert_eq!(describe(text).is_some(), recognise(text));
    assert!(describe_output(text).is_none() || !recognise(text));
    match import(text, "fuzz", &Options::default()) {
        Ok(imported) => {
            let again = import(&imported.recording.to_json(), "fuzz", &Options::default());
            let again = again.expect("a recording that was written can be read");
            assert_eq!(again.recording.events.len(), imported.recording.events.len());
        }
        Err(error) => assert!(error.len() < 20_000 + 16 * text.len()),
    }
});
