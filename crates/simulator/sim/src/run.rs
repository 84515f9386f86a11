//! A run: a recipe that is simulated, with its log and snapshots of earlier moments.

use crate::clock::Clock;
use crate::dyn_protocol::ErasedValue;
use crate::erased_cx::Recorder;
use crate::input::{Input, ScheduledInput};
use crate::log::Log;
use crate::snapshots::Snapshots;
use crate::world::World;
use faultline_kernel::{NodeId, Time};
use std::cell::RefCell;

/// A simulation with its log. It holds the world at two moments: the newest one, and the one that
/// the user looks at.
pub struct Run {
    inputs: Vec<ScheduledInput<ErasedValue>>,
    log: Log,
    head: World,
    snapshots: Snapshots<World>,
    /// The world at the moment that the user looks at, if that is not the newest.
    view: Option<World>,
    /// The number of events before that moment. The view may still be on its way there.
    target: u32,
    /// The world at the moment of the last call of [`Run::with_world_at`]. The next one is often
    /// close after it.
    scratch: RefCell<Option<World>>,
}

/// How a call with a limited number of events ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    /// It reached the requested time.
    Done,
    /// It reached its limit of events first. Call it again.
    More,
    /// The run has reached its maximum size.
    Full,
}

impl Run {
    /// The maximum number of events of a run.
    pub(crate) const EVENTS_MAX: u32 = 10_000_000;

    /// A run at its start. Interventions act in the order of the list.
    #[must_use]
    pub fn new(head: World, inputs: Vec<ScheduledInput<ErasedValue>>) -> Self {
        let heap_bytes = head.heap_bytes();
        Self {
            inputs,
            log: Log::default(),
            snapshots: Snapshots::new(head.clone(), heap_bytes),
            head,
            view: None,
            target: 0,
            scratch: RefCell::new(None),
        }
    }

    /// From now on what clients ask and are told is kept for a checker: see
    /// [`Log::client_history`].
    pub fn record_clients(&mut self) {
        self.log.record_clients();
    }

    /// The events so far.
    #[must_use]
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// All interventions, past and future.
    #[must_use]
    pub fn inputs(&self) -> &[ScheduledInput<ErasedValue>] {
        &self.inputs
    }

    /// The number of interventions that have acted before the newest moment.
    #[must_use]
    pub fn inputs_done(&self) -> usize {
        self.head.state.inputs_done
    }

    /// What the clock of a node shows when the intervention with this index acts, at `now`.
    #[must_use]
    pub fn clock_at_input(&self, index: usize, node: NodeId, now: Time) -> Time {
        let mut clock = Clock::default();
        for (_, rate_ppm) in self.head.state.setup.clock_rates.iter().filter(|it| it.0 == node) {
            clock.set_rate(Time::ZERO, *rate_ppm);
        }
        for earlier in self.inputs.iter().take(index) {
            if let Input::Clock { node: changed, rate_ppm } = earlier.input
                && changed == node
            {
                clock.set_rate(earlier.at, rate_ppm);
            }
        }
        clock.local(now)
    }

    /// The world at the newest moment.
    #[must_use]
    pub fn head(&self) -> &World {
        &self.head
    }

    /// The world at the moment that the user looks at.
    #[must_use]
    pub fn view(&self) -> &World {
        self.view.as_ref().unwrap_or(&self.head)
    }

    /// The time of the next thing that may happen after the newest moment.
    #[must_use]
    pub fn next_due(&self) -> Option<Time> {
        let input = self.inputs.get(self.head.state.inputs_done);
        match (self.head.next_due(), input) {
            (Some(entry), Some(input)) if self.head.position() >= input.after.unwrap_or(0) => {
                Some(entry.min(input.at.max(self.head.now())))
            }
            (entry, input) => entry.or(input.map(|input| input.at)),
        }
    }

