//! The dialog “Can this break?”, which searches for a run that violates a property. It is a chunk
//! of the program, loaded when it first opens.

mod depth_chart;
mod every_order;
mod method;
mod parts;
mod random_runs;
mod search_dialog;

use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page::add_styles;
use crate::state::lab_handle::LabHandle;
use search_dialog::SearchDialog;
use std::sync::Once;
use yew::prelude::*;

/// Draws the dialog.
pub(crate) type ViewSearch = fn(&LabHandle, &Callback<UserAction>) -> Html;

static VIEW: ViewSearch = |lab, send| {
    static STYLES_AND_TEXTS: Once = Once::new();
    STYLES_AND_TEXTS.call_once(|| {
        // Without its styles the dialog is ugly, and still works.
        let _ = add_styles(include_str!("search.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/search.txt")));
    });
    html! { <SearchDialog lab={lab.clone()} send={send.clone()} /> }
};

chunk!(searches, crate::search::VIEW, crate::search::ViewSearch);
