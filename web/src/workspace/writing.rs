//! When the editor of scripts stands beside the run.

use super::overlays::ChunkStatus;
use super::{Msg, Workspace};
use crate::actions::user_actions::UserAction;
use crate::browser::run_chunks::load_protocol;
use crate::chrome::Mode;
use crate::opening::scenario_loading::SLOW_MS;
use crate::script_editor::{self, ScriptEditorChunk};
use crate::state::lab_handle::LabHandle;
use faultline_session::Command;
use gloo::timers::callback::Timeout;
use wasm_bindgen_futures::spawn_local;
use yew::Html;

impl Workspace {
    /// The editor's functions, if it is open.
    pub(super) fn script_editor(&self) -> Option<&'static ScriptEditorChunk> {
        if self.visit().mode.is_script() { script_editor::script_editor::loaded() } else { None }
    }

    /// Whether the editor carries out this action. An intervention becomes a line of its text.
    pub(super) fn is_for_script(&self, action: &UserAction) -> bool {
        let open = self.script_editor().zip(self.visit().run.lab());
        open.is_some_and(|(editor, lab)| (editor.takes)(lab, action))
    }

    /// Opens the branch that is shown in the editor, at the moment that is shown.
    pub(super) fn write_down(&mut self, lab: &LabHandle) {
        self.show_dialog(None);
        if self.visit().mode.is_script() {
            return;
        }
        self.command(lab, Command::Pause);
        self.overlay_status = ChunkStatus::Hidden;
        let (lab, link) = (lab.clone(), self.link.clone());
        let slow = link.callback(|()| Msg::OverlayStatus(ChunkStatus::Slow));
        let timer = Timeout::new(SLOW_MS, move || slow.emit(()));
        spawn_local(async move {
            let is_loaded = script_editor::script_editor::load().await
                && load_protocol(lab.read(|session| session.timeline().protocol())).await;
            drop(timer);
            link.send_message(Msg::PartLoaded);
            let is_shown = link.get_component().is_some_and(|page| page.lab() == Some(lab.clone()));
            link.send_message(match script_editor::script_editor::loaded() {
                // The reader has opened something else meanwhile.
                _ if !is_shown => return,
                Some(editor) if is_loaded => Msg::UserAction(lab.read(editor.write_down)),
                _ => Msg::OverlayStatus(ChunkStatus::Failed(UserAction::WriteDown)),
            });
        });
    }

    /// The editor, if it is open.
    pub(super) fn view_script_editor(&self, lab: &LabHandle, playing: bool) -> Option<Html> {
        let (lab, view_version) = (lab.clone(), self.view_version);
        let Mode::Script(text) = &self.visit().mode else { return None };
        let (text, send) = (text.clone(), self.send.clone());
        let props = script_editor::Props {
            text,
            resumes: self.visit().is_resumed,
            presenter: self.view_presenter(&lab),
            lab,
            view_version,
            playing,
            send,
        };
        Some((self.script_editor()?.view)(props))
    }
}
