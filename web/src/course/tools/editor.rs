//! The editor of a course: its title, its summary and the order of its items. Every change is
//! stored.

mod assignments;

use super::adding::Adding;
use super::assignment::FormEvent;
use super::own_stories::OwnStories;
use super::tour_choice::overlap;
use super::{Draft, Given};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::persistence::{UnlessPersistent, reminder};
use crate::course::parts::{button, item_details, item_title, request, typed};
use crate::course::screen::{ReachedScreen, Screen};
use crate::course::shelf::{OpenCourse, Shelf, StoredItem};
use faultline_teaching::course::{Course, ITEMS_MAX, Item, Mode};
use gloo::utils::document;
use std::rc::Rc;
use yew::prelude::*;

const PENCIL: &str = "M3 15l1-4 8-8 3 3-8 8z";

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) opened: Given<Draft>,
    pub(super) send: Callback<UserAction>,
}

pub(super) struct Editor {
    draft: Draft,
    /// The items that were removed, each with its place. The latest is the last.
    removed: Vec<(usize, Item, StoredItem)>,
    /// What the last change has done, also for screen readers.
    status: String,
    /// Why the course does not open, once the user has asked for that.
    problem: Option<String>,
    /// Whether this is a copy, because another tab has changed the course.
    is_copy: bool,
    /// The id of the element that gets the focus, because its own has moved or is gone.
    focus: Option<String>,
    add: Callback<Item>,
}

pub(super) enum Msg {
    Title(String),
    Summary(String),
    Mode(Mode),
    IdHint(String),
    Note(usize, String),
    Add(Box<Item>),
    /// Opens the form of the assignment at this place, or of a new one.
    OpenAssignment(Option<usize>),
    Assignment(Box<FormEvent>),
    /// Moves an item up, or else down.
    Move(usize, bool),
    Remove(usize),
    Restore,
    /// Opens the overview, or the page of the course with this name.
    Open(Option<&'static str>),
}

impl Component for Editor {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        Self {
            draft: (*ctx.props().opened.0).clone(),
            removed: Vec::new(),
            status: String::new(),
            problem: None,
            is_copy: false,
            focus: None,
            add: ctx.link().callback(|item| Msg::Add(Box::new(item))),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        self.problem = None;
        match msg {
            Msg::Title(title) => self.draft.entry.title = title,
            Msg::Summary(summary) => self.draft.entry.summary = summary,
            Msg::Mode(mode) => self.draft.entry.mode = mode,
            Msg::IdHint(hint) => self.draft.entry.id_hint = hint,
            Msg::Note(place, note) => {
                self.draft
                    .entry
                    .items
                    .get_mut(place)
                    .into_iter()
                    .for_each(|it| it.note.clone_from(&note));
            }
            Msg::Add(item) => self.insert(usize::MAX, StoredItem::of(&item), *item),
            Msg::OpenAssignment(place) => self.open_assignment(place),
            Msg::Assignment(event) => self.handle_form(*event),
            Msg::Move(place, up) => self.move_item(place, up),
            Msg::Remove(place) => self.remove(place),
            Msg::Restore => {
                let Some((place, item, stored)) = self.removed.pop() else { return false };
                self.insert(place, stored, item);
                self.focus = Some("course-items-title".to_owned());
            }
            Msg::Open(page) => {
                match (self.course().map(OpenCourse::new), page) {
                    (Ok(open), None) => ctx.props().send.emit(request(open.address())),
                    (Ok(open), Some(page)) => ctx.props().send.emit(request(&open.page_link(page))),
                    (Err(problem), _) => self.problem = Some(problem),
                }
                return true;
            }
        }
        self.store(&ctx.props().send);
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        focus(self.focus.take().and_then(|id| document().get_element_by_id(&id)));
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if let Some(form) = self.view_assignment_form(ctx) {
            return form;
        }
        let (link, Draft { id, entry, items, .. }) = (ctx.link(), &self.draft);
        let keys: Vec<String> = items.iter().map(|item| item.key().to_owned()).collect();
        let problems: Vec<&'static str> =
            items.iter().filter_map(|item| Some(item.problem_kind()?.id)).collect();
        let (class, kept) = match (Shelf::Own.is_unsaved(id), self.is_copy) {
            (true, _) => ("warning", "page-course-unsaved"),
            (false, true) => ("warning", "page-course-is-copy"),
            (false, false) => ("", "page-course-kept"),
        };
        let open = |page| link.callback(move |()| Msg::Open(page));
        let problem = self.problem.iter().map(|text| {
            html! { <p class="course-notice" role="alert">{ text }</p> }
        });
        html! {
            <>
                <div class="course-head">
                    <h1 tabindex="-1">{ words::plain("page-course-editor") }</h1>
                    <p role="status"><span {class}>{ words::plain(kept) }</span></p>
                    if !Shelf::Own.is_unsaved(id) {
                        <UnlessPersistent>
                            <p class="warning">{ reminder("page-course-at-risk") }</p>
                        </UnlessPersistent>
                    }
                    <div class="course-buttons">
                        { button("page-course-grade", "", open(Some("grades"))) }
                        { button("page-course-preview", "", open(None)) }
                        { button("page-course-share", "primary-button", open(Some("share"))) }
                    </div>
                </div>
                <div>{ for problem }</div>
                <div class="course-columns course-editor">
                    <div class="course-form">
                        <label class="course-field">
                            <span>{ words::plain("page-course-title") }</span>
                            <input type="text" value={entry.title.clone()}
                                oninput={link.callback(|it| Msg::Title(typed(&it)))} />
                        </label>
                        <label class="course-field">
                            <span>{ words::plain("page-course-summary") }</span>
                            <textarea rows="2" value={entry.summary.clone()}
                                oninput={link.callback(|it| Msg::Summary(typed(&it)))} />
                        </label>
                        { self.view_homework_options(ctx) }
                        { self.view_items(ctx) }
                    </div>
                    <div class="course-cards">
                        <Adding {keys} {problems} add={self.add.clone()} />
                        <OwnStories add={self.add.clone()} />
                        { self.view_new_assignment(ctx) }
                    </div>
                </div>
            </>
        }
    }
}

impl Editor {
    fn course(&self) -> Result<Course, String> {
        let Draft { entry, items, .. } = &self.draft;
        let noted = |(item, stored): (&Item, &StoredItem)| item.clone().with_note(&stored.note);
        let items = items.iter().zip(&entry.items).map(noted).collect();
        let refused =
            |reason: String| words::say("page-course-unfinished", &[("reason", reason.into())]);
        if entry.title.trim().is_empty() || entry.items.is_empty() {
            return Err(words::plain("page-course-incomplete"));
        }
        entry.to_course(items).map_err(|error| refused(error.to_string()))
    }

