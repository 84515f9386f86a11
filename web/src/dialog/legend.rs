//! What the words and signs that are on the stage now mean.

use crate::stage::handling::mark_meanings;
use crate::state::lab_handle::LabHandle;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) lab: LabHandle,
}

/// A row for each. The run is paused while it is shown.
#[component]
pub(super) fn Legend(props: &Props) -> Html {
    let row =
        |[name, meaning]: [String; 2]| html! { <div><dt>{ name }</dt><dd>{ meaning }</dd></div> };
    let meanings = props.lab.read(mark_meanings::all);
    html! { <dl class="legend">{ for meanings.into_iter().map(row) }</dl> }
}
