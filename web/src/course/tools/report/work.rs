//! One student's wrong work. Its run opens in a tab of its own that has no storage, so the table
//! stays, and nothing of the student's gets into the teacher's programs or progress.

use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url::share_url;
use crate::course::parts::{button, save};
use crate::opening::local_files::file_name;
use crate::problem::{self, Feedback, ProblemCard};
use faultline_scenario::{Scenario, link};
use faultline_teaching::course::{Attempt, Item, StudentWork};
use std::rc::Rc;
use yew::prelude::*;

const WITHOUT_STORAGE: &str = "?storage=0&autoplay=0";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) attempt: Attempt,
    /// Its protocol is loaded.
    pub(super) item: Item,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn Work(Props { attempt, item, send }: &Props) -> Html {
    let heading = use_node_ref();
    // It may open below a long list of names. The browser scrolls to the focus.
    use_effect_with(heading.clone(), |heading| focus(heading.cast()));
    let name = || ("name", attempt.name.as_str().into());
    let StudentWork { mut run, problem, .. } = match attempt.work(item) {
        Ok(work) => work,
        Err(reason) => {
            let text = words::say("page-report-no-run", &[("reason", reason.to_string().into())]);
            return html! { <p class="course-notice" role="alert">{ text }</p> };
        }
    };
    run.title = words::say("page-report-run-title", &[name(), ("title", item.title().into())]);
    let content = match problem {
        Some((variant, answer)) => {
            problem::prepare();
            html! {
                <ProblemCard problem={Rc::new(variant)} answer={Some(answer)} is_closed=true
                    feedback={Feedback::Solution} on_answer={Callback::noop()}>
                    { view_opening("page-report-play", run, send) }
                </ProblemCard>
            }
        }
        None => view_opening("page-report-open", run, send),
    };
    let title = words::say("page-report-work", &[name(), ("file", attempt.file.as_str().into())]);
    html! {
        <div class="report-work"><h3 tabindex="-1" ref={heading}>{ title }</h3>{ content }</div>
    }
}

fn view_opening(label: &str, run: Scenario, send: &Callback<UserAction>) -> Html {
    let fragment = Some(link::encode(&run)).filter(|it| it.len() < link::READ_CHARS_MAX);
    let (label, note) = match fragment {
        Some(_) => (label, "page-report-new-tab"),
        None => ("page-report-empty-tab", "page-report-too-long"),
    };
    let href = share_url(&fragment.unwrap_or_default(), WITHOUT_STORAGE);
    let send = send.clone();
    let as_file = move |()| save(&file_name(&run.title, ".faultline.json"), &run.to_json(), &send);
    html! {
        <>
            <div class="course-buttons">
                <a class="button primary-button" {href} target="_blank" rel="noopener">
                    { words::plain(label) }
                </a>
                { button("page-report-save", "", as_file.into()) }
            </div>
            <small>{ words::plain(note) }</small>
        </>
    }
}
