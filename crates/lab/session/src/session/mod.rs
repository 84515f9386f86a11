//! A session: an open scenario, the moment of it that is shown, and the commands that change them.
//! It has three parts: the [`Timeline`], the [`Playback`] and the reader of the [`Story`].
//! Only this folder changes a session; later ones read it. It never knows a form or a metric.

pub(crate) mod command;
pub(crate) mod timeline;
pub(crate) mod playback;
pub mod story;

mod bookmark;
mod execution;
mod editing;
mod following;
mod goals;
mod interventions;
mod navigation;
mod playing;
pub(crate) mod replay;
pub(crate) mod run_until;
mod solving;

pub(crate) mod continuity;
pub mod describe;
pub(crate) mod display_state;
pub mod network_gestures;

pub mod saved;

pub use bookmark::Bookmark;

use crate::session::playback::Playback;
use crate::session::story::{Story, StoryReader};
use crate::session::timeline::Timeline;
use faultline_scenario::{Error, Scenario};

/// How many events one call of [`Session::tick`] plays at most. They take about four milliseconds.
pub const TICK_EVENTS: u32 = 4_000;

/// An open scenario.
///
/// [`Session::open`] makes one, [`Session::apply`] takes commands, [`Session::tick`] lets time
/// pass, and [`Session::work`] continues what takes longer than a frame. Callers read its parts,
/// and the functions of [`describe`] and [`saved`] make pictures, rows and links of them.
pub struct Session {
    timeline: Timeline,
    playback: Playback,
    reader: StoryReader,
    revision: u64,
    /// The story's own run, while this one has another value of a task's slider.
    before_slider: Option<Box<Session>>,
}

impl Session {
    /// Opens a scenario at its moment, paused. A long one is played in slices by [`Session::work`].
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn open(scenario: Scenario) -> Result<Self, Error> {
        let mut timeline = Timeline::open(scenario)?;
        timeline.warn(describe::view_warning(&timeline));
        let scenario = timeline.opened_scenario();
        let mut reader = StoryReader::new(scenario.steps.clone());
        if let Some(moment) = scenario.moment {
            reader.progress_mut().skip_until(moment.time);
        }
        let mut session = Self {
            timeline,
            playback: Playback::default(),
            reader,
            revision: 0,
            before_slider: None,
        };
        session.work(TICK_EVENTS);
        Ok(session)
    }

    /// The branches of the run, and the moment that is shown.
    #[must_use]
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Whether time runs, and how fast.
    #[must_use]
    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    /// The playback, for a caller that gives the reader time for a text.
    pub fn playback_mut(&mut self) -> &mut Playback {
        &mut self.playback
    }

    /// Where the reader is in the story. A scenario without steps has a story that is never told.
    #[must_use]
    pub fn story(&self) -> Story<'_> {
        Story::new(&self.reader, &self.timeline, self.playback.playing())
    }

    /// A number that grows when anything but the time has changed.
    #[must_use]
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Whether a paused run is still being replayed up to the moment to which it has jumped. Until
    /// it is there, the scene has the state of an earlier moment.
    #[must_use]
    pub fn is_catching_up(&self) -> bool {
        !self.playback.playing() && self.timeline.is_seeking()
    }
}

#[cfg(test)]
mod stored_position_tests;

#[cfg(test)]
mod link_tests;
