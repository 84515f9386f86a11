//! The banners which say that something is being loaded, or could not be.

use crate::actions::scenario_request::OpeningStatus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::unsaved_work;
use crate::opening::scenario_loading::missing_title;
use crate::widgets::shared_widgets::close_button;
use yew::prelude::*;

/// What is said if a chunk could not be loaded.
pub(crate) fn not_loaded() -> String {
    words::say("page-not-loaded", &[("protocol", words::plain("page-part").into())])
}

/// That a protocol is being loaded.
pub(crate) fn loading_text(protocol: &str) -> String {
    words::say("page-loading", &[("protocol", protocol.into())])
}

/// The message that something is being loaded, or cannot be.
pub(crate) fn opening_banner(status: &OpeningStatus, send: &Callback<UserAction>) -> Html {
    match status {
        OpeningStatus::Hidden => Html::default(),
        OpeningStatus::Slow(text) => loading_banner(text.clone()),
        OpeningStatus::NoScript(reason) => html! {
            <div class="banner" role="alert">
                <p>{ reason }</p>
                <button type="button" class="secondary-button"
                    onclick={send.reform(|_| UserAction::Save)}>
                    { words::plain("page-no-script-save") }
                </button>
                { close_button(send.reform(|_| UserAction::ShowOpening(OpeningStatus::Hidden))) }
            </div>
        },
        OpeningStatus::Failed(request) => {
            let again = request.clone();
            let try_again = send.reform(move |_| UserAction::Request(again.clone()));
            let wanted = request.clone();
            let reload = send.reform(move |_| UserAction::Reload(wanted.clone()));
            let close = send.reform(|_| UserAction::ShowOpening(OpeningStatus::Hidden));
            not_loaded_banner(missing_title(request), try_again, reload, close)
        }
    }
}

/// The message that something is being loaded.
pub(crate) fn loading_banner(text: String) -> Html {
    html! { <div class="banner" role="status"><p>{ text }</p></div> }
}

/// The message that something could not be loaded. It may help to reload the page.
pub(crate) fn not_loaded_banner(
    title: String,
    try_again: Callback<MouseEvent>,
    reload: Callback<MouseEvent>,
    close: Callback<MouseEvent>,
) -> Html {
    let button = |word: &str, onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="secondary-button" {onclick}>{ words::plain(word) }</button>
        }
    };
    let failure = words::say("page-not-loaded", &[("protocol", title.into())]);
    let warning = unsaved_work::exists().then(|| words::plain("page-reload-loses-work"));
    html! {
        <div class="banner" role="alert">
            <p>{ words::join_sentences([Some(failure), warning]) }</p>
            { button("page-try-again", try_again) }
            { button("page-reload", reload) }
            { close_button(close) }
        </div>
    }
}
