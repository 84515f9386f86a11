//! When the tab *Ask* takes the place of the run.
//!
//! The run and its screen are hidden, but kept. The page holds the question only as the text of its
//! link, which the chunk reads and writes.

use super::RunPage;
use super::screen::Screen;
use crate::actions::course_place;
use crate::actions::scenario_request::{Route, ScenarioRequest};
use crate::actions::user_actions::{Dialog, UserAction};
use crate::ask::{self, ask_tab};
use crate::browser::page_url::{self, ViewOptions};
use crate::opening::link_writing::fragment_of;
use crate::pages::left_runs;
use crate::pages::page::Page;
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::link;
use faultline_session::Command;
use yew::Html;

impl RunPage {
    /// Opens a question or changes the open one, or else returns to the run.
    pub(super) fn ask(&mut self, question: Option<String>) {
        if question.is_none() && !self.screen.is_ask() {
            return;
        }
        let is_tab = question.as_deref() == Some("") && !self.screen.is_ask();
        if is_tab
            && !self.is_changed()
            && let Some(request) = left_runs::question()
        {
            return self.request(request);
        }
        // A tour opens with a toy, such as one server, which no question is meant to be about.
        if let (Screen::Tour(place), Some(question)) = (&self.screen, &question)
            && !self.has_begun()
        {
            let run = link::library_link(place.protocol, start_scene(place.protocol));
            let request = ScenarioRequest::link([&run, "&ask=", question].concat());
            return self.request(ScenarioRequest { route: Route::Along, ..request });
        }
        if question.is_some() != self.screen.is_ask() {
            self.show_dialog(None);
            self.common.banner = None;
            if self.screen.is_place() {
                self.open_lab();
            } else if course_place::open().is_none() {
                // The browser's back button returns to what was shown until now.
                self.update_address();
                self.common.address_bar.push(&page_url::fragment());
            }
        }
        if self.lab.read(|session| session.playback().playing()) {
            self.command(Command::Pause);
        }
        let behind = self.screen_to_return_to();
        self.is_resumed = true;
        self.screen = match question {
            Some(question) => Screen::Ask { question, behind: behind.map(Box::new) },
            None => behind.unwrap_or_default(),
        };
        self.update_address();
    }

    /// Opens the question of the link that has just opened the run, if that run allows it.
    pub(super) fn ask_from_link(&mut self, question: String, behind: Option<Box<Screen>>) {
        let action = UserAction::Ask(Some(question.clone()));
        if self.lab.has_program() && !action.compares()
            || self.lab.read(|session| session.timeline().is_prerecorded())
        {
            return;
        }
        if !self.withholds(&action) {
            self.screen = Screen::Ask { question, behind };
            self.common.send.emit(action);
        }
    }

    /// The link to a question about the run at this moment.
    pub(super) fn fragment_of_question(&self, question: &str) -> Option<String> {
        let mut run = self.lab.read(fragment_of)?;
        let question = ["&ask=", question].concat();
        // A comparison is about the run itself, and a changed run must not seem to be kept.
        let needs_run = self.screen.comparison().is_some() || self.is_changed();
        if run.len() + question.len() > link::READ_CHARS_MAX && !needs_run {
            run = ["p=", self.lab.read(|session| session.timeline().protocol())].concat();
        }
        Some(run + &question)
    }

    /// The tab, if it is open and its chunk is loaded.
    pub(super) fn view_question(&self, options: &ViewOptions) -> Option<Html> {
        let Screen::Ask { question, behind } = &self.screen else { return None };
        let props = ask::Props {
            question: question.clone(),
            lab: self.lab.clone(),
            editable: options.has_tools(),
            came_from_run: behind.is_some(),
            is_sharing: self.common.dialog.get() == Some(Dialog::Share),
            send: self.common.send.clone(),
        };
        Some((ask_tab::loaded()?.view)(props))
    }

    /// The warning about a start that cannot occur. The tab has its own.
    pub(super) fn start_notice(&self) -> Option<String> {
        if self.screen.is_ask() {
            return None;
        }
        ask::start::notice(&self.lab, self.view_version.epoch, &self.common.send)
    }
}
