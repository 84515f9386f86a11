//! The panel that answers *Why?* with a sequence diagram, and *By which rule?* with
//! a line of pseudocode. All of it is the chunk `why_panel`.

mod cause_chain;
mod code_line;
mod panel;
mod rule;
mod subject;

pub(crate) use code_line::CodeLine;

use crate::actions::user_actions::{LowerView, Selection, Topic, UserAction};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page;
use crate::chrome::Permissions;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use panel::WhyPanel;
use std::sync::Once;
use yew::prelude::*;

/// What the reader has asked about.
#[derive(Clone, PartialEq, Default)]
pub(crate) struct Question {
    pub(crate) topic: Topic,
    /// How many events had happened. At any other moment the panel follows the run.
    pub(crate) asked_at: u32,
}

/// What the panel is given.
#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub(crate) lab: LabHandle,
    pub(crate) view_version: ViewVersion,
    pub(crate) question: Question,
    /// The subject of the open card.
    pub(crate) selection: Option<Selection>,
    pub(crate) may: Permissions,
    /// Whether the reader can choose what the stage shows.
    pub(crate) has_views: bool,
    pub(crate) lower_view: Option<LowerView>,
    pub(crate) send: Callback<UserAction>,
}

/// The functions of the chunk.
pub(crate) struct WhyChunk {
    pub(crate) view: fn(Props) -> Html,
    /// Marks the causes in the view *Sequence*, or none if the panel is closed. Returns whether the
    /// stage has to be drawn again.
    pub(crate) mark_causes: fn(&LabHandle, Option<Props>) -> bool,
    /// Whether there is an answer for the step of a story that is read.
    pub(crate) step_has_causes: fn(&LabHandle) -> bool,
}

static PANEL: WhyChunk = WhyChunk {
    view: |page| {
        add_styles_and_texts();
        // The subject can change while the run stands still, so it is read with the page.
        let subject = std::rc::Rc::new(subject::of(&page));
        html! { <WhyPanel {page} {subject} /> }
    },
    mark_causes: |lab, page| {
        lab.mark_causes(page.as_ref().map(subject::causes).unwrap_or_default())
    },
    step_has_causes: |lab| lab.read(faultline_explain::why::step_has_causes),
};

/// To be called before the panel or a [`CodeLine`] is shown.
pub(crate) fn add_styles_and_texts() {
    static ADDED: Once = Once::new();
    ADDED.call_once(|| {
        crate::widgets::run_data::add_styles();
        // Without them the panel is ugly, and still there.
        let _ = mount_page::add_styles(include_str!("why.css"));
        words::add(include_str!(concat!(env!("OUT_DIR"), "/why.txt")));
    });
}

chunk!(why_panel, crate::why::PANEL, crate::why::WhyChunk);
