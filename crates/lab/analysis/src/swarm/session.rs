//! A swarm on a page: the user plays and pauses it, steps back, and intervenes.

use super::SwarmRun;
use super::past_node_roles::{PackedRoles, RoleHistory, unpack};
use super::seek::LatestRoles;
use faultline_kernel::Time;
use faultline_scenario::scenario::INPUTS_MAX;
use faultline_scenario::scenario::input_validation::check_input;
use faultline_scenario::scenario::node_ranges::{CUT_NODES_MAX, cut_nodes};
use faultline_scenario::{Error, Input, Scenario};
use faultline_session::session::story::progress::StoryProgress;
use faultline_session::{Command, Tempo};
use faultline_sim::ScheduledInput;
use faultline_sim::swarm::{SliceCounts, check_inputs};
use serde_json::Value;

/// How many slices pass in a second, unless the user chooses another speed.
const DEFAULT_SPEED: f64 = 3.0;
/// The lowest and the highest speed.
const SPEEDS: [f64; 2] = [0.1, 1_000.0];

/// A run of a swarm and the slice that is shown.
pub struct SwarmSession {
    pub(super) scenario: Scenario,
    /// The title and its `known_as` before the user gave the run another title.
    opened_titles: (String, String),
    pub(super) run: SwarmRun,
    pub(super) latest_roles: LatestRoles,
    /// The counts of every slice that was played and not changed by a later intervention. The run
    /// itself may have been restarted, and be further back.
    pub(super) known: Vec<SliceCounts>,
    pub(super) role_history: RoleHistory,
    /// The slice that is shown, and the roles of all nodes in it.
    pub(super) cursor: u32,
    pub(super) shown: Option<PackedRoles>,
    /// Whether `known` has every slice up to the end of the run.
    pub(super) all_known: bool,
    /// The slice to be shown next, until it is ready.
    pub(super) target: Option<u32>,
    pub(super) playing: bool,
    speed: f64,
    /// The part of a slice that has passed while playing.
    pub(super) carry: f64,
    /// The story, with its steps at the times of slices.
    pub(super) story: StoryProgress,
    /// Whether answers from a bookmark get their verdicts once the next slice is shown.
    pub(super) awaits_verdicts: bool,
    pub(super) revision: u64,
    pub(super) undo_stack: Vec<Intervention>,
    redo_stack: Vec<Intervention>,
}

/// An input of the user, and the first slice that it changes.
pub(super) struct Intervention {
    slice: u32,
    input: ScheduledInput<Value>,
}

impl SwarmSession {
    /// Opens a swarm, paused at the time that the scenario names. [`SwarmSession::work`] plays it
    /// to there.
    ///
    /// # Errors
    /// What is wrong with the scenario, or that it is no swarm.
    pub fn open(mut scenario: Scenario) -> Result<Self, Error> {
        let run = SwarmRun::begin(&scenario)?;
        scenario.inputs.sort_by_key(|input| input.at);
        let opens_at = scenario.open_us.unwrap_or(Time::ZERO);
        let mut story = StoryProgress::new(super::story_playback::steps_at_slices(&scenario, &run));
        story.skip_until(opens_at);
        let first_shown = run.slice_at(opens_at);
        Ok(Self {
            role_history: RoleHistory::new(run.count()),
            opened_titles: (scenario.title.clone(), scenario.staging.known_as.clone()),
            scenario,
            run,
            latest_roles: LatestRoles::Unread,
            known: Vec::new(),
            cursor: 0,
            shown: None,
            all_known: false,
            target: Some(first_shown),
            playing: false,
            speed: DEFAULT_SPEED,
            carry: 0.0,
            story,
            awaits_verdicts: false,
            revision: 0,
            undo_stack: Vec::new(),
            redo_stack: Vec::new(),
        })
    }

