//! What a screen lets the reader do in its picture.

use super::user_actions::UserAction;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_scenario::scenario::story::task_rules::input_kind;
use faultline_session::Command;

/// The actions that a screen allows. The stage turns gestures into these, and into no others.
#[derive(Clone, PartialEq)]
pub(crate) struct Allowed {
    /// The allowed changes to the run; `None` allows all of them.
    pub(crate) permits: Option<Vec<Permit>>,
    pub(crate) inspection: Inspection,
    /// Whether a task asks the reader for these changes.
    pub(crate) is_invited: bool,
    /// The gestures that a story's `your move` still needs. They need no permit.
    pub(crate) awaited: Vec<Input>,
    /// Whether the reader is in a what-if, where the picture offers its repairs.
    pub(crate) is_what_if: bool,
    /// Whether a drag may go to another moment.
    pub(crate) can_seek: bool,
    /// The answer to any other gesture.
    pub(crate) hint: String,
}

/// How closely the reader can look at a node or a message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Debug)]
pub(crate) enum Inspection {
    /// The screen has only its picture.
    Nothing,
    /// It can answer *Why?*.
    Causes,
    /// It also has the data of the run, such as the state of a node and a chart.
    State,
}

/// Allows one kind of change.
#[derive(Clone, PartialEq)]
pub(crate) struct Permit {
    /// The kind of input, as a task names it.
    pub(crate) kind: String,
    pub(crate) scope: Scope,
}

/// The gestures to which a permit applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    Anywhere,
    /// Strokes, and clicks on links and messages.
    Network,
}

/// A change that a node, a link or a message offers.
#[derive(Clone, PartialEq)]
pub(crate) struct Offer {
    pub(crate) label: String,
    pub(crate) input: Input,
    /// What choosing it sends to the page.
    pub(crate) actions: Vec<UserAction>,
}

impl Offer {
    pub(crate) fn new(label: String, input: Input) -> Self {
        Self { label, actions: vec![UserAction::Do(Command::Intervene(input.clone()))], input }
    }

    /// An offer of several inputs that are undone together, unless there are none.
    pub(crate) fn of_all(label: String, inputs: Vec<Input>) -> Option<Self> {
        let input = inputs.first()?.clone();
        Some(Self { label, input, actions: vec![UserAction::DoAll(inputs)] })
    }
}

impl Allowed {
    /// Whether this kind of input is allowed through a node, or with `None` through the network.
    pub(crate) fn has(&self, kind: &str, node: Option<NodeId>) -> bool {
        let fits = |it: &Permit| it.kind == kind && (node.is_none() || it.scope == Scope::Anywhere);
        self.permits.as_ref().is_none_or(|permits| permits.iter().any(fits))
    }

    /// Whether a task or a `your move` asks for one of these kinds of input.
    pub(crate) fn asks_for(&self, kinds: &[&str]) -> bool {
        self.awaited.iter().filter_map(input_kind).any(|kind| kinds.contains(&kind))
            || self.is_invited && kinds.iter().any(|kind| self.has(kind, None))
    }

    /// The offer, if it is allowed.
    pub(crate) fn admit(&self, offer: Offer, node: Option<NodeId>) -> Option<Offer> {
        self.has_input(&offer.input, node).then_some(offer)
    }

    /// Whether a stroke, a drag or a button on a wall may send this action. A story that waits for
    /// a move checks the gesture itself, by its effect.
    pub(crate) fn admits(&self, action: &UserAction) -> bool {
        // The first input says what kind of move a gesture is.
        let first = action.inputs().and_then(<[_]>::first);
        !self.awaited.is_empty() || first.is_none_or(|input| self.has_input(input, None))
    }

    pub(crate) fn refusal(&self) -> UserAction {
        UserAction::Say(self.hint.clone())
    }

    fn has_input(&self, input: &Input, node: Option<NodeId>) -> bool {
        self.has(input_kind(input).unwrap_or_default(), node)
    }
}
