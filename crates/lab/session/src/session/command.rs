//! The commands of a session: every action of the user is one of them.

use faultline_kernel::Time;
use faultline_picture::Moment;

/// A command from the user or from an embedding page.
#[derive(Clone, PartialEq, Debug)]
pub enum Command {
    /// Let time run, from the moment that the session is on its way to, if there is one.
    Play,
    /// Stop time.
    Pause,
    /// Go one step on: a delivery, a timeout or an input, with its immediate consequences.
    StepForward,
    /// Go one step back.
    StepBack,
    /// Go to the next mark of the timeline. If it was not played yet, the run goes on to it.
    NextMark,
    /// Play on until something happens.
    RunUntil(crate::StopCondition),
    /// Go to the previous mark.
    PreviousMark,
    /// Go to the beginning, when all nodes have started.
    Start,
    /// Go to the newest moment that was played.
    End,
    /// Go to a time that was played, or to the last one.
    SeekTime(Time),
    /// Go to a time. What was not played yet is played first, in slices.
    RunTo(Time),
    /// Go to a moment.
    Seek(Moment),
    /// Set how fast time runs.
    Tempo(Tempo),
    /// Apply an input at this moment. In the past this opens a branch.
    Intervene(faultline_scenario::Input),
    /// Apply several inputs at once. One undo removes them all.
    InterveneAll(Vec<faultline_scenario::Input>),
    /// Remove the last input.
    Undo,
    /// Apply the input that was removed last once more.
    Redo,
    /// Show another branch, at the same time or at its end if it is shorter.
    Branch(u32),
    /// Play to the next step of the story, and stop there.
    Continue,
    /// Go back to the beginning of this step of the story, or to the step before.
    PreviousStep,
    /// Go to a step of the story that was shown.
    GoToStep(usize),
    /// Go to the first step, and read the story anew, with all its questions.
    ReadAgain,
    /// Choose an answer to the question of this step.
    Answer(usize),
    /// Go back to the story, to the moment at which the user intervened.
    ReturnToStory,
}

impl Command {
    /// Whether it ends a search or the way to another moment.
    pub(crate) fn cancels_navigation(&self) -> bool {
        !matches!(self, Self::Play | Self::Continue | Self::Tempo(_))
    }
}

/// How fast time runs.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub enum Tempo {
    /// Slow while messages are in flight, fast while nothing happens.
    #[default]
    Adaptive,
    /// Adaptive, multiplied by this factor.
    Scaled(f64),
    /// Virtual seconds per second.
    Fixed(f64),
}