    /// Executes a command of the user. Commands about single events have no effect on a swarm.
    ///
    /// # Errors
    /// Why it cannot be executed. Nothing has changed then.
    pub fn apply(&mut self, command: Command) -> Result<(), Error> {
        let end = self.end();
        let here = self.target.unwrap_or(self.cursor);
        match command {
            Command::Play => self.play(false),
            Command::Continue => self.play(true),
            Command::Pause => {
                self.playing = false;
                // It stops at the slice that is shown, not at the one that was to be shown next.
                if self.shown.is_some() {
                    self.target = None;
                }
            }
            Command::StepForward => self.seek_paused(here.saturating_add(1)),
            Command::StepBack => self.seek_paused(here.saturating_sub(1)),
            Command::NextMark => self.seek_paused(self.next_input_slice(here).unwrap_or(end)),
            Command::PreviousMark => self.seek_paused(self.previous_input_slice(here).unwrap_or(0)),
            Command::Start => self.seek_paused(0),
            Command::End => self.seek_paused(end),
            Command::SeekTime(time) => self.seek(self.run.slice_at(time).min(end)),
            Command::RunTo(time) => {
                self.story.skip_until(time);
                self.seek(self.run.slice_at(time));
            }
            Command::PreviousStep => self.previous_step(),
            Command::GoToStep(place) => self.go_to_step(place),
            Command::ReadAgain => {
                self.story.forget_replies();
                self.go_to_step(0);
            }
            Command::Answer(place) => self.answer(place),
            Command::ReturnToStory => self.return_to_story(),
            Command::Tempo(Tempo::Fixed(ratio)) if ratio.is_finite() => {
                self.speed = (ratio / self.slice_seconds()).clamp(SPEEDS[0], SPEEDS[1]);
            }
            Command::Tempo(_) => self.speed = DEFAULT_SPEED,
            Command::Intervene(input) => self.intervene(input)?,
            Command::Undo => self.undo(),
            Command::Redo => self.redo()?,
            Command::InterveneAll(_)
            | Command::RunUntil(_)
            | Command::Seek(_)
            | Command::Branch(_) => {}
        }
        self.revision += 1;
        Ok(())
    }

