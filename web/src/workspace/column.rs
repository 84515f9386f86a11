//! When the column shows *Details* or *Settings*.

use super::Workspace;
use crate::actions::allowed::Inspection;
use crate::actions::user_actions::{Panel, UserAction};
use crate::chrome::{Chrome, Details};
use crate::panel::settings::{SettingsProps, settings};
use crate::panel::{self, details::details};
use crate::state::column::Column;
use crate::state::lab_handle::LabHandle;
use crate::widgets::column_panel::ColumnPanel;
use yew::prelude::*;

/// What the column shows, of what the reader has opened.
pub(super) fn shown_column(opened: Column, chrome: Chrome) -> Column {
    match chrome.details {
        Details::Never => Column::default(),
        details => opened.with_details(details == Details::Always),
    }
}

impl Workspace {
    pub(super) fn column(&self) -> Column {
        shown_column(self.visit().column, self.chrome())
    }

    pub(super) fn shows_panel(&self) -> bool {
        self.column().shown().is_some()
    }

    /// Loads details that are shown although no action has asked for them.
    pub(super) fn load_details(&mut self) {
        if !self.asked_for_details && self.lab().is_some() && self.column().has_details() {
            self.asked_for_details = true;
            self.load_part_for(&UserAction::ShowPanel(Some(Panel::Details)));
        }
    }

    /// The frame of the panel that is shown, if any, with its content and its notice.
    pub(super) fn view_panel_with(
        &self,
        chrome: Chrome,
        parts: impl FnOnce(Panel) -> (Option<Html>, Html),
    ) -> Html {
        let column = self.column();
        let shown = column.shown().filter(|_| chrome.inspection >= Inspection::State);
        let Some((content, notice)) = shown.map(parts) else { return Html::default() };
        html! {
            <ColumnPanel {column} is_alone={chrome.details == Details::Always}
                editable={chrome.may.change} {content} {notice} send={self.send.clone()} />
        }
    }

    /// The panel of a run of events, if one is shown.
    pub(super) fn view_panel(&self, lab: &LabHandle, chrome: Chrome) -> Html {
        self.view_panel_with(chrome, |panel| {
            let notice = self.view_change(lab, true).unwrap_or_default();
            let (lab, send) = (lab.clone(), self.send.clone());
            let (view_version, selection) = (self.view_version, self.selection());
            let content = match panel {
                Panel::Details => details::loaded().map(|chunk| {
                    let props = panel::Props { lab, view_version, selection, send };
                    (chunk.view)(&props, chrome.may.change)
                }),
                Panel::Settings => settings::loaded().map(|chunk| {
                    let (epoch, may_ask) = (view_version.epoch, chrome.may.ask);
                    let interventions = lab.read(faultline_explain::settings::intervention_count);
                    let props =
                        SettingsProps { lab, epoch, interventions, selection, may_ask, send };
                    (chunk.view)(props)
                }),
            };
            (content, notice)
        })
    }
}
