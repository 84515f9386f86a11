//! The library: a gallery with a picture of each system, and the stories of one, by topic.

use super::command_palette::TypedAhead;
use super::library_order::{System, groups, topics};
use super::system_search::{FoundSystems, use_found_systems};
use super::thumbnails::{Thumbnails, use_thumbnails};
use super::{Modal, close_and};
use crate::actions::early_keys::EarlyKeys;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::mount_page::add_styles;
use crate::browser::persistence::{UnlessPersistent, reminder};
use crate::browser::run_chunks::load_protocol;
use crate::state::progress::{Keeper, keeper, use_progress};
use crate::state::tours::{self, LISTINGS, Listing};
use crate::widgets::shared_widgets::open_playground;
use faultline_scenario::listings::DESCRIPTIONS;
use faultline_scenario::{LibraryRow, library, protocol_title};
use faultline_teaching::course::Progress;
use std::rc::Rc;
use std::sync::Once;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the library is given.
#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The protocol and the title of the scenario that is open.
    pub(super) open_scenario: (&'static str, String),
    /// The protocol whose stories are shown at first, instead of the gallery.
    pub(super) system: Option<&'static str>,
    pub(super) early_keys: Rc<EarlyKeys>,
    pub(super) send: Callback<UserAction>,
}

/// The library.
#[component]
pub(super) fn ScenarioLibrary(props: &Props) -> Html {
    static ADDED: Once = Once::new();
    ADDED.call_once(|| {
        words::add(DESCRIPTIONS);
        // Without them the gallery is a plain list.
        let _ = add_styles(include_str!("scenario_library.css"));
    });
    let system = use_state(|| props.system);
    // The button that has led here is gone. The focus also scrolls the dialog to its top.
    use_effect_with(*system, |system| {
        // On a touch screen, the keyboard of the search field would cover the gallery.
        let types = system.is_none() && !words::has_coarse_pointer();
        let first = if types { ".gallery > input" } else { ".library header button" };
        focus(gloo::utils::document().query_selector(first).ok().flatten());
    });
    // The summaries of its stories come with a protocol. If that cannot be loaded, titles must do.
    let redraw = use_force_update();
    use_effect_with(*system, |system| {
        let lacks_summaries = |id: &&str| {
            library().iter().any(|row| row.protocol == *id && row.in_path && row.summary.is_empty())
        };
        if let Some(protocol) = system.filter(lacks_summaries) {
            spawn_local(async move {
                load_protocol(protocol).await;
                redraw.force_update();
            });
        }
    });
    let ahead = use_state(|| TypedAhead::of(&props.early_keys.take()));
    let typed = use_state(|| ahead.text.clone());
    let found = use_found_systems(&typed);
    let thumbnails = use_thumbnails(system.is_none());
    let (mut rows, progress) = (library(), use_progress());
    rows.retain(|row| faultline_scenario::is_listed(row.protocol, row.id));
    let shelf = Shelf { props, rows: &rows, progress: &progress, system: system.setter() };
    let open_best = shelf.open_best(found.as_ref());
    let opened_ahead = if ahead.enter && *typed == ahead.text { open_best } else { None };
    let has_result = opened_ahead.is_some();
    use_effect_with(has_result, |_| opened_ahead.into_iter().for_each(|open| open.emit(())));
    let (title, content) = match *system {
        Some(protocol) => (protocol_title(protocol), shelf.view_system(protocol)),
        None => (words::plain("page-all-systems"), shelf.view_gallery(&typed, found, &thumbnails)),
    };
    html! {
        <Modal {title} menu="library" send={props.send.clone()}>
            { content }
            { view_reminder(&progress) }
        </Modal>
    }
}

/// What both views of the library are drawn from.
struct Shelf<'a> {
    props: &'a Props,
    rows: &'a [LibraryRow],
    progress: &'a Progress,
    system: UseStateSetter<Option<&'static str>>,
}

