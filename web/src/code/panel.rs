//! The state of the panel, and what the user does with it.

mod programs;

use super::exercise::Checking;
use super::open_exercise::{OpenExercise, subject_title};
use super::search::Searching;
use super::verdict::Verdict;
use super::{HasChanges, Props, choice, files, kept};
use crate::actions::keyboard_shortcuts::focus;
use crate::actions::user_actions::{LowerView, Selection, UserAction};
use crate::base::words;
use crate::browser::crash_guard::CrashGuard;
use crate::opening::local_files;
use faultline_explain::settings;
use faultline_foreign::Workload;
use faultline_guests::code;
use faultline_kernel::{NodeId, Time};
use faultline_picture::Moment;
use faultline_scenario::guests::code::findings::Finding;
use faultline_scenario::{Error, Scenario};
use faultline_session::{Command, describe};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// While the run is on its way to a moment, the panel looks this often whether it is there.
const FRAME_MS: u32 = 16;
/// In a narrower window the panel is below the picture, and leaves no space for a second view.
const HISTORY_WIDTH_MIN: i32 = 861;

/// The panel. Every scenario that is opened gets a new one.
#[derive(Default)]
pub(super) struct CodePanel {
    /// What the editor has.
    pub(super) text: Rc<str>,
    /// Rises when that is replaced.
    pub(super) edition: u32,
    /// The program of the run, and its workload.
    pub(super) running: Rc<str>,
    pub(super) workload: Option<Workload>,
    /// The exercise that the run belongs to, and its check.
    pub(super) exercise: Option<OpenExercise>,
    pub(super) checking: Checking,
    pub(super) shows_exercises: bool,
    /// Whether the program came with a link or a file, and that is still said.
    pub(super) is_foreign: bool,
    pub(super) verdict: Verdict,
    /// The run that it is about: its epoch, its branch and the number of its faults.
    checked: Option<(u32, u32, usize)>,
    pub(super) search: Searching,
    /// Whether the run was found by the search, and its first finding is still to be shown.
    shows_finding: bool,
    /// The moment to which the run is on its way.
    goal: Option<Visit>,
    /// The line to which the user was led, and the position of the run at which it is marked.
    pub(super) led_to: Option<(u32, Option<u32>)>,
    /// Rises when the cursor is to go there.
    pub(super) visits: u32,
    /// Whether the editor is shown where there is no space for it beside the picture.
    pub(super) is_expanded: bool,
    pub(super) shows_files: bool,
    /// The entry of which the user is asked whether to delete it.
    pub(super) deleting: Option<String>,
    /// Why the last thing that the user asked for was not done.
    pub(super) problem: Option<String>,
    /// Watches the program that this panel has run last.
    guard: Option<CrashGuard>,
    next_slice: Option<Timeout>,
    drops: Option<EventListener>,
}

/// A moment to which a finding or an entry of the log leads.
#[derive(Clone, Copy)]
pub(super) struct Visit {
    pub(super) event: u32,
    pub(super) moment: Moment,
    pub(super) node: Option<NodeId>,
    pub(super) line: Option<u32>,
    /// Whether the causes of the event are shown there.
    pub(super) explains: bool,
}

impl Visit {
    pub(super) fn of(finding: &Finding) -> Self {
        let Finding { event, moment, node, line, .. } = *finding;
        Self { event, moment, node, line, explains: false }
    }
}

pub(super) enum Msg {
    Typed(String),
    Run,
    /// Begins the search, or stops it.
    Search,
    /// Begins the check of the exercise, or stops it.
    Check,
    /// Shows the run with this index, which the check of an assignment has failed.
    ShowRun(usize),
    ShowExercises(bool),
    /// It is time for the next slice of work.
    Work,
    Visit(Visit),
    /// Puts the cursor on a line of the program that runs.
    GoToLine(u32),
    ChooseWorkload(Workload),
    ChooseNodes(u64),
    Expand(bool),
    ShowFiles(bool),
    CloseNotice,
    Save,
    OpenFile(Result<String, String>),
    OpenKept(String),
    /// Goes back to the starting code.
    BeginAnew,
    /// Asks first, and deletes the second time.
    Delete(String),
}

