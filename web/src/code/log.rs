//! What the programs have logged up to the moment that is shown, and the selected message.

use super::Props;
use super::panel::{CodePanel, Msg, Visit};
use super::view::line_button;
use crate::actions::user_actions::Selection;
use crate::base::words;
use faultline_guests::code::{self, LogEntry};
use faultline_session::describe;
use yew::html::Scope;
use yew::prelude::*;

/// How many entries are shown: the latest ones.
const ENTRIES_MAX: usize = 100;

/// The log of the selected node, or of all. The newest entry is the last, and stays in sight.
pub(super) fn view(link: &Scope<CodePanel>, props: &Props) -> Html {
    let node = match props.selection {
        Some(Selection::Node(node)) => Some(node),
        _ => None,
    };
    let entries = props.lab.read(|session| code::log(session, node, ENTRIES_MAX));
    let names = props.lab.names();
    let title = node.map_or_else(
        || words::plain("page-code-log"),
        |node| words::say("page-code-log-of", &[("node", names.of(node).into())]),
    );
    let row = |entry: &LogEntry| {
        let LogEntry { event, moment, node, line, .. } = *entry;
        let visit = Visit { event, moment, node: Some(node), line, explains: false };
        html! {
            <li key={event} class={classes!(entry.is_failure.then_some("failure"))}>
                <button type="button" onclick={link.callback(move |_| Msg::Visit(visit))}>
                    <time>{ words::clock(moment.time) }</time>{ " " }
                    <b>{ names.of(node) }</b>{ " " }<span>{ &entry.text }</span>
                </button>
            </li>
        }
    };
    html! {
        <details class="code-log" open=true>
            <summary>
                <span>{ title }</span>
                if entries.is_empty() { { ": " }{ words::plain("page-code-log-empty") } }
            </summary>
            <div class="code-log-entries" hidden={entries.is_empty()}>
                <ol>{ for entries.iter().map(row) }</ol>
            </div>
        </details>
    }
}

/// The event in which the selected message was sent, and its title.
pub(super) fn selected_message(props: &Props) -> Option<(u32, String)> {
    let Some(Selection::Message(name)) = props.selection else { return None };
    let panel = props.lab.read(|session| describe::message_panel(session.timeline(), &name))?;
    Some((panel.sent_by?, panel.title))
}

/// The body of the selected message, and the line that has sent it.
pub(super) fn view_message(link: &Scope<CodePanel>, props: &Props) -> Html {
    let Some((event, title)) = selected_message(props) else { return Html::default() };
    let (body, line) = props.lab.read(|it| (code::body_of(it, event), code::line_of(it, event)));
    html! {
        <div class="code-message">
            <p>
                <b>{ title }</b>
                if let Some(line) = line {
                    <span>
                        { words::plain("page-code-sent-by") }{ " " }{ line_button(link, line) }
                    </span>
                }
            </p>
            <pre tabindex="0">{ body.unwrap_or_default() }</pre>
        </div>
    }
}
