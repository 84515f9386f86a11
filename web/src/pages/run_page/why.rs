//! Opens and closes the panel that answers *Why?*.

use super::RunPage;
use crate::actions::user_actions::Selection;
use crate::why::{Props, Question, why_panel};
use faultline_session::{Command, describe};
use yew::prelude::*;

impl RunPage {
    /// Opens the panel on an event, or else on the selection, or else on what is going on.
    pub(super) fn ask_why(&mut self, event: Option<u32>) {
        let event = event.or_else(|| {
            self.lab.read(|session| match self.selection()? {
                Selection::Node(node) => describe::last_event_at(session.timeline(), node),
                other => other.sending(session),
            })
        });
        self.menu = None;
        // The panel follows the run, and would leave the event at once.
        if event.is_some() && self.lab.read(|session| session.playback().playing()) {
            self.command(Command::Pause);
        }
        self.common.column.fold();
        let asked_at = self.lab.read(|session| session.timeline().event_count());
        self.why = Some(Question { event, asked_at, card: None });
    }

    /// Opens the panel with the rule of the open card.
    pub(super) fn ask_for_rule(&mut self, event: Option<u32>) {
        let card = self.menu;
        self.ask_why(event);
        self.why = self.why.map(|question| Question { card, ..question });
    }

    /// The panel, if it is open. It takes the place of any other view below the graph.
    pub(super) fn view_why(&self, editable: bool) -> Option<Html> {
        let (chunk, question) = why_panel::loaded().zip(self.why)?;
        let (lab, send) = (self.lab.clone(), self.common.send.clone());
        let (view_version, selection) = (self.view_version, self.menu);
        Some((chunk.view)(Props { lab, view_version, selection, question, editable, send }))
    }
}
