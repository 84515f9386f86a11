//! A PO file, and the messages in it.

#![no_main]

use faultline_languages::{Pack, charset, compile, po};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    let Ok(file) = charset::read_po(bytes) else { return };
    assert!(po::read(&po::write("es", &file.entries)).is_ok());
    if let Ok(pack) = compile::pack("es", &file.entries, &[]) {
        assert!(Pack::read(&pack).is_some());
    }
});
