//! Links, buttons and words that several pages about courses have.

use super::files::{NamedFile, named};
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::glossary;
use crate::opening::local_files;
use faultline_scenario::protocol_title;
use faultline_teaching::course::{Item, ItemStanding};
use js_sys::Array;
use wasm_bindgen::JsValue;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The action that opens a fragment.
pub(super) fn request(fragment: &str) -> UserAction {
    UserAction::Request(ScenarioRequest::link(fragment.to_owned()))
}

/// A link within the page. A plain click does not go through the address, which a frame leaves
/// alone.
pub(super) fn link_to(
    fragment: &str,
    class: &'static str,
    text: impl Into<String>,
    send: &Callback<UserAction>,
) -> Html {
    let (send, link, text): (_, _, String) = (send.clone(), fragment.to_owned(), text.into());
    let onclick = move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key()) {
            event.prevent_default();
            send.emit(request(&link));
        }
    };
    html! { <a {class} href={["#", fragment].concat()} {onclick}><span>{ text }</span></a> }
}

/// A link that looks like a button, with the text of this id.
pub(super) fn link_button(fragment: &str, word: &str, send: &Callback<UserAction>) -> Html {
    link_to(fragment, "button", words::plain(word), send)
}

/// A button with the text of this id.
pub(super) fn button(word: &str, class: &'static str, on_press: Callback<()>) -> Html {
    html! {
        <button type="button" {class} onclick={on_press.reform(|_| ())}>
            { words::plain(word) }
        </button>
    }
}

/// A button that lets the user choose a file, or `multiple` files.
pub(super) fn file_button(word: &str, multiple: bool, chosen: Callback<Vec<NamedFile>>) -> Html {
    picker(word, multiple, false, chosen)
}

/// A button that lets the user choose all files in a folder and its subfolders.
pub(super) fn folder_button(word: &str, chosen: Callback<Vec<NamedFile>>) -> Html {
    picker(word, true, true, chosen)
}

fn picker(word: &str, multiple: bool, is_folder: bool, chosen: Callback<Vec<NamedFile>>) -> Html {
    let onchange = move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        let files = input.files().map(|files| named(&Array::from(&files))).unwrap_or_default();
        // Without this, choosing the same file again would cause no event.
        input.set_value("");
        if !files.is_empty() {
            chosen.emit(files);
        }
    };
    html! {
        <label class="button">
            { words::plain(word) }
            <input class="visually-hidden" type="file" {multiple} {onchange}
                webkitdirectory={is_folder} />
        </label>
    }
}

/// The text in the field of an event.
pub(super) fn typed(event: &InputEvent) -> String {
    let value = event.target().and_then(|it| js_sys::Reflect::get(&it, &"value".into()).ok());
    value.and_then(|value| value.as_string()).unwrap_or_default()
}

/// Offers a text for download. A banner says if the browser refuses.
pub(super) fn save(name: &str, text: &str, send: &Callback<UserAction>) {
    if local_files::save(name, text).is_none() {
        send.emit(UserAction::Banner(Some(words::plain("page-cannot-save"))));
    }
}

/// A moment as the user's system writes dates.
pub(super) fn date(ms: u64) -> String {
    let date = js_sys::Date::new(&JsValue::from_f64(ms as f64));
    date.to_locale_date_string("default", &JsValue::UNDEFINED).into()
}

/// The title of an item. That of a concept is in the map.
pub(super) fn item_title(item: &Item) -> String {
    if let Some(part) = item.tour_part() {
        let tour = words::translated(part.tour.listing().title);
        let Some(number) = part.chapter else { return tour.to_owned() };
        let chapters = part.tour.chapters();
        return [tour, ": ", words::translated(&chapters[number - 1].0)].concat();
    }
    let concept = item.concept_id().and_then(|id| glossary::map()?.get(id));
    match concept.map_or(item.title(), |concept| &concept.title) {
        "" => words::plain("page-drafts-untitled"),
        title => words::translated(title).to_owned(),
    }
}

/// What kind of item it is, and what there is to do in it.
pub(super) fn item_details(item: &Item) -> String {
    if let Some(assignment) = item.assignment() {
        let (points, hidden) = (assignment.visible_points(), assignment.hidden_points());
        let word =
            if hidden > 0 { "page-assignment-details-hidden" } else { "page-assignment-details" };
        return words::say(word, &[("points", points.into()), ("hidden", hidden.into())]);
    }
    if item.exercise().is_some() {
        return words::plain("page-course-exercise");
    }
    if let Some(kind) = item.problem_kind() {
        return words::say(
            "page-course-problem",
            &[("protocol", protocol_title(kind.protocol).into())],
        );
    }
    if let Some(protocol) = item.goal_name().and(item.protocol()) {
        return words::say("page-course-goal", &[("protocol", protocol_title(protocol).into())]);
    }
    let concept = item.concept_id().map(|_| words::plain("page-concept"));
    let tour = item.tour_part().map(|part| match part.chapter {
        Some(number) => words::say("page-course-chapter", &[("number", number.into())]),
        None => words::plain("page-course-tour"),
    });
    let kind = concept.or(tour).or_else(|| item.protocol().map(protocol_title));
    [Vec::from_iter(kind), work(item.questions(), item.tasks())].concat().join(" · ")
}

/// So many questions and tasks, without what there is none of.
pub(super) fn work(questions: usize, tasks: usize) -> Vec<String> {
    let counts = [("page-course-questions", questions), ("page-course-tasks", tasks)];
    let counts = counts.into_iter().filter(|(_, count)| *count > 0);
    counts.map(|(word, count)| words::say(word, &[("count", count.into())])).collect()
}

/// The class by which the style sheet knows how far an item is.
pub(super) fn standing_class(standing: &ItemStanding) -> Option<&'static str> {
    standing.is_done.then_some("done").or(standing.is_begun.then_some("begun"))
}

/// A score such as `3 of 5 points`.
pub(super) fn points(score: usize, max: usize) -> String {
    words::say("page-course-points", &[("score", score.into()), ("max", max.into())])
}

/// A card with a heading.
pub(super) fn card(word: &str, content: Html) -> Html {
    let title = words::plain(word);
    html! {
        <section class="course-card" aria-label={title.clone()}>
            <h2>{ title }</h2>{ content }
        </section>
    }
}
