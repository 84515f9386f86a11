//! Where the run in the playground comes from, and the button that leads back there.

use super::Props;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Command, Session};
use crate::base::words;
use crate::widgets::shared_widgets::playground_button;
use yew::prelude::*;

/// The line of a run that began elsewhere, under this title.
pub(crate) fn view(protocol: &'static str, title: &str, send: &Callback<UserAction>) -> Html {
    let text = words::say("page-playground-from", &[("title", words::translated(title).into())]);
    html! {
        <p class="run-origin">
            <span title={text.clone()}>{ text }</span>
            { playground_button(send, Some(protocol), "text-button", "page-playground-fresh") }
        </p>
    }
}

/// Leads to the story, or from a branch to what first happened and back.
pub(super) fn view_way_back(props: &Props<'_>) -> Html {
    let branches = props.lab.read(Session::branches);
    let show = |id| vec![UserAction::Do(Command::Branch(id)), UserAction::Do(Command::End)];
    // A frame has no tabs.
    let lacks_tab = props.carried_from.is_some() && props.options.embed;
    let (word, actions) = match &branches[..] {
        _ if props.lab.has_story() || lacks_tab => {
            ("page-story-return", vec![UserAction::OpenStories])
        }
        [first, .., last] if first.current => ("page-playground-to-what-if", show(last.id)),
        [first, _, ..] => ("page-playground-to-original", show(first.id)),
        _ => return Html::default(),
    };
    let send = props.send.clone();
    let onclick = move |_: MouseEvent| actions.iter().for_each(|action| send.emit(action.clone()));
    html! { <button type="button" class="to-story" {onclick}>{ words::plain(word) }</button> }
}
