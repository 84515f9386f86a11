//! The options with which `faultline grade` is a Gradescope autograder.

use crate::out::CliError;
use crate::scenario_source::{in_file, read};
use faultline_teaching::course::{Course, StudentId, gradescope_ids};

/// The metadata has the results of all earlier submissions, so it can be large.
const METADATA_BYTES_MAX: usize = 64 << 20;

#[derive(Default)]
pub(crate) struct Gradescope {
    pub(crate) is_wanted: bool,
    pub(crate) metadata: Option<String>,
    pub(crate) students: Vec<String>,
}

impl Gradescope {
    /// The submitter's ids; `None` without `--gradescope`. `has_others` says whether `--json` or
    /// `--roster` was given.
    pub(crate) fn ids(
        &self,
        course: &Course,
        has_others: bool,
    ) -> Result<Option<Vec<StudentId>>, CliError> {
        let has_source = self.metadata.is_some() || !self.students.is_empty();
        let mistake = match (self.is_wanted, has_source) {
            (false, false) => return Ok(None),
            (false, true) => "--metadata and --student work only with --gradescope",
            (true, _) if has_others => "--gradescope cannot be combined with --json or --roster",
            (true, false) if course.has_problems() => {
                "each student has different problems, so --gradescope needs --metadata or --student"
            }
            (true, _) => return self.read_ids().map(Some),
        };
        Err(CliError::bad_input(mistake))
    }

    fn read_ids(&self) -> Result<Vec<StudentId>, CliError> {
        let mut ids =
            self.students.iter().map(|id| StudentId::new(id)).collect::<Result<Vec<_>, _>>()?;
        if let Some(file) = &self.metadata {
            let found = gradescope_ids(read(file, METADATA_BYTES_MAX)?.as_bytes());
            ids.extend(found.map_err(|error| in_file(file, error.into()))?);
        }
        Ok(ids)
    }
}
