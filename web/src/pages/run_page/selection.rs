//! How long a menu, a selection and an answer last, and what Escape closes.

use super::RunPage;
use crate::actions::user_actions::{Selection, UserAction};
use crate::browser::full_screen::{is_full_screen, toggle_full_screen};
use crate::browser::page_url::ViewOptions;
use crate::pages::page_turn::pass_to_host;
use faultline_kernel::NodeId;
use faultline_session::{Command, describe};

impl RunPage {
    /// The subject of the open menu, or else what a panel is showing.
    pub(super) fn selection(&self) -> Option<Selection> {
        self.menu.or(self.inspected)
    }

    pub(super) fn selected_node(&self) -> Option<NodeId> {
        if let Some(Selection::Node(node)) = self.selection() { Some(node) } else { None }
    }

    pub(super) fn select(&mut self, selection: Option<Selection>) {
        let in_flight = match selection {
            Some(Selection::Sent(event)) => {
                self.lab.read(|session| describe::in_flight_from(session.timeline(), event))
            }
            _ => None,
        };
        self.menu = in_flight.map(Selection::Message).or(selection);
        if matches!(selection, None | Some(Selection::Node(_))) {
            self.inspected = selection;
        }
    }

    /// Shows something in the panel, without its menu.
    pub(super) fn inspect(&mut self, selection: Selection) {
        self.inspected = (!selection.is_only_read()).then_some(selection);
        // It would arrive before it is read.
        if matches!(selection, Selection::Message(_)) {
            self.command(Command::Pause);
        }
    }

    /// Answers an action that had no effect.
    pub(super) fn say(&mut self, text: String) {
        self.answer.number += 1;
        self.answer.text = text;
    }

    /// Closes the menu and removes the last answer, if this action puts an end to them.
    pub(super) fn make_way_for(&mut self, action: &UserAction) {
        use UserAction::{Do, Escape, Select, ShowPanel, TurnPage, TurnStory};
        if action.intervenes()
            || matches!(
                action,
                Escape
                    | Select(_)
                    | TurnPage(_)
                    | TurnStory(_)
                    | Do(Command::Answer(_) | Command::ReturnToStory)
            )
        {
            self.answer.text.clear();
        }
        match action {
            // The reader has not asked for the first ones, and the others need the menu's subject.
            UserAction::Redraw
            | UserAction::UseStage
            | UserAction::ShowOpening(_)
            | Do(Command::Pause)
            | UserAction::ExplainCurrent
            | UserAction::ExplainRule(_)
            | Escape => {}
            ShowPanel(Some(_)) => {
                if let Some(subject) = self.menu.take() {
                    self.inspect(subject);
                }
            }
            _ => self.menu = None,
        }
    }

    /// Nothing stays selected unless a panel shows it.
    pub(super) fn drop_hidden_selection(&mut self, options: &ViewOptions) {
        let has_inspector = self.shows_panel() && options.panels.has_column();
        if !has_inspector && self.lower_view.is_none() && !self.lab.has_program() {
            self.inspected = None;
        }
    }

    /// Deselects a message that has arrived or was lost.
    pub(super) fn deselect_arrived_message(&mut self) {
        for selection in [&mut self.menu, &mut self.inspected] {
            if let Some(Selection::Message(name)) = *selection
                && self
                    .lab
                    .read(|session| describe::sending_of(session.timeline(), &name).is_none())
            {
                *selection = None;
            }
        }
    }

    /// Closes one thing: the menu, the answer to *Why?*, the active tool, the open panel or the
    /// selection. Otherwise it ends a presentation, or the embedding page gets the key.
    pub(super) fn escape(&mut self) {
        self.escape_count += 1;
        let closed = self.menu.take().is_some()
            || self.why.take().is_some()
            || self.tool.take().is_some()
            || self.common.column.go_back();
        if !closed && self.inspected.take().is_none() {
            if is_full_screen() { toggle_full_screen() } else { pass_to_host("Escape") }
        }
    }
}
