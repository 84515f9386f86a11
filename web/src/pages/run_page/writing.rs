//! When the editor of scripts stands beside the run.

use super::overlays::ChunkStatus;
use super::screen::Screen;
use super::{Msg, RunPage};
use crate::actions::course_place;
use crate::actions::user_actions::UserAction;
use crate::browser::page_url::ViewOptions;
use crate::browser::run_chunks::load_protocol;
use crate::opening::scenario_loading::SLOW_MS;
use crate::pages::page::Page;
use crate::script_editor::{self, ScriptEditorChunk};
use faultline_session::Command;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::{Context, Html};

impl RunPage {
    /// The editor's functions, if it is open.
    pub(super) fn script_editor(&self) -> Option<&'static ScriptEditorChunk> {
        if self.screen.is_script() { script_editor::script_editor::loaded() } else { None }
    }

    /// Whether the editor carries out this action. An intervention becomes a line of its text.
    pub(super) fn is_for_script(&self, action: &UserAction) -> bool {
        self.script_editor().is_some_and(|editor| (editor.takes)(&self.lab, action))
    }

    /// Opens the branch that is shown in the editor, at the moment that is shown.
    pub(super) fn write_down(&mut self, ctx: &Context<Self>) {
        self.show_dialog(None);
        if self.screen.is_script() {
            return;
        }
        self.command(Command::Pause);
        self.overlay_status = ChunkStatus::Hidden;
        let (lab, link, run) = (self.lab.clone(), ctx.link().clone(), self.lab.number());
        let slow = link.callback(|()| Msg::OverlayStatus(ChunkStatus::Slow));
        let timer = Timeout::new(SLOW_MS, move || slow.emit(()));
        spawn_local(async move {
            let is_loaded = script_editor::script_editor::load().await
                && load_protocol(lab.read(|session| session.timeline().protocol())).await;
            drop(timer);
            link.send_message(Msg::PartLoaded);
            link.send_message(match script_editor::script_editor::loaded() {
                // The reader has opened something else meanwhile.
                _ if run != lab.number() => return,
                Some(editor) if is_loaded => Msg::UserAction(lab.read(editor.write_down)),
                _ => Msg::OverlayStatus(ChunkStatus::Failed(UserAction::WriteDown)),
            });
        });
    }

    /// The editor, if it is open.
    pub(super) fn view_script_editor(&self, playing: bool) -> Option<Html> {
        let (lab, view_version) = (self.lab.clone(), self.view_version);
        let Screen::Script(text) = &self.screen else { return None };
        let (text, send) = (text.clone(), self.common.send.clone());
        let props = script_editor::Props {
            text,
            resumes: self.is_resumed,
            lab,
            view_version,
            playing,
            send,
        };
        Some((self.script_editor()?.view)(props))
    }

    /// The script of the run, if its reader may edit it.
    pub(super) fn script_to_edit(&self, options: &ViewOptions) -> Option<Rc<str>> {
        if self.screen.is_script()
            || self.tour().is_some()
            || course_place::open().is_some()
            || !course_place::offers_writing(options)
        {
            return None;
        }
        self.lab.read(|session| session.timeline().opened_scenario().script().map(Into::into))
    }
}
