//! The ways to give a course to students: a link, a frame, and files.

use super::teachers_copy;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::{loader, page_url};
use crate::course::files::blob;
use crate::course::loading::load_protocols;
use crate::course::parts::{button, card, link_button, save};
use crate::course::practice;
use crate::course::shelf::{self, OpenCourse};
use crate::course::teacher;
use crate::dialog::qr_code::QrCode;
use crate::dialog::share::{CopyField, HandoutButtons, iframe_html, length_warning};
use crate::opening::local_files::{file_name, save_blob};
use crate::opening::single_file;
use faultline_teaching::course::{Course, Mode, scorm_package};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) open: OpenCourse,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn Sharing(Props { open, send }: &Props) -> Html {
    // Its receipts are graded by the course as it is now, whatever becomes of it in the editor.
    use_effect_with(open.clone(), |open| {
        shelf::remember(open);
        teacher::remember(open);
    });
    let fragment = open.shared_link();
    let url = page_url::share_url(fragment, "");
    let frame = iframe_html(&page_url::share_url(fragment, page_url::EMBED), open.title());
    let links = html! {
        <>
            <CopyField label={words::plain("page-course-share-link")} text={url.clone()} rows=3 />
            { length_warning(&url) }
            <QrCode {url} name={open.title().to_owned()} />
            <CopyField label={words::plain("page-course-share-frame")} text={frame} rows=3 />
        </>
    };
    let homework = html! {
        <>
            <p class="secondary-text">{ words::plain("page-course-homework-about") }</p>
            <div class="course-buttons">
                { link_button(&open.page_link("grades"), "page-course-grade", send) }
                if open.has_problems() {
                    { link_button(&exam_link(open), "page-exam-make", send) }
                }
            </div>
        </>
    };
    html! {
        <>
            <div class="course-head">
                <h1 tabindex="-1">{ words::plain("page-course-share") }</h1>
                <p>{ open.title() }</p>
                { link_button(open.address(), "page-course-preview", send) }
            </div>
            <div class="course-columns course-editor">
                <div class="course-cards">
                    { card("page-course-as-link", links) }
                    { card("page-course-homework", homework) }
                    if open.mode() == Mode::Graded {
                        { card("page-graded-solutions", view_solutions(open, send)) }
                    }
                </div>
                <div class="course-cards">
                    { for teachers_copy::view_saving(open, send) }
                    { card("page-course-as-file", view_files(open, send)) }
                </div>
            </div>
        </>
    }
}

fn view_solutions(course: &Course, send: &Callback<UserAction>) -> Html {
    let link = course.clone().with_mode(Mode::Solutions).link(None);
    let title = words::say("page-graded-solutions-title", &[("title", course.title().into())]);
    let (url, send) = (page_url::share_url(&link, ""), send.clone());
    let save =
        Callback::from(move |()| single_file::save(link.clone(), title.clone(), send.clone()));
    html! {
        <>
            <p class="secondary-text">{ words::plain("page-graded-solutions-about") }</p>
            <CopyField label={words::plain("page-graded-solutions-link")} text={url} rows=3 />
            <div class="course-buttons">{ button("page-graded-solutions-page", "", save) }</div>
        </>
    }
}

/// The form for exam sheets, filled in with the problems of a course.
fn exam_link(course: &Course) -> String {
    let kinds = course.items().iter().filter_map(|item| item.problem_kind());
    practice::Page::Exam(kinds.collect()).fragment()
}

fn view_files(open: &OpenCourse, send: &Callback<UserAction>) -> Html {
    let about = if open.mode() == Mode::Graded { "page-graded-file-" } else { "page-course-file-" };
    let row = |name: &str, save: fn(&OpenCourse, &Callback<UserAction>)| {
        let (open, send, word) = (open.clone(), send.clone(), ["page-course-file-", name].concat());
        html! {
            <li>
                { button(&word, "", Callback::from(move |()| save(&open, &send))) }
                <p class="secondary-text">{ words::plain(&[about, name, "-about"].concat()) }</p>
            </li>
        }
    };
    html! {
        <>
            <ul class="course-files">
                if !open.has_secrets() {
                    { row("toml", save_course) }
                } else if open.mode().is_practice() {
                    { row("students", save_course) }
                }
                { row("html", save_web_page) }
                { row("scorm", save_scorm) }
            </ul>
            if open.has_too_many_tours_for_scorm() {
                <p class="warning">{ words::plain("page-course-many-tours") }</p>
            }
            <Handout open={open.clone()} send={send.clone()} />
        </>
    }
}

fn save_course(open: &OpenCourse, send: &Callback<UserAction>) {
    save(&file_name(open.title(), ".course.toml"), &open.to_toml(), send);
}

fn save_web_page(open: &OpenCourse, send: &Callback<UserAction>) {
    single_file::save(open.shared_link().to_owned(), open.title().to_owned(), send.clone());
}

fn save_scorm(open: &OpenCourse, send: &Callback<UserAction>) {
    let (open, send) = (open.clone(), send.clone());
    spawn_local(async move {
        let save = |page: String| {
            let package = blob(&scorm_package(&open, page.as_bytes()))?;
            save_blob(&file_name(open.title(), ".scorm.zip"), &package)
        };
        let problem = match loader::fetch_single_file().await.map(save) {
            Some(Some(())) => return,
            Some(None) => "page-cannot-save",
            None => "page-course-no-scorm",
        };
        send.emit(UserAction::Banner(Some(words::plain(problem))));
    });
}

/// The buttons for a handout of all stories and tours, once their protocols are loaded.
#[component]
fn Handout(Props { open, .. }: &Props) -> Html {
    let stories = use_state(|| None);
    let loaded = stories.setter();
    use_effect_with(open.clone(), |open| {
        let open = open.clone();
        spawn_local(async move {
            let is_loaded = load_protocols(open.protocols()).await.is_ok();
            let stories = open
                .items()
                .iter()
                .filter(|item| item.assignment().is_none())
                .filter(|item| item.exercise().is_none() && item.goal_name().is_none());
            let all = stories.flat_map(|item| match item.tour_part() {
                Some(part) => part.scripts.clone().map(|script| part.tour.play(script)).collect(),
                None => Vec::from_iter(item.scenario().transpose()),
            });
            let all: Option<Vec<_>> = all.map(Result::ok).collect();
            loaded.set(Some(all.filter(|_| is_loaded).map(Rc::new)));
        });
    });
    match (*stories).clone() {
        Some(Some(stories)) if !stories.is_empty() => {
            html! { <HandoutButtons title={open.title().to_owned()} {stories} /> }
        }
        Some(None) => html! { <p class="warning">{ words::plain("page-course-no-handout") }</p> },
        Some(Some(_)) | None => Html::default(),
    }
}
