//! The text of a script.

#![no_main]

use faultline_scenario::script;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let _ = script::is_script(text);
    let _ = script::is_diagram(text);
    drop(script::view_line(text, text.lines().count() / 2, "sequence"));
    let _ = script::missing_protocol(text);
    drop(script::outline(text));
    let played = script::play(text);
    assert!(played.scenario.is_some() || played.error().is_some());
    assert!(played.remarks.iter().all(|remark| (1..=text.len() + 1).contains(&remark.line)));
    drop(script::suggestions(text, text.lines().last().unwrap_or_default()));
});
