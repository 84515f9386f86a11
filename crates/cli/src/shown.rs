//! Finds what a command is given that shows recordings as well as scenarios.

use crate::course::{CourseOrScenario, course_or_scenario_in, find_course_or_scenario};
use crate::file_kind::{self, Kind};
use crate::out::CliError;
use crate::{import, scenario_source};
use faultline_foreign::recording::{BYTES_MAX, Recording};

/// What `open` and `draw` show.
pub(crate) enum Shown {
    /// Also that of a trace, or of the folder of a test.
    Recording(Recording),
    Other(CourseOrScenario),
}

impl Shown {
    /// A pipe is read only once.
    pub(crate) fn find(name: &str) -> Result<Self, CliError> {
        match file_kind::run_in_folder(name) {
            Some(file) => Self::in_file(&file),
            None if scenario_source::is_file(name) => Self::in_file(name),
            None => find_course_or_scenario(name).map(Self::Other),
        }
    }

    fn in_file(name: &str) -> Result<Self, CliError> {
        let read = |bytes: &[u8]| {
            if !Kind::of(bytes).is_some_and(Kind::is_trace) {
                return course_or_scenario_in(bytes).map(Self::Other);
            }
            let imported = import::import(name, bytes, &Default::default())?;
            Ok(Self::Recording(imported.recording))
        };
        let is_wanted =
            |kind: Kind| kind.is_trace() || matches!(kind, Kind::Scenario | Kind::Course);
        file_kind::read(name, BYTES_MAX, is_wanted, read)
    }
}
