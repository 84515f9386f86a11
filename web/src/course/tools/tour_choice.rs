//! A tour in the editor's list of what can be added, with its chapters folded away.

use super::adding::{choice_button, view_choice};
use crate::base::words;
use crate::course::parts::{item_details, item_title};
use crate::course::tour_item::chapters;
use crate::widgets::icons::{Icon, icon};
use faultline_teaching::course::Item;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// The whole tour.
    pub(super) item: Item,
    /// The keys of the items that the course has.
    pub(super) keys: Vec<String>,
    pub(super) add: Callback<Item>,
}

#[component]
pub(super) fn TourChoice(Props { item, keys, add }: &Props) -> Html {
    let unfolded = use_state(|| false);
    let Some(part) = item.tour_part() else { return Html::default() };
    let is_in = |item: &Item| keys.iter().any(|key| key == item.key());
    let adding = |item: Item| add.reform(move |()| item.clone());
    let chapter =
        |it: Item| view_choice(&item_title(&it), &item_details(&it), is_in(&it), adding(it));
    let (title, label, is_unfolded) =
        (item_title(item), words::plain("page-course-chapters"), *unfolded);
    let name = [&label, ": ", &title].concat();
    html! {
        <li class="tour-choice">
            { choice_button(&title, &item_details(item), is_in(item), adding(item.clone())) }
            <button type="button" class="quiet-button" aria-expanded={is_unfolded.to_string()}
                aria-label={name} onclick={move |_| unfolded.set(!is_unfolded)}>
                { label }{ icon(Icon::Chevron) }
            </button>
            if is_unfolded {
                <ul class="course-choices">{ for chapters(part.tour).into_iter().map(chapter) }</ul>
            }
        </li>
    }
}

/// Whether one item is a whole tour, and the other a chapter of it.
pub(super) fn overlap(one: &Item, other: &Item) -> bool {
    one.tour_part().zip(other.tour_part()).is_some_and(|(one, other)| {
        one.tour.id == other.tour.id && one.chapter.is_some() != other.chapter.is_some()
    })
}
