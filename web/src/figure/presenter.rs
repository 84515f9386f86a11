//! The controls that a lecturer needs on a projector: the speed, help and a way out.

use super::footer::add_styles_and_texts;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use crate::widgets::playback_controls::{next_tempo, tempo_number};
use yew::prelude::*;

/// The speed of a run or a swarm.
#[derive(Clone, PartialEq)]
pub(crate) struct Speed {
    pub(crate) text: String,
    pub(crate) is_slowest: bool,
    pub(crate) is_fastest: bool,
}

impl Speed {
    pub(super) fn of_run(lab: &LabHandle) -> Self {
        let tempo = lab.read(|session| session.playback().tempo());
        let [is_slowest, is_fastest] = [-1, 1].map(|by| next_tempo(tempo, by) == tempo);
        Self { text: tempo_number(tempo), is_slowest, is_fastest }
    }
}

/// The speed, *Help* and *Exit*.
pub(super) fn view(speed: &Speed, send: &Callback<UserAction>) -> Html {
    add_styles_and_texts();
    let button = |word, action: UserAction, is_idle: bool| {
        let onclick = send.reform(move |_: MouseEvent| action.clone());
        html! {
            <button type="button" aria-disabled={is_idle.then_some("true")} {onclick}>
                { words::plain(word) }
            </button>
        }
    };
    html! {
        <div class="presenter">
            { button("page-present-slower", UserAction::ChangeSpeed(-1), speed.is_slowest) }
            <output aria-label={words::plain("page-tempo")}>{ &speed.text }</output>
            { button("page-present-faster", UserAction::ChangeSpeed(1), speed.is_fastest) }
            { button("page-help", UserAction::ShowDialog(Some(Dialog::Help)), false) }
            { button("page-present-exit", UserAction::FullScreen, false) }
        </div>
    }
}
