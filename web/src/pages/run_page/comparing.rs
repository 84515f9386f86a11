//! When *Compare* takes the place of the stage.
//!
//! A comparison is a question like those in `asking.rs`, except that it keeps the column.

use super::RunPage;
use super::screen::Screen;
use crate::actions::user_actions::{Dialog, UserAction};
use crate::browser::page_url::ViewOptions;
use crate::compare::{self, compare_pane};
use faultline_session::Command;
use faultline_wasm::host_message::HostRequest;
use gloo::utils::document;
use yew::Html;

impl RunPage {
    /// The pane, if it is open and its chunk is loaded.
    pub(super) fn view_comparison(&self, options: &ViewOptions) -> Option<Html> {
        let props = compare::Props {
            question: self.screen.comparison()?.to_owned(),
            lab: self.lab.clone(),
            view_version: self.view_version,
            editable: options.has_tools(),
            came_from_run: matches!(self.screen, Screen::Ask { behind: Some(_), .. }),
            is_sharing: self.common.dialog.get() == Some(Dialog::Share),
            send: self.common.send.clone(),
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
            // A story opens its own view, also behind a link to a comparison.
            UserAction::ShowView(view) => {
                *view != self.lab.read(|session| session.story().opens_view()).map(Into::into)
            }
            UserAction::ShowPanel(Some(_)) => hides_column(),
            UserAction::PlayOrPause
            | UserAction::TurnPage(_)
            | UserAction::TurnStory(_)
            | UserAction::ShowBeside(..)
            | UserAction::Select(Some(_))
            | UserAction::PickTool(Some(_))
            | UserAction::Explain(Some(_))
            | UserAction::ExplainCurrent => true,
            _ => false,
        };
        if needs_stage && self.screen.comparison().is_some() {
            self.ask(None);
        }
    }

    /// The same before the embedding page moves the run.
    pub(super) fn leave_comparison_for_host(&mut self, request: &HostRequest) {
        use HostRequest::{Play, Seek, Step, StepBack};
        let moves = matches!(request, Play | Step | StepBack | Seek { .. });
        if moves && self.screen.comparison().is_some() {
            self.ask(None);
        }
    }

    /// Keeps the hidden run still, although a changed setting would let it play.
    pub(super) fn pause_behind_comparison(&mut self) {
        if self.screen.comparison().is_some()
            && self.lab.read(|it| it.playback().playing() && !it.timeline().pending())
        {
            self.command(Command::Pause);
        }
    }
}

/// Whether *Compare* takes the whole width, as it does in narrow windows and in frames.
fn hides_column() -> bool {
    let pane = document().query_selector(".compare").ok().flatten();
    pane.is_none_or(|pane| pane.get_bounding_client_rect().left() < 1.0)
}