impl Shelf<'_> {
    /// What Enter does: it closes the dialog, and opens the first of the systems that were found.
    fn open_best(&self, found: Option<&FoundSystems>) -> Option<Callback<()>> {
        let (open, send) = (self.introduction(found?.systems.first()?)?, self.props.send.clone());
        Some(Callback::from(move |()| {
            send.emit(UserAction::ShowDialog(None));
            send.emit(open.clone());
        }))
    }

    fn view_gallery(
        &self,
        typed: &UseStateHandle<String>,
        found: Option<FoundSystems>,
        thumbnails: &Thumbnails,
    ) -> Html {
        let (setter, label) = (typed.setter(), words::plain("page-library-find"));
        let oninput = move |event: InputEvent| {
            setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
        };
        let best = self.open_best(found.as_ref());
        let onkeydown = move |event: KeyboardEvent| {
            if let Some(open) = &best
                && event.key() == "Enter"
            {
                // The key must not also press the button that gets the focus back.
                event.prevent_default();
                open.emit(());
            }
        };
        let is_in_vain = found.as_ref().is_some_and(|it| it.systems.is_empty() && !it.is_waiting);
        let heading = if is_in_vain { "page-library-none" } else { "page-library-found" };
        html! {
            <div key="gallery" class="gallery">
                <input type="search" value={(**typed).clone()} {oninput} autocomplete="off"
                    aria-label={label.clone()} placeholder={label} {onkeydown} />
                if let Some(FoundSystems { systems, .. }) = found {
                    <h3 aria-live="polite">{ words::plain(heading) }</h3>
                    <ul>{ for systems.iter().map(|it| self.view_card(it, thumbnails)) }</ul>
                } else {
                    { self.view_groups(thumbnails) }
                }
            </div>
        }
    }

    fn view_groups(&self, thumbnails: &Thumbnails) -> Html {
        let view_group = |(group, systems): (&str, Vec<System>)| {
            html! {
                <section>
                    <h3>{ words::plain(&["page-group-", group].concat()) }</h3>
                    <ul>{ for systems.iter().map(|system| self.view_card(system, thumbnails)) }</ul>
                </section>
            }
        };
        let view_tour = |tour: &Listing| {
            html! { <li>{ self.view_tour(tour, words::translated(tour.title).to_owned()) }</li> }
        };
        html! {
            <>
                <div class="library-starts">{ self.view_go_on(None) }</div>
                <section class="library-tours">
                    <h3>{ words::plain("page-tours") }</h3>
                    <ul>{ for LISTINGS.iter().map(view_tour) }</ul>
                </section>
                <>{ for groups().into_iter().map(view_group) }</>
            </>
        }
    }

    fn view_card(&self, system: &System, thumbnails: &Thumbnails) -> Html {
        let System { id, summary, story } = *system;
        let stories = self.rows.iter().filter(|row| row.protocol == id);
        let (count, read) =
            (stories.clone().count(), stories.filter(|row| self.is_read(row)).count());
        let word = if read == 0 { "page-library-stories" } else { "page-library-read" };
        let title = protocol_title(id);
        let name = match self.rows.iter().find(|row| row.protocol == id && Some(row.id) == story) {
            Some(row) => [&title, " · ", words::translated(&row.title)].concat(),
            None => title.clone(),
        };
        let introduce = self.introduction(system).map(|open| close_and(&self.props.send, open));
        html! {
            <li class="system-card">
                { thumbnails.view(id) }
                <div role="group" aria-label={title}>
                    <h4><button type="button" onclick={introduce}>{ name }</button></h4>
                    <button type="button" onclick={self.show(Some(id))}>
                        { words::say(word, &[("done", read.into()), ("count", count.into())]) }
                    </button>
                </div>
                <p>{ words::translated(summary) }</p>
            </li>
        }
    }

    /// Opens the story that the reader has named, or else the system's tour or its first story.
    fn introduction(&self, &System { id, story, .. }: &System) -> Option<UserAction> {
        let open = |story| ScenarioRequest::library(id, story);
        let first = topics(id, self.rows).into_iter().flat_map(|(_, rows)| rows).next();
        let tour = tours::link_for_system(id).map(ScenarioRequest::link);
        story.map(open).or(tour).or(first.map(|row| open(row.id))).map(UserAction::Request)
    }

    fn view_system(&self, protocol: &'static str) -> Html {
        let view_topic = |(title, rows): (String, Vec<&LibraryRow>)| {
            html! {
                <section>
                    <h3>{ title }</h3>
                    <ul>{ for rows.into_iter().map(|row| self.view_story(row)) }</ul>
                </section>
            }
        };
        let tours = tours::of_system(protocol).map(|tour| self.view_tour(tour, tour_title(tour)));
        html! {
            <div key={protocol} class="stories">
                <p class="secondary-text">{ words::plain(&[protocol, "-about"].concat()) }</p>
                <p class="library-actions">
                    <button type="button"
                        onclick={close_and(&self.props.send, open_playground(protocol))}>
                        { words::plain("page-playground") }
                    </button>
                    <button type="button" class="quiet-button" onclick={self.show(None)}>
                        { words::plain("page-all-systems") }
                    </button>
                </p>
                <div class="library-starts">
                    <>{ for tours }</>
                    { self.view_go_on(Some(protocol)) }
                </div>
                <>{ for topics(protocol, self.rows).into_iter().map(view_topic) }</>
            </div>
        }
    }

    fn view_tour(&self, tour: &Listing, title: String) -> Html {
        let card = Card {
            title,
            summary: words::translated(tour.subtitle).to_owned(),
            is_read: tours::is_finished(tour.id),
            onclick: self.follow(tours::link(tour.id)),
            ..Card::default()
        };
        card.view()
    }

    fn view_story(&self, row: &LibraryRow) -> Html {
        let card = Card {
            title: words::translated(&row.title).to_owned(),
            summary: words::translated(&row.summary).to_owned(),
            is_read: self.is_read(row),
            is_open: self.is_open(row),
            onclick: self.open(row.protocol, row.id),
        };
        html! { <li>{ card.view() }</li> }
    }

    /// The button for the story with which the reader can go on, if it belongs in this list.
    fn view_go_on(&self, protocol: Option<&str>) -> Html {
        let is_listed = |row: &&LibraryRow| protocol.is_none_or(|id| id == row.protocol);
        let rows: Vec<&LibraryRow> = self.rows.iter().filter(is_listed).collect();
        let Some(row) = story_to_go_on(&rows, self.progress) else { return Html::default() };
        let title = [("title", words::translated(&row.title).into())];
        let card = Card {
            title: words::say("page-library-go-on", &title),
            summary: protocol_title(row.protocol),
            onclick: self.open(row.protocol, row.id),
            ..Card::default()
        };
        card.view()
    }

    /// A course also wants every question answered and every task solved, but a list does not.
    fn is_read(&self, row: &LibraryRow) -> bool {
        self.progress.library_standing(row.protocol, row.id).has_ended
    }

    fn is_open(&self, row: &LibraryRow) -> bool {
        self.props.open_scenario == (row.protocol, row.title.clone())
    }

    fn follow(&self, link: String) -> Callback<MouseEvent> {
        close_and(&self.props.send, UserAction::Request(ScenarioRequest::link(link)))
    }

    fn open(&self, protocol: &str, scene: &str) -> Callback<MouseEvent> {
        close_and(&self.props.send, UserAction::Request(ScenarioRequest::library(protocol, scene)))
    }

    fn show(&self, protocol: Option<&'static str>) -> Callback<MouseEvent> {
        let system = self.system.clone();
        Callback::from(move |_| system.set(protocol))
    }
}

