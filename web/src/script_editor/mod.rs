//! The editor of scripts: the text beside the picture, which shows the moment of the cursor's line.
//!
//! All of it is the chunk `script_editor`. This file is the border: the first load calls nothing
//! else.

mod cursor;
mod drafts;
mod editor;
mod edits;
mod examples;
mod field;
mod moments;
mod name_dialog;
mod opening;
mod picture_actions;
mod remarks;
mod replay;
mod view;
mod written_down;

use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::{Tool, UserAction};
use crate::browser::chunk::chunk;
use crate::opening::scenario_loading::{LoadOutcome, Loading};
use crate::state::lab_handle::{LabHandle, ViewVersion};
use faultline_session::Session;
use std::rc::Rc;
use yew::prelude::*;

/// What the editor is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    /// The text with which it opens.
    pub(crate) text: Rc<str>,
    /// Whether the user returns to it, and finds the run at the same moment.
    pub(crate) resumes: bool,
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) playing: bool,
    /// The presenter's controls, while the page fills the screen.
    pub(crate) presenter: Option<Html>,
    pub(crate) send: Callback<UserAction>,
}

/// The functions of the chunk.
pub(crate) struct ScriptEditorChunk {
    open: fn(&mut ScenarioRequest, LoadOutcome) -> Loading<'_>,
    /// The text, the caption and the controls.
    pub(crate) view: fn(Props) -> Html,
    /// The first tools above the picture.
    pub(crate) tools: fn(&LabHandle, Option<Tool>, &Callback<UserAction>) -> Html,
    /// Carries out an action in the place of the page, and returns whether it did.
    pub(crate) takes: fn(&LabHandle, &UserAction) -> bool,
    /// Whether a text is one of the examples, and so not the work of the user.
    pub(crate) is_example: fn(&str) -> bool,
    /// The text as it is now.
    pub(crate) text: fn() -> Option<Rc<str>>,
    /// The action that opens a run in the editor, or says why not. Its protocol has to be loaded.
    pub(crate) write_down: fn(&Session) -> UserAction,
    /// The fragment that leads back to the text.
    pub(crate) fragment: fn() -> Option<String>,
}

static SCRIPT_EDITOR: ScriptEditorChunk = ScriptEditorChunk {
    open: |request, outcome| Box::pin(opening::open(request, outcome)),
    view,
    tools: picture_actions::tools,
    takes: editor::takes,
    write_down: written_down::write_down,
    is_example: examples::has,
    text: drafts::open_text,
    fragment: drafts::fragment,
};

chunk!(script_editor, crate::script_editor::SCRIPT_EDITOR, crate::script_editor::ScriptEditorChunk);

fn view(props: Props) -> Html {
    // Each text that is opened gets an editor of its own, also if it reads the same.
    let key = props.text.as_ptr().addr();
    html! { <editor::Editor {key} ..props /> }
}

/// Loads the editor, and gives the request its text. `outcome` stands if that fails, or if the
/// request has no script.
pub(crate) fn load(request: &mut ScenarioRequest, outcome: LoadOutcome) -> Loading<'_> {
    Box::pin(async {
        script_editor::load().await;
        match script_editor::loaded() {
            Some(chunk) => (chunk.open)(request, outcome).await,
            None => outcome,
        }
    })
}
