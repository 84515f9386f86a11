//! The ways from the settings to other panels, other groups of settings, and the run as it was.

use super::settings::SettingsProps;
use crate::actions::user_actions::{Tab, UserAction};
use crate::base::words;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Buttons that scroll to the groups: there are too many settings to see them all.
pub(super) fn view_group_links() -> Html {
    let button = |id: &str| {
        let name = words::plain(id);
        let title = name.clone();
        let onclick = Callback::from(move |event: MouseEvent| {
            let button: Option<Element> = event.target().and_then(|it| it.dyn_into().ok());
            let panel = button.and_then(|button| button.closest(".settings").ok()?);
            let Some(legends) = panel.and_then(|it| it.query_selector_all("legend").ok()) else {
                return;
            };
            let legends = (0..legends.length()).filter_map(|place| legends.item(place));
            let named = legends.filter(|it| it.text_content().as_deref() == Some(&title));
            for legend in named.filter_map(|it| it.dyn_into::<HtmlElement>().ok()) {
                legend.scroll_into_view();
                // Without the focus a keyboard goes on from the button.
                let _ = legend.focus();
            }
        });
        html! { <button type="button" class="text-button" {onclick}>{ name }</button> }
    };
    let groups = ["protocol", "network", "others", "interventions", "break"];
    let groups = groups.map(|group| button(&["page-settings-", group].concat()));
    html! { <p class="group-links">{ for groups }</p> }
}

/// On narrow windows, where the tabs have no space for them: the ways to the other panels of this
/// chunk.
pub(super) fn other_tabs(props: &SettingsProps) -> Html {
    let button = |tab: Tab, word: &str| {
        let onclick = props.send.reform(move |_: MouseEvent| UserAction::OpenTab(Some(tab)));
        html! { <button type="button" {onclick}>{ words::plain(word) }</button> }
    };
    html! {
        <div class="other-tabs">
            { button(Tab::ManyRuns, "page-many-runs") }
        </div>
    }
}

/// The way back to the run as it was before its settings changed.
pub(super) fn back_button(props: &SettingsProps) -> Html {
    let onclick = props.send.reform(|_: MouseEvent| UserAction::ShowOtherRun);
    let word = match props.lab.shows_changed_run() {
        true => "page-settings-back",
        false => "page-settings-forth",
    };
    html! {
        <button type="button" class="back-to-run" hidden={!props.lab.has_earlier_run()} {onclick}>
            { words::plain(word) }
        </button>
    }
}
