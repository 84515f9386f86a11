//! Reads the playground from the run before each picture is drawn, so that both show one moment.

use crate::actions::course_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Scenario, Session};
use crate::browser::page_url;
use crate::state::lab_handle::{LabHandle, ViewVersion, opened_runs};
use crate::state::reached_goals;
use faultline_lab::playground::{ControlRow, Follower, Narration, start_scene};
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    static FOLLOWED: RefCell<Followed> = RefCell::default();
}

/// The part of a playground that rarely changes while the run plays.
#[derive(PartialEq)]
pub(crate) struct Setup {
    pub(crate) epoch: u32,
    pub(crate) controls: Vec<ControlRow>,
    pub(crate) caution: Option<String>,
}

/// What is known of the run that is open.
#[derive(Default)]
struct Followed {
    /// Its number among the runs that this tab has opened.
    run: u32,
    protocol: &'static str,
    /// In a frame: the scenario that the host has chosen.
    start: Option<Scenario>,
    follower: Follower,
    /// What was read last, and whether the session was then on its way to another moment.
    version: Option<(ViewVersion, bool)>,
    narration: Option<Rc<Narration>>,
    setup: Option<Rc<Setup>>,
    /// The goals that the reader has reached in this run.
    reached: Vec<&'static str>,
    /// The goals that were reached before the reader started again.
    ticked: Vec<&'static str>,
    /// Whether the next run is a new start of this one, and so keeps the ticks.
    starts_again: bool,
}

/// See [`super::PlaygroundChunk::follow`].
pub(super) fn follow(lab: &LabHandle, epoch: u32) -> bool {
    let mut followed = FOLLOWED.take();
    if followed.run != opened_runs() {
        followed = followed.for_next_run(lab);
    }
    let has_changed = followed.read(lab, epoch);
    FOLLOWED.set(followed);
    has_changed
}

/// What [`follow`] has read last.
pub(crate) fn shown() -> Option<(Rc<Narration>, Rc<Setup>)> {
    FOLLOWED.with_borrow(|followed| followed.narration.clone().zip(followed.setup.clone()))
}

/// The action that starts the playground again. A frame and a course start their own run again.
pub(super) fn start_again() -> UserAction {
    FOLLOWED.with_borrow_mut(|followed| {
        followed.starts_again = true;
        let request = ScenarioRequest::library(followed.protocol, start_scene(followed.protocol));
        match (course_place::fragment(), followed.start.clone()) {
            (Some(item), _) => UserAction::Request(ScenarioRequest::link(item)),
            (None, Some(start)) => UserAction::Open(request, Box::new(Ok(start))),
            (None, None) => UserAction::Request(request),
        }
    })
}

impl Followed {
    fn for_next_run(self, lab: &LabHandle) -> Self {
        let protocol = lab.read(Session::protocol);
        let keeps_ticks = self.starts_again && self.protocol == protocol;
        let ticked = if keeps_ticks { [self.ticked, self.reached].concat() } else { Vec::new() };
        let start = page_url::view_options().embed.then(|| lab.read(Session::scenario_as_opened));
        Self { run: opened_runs(), protocol, start, ticked, ..Self::default() }
    }

    fn read(&mut self, lab: &LabHandle, epoch: u32) -> bool {
        let is_pending = lab.read(Session::pending);
        let version = (lab.view_version(epoch), is_pending);
        if self.version.replace(version) == Some(version) {
            return false;
        }
        let narration = if is_pending { None } else { lab.follow(&mut self.follower) };
        let Some(mut narration) = narration else { return self.fall_silent() };
        for goal in &mut narration.goals {
            let holds = narration.reached_now.contains(&goal.id);
            if holds && lab.is_readers_work() && !self.reached.contains(&goal.id) {
                self.reached.push(goal.id);
                reached_goals::note(lab, goal.id);
            }
            goal.is_reached |= self.ticked.contains(&goal.id);
        }
        let is_outdated = |it: &Rc<Setup>| it.epoch != epoch || it.controls != narration.controls;
        let is_new = self.setup.as_ref().is_none_or(is_outdated);
        if is_new {
            let (controls, caution) = (narration.controls.clone(), lab.read(Session::caution));
            self.setup = Some(Rc::new(Setup { epoch, controls, caution }));
        }
        let has_changed = is_new || self.narration.as_deref() != Some(&narration);
        self.narration = Some(Rc::new(narration));
        has_changed
    }

    /// Removes the explanation, which is about another moment. Everything else stays in place.
    fn fall_silent(&mut self) -> bool {
        let Some(narration) = self.narration.as_mut().map(Rc::make_mut) else { return false };
        narration.explanation.take().is_some()
    }
}
