//! What a line can say.

use super::cast::Who;
use super::conditions::Condition;
use super::direct::Direct;
use super::messages::{Fate, Selection};
use super::patterns::Filled;
use super::pointing::Pointed;
use super::task_lines::Goal;
use super::timing::Instant;
use crate::base::plan::Slider;
use faultline_kernel::{NodeId, Span};
use serde_json::Value;

/// A line after the first.
pub(crate) enum Statement {
    /// `set` or `seed`, which were read with the first line.
    Setting,
    /// What the disks of these nodes hold at the start.
    State(Vec<NodeId>, Filled),
    /// By how many microseconds the clocks of these nodes are ahead at the start.
    Clock(Vec<NodeId>, i64),
    Action(Action),
    /// What becomes of some messages during the action before it.
    Fate(Fate),
    Expect(Condition),
    Story(StoryLine),
}

/// A line after which messages travel.
pub(crate) enum Action {
    /// Without a request, clients send the protocol's next sample.
    Request {
        nodes: Vec<Who>,
        request: Option<Filled>,
        ballot: Option<String>,
    },
    TimeOut {
        nodes: Vec<Who>,
        timer: &'static str,
        ballot: Option<String>,
    },
    Fault(Vec<Who>, Fault),
    Partition(Vec<Vec<Who>>),
    Heal,
    /// Cuts or heals the links from some nodes to others.
    Links {
        from: Vec<Who>,
        to: Vec<Who>,
        is_both_ways: bool,
        is_cut: bool,
    },
    Deliver(Selection),
    Wait(Span),
    WaitUntil(Condition),
    /// So many times, every node with a round timer starts a round.
    Rounds(u64),
    /// Each of these nodes starts a round with these partners.
    Partners {
        nodes: Vec<Who>,
        partners: Vec<Who>,
    },
    ByActor(Box<ActorLine>),
    Direct(Direct),
    /// Goes to a time, at which an action may happen.
    At(Instant, Option<Box<Action>>),
}

/// What a line such as `A pings B` stands for.
#[derive(Default)]
pub(crate) struct ActorLine {
    /// What has to be true before it, and after it.
    pub(crate) before: Vec<Condition>,
    pub(crate) after: Vec<Condition>,
    /// A timer of the actor that runs out first, if it is running.
    pub(crate) earlier_timer: Option<String>,
    /// Requests or timeouts, which happen before any message arrives.
    pub(crate) actions: Vec<Action>,
    pub(crate) fates: Vec<Fate>,
    /// The nodes that the actor picks when its timer runs out.
    pub(crate) partners: Vec<Who>,
    /// The other node that this timer is about.
    pub(crate) about: Option<Who>,
    /// The role of the node that gets the request, if the line names no node.
    pub(crate) asked_role: Option<&'static str>,
}

impl Action {
    /// The general action that this one comes down to.
    pub(crate) fn plain(&self) -> &Self {
        match self {
            Self::ByActor(line) => line.actions.last().unwrap_or(self),
            Self::At(_, Some(action)) | Self::Direct(Direct::Request { action, .. }) => {
                action.plain()
            }
            _ => self,
        }
    }

    /// The action without its time.
    pub(crate) fn untimed(&self) -> &Self {
        if let Self::At(_, Some(action)) = self { action } else { self }
    }

    /// Whether it only lets time pass.
    pub(crate) fn is_wait(&self) -> bool {
        matches!(self, Self::Wait(_) | Self::WaitUntil(_) | Self::At(_, None))
    }
}

/// What can happen to a node.
#[derive(Clone, Copy)]
pub(crate) enum Fault {
    Crash,
    Restart,
    Pause,
    Resume,
    LoseDisk,
}

/// A line that tells the run, and does not change it.
pub(crate) enum StoryLine {
    Title(String),
    Summary(String),
    /// The ids of the settings that the picture states.
    Premise(Vec<&'static str>),
    /// The words by which stored results know the title, question or answer above it.
    KnownAs(String),
    /// What a node is called in the picture, and in the lines that follow.
    Name(NodeId, String),
    /// Where a node is, in thousandths of the picture's width and height.
    Place(NodeId, [u16; 2]),
    Caption(String),
    /// A further paragraph of the caption above, which has its text, or the `>` before one.
    Paragraph,
    /// What comes before it is set-up, and is not shown.
    Begin,
    /// What the last caption points at, and the words of its callout.
    Point(Pointed, Option<String>),
    View(&'static str),
    /// Parts of the picture, and whether they are shown from here on.
    Show(Vec<String>, bool),
    /// What the button says that goes on from the last caption.
    Button(String),
    Question(String),
    /// Without a condition it is right if no other answer is.
    Answer(String, Option<Condition>),
    /// An answer with an expectation, as a scenario writes it.
    TimedAnswer(String, Value),
    /// What is shown after a question or a task.
    Because(String),
    /// What is shown after the wrong answer above it, or after certain wrong moves in a task.
    Mistake(String),
    /// Asks the reader to perform the next action, or to lose the messages of the next line.
    Move(String),
    Task(String),
    /// A part of the goal of the task.
    Goal(Goal),
    Slider(Slider),
    /// Another key of the task, and its value.
    TaskRule(&'static str, Value),
}
