//! The run of a visit, and what the page does with either kind.

use crate::browser::page_url::ViewOptions;
use crate::chrome::RunKind;
use crate::opening::link_writing::fragment_of;
use crate::state::lab_handle::{LabHandle, OpenRun};
use crate::state::playable::Playable;
use crate::swarm::{SwarmHandle, swarms};
use faultline_scenario::Scenario;
use faultline_session::captions::ReaderState;
use faultline_session::{Command, Session, TaskState};

/// A run with single events, or a swarm.
pub(super) enum Run {
    Events(LabHandle),
    Swarm(SwarmHandle),
}

impl Run {
    /// Opens a scenario for which all is loaded.
    pub(super) fn open(scenario: Scenario, options: &ViewOptions) -> Result<Self, String> {
        if scenario.is_swarm() {
            let chunk = swarms::loaded().expect("a scenario opens after its chunks are loaded");
            (chunk.open)(scenario, options).map(Self::Swarm)
        } else {
            open_session(scenario, options).map(LabHandle::new).map(Self::Events)
        }
    }

    pub(super) fn lab(&self) -> Option<&LabHandle> {
        if let Self::Events(lab) = self { Some(lab) } else { None }
    }

    pub(super) fn read<R>(&self, read: impl FnOnce(&dyn Playable) -> R) -> R {
        match self {
            Self::Events(lab) => lab.read(|session| read(session)),
            Self::Swarm(swarm) => read(swarm.borrow_mut().session()),
        }
    }

    /// Moves within the run. What changes it goes through its own kind, which keeps track of that.
    pub(super) fn control<R>(&self, control: impl FnOnce(&mut dyn Playable) -> R) -> R {
        match self {
            Self::Events(lab) => lab.control(control),
            Self::Swarm(swarm) => control(swarm.borrow_mut().session()),
        }
    }

    /// Pauses the run, and returns the command with which it goes on if it was playing.
    pub(super) fn pause(&self) -> Option<Command> {
        self.control(|run| {
            let playing = run.playing_command();
            // Pausing fails only if too many commands wait.
            let _ = run.apply(Command::Pause);
            playing
        })
    }

    /// Tells the run from all others of this page.
    pub(super) fn number(&self) -> u32 {
        match self {
            Self::Events(lab) => lab.number(),
            Self::Swarm(swarm) => swarm.borrow().number(),
        }
    }

    pub(super) fn kind(&self) -> RunKind {
        self.lab().map_or(RunKind::Swarm, LabHandle::kind)
    }

    pub(super) fn protocol(&self) -> &'static str {
        self.read(|run| run.protocol())
    }

    pub(super) fn title(&self) -> String {
        self.read(|run| run.title().to_owned())
    }

    pub(super) fn is_playing(&self) -> bool {
        self.read(|run| run.playing())
    }

    pub(super) fn has_story(&self) -> bool {
        match self {
            Self::Events(lab) => lab.has_story(),
            Self::Swarm(swarm) => swarm.borrow().has_story(),
        }
    }

    /// Whether the run has a change of its own to take back.
    pub(super) fn can_undo(&self) -> bool {
        match self {
            Self::Events(lab) => lab.can_undo(),
            Self::Swarm(swarm) => swarm.borrow().can_undo(),
        }
    }

    /// Whether the reader has changed the run since it was opened.
    pub(super) fn is_changed(&self) -> bool {
        self.can_undo() || self.lab().is_some_and(|lab| lab.has_earlier_run() || lab.can_redo())
    }

    /// Whether going on would pass over a question or a task.
    pub(super) fn waits_for_answer(&self) -> bool {
        match self {
            Self::Events(lab) => lab.telling().is_some_and(|telling| {
                let mut tasks = telling.task.iter();
                telling.state == ReaderState::Asks
                    || tasks.any(|task| task.has_solution && task.state != TaskState::Watching)
            }),
            Self::Swarm(swarm) => swarm.borrow().waits_for_answer(),
        }
    }

    /// The fragment of a link to this moment; `None` until the writer of links has arrived.
    pub(super) fn fragment(&self) -> Option<String> {
        match self {
            Self::Events(lab) => lab.read(fragment_of),
            Self::Swarm(swarm) => Some(swarm.borrow().fragment()),
        }
    }

    /// Whether the reader has changed the run or its presentation since the last call.
    pub(super) fn take_change(&self) -> bool {
        match self {
            Self::Events(lab) => lab.take_change(),
            Self::Swarm(swarm) => swarm.borrow_mut().take_change(),
        }
    }
}

/// Opens a run of events. A page that does not show stories is not stopped by them, and what a
/// frame opens with is never its reader's work.
pub(super) fn open_session(scenario: Scenario, options: &ViewOptions) -> Result<OpenRun, String> {
    let mut session = Session::open(scenario).map_err(|error| error.to_string())?;
    if options.has_story() {
        session.tell_story();
    }
    let mut run = OpenRun::new(session);
    if options.embed {
        run.mark_received(Vec::new());
    }
    Ok(run)
}
