//! What a screen lets the reader do in its picture.

use super::user_actions::UserAction;
use crate::base::lab::{Command, Input, NodeId};
use faultline_lab::authoring::input_kind;

/// The actions that a screen allows. The stage turns gestures into these, and into no others.
#[derive(Clone, PartialEq)]
pub(crate) struct Allowed {
    /// The allowed changes to the run; `None` allows all of them.
    pub(crate) permits: Option<Vec<Permit>>,
    pub(crate) inspection: Inspection,
    /// Whether a story asks the reader for these changes.
    pub(crate) is_invited: bool,
    /// The answer to any other gesture.
    pub(crate) hint: String,
}

/// How closely the reader can look at a node or a message.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd)]
pub(crate) enum Inspection {
    /// The screen has only its picture.
    Nothing,
    /// It can answer *Why?*.
    Causes,
    /// It can also open the inspector.
    State,
    /// The inspector is open, so a click has to select before it changes anything.
    Open,
}

/// Allows one kind of change.
#[derive(Clone, PartialEq)]
pub(crate) struct Permit {
    /// The kind of input, as a task names it; `None` stands for every kind.
    pub(crate) kind: Option<String>,
    pub(crate) scope: Scope,
    /// What happens in place of the input, if the story makes that change itself.
    pub(crate) instead: Option<UserAction>,
}

/// The gestures to which a permit applies.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    Anywhere,
    /// A click on this node.
    Node(NodeId),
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
}

impl Allowed {
    /// Whether this kind of input is allowed through a node, or with `None` through the network.
    pub(crate) fn has(&self, kind: &str, node: Option<NodeId>) -> bool {
        self.permits.is_none() || self.permit(kind, node).is_some()
    }

    /// The offer as this screen carries it out, if it is allowed.
    pub(crate) fn admit(&self, mut offer: Offer, node: Option<NodeId>) -> Option<Offer> {
        if self.permits.is_some()
            && let Some(instead) = &self.permit(input_kind(&offer.input)?, node)?.instead
        {
            offer.actions = vec![instead.clone()];
        }
        Some(offer)
    }

    /// What becomes of an action that a stroke, a drag or a button on a wall has asked for.
    pub(crate) fn filter(&self, action: UserAction) -> UserAction {
        let is_allowed = |input: &Input| input_kind(input).is_some_and(|kind| self.has(kind, None));
        // The first input says what kind of move a gesture is.
        if self.permits.is_none() || action.inputs().and_then(<[_]>::first).is_none_or(is_allowed) {
            action
        } else {
            self.refusal()
        }
    }

    pub(crate) fn refusal(&self) -> UserAction {
        UserAction::Say(self.hint.clone())
    }

    fn permit(&self, kind: &str, node: Option<NodeId>) -> Option<&Permit> {
        let scopes = [Scope::Anywhere, node.map_or(Scope::Network, Scope::Node)];
        self.permits.iter().flatten().find(|permit| {
            scopes.contains(&permit.scope) && permit.kind.as_ref().is_none_or(|own| own == kind)
        })
    }
}
