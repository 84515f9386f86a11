//! *Your own diagram*: the editor of space-time diagrams. It takes the place of the run, unless the
//! diagram has a story.
//!
//! All of it is the chunk `diagram_editor`. Its texts come with the protocol `diagram`.

mod board;
mod editor;
mod panel;

use crate::actions::user_actions::UserAction;
use crate::browser::chunk::chunk;
use crate::browser::mount_page;
use crate::opening::link_writing::link_writer;
use crate::opening::scenario_loading::Preparing;
use crate::state::lab_handle::LabHandle;
use std::sync::Once;
use yew::prelude::*;

/// What the editor is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    /// Whether the user may change the diagram. Events can always be selected.
    pub(crate) editable: bool,
    pub(crate) send: Callback<UserAction>,
}

/// The only function of the chunk.
pub(crate) type View = fn(Props) -> Html;

static VIEW: View = |props| {
    static STYLES: Once = Once::new();
    // Without them the text can still be edited.
    STYLES.call_once(|| drop(mount_page::add_styles(include_str!("editor.css"))));
    let key = props.lab.number();
    html! { <editor::Editor {key} ..props /> }
};

chunk!(diagram_editor, crate::own_diagram::VIEW, crate::own_diagram::View);

/// Loads the editor, and the writer of links, without which the address misses the first changes.
pub(crate) fn load() -> Preparing {
    Box::pin(async { link_writer::load().await && diagram_editor::load().await })
}
