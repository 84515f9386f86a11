//! What the story wants of the lanes.

use super::clients;
use crate::picture::view_of_run::ViewOfRun;
use crate::scenario::story::pointer::Part;
use faultline_kernel::illustration::Lanes;
use faultline_kernel::{NodeId, Time};

/// Whether the step points at the messages on this way that have these words.
pub(super) fn points_at(run: &ViewOfRun<'_>, [from, to]: [NodeId; 2], words: &str) -> bool {
    let pointer = run.direction.and_then(|it| it.pointer);
    pointer.iter().flat_map(|it| it.targets()).any(|(part, text)| match part {
        Part::Way(ends) => {
            ends[0].is_none_or(|end| end == from)
                && ends[1].is_none_or(|end| end == to)
                && text.is_none_or(|text| words.contains(text))
        }
        Part::Figure(Some(node)) => node == from && text == Some(words),
        _ => false,
    })
}

/// Whether a step points at these words.
pub(super) fn names(run: &ViewOfRun<'_>, words: &str) -> bool {
    let pointer = run.direction.and_then(|it| it.pointer);
    pointer.iter().flat_map(|it| it.targets()).any(|it| it.1 == Some(words))
}

/// Whether an earlier step of the story has shown what happened at a time.
pub(super) fn was_shown(run: &ViewOfRun<'_>, time: Time) -> bool {
    let (story, since) = (run.direction.filter(|it| it.has_story()), time..run.scene.moment.time);
    story.is_some_and(|it| it.scenario.steps.iter().any(|step| since.contains(&step.at_us)))
}

/// Whether a violation or a client may have to stand right of the line "now".
pub(super) fn has_callouts(run: &ViewOfRun<'_>, lanes: &Lanes) -> bool {
    let story = run.direction.filter(|it| it.has_story()).map(|it| it.scenario);
    let Some(story) = story.filter(|_| run.violation.is_none() || run.has_banner()) else {
        return true;
    };
    let mut targets =
        (0..story.steps.len()).filter_map(|it| story.pointer(it)).flat_map(|it| it.targets());
    let has_no_lane = |part| match part {
        Part::Clients => clients::count(lanes) == 0,
        Part::Client(id) => id.index() >= clients::count(lanes),
        _ => false,
    };
    let are_asked = clients::count(lanes) == 0 && !run.illustration.has_quiet_clients;
    are_asked || targets.any(|it| has_no_lane(it.0))
}