impl Component for CodePanel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let mut panel = Self::default();
        panel.follow_run(ctx);
        panel.text = Rc::clone(&panel.running);
        let is_unchanged = panel.is_unchanged(ctx);
        // On a narrow window an exercise begins with its task.
        panel.is_expanded = panel.exercise.is_some() && is_unchanged;
        if ctx.props().editable {
            panel.drops = Some(files::listen_for_drops(ctx.link()));
            panel.open_own_code(ctx);
        }
        let is_ours = |it: Workload| *choice::starter(it) == *panel.running;
        panel.is_foreign = kept::read(|store| store.open_id().is_none())
            && !Workload::ALL.iter().copied().any(is_ours)
            && !is_unchanged;
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &Props) -> bool {
        if ctx.props().selection != before.selection && self.goal.is_none() {
            self.led_to.take_if(|(_, event)| event.is_none());
        }
        self.follow_run(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Typed(text) if *text == *self.text => return false,
            Msg::Typed(text) => {
                (self.text, self.led_to, self.is_foreign) = (text.into(), None, false);
                self.checking = Checking::Idle;
                self.keep();
            }
            Msg::Run => self.run(ctx, None),
            Msg::Search if self.search.is_at_work() => self.search = Searching::Idle,
            Msg::Search => {
                self.stand_still(ctx);
                if self.problem.is_none() {
                    self.search = Searching::Asked;
                }
            }
            Msg::Check => self.check(ctx),
            Msg::ShowRun(place) => self.show_failure(ctx, self.checking.failed_run(place)),
            Msg::ShowExercises(shown) => self.shows_exercises = shown,
            Msg::Work => self.work(ctx),
            Msg::Visit(visit) => self.visit(ctx, visit),
            Msg::GoToLine(line) => {
                (self.led_to, self.is_expanded) = (Some((line, None)), true);
                self.visits += 1;
            }
            Msg::ChooseWorkload(workload) => self.choose_workload(ctx, workload),
            Msg::ChooseNodes(count) => {
                let scenario = ctx.props().lab.read(|it| code::with_knob(it, "nodes", count));
                self.play(ctx, scenario);
            }
            Msg::Expand(is_expanded) => self.is_expanded = is_expanded,
            Msg::ShowFiles(shown) => {
                (self.shows_files, self.deleting) = (shown, None);
                self.is_expanded |= shown;
            }
            Msg::CloseNotice => self.is_foreign = false,
            Msg::Save => {
                let name = local_files::file_name(subject_title(&self.subject()), ".js");
                let saved = local_files::save(&name, &self.text);
                self.problem = saved.is_none().then(|| words::plain("page-cannot-save"));
            }
            Msg::OpenFile(Ok(text)) => self.open_file(ctx, text),
            Msg::OpenFile(Err(reason)) => self.problem = Some(reason),
            Msg::OpenKept(id) => self.open_kept(ctx, &id),
            Msg::BeginAnew => {
                kept::begin_anew();
                let text = choice::start_of(self.exercise.as_ref(), self.workload());
                self.replace_text(ctx, text, None);
            }
            Msg::Delete(id) if self.deleting.as_ref() == Some(&id) => {
                kept::change(|store| store.delete(&id));
            }
            Msg::Delete(id) => self.deleting = Some(id),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.view_panel(ctx)
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        // What is right for a register can be seen only in the history of its clients.
        if is_first && self.exercise.is_some() && self.workload() == Workload::LinKv {
            let width = gloo::utils::document_element().client_width();
            if width >= HISTORY_WIDTH_MIN {
                ctx.props().send.emit(UserAction::ShowView(Some(LowerView::Clients)));
            }
        }
        ctx.props().lab.memory::<HasChanges>().0.set(self.has_changes());
        let has_work = self.verdict.is_at_work()
            || self.search.is_at_work()
            || self.checking.is_at_work()
            || self.goal.is_some();
        if has_work && self.next_slice.is_none() {
            let link = ctx.link().clone();
            let wait_ms = if ctx.props().lab.read(|session| session.timeline().pending()) {
                FRAME_MS
            } else {
                0
            };
            self.next_slice = Some(Timeout::new(wait_ms, move || link.send_message(Msg::Work)));
        }
    }
}

impl CodePanel {
    /// Whether the editor has another text than the program that runs.
    pub(super) fn has_changes(&self) -> bool {
        self.text != self.running
    }

    pub(super) fn workload(&self) -> Workload {
        self.workload.unwrap_or(Workload::Broadcast)
    }

    /// What the program is kept under.
    fn subject(&self) -> String {
        let of_exercise = self.exercise.as_ref().map(OpenExercise::subject);
        of_exercise.unwrap_or_else(|| self.workload().name().to_owned())
    }

    fn keep(&self) {
        kept::change(|store| store.write(&self.subject(), &self.text, &self.running));
    }

    /// Checks the run anew if it is another one, or has other faults.
    fn follow_run(&mut self, ctx: &Context<Self>) {
        let epoch = ctx.props().view_version.epoch;
        ctx.props().lab.read(|session| {
            let branch = describe::branches(session.timeline())
                .iter()
                .find(|it| it.current)
                .map_or(0, |it| it.id);
            let run = Some((epoch, branch, settings::intervention_count(session)));
            if std::mem::replace(&mut self.checked, run) == run {
                return;
            }
            let had_changes = self.has_changes();
            self.running = code::program(session).unwrap_or_default().into();
            (self.workload, self.exercise) = (code::workload(session), OpenExercise::of(session));
            (self.verdict, self.goal, self.led_to) = (Verdict::default(), None, None);
            if !matches!(self.search, Searching::Asked) {
                self.search = Searching::Idle;
            }
            // The address now has this program, by which a reload finds the entry.
            if had_changes && kept::read(|store| store.open_id().is_some()) {
                self.keep();
            }
        });
    }

