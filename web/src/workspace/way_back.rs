//! The way back from a short visit, such as the run that answers a question.

use super::visit::Detour;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::widgets::icons::{Icon, icon};
use yew::prelude::*;

pub(super) fn view(detour: &Detour, send: &Callback<UserAction>) -> Html {
    let request = ScenarioRequest::back(detour.to, &detour.link);
    let onclick = send.reform(move |_: MouseEvent| UserAction::Request(request.clone()));
    let [label, text] = (*detour.texts).clone();
    html! {
        <nav class="way-back" aria-label={label.clone()}>
            <button type="button" class="quiet-button" {onclick}>
                { icon(Icon::Chevron) }{ label }
            </button>
            <span>{ text }</span>
        </nav>
    }
}
