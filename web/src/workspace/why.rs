//! Opens and closes the panel that answers *Why?*.

use super::Workspace;
use crate::actions::allowed::Inspection;
use crate::actions::user_actions::Topic;
use crate::chrome::Chrome;
use crate::state::lab_handle::LabHandle;
use crate::why::{Props, Question, why_panel};
use faultline_session::Command;
use yew::prelude::*;

impl Workspace {
    pub(super) fn ask_why(&mut self, lab: &LabHandle, topic: Topic) {
        self.visits.shown.attention.menu = None;
        // The panel follows the run, and would leave its subject at once.
        if !matches!(topic, Topic::Current) && lab.read(|session| session.playback().playing()) {
            self.command(lab, Command::Pause);
        }
        let asked_at = lab.read(|session| session.timeline().event_count());
        self.visits.shown.why = Some(Question { topic, asked_at });
    }

    /// The panel, if it is open.
    pub(super) fn view_why(&self, lab: &LabHandle, chrome: Chrome) -> Option<Html> {
        Some((why_panel::loaded()?.view)(self.why_props(lab, chrome)?))
    }

    /// Lets the stage mark the causes for as long as the panel is open.
    pub(super) fn mark_causes(&mut self, lab: &LabHandle, chrome: Chrome) {
        if let Some(chunk) = why_panel::loaded()
            && (chunk.mark_causes)(lab, self.why_props(lab, chrome))
        {
            self.request_frame();
        }
    }

    fn why_props(&self, lab: &LabHandle, chrome: Chrome) -> Option<Props> {
        let visit = self.visit();
        Some(Props {
            question: visit.why.clone()?,
            lab: lab.clone(),
            view_version: self.view_version,
            selection: visit.attention.menu,
            may: chrome.may,
            has_views: chrome.inspection >= Inspection::State,
            lower_view: visit.view,
            send: self.send.clone(),
        })
    }
}
