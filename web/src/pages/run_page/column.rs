//! When the column shows *Details* or *Settings*.

use super::RunPage;
use super::screen::Screen;
use crate::actions::user_actions::{Panel, UserAction};
use crate::browser::page_url::ViewOptions;
use crate::panel::settings::{SettingsProps, settings};
use crate::panel::{self, details::details};
use crate::state::column::Column;
use crate::widgets::column_panel::ColumnPanel;
use yew::prelude::*;

impl RunPage {
    /// Whether the column has a text, a story, a playground or the editor of code.
    fn has_own_column(&self) -> bool {
        self.screen.is_place()
            || self.own_run.extent.is_some()
            || self.lab.has_story()
            || self.lab.has_program()
    }

    /// What the column shows. With nothing of its own, it always has the details.
    pub(super) fn column(&self) -> Column {
        match self.screen {
            Screen::First | Screen::Script(_) | Screen::Tour(_) => Column::default(),
            _ => self.common.column.with_details(!self.has_own_column()),
        }
    }

    pub(super) fn shows_panel(&self) -> bool {
        self.column().shown().is_some()
    }

    /// Loads details that are shown although no action has asked for them.
    pub(super) fn load_details(&mut self, ctx: &Context<Self>) {
        let is_shown = self.column().has_details() && self.column().opened().is_none();
        if is_shown && !self.asked_for_details {
            self.asked_for_details = true;
            self.load_part_for(ctx, &UserAction::ShowPanel(Some(Panel::Details)));
        }
    }

    /// The panel, if one is shown.
    pub(super) fn view_panel(&self, options: &ViewOptions) -> Html {
        let (column, editable) = (self.column(), options.has_tools());
        let (lab, send) = (self.lab.clone(), self.common.send.clone());
        let (view_version, selection) = (self.view_version, self.selection());
        let content = match column.shown() {
            _ if !options.panels.has_column() => return Html::default(),
            None => return Html::default(),
            Some(Panel::Details) => details::loaded().map(|chunk| {
                (chunk.view)(&panel::Props { lab, view_version, selection, send }, editable)
            }),
            Some(Panel::Settings) => settings::loaded().map(|chunk| {
                let epoch = view_version.epoch;
                let interventions = lab.read(faultline_explain::settings::intervention_count);
                (chunk.view)(SettingsProps { lab, epoch, interventions, selection, send })
            }),
        };
        html! {
            <ColumnPanel {column} is_alone={!self.has_own_column()} {editable} {content}
                notice={self.view_change(true).unwrap_or_default()}
                send={self.common.send.clone()} />
        }
    }
}
