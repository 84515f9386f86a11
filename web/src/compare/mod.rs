//! *Compare*: the reader's actions under every value of one setting, each run a dot that opens it.
//!
//! It is the chunk `compare_pane`, and takes the place of the stage. To the address and the history
//! it is a question like those of the tab *Ask*.

mod choices;
mod dots;
mod pane;
mod view;

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page::add_styles;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use std::sync::Once;
use yew::prelude::*;

/// What the pane is given.
#[derive(Clone, Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    /// What follows `ask=` in the link. The pane changes it with [`UserAction::Ask`].
    pub(crate) question: String,
    /// Whether the reader may change what is compared.
    pub(crate) editable: bool,
    /// Whether the reader has opened it from the run, and not by a link.
    pub(crate) came_from_run: bool,
    /// Whether the dialog *Share* is open.
    pub(crate) is_sharing: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The functions of the chunk.
pub(crate) struct CompareChunk {
    pub(crate) view: fn(Props) -> Html,
}

static COMPARE: CompareChunk = CompareChunk { view };

chunk!(compare_pane, crate::compare::COMPARE, crate::compare::CompareChunk);

fn view(props: Props) -> Html {
    static STYLES_AND_TEXTS: Once = Once::new();
    STYLES_AND_TEXTS.call_once(|| {
        // Without its styles it has no dots, and still has its numbers.
        let _ = add_styles(include_str!("compare.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/compare.txt")));
    });
    let key = props.lab.number();
    html! { <pane::Pane {key} ..props /> }
}
