//! *Your own code*: the editor beside the run, with the verdict and what the program has logged.
//!
//! All of it is the chunk `code_panel`. This file is the border: the pages call nothing else.

mod assignment;
mod editor;
mod exercise;
mod files;
mod kept;
mod log;
mod open_exercise;
mod panel;
mod reference;
mod search;
mod choice;
mod store;
mod verdict;
mod view;

pub(crate) use open_exercise::has_later_program;

use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::{browser_storage, engine, mount_page};
use crate::opening::scenario_loading::Preparing;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use std::cell::Cell;
use std::sync::Once;
use yew::prelude::*;

/// The link to it.
pub(crate) const LINK: &str = "p=code";

/// What the panel is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) selection: Option<Selection>,
    /// Whether the user may change the run.
    pub(crate) editable: bool,
    /// The story of the run, or else what a changed setting did.
    pub(crate) story: Html,
    pub(crate) send: Callback<UserAction>,
}

/// The functions of the chunk.
pub(crate) struct CodeChunk {
    prepare: fn() -> Preparing,
    pub(crate) view: fn(Props) -> Html,
}

static CODE: CodeChunk = CodeChunk {
    prepare: || {
        static TEXTS: Once = Once::new();
        TEXTS.call_once(|| {
            words::add(include_str!(concat!(env!("OUT_DIR"), "/code.txt")));
            // Without them the panel is ugly, and still works.
            let _ = mount_page::add_styles(include_str!("panel.css"));
        });
        Box::pin(async { engine::load().await.is_ok() })
    },
    view: |props| {
        // A host may name its student after the editor has opened with the browser's own code.
        let key = format!("{} {:?}", props.lab.number(), browser_storage::owner());
        html! { <panel::CodePanel {key} ..props /> }
    },
};

chunk!(code_panel, crate::code::CODE, crate::code::CodeChunk);

/// Whether the editor has another text than the program that runs.
#[derive(Default)]
struct HasChanges(Cell<bool>);

/// Whether the editor beside this run has changes that the run lacks.
pub(crate) fn has_changes(lab: &LabHandle) -> bool {
    lab.memory::<HasChanges>().0.get()
}

/// Loads the panel and the engine, without which no program opens.
pub(crate) fn load() -> Preparing {
    Box::pin(async {
        match code_panel::load().await.then(code_panel::loaded).flatten() {
            Some(chunk) => (chunk.prepare)().await,
            None => false,
        }
    })
}
