//! The page in a lecture: its figure, the keys of a clicker, the slide around it, and its tab.

use super::RunPage;
use super::screen::Screen;
use crate::actions::course_place;
use crate::actions::focus_keeper::OPEN_QUESTION;
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::UserAction;
use crate::base::words;
use crate::browser::full_screen::{is_full_screen, toggle_full_screen};
use crate::browser::page_url::ViewOptions;
use crate::browser::tab_title;
use crate::figure;
use crate::pages::page::Page;
use crate::pages::page_turn::scroll_text;
use faultline_session::captions::ReaderState;
use faultline_session::{Command, TaskState};
use yew::Html;

impl RunPage {
    /// The caption and the controls of a figure.
    pub(super) fn view_figure(&self, options: &ViewOptions) -> Option<Html> {
        let (lab, view_version, send) = (&self.lab, self.view_version, &self.common.send);
        let playback_refs = &self.playback_refs;
        let view = figure::figure_view::loaded()?.view;
        Some(view(&figure::Props { lab, view_version, options, playback_refs, send }))
    }

    /// The speed and the way out, for a tour on a projector.
    pub(super) fn view_presenter(&self) -> Option<Html> {
        let chunk = figure::figure_view::loaded()?;
        is_full_screen().then(|| (chunk.presenter)(&self.lab, &self.common.send))
    }

    /// Fills the screen, or ends that. The toolbar goes, and with it the way to put down a tool.
    /// The first screen presents its playground.
    pub(super) fn present(&mut self, options: &ViewOptions) {
        (self.tool, self.inspected) = (None, None);
        if self.screen == Screen::First && !is_full_screen() {
            self.awaits_presenter = true;
            self.open_playground(options);
        }
        toggle_full_screen();
    }

    /// Goes on or back in the story, or in the text that is shown in its place.
    pub(super) fn turn_page(&mut self, forward: bool) {
        let is_used =
            if self.screen.is_place() { scroll_text(forward) } else { self.turn(forward) };
        if !is_used {
            self.leave_story(forward);
        }
    }

    /// Goes on or back in the story or the tour. Returns whether there is anything to go to.
    pub(super) fn turn(&mut self, forward: bool) -> bool {
        match self.lab.turn_page(forward) {
            Ok(is_used) => is_used || self.turn_script(forward),
            Err(error) => {
                self.warn(error.to_string());
                true
            }
        }
    }

    /// Refuses an action that would give away an answer of graded homework, and says so.
    pub(super) fn withholds(&mut self, action: &UserAction) -> bool {
        let scrolls = self.screen.is_place() && matches!(action, UserAction::TurnPage(_));
        let waits = !scrolls
            && self.lab.telling().is_some_and(|telling| {
                telling.state == ReaderState::Asks
                    || telling
                        .task
                        .is_some_and(|it| it.has_solution && it.state != TaskState::Watching)
            });
        if !course_place::withholds(action, waits) {
            return false;
        }
        let question = gloo::utils::document().query_selector(OPEN_QUESTION).ok().flatten();
        if question.is_some()
            && matches!(action, UserAction::TurnPage(_) | UserAction::TurnStory(_))
        {
            // The keys that go on lead to the question, as *Continue* does.
            focus(question);
        } else {
            self.warn(words::plain("page-graded-withheld"));
        }
        true
    }

    /// Pauses the run when its slide is left, and lets it go on when the slide is back.
    pub(super) fn follow_slide(&mut self, is_shown: bool) {
        let playing = self.lab.read(|session| session.story().playing_command());
        if let Some(command) = self.common.follow_slide(is_shown, playing) {
            let plays_on = matches!(command, Command::Play);
            self.go_on(command, self.lab.read(|session| session.story().plays_through()));
            if plays_on {
                // The reader sees the caption only now.
                self.lab.rest_at_step();
            }
        }
    }

    /// Names the tab after the story. A concept, the map, a course or a question names it itself.
    pub(super) fn name_tab(&self) {
        if self.screen == Screen::First {
            gloo::utils::document().set_title(&words::plain("page-brand"));
        } else if !self.screen.is_place() && !self.screen.is_ask() && course_place::open().is_none()
        {
            self.lab.read(|session| {
                tab_title::name_run(session.timeline().protocol(), session.timeline().title())
            });
        }
    }
}
