//! Plays the steps of a counter-example in the simulator, and leaves out those it does not need.
//!
//! The network holds all messages, and the setup makes every timer longer than the run. So nothing
//! happens but the inputs, of which each step has a few.

use faultline_explore::{Action, Path, SentMessage, Step};
use faultline_kernel::questions::Question;
use faultline_kernel::{NodeId, Span, SpanRange, Time};
use faultline_scenario::base::read_json::parse;
use faultline_scenario::{Error, Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, MessageId, Override, ScheduledInput};

/// The time from one step to the next, and the latency of messages.
pub(super) const STEP: Span = Span::millis(20);
/// When a step is over. A node that has crashed restarts then.
pub(super) const STEP_END: Span = Span::millis(10);
/// How long a batch of writes takes in a step in which the node crashes.
pub(super) const WRITE: Span = Span::millis(1);
/// No input can force a random draw, so up to this many seeds are tried.
const SEEDS_MAX: u64 = 256;

/// Steps that the simulator has played up to the violation.
pub(super) struct Replayed {
    pub(super) scenario: Scenario,
    pub(super) steps: Vec<Step>,
}

/// A path that is being replayed and shortened, one run at a time.
pub(super) struct Replay {
    /// The scenario without any step.
    start: Scenario,
    question: Question,
    pub(super) path: Path,
    pub(super) shortest: Option<Replayed>,
    /// How many steps, from the first, have not been left out since the run last got shorter.
    untried: usize,
}

struct Player {
    run: HeadlessRun,
    played: Replayed,
    /// Every message so far, with the depth of the step that sent it.
    sent: Vec<(usize, MessageId)>,
}

/// When the step with this index begins.
pub(super) fn time_of(index: usize) -> Time {
    Time(STEP.0 * (index as u64 + 1))
}

impl Replay {
    pub(super) fn new(start: Scenario, question: Question, path: Path) -> Self {
        Self { start, question, path, shortest: None, untried: 0 }
    }

    /// Plays one run. Returns whether there is more to try.
    pub(super) fn work(&mut self) -> bool {
        let mut steps = self.shortest.as_ref().map_or(&self.path.steps, |it| &it.steps).clone();
        if self.shortest.is_some() {
            self.untried -= 1;
            steps.remove(self.untried);
        }
        if let Ok(Some(replayed)) = self.play(&steps) {
            self.untried = replayed.steps.len();
            self.shortest = Some(replayed);
        } else if self.shortest.is_none() {
            self.start.seed += 1;
            return self.start.seed <= SEEDS_MAX;
        }
        self.untried > 0
    }

    /// Plays those of the steps that are possible; `None` if the property holds to the end.
    fn play(&self, steps: &[Step]) -> Result<Option<Replayed>, Error> {
        let mut player = Player {
            run: HeadlessRun::begin(&self.start, true)?,
            played: Replayed { scenario: self.start.clone(), steps: Vec::new() },
            sent: Vec::new(),
        };
        player.run.play_until(Time::ZERO);
        player.collect_messages(0, 0);
        let (mut steps, mut seen) = (steps.iter(), 0);
        let violation = (EventKind::Broken, self.path.property);
        while !player.run.log().iter_from(seen).any(|it| (it.kind(), it.subkind()) == violation) {
            let Some(step) = steps.next() else { return Ok(None) };
            seen = player.run.log().len();
            player.take(step, &self.question)?;
            player.collect_messages(step.depth, seen);
        }
        Ok(Some(player.played))
    }
}

impl Player {
    fn take(&mut self, step: &Step, question: &Question) -> Result<(), Error> {
        let Some(inputs) = self.inputs_for(step, question) else { return Ok(()) };
        let (node, begin) = (step.node, time_of(self.played.steps.len()));
        let disk = |duration| Input::Override(Override::Disk(node, duration));
        if step.crash_after.is_some() {
            self.act(begin, disk(Some(SpanRange::new(WRITE, WRITE))))?;
        }
        inputs.into_iter().try_for_each(|input| self.act(begin, input))?;
        if let Some(batches) = step.crash_after {
            let crash = begin + Span(WRITE.0 * u64::from(batches) + WRITE.0 / 2).min(STEP_END);
            self.act(crash, Input::Crash { node })?;
            self.act(crash, disk(None))?;
        }
        if step.crash_after.is_some() || step.action == Action::Restart {
            self.act(begin + STEP_END, Input::Restart { node })?;
        }
        self.run.play_until(begin + STEP_END);
        self.played.steps.push(*step);
        Ok(())
    }

    /// `None` if the step's message or timer does not exist, because an earlier step was left out.
    fn inputs_for(&self, step: &Step, question: &Question) -> Option<Vec<Input>> {
        let node = step.node;
        Some(match step.action {
            Action::Deliver(sent) => vec![Input::Deliver { message: self.find(sent, node)? }],
            Action::DeliverCopy(sent) => {
                let message = self.find(sent, node)?;
                let copy = MessageId { copy: true, ..message };
                vec![Input::Duplicate { message }, Input::Deliver { message: copy }]
            }
            Action::Timeout(kind, about) => {
                let mut timers = self.run.play.run.head().armed_timers(node);
                timers.find(|timer| (timer.kind, timer.about) == (kind, about))?;
                let timer = self.run.about.timers[usize::from(kind)].id.to_owned();
                vec![Input::Fire { node, timer, about, skips_wait: false }]
            }
            Action::Request(index) => {
                vec![Input::request(node, Some(parse(question.requests[index].1).ok()?))]
            }
            Action::Restart => vec![Input::Crash { node }],
        })
    }

    fn act(&mut self, at: Time, input: Input) -> Result<(), Error> {
        self.run.play_until(at - Span(1));
        self.run.play.act(at, &input)?;
        self.played.scenario.inputs.push(ScheduledInput { at, after: None, input });
        Ok(())
    }

    /// Remembers the messages that were sent from this event on.
    fn collect_messages(&mut self, depth: usize, first_event: u32) {
        for flight in self.run.play.run.head().flights().filter(|it| it.sent_by >= first_event) {
            // The ids of the messages on one link are in the order of sending.
            let message = (depth, flight.name);
            self.sent.insert(self.sent.partition_point(|it| *it < message), message);
        }
    }

    fn find(&self, sent: SentMessage, to: NodeId) -> Option<MessageId> {
        let of_step = self.sent.iter().filter(|(depth, _)| *depth == sent.depth).map(|it| it.1);
        of_step.filter(|id| id.from == sent.from && id.to == to).nth(sent.ordinal)
    }
}
