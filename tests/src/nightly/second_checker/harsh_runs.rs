//! Short runs with so many faults that a broken rule often does harm. The faults and the clients
//! aim at the nodes that take themselves to be leaders.

use super::history::{Event, Moment, Recorded, RecordedConfig, Verdicts, events};
use super::weather::{Move, Weather};
use faultline_kernel::{KeyedRng, NodeId, Protocol, ProtocolConfig, RngPurpose, Span, Time};
use faultline_sim::{Condition, ErasedValue, EventKind, Input, Recipe, Run, SimConfig, World};
use std::rc::Rc;

/// A protocol that has a second checker.
pub(super) trait Compared: Protocol {
    /// The properties that demand progress, which the second checker leaves out.
    const LIVENESS: &'static [&'static str];
    /// The timer that makes a node start an election or a ballot.
    const TIMER: &'static str;
    /// How many faults and requests a run has.
    const MOVES: u32;

    /// Random settings under which this rule matters.
    fn knobs(rule: &str, dice: &mut Dice) -> Vec<(&'static str, u64)>;

    /// The request with this number. All requests of a run share the `mood`.
    fn request(config: &Self::Config, mood: u64, number: u32, dice: &mut Dice) -> Self::Request;

    /// Whether the node takes requests.
    fn leads(node: &Self::Node) -> bool;

    /// Which properties the history violates.
    fn violations(config: &Self::Config, history: &[Moment<Self>]) -> Verdicts;
}

/// The random choices of a run.
pub(super) struct Dice(KeyedRng);

impl Dice {
    pub(super) fn below(&mut self, count: u32) -> u32 {
        self.0.below_u32(count)
    }

    pub(super) fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len().try_into().expect("they are few")) as usize]
    }
}

/// Plays a run, and returns what the live properties and the second checker say about it.
pub(super) fn play<P: Compared>(rule: &str, loses_disks: bool, seed: u64) -> (Verdicts, Verdicts) {
    let mut dice = Dice(KeyedRng::new(seed, RngPurpose::Choose, &[loses_disks.into()]));
    let knobs = P::knobs(rule, &mut dice);
    let value = |id, default| match knobs.iter().rfind(|(knob, _)| *knob == id) {
        Some((_, value)) => *value,
        None if id == rule => 1,
        None => default,
    };
    let values = Vec::from_iter(P::Config::KNOBS.iter().map(|knob| value(knob.id, knob.default)));
    let recorded = RecordedConfig::<P>::from_values(&values).expect("the knobs fit together");
    let Weather { network, pace, moves } = Weather::new(rule, &mut dice);
    let setup = SimConfig { seed, network, check_properties: true, ..SimConfig::default() };
    let recipe = Recipe::<Recorded<P>> { setup, config: recorded.clone(), disks: Vec::new() };
    let run = Run::new(World::new(recipe), Vec::new());
    let mood = dice.below(4).into();
    let mut driver = Driver { run, dice, now: Time::ZERO, loses_disks, mood, requests: 0 };
    for _ in 0..P::MOVES {
        driver.wait(pace);
        driver.make_move::<P>(&recorded.config, &moves);
    }
    driver.wait(40);
    let mut tape = recorded.tape.borrow_mut();
    assert_complete(&driver.run, &tape.history);
    tape.reported.retain(|property, _| !P::LIVENESS.contains(property));
    (tape.reported.clone(), P::violations(&recorded.config, &tape.history))
}

/// The history must have all the messages and answers that the simulator has logged.
fn assert_complete<P: Protocol>(run: &Run, history: &[Moment<P>]) {
    let logged = run.log().iter_from(0);
    let logged =
        logged.filter(|record| matches!(record.kind(), EventKind::Send | EventKind::Answer));
    let recorded = events(history).filter_map(|(_, node, event)| match event {
        Event::Sent(to, _) => Some((node.0, to.0)),
        Event::Answered(request, _) => Some((node.0, request.0)),
        _ => None,
    });
    assert!(recorded.eq(logged.map(|record| (record.node, record.other))), "the history is wrong");
}

struct Driver {
    run: Run,
    dice: Dice,
    now: Time,
    loses_disks: bool,
    mood: u64,
    requests: u32,
}

impl Driver {
    /// Lets up to so many milliseconds pass.
    fn wait(&mut self, most: u32) {
        self.now += Span(1 + u64::from(self.dice.below(most * 1_000)));
        self.run.advance(self.now, u32::MAX);
    }

    fn apply(&mut self, input: Input<ErasedValue>) {
        self.run.intervene(self.now, input);
    }

    fn make_move<P: Compared>(&mut self, config: &P::Config, moves: &[Move]) {
        let world = self.run.head();
        let nodes = Vec::from_iter(world.members().iter().map(|member| member.id));
        let memory = |node| world.storage::<Recorded<P>>(node)?.node.as_ref();
        let mut leaders = nodes.clone();
        leaders.retain(|node| memory(*node).is_some_and(P::leads));
        let anyone = self.dice.pick(&nodes);
        let leader = (!leaders.is_empty()).then(|| self.dice.pick(&leaders));
        let victim = self.dice.pick(&[anyone, leader.unwrap_or(anyone)]);
        match (self.dice.pick(moves), leader) {
            (Move::Hurry | Move::Request, Some(leader)) => {
                let request = P::request(config, self.mood, self.requests, &mut self.dice);
                self.requests += 1;
                self.apply(Input::request(leader, Some(Rc::new(request))));
            }
            (Move::Hurry, None) | (Move::Timeout, _) => {
                self.apply(Input::Fire {
                    node: anyone,
                    timer: P::TIMER.into(),
                    about: None,
                    skips_wait: false,
                });
            }
            (Move::Crash, _) => self.crash(victim),
            (Move::CrashAndRestart, _) => {
                self.crash(victim);
                self.apply(Input::Restart { node: victim });
            }
            (Move::PowerCut, _) if self.dice.below(3) == 0 => {
                nodes.iter().for_each(|node| self.crash(*node));
                self.revive(&nodes);
            }
            (Move::Partition, _) => {
                let with_victim = |node: &NodeId| *node == victim || self.dice.below(5) == 0;
                let (side, others) = nodes.iter().copied().partition(with_victim);
                self.apply(Input::cut(&[side, others]));
            }
            (Move::Pause, _) => self.apply(Input::Pause { node: victim }),
            (Move::Heal, _) => self.apply(Input::Heal),
            (Move::Revive, _) => self.revive(&nodes),
            (Move::Request | Move::PowerCut, _) => {}
        }
    }

    fn crash(&mut self, node: NodeId) {
        self.apply(Input::Crash { node });
        if self.loses_disks && self.dice.below(2) == 0 {
            self.apply(Input::LoseDisk { node });
        }
    }

    fn revive(&mut self, nodes: &[NodeId]) {
        for node in nodes.iter().copied() {
            match self.run.head().condition(node) {
                Condition::Down => self.apply(Input::Restart { node }),
                Condition::Paused => self.apply(Input::Resume { node }),
                Condition::Up => {}
            }
        }
    }
}
