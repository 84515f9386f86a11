//! A session: an open scenario, the moment of it that is shown, and the commands that change them.
//! Only this folder changes a session; later ones read it. It never knows a form or a metric.

pub(crate) mod command;
pub(crate) mod continuity;
mod execution;
mod goals;
mod interventions;
mod long_tasks;
mod navigation;
pub(crate) mod network_gestures;
mod picture_targets;
mod playback_clock;
mod presentation;
pub mod received;
mod refusals;
mod remark;
pub(crate) mod run_until;
mod scenario_export;
mod script_editing;
pub(crate) mod clients;
mod sendings;
mod session_link;
mod session_views;
mod step_by_step;
pub(crate) mod story;

use crate::base::scene::Moment;
use crate::catalogue::protocol_catalogue;
use crate::catalogue::protocol_entry::ProtocolEntry;
use crate::catalogue::words;
use crate::picture::Remark;
use crate::run::branch_run::BranchRun;
use crate::run::event_text::EventFormatter;
use crate::run::scenario_run::ScenarioRun;
use crate::scenario::TIME_MAX;
use crate::session::command::Tempo;
use crate::session::interventions::UndoableInput;
use crate::session::long_tasks::PlaybackTask;
use crate::session::playback_clock::PlaybackClock;
use crate::session::story::progress::StoryProgress;
use crate::sources::library;
use crate::{Error, OpenView, Scenario, Staging};
use faultline_kernel::{NodeId, ProtocolInfo, Time};
use faultline_sim::Progress;
use std::cell::{OnceCell, RefCell};
use std::collections::VecDeque;

/// How many events one call of [`Session::tick`] plays at most. They take about four milliseconds.
pub(crate) const TICK_EVENTS: u32 = 4_000;

/// How many events all branches of a session may have together. What branches share counts once.
const EVENTS_MAX: u32 = 10_000_000;

/// An open scenario.
///
/// Most programs need only a few of its methods: [`Session::open`] makes one, [`Session::apply`]
/// plays and changes its run, and [`Session::scene`] and [`Session::picture`] show the current
/// moment. The others each serve one part of the page, such as a story, a form or a chart, and are
/// defined in the folder of that part.
pub struct Session {
    scenario: Scenario,
    /// The staging of the scenario before any node was moved.
    opened_staging: Staging,
    protocol: &'static ProtocolEntry,
    branch_runs: Vec<BranchRun>,
    /// The index of the shown branch in `branch_runs`.
    current: usize,
    cursor: Moment,
    tasks: VecDeque<PlaybackTask>,
    undo_stack: Vec<UndoableInput>,
    redo_stack: Vec<UndoableInput>,
    revision: u64,
    playing: bool,
    opening: bool,
    notice: Option<String>,
    /// Why this may not be the run that was saved. It stays until the reader acts, or another
    /// notice has taken its place.
    difference: Option<String>,
    /// How many events all branches may have together.
    event_capacity: u32,
    playback_clock: PlaybackClock,
    /// The fraction of a virtual microsecond that has passed but does not count yet.
    carry: f64,
    story: StoryProgress,
    /// The node that the reader has selected.
    selected: Option<NodeId>,
    /// What the playground points at, with the branch and the number of events at which it does.
    remark: Option<(usize, u32, Remark)>,
    /// What its script asks of the reader, once that was needed.
    plan: OnceCell<faultline_script::Plan>,
    checked: RefCell<story::open_task::CheckedRun>,
    /// The story's own run, while this one has another value of a task's slider.
    before_slider: Option<Box<Session>>,
    /// Whether someone else has made the run that it opened with.
    is_received: bool,
}

