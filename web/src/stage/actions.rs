//! The actions for the selection, in a frame beside it.

use crate::actions::user_actions::{Selection, UserAction};
use crate::base::lab::{Action, Command, Input, NodeId, Session};
use crate::base::words::{self, TextArgument};
use crate::diagram::draw::link;
use crate::diagram::geometry::Point;
use crate::diagram::painter::link_state;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use web_sys::HtmlElement;
use yew::prelude::*;

/// What the actions are given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) playing: bool,
    pub(crate) selection: Option<Selection>,
    pub(crate) editable: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The buttons beside the selected node, message or link.
#[component]
pub(crate) fn SelectionActions(props: &Props) -> Html {
    let frame = use_node_ref();
    let content =
        props.selection.and_then(|selection| props.lab.read(|session| content(session, selection)));
    {
        let frame = frame.clone();
        let lab = props.lab.clone();
        let selection = props.selection;
        use_effect(move || {
            if let (Some(selection), Some(frame)) = (selection, frame.cast::<HtmlElement>()) {
                move_beside_selection(&lab, selection, &frame);
            }
        });
    }
    let hidden = content.is_none();
    let (title, actions, why) = content.unwrap_or_default();
    let actions = if props.editable { actions } else { vec![] };
    let onclick = |action: UserAction| props.send.reform(move |_: MouseEvent| action.clone());
    html! {
        <div class="actions" role="group" aria-label={title.clone()} ref={frame} {hidden}>
            <div class="actions-head">
                <p>{ title }</p>
                <button type="button" class="explain-button" hidden={why.is_none()}
                    onclick={onclick(UserAction::Explain(why))}>
                    { words::plain("page-why") }
                </button>
            </div>
            // The keys keep the pressed button and its focus when the list changes.
            { for actions.into_iter().enumerate().map(|(place, action)| html! {
                <button type="button" key={place}
                    onclick={onclick(UserAction::Do(Command::Intervene(action.input)))}>
                    { action.label }
                </button>
            }) }
        </div>
    }
}

/// A title, the actions, and the event that “Why?” explains.
type ActionsContent = (String, Vec<Action>, Option<u32>);

fn content(session: &Session, selection: Selection) -> Option<ActionsContent> {
    match selection {
        Selection::Node(node) => {
            let panel = session.node_panel(node)?;
            Some((panel.title, panel.actions, panel.last_event))
        }
        Selection::Message(name) => {
            let panel = session.message_panel(&name)?;
            Some((panel.title, panel.actions, panel.sent_by))
        }
        Selection::Link(a, b) => Some((link_title(a, b), link_actions(session, a, b), None)),
    }
}

fn link_title(a: NodeId, b: NodeId) -> String {
    words::say(
        "page-link",
        &[("one", TextArgument::from(a.to_string())), ("other", b.to_string().into())],
    )
}

fn link_actions(session: &Session, a: NodeId, b: NodeId) -> Vec<Action> {
    let cut = |from: NodeId, to: NodeId, both: bool| Action {
        label: link_direction_label(
            if both { "page-link-cut" } else { "page-link-cut-one" },
            from,
            to,
        ),
        input: Input::CutLink { from, to, both },
    };
    let heal = |from: NodeId, to: NodeId, both: bool| Action {
        label: link_direction_label(
            if both { "page-link-heal" } else { "page-link-heal-one" },
            from,
            to,
        ),
        input: Input::HealLink { from, to, both },
    };
    match link_state(&session.scene(), a.index(), b.index()) {
        link::LinkState::Open => vec![cut(a, b, true), cut(a, b, false), cut(b, a, false)],
        link::LinkState::Cut => vec![heal(a, b, true), heal(a, b, false), heal(b, a, false)],
        link::LinkState::ForwardOnly => vec![heal(a, b, true), cut(a, b, true)],
        link::LinkState::BackwardOnly => vec![heal(a, b, true), cut(a, b, true)],
        link::LinkState::Partitioned => {
            vec![Action { label: words::plain("page-hint-heal"), input: Input::Heal }]
        }
    }
}

fn link_direction_label(id: &str, from: NodeId, to: NodeId) -> String {
    words::say(id, &[("from", TextArgument::from(from.to_string())), ("to", to.to_string().into())])
}

/// Moves the frame to where it covers as little as possible.
fn move_beside_selection(lab: &LabHandle, selection: Selection, frame: &HtmlElement) {
    let size = Point::new(frame.offset_width() as f32, frame.offset_height() as f32);
    let Some(corner) = lab.with_painter(|painter| painter.actions_corner(selection, size)) else {
        return;
    };
    let Some(corner) = corner else { return };
    crate::diagram::draw::move_html(frame, corner);
}