    /// Plays the text of the editor from the start, under the same faults.
    fn run(&mut self, ctx: &Context<Self>, workload: Option<Workload>) {
        let scenario = ctx.props().lab.read(|session| match workload {
            Some(other) if self.exercise.is_none() && Some(other) != self.workload => {
                choice::with_workload(session, other)
            }
            _ => code::with_program(session, &self.text),
        });
        self.play(ctx, scenario);
        if self.is_expanded && self.problem.is_none() {
            self.is_expanded = false;
            // On a narrow window the editor and *Run* are hidden now.
            focus(gloo::utils::document().query_selector(".code-expand").ok().flatten());
        }
    }

    fn play(&mut self, ctx: &Context<Self>, scenario: Result<Scenario, Error>) {
        let from_start = scenario.and_then(|scenario| {
            let program = (*self.text).to_owned();
            let scenario = Scenario { program, open_us: None, moment: None, ..scenario };
            scenario.check().map(|()| scenario)
        });
        (self.problem, self.search, self.shows_finding) = (None, Searching::Idle, false);
        self.checking = Checking::Idle;
        match from_start {
            Ok(scenario) => {
                self.guard = Some(CrashGuard::new(&self.text));
                ctx.props().send.emit(UserAction::PlayInstead(Box::new(scenario)));
                ctx.props().send.emit(UserAction::Do(Command::Play));
            }
            Err(reason) => self.problem = Some(reason.to_string()),
        }
    }

    /// Gives the picture the program of the editor, and pauses it once all nodes have started.
    fn stand_still(&mut self, ctx: &Context<Self>) {
        let Props { lab, send, .. } = ctx.props();
        let is_at_start = self.has_changes()
            || lab.read(|session| session.timeline().moment()).time == Time::ZERO;
        if self.has_changes() {
            self.run(ctx, None);
        }
        if self.problem.is_none() {
            send.emit(UserAction::Do(Command::Pause));
            if is_at_start {
                // The nodes start one by one at time zero, and show no state until they have.
                send.emit(UserAction::Do(Command::RunTo(Time(1))));
            }
        }
    }

    fn check(&mut self, ctx: &Context<Self>) {
        if std::mem::take(&mut self.checking).is_at_work() {
            return;
        }
        self.stand_still(ctx);
        if let Some(exercise) = self.exercise.as_ref().filter(|_| self.problem.is_none()) {
            self.checking = Checking::begin(exercise, &self.text);
        }
    }

    /// One slice: of the way to a moment, else of the verdict, else of the check or the search.
    fn work(&mut self, ctx: &Context<Self>) {
        let Props { lab, send, .. } = ctx.props();
        self.next_slice = None;
        if self.goal.is_some() {
            let arrived = self.goal.take_if(|_| !lab.read(|session| session.timeline().pending()));
            arrived.into_iter().for_each(|visit| self.arrive(ctx, visit));
        } else if self.verdict.is_at_work() {
            lab.read(|session| self.verdict.work(session));
            if !self.verdict.is_at_work() && std::mem::take(&mut self.shows_finding) {
                self.goal = self.verdict.first().map(Visit::of);
                self.goal.into_iter().for_each(|visit| self.visit(ctx, visit));
            }
        } else if let Some(found) = match self.exercise {
            Some(_) => self.checking.work(),
            None => lab.read(|session| self.search.work(session)),
        } {
            self.show_failure(ctx, Some(found));
        } else if self.checking.has_passed() {
            // The picture shows the solution at work.
            send.emit(UserAction::Do(Command::Play));
        }
    }

    fn show_failure(&mut self, ctx: &Context<Self>, run: Option<Box<Scenario>>) {
        let Some(run) = run else { return };
        self.shows_finding = true;
        ctx.props().send.emit(UserAction::Do(Command::Pause));
        ctx.props().send.emit(UserAction::PlayInstead(run));
    }

    /// Goes to a moment. What was not played yet is played first.
    fn visit(&mut self, ctx: &Context<Self>, visit: Visit) {
        let Props { lab, send, .. } = ctx.props();
        send.emit(UserAction::Do(Command::Pause));
        if lab.read(|session| session.timeline().end()).events < visit.moment.events {
            send.emit(UserAction::Do(Command::RunTo(visit.moment.time)));
        }
        (self.goal, self.is_expanded) = (Some(visit), false);
    }

    fn arrive(&mut self, ctx: &Context<Self>, visit: Visit) {
        let Props { lab, send, .. } = ctx.props();
        // The user may have gone elsewhere meanwhile.
        if lab.read(|session| session.timeline().end()).events < visit.moment.events {
            return;
        }
        let line = visit.line.or_else(|| lab.read(|session| code::line_of(session, visit.event)));
        self.led_to = line.map(|line| (line, Some(visit.moment.events)));
        send.emit(UserAction::Do(Command::Seek(visit.moment)));
        if let Some(node) = visit.node {
            send.emit(UserAction::Inspect(Selection::Node(node)));
        }
        if visit.explains {
            send.emit(UserAction::Explain(Some(visit.event)));
        }
    }
}
