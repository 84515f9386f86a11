//! A history of what clients saw: JSON, EDN or a log of Jepsen.

#![no_main]

use faultline_cli::history_file::{HistoryFile, Interpretation};
use faultline_check::{History, HistoryError, Model, check};

/// How many steps the check of one history may take.
const STEPS: u64 = 5_000;

libfuzzer_sys::fuzz_target!(|text: &str| {
    let check_or_refuse = |read: Result<History, HistoryError>| match read {
        Ok(history) => drop(check(&history, STEPS)),
        Err(bad) => assert!(bad.to_string().len() < 20_000 + 16 * text.len()),
    };
    let models = [Model::Register, Model::KeyValue];
    models.into_iter().for_each(|model| check_or_refuse(History::read(model, text)));
    let file = match HistoryFile::read(text) {
        Ok(file) => file,
        Err(bad) => return check_or_refuse(Err(bad)),
    };
    for model in models {
        for pairs_have_keys in [false, true] {
            let meaning = Interpretation { pairs_have_keys, ..file.interpretation(model) };
            check_or_refuse(file.history(&meaning));
        }
    }
});
