//! What a teacher does with a course: putting it together, sharing it, and grading its receipts.
//! A chunk of its own, which a student does not load.

mod adding;
mod assignment;
mod editor;
mod grades;
mod own_stories;
mod report;
mod roster;
mod sharing;
mod teachers_copy;
mod tour_choice;

use super::screen::Screen;
use super::shelf::Entry;
use crate::actions::course_place;
use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::state::shown_run;
use faultline_scenario::Scenario;
use faultline_teaching::course::Item;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The functions of the chunk.
pub(crate) struct ToolsChunk {
    pub(super) view: fn(&Screen, Callback<UserAction>) -> Html,
}

static TOOLS: ToolsChunk = ToolsChunk { view };

chunk!(course_tools, crate::course::tools::TOOLS, crate::course::tools::ToolsChunk);

thread_local! {
    /// The run that was shown before the user turned to courses.
    static OPEN_RUN: RefCell<Option<Scenario>> = const { RefCell::new(None) };
}

/// A course of the user's own, as the editor opens it.
#[derive(Clone)]
pub(super) struct Draft {
    pub(super) id: String,
    pub(super) entry: Entry,
    /// The items of the entry.
    pub(super) items: Vec<Item>,
    /// The text of the entry when this tab last read or wrote it.
    pub(super) stored: Option<String>,
}

/// Keeps the run that is shown for the editor, unless it belongs to a course or a tour.
pub(super) fn remember_open_run() {
    let stands_alone = course_place::open().is_none() && shown_run::tour().is_none();
    if let Some(scenario) = stands_alone.then(shown_run::scenario).flatten() {
        OPEN_RUN.set(Some(scenario));
    }
}

fn view(screen: &Screen, send: Callback<UserAction>) -> Html {
    match screen {
        Screen::Editor(draft) => {
            html! { <editor::Editor opened={Given(Rc::clone(draft))} {send} /> }
        }
        Screen::Share(open) => html! { <sharing::Sharing open={open.clone()} {send} /> },
        Screen::Grades(open, files) => {
            html! { <grades::Grades open={open.clone()} files={Given(Rc::clone(files))} {send} /> }
        }
        _ => Html::default(),
    }
}

/// What a component begins with, and looks at only when it is created.
struct Given<T>(Rc<T>);

impl<T> PartialEq for Given<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
