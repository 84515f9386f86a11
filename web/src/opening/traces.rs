//! Reads traces and recordings. A chunk of the program, which the reader of files loads when it
//! meets one. Nothing of them is sent anywhere, or stored.

use crate::actions::scenario_request::Source;
use crate::browser::chunk::chunk;
use crate::browser::loader;
use crate::browser::run_chunks::load_protocol;
use crate::opening::scenario_loading::{LoadOutcome, Loading};
use faultline_guests::recording;
use faultline_scenario::{Scenario, decode_text};
use faultline_teaching::course::FileKind;
use faultline_traces::Options;

/// Makes the scenario of a text with a title.
pub(crate) struct TracesChunk {
    scenario: fn(&str, &str) -> Result<Scenario, String>,
}

static TRACES: TracesChunk = TracesChunk {
    scenario: |text, title| {
        let imported = faultline_traces::import(text, title, &Options::default())?;
        recording::scenario(imported.recording).map_err(|error| error.to_string())
    },
};

chunk!(traces, crate::opening::traces::TRACES, crate::opening::traces::TracesChunk);

/// Loads the trace or the recording in a file; for a link, the one that a single file carries.
/// `None` if there is none.
pub(super) fn load(source: &Source) -> Option<Loading<'static>> {
    let (text, title) = match source {
        Source::File { bytes, name } => {
            let text = decode_text(faultline_traces::without_cut_letter(bytes))
                .ok()
                .filter(|it| faultline_traces::recognise(it) && !FileKind::is_own(bytes))?;
            (text, name.as_deref().unwrap_or_default().to_owned())
        }
        _ => (loader::recording()?, String::new()),
    };
    Some(Box::pin(async move {
        let is_loaded = traces::load().await && load_protocol(recording::PROTOCOL).await;
        match traces::loaded().filter(|_| is_loaded) {
            Some(chunk) => LoadOutcome::Scenario(Box::new((chunk.scenario)(&text, &title))),
            None => LoadOutcome::Unavailable,
        }
    }))
}
