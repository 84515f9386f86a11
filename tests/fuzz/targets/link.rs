//! A link as it arrives: a record or a name, with whatever mail has done to it.

#![no_main]

use faultline_scenario::link;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let _ = (link::is_in(text), faultline_scenario::missing_protocol(text));
    // A link brings the texts of a story, so any text may come to be read for its marks.
    assert!(faultline_scenario::markup::plain(text).len() <= text.len());
    faultline_fuzz::play(link::decode(text));
});
