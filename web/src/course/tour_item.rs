//! A tour, or one of its chapters, as an item: where it opens, and what its column is told.

use super::screen::{HAND_IN, ReachedScreen, Screen};
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::tour_place::TourPlace;
use crate::browser::page_url;
use crate::opening::scenario_loading::{LoadOutcome, request_fragment};
use crate::state::progress;
use crate::tour::homework::{CourseHooks, Homework};
use faultline_teaching::course::Item;
use faultline_teaching::tour::Tour;

pub(super) static HOOKS: CourseHooks = CourseHooks { homework, stay_in_course };

/// An item for each chapter of a tour.
pub(super) fn chapters(tour: Tour) -> Vec<Item> {
    let numbers = 1..=tour.chapters().len();
    numbers.filter_map(|number| Item::tour(tour.id, Some(number)).ok()).collect()
}

/// Loads the step at which the student has left the item of a screen; `None` if that is no tour.
pub(super) async fn load(screen: &Screen, request: &mut ScenarioRequest) -> Option<LoadOutcome> {
    let item = &screen.course()?.items()[screen.item()?];
    request.tour = Some(place_to_resume(item, request)?);
    Some(crate::tour::load(request, None).await)
}

/// The header also links to tours, and a student may take that for the way to the next item.
fn stay_in_course(request: &mut ScenarioRequest) -> Option<()> {
    let Screen::Item(open, _) = ReachedScreen::open()?.screen else { return None };
    if page_url::view_options().embed {
        return None;
    }
    let index = open.position(Item::from_link(&request_fragment(request)).ok()?.key())?;
    request.tour = Some(place_to_resume(&open.items()[index], request)?);
    let screen = Screen::Item(open, index);
    request.course = Some(ReachedScreen { screen, notice: None, is_by_host: false }.into_place());
    Some(())
}

fn place_to_resume(item: &Item, request: &ScenarioRequest) -> Option<TourPlace> {
    let (part, progress) = (item.tour_part()?, progress::current());
    let (mut script, mut step) = progress.tour_place(item).unwrap_or((part.scripts.start, 0));
    // A student who comes back to the recap wants what is still open. A reload stays there.
    if request.adds_to_history
        && script == part.tour.recap()
        && let Some(open) = progress.open_script(item)
    {
        (script, step) = (open, 0);
    }
    let (Tour { id, playground: protocol, .. }, is_one_chapter) =
        (part.tour, part.chapter.is_some());
    Some(TourPlace { id, protocol, script, step, is_one_chapter })
}

fn homework(place: TourPlace) -> Option<Homework> {
    let Screen::Item(open, index) = ReachedScreen::open()?.screen else { return None };
    let (item, progress) = (&open.items()[index], progress::current());
    let part = item.tour_part().filter(|part| part.tour.id == place.id)?;
    let (answered, solved) = progress.script_work(item, place.script);
    let onward = if index + 1 < open.items().len() {
        ("page-course-next-item", open.item_link(index + 1))
    } else {
        ("page-course-finish", open.page_link(HAND_IN))
    };
    Some(Homework {
        chapters_done: progress.chapters_done(item),
        answered,
        has_graded_task: !solved.is_empty() && part.grades(place.script),
        is_solved: solved.contains(&true),
        open_script: progress.open_script(item),
        onward,
    })
}
