//! The tabs *Stories* and *Playground*, which keep the run.

use super::RunPage;
use super::screen::Screen;
use crate::actions::course_place;
use crate::actions::scenario_request::{OpeningStatus, Route, ScenarioRequest};
use crate::actions::user_actions::{Dialog, UserAction};
use crate::base::words;
use crate::browser::page_url::ViewOptions;
use crate::opening::link_writing::link_writer;
use crate::pages::left_runs;
use crate::pages::page::Page;
use crate::playground::{self, Extent};
use crate::state::tours::LISTINGS;
use crate::widgets::header::ColumnTab;
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::listings::FEATURED;
use faultline_session::Command;
use faultline_session::captions::ReaderState;
use wasm_bindgen_futures::spawn_local;

impl RunPage {
    /// The tab of the run, also while a question hides it.
    pub(super) fn tab(&self) -> ColumnTab {
        let has_story = self.lab.has_story() && self.own_run.extent != Some(Extent::Whole);
        let screen = self.screen.behind_question();
        ColumnTab::of(has_story || matches!(screen, Some(Screen::Tour(_) | Screen::Script(_))))
    }

    /// The protocol that the tabs are about. A tour may show runs of others.
    pub(super) fn protocol_of_tabs(&self) -> &'static str {
        match self.screen.behind_question() {
            Some(Screen::Tour(place)) => place.protocol,
            _ => self.lab.read(|session| session.timeline().protocol()),
        }
    }

    /// The title by which the reader knows the run.
    pub(super) fn title(&self) -> String {
        let own = self.lab.read(|session| session.timeline().title().to_owned());
        match self.screen.behind_question() {
            Some(Screen::Tour(place)) => {
                let tour = LISTINGS.iter().find(|tour| tour.id == place.id);
                let name = words::translated(tour.map_or("", |tour| tour.title));
                words::say("page-tour-title", &[("system", name.into())])
            }
            Some(Screen::Script(_)) => words::plain("page-script-title"),
            _ if own.is_empty() && self.lab.has_story() => words::plain("page-story"),
            _ => own,
        }
    }

    /// Returns to the step that was left. From there, or without one, it opens the library.
    pub(super) fn open_stories(&mut self) {
        let is_story = self.tab() == ColumnTab::Stories;
        if is_story && self.screen.is_ask() {
            self.ask(None);
        } else if !is_story && self.lab.has_story() {
            self.ask(None);
            self.command(Command::ReturnToStory);
        } else if !is_story && let Some(request) = left_runs::story(self.protocol_of_tabs()) {
            self.request(request);
        } else {
            self.common.send.emit(UserAction::ShowDialog(Some(Dialog::Library)));
        }
    }

    /// Takes the run into the playground, or opens a fresh one if there is nothing to take along.
    pub(super) fn open_playground(&mut self, options: &ViewOptions) {
        let is_offered = playground::offered(&self.lab, options).is_some();
        let protocol = if is_offered { self.protocol_of_tabs() } else { FEATURED[0] };
        let fresh = ScenarioRequest::library(protocol, start_scene(protocol));
        let has_tabs = !matches!(self.screen, Screen::First | Screen::Place(_));
        let has_open_question = self.lab.telling().is_some_and(|it| it.open_question.is_some());
        let has_own_run = has_tabs || self.screen.is_place() && self.is_changed();
        if !is_offered || !has_own_run {
            return self.request(fresh);
        } else if has_tabs && self.tab() == ColumnTab::Playground {
            return self.ask(None);
        } else if course_place::is_graded() && has_open_question {
            // The run would give the answer away.
            return self.request(fresh);
        } else if !self.has_begun() || self.is_borrowed_run() {
            return self.request(ScenarioRequest { route: Route::Along, ..fresh });
        }
        let (lab, title, send) = (self.lab.clone(), self.title(), self.common.send.clone());
        spawn_local(async move {
            link_writer::load().await;
            send.emit(match link_writer::loaded() {
                Some(writer) => UserAction::Request(lab.read(|run| (writer.carry)(run, title))),
                None => UserAction::ShowOpening(OpeningStatus::Failed(fresh)),
            });
        });
    }

    /// Whether a tour shows a protocol that is not its subject, and the reader has left it at that.
    fn is_borrowed_run(&self) -> bool {
        let protocol = self.lab.read(|session| session.timeline().protocol());
        self.tour().is_some_and(|(tour, place)| (tour.borrows)(place, protocol))
            && !self.lab.is_what_if()
    }

    /// Whether the reader has got to the first caption, or in a tour beyond it, or has acted.
    pub(super) fn has_begun(&self) -> bool {
        let Some(telling) = self.lab.telling() else { return true };
        match self.screen.behind_question() {
            _ if telling.state == ReaderState::Changed => true,
            Some(Screen::Script(_)) => true,
            Some(Screen::Tour(place)) => place.script > 0 || telling.step() > 0,
            _ => telling.has_begun,
        }
    }
}
