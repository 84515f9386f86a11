//! Which program goes with which workload.

use crate::base::lab::{Scenario, Session};
use faultline_lab::code::{self, Exercise, Workload};
use faultline_lab::{Error, library_scenario};

/// The knob that says which faults the search tries.
const FAULTS: &str = "faults";

/// The starting code of a workload.
pub(super) fn starter(workload: Workload) -> String {
    code::starter(workload).map(|scenario| scenario.program).unwrap_or_default()
}

/// The starting code of an exercise, or else of a workload.
pub(super) fn start_of(exercise: Option<Exercise>, workload: Workload) -> String {
    exercise.and_then(|it| it.scenario().ok()).map_or_else(|| starter(workload), |it| it.program)
}

/// The workload and the exercise of a program that is kept under this subject.
pub(super) fn of_subject(subject: &str) -> (Option<Workload>, Option<Exercise>) {
    let exercise = Exercise::all().find(|it| it.scene() == subject);
    (exercise.map(Exercise::workload).or_else(|| Workload::named(subject).ok()), exercise)
}

/// The run with another workload, and with the kinds of faults that are worth trying for it.
pub(super) fn with_workload(session: &Session, workload: Workload) -> Result<Scenario, Error> {
    let mut scenario = code::with_workload(session, workload)?;
    scenario.config.remove(FAULTS);
    scenario.config.extend(code::starter(workload)?.config.remove_entry(FAULTS));
    Ok(scenario)
}

/// Whether the run is one of the library, with its program and without further faults.
pub(super) fn is_of_library(session: &Session) -> bool {
    let run = session.scenario();
    let is_same = |it: Scenario| it.program == run.program && it.inputs.len() == run.inputs.len();
    library_scenario(&run.protocol, &run.library_id).is_ok_and(is_same)
}

/// Whether a program names, in quotes, the request that only this workload has.
pub(super) fn is_written_for(program: &str, workload: Workload) -> bool {
    let request = match workload {
        Workload::Echo => "echo",
        Workload::UniqueIds => "generate",
        Workload::Broadcast => "broadcast",
        Workload::GCounter => "add",
        Workload::LinKv => "cas",
    };
    program.split(['\'', '"', '`']).any(|part| part == request)
}
