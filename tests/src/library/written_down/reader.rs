//! A reader who does at random what the page offers.

use crate::support::random_commands::settle;
use faultline_explain::playground::{self, ControlChange, buttons_at, fresh_start};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, Session, describe, moves};

pub(super) struct Reader {
    pub(super) session: Session,
    /// The set-up of a story comes before this time, and is not shown.
    pub(super) earliest: Time,
    rng: KeyedRng,
}

impl Reader {
    pub(super) fn of(scenario: Scenario, seed: u64) -> Self {
        let name =
            Vec::from_iter(scenario.title.bytes().chain(scenario.protocol.bytes()).map(u64::from));
        let mut session = Session::open(scenario).unwrap();
        settle(&mut session);
        Self { session, earliest: Time::ZERO, rng: KeyedRng::new(seed, RngPurpose::Request, &name) }
    }

    pub(super) fn below(&mut self, count: u64) -> u64 {
        self.rng.below(count)
    }

    pub(super) fn pick<T>(&mut self, all: impl IntoIterator<Item = T>) -> Option<T> {
        let all = Vec::from_iter(all);
        let index = self.below(all.len().max(1) as u64);
        all.into_iter().nth(usize::try_from(index).unwrap())
    }

    pub(super) fn command(&mut self, command: Command) {
        super::apply(&mut self.session, command);
    }

    /// Lets time pass, steps through an instant, goes back, or stays.
    pub(super) fn move_in_time(&mut self) {
        let now = self.session.timeline().moment().time.0;
        let command = match self.below(10) {
            _ if self.session.story().waits_for_move() => return,
            0 => return,
            1 | 2 => Command::StepForward,
            3 => Command::StepBack,
            4 => Command::SeekTime(Time(now.saturating_sub(self.below(30_000)))),
            5 | 6 => Command::RunTo(Time(now + self.below(12_000))),
            _ => Command::RunTo(Time(now + self.below(120_000))),
        };
        self.command(command);
        // Before the end of the first instant, not all nodes may have started.
        if self.session.timeline().moment().time <= self.earliest {
            self.command(Command::SeekTime(self.earliest));
        }
    }

    /// Uses a menu or a tool of the picture.
    pub(super) fn make_gesture(&mut self) {
        let absent = self.session.timeline().absent_nodes();
        let nodes = (0..).map(NodeId).take(self.session.timeline().nodes());
        let nodes = Vec::from_iter(nodes.filter(|node| !absent.contains(node)));
        let [from, to] = [(); 2].map(|()| self.pick(nodes.clone()).unwrap());
        let message =
            self.pick(describe::scene(self.session.timeline()).messages).map(|it| it.name);
        let panel = message.and_then(|it| describe::message_panel(self.session.timeline(), &it));
        let offers = match (self.below(12), panel) {
            (0..=3, Some(panel)) => panel.actions.into_iter().map(|it| it.input).collect(),
            (4, _) if from != to => {
                let (mut one, mut other) = (vec![from], vec![to]);
                for node in nodes.into_iter().filter(|node| ![from, to].contains(node)) {
                    if self.below(2) == 0 { one.push(node) } else { other.push(node) }
                }
                vec![Input::cut(&[one, other])]
            }
            (5, _) if from != to => {
                [true, false].map(|both| Input::CutLink { from, to, both }).into()
            }
            (6, _) if from != to => vec![Input::Heal, Input::HealLink { from, to, both: true }],
            (7, _) => {
                return self.command(Command::InterveneAll(moves::end_partition(&self.session)));
            }
            (8, _) => buttons_at(&self.session, from).into_iter().map(|it| it.input).collect(),
            _ => {
                let actions = describe::node_panel(self.session.timeline(), from).unwrap().actions;
                actions.into_iter().map(|it| it.input).collect()
            }
        };
        if let Some(input) = self.pick(offers) {
            self.command(Command::Intervene(input));
        }
    }

    pub(super) fn press_button(&mut self) {
        let Some(button) =
            self.pick(playground::narration_of(&self.session, None).unwrap().buttons)
        else {
            return;
        };
        let mut inputs = Vec::new();
        if button.starts_afresh {
            let (start, faults) = fresh_start(&self.session);
            (self.session, inputs) = (Self::of(start, 0).session, faults);
        }
        inputs.push(button.input);
        self.command(Command::InterveneAll(inputs));
    }

    /// Moves the control with this index to another value, unless the playground refuses that.
    pub(super) fn slide(&mut self, index: usize) {
        let controls = playground::controls_of(&self.session);
        let control = &controls[index % controls.len()];
        let is_offered = |value: &u64| control.steps.is_empty() || control.steps.contains(value);
        // More nodes only take longer.
        let max = if control.steps.last() > Some(&control.row.max) { 40 } else { control.row.max };
        let values =
            (control.row.min..=max).filter(is_offered).filter(|it| *it != control.row.value);
        match self
            .pick(values)
            .map(|value| playground::control_change(&self.session, control, value))
        {
            Some(Ok(ControlChange::Inputs(inputs))) => self.command(Command::InterveneAll(inputs)),
            Some(Ok(ControlChange::Scenario(other))) => self.session = Self::of(*other, 0).session,
            Some(Err(_)) | None => {}
        }
    }

    /// Does anything that a playground offers.
    pub(super) fn play_around(&mut self) {
        match self.below(16) {
            0 => self.command(Command::Intervene(self.session.timeline().step_by_step_switch())),
            1 => self.command(Command::Undo),
            2 => {
                let index = self.pick(0..60).unwrap();
                self.slide(index);
            }
            3..=7 => self.press_button(),
            _ => self.make_gesture(),
        }
    }
}
