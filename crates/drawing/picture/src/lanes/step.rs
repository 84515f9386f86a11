//! What the story wants of the lanes.

use super::clients;
use crate::input::shown_run::ShownRun;
use crate::input::target::Part;
use faultline_kernel::illustration::Lanes;

/// Whether a step points at these words.
pub(super) fn names(run: &ShownRun<'_>, words: &str) -> bool {
    run.names_anywhere(words)
}

/// Whether a violation or a client may have to stand right of the line "now".
pub(super) fn has_callouts(run: &ShownRun<'_>, lanes: &Lanes) -> bool {
    let has_box = run.marked_violation().is_some();
    if has_box || run.direction.steps.is_empty() {
        return true;
    }
    let mut targets = run.direction.steps.iter().flat_map(|step| &step.targets);
    let has_no_lane = |part| match part {
        Part::Clients => clients::count(lanes) == 0,
        Part::Client(id) => id.index() >= clients::count(lanes),
        _ => false,
    };
    let are_asked = clients::count(lanes) == 0 && !run.illustration.has_quiet_clients;
    are_asked || targets.any(|it| has_no_lane(it.part))
}
