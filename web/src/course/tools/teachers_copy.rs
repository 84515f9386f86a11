//! What sharing and grading say about hidden runs, which only the teacher's copy of a course has.

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::course::parts::{button, card, save};
use crate::course::shelf::OpenCourse;
use crate::opening::local_files::file_name;
use faultline_teaching::course::{Course, Gradebook};
use yew::prelude::*;

/// The card that saves the teacher's file, if that differs from the students'.
pub(super) fn view_saving(open: &OpenCourse, send: &Callback<UserAction>) -> Option<Html> {
    let (open, send) = (open.has_secrets().then(|| open.clone())?, send.clone());
    let save_file = Callback::from(move |()| {
        save(&file_name(open.title(), ".teacher.toml"), &open.to_teachers_toml(), &send);
    });
    let content = html! {
        <>
            <p class="secondary-text">{ words::plain("page-assignment-file-about") }</p>
            <div class="course-buttons">{ button("page-assignment-file", "", save_file) }</div>
        </>
    };
    Some(card("page-assignment-only-you", content))
}

/// The warning that a course is graded without its hidden runs.
pub(super) fn view_warning(course: &Course) -> Option<Html> {
    let points = Some(course.withheld_points()).filter(|points| *points > 0)?;
    let text = words::say("page-assignment-students-copy", &[("points", points.into())]);
    Some(html! { <p class="course-notice" role="alert">{ text }</p> })
}

/// An empty gradebook with the same roster, if a course has the hidden runs that this one lacks.
pub(super) fn gradebook_of(course: Course, current: &Gradebook) -> Option<Gradebook> {
    let is_needed = current.course().withheld_points() > 0;
    let fits = is_needed && course.has_secrets() && course.id() == current.course().id();
    let mut book = Gradebook::new(fits.then_some(course)?).ok()?;
    book.set_roster(current.roster().cloned());
    Some(book)
}
