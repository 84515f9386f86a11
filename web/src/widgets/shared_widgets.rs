//! Parts that the page of a run and the page of a swarm have in common.

use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::widgets::icons::{Icon, icon};
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_sim::MarkLevel;
use web_sys::Element;
use yew::prelude::*;

/// The button that starts a run opened with `start=click`.
pub(crate) fn start_button(send: &Callback<UserAction>, hidden: bool) -> Html {
    html! {
        <button type="button" class="click-to-start primary-button" {hidden}
            onclick={send.reform(|_: MouseEvent| UserAction::PlayOrPause)}>
            { icon(Icon::Play) }{ words::plain("page-start-here") }
        </button>
    }
}

/// The button that opens the playground of a protocol, if there is one.
pub(crate) fn playground_button(
    send: &Callback<UserAction>,
    protocol: Option<&'static str>,
    class: &'static str,
    word: &str,
) -> Html {
    let Some(protocol) = protocol else { return Html::default() };
    let onclick = send.reform(move |_: MouseEvent| open_playground(protocol));
    html! { <button type="button" {class} {onclick}>{ words::plain(word) }</button> }
}

/// The action that opens the playground of a protocol.
pub(crate) fn open_playground(protocol: &str) -> UserAction {
    UserAction::Request(ScenarioRequest::library(protocol, start_scene(protocol)))
}

/// A button with a list that drops from it while the run goes on. `keyboard_shortcuts` closes it.
/// It needs a `name` if the styles may shorten its label.
pub(crate) fn drop_down(
    class: &'static str,
    name: Option<String>,
    label: Html,
    items: Html,
) -> Html {
    html! {
        <details class={classes!("drop-down", class)}>
            <summary class="quiet-button" title={name.clone()} aria-label={name}>
                { label }{ icon(Icon::Chevron) }
            </summary>
            <div class="menu-list">{ items }</div>
        </details>
    }
}

/// A message to the user, with a button that closes it.
pub(crate) fn banner(send: &Callback<UserAction>, text: Option<&str>) -> Html {
    html! {
        <div class="banner" role="alert" hidden={text.is_none()}>
            <p>{ text.unwrap_or_default() }</p>
            { close_button(send.reform(|_: MouseEvent| UserAction::Banner(None))) }
        </div>
    }
}

/// The cross in the corner of a dialog, a panel or the banner.
pub(crate) fn close_button(onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="icon-button" {onclick} aria-label={words::plain("page-close")}>
            { icon(Icon::Close) }
        </button>
    }
}

/// Brings the line that a selector finds into sight. It scrolls only the list, and not the page
/// that embeds this one.
pub(crate) fn scroll_to_line(list: &NodeRef, selector: &str) {
    let Some(list) = list.cast::<Element>() else { return };
    let Ok(Some(line)) = list.query_selector(selector) else { return };
    let (seen, wanted) = (list.get_bounding_client_rect(), line.get_bounding_client_rect());
    if wanted.top() < seen.top() || wanted.bottom() > seen.bottom() {
        let distance = (wanted.top() + wanted.bottom() - seen.top() - seen.bottom()) / 2.0;
        list.set_scroll_top(list.scroll_top() + distance as i32);
    }
}

/// Scrolls the story or the tab so that this part of it can be seen, as far as it fits.
pub(crate) fn scroll_into_sight(part: Option<Element>) {
    let Some(part) = part else { return };
    let lists = ".caption-texts, .story-steps, .tour-card, .figure-caption, .tab-panel";
    let Ok(Some(list)) = part.closest(lists) else { return };
    let (seen, wanted) = (list.get_bounding_client_rect(), part.get_bounding_client_rect());
    let below = (wanted.bottom() - seen.bottom()).min(wanted.top() - seen.top());
    if below > 0.0 {
        list.set_scroll_top(list.scroll_top() + below as i32 + 8);
    }
}

/// The class for the colour of a milestone, in lists of events and on the timeline.
pub(crate) fn milestone_class(kind: MarkLevel) -> &'static str {
    match kind {
        MarkLevel::Disturbance => "disturbance",
        MarkLevel::Decision => "decision",
        MarkLevel::Leadership => "leadership",
        MarkLevel::Intervention => "intervention",
        MarkLevel::Broken => "broken",
    }
}
