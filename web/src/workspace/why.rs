//! Opens and closes the panel that answers *Why?*.

use super::Workspace;
use crate::actions::user_actions::Selection;
use crate::chrome::Chrome;
use crate::state::lab_handle::LabHandle;
use crate::why::{Props, Question, why_panel};
use faultline_session::{Command, describe};
use yew::prelude::*;

impl Workspace {
    /// Opens the panel on an event, or else on the selection, or else on what is going on.
    pub(super) fn ask_why(&mut self, lab: &LabHandle, event: Option<u32>) {
        let event = event.or_else(|| {
            lab.read(|session| match self.selection()? {
                Selection::Node(node) => describe::last_event_at(session.timeline(), node),
                other => other.sending(session),
            })
        });
        self.visits.shown.attention.menu = None;
        // The panel follows the run, and would leave the event at once.
        if event.is_some() && lab.read(|session| session.playback().playing()) {
            self.command(lab, Command::Pause);
        }
        let asked_at = lab.read(|session| session.timeline().event_count());
        self.visits.shown.why = Some(Question { event, asked_at, card: None });
    }

    /// Opens the panel with the rule of the open card.
    pub(super) fn ask_for_rule(&mut self, lab: &LabHandle, event: Option<u32>) {
        let card = self.visit().attention.menu;
        self.ask_why(lab, event);
        self.visits.shown.why = self.visit().why.map(|question| Question { card, ..question });
    }

    /// The panel, if it is open.
    pub(super) fn view_why(&self, lab: &LabHandle, chrome: Chrome) -> Option<Html> {
        let (chunk, question) = why_panel::loaded().zip(self.visit().why)?;
        let (lab, send) = (lab.clone(), self.send.clone());
        let (view_version, selection) = (self.view_version, self.visit().attention.menu);
        Some((chunk.view)(Props { lab, view_version, selection, question, may: chrome.may, send }))
    }
}