impl Session {
    /// Opens a scenario at its moment, paused. A long one is played in slices by [`Session::work`].
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn open(mut scenario: Scenario) -> Result<Self, Error> {
        scenario.check()?;
        if !library::is_unchanged_library_scenario(&scenario) {
            scenario.library_id.clear();
        }
        let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
        let story = StoryProgress::new(scenario.steps.clone());
        let play = ScenarioRun::open(protocol, &scenario, true)?;
        let trunk = BranchRun::new(0, 0, Moment::default(), 0, play);
        let mut session = Self {
            tasks: PlaybackTask::open(&scenario),
            difference: scenario.difference(None),
            opened_staging: scenario.staging.clone(),
            scenario,
            protocol,
            branch_runs: vec![trunk],
            current: 0,
            cursor: Moment::default(),
            undo_stack: Vec::new(),
            redo_stack: Vec::new(),
            revision: 0,
            playing: false,
            opening: true,
            notice: None,
            event_capacity: EVENTS_MAX,
            playback_clock: PlaybackClock::default(),
            carry: 0.0,
            story,
            selected: None,
            remark: None,
            plan: OnceCell::new(),
            checked: RefCell::default(),
            before_slider: None,
            is_received: false,
        };
        session.difference = session.difference.take().or_else(|| session.view_warning());
        session.branch_run_mut().play.run.record_clients();
        if let Some(moment) = session.scenario.moment {
            session.skip_story_until(moment.time);
        }
        session.work(TICK_EVENTS);
        Ok(session)
    }

    /// Whether time runs.
    #[must_use]
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// The tempo that was set.
    #[must_use]
    pub fn tempo(&self) -> Tempo {
        self.playback_clock.tempo
    }

    /// The speed now, in virtual seconds per second.
    #[must_use]
    pub fn virtual_speed(&self) -> f64 {
        self.playback_clock.speed()
    }

    /// The moment that is shown.
    #[must_use]
    pub fn moment(&self) -> Moment {
        self.cursor
    }

    /// The newest moment of the branch that was played.
    #[must_use]
    pub fn end(&self) -> Moment {
        self.branch_run().end()
    }

    /// Whether the newest event that was played is shown.
    #[must_use]
    pub fn at_end(&self) -> bool {
        self.cursor.events == self.branch_run().play.head_events()
    }

    /// A number that grows when anything but the time has changed.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// A message for the user, such as a limit that was reached; the next command removes it. Or
    /// that this is not the run that was saved, until the reader acts.
    #[must_use]
    pub fn notice(&self) -> Option<&str> {
        self.notice.as_deref().or(self.difference.as_deref())
    }

