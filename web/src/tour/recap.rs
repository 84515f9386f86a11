//! What the recap offers: the next tour, problems, stories that go further, and the playground.

use super::contents::Tour;
use crate::actions::course_place::{self, PRACTICE_LINK};
use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::reader::Button;
use crate::state::tours;
use crate::widgets::shared_widgets::open_playground;
use faultline_teaching::problem::kind_title;
use yew::prelude::*;

/// It opens the next tour, or the playground after the last one.
pub(super) fn main_button(tour: Tour) -> Button {
    let Some(next) = tour.next() else {
        return Button::new("page-playground-go", open_playground(tour.playground));
    };
    Button::new("page-tour-next", UserAction::Request(ScenarioRequest::link(tours::link(next.id))))
}

/// What is below the main button. Graded homework offers nothing that could be taken for a part
/// of it.
pub(super) fn view_offers(tour: Tour, send: &Callback<UserAction>) -> Html {
    if course_place::is_in_item() && course_place::is_graded() {
        return Html::default();
    }
    let button = |label: &str, action: UserAction| {
        let onclick = send.reform(move |_: MouseEvent| action.clone());
        html! { <button type="button" {onclick}>{ label }</button> }
    };
    let detour = |label: &str, request: ScenarioRequest| {
        let route =
            Route::Detour([words::plain("page-tour-return"), tour.name().to_owned()].into());
        let open = UserAction::Request(ScenarioRequest { route, ..request });
        html! { <li>{ button(label, open) }</li> }
    };
    let problems = tour.problems.iter().map(|&kind| {
        detour(&kind_title(kind), ScenarioRequest::link([PRACTICE_LINK, "=", kind].concat()))
    });
    let stories = tour.stories.iter().zip(tour.story_titles).filter_map(|(story, title)| {
        let (protocol, id) = story.split_once('/')?;
        Some(detour(words::translated(title), ScenarioRequest::library(protocol, id)))
    });
    html! {
        <div class="tour-offers">
            if let Some([_, title]) = course_place::next() {
                <p><b>{ title }</b></p>
            } else if let Some(next) = tour.next() {
                <p>
                    <b>{ words::translated(next.title) }</b>{ " · " }
                    { words::translated(next.subtitle) }
                </p>
            }
            if !tour.problems.is_empty() {
                <h3>{ words::plain("page-tour-problems") }</h3>
                <ul class="tour-problems">{ for problems }</ul>
            }
            <h3>{ words::plain("page-tour-stories") }</h3>
            <ul class="tour-stories">{ for stories }</ul>
            if tour.next().is_some() {
                { button(&words::plain("page-playground-go"), open_playground(tour.playground)) }
            }
        </div>
    }
}
