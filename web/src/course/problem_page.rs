//! A problem as an item of a course: the student's own variant, which takes one answer.

use super::parts::{button, link_to, request};
use super::shelf::OpenCourse;
use super::student_id::StudentIdBox;
use crate::actions::course_place;
use crate::actions::user_actions::UserAction;
use crate::base::lab::link;
use crate::base::words;
use crate::problem::{Feedback, ProblemCard};
use crate::state::progress::{self, use_progress};
use faultline_lab::course::{Mode, Progress, StudentId};
use faultline_lab::problem::{Answer, Problem};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) open: OpenCourse,
    /// The index of the item. Its protocol is loaded.
    pub(super) index: usize,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn ProblemPage(props: &Props) -> Html {
    let (Props { open, index, .. }, progress) = (props, use_progress());
    let item = &open.items()[*index];
    let variant = use_memo((item.clone(), progress.student(open).cloned()), |(item, student)| {
        student.as_ref().map(|student| item.variant(student).map(Rc::new))
    });
    let content = match &*variant {
        Some(Ok(problem)) => view_problem(props, problem, &progress),
        Some(Err(error)) => {
            let parts = [("title", item.title().into()), ("reason", error.to_string().into())];
            let text = words::say("page-course-bad-item", &parts);
            html! { <p class="course-notice" role="alert">{ text }</p> }
        }
        None => Html::default(),
    };
    html! {
        <>
            <div class="course-problem-head">
                <h1 tabindex="-1">{ item.title() }</h1>
                <StudentIdBox open={open.clone()} />
            </div>
            { content }
        </>
    }
}

fn view_problem(props: &Props, problem: &Rc<Problem>, progress: &Progress) -> Html {
    let Props { open, index, send } = props;
    let item = &open.items()[*index];
    let answer = progress.answer(item).cloned();
    let is_closed = answer.is_some() || open.mode() == Mode::Solutions;
    let feedback = match (open.mode(), is_closed) {
        (Mode::Graded, _) => Feedback::Hidden,
        (_, true) => Feedback::Solution,
        (_, false) => Feedback::Verdict,
    };
    let on_answer = {
        let (item, problem) = (item.clone(), Rc::clone(problem));
        move |answer: Answer| progress::change(|it| it.note_answer(&item, &problem, &answer))
    };
    let play = (feedback == Feedback::Solution).then(|| {
        let problem = Rc::clone(problem);
        let open_run = send.reform(move |()| request(&link::encode(&problem.solution)));
        button("page-course-problem-play", "", open_run)
    });
    let go_on = course_place::next().map(|[link, _]| {
        link_to(&link, "button primary-button", words::plain("page-course-go-on"), send)
    });
    let student = progress.student(open).map_or("", StudentId::as_str);
    html! {
        <ProblemCard problem={Rc::clone(problem)} {answer} {feedback} {is_closed} {on_answer}
            form={[open.id(), item.key(), student].join(" ")}>
            if is_closed {
                <div class="course-buttons">{ for play }<>{ for go_on }</></div>
            } else {
                <p class="secondary-text">{ words::plain("page-course-problem-once") }</p>
            }
        </ProblemCard>
    }
}
