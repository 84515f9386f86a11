//! Carries out a change of settings.

use super::RunPage;
use crate::actions::setting_change::{Effect, SettingChange};
use crate::actions::user_actions::{LowerView, OtherRun, UserAction};
use crate::browser::page_url::{self, ViewOptions};
use crate::panel::change::{self, change_report};
use faultline_explain::settings::Setting;
use std::rc::Rc;
use yew::Html;

impl RunPage {
    /// Without its chunk, the change waits until that has been loaded.
    pub(super) fn set(&mut self, setting: Setting, value: u64) {
        if let Some(chunk) = change_report::loaded() {
            let keeps_time = self.why.is_some();
            self.common.send.emit((chunk.set)(&self.lab, setting, value, keeps_time));
        } else {
            self.waiting_settings.retain(|(waiting, _)| *waiting != setting);
            self.waiting_settings.push((setting, value));
        }
    }

    /// Makes the first change that has waited. The next one follows when that has been carried out,
    /// because it starts from the changed run.
    pub(super) fn set_waiting(&mut self) {
        let Some(chunk) = change_report::loaded() else { return };
        while !self.waiting_settings.is_empty() {
            let (setting, value) = self.waiting_settings.remove(0);
            let action = (chunk.set)(&self.lab, setting, value, self.why.is_some());
            let is_change = matches!(action, UserAction::Change(_));
            self.common.send.emit(action);
            if is_change {
                break;
            }
        }
    }

    pub(super) fn change(&mut self, change: Rc<SettingChange>, options: &ViewOptions) {
        let before = self.lab.view_version(self.view_version.epoch);
        match &change.effect {
            Effect::Replay(runs) => self.play_instead(runs[1].clone(), options),
            Effect::FromNowOn(inputs) => self.act(UserAction::DoAll(inputs.clone()), options),
        }
        // The session may have refused it.
        if self.lab.view_version(self.view_version.epoch) != before
            || self.lab.read(|session| session.timeline().pending())
        {
            self.lab.note_change(Some(change));
        }
        self.set_waiting();
    }

    /// The report of the last change, if it belongs in this place: the panel, or the column itself.
    pub(super) fn view_change(&self, is_in_panel: bool) -> Option<Html> {
        let report = change::view(&self.lab, &self.common.send)?;
        let options = self.options_of_run(&page_url::view_options());
        let has_panel = self.shows_panel() && options.panels.has_column();
        let prefers_panel = self.common.column.opened().is_some() || self.playground().is_none();
        (is_in_panel == (has_panel && prefers_panel)).then_some(report)
    }

    pub(super) fn show_beside(&mut self, other: OtherRun, options: &ViewOptions) {
        self.act(UserAction::ShowView(Some(LowerView::Comparison)), options);
        self.beside = Some(other);
    }
}
