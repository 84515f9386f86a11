//! The rows of panels and lists, with the moments that a click on them leads to.

use faultline_kernel::{NodeId, ProtocolInfo, RoleShape, StoredIn, Time};
use faultline_picture::Moment;
use faultline_sim::MarkLevel;

/// An event in the event list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EventRow {
    /// Its number in the log, from 0.
    pub event: u32,
    /// When it happened.
    pub time: Time,
    /// The moment just after the step it belongs to. A click on the row leads there.
    pub moment: Moment,
    /// The node where it happened, if it happened at one.
    pub node: Option<NodeId>,
    /// The event as a sentence.
    pub text: String,
    /// Its mark on the timeline, if it has one.
    pub mark: Option<MarkLevel>,
    /// Whether it is the first event of a step, such as a delivery, a timeout or an input.
    pub begins_step: bool,
    /// Whether it begins a step in which only routine messages are sent or received.
    pub routine: bool,
    /// The event that caused it.
    pub cause: Option<u32>,
    /// The section that states the rule behind it, such as "Raft §5.2"; empty if there is none.
    pub source: &'static str,
}

/// A mark on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimelineMark {
    /// Its kind.
    pub kind: MarkLevel,
    /// The moment that a click on it leads to.
    pub moment: Moment,
}

/// A milestone as it is drawn: where no node leads, nothing has a crown.
pub fn drawn_as(about: &ProtocolInfo, kind: MarkLevel) -> MarkLevel {
    let has_leaders = about.roles.iter().any(|role| role.shape == RoleShape::Crowned);
    match kind {
        MarkLevel::Leadership if !has_leaders => MarkLevel::Decision,
        kind => kind,
    }
}

/// A branch on the timeline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BranchRow {
    /// Its id.
    pub id: u32,
    /// Its parent and the time at which it leaves it; `None` for the trunk.
    pub forked_at: Option<(u32, Time)>,
    /// The newest moment that was played.
    pub end: Moment,
    /// The marks since it left its parent, in order.
    pub marks: Vec<TimelineMark>,
    /// Whether it is shown.
    pub current: bool,
}

/// A field in the inspector.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FieldRow {
    /// Its name.
    pub label: String,
    /// Its value.
    pub value: String,
    /// Whether a crash loses it.
    pub stored_in: StoredIn,
    /// Whether the last step changed it.
    pub changed: bool,
}

/// A button of the inspector.
#[derive(Clone, PartialEq, Debug)]
pub struct Action {
    /// Its text.
    pub label: String,
    /// The input that a click causes.
    pub input: crate::Input,
}

/// The inspector of one node.
#[derive(Clone, PartialEq, Debug)]
pub struct NodePanel {
    /// The node.
    pub node: NodeId,
    /// The node and its role, as in "n3 · leader".
    pub title: String,
    /// Its fields.
    pub fields: Vec<FieldRow>,
    /// The inputs that are possible now.
    pub actions: Vec<Action>,
}

/// The inspector of one message.
#[derive(Clone, PartialEq, Debug)]
pub struct MessagePanel {
    /// The message.
    pub name: faultline_sim::MessageId,
    /// Its kind and its way, as in "heartbeat, n3 → n4".
    pub title: String,
    /// The fields of the message.
    pub fields: Vec<FieldRow>,
    /// What clients have written and the message carries, such as `x=1`.
    pub data: Vec<String>,
    /// The inputs that are possible now.
    pub actions: Vec<Action>,
    /// The event in which it was sent.
    pub sent_by: Option<u32>,
}

/// A property and its state at this moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PropertyRow {
    /// Its name.
    pub name: String,
    /// The statement that must hold.
    pub statement: String,
    /// The section that states it.
    pub source: &'static str,
    /// How it broke, if it did.
    pub broken: Option<Violation>,
}

/// How a property broke.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    /// The event that broke it.
    pub event: u32,
    /// The moment of that event.
    pub moment: Moment,
    /// The nodes whose states contradict it.
    pub witnesses: Vec<NodeId>,
    /// The event as a sentence.
    pub text: String,
}

/// A scenario in the library.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LibraryRow {
    /// The id of its protocol.
    pub protocol: &'static str,
    /// Its id within the protocol.
    pub id: &'static str,
    /// Its title.
    pub title: String,
    /// What it shows, in a sentence or two.
    pub summary: String,
    /// Whether a reader is led to it from the story before.
    pub in_path: bool,
}
