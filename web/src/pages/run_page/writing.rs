//! When the editor of scripts stands beside the run.

use super::RunPage;
use super::screen::Screen;
use crate::actions::course_place;
use crate::actions::user_actions::UserAction;
use crate::browser::page_url::ViewOptions;
use crate::script_editor::{self, ScriptEditorChunk};
use std::rc::Rc;
use yew::Html;

impl RunPage {
    /// The editor's functions, if it is open.
    pub(super) fn script_editor(&self) -> Option<&'static ScriptEditorChunk> {
        if self.screen.is_script() { script_editor::script_editor::loaded() } else { None }
    }

    /// Whether the editor carries out this action. An intervention becomes a line of its text.
    pub(super) fn is_for_script(&self, action: &UserAction) -> bool {
        self.script_editor().is_some_and(|editor| (editor.takes)(action))
    }

    /// The editor, if it is open.
    pub(super) fn view_script_editor(&self, playing: bool) -> Option<Html> {
        let (lab, view_version) = (self.lab.clone(), self.view_version);
        let Screen::Script(text) = &self.screen else { return None };
        let (text, send) = (text.clone(), self.common.send.clone());
        let props = script_editor::Props { text, lab, view_version, playing, send };
        Some((self.script_editor()?.view)(props))
    }

    /// The script of the run, if its reader may edit it. In a course it would give answers away.
    pub(super) fn script_to_edit(&self, options: &ViewOptions) -> Option<Rc<str>> {
        if self.screen.is_script()
            || self.tour().is_some()
            || !options.has_tools()
            || course_place::open().is_some()
        {
            return None;
        }
        self.lab.read(|session| session.opened_scenario().script().map(Into::into))
    }
}
