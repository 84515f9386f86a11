//! Takes the reader's answers and their attempt at a task across a reload, which is also how the
//! language changes. It is in the chunk `results`.

use super::BOOKMARK_KEY;
use crate::actions::course_place;
use crate::actions::tour_place::TourPlace;
use crate::browser::browser_storage::unshared_tab_storage;
use crate::state::lab_handle::LabHandle;
use crate::state::shown_run;
use faultline_scenario::read_json;
use faultline_session::{Bookmark, Session};
use gloo::events::EventListener;
use gloo::utils::window;
use js_sys::Reflect;
use serde::{Deserialize, Serialize};
use std::sync::Once;

/// Where a story is read. An answer must get neither into homework nor out of it.
#[derive(PartialEq, Serialize, Deserialize)]
struct Setting {
    course: Option<String>,
    is_graded: bool,
    /// The id of the tour and the index of its script.
    script: Option<(String, usize)>,
}

impl Setting {
    fn at(tour: Option<TourPlace>) -> Self {
        let script = tour.map(|place| (place.id.to_owned(), place.script));
        Self { course: course_place::fragment(), is_graded: course_place::is_graded(), script }
    }
}

/// From now on the bookmark of the run that is shown is stored when the page is left.
pub(super) fn keep_when_left() {
    static LISTENING: Once = Once::new();
    LISTENING.call_once(|| EventListener::new(&window(), "pagehide", |_| _ = keep()).forget());
}

fn keep() -> Option<()> {
    let storage = unshared_tab_storage()?;
    // A page that the browser has kept alive may have been left before.
    storage.remove_item(BOOKMARK_KEY).ok()?;
    let bookmark = shown_run::lab()?.read(Session::bookmark)?;
    let json = serde_json::to_string(&(Setting::at(shown_run::tour()), bookmark)).ok()?;
    storage.set_item(BOOKMARK_KEY, &json).ok()
}

/// Lets the run go on from a stored bookmark, if the page was reloaded at the same place.
pub(super) fn resume(json: &str, lab: &LabHandle, tour: Option<TourPlace>) {
    if is_reload() == Some(true)
        && let Ok((setting, bookmark)) = read_json::<(Setting, Bookmark)>(json)
        && setting == Setting::at(tour)
    {
        lab.resume_reading(&bookmark);
    }
}

fn is_reload() -> Option<bool> {
    let navigation = Reflect::get(window().performance()?.as_ref(), &"navigation".into()).ok()?;
    Some(Reflect::get(&navigation, &"type".into()).ok()? == 1)
}