    /// Whether the run has reached its maximum size: too many events, or too many messages and
    /// timers in flight. A run whose [engine has failed](World::engine_failure), or in which
    /// [a node loops](World::looping_node), cannot grow either.
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.head.events() >= Self::EVENTS_MAX
            || self.head.is_overloaded()
            || self.head.looping_node().is_some()
            || self.head.engine_failure().is_some()
    }

    /// Simulates on up to `until`, for about `budget` events: a step that begins within the limit
    /// is completed. The view moves along if it was at the end. In a world with a [`crate::Pace`]
    /// its effort counts as events, so the call may end before the first of them.
    pub fn advance(&mut self, until: Time, budget: u32) -> Progress {
        let follows = self.view.is_none() && self.target == self.head.events();
        let begin = self.head.spent();
        let mut progress = Progress::More;
        while self.head.spent().wrapping_sub(begin) < budget {
            if self.is_full() {
                progress = Progress::Full;
                break;
            }
            if let Some(pace) = &self.head.pace
                && self.head.input_due(&self.inputs).is_none()
                && self.head.prepare(&**pace, until)
            {
                continue;
            }
            let mut recorder = Recorder { log: Some(&mut self.log) };
            if !self.head.step(&self.inputs, until, &mut recorder) {
                progress = Progress::Done;
                break;
            }
            let events = self.head.events();
            if self.snapshots.is_due(events) {
                self.snapshots.push(events, self.head.clone(), self.head.heap_bytes());
            }
        }
        if follows {
            self.target = self.head.events();
        }
        progress
    }

    /// Simulates one step, if there is one up to `until`.
    pub fn step(&mut self, until: Time) -> Progress {
        let before = self.head.events();
        loop {
            let progress = self.advance(until, 1);
            if progress != Progress::More || self.head.events() > before {
                return progress;
            }
        }
    }

    /// Advances the clock up to `until`, or up to the next event if there is one before.
    pub fn skip_silent(&mut self, until: Time) {
        self.head.skip_silent(&self.inputs, until);
    }

    /// Simulates on without a log, for benchmarks.
    pub fn advance_unrecorded(&mut self, until: Time, steps: u32) -> u32 {
        let mut recorder = Recorder { log: None };
        (0..steps).find(|_| !self.head.step(&self.inputs, until, &mut recorder)).unwrap_or(steps)
    }

    /// Moves the view to the moment after `events` events, which must be between two steps. This
    /// call simulates about `budget` events. If it returns `false`, call [`Run::continue_seek`].
    pub fn seek(&mut self, events: u32, budget: u32) -> bool {
        self.target = events.min(self.log.len());
        if self.target == self.head.events() {
            self.view = None;
            return true;
        }
        let at = self.view.as_ref().map(World::events);
        let snapshot = self.snapshots.before(self.target);
        let near = at.is_some_and(|at| at <= self.target && at >= snapshot.events);
        if !near {
            self.view = Some(World::clone(&snapshot.world));
        }
        self.continue_seek(budget)
    }

    /// Moves the view on towards the moment of [`Run::seek`], for about `budget` events. `true`
    /// when it is there.
    pub fn continue_seek(&mut self, budget: u32) -> bool {
        let Some(view) = &mut self.view else {
            return true;
        };
        let mut recorder = Recorder { log: None };
        let end = view.events().saturating_add(budget).min(self.target);
        while view.events() < end && view.step(&self.inputs, Time(u64::MAX), &mut recorder) {}
        view.events() >= self.target
    }

    /// Whether the view has reached the moment of [`Run::seek`].
    #[must_use]
    pub fn is_seek_done(&self) -> bool {
        self.view.as_ref().is_none_or(|view| view.events() >= self.target)
    }

    /// Calls `look` with the world after `events` events. The view stays where it is. If this takes
    /// more than about `budget` events it returns `None`, and the next call goes on from there.
    pub fn with_world_at<R>(
        &self,
        events: u32,
        budget: u32,
        look: impl FnOnce(&World) -> R,
    ) -> Option<R> {
        if events >= self.head.events() {
            return Some(look(&self.head));
        }
        let is_there = self.replay_to(events, budget);
        is_there.then(|| look(self.scratch.borrow().as_ref().expect("the replay has reached it")))
    }

    /// How many events lie between the moment after `events` events and the snapshot before it.
    #[must_use]
    pub fn events_since_snapshot(&self, events: u32) -> u32 {
        events - self.snapshots.before(events).events
    }

    /// Replays the run towards the moment just after `events` events, for about `budget` events.
    /// Once this returns `true`, [`Run::rewind`] and [`Run::branch`] at that moment have nothing to
    /// replay.
    pub fn replay_to(&self, events: u32, budget: u32) -> bool {
        let events = events.min(self.head.events());
        let first = self.snapshots.before(events);
        let is_close = |world: &World| (first.events..=events).contains(&world.events());
        let scratch = self.scratch.take().filter(is_close);
        let begin = scratch.as_ref().map_or(first.events, World::events);
        let view = self.view.as_ref().filter(|view| is_close(view) && view.events() > begin);
        let mut world = match (view, scratch) {
            (Some(view), _) => view.clone(),
            (None, Some(scratch)) => scratch,
            (None, None) => World::clone(&first.world),
        };
        let end = world.events().saturating_add(budget).min(events);
        self.replay_until(&mut world, end);
        let is_there = world.events() >= events;
        self.scratch.replace(Some(world));
        is_there
    }

    /// The world just after `events` events, before the clock has advanced any further.
    fn replayed(&self, events: u32) -> World {
        self.replay_to(events, u32::MAX);
        self.scratch.take().expect("the replay has reached it")
    }

    /// Simulates this world again up to `events` events, without a log.
    fn replay_until(&self, world: &mut World, events: u32) {
        let mut recorder = Recorder { log: None };
        while world.events() < events && world.step(&self.inputs, Time(u64::MAX), &mut recorder) {}
    }

    /// Removes everything after `events` events, and goes on from there with these interventions.
    /// Those that have acted before must be the same as they were.
    pub fn rewind(&mut self, events: u32, inputs: Vec<ScheduledInput<ErasedValue>>) {
        self.head = self.replayed(events.min(self.head.events()));
        self.inputs = inputs;
        self.log.truncate(events);
        self.snapshots.truncate(events);
        self.view = None;
        self.scratch = RefCell::new(None);
        self.target = events;
    }

    /// A new run that shares the first `events` events with this one and goes on with these
    /// interventions. None of them may act earlier, which [`ScheduledInput::after`] prevents.
    #[must_use]
    pub fn branch(&self, events: u32, inputs: Vec<ScheduledInput<ErasedValue>>) -> Self {
        let head = self.replayed(events.min(self.head.events()));
        let (mut log, mut snapshots) = (self.log.clone(), self.snapshots.clone());
        log.truncate(events);
        snapshots.truncate(events);
        let scratch = RefCell::new(None);
        let mut branch = Self { inputs, log, head, snapshots, view: None, target: events, scratch };
        branch.snapshot_before_input();
        branch
    }

    /// Takes a snapshot before an intervention, because the user may undo it. A snapshot must show
    /// the world just after an event, before the clock has advanced.
    fn snapshot_before_input(&mut self) {
        let events = self.head.events();
        let last = events.checked_sub(1).and_then(|last| self.log.get(last));
        let is_just_after = last.is_some_and(|record| record.time == self.head.now());
        if is_just_after && self.snapshots.are_far_from(events) {
            self.snapshots.push(events, self.head.clone(), self.head.heap_bytes());
        }
    }

    /// Adds an intervention after all others, as if the scenario had it. Its time must be later
    /// than all that has been played.
    pub fn plan(&mut self, at: Time, input: Input<ErasedValue>) {
        self.inputs.push(ScheduledInput { at, after: None, input });
    }

    /// Like [`Run::plan`], but among the interventions that have not acted yet.
    pub fn plan_at_index(&mut self, index: usize, at: Time, input: Input<ErasedValue>) {
        self.inputs.insert(index, ScheduledInput { at, after: None, input });
    }

    /// Intervenes at `time`, at the newest moment. Later interventions stay in the list.
    pub fn intervene(&mut self, time: Time, input: Input<ErasedValue>) {
        self.snapshot_before_input();
        let at = time.max(self.head.now());
        let after = Some(self.head.position());
        let index = self.head.state.inputs_done;
        // One that waits for its number of events may have an earlier time. It acts later all the
        // same, and the list stays in the order of times, in which it is read again.
        for later in self.inputs[index..].iter_mut().take_while(|later| later.at < at) {
            later.at = at;
        }
        self.inputs.insert(index, ScheduledInput { at, after, input });
        self.step(at);
    }

    /// The approximate memory of the log and the snapshots, in bytes.
    #[must_use]
    pub fn heap_bytes(&self) -> usize {
        self.log.heap_bytes() + self.snapshots.heap_bytes()
    }
}
