//! What a tour shows differently as an item of a course. The course supplies the facts, so that a
//! first visit loads nothing about courses.

use super::contents::request;
use crate::actions::course_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::tour_place::TourPlace;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::reader::Button;
use faultline_scenario::Scenario;
use faultline_session::captions::{ReaderState, Telling};
use yew::prelude::*;

/// What a tour asks of the open course.
pub(crate) struct CourseHooks {
    pub(crate) homework: fn(TourPlace) -> Option<Homework>,
    /// Turns a link to a tour into a request for the item that has it, if there is one.
    pub(crate) stay_in_course: fn(&mut ScenarioRequest) -> Option<()>,
}

impl CourseHooks {
    /// `None` outside a course.
    pub(super) fn of_open_course() -> Option<&'static Self> {
        course_place::open()?.tour_hooks.downcast_ref()
    }
}

/// What the student had done when a script was opened.
pub(crate) struct Homework {
    pub(crate) chapters_done: Vec<bool>,
    /// For each question of the script, whether it has an answer.
    pub(crate) answered: Vec<bool>,
    /// Whether the script has a task that earns a point. One with a slider does not.
    pub(crate) has_graded_task: bool,
    /// Whether that task is solved.
    pub(crate) is_solved: bool,
    /// The first script of the item in which something is left to do.
    pub(crate) open_script: Option<usize>,
    /// The id of the label of the button that leaves the item, and its link.
    pub(crate) onward: (&'static str, String),
}

impl Homework {
    /// `None` outside a course.
    pub(super) fn at(place: TourPlace) -> Option<Self> {
        (CourseHooks::of_open_course()?.homework)(place)
    }

    /// The id of a remark if the question or task of the step cannot add a point.
    pub(super) fn remark(&self, telling: &Telling) -> Option<&'static str> {
        let earlier = telling.story.steps.iter().take(telling.step());
        let question = earlier.filter(|step| step.question.is_some()).count();
        match telling.state {
            ReaderState::Asks if self.answered.get(question) == Some(&true) => {
                Some("page-course-answered-before")
            }
            ReaderState::Task if self.is_solved => Some("page-course-solved-before"),
            ReaderState::Task if !self.has_graded_task => Some("page-course-ungraded-task"),
            _ => None,
        }
    }

    /// The main button at the end of a script, unless it is the usual one. `next` opens the next
    /// script of the item.
    pub(super) fn button(&self, next: Option<ScenarioRequest>, is_task: bool) -> Option<Button> {
        // At a task, turning the page would play its solution.
        let label = match next {
            _ if is_task && !self.is_solved => "page-tour-skip",
            None => self.onward.0,
            Some(_) if is_task => "page-story-continue",
            Some(_) => return None,
        };
        let request = next.unwrap_or_else(|| ScenarioRequest::link(self.onward.1.clone()));
        Some(Button::new(label, UserAction::Request(request)))
    }

    /// A button that leads from the recap to what the student has left out.
    pub(super) fn view_open_work(&self, place: TourPlace, send: &Callback<UserAction>) -> Html {
        let Some(script) = self.open_script else { return Html::default() };
        let action = UserAction::Request(request(TourPlace { script, step: 0, ..place }));
        html! {
            <button type="button" onclick={send.reform(move |_: MouseEvent| action.clone())}>
                { words::plain("page-course-open-work") }
            </button>
        }
    }
}

/// In graded homework, *Back* from the next script stops at the first question that has no answer,
/// because the steps after it give the answer away.
pub(super) fn without_spoilers(place: TourPlace, scenario: &Scenario) -> TourPlace {
    if place.step != usize::MAX || !course_place::is_graded() {
        return place;
    }
    let answered = Homework::at(place).map(|homework| homework.answered).unwrap_or_default();
    let questions = (0..scenario.steps.len()).filter(|it| scenario.steps[*it].question.is_some());
    let open = questions.zip(answered).find(|(_, is_answered)| !is_answered);
    open.map_or(place, |(step, _)| TourPlace { step, ..place })
}
