//! The reader's progress as a file, which takes it to another browser.

use super::files::NamedFile;
use super::parts::{button, card, file_button, save};
use super::screen::ReachedScreen;
use super::shelf::{OpenCourse, shared_items};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::persistence::{UnlessPersistent, reminder};
use crate::concepts::visits;
use crate::glossary;
use crate::state::progress::{self, Keeper, keeper, use_progress};
use faultline_teaching::course::{Item, Progress};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The text of the file. It also has the concepts that were read outside of courses.
fn text() -> String {
    let mut all = progress::current();
    for id in visits::visited().iter().filter(|_| keeper() != Keeper::Host) {
        Item::concept(id).iter().for_each(|item| _ = all.note_opened(item));
    }
    all.to_text()
}

/// Adds the progress in a file or a receipt to that of this browser, and says what came of it.
///
/// # Errors
/// Why the file cannot be read. Nothing has changed then.
pub(super) fn open(bytes: &[u8]) -> Result<String, String> {
    let opened = Progress::from_bytes(bytes).map_err(|error| error.to_string())?;
    let before = progress::current();
    let course = ReachedScreen::latest().and_then(|reached| reached.screen.course().cloned());
    progress::change(|progress| {
        progress.merge(&opened);
        if let Some(course) = &course {
            progress.prefer_own_programs(course);
        }
        *progress != before
    });
    let message = describe_merge(&before, &opened, course.as_ref());
    spawn_local(async move {
        // Without the map its ticks are missing, and the progress has them all the same.
        glossary::fetch().await;
        let concepts = glossary::map().into_iter().flat_map(|map| &map.concepts);
        let is_read = |id: &&str| Item::concept(id).is_ok_and(|it| opened.standing(&it).is_done);
        let read = concepts.map(|concept| concept.id.as_str()).filter(is_read);
        read.for_each(visits::remember_visit);
    });
    Ok(message)
}

fn describe_merge(before: &Progress, opened: &Progress, course: Option<&OpenCourse>) -> String {
    let now = progress::current();
    let outcome = if now == *before { "page-progress-known" } else { "page-progress-added" };
    let mut items = course.into_iter().flat_map(|course| course.items());
    let has_choice = items.any(|item| now.programs(item.key()).len() > 1);
    let other_id = now.other_student(opened);
    let sentences = words::join_sentences([
        Some(words::plain(outcome)),
        has_choice.then(|| words::plain("page-progress-programs")),
        other_id.map(|id| words::say("page-progress-other-id", &[("id", id.as_str().into())])),
    ]);
    sentences.unwrap_or_default()
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The course that can be started again.
    #[prop_or_default]
    pub(super) open: Option<OpenCourse>,
    pub(super) send: Callback<UserAction>,
}

/// Where the progress is kept, and the buttons that save it, open it and forget it.
#[component]
pub(super) fn ProgressCard(Props { open, send }: &Props) -> Html {
    let (progress, message, is_asking) =
        (use_progress(), use_state(String::new), use_state(|| None));
    let place = use_node_ref();
    use_effect_with(*is_asking, {
        let place = place.clone();
        // The button that had the focus is gone.
        move |is_asking| {
            let place = place.cast::<web_sys::Element>().filter(|_| is_asking.is_some());
            let selector = if *is_asking == Some(true) { ".keep" } else { "button" };
            focus(place.and_then(|place| place.query_selector(selector).ok()?));
        }
    });
    let send = send.clone();
    let save = Callback::from(move |()| save("faultline-progress.txt", &text(), &send));
    let say = message.setter();
    let open_file = Callback::from(move |files: Vec<NamedFile>| {
        let say = say.clone();
        spawn_local(async move {
            let Some(file) = files.first() else { return };
            let failed = |it: String| words::say("page-progress-refused", &[("reason", it.into())]);
            say.set(file.read().await.and_then(|bytes| self::open(&bytes)).unwrap_or_else(failed));
        });
    });
    let ask = |asks: bool| {
        let is_asking = is_asking.setter();
        Callback::from(move |()| is_asking.set(Some(asks)))
    };
    let begun =
        open.clone().filter(|it| it.items().iter().any(|it| progress.standing(it).is_begun));
    let start_again = begun.filter(|_| keeper() != Keeper::Host).map(|open| match *is_asking {
        Some(true) => view_forgetting(open, ask(false)),
        _ => button("page-progress-again", "", ask(true)),
    });
    let (class, kept) = match keeper() {
        Keeper::Browser => ("secondary-text", "page-progress-in-browser"),
        Keeper::Host => ("secondary-text", "page-progress-in-host"),
        Keeper::Tab => ("warning", "page-progress-in-tab"),
    };
    let content = html! {
        <>
            <p {class}>{ words::plain(kept) }</p>
            if keeper() == Keeper::Browser && !progress.is_empty() {
                <UnlessPersistent>
                    <p class="warning">{ reminder("page-progress-at-risk") }</p>
                </UnlessPersistent>
            }
            <div class="course-buttons" ref={place}>
                { button("page-progress-save", "", save) }
                { file_button("page-progress-open", false, open_file) }
                <>{ for start_again }</>
            </div>
            <p role="status">{ &*message }</p>
        </>
    };
    card("page-progress", content)
}

/// The buttons that confirm *Start again* and that take it back.
fn view_forgetting(open: OpenCourse, close: Callback<()>) -> Html {
    let word =
        if open.mode().is_practice() { "page-progress-forget" } else { "page-graded-forget" };
    let forget = close.reform(move |()| {
        progress::change(|progress| {
            progress.forget(&open, &shared_items(&open));
            true
        });
    });
    html! { <>{ button(word, "delete", forget) }{ button("page-drafts-keep", "keep", close) }</> }
}
