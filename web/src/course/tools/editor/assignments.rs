//! How the editor of a course opens the form of an assignment, and takes its result.

use super::{Editor, Msg, button_id};
use crate::base::words;
use crate::course::parts::card;
use crate::course::shelf::{StoredItem, UnfinishedAssignment};
use crate::course::tools::Given;
use crate::course::tools::assignment::{AssignmentForm, FormEvent, new_spec};
use faultline_teaching::course::{ITEMS_MAX, Item};
use std::rc::Rc;
use yew::prelude::*;

const NEW_BUTTON: &str = "course-new-assignment";

impl Editor {
    /// Opens the assignment at this place, or a new one.
    pub(super) fn open_assignment(&mut self, place: Option<usize>) {
        let existing = place.and_then(|place| self.draft.items.get(place)?.assignment());
        let spec = existing.map_or_else(new_spec, |it| it.spec().clone());
        self.draft.entry.assignment = Some(UnfinishedAssignment { place, spec });
    }

    pub(super) fn handle_form(&mut self, event: FormEvent) {
        let Some(open) = &mut self.draft.entry.assignment else { return };
        let place = open.place.filter(|place| *place < self.draft.items.len());
        match event {
            FormEvent::Changed(spec) => {
                open.spec = spec;
                return;
            }
            FormEvent::Saved(assignment) => self.put_assignment(place, assignment.into()),
            FormEvent::Discarded => {}
        }
        self.draft.entry.assignment = None;
        self.focus = Some(place.map_or(NEW_BUTTON.to_owned(), |it| button_id("edit", it)));
    }

    fn put_assignment(&mut self, place: Option<usize>, item: Item) {
        let Some(place) = place else {
            return self.insert(usize::MAX, StoredItem::of(&item), item);
        };
        self.say("page-course-placed", &item, place);
        self.draft.entry.items[place].link = item.teachers_link();
        self.draft.items[place] = item;
    }

    /// The form, which takes the place of the editor while it is open.
    pub(super) fn view_assignment_form(&self, ctx: &Context<Self>) -> Option<Html> {
        let UnfinishedAssignment { place, spec } = self.draft.entry.assignment.clone()?;
        let others = self.draft.items.iter().enumerate().filter(|(other, _)| Some(*other) != place);
        let taken: Vec<String> = others.map(|(_, item)| item.key().to_owned()).collect();
        let send = ctx.link().callback(|event| Msg::Assignment(Box::new(event)));
        Some(html! { <AssignmentForm opened={Given(Rc::new(spec))} {taken} {send} /> })
    }

    pub(super) fn view_new_assignment(&self, ctx: &Context<Self>) -> Html {
        let disabled = self.draft.items.len() >= ITEMS_MAX;
        let content = html! {
            <>
                <p class="secondary-text">{ words::plain("page-assignment-about") }</p>
                <div class="course-buttons">
                    <button type="button" id={NEW_BUTTON} {disabled}
                        onclick={ctx.link().callback(|_| Msg::OpenAssignment(None))}>
                        { words::plain("page-assignment-new") }
                    </button>
                </div>
            </>
        };
        card("page-assignment-add", content)
    }
}
