//! How long a card, a selection and an answer last.

use super::Workspace;
use crate::actions::user_actions::{Selection, Tab, UserAction};
use crate::state::lab_handle::LabHandle;
use faultline_kernel::NodeId;
use faultline_session::{Command, describe};

impl Workspace {
    /// The subject of the open menu, or else what a panel is showing.
    pub(super) fn selection(&self) -> Option<Selection> {
        self.visit().attention.menu.or(self.visit().attention.inspected)
    }

    pub(super) fn selected_node(&self) -> Option<NodeId> {
        if let Some(Selection::Node(node)) = self.selection() { Some(node) } else { None }
    }

    pub(super) fn select(&mut self, lab: &LabHandle, selection: Option<Selection>) {
        let in_flight = match selection {
            Some(Selection::Sent(event)) => {
                lab.read(|session| describe::in_flight_from(session.timeline(), event))
            }
            _ => None,
        };
        self.visits.shown.attention.menu = in_flight.map(Selection::Message).or(selection);
        if matches!(selection, None | Some(Selection::Node(_))) {
            self.visits.shown.attention.inspected = selection;
        }
    }

    /// Shows something in the panel, without its menu.
    pub(super) fn inspect(&mut self, selection: Selection) {
        self.visits.shown.attention.inspected = (!selection.is_only_read()).then_some(selection);
        // It would arrive before it is read.
        if matches!(selection, Selection::Message(_)) {
            self.visit().run.pause();
        }
    }

    /// Closes the menu and removes the last answer, if this action puts an end to them.
    pub(super) fn make_way_for(&mut self, action: &UserAction) {
        use UserAction::{Do, Escape, Select, ShowTab, TurnPage, TurnStory};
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
            self.visits.shown.attention.answer.text.clear();
        }
        match action {
            // The reader has not asked for the first ones, and the others need the menu's subject.
            UserAction::Redraw
            | UserAction::UseStage
            | UserAction::ShowState
            | UserAction::ShowOpening(_)
            | Do(Command::Pause)
            | UserAction::ExplainCurrent
            | Escape => {}
            // The reader may watch the state of a node from step to step.
            Do(
                Command::StepForward
                | Command::StepBack
                | Command::NextMark
                | Command::PreviousMark,
            ) if self.visit().attention.shows_state => {}
            ShowTab(Some(_)) | UserAction::ShowEveryEvent(true) => {
                if let Some(subject) = self.visits.shown.attention.menu.take() {
                    self.inspect(subject);
                }
            }
            _ => self.visits.shown.attention.menu = None,
        }
    }

    /// Nothing stays selected unless a panel shows it.
    pub(super) fn drop_hidden_selection(&mut self, lab: &LabHandle) {
        let (chrome, visit) = (self.chrome(), self.visit());
        let is_shown = visit.tab(chrome) == Some(Tab::Setup)
            || self.lists_events(chrome)
            || visit.view.is_some()
            || lab.has_program();
        let attention = &mut self.visits.shown.attention;
        attention.inspected.take_if(|_| !is_shown);
        attention.shows_state &= attention.menu.is_some();
    }

    /// Deselects a message that has arrived or was lost.
    pub(super) fn deselect_arrived_message(&mut self, lab: &LabHandle) {
        let attention = &mut self.visits.shown.attention;
        for selection in [&mut attention.menu, &mut attention.inspected] {
            if let Some(Selection::Message(name)) = *selection
                && lab.read(|session| describe::sending_of(session.timeline(), &name).is_none())
            {
                *selection = None;
            }
        }
    }
}
