//! Partitions the network without drawing: the user chooses a side for each node.

use super::Modal;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::state::lab_handle::LabHandle;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_session::{Command, describe};
use yew::prelude::*;

/// The names of the sides on offer.
const SIDES: [&str; 3] = ["A", "B", "C"];

/// What the dialog is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) send: Callback<UserAction>,
}

/// One row of radio buttons for each node.
#[component]
pub(crate) fn Partition(props: &Props) -> Html {
    let mut scene = props.lab.read(|session| describe::scene(session.timeline()));
    props.lab.read(|session| {
        let absent = session.timeline().absent_nodes();
        scene
            .nodes
            .retain(|node| !session.timeline().is_bystander(node.id) && !absent.contains(&node.id));
        scene.sides.retain(|side| side.iter().any(|node| !absent.contains(node)));
    });
    let side_of = use_state(|| {
        let side = |node: NodeId| scene.sides.iter().position(|side| side.contains(&node));
        let sides = scene.nodes.iter().map(|node| side(node.id).unwrap_or(0).min(SIDES.len() - 1));
        sides.collect::<Vec<_>>()
    });
    let groups: Vec<Vec<NodeId>> = (0..SIDES.len())
        .map(|side| {
            let members = scene.nodes.iter().zip(side_of.iter()).filter(|(_, at)| **at == side);
            members.map(|(node, _)| node.id).collect()
        })
        .filter(|group: &Vec<NodeId>| !group.is_empty())
        .collect();
    let one_side = groups.len() < 2;
    let apply = {
        let send = props.send.clone();
        Callback::from(move |_: MouseEvent| {
            send.emit(UserAction::Do(Command::Intervene(Input::cut(&groups))));
            send.emit(UserAction::PickTool(None));
            send.emit(UserAction::ShowDialog(None));
        })
    };
    let names = props.lab.names();
    let row = |index: usize, node: NodeId| {
        let choice = |(side, side_name): (usize, &&'static str)| {
            let state = side_of.clone();
            let onchange = Callback::from(move |_: Event| {
                let mut sides = (*state).clone();
                sides[index] = side;
                state.set(sides);
            });
            let name = format!("side-of-{node}");
            html! {
                <label>
                    <input type="radio" {name} checked={side_of[index] == side} {onchange} />
                    { *side_name }
                </label>
            }
        };
        html! {
            <fieldset class="side-choice">
                <legend>{ names.of(node) }</legend>
                <>{ for SIDES.iter().enumerate().map(choice) }</>
            </fieldset>
        }
    };
    html! {
        <Modal title={words::plain("page-sides")} send={props.send.clone()}>
            <p class="secondary-text">{ words::plain("page-sides-hint") }</p>
            <>{ for scene.nodes.iter().enumerate().map(|(index, node)| row(index, node.id)) }</>
            <button type="button" class="primary-button" disabled={one_side} onclick={apply}>
                { words::plain("page-sides-cut") }
            </button>
        </Modal>
    }
}
