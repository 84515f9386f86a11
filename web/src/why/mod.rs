//! The panel that answers *Why?* with a sequence diagram, and *By which rule?* with
//! a line of pseudocode. All of it is the chunk `why_panel`.

mod cause_chain;
mod code_line;
mod panel;
mod rule;

pub(crate) use code_line::CodeLine;

use crate::actions::user_actions::{Selection, UserAction};
use crate::base::words;
use crate::browser::chunk::chunk;
use crate::browser::mount_page;
use crate::chrome::Permissions;
use crate::state::lab_handle::{LabHandle, ViewVersion};
use faultline_explain::why;
use panel::WhyPanel;
use std::sync::Once;
use yew::prelude::*;

/// What the reader has asked about.
#[derive(Clone, Copy, PartialEq, Default)]
pub(crate) struct Question {
    /// An event, or with `None` whatever is being explained.
    pub(crate) event: Option<u32>,
    /// How many events had happened. At any other moment the panel follows the run.
    pub(crate) asked_at: u32,
    /// The subject of the card whose rule is asked for.
    pub(crate) card: Option<Selection>,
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
    pub(crate) send: Callback<UserAction>,
}

/// The function of the chunk.
pub(crate) struct WhyChunk {
    pub(crate) view: fn(Props) -> Html,
}

static PANEL: WhyChunk = WhyChunk {
    view: |page| {
        add_styles_and_texts();
        // The explanation can change while the run stands still, so it is read with the page.
        let Question { event, asked_at, .. } = page.question;
        let explanation = page.lab.read_displayed(|session, display| {
            why::explanation_of(
                session,
                display,
                if session.timeline().event_count() == asked_at { event } else { None },
            )
        });
        html! { <WhyPanel {page} {explanation} /> }
    },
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
