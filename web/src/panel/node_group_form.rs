//! Setting a group of nodes apart from the others, as in a data centre of their own.

use crate::base::lab::NodeId;
use crate::base::node_names::NodeNames;
use crate::base::words;
use yew::prelude::*;

/// What the form is given.
#[derive(Properties, PartialEq)]
pub(super) struct NodeGroupFormProps {
    pub(super) names: NodeNames,
    pub(super) choose: Callback<Vec<NodeId>>,
}

/// A box for each node, and a button.
#[component]
pub(super) fn NodeGroupForm(props: &NodeGroupFormProps) -> Html {
    let chosen = use_state(Vec::<NodeId>::new);
    let node = |node: NodeId| {
        let is_chosen = chosen.contains(&node);
        let state = chosen.clone();
        let onchange = Callback::from(move |_: Event| {
            let mut nodes = (*state).clone();
            nodes.retain(|other| *other != node);
            if !is_chosen {
                nodes.push(node);
                nodes.sort_unstable();
            }
            state.set(nodes);
        });
        html! {
            <label>
                <input type="checkbox" checked={is_chosen} {onchange} />
                { props.names.of(node) }
            </label>
        }
    };
    let onclick = {
        let nodes = (*chosen).clone();
        props.choose.reform(move |_: MouseEvent| nodes.clone())
    };
    let is_group = !chosen.is_empty() && chosen.len() < props.names.0.len();
    let count = u32::try_from(props.names.0.len()).unwrap_or(u32::MAX);
    html! {
        <fieldset class="node-group">
            <legend>{ words::plain("page-settings-group") }</legend>
            <p class="secondary-text">{ words::plain("page-settings-group-hint") }</p>
            <div class="nodes">{ for (0..count).map(NodeId).map(node) }</div>
            <button type="button" class="primary-button" disabled={!is_group} {onclick}>
                { words::plain("page-settings-group-set") }
            </button>
        </fieldset>
    }
}
