//! The run that the page shows, for the chunks that ask about it from outside the page's own parts.

use crate::actions::course_place;
use crate::actions::tour_place::TourPlace;
use crate::state::lab_handle::LabHandle;
use faultline_analysis::swarm::SwarmSession;
use faultline_scenario::Scenario;
use faultline_session::results::story_result;
use faultline_session::saved;
use faultline_teaching::course::{Item, StoryResult};
use std::cell::{Cell, RefCell};

thread_local! {
    static RUN: RefCell<Option<LabHandle>> = const { RefCell::new(None) };
    /// The place in a tour at which the run was opened.
    pub(crate) static TOUR: Cell<Option<TourPlace>> = const { Cell::new(None) };
    /// The page of a swarm lends its session to no one, so these are copies.
    static SWARM: RefCell<Option<(Scenario, Option<StoryResult>)>> = const { RefCell::new(None) };
}

/// The page of a run shows this run, or none.
pub(crate) fn set(lab: Option<LabHandle>) {
    RUN.set(lab);
}

/// The page of a swarm shows this swarm, or is gone.
pub(crate) fn set_swarm(swarm: Option<&SwarmSession>) {
    if swarm.is_some() {
        RUN.set(None);
        TOUR.set(None);
    }
    SWARM.set(swarm.map(|swarm| (swarm.scenario().clone(), swarm.story_result())));
}

/// The run, unless it is a swarm.
pub(crate) fn lab() -> Option<LabHandle> {
    RUN.with_borrow(Clone::clone)
}

/// What the reader has done in its story. In a course it has the key of the item.
pub(crate) fn result() -> Option<StoryResult> {
    let result = match lab() {
        Some(lab) => lab.read(story_result::of_session),
        None => SWARM.with_borrow(|swarm| swarm.as_ref()?.1.clone()),
    }?;
    let place = course_place::open();
    Some(match place.as_ref().and_then(|place| place.item.downcast_ref::<Item>()) {
        Some(item) => result.in_item(item),
        None => result,
    })
}

/// Its scenario, unless it is a recording.
pub(crate) fn scenario() -> Option<Scenario> {
    match lab() {
        Some(lab) => lab.read(|session| {
            (!session.timeline().is_recording()).then(|| saved::scenario(session.timeline()))
        }),
        None => SWARM.with_borrow(|swarm| Some(swarm.as_ref()?.0.clone())),
    }
}
