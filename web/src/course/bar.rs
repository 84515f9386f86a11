//! An item's bar in the header's row: the course, the place in it, and the ways on and back. The
//! rest is said in the guide: the item's note and goal, and the way back for a reader who has left.

use super::parts::{item_title, link_to, points, request, standing_class};
use super::screen::{HAND_IN, ReachedScreen, Screen};
use super::shelf::OpenCourse;
use crate::actions::course_place;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url;
use crate::browser::persistence::UnlessPersistent;
use crate::state::progress::{Keeper, keeper, use_progress};
use crate::widgets::shared_widgets::close_button;
use faultline_teaching::course::{Item, ItemStanding, Mode};
use yew::prelude::*;

/// With more items their marks would be too small to tell apart.
const MARKS_MAX: usize = 24;

/// See [`super::bar()`].
pub(super) fn view(send: &Callback<UserAction>, has_way_back: bool) -> Html {
    match (course_place::open(), ReachedScreen::latest().map(|it| it.screen)) {
        (Some(_), Some(Screen::Item(open, index))) => {
            html! { <Bar {open} {index} send={send.clone()} /> }
        }
        (Some(_), Some(Screen::Practice(page))) => page.view_bar(send),
        (None, Some(screen)) if has_way_back => view_way_back(&screen, "course-bar", send),
        _ => Html::default(),
    }
}

/// See [`super::notices()`].
pub(super) fn view_notices(send: &Callback<UserAction>, has_way_back: bool) -> Html {
    match (course_place::open(), ReachedScreen::latest().map(|it| it.screen)) {
        (Some(_), Some(Screen::Item(open, index))) => html! { <ItemNotices {open} {index} /> },
        (None, Some(screen)) if has_way_back => view_way_back(&screen, "course-return", send),
        _ => Html::default(),
    }
}

fn view_way_back(screen: &Screen, class: &'static str, send: &Callback<UserAction>) -> Html {
    let Some(open) = screen.course() else { return Html::default() };
    let link = screen.item().map_or_else(|| open.address().to_owned(), |it| open.item_link(it));
    let text =
        words::say("page-course-return", &[("title", words::translated(open.title()).into())]);
    let leave = send.reform(|_| {
        course_place::LAST.take();
        UserAction::Redraw
    });
    // A frame has no address that would lead back.
    let leave = (!page_url::view_options().embed).then(|| close_button(leave));
    html! {
        <nav {class} aria-label={words::plain("page-course")}>
            <div class="course-place">
                { link_to(&link, "course-title", text, send) }
                if course_place::is_graded() {
                    <small>{ words::plain("page-graded-still-open") }</small>
                }
            </div>
            <>{ for leave }</>
        </nav>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    open: OpenCourse,
    index: usize,
    send: Callback<UserAction>,
}

#[component]
fn Bar(Props { open, index, send }: &Props) -> Html {
    let (progress, index, items) = (use_progress(), *index, open.items());
    let place = [("place", (index + 1).into()), ("count", items.len().into())];
    let mark = |(place, item)| {
        let class = standing_class(&progress.standing(item));
        html! { <i class={classes!(class, (place == index).then_some("current"))}></i> }
    };
    let marks = items.iter().enumerate().filter(|_| items.len() <= MARKS_MAX).map(mark);
    let step = |word: &str, path: &'static str, to: Option<usize>| {
        let (link, title) = match to.filter(|to| *to < items.len()) {
            Some(to) => (open.item_link(to), item_title(&items[to])),
            None => (open.address().to_owned(), words::plain("page-course-overview")),
        };
        let name = words::say(word, &[("title", title.into())]);
        html! {
            <button type="button" class="icon-button" title={name.clone()} aria-label={name}
                onclick={send.reform(move |_| request(&link))}>
                <svg class="icon stroked" viewBox="0 0 18 18" width="18" height="18"
                    aria-hidden="true"><path d={path} /></svg>
            </button>
        }
    };
    let item = &items[index];
    let hand_in = words::plain("page-receipt");
    let save_copy = words::plain("page-course-save-copy");
    html! {
        <nav class="course-bar" aria-label={words::plain("page-course")}>
            <div class="course-place">
                { link_to(open.address(), "course-title", words::translated(open.title()), send) }
                <div class="course-facts">
                    <small class="warning" hidden={keeper() != Keeper::Tab}>
                        { words::plain("page-course-not-kept") }
                    </small>
                    if keeper() == Keeper::Browser && !progress.is_empty() {
                        <UnlessPersistent>
                            { link_to(open.address(), "course-copy", save_copy, send) }
                        </UnlessPersistent>
                    }
                    if item.tour_part().is_some() && item.points() > 0 {
                        <span class="course-score">
                            { score(&progress.standing(item), open.mode()) }
                        </span>
                    }
                    if open.points() > 0 {
                        { link_to(&open.page_link(HAND_IN), "course-hand-in", hand_in, send) }
                    }
                    <span class="course-marks" aria-hidden="true">{ for marks }</span>
                    <span class="course-position" role="status">
                        { words::say("page-course-position", &place) }
                    </span>
                </div>
            </div>
            { step("page-course-previous", "M11 4L6 9l5 5", index.checked_sub(1)) }
            { step("page-course-next", "M7 4l5 5-5 5", Some(index + 1)) }
        </nav>
    }
}

#[derive(Properties, PartialEq)]
struct ItemProps {
    open: OpenCourse,
    index: usize,
}

#[component]
fn ItemNotices(ItemProps { open, index }: &ItemProps) -> Html {
    let (progress, item) = (use_progress(), &open.items()[*index]);
    let closed_note = use_state(|| None);
    let note = (!item.note().is_empty() && closed_note.as_deref() != Some(item.key())).then(|| {
        let (closed_note, key) = (closed_note.clone(), item.key().to_owned());
        let close = Callback::from(move |_| closed_note.set(Some(key.clone())));
        html! {
            <div class="course-note">
                <p tabindex="0">{ words::translated(item.note()) }</p>{ close_button(close) }
            </div>
        }
    });
    let goal = item.goal_name().map(|_| view_goal(item, progress.standing(item).is_done));
    html! { <>{ note }{ goal }</> }
}

/// The points of an item. Graded homework only counts the answers and solutions.
fn score(standing: &ItemStanding, mode: Mode) -> String {
    if mode != Mode::Graded {
        return points(standing.score(), standing.max());
    }
    let done = standing.answered + standing.solved;
    words::say("page-course-answered", &[("done", done.into()), ("count", standing.max().into())])
}

/// A playground has several things to try, so this says which one this item asks for.
fn view_goal(item: &Item, is_reached: bool) -> Html {
    let text = if is_reached { "page-course-goal-reached" } else { "page-course-goal-open" };
    html! {
        <p class={classes!("course-goal", is_reached.then_some("done"))} aria-live="polite">
            { words::say(text, &[("goal", item.title().into())]) }
        </p>
    }
}
