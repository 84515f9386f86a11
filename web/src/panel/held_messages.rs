//! While the network holds messages, the user is the network: what waits for each node, and what
//! can be done with it.

use super::Props;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::lab::{Action, Command, Input, MessageState, NodeId, SceneMessage, Session};
use crate::base::words::{self, TextArgument};
use yew::prelude::*;

/// How many messages are listed.
const LISTED_MAX: usize = 40;

/// The panel; nothing unless messages are held.
#[component]
pub(crate) fn HeldMessages(props: &Props) -> Html {
    let scene = props.lab.read(Session::scene);
    if !scene.holding {
        return Html::default();
    }
    // Those under way wait as well: while the run is paused, they do not come nearer.
    let is_held = |message: &&SceneMessage| !matches!(message.fate, MessageState::Lost { .. });
    let mut held: Vec<&SceneMessage> = scene.messages.iter().filter(is_held).collect();
    let more = held.len().saturating_sub(LISTED_MAX);
    held.truncate(LISTED_MAX);
    let names = props.lab.names();
    let of_node = |node: NodeId| {
        let messages: Vec<_> = held.iter().filter(|message| message.name.to == node).collect();
        html! {
            <li key={node.0}>
                <b>{ names.of(node) }</b>
                { timers(props, node) }
                <>{ for (messages.len() > 1).then(|| drop_all(props, &messages)) }</>
                <ul>{ for messages.iter().map(|message| view_message(props, message)) }</ul>
            </li>
        }
    };
    html! {
        <section class="panel held-messages" aria-labelledby="held-title">
            <h2 id="held-title">{ words::plain("page-held") }</h2>
            <p class="secondary-text">{ words::plain("page-held-about") }</p>
            <>{ for (held.len() > 1).then(|| drop_all(props, &held.iter().collect::<Vec<_>>())) }</>
            <ol>{ for scene.nodes.iter().map(|node| of_node(node.id)) }</ol>
            { words::and_more(more) }
        </section>
    }
}

fn view_message(props: &Props, message: &SceneMessage) -> Html {
    let name = message.name;
    let select =
        props.send.reform(move |_: MouseEvent| UserAction::Select(Some(Selection::Message(name))));
    let panel = props.lab.read(|session| session.message_panel(&name));
    let (fields, data, actions) =
        panel.map(|it| (it.fields, it.data, it.actions)).unwrap_or_default();
    let mut text = words::say(
        "page-held-message",
        &[
            ("message", TextArgument::from(words::plain(message.word))),
            ("from", props.lab.names().of(name.from).into()),
        ],
    );
    // Most protocols begin with what tells messages of a kind apart: the term, the ballot.
    if let Some(first) = fields.first() {
        text = [&text, ", ", &first.label, " ", &first.value].concat();
    }
    let is_new = |carried: &&String| fields.first().is_none_or(|first| first.value != **carried);
    for carried in data.iter().filter(is_new) {
        text = [&text, ", ", carried].concat();
    }
    html! {
        <li key={format!("{name:?}")}>
            <button type="button" class="text-button" onclick={select}>{ text.clone() }</button>
            <span role="group" aria-label={text}>
                { for actions.iter().map(|action| view_action(props, action)) }
            </span>
        </li>
    }
}

/// The button that drops all of these messages, such as those of earlier terms.
fn drop_all(props: &Props, messages: &[&&SceneMessage]) -> Html {
    let drops = messages.iter().map(|message| Input::Drop { message: message.name });
    let drops: Vec<Input> = drops.collect();
    let onclick = props.send.reform(move |_: MouseEvent| UserAction::DoAll(drops.clone()));
    let word = words::plain("page-held-drop");
    html! { <button type="button" class="small-button" {onclick}>{ word }</button> }
}

/// The timers of a node, which the user can let run out.
fn timers(props: &Props, node: NodeId) -> Html {
    let actions = props.lab.read(|session| session.node_panel(node));
    let actions = actions.map(|panel| panel.actions).unwrap_or_default();
    let timers = actions.iter().filter(|action| matches!(action.input, Input::Fire { .. }));
    html! { <>{ for timers.map(|action| view_action(props, action)) }</> }
}

fn view_action(props: &Props, action: &Action) -> Html {
    let input = action.input.clone();
    let send = props.send.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        // What was under the pointer has made way for the next button.
        if event.detail() < 2 {
            send.emit(UserAction::Do(Command::Intervene(input.clone())));
        }
    });
    html! { <button type="button" class="small-button" {onclick}>{ &action.label }</button> }
}
