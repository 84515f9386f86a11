//! Reads the playground from the run before each picture is drawn, so that both show one moment.

use super::last_change::{self, RunState, ToldChange};
use crate::actions::course_place;
use crate::actions::scenario_request::ScenarioRequest;
use crate::actions::user_actions::UserAction;
use crate::base::lab::{Scenario, Session};
use crate::browser::page_url;
use crate::state::lab_handle::{LabHandle, ViewVersion, opened_runs};
use crate::state::reached_goals;
use faultline_lab::library_scenario;
use faultline_lab::playground::{
    ControlRow, Follower, Narration, SCENE, Tone, explain_change, keeping_settings, start_scene,
};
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
    /// The scenario to which *Reset* returns. A frame and a course have chosen their own.
    start: Option<Scenario>,
    /// The same with the reader's settings, if these are different.
    start_as_set: Option<Scenario>,
    follower: Follower,
    /// What was read last, and whether the session was then on its way to another moment.
    version: Option<(ViewVersion, bool)>,
    narration: Option<Rc<Narration>>,
    setup: Option<Rc<Setup>>,
    change: Option<ToldChange>,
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

/// The sentence about the control that was just moved.
pub(super) fn change() -> Option<ToldChange> {
    FOLLOWED.with_borrow(|followed| followed.change.clone())
}

/// Whether the explanation that was read last tells of a violated property.
pub(super) fn tells_of_violation() -> bool {
    shown().is_some_and(|(narration, _)| is_broken(&narration))
}

fn is_broken(narration: &Narration) -> bool {
    narration.explanation.as_ref().is_some_and(|sentence| sentence.tone == Tone::Broken)
}

/// Whether the settings differ from those with which the playground starts.
pub(super) fn has_own_settings() -> bool {
    FOLLOWED.with_borrow(|followed| followed.start_as_set.is_some())
}

/// The start of the playground with the reader's settings, if these are different.
pub(super) fn start_as_set() -> Option<Scenario> {
    FOLLOWED.with_borrow(|followed| followed.start_as_set.clone())
}

/// The action that starts the playground again with its original settings.
pub(super) fn reset() -> UserAction {
    FOLLOWED.with_borrow_mut(|followed| {
        followed.starts_again = true;
        let is_released = followed.start.as_ref().is_some_and(|start| start.library_id == SCENE);
        let scene = if is_released { SCENE } else { start_scene(followed.protocol) };
        let request = ScenarioRequest::library(followed.protocol, scene);
        let of_host = followed.start.clone().filter(|_| page_url::view_options().embed);
        match (course_place::fragment(), of_host) {
            (Some(item), _) => UserAction::Request(ScenarioRequest::link(item)),
            (None, Some(start)) => UserAction::Open(request, Box::new(Ok(start))),
            (None, None) => UserAction::Request(request),
        }
    })
}

/// See [`Followed::start`].
fn start_of(session: &Session) -> Option<Scenario> {
    let (opened, protocol) = (session.scenario_as_opened(), session.protocol());
    if page_url::view_options().embed || course_place::fragment().is_some() {
        return Some(opened);
    }
    let scene = if opened.library_id == SCENE { SCENE } else { start_scene(protocol) };
    library_scenario(protocol, scene).ok()
}

impl Followed {
    fn for_next_run(self, lab: &LabHandle) -> Self {
        let protocol = lab.read(Session::protocol);
        let keeps_ticks = self.starts_again && self.protocol == protocol;
        let ticked = if keeps_ticks { [self.ticked, self.reached].concat() } else { Vec::new() };
        let start = lab.read(start_of);
        Self { run: opened_runs(), protocol, start, ticked, ..Self::default() }
    }

    fn read(&mut self, lab: &LabHandle, epoch: u32) -> bool {
        let is_pending = lab.read(Session::pending);
        let version = (lab.view_version(epoch), is_pending);
        let has_changed =
            self.version.replace(version) != Some(version) && self.narrate(lab, epoch, is_pending);
        let has_other_change = !is_pending && self.follow_change(lab, epoch);
        has_changed || has_other_change
    }

    fn follow_change(&mut self, lab: &LabHandle, epoch: u32) -> bool {
        let change = lab.read(|session| {
            let now = || RunState {
                actions: (self.run, epoch, session.intervention_count()),
                time: session.moment().time,
                is_paused: !session.playing() && !session.ended(),
                is_broken: self.narration.as_deref().is_some_and(is_broken),
            };
            last_change::follow(now, |before| explain_change(session, before))
        });
        std::mem::replace(&mut self.change, change) != self.change
    }

    fn narrate(&mut self, lab: &LabHandle, epoch: u32, is_pending: bool) -> bool {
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
            self.start_as_set = lab.read(|session| keeping_settings(session, self.start.as_ref()?));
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
