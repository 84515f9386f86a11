//! The menu *Examples*: a new script, the user's drafts, published runs, and each protocol.

use super::drafts;
use crate::actions::keyboard_shortcuts::close_drop_down;
use crate::base::words;
use crate::base::writing_direction::direction_of;
use crate::widgets::shared_widgets::drop_down;
use faultline_scenario::{protocol_title, script};
use yew::prelude::*;

/// How many characters of a line name a script.
const NAME_CHARS_MAX: usize = 60;

/// The example that a new user sees. Its protocol is in the first load.
pub(super) fn first() -> &'static str {
    script::examples().first().map_or("", |(_, text)| text)
}

/// A new script, which has only its first line.
pub(super) fn blank() -> &'static str {
    first().split_inclusive('\n').next().unwrap_or_default()
}

/// Whether the menu has this text anyway.
pub(super) fn has(text: &str) -> bool {
    text == blank() || script::examples().iter().any(|(_, example)| *example == text)
}

/// The title of a script, or else its first line.
pub(super) fn name(text: &str) -> String {
    let name = faultline_script::title(text).or_else(|| faultline_script::first_line(text));
    name.as_deref().unwrap_or(text.trim()).chars().take(NAME_CHARS_MAX).collect()
}

/// What the menu is given. It is not redrawn while the user types.
#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) choose: Callback<String>,
    /// Deletes the open script, if that is a draft.
    pub(super) delete: Option<Callback<()>>,
}

/// The menu.
#[component]
pub(super) fn Examples(props: &Props) -> Html {
    let item = |name: String, text: &str| {
        let text = text.to_owned();
        button(name, props.choose.reform(move |()| text.clone()))
    };
    let own: Vec<Html> = drafts::all().iter().map(|it| item(name(&it.text), &it.text)).collect();
    let topic = |name: &'static str| name.split_once('/').map(|(topic, _)| topic);
    let groups = script::examples().chunk_by(|one, other| topic(one.0) == topic(other.0));
    let groups = groups.enumerate().map(|(index, examples)| match topic(examples[0].0) {
        Some(topic) => {
            let title = script::protocol(topic).map_or_else(|| topic.to_owned(), protocol_title);
            group(title, index == 0, examples.iter().map(|(_, it)| item(name(it), it)).collect())
        }
        None => {
            let items = examples.iter().map(|(id, text)| item(protocol_title(id), text));
            group(words::plain("page-script-protocols"), false, items.collect())
        }
    });
    let items = html! {
        <>
            { item(words::plain("page-script-new"), blank()) }
            if let Some(delete) = props.delete.clone() {
                { button(words::plain("page-script-delete"), delete) }
            }
            if !own.is_empty() {
                { group(words::plain("page-script-drafts"), true, own.into_iter().collect()) }
            }
            <>{ for groups }</>
        </>
    };
    // The drafts are read again whenever the menu opens.
    let redraw = use_force_update();
    let label = words::plain("page-script-examples").into();
    html! {
        <div onclick={move |_: MouseEvent| redraw.force_update()}>
            { drop_down("script-examples", None, label, items) }
        </div>
    }
}

fn group(title: String, open: bool, items: Html) -> Html {
    html! { <details {open}><summary>{ title }</summary>{ items }</details> }
}

fn button(name: String, chosen: Callback<()>) -> Html {
    let onclick = chosen.reform(|_: MouseEvent| drop(close_drop_down(None)));
    html! { <button type="button" dir={direction_of(&name)} {onclick}>{ &name }</button> }
}
