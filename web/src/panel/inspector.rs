//! The state of the selected node or message. What is on disk is separate from what is in memory,
//! and changes are marked.

use super::Props;
use crate::actions::user_actions::{Selection, UserAction};
use crate::base::node_names::NodeNames;
use crate::base::words::{self, TextArgument};
use crate::diagram::link_state::{LinkState, link_state};
use faultline_kernel::{CellState, NodeId, StoredIn};
use faultline_picture::{SceneMessage, SceneNode};
use faultline_scenario::FieldRow;
use faultline_session::{Session, describe};
use yew::prelude::*;

/// How many messages and how many links of a node are listed.
const LISTED_MAX: usize = 24;

/// The panel.
#[component]
pub(crate) fn Inspector(props: &Props) -> Html {
    let content = props.lab.read(|session| match props.selection {
        Some(Selection::Node(node)) => node_content(props, session, node),
        Some(Selection::Message(name)) => describe::message_panel(session.timeline(), &name)
            .map(|panel| (panel.title, message_fields(&panel.fields), html! {})),
        _ => None,
    });
    let Some((title, fields, more)) = content else { return Html::default() };
    html! { <section class="panel inspector" aria-label={title}>{ fields }{ more }</section> }
}

type InspectorContent = (String, Html, Html);

fn node_content(props: &Props, session: &Session, node: NodeId) -> Option<InspectorContent> {
    let timeline = session.timeline();
    let panel = describe::node_panel(timeline, node)?;
    let scene = describe::scene(timeline);
    let log = scene.nodes.get(node.index()).map(|node| log(session, node)).unwrap_or_default();
    let of_node = |message: &&SceneMessage| message.name.from == node || message.name.to == node;
    let messages: Vec<&SceneMessage> = scene.messages.iter().filter(of_node).collect();
    let absent = timeline.absent_nodes();
    let linked = |other: &NodeId| {
        *other != node
            && !absent.contains(other)
            && !scene.unlinked_pairs.contains(&(node.min(*other), node.max(*other)))
    };
    let open = |other: NodeId| link_state(&scene, node.index(), other.index()) == LinkState::Open;
    let others = scene.nodes.iter().map(|other| other.id).filter(linked);
    let others = others.map(|other| (open(other), other));
    let (intact, cut): (Vec<_>, Vec<_>) = others.partition(|(open, _)| *open);
    // Cut links come first, so that they are shown even if there are too many.
    let others = [cut, intact].concat();
    let more_messages = messages.len().saturating_sub(LISTED_MAX);
    let more_others = others.len().saturating_sub(LISTED_MAX);
    let names = NodeNames::of_run(session);
    let messages_shown =
        messages.iter().take(LISTED_MAX).map(|it| message_button(props, &names, it));
    let links = others.iter().take(LISTED_MAX).map(|it| link_button(props, &names, node, *it));
    let more = html! {
        <>
            { log }
            <h3>{ words::plain("page-messages") }</h3>
            <div class="message-list">
                <p class="secondary-text" hidden={!messages.is_empty()}>
                    { words::plain("page-messages-none") }
                </p>
                <>{ for messages_shown }</>
                { words::and_more(more_messages) }
            </div>
            <div class="link-list" hidden={scene.nodes.len() < 2}>
                <h3>{ words::plain("page-links") }</h3>
                <>{ for links }</>
                { words::and_more(more_others) }
            </div>
        </>
    };
    Some((panel.title, fields(&panel.fields), more))
}

fn message_button(props: &Props, names: &NodeNames, message: &SceneMessage) -> Html {
    let name = message.name;
    let send = props.send.clone();
    let onclick =
        Callback::from(move |_| send.emit(UserAction::Select(Some(Selection::Message(name)))));
    let args = [
        ("message", TextArgument::from(words::plain(message.word))),
        ("from", names.of(name.from).into()),
        ("to", names.of(name.to).into()),
    ];
    html! {
        <button type="button" class="text-button" {onclick}>
            { words::say("page-message", &args) }
        </button>
    }
}

/// A button that selects a link, for users without a pointer.
fn link_button(
    props: &Props,
    names: &NodeNames,
    node: NodeId,
    (open, other): (bool, NodeId),
) -> Html {
    let send = props.send.clone();
    let onclick =
        Callback::from(move |_| send.emit(UserAction::Select(Some(Selection::Link(node, other)))));
    let args = [("one", TextArgument::from(names.of(node))), ("other", names.of(other).into())];
    let name = words::say(if open { "page-link" } else { "page-link-broken" }, &args);
    html! {
        <button type="button" class={classes!((!open).then_some("broken"))} {onclick}
            aria-label={name.clone()} title={name}>{ names.of(other) }</button>
    }
}

fn fields(rows: &[FieldRow]) -> Html {
    let part = |stored_in: StoredIn, heading: &str| {
        let rows: Vec<&FieldRow> = rows.iter().filter(|row| row.stored_in == stored_in).collect();
        let hidden = rows.is_empty();
        html! {
            <tbody {hidden}>
                <tr class="storage-heading">
                    <th colspan="2" scope="rowgroup">{ words::plain(heading) }</th>
                </tr>
                <>{ for rows.into_iter().map(field) }</>
            </tbody>
        }
    };
    html! {
        <table class="field-table">
            { part(StoredIn::Disk, "page-on-disk") }
            { part(StoredIn::Memory, "page-in-memory") }
        </table>
    }
}

/// The card has a summary of them, so they are folded.
fn message_fields(rows: &[FieldRow]) -> Html {
    html! {
        <details hidden={rows.is_empty()}>
            <summary>{ words::plain("page-card-all-fields") }</summary>
            <table class="field-table"><tbody>{ for rows.iter().map(field) }</tbody></table>
        </details>
    }
}

fn field(row: &FieldRow) -> Html {
    let changed = row.changed.then(|| words::plain("page-changed"));
    html! {
        <tr class={if row.changed { "changed" } else { "" }}>
            <th scope="row">{ &row.label }</th>
            <td>
                { &row.value }
                <span class="visually-hidden">{ changed.unwrap_or_default() }</span>
            </td>
        </tr>
    }
}

/// All entries of the log, with index, term and command.
fn log(session: &Session, node: &SceneNode) -> Html {
    let cells = node.strip.iter().enumerate().map(|(index, cell)| {
        let (state_class, state) = match cell.state {
            CellState::Settled => ("committed", "page-cell-firm"),
            CellState::Tentative => ("uncommitted", "page-cell-open"),
        };
        let class = classes!("log-cell", crate::diagram::svg_element::hue(cell.hue), state_class);
        let text = faultline_lab::lower_views::entry_text(session, cell);
        let entry_index = node.strip_before + index as u64 + 1;
        html! {
            <li {class} title={words::plain(state)}>
                <small>{ entry_index }</small><b>{ cell.hue }</b><span>{ text }</span>
                <span class="visually-hidden">{ words::plain(state) }</span>
            </li>
        }
    });
    let before = (node.strip_before > 0).then(|| {
        words::say("page-strip-before", &[("count", TextArgument::from(node.strip_before))])
    });
    html! {
        <div class="log" hidden={node.strip.is_empty()}>
            <h3>{ words::plain("page-log") }<small>{ before.unwrap_or_default() }</small></h3>
            <ol start={(node.strip_before + 1).to_string()}>{ for cells }</ol>
        </div>
    }
}
