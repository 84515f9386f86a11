//! Puts the playground together: its column, and the bar with the protocol's buttons.

use super::controls::Controls;
use super::goals::Goals;
use super::sentences::Sentences;
use super::{Extent, Props, following};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{Dialog, Tab, UserAction};
use crate::base::lab::{Command, Session};
use crate::base::words;
use crate::browser::mount_page;
use crate::panel::settings;
use crate::state::lab_handle::opened_runs;
use faultline_lab::playground::ButtonRow;
use gloo::timers::callback::Timeout;
use std::sync::Once;
use yew::prelude::*;

pub(super) fn add_styles_and_texts() {
    static ADDED: Once = Once::new();
    ADDED.call_once(|| {
        settings::add_styles_and_texts();
        // Without its styles the playground is ugly, and still works.
        let _ = mount_page::add_styles(include_str!("playground.css"));
        let _ = mount_page::add_styles(include_str!("playground-sizes.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/playground.txt")));
    });
}

pub(super) fn view(props: &Props<'_>) -> Html {
    let Props { lab, send, options, .. } = *props;
    let shown = following::shown();
    let sentences = shown.clone().map(|(narration, _)| {
        let actions = (opened_runs(), lab.read(Session::intervention_count));
        html! { <Sentences {narration} names={lab.names()} {actions} send={send.clone()} /> }
    });
    if props.extent == Extent::Sentences {
        return html! { <div class="playground-strip">{ sentences }</div> };
    }
    let shown = shown.filter(|_| options.has_tools());
    let buttons = shown.iter().flat_map(|(narration, _)| &narration.buttons);
    let buttons: Html = buttons.map(|button| view_button(props, button)).collect();
    let needs_request = shown.as_ref().is_some_and(|(narration, _)| narration.needs_request);
    let experiments = shown.map(|(narration, setup)| {
        html! {
            <div class="experiments">
                <Controls lab={lab.clone()} {setup} send={send.clone()} />
                <Goals goals={narration.goals.clone()} />
            </div>
        }
    });
    html! {
        <>
            <section class="playground" aria-label={words::plain("page-playground")}>
                { sentences }
                { experiments.unwrap_or_default() }
                { view_footer(props) }
            </section>
            <section class="playground-buttons" hidden={!options.has_tools()}
                aria-label={words::plain("page-playground-buttons")}>
                { buttons }
                <p hidden={!needs_request}>{ words::plain("page-playground-needs-request") }</p>
            </section>
        </>
    }
}

fn view_button(props: &Props<'_>, button: &ButtonRow) -> Html {
    let (send, input) = (props.send.clone(), button.input.clone());
    let onclick = move |_: MouseEvent| {
        send.emit(UserAction::Do(Command::Intervene(input.clone())));
        send.emit(UserAction::Do(Command::Play));
    };
    html! { <button type="button" class="primary-button" {onclick}>{ &button.label }</button> }
}

/// The buttons that lead to the search, back to the start or the story, and to the other panels.
fn view_footer(props: &Props<'_>) -> Html {
    let Props { lab, send, options, details, .. } = *props;
    let (has_story, has_tools) = (lab.has_story(), options.has_tools());
    let search = send.reform(|_: MouseEvent| UserAction::ShowDialog(Some(Dialog::Search)));
    let go_back = send.reform(move |_: MouseEvent| match has_story {
        true => {
            // This button is about to go, and the story's takes over the focus.
            let next = || gloo::utils::document().query_selector(".story-continue").ok().flatten();
            Timeout::new(0, move || focus(next())).forget();
            UserAction::Do(Command::ReturnToStory)
        }
        false => following::start_again(),
    });
    let back = if has_story { "page-story-return" } else { "page-playground-again" };
    let send = send.clone();
    let toggle_details = move |_: MouseEvent| {
        send.emit(UserAction::ShowDetails(!details));
        send.emit(UserAction::OpenTab((!details && has_tools).then_some(Tab::Settings)));
    };
    html! {
        <div class="playground-footer">
            <button type="button" class={classes!(has_story.then_some("to-story"))}
                hidden={!has_story && !has_tools} onclick={go_back}>
                { words::plain(back) }
            </button>
            <button type="button" class="to-search" hidden={!has_tools} onclick={search}>
                { words::plain("page-playground-search") }
            </button>
            <button type="button" class="to-details" hidden={!options.panels.has_column()}
                aria-expanded={details.to_string()} onclick={toggle_details}>
                { words::plain("page-playground-details") }
            </button>
        </div>
    }
}