    /// Writes only over what this tab has read or written itself. Where it finds anything else, the
    /// course goes on as a copy.
    fn store(&mut self, send: &Callback<UserAction>) {
        self.draft.entry.course = self.course().ok().map(|course| course.id().to_owned());
        let found = Shelf::Own.text(&self.draft.id);
        if found.is_some() && found != self.draft.stored {
            (self.draft.id, self.is_copy) = (Shelf::new_id(), true);
            let screen = Screen::Editor(Rc::new(self.draft.clone()));
            let place = ReachedScreen { screen, notice: None, is_by_host: false }.into_place();
            send.emit(UserAction::MoveInCourse(place));
        }
        let text = self.draft.entry.text_now();
        Shelf::Own.write(&self.draft.id, &text);
        self.draft.stored = Some(text);
    }

    fn say(&mut self, word: &str, item: &Item, place: usize) {
        let parts = [
            ("title", item_title(item).into()),
            ("place", (place + 1).into()),
            ("count", self.draft.items.len().into()),
        ];
        self.status = words::say(word, &parts);
    }

    fn insert(&mut self, mut place: usize, mut stored: StoredItem, item: Item) {
        let Draft { entry, items, .. } = &mut self.draft;
        if let Some(known) = items.iter().position(|known| known.key() == item.key()) {
            return self.say("page-course-has-item", &item, known);
        }
        // A tour replaces its chapters, and a chapter its tour. Their notes are kept.
        while let Some(index) = items.iter().position(|known| overlap(known, &item)) {
            items.remove(index);
            let notes = [stored.note, entry.items.remove(index).note].join(" ");
            (place, stored.note) = (place.min(index), notes.trim().to_owned());
        }
        if items.len() >= ITEMS_MAX {
            return self.say("page-course-full", &item, 0);
        }
        let place = place.min(items.len());
        entry.items.insert(place, stored);
        items.insert(place, item.clone());
        self.say("page-course-placed", &item, place);
    }

    fn move_item(&mut self, place: usize, up: bool) {
        let Draft { entry, items, .. } = &mut self.draft;
        let other = if up { place.checked_sub(1) } else { Some(place + 1) };
        let Some(other) = other.filter(|other| place.max(*other) < items.len()) else { return };
        entry.items.swap(place, other);
        items.swap(place, other);
        let item = items[other].clone();
        self.say("page-course-placed", &item, other);
        self.focus = Some(button_id(if up { "up" } else { "down" }, other));
    }

