//! The query of the page's address.

#![no_main]


use faultline_wasm::view_options::ViewOptions;

libfuzzer_sys::fuzz_target!(|query: &str| {
    let options = ViewOptions::parse(query, query.len().is_multiple_of(2));
    assert!(options.class().len() < 500);
    assert!(options.invalid_options.iter().all(|param| param.value.len() < 500));
});