    /// Whether there is an input to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        !self.undo_stack.is_empty()
    }

    /// Whether there is an input to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        !self.redo_stack.is_empty()
    }

    /// The id of the protocol.
    #[must_use]
    pub fn protocol(&self) -> &'static str {
        self.protocol.about.id
    }

    /// The title of the scenario.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.scenario.title
    }

    /// The view that the story needs below the graph, if it is told.
    #[must_use]
    pub fn opens_view(&self) -> Option<OpenView> {
        self.scenario.view.filter(|_| self.has_story())
    }

    /// How many nodes there are.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.branch_run().play.run.head().members().len()
    }

    /// The nodes that are not part of the system at this moment, in order: spares that have yet to
    /// join, and nodes that have left. The scene has them, but they are not shown.
    #[must_use]
    pub fn absent_nodes(&self) -> Vec<NodeId> {
        self.branch_run().play.absent_nodes()
    }

    /// The node's condition in the simulator. Unlike in the scene, it is down until it has started.
    #[must_use]
    pub fn simulated_condition(&self, node: NodeId) -> faultline_sim::Condition {
        self.branch_run().play.run.view().condition(node)
    }

    /// Whether no fault touches this node, as none touches the clients of a user's program.
    #[must_use]
    pub fn is_bystander(&self, node: NodeId) -> bool {
        self.branch_run().play.network().is_bystander(node)
    }

    /// Whether the user can make requests.
    #[must_use]
    pub fn takes_requests(&self) -> bool {
        !self.protocol.about.requests.is_empty()
    }

    /// Whether its nodes run a user's program.
    #[must_use]
    pub fn has_program(&self) -> bool {
        self.protocol() == "code"
    }

    /// Whether it plays a recording, which cannot be changed, and which no link carries.
    #[must_use]
    pub fn is_recording(&self) -> bool {
        self.branch_run().play.is_recording()
    }

    pub(crate) fn time_scale(&self) -> crate::TimeScale {
        self.branch_run().play.time_scale
    }

    /// Whether it shows a space-time diagram that a user has drawn.
    #[must_use]
    pub fn is_diagram(&self) -> bool {
        self.protocol() == "diagram"
    }

    /// Whether all of its run is given, so that nothing can intervene.
    #[must_use]
    pub fn is_prerecorded(&self) -> bool {
        self.is_recording() || self.is_diagram()
    }

    /// The memory of all branches, in bytes.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.branch_runs.iter().map(|branch_run| branch_run.play.run.heap_bytes()).sum()
    }

    /// The scenario as it was opened; [`Session::scenario`] has what was done since.
    pub fn opened_scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub(crate) fn protocol_entry(&self) -> &'static ProtocolEntry {
        self.protocol
    }

    /// The tables of the protocol.
    pub fn about(&self) -> &'static ProtocolInfo {
        self.protocol.about
    }

    /// Whether the branch that is shown is the one without a parent.
    pub(crate) fn shows_trunk(&self) -> bool {
        self.current == 0
    }

    pub(crate) fn branch_run(&self) -> &BranchRun {
        &self.branch_runs[self.current]
    }

    fn branch_run_mut(&mut self) -> &mut BranchRun {
        &mut self.branch_runs[self.current]
    }

    fn event_formatter(&self) -> EventFormatter<'_> {
        EventFormatter { about: self.protocol.about, play: &self.branch_run().play }
    }

    /// The moment after all events of the branch up to a time.
    fn moment_at(&self, time: Time) -> Moment {
        Moment { events: self.branch_run().play.run.log().count_until(time), time }
    }

    /// Goes to a moment of the branch.
    fn go(&mut self, moment: Moment) {
        self.cursor = self.branch_run().nearest_moment(moment);
        let events = self.cursor.events;
        self.tasks.retain(|task| !matches!(task, PlaybackTask::SeekView));
        if !self.branch_run_mut().play.run.seek(events, TICK_EVENTS) {
            self.tasks.push_back(PlaybackTask::SeekView);
        }
    }

    fn go_paused(&mut self, moment: Moment) {
        self.playing = false;
        self.go(moment);
    }

    /// The time up to which the run may go now: to its end, or to an open question.
    fn time_limit(&self) -> Time {
        self.end_time().min(self.open_question_at().unwrap_or(TIME_MAX))
    }

    /// The time at which the run ends: that of its story, its own, or a virtual day.
    fn end_time(&self) -> Time {
        let own = self.scenario.until_us.or(self.branch_run().play.own_end).unwrap_or(TIME_MAX);
        let story = self.story_end().filter(|_| !self.opening);
        own.min(story.unwrap_or(TIME_MAX))
    }

    /// Whether the run ends at this moment.
    #[must_use]
    pub fn ended(&self) -> bool {
        let over = self.cursor.time >= self.end_time();
        over || (self.at_end() && self.is_full())
    }

    /// Whether the branch has reached its maximum length.
    fn is_full(&self) -> bool {
        self.branch_run().play.run.is_full() || self.event_capacity_left() == 0
    }

    /// How many more events all branches together may have.
    fn event_capacity_left(&self) -> u32 {
        let own = |branch_run: &BranchRun| {
            branch_run.play.head_events().saturating_sub(branch_run.forked_at.events)
        };
        self.branch_runs
            .iter()
            .fold(self.event_capacity, |left, branch_run| left.saturating_sub(own(branch_run)))
    }

    fn notify_full(&mut self) {
        let failure = self.branch_run().play.failure();
        self.notice = Some(failure.unwrap_or_else(|| words::plain("lab-run-is-full")));
    }

    /// Goes to a later time, and plays on if it was not played yet.
    pub(crate) fn advance_to(&mut self, time: Time) {
        let before = self.cursor;
        if !self.at_end() {
            let there = self.moment_at(time);
            self.go(Moment { events: there.events.max(before.events), time });
        } else {
            let budget = TICK_EVENTS.min(self.event_capacity_left());
            let progress = self.branch_run_mut().advance(time, budget);
            let head = self.branch_run().play.head_time();
            let reached = if progress == Progress::Done { time } else { head };
            self.cursor = Moment {
                events: self.branch_run().play.head_events(),
                time: reached.max(self.cursor.time),
            };
            if self.is_full() {
                self.notify_full();
            }
        }
        if self.cursor.events != before.events {
            self.revision += 1;
        }
    }

    /// The world at the moment that is shown.
    #[must_use]
    pub fn shown_world(&self) -> &faultline_sim::World {
        self.branch_run().play.run.view()
    }

    /// How many nodes the run has.
    #[must_use]
    pub fn node_count(&self) -> usize {
        self.branch_run().play.members()
    }
}

mod playing;
#[cfg(test)]
mod tests;