    fn remove(&mut self, place: usize) {
        let Draft { entry, items, .. } = &mut self.draft;
        if place < items.len() {
            let (item, stored) = (items.remove(place), entry.items.remove(place));
            self.say("page-course-removed", &item, place);
            self.removed.push((place, item, stored));
            self.focus = Some("course-restore".to_owned());
        }
    }

    fn view_homework_options(&self, ctx: &Context<Self>) -> Html {
        let (link, Draft { entry, items, .. }) = (ctx.link(), &self.draft);
        let checked = !entry.mode.is_practice();
        let other = if checked { Mode::Practice } else { Mode::Graded };
        html! {
            <>
                <label class="checkbox-row">
                    <input type="checkbox" {checked}
                        onchange={link.callback(move |_| Msg::Mode(other))} />
                    { words::plain("page-graded-choice") }
                </label>
                if items.iter().any(|item| item.problem_kind().is_some()) {
                    <label class="course-field">
                        <span>{ words::plain("page-id-hint") }</span>
                        <input type="text" value={entry.id_hint.clone()}
                            placeholder={words::plain("page-id-hint-example")}
                            oninput={link.callback(|it| Msg::IdHint(typed(&it)))} />
                    </label>
                }
            </>
        }
    }

    fn view_items(&self, ctx: &Context<Self>) -> Html {
        let (title, items) = (words::plain("page-course-items"), &self.draft.items);
        let restore = self.removed.last().map(|(_, item, _)| {
            html! {
                <button type="button" id="course-restore" class="text-button"
                    onclick={ctx.link().callback(|_| Msg::Restore)}>
                    { words::say("page-course-restore", &[("title", item_title(item).into())]) }
                </button>
            }
        });
        html! {
            <div>
                <h2 id="course-items-title" tabindex="-1">{ &title }</h2>
                <p class="course-empty" hidden={!items.is_empty()}>
                    { words::plain("page-course-empty") }
                </p>
                <ol class="course-items" aria-label={title} hidden={items.is_empty()}>
                    { for (0..items.len()).map(|place| self.view_item(ctx, place)) }
                </ol>
                <p class="secondary-text" role="status">{ &self.status }</p>
                <>{ for restore }</>
            </div>
        }
    }

    fn view_item(&self, ctx: &Context<Self>, place: usize) -> Html {
        let (item, last) = (&self.draft.items[place], self.draft.items.len() - 1);
        let title = item_title(item);
        let named = |word: &str| words::say(word, &[("title", title.as_str().into())]);
        // A button that was disabled at the end of the list would lose the focus.
        let button = |name: &str, path: &'static str, is_off: bool, msg: fn(usize) -> Msg| {
            let label = named(&["page-course-item-", name].concat());
            html! {
                <button type="button" class="icon-button" id={button_id(name, place)}
                    title={label.clone()} aria-label={label}
                    aria-disabled={is_off.then_some("true")}
                    onclick={ctx.link().callback(move |_| msg(place))}>
                    <svg class="icon stroked" viewBox="0 0 18 18" width="18" height="18"
                        aria-hidden="true"><path d={path} /></svg>
                </button>
            }
        };
        let onkeydown = ctx.link().batch_callback(move |event: KeyboardEvent| {
            let key = event.key();
            let moves = event.alt_key() && matches!(key.as_str(), "ArrowUp" | "ArrowDown");
            moves.then(|| event.prevent_default()).map(|()| Msg::Move(place, key == "ArrowUp"))
        });
        html! {
            <li key={item.key()} {onkeydown}>
                <div><b>{ &title }</b><small>{ item_details(item) }</small></div>
                <div class="course-item-buttons">
                    if item.assignment().is_some() {
                        { button("edit", PENCIL, false, |it| Msg::OpenAssignment(Some(it))) }
                    }
                    { button("up", "M4 11l5-5 5 5", place == 0, |it| Msg::Move(it, true)) }
                    { button("down", "M4 7l5 5 5-5", place == last, |it| Msg::Move(it, false)) }
                    { button("remove", "M5 5l8 8M13 5l-8 8", false, Msg::Remove) }
                </div>
                <input type="text" aria-label={named("page-course-item-note")}
                    placeholder={words::plain("page-course-note")}
                    value={self.draft.entry.items[place].note.clone()}
                    oninput={ctx.link().callback(move |it| Msg::Note(place, typed(&it)))} />
            </li>
        }
    }
}

fn button_id(name: &str, place: usize) -> String {
    format!("course-{name}-{place}")
}
