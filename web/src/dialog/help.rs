//! Help: what the marks on the stage mean, all keyboard shortcuts, and use without a network.

use super::Modal;
use super::offline::OfflineCopy;
use crate::actions::keyboard_shortcuts::SHORTCUTS;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::page_url;
use yew::prelude::*;

/// What the dialog is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The legend, if the page has a stage.
    #[prop_or_default]
    pub(crate) children: Html,
    /// The URL of the page of the manual that explains what is open.
    pub(crate) manual: &'static str,
    /// The shortcuts of the page, in the format of [`SHORTCUTS`].
    pub(crate) keys: &'static [(&'static str, &'static str)],
    /// Whether single keys are shortcuts.
    pub(crate) shortcuts: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The legend, the list of shortcuts, and the switch for those with a single key.
#[component]
pub(crate) fn Help(props: &Props) -> Html {
    let shortcuts = props.shortcuts;
    let onchange = props.send.reform(move |_: Event| UserAction::Shortcuts(!shortcuts));
    let key = |key: &str| match key {
        "/" => html! { <>{ "/ " }</> },
        _ => html! { <kbd>{ key.to_owned() }</kbd> },
    };
    let row = |(keys, description): &(&str, &str)| {
        html! {
            <tr>
                <th scope="row">{ for keys.split(' ').map(key) }</th>
                <td>{ words::plain(description) }</td>
            </tr>
        }
    };
    html! {
        <Modal title={words::plain("page-help")} send={props.send.clone()}>
            <p>{ words::plain("page-help-about") }</p>
            { super::manual::link(props.manual) }
            // A frame has no header, and so no menu.
            if page_url::view_options().embed {
                { super::language_choice::view() }
            }
            { props.children.clone() }
            <h3>{ words::plain("page-keys") }</h3>
            <table class="shortcut-table"><tbody>{ for props.keys.iter().map(row) }</tbody></table>
            <label class="checkbox-row">
                <input type="checkbox" checked={shortcuts} {onchange} />
                { words::plain("page-keys-on") }
            </label>
            // The page of a swarm has fewer shortcuts, and nothing to draw on.
            <p class="secondary-text" hidden={props.keys.len() < SHORTCUTS.len()}>
                { words::plain("page-keys-mouse") }
            </p>
            <h3>{ words::plain("page-offline") }</h3>
            <OfflineCopy />
        </Modal>
    }
}
