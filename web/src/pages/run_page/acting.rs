//! Carries out what the user does.

use super::RunPage;
use super::screen::Screen;
use crate::actions::handover;
use crate::actions::user_actions::{LowerView, Panel, UserAction};
use crate::base::words;
use crate::browser::browser_storage::set_shortcuts_enabled;
use crate::browser::full_screen::is_full_screen;
use crate::browser::page_url::ViewOptions;
use crate::pages::page::Page;
use crate::widgets::playback_controls::{next_tempo, tempo_name};
use faultline_explain::playground::change_to_undo;
use faultline_scenario::Input;
use faultline_session::{Command, StoryPhase, TaskState, TaskView};

impl RunPage {
    pub(super) fn act(&mut self, action: UserAction, view_options: &ViewOptions) {
        match action {
            UserAction::Do(Command::Undo) => self.undo(),
            UserAction::Do(Command::Redo) if !self.lab.can_redo() => {
                self.say(words::plain("page-nothing-to-redo"));
            }
            UserAction::Do(command @ Command::Intervene(_)) => {
                self.intervene(command, view_options);
            }
            UserAction::Do(command @ Command::SeekTime(_)) => self.seek(command),
            UserAction::Do(Command::ReadAgain) => self.read_again(),
            UserAction::Do(command) => self.command(command),
            UserAction::DoAll(inputs) => {
                self.intervene(Command::InterveneAll(inputs), view_options)
            }
            UserAction::PlayOrPause => self.play_or_pause(view_options),
            UserAction::PlayOn => self.play_on(),
            UserAction::TryValue(value) => self.try_value(value),
            UserAction::TurnPage(forward) => self.turn_page(forward),
            UserAction::TurnStory(forward) => _ = self.turn(forward),
            UserAction::Slide(is_shown) => self.follow_slide(is_shown),
            UserAction::ChangeSpeed(by) => self.change_speed(by),
            UserAction::Select(selection) => self.select(selection),
            UserAction::Inspect(selection) => self.inspect(selection),
            UserAction::Say(text) => self.say(text),
            UserAction::PickTool(tool) => self.tool = tool,
            UserAction::ShowDialog(dialog) => self.show_dialog(dialog),
            UserAction::Ask(question) => self.ask(question),
            UserAction::Escape => self.escape(),
            UserAction::Explain(None) => self.why = None,
            UserAction::Explain(event) => self.ask_why(event),
            UserAction::ExplainCurrent => self.ask_why(None),
            UserAction::ExplainRule(event) => self.ask_for_rule(event),
            UserAction::ShowPanel(panel) => self.show_panel(panel),
            UserAction::PlayInstead(scenario) => self.play_instead(*scenario, view_options),
            UserAction::Set(setting, value) => self.set(setting, value),
            UserAction::Change(change) => self.change(change, view_options),
            UserAction::ShowChange(false) => self.lab.note_change(None),
            UserAction::ShowBeside(other) => self.show_beside(other, view_options),
            UserAction::ShowView(view) => self.show_view(view),
            UserAction::OpenStories => self.open_stories(),
            UserAction::OpenPlayground => self.open_playground(view_options),
            UserAction::Request(request) => {
                if !request.continues_playground() {
                    self.common.column.close();
                }
                self.request(request);
            }
            UserAction::Open(request, scenario) => self.open(&request, *scenario, view_options),
            UserAction::RunReplaced => {
                self.view_version.epoch += 1;
                (self.inspected, self.why) = (None, None);
            }
            UserAction::ShowOpening(status) => self.show_opening(status),
            UserAction::Reload(request) => self.reload_with(&request),
            UserAction::SetTitle(title) => self.lab.set_title(&title),
            UserAction::Save => self.save(),
            UserAction::FullScreen => self.present(view_options),
            UserAction::ChooseTheme(theme) => theme.choose(),
            UserAction::Shortcuts(enabled) => self.switch_shortcuts(enabled),
            UserAction::Banner(Some(text)) => self.warn(text),
            UserAction::Banner(None) => self.common.banner = None,
            UserAction::CloseMenu => self.menu = None,
            UserAction::TimeOut(_)
            | UserAction::Rename(_)
            | UserAction::ShowChange(true)
            | UserAction::WriteDown
            | UserAction::UseStage
            | UserAction::Redraw => {}
        }
    }

    /// *Details* asks the reader to select a node, which a tool would crash instead.
    fn show_panel(&mut self, panel: Option<Panel>) {
        self.tool.take_if(|_| panel == Some(Panel::Details));
        self.common.column.show(panel);
    }

    /// Intervenes. A run that only waited for its reader plays on, to show what comes of it.
    fn intervene(&mut self, command: Command, view_options: &ViewOptions) {
        let has_waited = self.lab.telling().is_some_and(|telling| match self.screen {
            Screen::Tour(_) => !telling.has_left() || !self.is_paused_by_reader,
            _ if view_options.is_figure() => !telling.has_left() && !view_options.reduced_motion,
            // A reader who has chosen the moment, or opened the details, wants to look closely.
            _ => telling.is_current && !self.shows_panel(),
        });
        let had_inboxes = self.lab.read(|session| session.timeline().is_step_by_step());
        self.command(command);
        if !had_inboxes && self.lab.read(|session| session.timeline().is_step_by_step()) {
            self.common.column.fold();
        }
        if self.screen == Screen::First && view_options.reduced_motion {
            self.skip_to_result();
        } else if self.plays_after_action && !self.lab.has_story() {
            if !view_options.reduced_motion
                && !self.lab.read(|session| session.timeline().is_step_by_step())
            {
                self.command(Command::Play);
            }
        } else if has_waited && self.lab.is_what_if() {
            self.command(Command::Play);
        }
    }

