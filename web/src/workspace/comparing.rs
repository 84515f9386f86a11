//! When *Compare* takes the place of the stage.
//!
//! A comparison is a question like those in `asking.rs`, except that it keeps the column.

use super::Workspace;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::chrome::{Chrome, Mode};
use crate::compare::{self, compare_pane};
use crate::state::lab_handle::LabHandle;
use faultline_session::Command;
use faultline_wasm::host_message::HostRequest;
use yew::Html;

impl Workspace {
    /// The pane, if it is open and its chunk is loaded.
    pub(super) fn view_comparison(&self, lab: &LabHandle, chrome: Chrome) -> Option<Html> {
        let props = compare::Props {
            question: self.visit().mode.comparison()?.to_owned(),
            lab: lab.clone(),
            view_version: self.view_version,
            editable: chrome.may.change,
            came_from_run: matches!(self.visit().mode, Mode::Ask { behind: Some(_), .. }),
            is_sharing: self.dialog.get() == Some(Dialog::Share),
            send: self.send.clone(),
        };
        Some((compare_pane::loaded()?.view)(props))
    }

    /// Brings the stage back before an action whose result only the stage can show.
    pub(super) fn leave_comparison_for(&mut self, action: &UserAction) {
        let needs_stage = match action {
            UserAction::Do(command) => {
                use Command::{InterveneAll, Pause, Play, Redo, Undo};
                !matches!(command, Pause | Play | Undo | Redo | InterveneAll(_))
            }
            UserAction::ShowTab(Some(_)) | UserAction::FindSetting(_) => self.chrome().hides_guide,
            UserAction::PlayOrPause
            | UserAction::ShowView(_)
            | UserAction::TurnPage(_)
            | UserAction::TurnStory(_)
            | UserAction::ShowBeside(..)
            | UserAction::Select(Some(_))
            | UserAction::PickTool(Some(_))
            | UserAction::Explain(Some(_))
            | UserAction::ExplainTopic(_)
            | UserAction::ExplainCurrent => true,
            _ => false,
        };
        if needs_stage && self.visit().mode.comparison().is_some() {
            self.ask(None);
        }
    }

    /// The same before the embedding page moves the run.
    pub(super) fn leave_comparison_for_host(&mut self, request: &HostRequest) {
        use HostRequest::{Play, Seek, Step, StepBack};
        let moves = matches!(request, Play | Step | StepBack | Seek { .. });
        if moves && self.visit().mode.comparison().is_some() {
            self.ask(None);
        }
    }

    /// Keeps the hidden run still, although a changed setting would let it play.
    pub(super) fn pause_behind_comparison(&mut self, lab: &LabHandle) {
        if self.visit().mode.comparison().is_some()
            && lab.read(|it| it.playback().playing() && !it.timeline().pending())
        {
            self.command(lab, Command::Pause);
        }
    }
}
