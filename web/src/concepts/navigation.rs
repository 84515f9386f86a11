//! Going from one page about concepts to another.

use crate::actions::concepts_page::ConceptsPage;
use crate::actions::course_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::widgets::header::in_this_tab;
use gloo::utils::document;
use yew::prelude::*;

/// Makes a link open its place without a change of the address, and without leaving a course.
pub(super) fn open_in_place(
    place: ConceptsPage,
    send: &Callback<UserAction>,
) -> Callback<MouseEvent> {
    let request = ScenarioRequest {
        adds_to_history: false,
        course: course_place::open(),
        ..ScenarioRequest::link(place.fragment())
    };
    in_this_tab(send, UserAction::Request(request))
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) place: String,
}

/// Scrolls to the top when another place is shown.
#[component]
pub(super) fn OpensAtTop(props: &Props) -> Html {
    use_effect_with(props.place.clone(), |_| scroll_to_top());
    Html::default()
}

pub(super) fn scroll_to_top() {
    for scrolled in [".document", ".concept-graph"] {
        if let Ok(Some(element)) = document().query_selector(scrolled) {
            element.set_scroll_top(0);
        }
    }
}
