//! Who gets the teacher's tools for graded homework: a browser that has made the course, or has
//! opened its file. This keeps the key out of a student's way, but it is not a secret.

use super::screen::Screen;
use super::shelf::Shelf;
use crate::browser::browser_storage::local_storage;
use faultline_teaching::course::{Course, Mode};
use std::cell::RefCell;

thread_local! {
    /// The ids of the courses that this tab teaches, in case the storage is denied.
    static IN_TAB: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

fn storage_key(course: &Course) -> String {
    ["faultline-taught-course-", course.id()].concat()
}

/// Notes that the user is the teacher of a course, if it is graded.
pub(super) fn remember(course: &Course) {
    if course.mode() == Mode::Graded {
        IN_TAB.with_borrow_mut(|ids| ids.push(course.id().to_owned()));
        // If this fails, the teacher opens the file again on the next visit.
        let _ = local_storage().map(|storage| storage.set_item(&storage_key(course), "1"));
    }
}

/// Whether the user may share, edit and grade a course.
pub(super) fn has_tools(course: &Course) -> bool {
    course.mode() != Mode::Graded
        || IN_TAB.with_borrow(|ids| ids.iter().any(|id| id == course.id()))
        || Shelf::Own.find(course.id()).is_some()
        || local_storage().and_then(|it| it.get_item(&storage_key(course)).ok()?).is_some()
}

/// What a student sees in place of a screen that is only for the teacher.
pub(super) fn redirect(screen: &Screen) -> Option<Screen> {
    let open = screen.course().filter(|open| !screen.is_for_students() && !has_tools(open))?;
    Some(Screen::Overview(open.clone()))
}