/// A button that opens something to read: a story or a tour.
#[derive(Default)]
struct Card {
    title: String,
    summary: String,
    is_read: bool,
    is_open: bool,
    onclick: Callback<MouseEvent>,
}

impl Card {
    fn view(self) -> Html {
        html! {
            <button type="button" onclick={self.onclick}
                class={if self.is_read { "story-card done" } else { "story-card" }}
                aria-current={self.is_open.then_some("true")}>
                <b>{ self.title }</b>
                if self.is_read {
                    <span class="visually-hidden">{ words::plain("page-library-done") }</span>
                }
                <small>{ self.summary }</small>
            </button>
        }
    }
}

/// That the browser may delete the progress, if there is any.
fn view_reminder(progress: &Progress) -> Html {
    html! {
        if keeper() == Keeper::Browser && !progress.is_empty() {
            <UnlessPersistent>
                <p class="warning">{ reminder("page-library-at-risk") }</p>
            </UnlessPersistent>
        }
    }
}

/// The first story that was begun and not read to its end, or else the next on the path after the
/// last one that was.
fn story_to_go_on<'a>(rows: &[&'a LibraryRow], progress: &Progress) -> Option<&'a LibraryRow> {
    let standing = |row: &LibraryRow| progress.library_standing(row.protocol, row.id);
    let begun = rows.iter().find(|row| standing(row).is_begun && !standing(row).has_ended);
    let next = || {
        let last = rows.iter().rposition(|row| standing(row).has_ended)?;
        let mut others = rows[last..].iter().chain(&rows[..last]);
        others.find(|row| row.in_path && !standing(row).has_ended)
    };
    begun.or_else(next).copied()
}

/// The title of a tour in a list that also has stories.
pub(super) fn tour_title(tour: &Listing) -> String {
    words::say("page-library-tour", &[("system", words::translated(tour.title).into())])
}
