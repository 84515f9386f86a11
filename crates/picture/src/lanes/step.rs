//! What the story wants of the lanes.

use super::clients;
use crate::input::shown_run::ShownRun;
use crate::input::target::{Part, Target};
use faultline_kernel::NodeId;
use faultline_kernel::illustration::Lanes;

/// Whether the step points at the messages on this way that have these words.
pub(super) fn points_at(run: &ShownRun<'_>, [from, to]: [NodeId; 2], words: &str) -> bool {
    run.direction.targets().iter().any(|&Target { part, text }| match part {
        Part::Way(_) => part.has_way((from, to)) && text.is_none_or(|text| words.contains(text)),
        Part::Figure(Some(node)) => node == from && text == Some(words),
        _ => false,
    })
}

/// Whether a step points at these words.
pub(super) fn names(run: &ShownRun<'_>, words: &str) -> bool {
    run.direction.targets().iter().any(|it| it.text == Some(words))
}

/// Whether a violation or a client may have to stand right of the line "now".
pub(super) fn has_callouts(run: &ShownRun<'_>, lanes: &Lanes) -> bool {
    let has_box = run.violation.is_some() && !run.direction.is_followed;
    if has_box || !run.direction.has_story() {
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