    /// A story that ends at its first step is there already, so the way to it is played again.
    fn read_again(&mut self) {
        let (now, start) = self
            .lab
            .read(|it| (it.timeline().moment().time, it.timeline().opened_scenario().open_us));
        self.command(Command::ReadAgain);
        let start = start.unwrap_or_default();
        if start < now
            && self.lab.read(|it| !it.timeline().pending() && it.timeline().moment().time == now)
        {
            self.command(Command::SeekTime(start));
            self.command(Command::Continue);
        }
    }

    fn show_view(&mut self, view: Option<LowerView>) {
        (self.lower_view, self.why, self.beside) = (view, None, None);
        self.common.column.fold();
    }

    fn switch_shortcuts(&mut self, enabled: bool) {
        self.shortcuts = enabled;
        set_shortcuts_enabled(enabled);
    }

    fn try_value(&mut self, value: u64) {
        if let Err(error) = self.lab.slide(value) {
            self.say(error.to_string());
        }
    }

    /// A reader who chooses a moment wants to look at it, so the run pauses.
    fn seek(&mut self, command: Command) {
        self.plays_after_action |= self.lab.read(|session| session.playback().playing());
        self.command(Command::Pause);
        self.command(command);
    }

    fn change_speed(&mut self, by: i32) {
        let tempo = next_tempo(self.lab.read(|session| session.playback().tempo()), by);
        self.command(Command::Tempo(tempo));
        // A presenter's controls show it.
        if !is_full_screen() {
            self.say(words::say("page-tempo-now", &[("speed", tempo_name(tempo).into())]));
        }
    }

    /// Takes the last change back, and says which one that was. The run waits at that moment, so
    /// that the reader can try something else there.
    fn undo(&mut self) {
        if !self.lab.can_undo() {
            return self.undo_opening();
        }
        let (change, was_what_if) = (self.lab.read(change_to_undo), self.lab.is_what_if());
        self.command(Command::Undo);
        if (change.is_some() || was_what_if) && self.screen != Screen::First {
            self.command(Command::Pause);
        }
        self.say(match change {
            Some(change) => words::say("page-undone-change", &[("change", change.into())]),
            None => words::plain("page-undone"),
        });
    }

    /// Goes back to the run that this one has replaced, if there is one.
    fn undo_opening(&mut self) {
        if handover::can_undo() {
            handover::undo(&self.common.send);
        } else {
            self.say(words::plain("page-nothing-to-undo"));
        }
    }

    fn play_on(&mut self) {
        if self.is_paused_by_reader {
            self.say(words::plain("page-still-paused"));
        } else {
            self.command(Command::Play);
        }
    }

    pub(super) fn play_or_pause(&mut self, view_options: &ViewOptions) {
        let playing = self.lab.read(|session| session.playback().playing());
        // Also when it is paused: this cancels a seek that is still in progress.
        self.command(Command::Pause);
        self.is_paused_by_reader = playing;
        if playing {
            return;
        }
        if view_options.has_tools() && self.lab.read(|session| session.story().waits_for_move()) {
            self.command(Command::Intervene(
                self.lab.read(|session| session.timeline().step_by_step_switch()),
            ));
        }
        let through = self.waits_for_click && view_options.plays_without_reader();
        self.go_on(Command::Play, through);
    }

    pub(super) fn command(&mut self, command: Command) {
        if self.lab.undo_or_redo_restart(&command) {
            return self.reset_for_scenario();
        }
        // Another attempt at a task needs the same tool.
        if matches!(command, Command::ReturnToStory)
            && self.lab.read(|session| session.story().task()).is_none()
        {
            self.tool = None;
        }
        if matches!(command, Command::ReturnToStory) && self.lab.shows_changed_run() {
            self.show_other_run();
            // The reader may have left the story before changing the settings.
            if self.lab.story().is_none_or(|story| story.state != StoryPhase::Left(true)) {
                return;
            }
        }
        let intervenes = matches!(command, Command::Intervene(_) | Command::InterveneAll(_));
        // The reader of an open task wants to see the answer to a request.
        let asks = matches!(command, Command::Intervene(Input::Request { .. }));
        let runs_now = |task: TaskView| {
            task.awaits_only_the_run()
                || asks && task.is_in_script && task.state == TaskState::Watching
        };
        // The answer to *Why?* is about the run that is left, and on a phone it covers the picture.
        if matches!(command, Command::ReturnToStory) {
            self.why = None;
        }
        if let Err(reason) = self.lab.apply(command) {
            self.warn(reason);
        } else if intervenes
            && self.lab.read(|session| session.story().task()).is_some_and(runs_now)
        {
            self.command(Command::Play);
        }
    }

    /// Sends a command. If it lets the run play, the story plays `through` or waits for its reader.
    pub(super) fn go_on(&mut self, command: Command, through: bool) {
        if let Err(reason) = self.lab.go_on(command, through) {
            self.warn(reason);
        }
    }
}
