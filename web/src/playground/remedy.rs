//! The button with which an explanation offers the setting that is meant for its trouble.

use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::browser::page_url;
use crate::state::lab_handle::LabHandle;
use faultline_explain::playground::{self, SentenceRow};
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
    pub(super) sentence: SentenceRow,
    /// The number of the run and its epoch, one of which changes with the settings.
    pub(super) run: (u32, u32),
    pub(super) send: Callback<UserAction>,
}

#[component]
pub(super) fn RemedyButton(props: &Props) -> Html {
    let Props { lab, sentence, run, send } = props;
    // A story is told for its own settings.
    let remedy = use_memo((sentence.id, *run, lab.has_story()), |(.., has_story)| {
        let is_free = !has_story && page_url::view_options().has_tools();
        is_free.then(|| lab.read(|session| playground::remedy_for(session, sentence))).flatten()
    });
    let Some(remedy) = &*remedy else { return Html::default() };
    let (setting, value) = (remedy.row.setting, remedy.value);
    let onclick = send.reform(move |event: MouseEvent| {
        // The button goes with the trouble, so the explanation takes the focus.
        let card = event.target_unchecked_into::<Element>().closest(".explanation");
        focus(card.ok().flatten().and_then(|card| card.first_element_child()));
        UserAction::Set(setting, value)
    });
    html! {
        <button type="button" class="text-button remedy" title={remedy.row.name.clone()} {onclick}>
            { &remedy.label }
        </button>
    }
}
