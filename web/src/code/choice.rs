//! Which program goes with which workload.

use super::open_exercise::OpenExercise;
use faultline_foreign::Workload;
use faultline_guests::code::{self, Exercise};
use faultline_scenario::{Error, Scenario, library_scenario};
use faultline_session::{Session, saved};

/// The knobs that go with a workload: which faults the search tries, and how many keys are in use.
const KNOBS_OF_WORKLOAD: [&str; 2] = ["faults", "key_count"];

/// The starting code of a workload.
pub(super) fn starter(workload: Workload) -> String {
    code::starter(workload).map(|scenario| scenario.program).unwrap_or_default()
}

/// The starting code of an exercise, or else of a workload.
pub(super) fn start_of(exercise: Option<&OpenExercise>, workload: Workload) -> String {
    exercise.and_then(OpenExercise::starting_code).unwrap_or_else(|| starter(workload))
}

/// The workload of a program that is kept under this subject, if the subject tells.
pub(super) fn of_subject(subject: &str) -> Option<Workload> {
    let exercise = Exercise::all().find(|it| it.scene() == subject);
    exercise.map(|it| it.workload()).or_else(|| Workload::named(subject).ok())
}

/// The run with another workload, and with the kinds of faults that are worth trying for it.
pub(super) fn with_workload(session: &Session, workload: Workload) -> Result<Scenario, Error> {
    let mut scenario = code::with_workload(session, workload)?;
    let mut usual = code::starter(workload)?.config;
    for knob in KNOBS_OF_WORKLOAD {
        scenario.config.remove(knob);
        scenario.config.extend(usual.remove_entry(knob));
    }
    Ok(scenario)
}

/// Whether the run is one of the library, with its program and without further faults.
pub(super) fn is_of_library(session: &Session) -> bool {
    let run = saved::scenario(session.timeline());
    let is_same = |it: Scenario| it.program == run.program && it.inputs.len() == run.inputs.len();
    library_scenario(&run.protocol, &run.library_id).is_ok_and(is_same)
}

/// Whether a program names what only this workload has: a request in quotes, and for workloads that
/// share their requests a field or a step. The two counters cannot be told apart.
pub(super) fn is_written_for(program: &str, workload: Workload) -> bool {
    let quotes = |word: &str| program.split(['\'', '"', '`']).any(|part| part == word);
    let has_sets = program.contains("element") && !program.contains("delta");
    match workload {
        Workload::Echo => quotes("echo"),
        Workload::UniqueIds => quotes("generate"),
        Workload::Broadcast => quotes("broadcast"),
        Workload::GCounter | Workload::PnCounter => quotes("add") && !has_sets,
        Workload::GSet => quotes("add") && has_sets,
        // Programs for logs and transactions send it to the service of that name.
        Workload::LinKv => quotes("cas") && !quotes("txn") && !program.contains("commit_offsets"),
        Workload::Kafka => program.contains("commit_offsets"),
        Workload::TxnRwRegister => quotes("txn") && quotes("w"),
        Workload::TxnListAppend => quotes("txn") && !quotes("w"),
    }
}
