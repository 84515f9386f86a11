//! A scenario that is played without a session: for tests, the command line and pictures.

use crate::run::event_text::EventFormatter;
use crate::run::expectation_check;
use crate::run::input_sentences::input_text;
use crate::run::past_of_run::PastOfRun;
use crate::run::scenario_run::ScenarioRun;
use faultline_kernel::illustration::{Figure, ViewSubject};
use faultline_kernel::{NodeId, NodeSpec, NodeView, ProtocolInfo, Time};
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::scenario::migrations::former_focuses;
use faultline_scenario::{Error, Input, Question, Scenario};
use faultline_sim::{EventKind, Log, Progress, Run, World};

/// The run of a scenario's trunk.
pub struct HeadlessRun {
    /// The tables of its protocol.
    pub about: &'static ProtocolInfo,
    /// The run itself.
    pub play: ScenarioRun,
}

impl HeadlessRun {
    /// A delivery with the states around it; `None` for another event.
    #[must_use]
    pub fn watched_delivery(&self, event: u32) -> Option<faultline_sim::WatchedDelivery> {
        faultline_sim::WatchedDelivery::of(&self.play.run, event)
    }

    /// A recording at the beginning of its run.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn begin(scenario: &Scenario, check_properties: bool) -> Result<Self, Error> {
        scenario.check()?;
        let protocol = protocol_catalogue::protocol(&scenario.protocol)?;
        Ok(Self {
            about: protocol.about,
            play: ScenarioRun::open(protocol, scenario, check_properties)?,
        })
    }

    /// Plays a scenario to the end of its golden log, to its own end, or to `default_end`.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn of(scenario: &Scenario, default_end: Time) -> Result<Self, Error> {
        let mut recording = Self::begin(scenario, true)?;
        let until = scenario.golden_us.or(scenario.until_us).unwrap_or(default_end);
        recording.play_until(until);
        Ok(recording)
    }

    /// Plays on to a time. Returns `false` if the run reaches its maximum length before.
    pub fn play_until(&mut self, time: Time) -> bool {
        loop {
            match self.play.run.advance(time, 100_000) {
                Progress::More => {}
                Progress::Done => return true,
                Progress::Full => return false,
            }
        }
    }

    /// Plays on without a log, to measure the simulator alone.
    pub fn play_unrecorded_until(&mut self, time: Time) {
        self.play.run.advance_unrecorded(time, u32::MAX);
    }

    /// Intervenes at the end of what has been played.
    ///
    /// # Errors
    /// Why the input does not fit the run.
    pub fn intervene(&mut self, at: Time, input: &Input) -> Result<(), Error> {
        self.play.act(at, input)
    }

    /// The simulator's run, for playing it within a budget.
    pub fn simulation(&mut self) -> &mut Run {
        &mut self.play.run
    }

    /// The world at the end of what has been played.
    #[must_use]
    pub fn world(&self) -> &World {
        self.play.run.head()
    }

    /// The figure of the view in which a problem's solution is told. It has some state that no
    /// field shows.
    #[must_use]
    pub fn figure(&self) -> Option<Figure> {
        let play = &self.play;
        let past = PastOfRun { play, events: play.head_events(), subject: &ViewSubject::default() };
        let view = former_focuses::read_in_story(self.about.id, "");
        self.world().illustrate(play.head_time(), &past, view).figure
    }

    /// The sentence for an event.
    #[must_use]
    pub fn event_text(&self, event: u32) -> Option<String> {
        EventFormatter { about: self.about, play: &self.play }.row(event).map(|row| row.text)
    }

    /// The events.
    #[must_use]
    pub fn log(&self) -> &Log {
        self.play.run.log()
    }

    /// The tables of the protocol.
    #[must_use]
    pub fn about(&self) -> &'static ProtocolInfo {
        self.about
    }

    /// The nodes.
    #[must_use]
    pub fn members(&self) -> &[NodeSpec] {
        self.play.run.head().members()
    }

    /// The view of a node after a number of events.
    #[must_use]
    pub fn node_view(&self, events: u32, node: NodeId) -> NodeView {
        let node_view = self.play.node_view_at(events, node, u32::MAX);
        node_view.expect("no run is longer than this budget")
    }

    /// The views of all nodes at the end, in the order of members.
    #[must_use]
    pub fn node_views(&self) -> Vec<NodeView> {
        self.node_views_at(self.log().len())
    }

    /// The same after so many events, from a single replay.
    #[must_use]
    pub fn node_views_at(&self, events: u32) -> Vec<NodeView> {
        self.play.node_views_at(events, self.members())
    }

    /// All events as text; see [`Self::line`].
    #[must_use]
    pub fn transcript(&self) -> String {
        (0..self.log().len()).filter_map(|event| self.line(event)).collect()
    }

    /// An event as a line of text. The first event of a step has its time and its cause, the others
    /// have the section that states their rule.
    #[must_use]
    pub fn line(&self, event: u32) -> Option<String> {
        let row = EventFormatter { about: self.about, play: &self.play }.row(event)?;
        Some(if row.begins_step {
            let cause = row.cause.map_or(String::new(), |cause| format!(" ←{cause}"));
            format!("{:>6} {} {}{cause}\n", row.event, row.time, row.text)
        } else {
            let source = if row.source.is_empty() { "" } else { " — " };
            format!("{:>6}          {}{source}{}\n", row.event, row.text, row.source)
        })
    }

    /// The inputs that have changed nothing so far, each with its time and as a sentence.
    #[must_use]
    pub fn inputs_without_effect(&self) -> Vec<(Time, String)> {
        let records = self.log().iter_from(0).filter(|it| it.kind() == EventKind::NoEffect);
        let inputs = records.filter_map(|it| Some((it.time, self.play.input(it.other)?)));
        let names = self.play.names();
        inputs.map(|(time, input)| (time, input_text(self.about, names, &input))).collect()
    }

    /// Which answer to a question of the story is right in this run.
    #[must_use]
    pub fn right_answer(&self, question: &Question) -> usize {
        question.right_answer(|expected| {
            expectation_check::why_unmet(expected, self.about, &self.play).is_none()
        })
    }

    /// The expectations that did not come true, each as a sentence.
    #[must_use]
    pub fn unmet_expectations(&self, scenario: &Scenario) -> Vec<String> {
        scenario
            .expect
            .iter()
            .filter_map(|expected| expectation_check::why_unmet(expected, self.about, &self.play))
            .collect()
    }

    /// From now on what clients ask and are told is kept.
    pub fn record_clients(&mut self) {
        self.play.run.record_clients();
    }

    /// The simulator's own state, for tests.
    #[must_use]
    pub fn run(&self) -> &faultline_sim::Run {
        &self.play.run
    }
}
