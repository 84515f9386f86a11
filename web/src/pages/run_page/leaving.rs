//! Sets the run aside when another one opens, and takes it up again when the reader returns.

use super::RunPage;
use super::screen::Screen;
use crate::actions::scenario_request::{OpeningStatus, Route, ScenarioRequest, split_at_question};
use crate::actions::{course_place, handover};
use crate::base::words;
use crate::browser::history;
use crate::browser::page_url::{self, ViewOptions};
use crate::opening::link_writing::fragment_of;
use crate::opening::scenario_loading::request_fragment;
use crate::pages::left_runs::{self, Detour, Kept, LeftRun};
use crate::pages::page::Page;
use crate::pages::way_back;
use crate::script_editor::script_editor;
use crate::state::lab_handle::LabHandle;
use crate::widgets::header::ColumnTab;
use faultline_scenario::Scenario;
use faultline_session::Command;
use faultline_session::captions::ReaderState;

impl RunPage {
    /// Shows what a request has loaded, or the very run that the reader had left there.
    pub(super) fn open(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        options: &ViewOptions,
    ) {
        let mut left = self.as_left(request);
        if self.only_toggles_question(request, &left) {
            self.common.address_bar.follow_run();
            return self.show_again(self.screen_to_return_to(), request);
        }
        let was_playing = self.lab.read(|session| session.playback().playing());
        let (screen, course) = (self.screen_to_return_to(), course_place::open());
        let carried_as = self.carried_as.clone();
        let lab = match left_runs::take(request) {
            Some(kept) => Some(self.resume(kept, request)),
            None => self.open_anew(request, scenario, options),
        };
        let Some(lab) = lab else { return };
        // Pausing fails only if too many commands wait.
        let _ = lab.apply(Command::Pause);
        if request.route == Route::Along {
            self.carried_as = Some(request.source.clone());
            self.lab.read(|session| session.timeline().protocol()).clone_into(&mut left.story_of);
            self.plays_after_action = true;
            if was_playing && self.lab.read(|session| session.story().opens_at_a_moment()) {
                self.command(Command::Play);
            }
        }
        left.kept = Some(Kept { lab, screen, course, carried_as });
        left_runs::keep(left, request);
    }

    /// Reloads the page with what a request could not load, and keeps the way back to this run.
    pub(super) fn reload_with(&self, request: &ScenarioRequest) {
        let left = self.as_left(request);
        if left.has_work && !left.lacks_link {
            left_runs::keep(left, request);
        }
        page_url::reload_with(&request_fragment(request));
    }

    /// Whether the browser's history has only opened or closed a question about the open run.
    fn only_toggles_question(&self, request: &ScenarioRequest, open: &LeftRun) -> bool {
        request.route == Route::Address
            && match (split_at_question(&request_fragment(request)), &self.screen) {
                ((address, None), Screen::Ask { behind: Some(_), .. }) => address == open.address,
                (_, Screen::Ask { .. }) | ((_, None), _) => false,
                ((run, Some(_)), _) => self.lab.read(fragment_of).as_deref() == Some(run),
            }
    }

    /// Returns the run that was open, unless it still is.
    fn open_anew(
        &mut self,
        request: &ScenarioRequest,
        scenario: Result<Scenario, String>,
        options: &ViewOptions,
    ) -> Option<LabHandle> {
        let gives_way = scenario.as_ref().is_ok_and(Scenario::is_swarm);
        let options = Screen::of(request).options_at_start(options);
        self.arrive(request, scenario, self.common.column.opened(), &options);
        let replaced = if gives_way { self.lab.clone() } else { self.replaced.take()? };
        if request.route == Route::Along
            && self.lab.read(|session| session.story().opens_at_a_moment())
        {
            self.lab.inherit_undo(&replaced);
        }
        Some(replaced)
    }

    /// Returns the run that was open.
    fn resume(&mut self, kept: Kept, request: &ScenarioRequest) -> LabHandle {
        if request.adds_to_history {
            self.update_address();
            self.common.address_bar.push(&request_fragment(request));
        } else {
            self.common.address_bar.follow_run();
        }
        handover::keep(None, None, request);
        // It is the page's own if a swarm was to take its place and could not be opened.
        if kept.lab != self.lab {
            self.lab.swap(&kept.lab);
        }
        self.reset_for_run();
        self.common.column.close();
        (self.came_from, self.carried_as) = (None, kept.carried_as);
        self.plays_after_action = true;
        course_place::enter(request.course.as_ref().or(kept.course.as_ref()));
        self.show_again(kept.screen, request);
        self.update_address();
        kept.lab
    }

