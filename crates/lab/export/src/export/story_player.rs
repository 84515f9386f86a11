//! A run or a swarm that is played for a handout, a film or a strip.

use super::drawing::swarm_picture;
use faultline_analysis::swarm::SwarmSession;
use faultline_kernel::Time;
use faultline_picture::{Picture, Point};
use faultline_scenario::{Error, Question, Scenario};
use faultline_session::captions::{self, Telling};
use faultline_session::{Command, Session, StoryPhase, StoryView, describe};

/// How many events of a run, and how many messages of a swarm, one call of `work` handles.
const RUN_EVENTS: u32 = 20_000;
const SWARM_MESSAGES: u64 = 200_000;

/// A session of either kind, which tells its story.
pub(super) enum StoryPlayer {
    Run(Box<Session>),
    Swarm(Box<SwarmSession>),
}

/// Calls a method that both kinds of sessions have.
macro_rules! either {
    ($player:expr, $session:ident => $call:expr) => {
        match $player {
            StoryPlayer::Run($session) => $call,
            StoryPlayer::Swarm($session) => $call,
        }
    };
}

impl StoryPlayer {
    /// Opens a scenario at its moment.
    pub(super) fn open(scenario: Scenario) -> Result<Self, Error> {
        let mut player = match scenario.is_swarm() {
            true => Self::Swarm(Box::new(SwarmSession::open(scenario)?)),
            false => Self::Run(Box::new(Session::open(scenario)?)),
        };
        either!(&mut player, session => session.tell_story());
        if let Self::Run(session) = &mut player {
            captions::show_only(session, true);
        }
        Ok(player)
    }

    /// The same, but a run that was not saved with its end is played until all has been done.
    pub(super) fn open_whole(scenario: &Scenario) -> Result<Self, Error> {
        let mut player = Self::open(scenario.clone())?;
        if !scenario.is_swarm() && scenario.moment.is_none() && scenario.end.is_none() {
            let times = scenario.inputs.iter().map(|input| input.at);
            player.run_to(times.fold(scenario.default_end(), Time::max))?;
        }
        Ok(player)
    }

    /// Opens a scenario before its first step, without the branches of its reader.
    pub(super) fn open_story(scenario: &Scenario) -> Result<Self, Error> {
        let first = scenario.steps.first().map(|step| step.at_us);
        let mut story = Scenario { branches: Vec::new(), branch: 0, ..scenario.clone() };
        (story.moment, story.end, story.check) = (None, None, None);
        story.open_us = scenario.story_begin().or(scenario.open_us.min(first));
        Self::open(story)
    }

    /// Does a bounded part of what is to be computed; `true` if there is more.
    pub(super) fn work(&mut self) -> bool {
        match self {
            Self::Run(session) => session.work(RUN_EVENTS),
            Self::Swarm(swarm) => swarm.work(SWARM_MESSAGES),
        }
    }

    pub(super) fn apply(&mut self, command: Command) -> Result<(), Error> {
        either!(self, session => session.apply(command))
    }

    /// Goes to a moment of the story. A swarm goes to the first slice that shows it.
    pub(super) fn run_to(&mut self, time: Time) -> Result<(), Error> {
        match self {
            Self::Run(session) => session.apply(Command::RunTo(time)),
            Self::Swarm(swarm) => swarm.apply(Command::RunTo(swarm.time_that_shows(time))),
        }
    }

    /// Fails if the run has reached its maximum length before this time.
    pub(super) fn check_reached(&self, time: Time) -> Result<(), Error> {
        match self {
            Self::Run(session)
                if time > session.timeline().moment().time && session.story().run_has_ended() =>
            {
                Err(Error::new("the run ends before its story does"))
            }
            _ => Ok(()),
        }
    }

    /// The index of the right answer, once the run has decided the question.
    pub(super) fn right_answer(&self, question: &Question) -> usize {
        match self {
            Self::Run(session) => session.story().right_answer(question),
            Self::Swarm(swarm) => swarm.right_answer(question),
        }
    }

    pub(super) fn turn_page(&mut self) -> Result<bool, Error> {
        either!(self, session => session.turn_page(true))
    }

    pub(super) fn opening_command(&self) -> Option<Command> {
        match self {
            Self::Run(session) => session.story().opening_command(),
            Self::Swarm(swarm) => swarm.opening_command(),
        }
    }

    pub(super) fn tick(&mut self, elapsed_ms: f64) {
        either!(self, session => {
            session.tick(elapsed_ms);
        });
    }

    pub(super) fn playing(&self) -> bool {
        match self {
            Self::Run(session) => session.playback().playing(),
            Self::Swarm(swarm) => swarm.playing(),
        }
    }

    /// The story, unless the run has left it.
    pub(super) fn story(&self) -> Option<StoryView> {
        let story = match self {
            Self::Run(session) => session.story().view(),
            Self::Swarm(swarm) => swarm.story(),
        };
        story.filter(|story| !matches!(story.state, StoryPhase::Left(_)))
    }

    pub(super) fn telling(&self) -> Option<Telling> {
        match self {
            Self::Run(session) => Telling::of(session),
            Self::Swarm(swarm) => swarm.telling(),
        }
    }

    /// The latest event, or the counts of a swarm.
    pub(super) fn sentence(&self) -> String {
        match self {
            Self::Run(session) => {
                describe::sentence(session).map(|row| row.text).unwrap_or_default()
            }
            Self::Swarm(swarm) => swarm.summary(),
        }
    }

    /// The time, or the cycle of a swarm.
    pub(super) fn clock_text(&self) -> String {
        match self {
            Self::Run(session) => faultline_scenario::words::moment(
                session.timeline().moment().time,
                session.timeline().time_scale(),
            ),
            Self::Swarm(swarm) => swarm.clock_text(),
        }
    }

    pub(super) fn picture(&self, size: Point) -> Picture {
        match self {
            Self::Run(session) => describe::picture(session, size),
            Self::Swarm(swarm) => swarm_picture::lay_out(swarm, size),
        }
    }
}
