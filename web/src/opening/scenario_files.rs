//! The reader of scenario files, with TOML and the encodings. A chunk of the program: most readers
//! open no file.

use crate::actions::scenario_request::Source;
use crate::browser::chunk::chunk;
use crate::opening::scenario_loading::Loading;
use crate::opening::{local_files, traces};
use faultline_scenario::{Scenario, ScenarioFile, decode_text};
use faultline_teaching::course::FileKind;

/// What the page wants to know about the bytes of a file.
pub(crate) struct ScenarioFilesChunk {
    pub(crate) scenario: ReadScenario,
    pub(crate) missing_protocol: fn(&[u8]) -> Option<&'static str>,
    /// Its text, if that has a link.
    pub(crate) link: fn(&[u8]) -> Option<String>,
    /// Whether it is a course, a receipt or a reader's progress.
    pub(crate) is_about_courses: fn(&[u8]) -> bool,
    /// The loading of its trace or recording, if it is one.
    pub(crate) trace: fn(&Source) -> Option<Loading<'static>>,
}

/// Reads the bytes of a file. Its name only helps to explain an error.
type ReadScenario = fn(&[u8], Option<&str>) -> Result<Scenario, String>;

static SCENARIO_FILES: ScenarioFilesChunk = ScenarioFilesChunk {
    scenario,
    missing_protocol: |bytes| ScenarioFile::from_bytes(bytes).ok()?.missing_protocol(),
    link: |bytes| ScenarioFile::from_bytes(bytes).ok()?.link().map(str::to_owned),
    is_about_courses: |bytes| !matches!(FileKind::of(bytes), FileKind::Other),
    trace: traces::load,
};

fn scenario(bytes: &[u8], name: Option<&str>) -> Result<Scenario, String> {
    // The file may have a link to a script.
    faultline_scenario::script::enable_player();
    ScenarioFile::from_bytes(bytes).and_then(|file| file.scenario()).map_err(|error| {
        match name.is_some_and(local_files::is_program) {
            true => "it is a program: open “Your own code”, and drop it there".to_owned(),
            false => output_in(bytes).map_or_else(|| error.to_string(), str::to_owned),
        }
    })
}

/// What to do instead, if the file has results or another output that nothing reads again.
fn output_in(bytes: &[u8]) -> Option<&'static str> {
    faultline_traces::describe_binary(bytes)
        .or_else(|| faultline_traces::describe_output(&decode_text(bytes).ok()?))
}

chunk!(
    scenario_files,
    crate::opening::scenario_files::SCENARIO_FILES,
    crate::opening::scenario_files::ScenarioFilesChunk
);