    fn show_again(&mut self, screen: Option<Screen>, request: &ScenarioRequest) {
        self.common.opening = OpeningStatus::Hidden;
        self.is_resumed = true;
        self.enter(Screen::resumed(screen, request));
    }

    /// The screen of the run. That of a script has the text as it is now.
    pub(super) fn screen_to_return_to(&self) -> Option<Screen> {
        let text = script_editor::loaded().filter(|_| self.screen.is_script());
        let text = text.and_then(|editor| (editor.text)());
        text.map(Screen::Script).or_else(|| self.screen.behind_question().cloned())
    }

    fn as_left(&self, request: &ScenarioRequest) -> LeftRun {
        let screen = self.screen.behind_question().unwrap_or(&Screen::Lab);
        let address = course_place::fragment().or_else(|| self.fragment_of_screen(screen));
        let address = address.unwrap_or_default();
        let goes_on = self.goes_on_to(request);
        let is_story = self.tab() == ColumnTab::Stories && !screen.is_place() && !goes_on;
        let has_work = self.has_work(request, goes_on);
        // After a reload, the link to its run would open a graded story with its answers.
        let keeps_address = screen.is_script() || course_place::is_graded() && self.lab.has_story();
        let of_run = (has_work && !keeps_address).then(|| self.lab.read(fragment_of));
        let detour = match &request.route {
            Route::Detour(texts) => {
                let question = self.screen.is_ask().then(|| self.fragment()).flatten();
                Some(Detour { link: question.unwrap_or(address.clone()), texts: texts.clone() })
            }
            _ => None,
        };
        let protocol = self.protocol_of_tabs();
        let script = match self.screen_to_return_to() {
            Some(Screen::Script(text)) => Some(text),
            _ => None,
        };
        LeftRun {
            lacks_link: of_run == Some(None),
            link: of_run.flatten().unwrap_or(address.clone()),
            address,
            entry: history::written_entry(),
            script,
            name: way_back::name(
                protocol,
                &self.title(),
                &self.lab.read(|it| words::clock_of(it, it.timeline().moment().time)),
            ),
            story_of: if is_story { protocol } else { "" }.to_owned(),
            has_work,
            detour,
            ..LeftRun::default()
        }
    }

    /// Whether a request only goes on in the open tour or course.
    fn goes_on_to(&self, request: &ScenarioRequest) -> bool {
        let tours = self.tour().zip(request.tour);
        tours.is_some_and(|((_, here), there)| here.id == there.id)
            || course_place::open().is_some() && request.course.is_some()
    }

    /// Whether the reader would miss the run after this request.
    fn has_work(&self, request: &ScenarioRequest, goes_on: bool) -> bool {
        let lab = &self.lab;
        let state = lab.telling().map(|telling| telling.state);
        // What was done before a reload cannot be undone, but has a position.
        let opened_with_actions = lab.read(|session| {
            let scenario = session.timeline().opened_scenario();
            scenario.branch != 0
                || state.is_none() && scenario.inputs.iter().any(|input| input.after.is_some())
        });
        match self.screen_to_return_to() {
            _ if request.route == Route::Along || request.continues_playground() => false,
            Some(Screen::First) => false,
            Some(Screen::Script(text)) => {
                script_editor::loaded().is_some_and(|editor| !(editor.is_example)(&text))
            }
            // The progress has what was done for a task or a goal.
            _ if goes_on => state == Some(ReaderState::Changed),
            // Its editor keeps a program.
            _ if lab.has_program() => lab.read(|session| session.timeline().can_undo()),
            // The story has the actions that were taken along from it.
            _ if self.carried_as.is_some() && matches!(request.route, Route::Back(_)) => {
                lab.is_readers_work()
            }
            _ => self.is_changed() || opened_with_actions && !self.is_received(),
        }
    }
}