    /// Lets `elapsed_ms` milliseconds of real time pass, if it is playing.
    pub fn tick(&mut self, elapsed_ms: f64) {
        if !self.playing || self.pending() || !elapsed_ms.is_finite() || self.reads(elapsed_ms) {
            return;
        }
        self.carry += (elapsed_ms / 1_000.0).clamp(0.0, 0.25) * self.speed;
        let whole = self.carry.floor();
        if whole >= 1.0 {
            self.carry -= whole;
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "bounded")]
            let slices = whole.clamp(1.0, 1_000.0) as u32;
            // Slices that are played for the first time are shown one by one.
            let known = self.end().max(self.cursor + 1);
            let stop = self.next_stop().unwrap_or(u32::MAX);
            self.seek(self.cursor.saturating_add(slices).min(known).min(stop));
        }
    }

    /// Whether another slice is to be shown and is not ready: [`SwarmSession::work`] gets it ready.
    #[must_use]
    pub fn pending(&self) -> bool {
        self.target.is_some()
    }

    pub(super) fn seek(&mut self, slice: u32) {
        let time_limit = self.run.slice_at(self.time_limit());
        let end = if self.all_known { self.end() } else { time_limit };
        self.target = Some(slice.min(end).min(self.question_slice().unwrap_or(end)));
    }

    pub(super) fn seek_paused(&mut self, slice: u32) {
        self.playing = false;
        self.seek(slice);
    }

    /// The time at which the run ends.
    fn time_limit(&self) -> Time {
        self.scenario.until_us.unwrap_or(faultline_scenario::scenario::TIME_MAX)
    }

    /// Begins the run anew. The counts and roles that are kept stay.
    pub(super) fn restart(&mut self) {
        // This scenario has already been accepted once.
        if let Ok(run) = SwarmRun::begin(&self.scenario) {
            self.run = run;
            self.latest_roles = LatestRoles::Unread;
        }
    }

    fn intervene(&mut self, input: Input) -> Result<(), Error> {
        let nodes = self.run.count() as usize;
        check_input(&input, self.run.about(), nodes)?;
        let at = Time(self.time().0.saturating_add(1));
        let input = ScheduledInput { at, after: None, input };
        check_inputs(std::slice::from_ref(&input)).map_err(Error::new)?;
        let inputs = &self.scenario.inputs;
        let named = cut_nodes(inputs.iter().chain([&input]).map(|scheduled| &scheduled.input));
        if named > CUT_NODES_MAX {
            return Err(Error::new(faultline_scenario::words::plain("swarm-too-many-cuts")));
        }
        if inputs.len() >= INPUTS_MAX || at > self.time_limit() {
            return Err(Error::new(faultline_scenario::words::plain("lab-run-is-full")));
        }
        self.run.protocol.decode_input(&input.input, nodes)?;
        self.redo_stack.clear();
        self.insert(Intervention { slice: self.cursor + 1, input })
    }

    /// Adds an input, and drops the slices that it changes.
    fn insert(&mut self, intervention: Intervention) -> Result<(), Error> {
        let inputs = &mut self.scenario.inputs;
        let index = inputs.partition_point(|known| known.at <= intervention.input.at);
        inputs.insert(index, intervention.input.clone());
        self.forget_from(intervention.slice);
        if self.run.played() == intervention.slice && !self.run.is_mid_slice() {
            self.run.add_input(intervention.input.at, &intervention.input.input)?;
        } else {
            self.restart();
        }
        self.undo_stack.push(intervention);
        Ok(())
    }

    pub(super) fn undo(&mut self) {
        let Some(intervention) = self.undo_stack.pop() else { return };
        let inputs = &mut self.scenario.inputs;
        if let Some(index) = inputs.iter().rposition(|known| *known == intervention.input) {
            inputs.remove(index);
        }
        self.forget_from(intervention.slice);
        self.restart();
        self.redo_stack.push(intervention);
    }

    fn redo(&mut self) -> Result<(), Error> {
        self.redo_stack.pop().map_or(Ok(()), |intervention| self.insert(intervention))
    }

    fn forget_from(&mut self, slice: u32) {
        self.known.truncate(slice as usize);
        self.role_history.forget_from(slice);
        self.all_known = false;
        if self.cursor >= slice {
            self.seek_paused(slice - 1);
        }
    }

    /// The scenario with the interventions of the user.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        if scenario.title != self.opened_titles.0 {
            scenario.library_id.clear();
        }
        if let Some(changed) = self.changed_at() {
            scenario.library_id.clear();
            scenario.steps.retain(|step| step.at_us < changed);
        }
        scenario
    }

    /// Gives the run a title, or with an empty one takes that away.
    pub fn set_title(&mut self, title: &str) {
        (self.scenario.title, self.scenario.staging.known_as) = self.opened_titles.clone();
        self.scenario.set_title(title);
        self.revision += 1;
    }

    /// The scenario without the interventions of the user.
    pub(crate) fn opened_scenario(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        for intervention in &self.undo_stack {
            let place = scenario.inputs.iter().rposition(|known| *known == intervention.input);
            scenario.inputs.drain(place.map_or(0..0, |place| place..place + 1));
        }
        scenario
    }

    /// The time of the first intervention of the user. The captions do not describe the run after
    /// it.
    pub(super) fn changed_at(&self) -> Option<Time> {
        self.undo_stack.iter().map(|intervention| intervention.input.at).min()
    }

    /// The same, set to open at the slice that is shown.
    #[must_use]
    pub fn scenario_here(&self) -> Scenario {
        Scenario { open_us: Some(self.time()), ..self.scenario() }
    }

    /// Whether it is playing.
    #[must_use]
    pub fn playing(&self) -> bool {
        self.playing
    }

    /// How many slices pass in a second while it is playing.
    #[must_use]
    pub fn speed(&self) -> f64 {
        self.speed
    }

    /// The tempo at which so many slices pass in a second.
    #[must_use]
    pub fn tempo(&self, slices: f64) -> Tempo {
        Tempo::Fixed(slices * self.slice_seconds())
    }

    fn slice_seconds(&self) -> f64 {
        #[expect(clippy::cast_precision_loss, reason = "a slice is at most a second")]
        let micros = self.run.slice_length().0 as f64;
        micros / 1e6
    }

    /// The slice that is shown.
    #[must_use]
    pub fn slice(&self) -> u32 {
        self.cursor
    }

    /// The last slice that has been played.
    #[must_use]
    pub fn end(&self) -> u32 {
        u32::try_from(self.known.len().saturating_sub(1)).expect("a run has at most 100,000 slices")
    }

    /// The time of the slice that is shown.
    #[must_use]
    pub fn time(&self) -> Time {
        self.run.time_of(self.cursor)
    }

    /// The time of a slice.
    #[must_use]
    pub fn time_of(&self, slice: u32) -> Time {
        self.run.time_of(slice)
    }

    /// Whether the slice that is shown is the last one of the run.
    #[must_use]
    pub fn ended(&self) -> bool {
        self.shown.is_some() && self.all_known && self.cursor == self.end()
    }

    /// Increases whenever something has changed.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Whether there is an intervention to undo.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        !self.undo_stack.is_empty()
    }

    /// Whether there is an intervention to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        !self.redo_stack.is_empty()
    }

    /// How many nodes there are.
    #[must_use]
    pub fn count(&self) -> u32 {
        self.run.count()
    }

    /// The counts of all slices that have been played.
    #[must_use]
    pub fn slices(&self) -> &[SliceCounts] {
        &self.known
    }

    /// The role of each node in the slice that is shown, [`faultline_sim::swarm::DOWN`] for those
    /// that are down. Empty until the first slice is played.
    pub fn cells(&self) -> impl Iterator<Item = u8> {
        let packed_roles = self.shown.as_deref().unwrap_or_default();
        unpack(packed_roles, self.run.count() as usize)
    }

    /// Bytes of memory, roughly.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.run.swarm.heap_bytes().total() + self.role_history.heap_bytes()
    }
}
