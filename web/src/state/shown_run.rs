//! The run that the page shows, for the chunks that ask about it from outside the page's own parts.

use crate::actions::course_place;
use crate::actions::tour_place::TourPlace;
use crate::state::lab_handle::LabHandle;
use faultline_analysis::swarm::SwarmSession;
use faultline_scenario::Scenario;
use faultline_session::results::story_result;
use faultline_session::{Bookmark, Session, saved};
use faultline_teaching::course::{Item, StoryResult};
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    static SHOWN: RefCell<Shown> = const { RefCell::new(Shown::Events(None, None)) };
}

#[derive(Clone)]
enum Shown {
    /// The run unless it is hidden, and the place in a tour at which it was opened.
    Events(Option<LabHandle>, Option<TourPlace>),
    /// A swarm lends its session to no one, so these are copies.
    Swarm(Rc<(Scenario, Option<StoryResult>, Option<Bookmark>)>),
}

fn shown() -> Shown {
    SHOWN.with_borrow(Clone::clone)
}

/// The page shows this run, or none.
pub(crate) fn set(lab: Option<LabHandle>, tour: Option<TourPlace>) {
    SHOWN.set(Shown::Events(lab, tour));
}

/// The page shows this swarm.
pub(crate) fn set_swarm(swarm: &SwarmSession) {
    SHOWN.set(Shown::Swarm(Rc::new((swarm.scenario(), swarm.story_result(), swarm.bookmark()))));
}

/// The run, unless it is a swarm.
pub(crate) fn lab() -> Option<LabHandle> {
    if let Shown::Events(lab, _) = shown() { lab } else { None }
}

/// The place in a tour at which the run was opened.
pub(crate) fn tour() -> Option<TourPlace> {
    if let Shown::Events(_, tour) = shown() { tour } else { None }
}

/// What the reader has done in its story. In a course it has the key of the item.
pub(crate) fn result() -> Option<StoryResult> {
    let result = match shown() {
        Shown::Events(lab, _) => lab?.read(story_result::of_session),
        Shown::Swarm(copies) => copies.1.clone(),
    }?;
    let place = course_place::open();
    Some(match place.as_ref().and_then(|place| place.item.downcast_ref::<Item>()) {
        Some(item) => result.in_item(item),
        None => result,
    })
}

/// Where its reader is, with their answers.
pub(crate) fn bookmark() -> Option<Bookmark> {
    match shown() {
        Shown::Events(lab, _) => lab?.read(Session::bookmark),
        Shown::Swarm(copies) => copies.2.clone(),
    }
}

/// Its scenario, unless it is a recording.
pub(crate) fn scenario() -> Option<Scenario> {
    match shown() {
        Shown::Events(lab, _) => lab?.read(|session| {
            (!session.timeline().is_recording()).then(|| saved::scenario(session.timeline()))
        }),
        Shown::Swarm(copies) => Some(copies.0.clone()),
    }
}
