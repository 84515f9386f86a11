//! The overview of a course: its items with what is done, the score, and where to go on.

use super::hand_in::HandIn;
use super::parts::{
    button, card, item_details, item_title, link_button, link_to, points, request, standing_class,
};
use super::progress_file::ProgressCard;
use super::shelf::{Entry, OpenCourse, Shelf, editor_link};
use super::student_id::StudentIdBox;
use super::{own_tab, teacher};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::state::progress::{needs_own_tab, use_progress};
use faultline_teaching::course::{Item, ItemStanding, Mode, Standing};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) open: OpenCourse,
    /// A frame is for students only.
    pub(super) is_embedded: bool,
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn Overview(Props { open, is_embedded, send }: &Props) -> Html {
    let standing = open.standing(&use_progress());
    let is_begun = standing.items.iter().any(|item| item.is_begun);
    if needs_own_tab() {
        return html! {
            <>
                <div class="course-head">
                    <h1 tabindex="-1">{ words::translated(open.title()) }</h1>
                    <p hidden={open.summary().is_empty()}>{ words::translated(open.summary()) }</p>
                </div>
                <div class="course-cards">
                    { own_tab::view(open) }
                    if is_begun {
                        <ProgressCard open={open.clone()} send={send.clone()} />
                    }
                </div>
            </>
        };
    }
    let go_on = standing.next.map(|index| {
        let word = if is_begun { "page-library-go-on" } else { "page-course-start" };
        let text = words::say(word, &[("title", item_title(&open.items()[index]).into())]);
        link_to(&open.item_link(index), "button primary-button", text, send)
    });
    let items = open.items().iter().zip(&standing.items).enumerate();
    let shows_score = open.mode() != Mode::Graded;
    let row = |(index, (item, standing))| {
        view_item(item, standing, shows_score, &open.item_link(index), send)
    };
    let summary = if shows_score { standing_text(&standing) } else { done_text(&standing) };
    let about_mode = match open.mode() {
        Mode::Graded => Some(words::plain("page-graded-about")),
        Mode::Solutions => Some(words::plain("page-graded-released")),
        Mode::Practice => None,
    };
    let mut assignments = open.items().iter().filter_map(|item| item.assignment());
    let omits_points = shows_score && assignments.any(|it| it.hidden_points() > 0);
    let has_tools = !is_embedded && teacher::has_tools(open);
    // Everyone has the tools of a practice course, but only its author needs them first.
    let teaches = open.mode() == Mode::Graded || Shelf::Own.find(open.id()).is_some();
    html! {
        <>
            <div class="course-head">
                <h1 tabindex="-1">{ words::translated(open.title()) }</h1>
                <p hidden={open.summary().is_empty()}>{ words::translated(open.summary()) }</p>
                <p hidden={!omits_points}>{ words::plain("page-graded-without-hidden") }</p>
                <>{ for go_on }</>
            </div>
            <div class="course-columns">
                <div>
                    if let Some(about) = about_mode {
                        <p class="course-mode">{ about }</p>
                    }
                    if open.has_problems() {
                        <StudentIdBox open={open.clone()} />
                    }
                    <p class="course-standing">
                        <progress max={standing.count.to_string()} value={standing.done.to_string()}
                            aria-hidden="true"></progress>
                        { summary }
                    </p>
                    <ol class="course-items" aria-label={words::plain("page-course-items")}>
                        { for items.map(row) }
                    </ol>
                </div>
                <div class="course-cards">
                    { (has_tools && teaches).then(|| view_teaching(open, send)) }
                    <HandIn open={open.clone()} send={send.clone()} />
                    <ProgressCard open={open.clone()} send={send.clone()} />
                    { (has_tools && !teaches).then(|| view_teaching(open, send)) }
                </div>
            </div>
        </>
    }
}

/// How many items are done, and the score if there are points to win.
pub(super) fn standing_text(standing: &Standing) -> String {
    let done = done_text(standing);
    if standing.max == 0 { done } else { [done, points(standing.score, standing.max)].join(" · ") }
}

fn done_text(standing: &Standing) -> String {
    let counts = [("done", standing.done.into()), ("count", standing.count.into())];
    words::say("page-library-count", &counts)
}

fn view_item(
    item: &Item,
    standing: &ItemStanding,
    shows_score: bool,
    link: &str,
    send: &Callback<UserAction>,
) -> Html {
    let class = standing_class(standing);
    let state = class.map(|class| words::plain(&["page-course-is-", class].concat()));
    let has_score = standing.is_begun && standing.max() > 0;
    html! {
        <li {class}>
            <div>
                { link_to(link, "course-item-title", item_title(item), send) }
                <small>{ item_details(item) }</small>
                <p hidden={item.note().is_empty()}>{ words::translated(item.note()) }</p>
                <p class="warning" hidden={standing.lost == 0}>
                    { (standing.lost > 0).then(|| words::plain("page-course-lost")) }
                </p>
            </div>
            <div class="course-item-state">
                <b>{ state.unwrap_or_default() }</b>
                if shows_score {
                    <small hidden={!has_score}>{ points(standing.score(), standing.max()) }</small>
                }
            </div>
        </li>
    }
}

fn view_teaching(open: &OpenCourse, send: &Callback<UserAction>) -> Html {
    let edit = match Shelf::Own.find(open.id()) {
        Some((id, _)) => link_button(&editor_link(&id), "page-course-edit", send),
        None => {
            let open = open.clone();
            let copy = send.reform(move |()| {
                let id = Shelf::new_id();
                let mut entry = Entry::of(&open);
                if entry.mode == Mode::Solutions {
                    entry.mode = Mode::Graded;
                }
                Shelf::Own.write(&id, &entry.text_now());
                request(&editor_link(&id))
            });
            button("page-course-copy", "", copy)
        }
    };
    let content = html! {
        <div class="course-buttons">
            { link_button(&open.page_link("share"), "page-course-share", send) }
            { link_button(&open.page_link("grades"), "page-course-grade", send) }
            { edit }
        </div>
    };
    let remark = (open.mode() == Mode::Graded).then(|| {
        html! { <p class="secondary-text">{ words::plain("page-graded-tools-hidden") }</p> }
    });
    card("page-course-teaching", html! { <>{ content }<>{ for remark }</></> })
}
