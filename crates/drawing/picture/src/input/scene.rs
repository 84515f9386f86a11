//! A scene: everything that a picture of one moment shows, as plain data.
//!
//! A scene is a pure function of a run and a moment. The code that draws it needs nothing else.

use faultline_kernel::{MessageKind, NodeId, RoleKind, Span, StripCell, Time};
pub(crate) use faultline_sim::Condition;
use faultline_sim::MessageId;

/// A moment of a run: a number of events that have happened, and a time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, serde::Serialize, serde::Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Moment {
    /// How many events have happened. A moment is always between two steps, never within one.
    pub events: u32,
    /// The time, from that of the last of these events to that of the next event.
    #[serde(rename = "time_us")]
    pub time: Time,
}

/// A picture of one moment.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Scene {
    /// The moment.
    pub moment: Moment,
    /// The nodes, in the order of members.
    pub nodes: Vec<SceneNode>,
    /// The messages in flight, and those that were lost a moment ago.
    pub messages: Vec<SceneMessage>,
    /// How many messages in flight are left out because there are too many.
    pub hidden_messages: u32,
    /// Pairs of nodes that have no link: in their protocol neither sends to the other.
    pub unlinked_pairs: Vec<(NodeId, NodeId)>,
    /// The links of an overlay network, if the protocol has one, and whether both ends consider
    /// them strong. The node with the lower number comes first, and the list is sorted.
    pub overlay_links: Option<Vec<(NodeId, NodeId, bool)>>,
    /// Single links that are cut. All others work, unless a partition separates their ends: see
    /// [`Self::sides`].
    pub cut_links: Vec<CutLink>,
    /// The sides of the partition; empty if there is none.
    pub sides: Vec<Vec<NodeId>>,
    /// Whether messages are held until the user delivers them.
    pub holding: bool,
}

/// The link between two nodes, cut or not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkKind {
    /// There is none.
    None,
    /// A link of an overlay network that is not used first.
    Weak,
    /// A link of a protocol without an overlay network.
    Plain,
    /// A link of an overlay network that is used first.
    Strong,
}

impl Scene {
    /// The link between two nodes.
    #[must_use]
    pub fn link_kind(&self, one: NodeId, other: NodeId) -> LinkKind {
        let pair = (one.min(other), one.max(other));
        if self.unlinked_pairs.binary_search(&pair).is_ok() {
            return LinkKind::None;
        }
        let Some(overlay_links) = &self.overlay_links else { return LinkKind::Plain };
        match overlay_links.binary_search_by_key(&pair, |link| (link.0, link.1)) {
            Ok(place) if overlay_links[place].2 => LinkKind::Strong,
            Ok(_) => LinkKind::Weak,
            Err(_) => LinkKind::None,
        }
    }

    pub(crate) fn is_down(&self, node: NodeId) -> bool {
        self.nodes[node.index()].condition == Condition::Down
    }

    /// Whether a partition separates two nodes.
    #[must_use]
    pub fn is_partitioned(&self, one: NodeId, other: NodeId) -> bool {
        // A node that is on no side reaches all.
        self.sides.iter().filter(|side| side.contains(&one) || side.contains(&other)).count() > 1
    }
}

/// A node in a scene.
#[derive(Clone, PartialEq, Debug)]
pub struct SceneNode {
    /// Its id.
    pub id: NodeId,
    /// Its group in the layout.
    pub group: u32,
    /// Its place in the group.
    pub rank: u32,
    /// Its role, with the shape in which it is drawn.
    pub role: &'static RoleKind,
    /// The id of the role's name in the message catalogue.
    pub role_word: &'static str,
    /// The number beside it, such as a term or a ballot.
    pub badge: Option<u64>,
    /// Whether it runs.
    pub condition: Condition,
    /// The rate of its clock, in millionths of the normal rate.
    pub clock_ppm: u32,
    /// The timers that are drawn.
    pub countdowns: Vec<Countdown>,
    /// The votes or acknowledgements that it counts.
    pub vote_count: Option<faultline_kernel::VoteCount>,
    /// The last cells of its log.
    pub strip: Vec<StripCell>,
    /// How many cells come before those.
    pub strip_before: u64,
    /// How many cells of its log can still change, shown or not.
    pub tentative_cells: u64,
    /// Whether the cells are a queue, of which the first is next.
    pub strip_is_queue: bool,
    /// Its marks: ids in the message catalogue, with the node that each is about.
    pub marks: Vec<(&'static str, Option<NodeId>)>,
    /// Whether it knows a final decision.
    pub settled: bool,
    /// The nodes that suspect it to have failed.
    pub suspected_by: Vec<NodeId>,
    /// Whether it is writing to its disk.
    pub writing: bool,
    /// Whether the last event happened here.
    pub touched: bool,
    /// Whether its state contradicts a property.
    pub witness: bool,
}

/// A timer that is set.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Countdown {
    /// The id of its name in the message catalogue.
    pub word: &'static str,
    /// The share of its time that is left, from 1 (just set) to 0 (it runs out now).
    pub left: f32,
    /// The time that is left.
    pub remaining: Span,
}

/// The share of its link at which a full queue drops a message: just outside its sender. No message
/// that has been in flight is lost at exactly this share.
pub const QUEUE_AT: f32 = 0.1;

/// A message in a scene.
#[derive(Clone, PartialEq, Debug)]
pub struct SceneMessage {
    /// The message, as scenarios and commands name it.
    pub name: MessageId,
    /// Its kind, with the shape in which it is drawn.
    pub kind: &'static MessageKind,
    /// The id of the kind's name in the message catalogue.
    pub word: &'static str,
    /// Its position, from 0 (at the sender) to 1 (at the receiver).
    pub progress: f32,
    /// Whether it is in flight, held or lost.
    pub fate: MessageState,
}

/// The state of a message.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum MessageState {
    /// It is in flight.
    Flying,
    /// It waits until the user delivers it.
    Held,
    /// It was lost at this position.
    Lost {
        /// How long ago, from 0 (just now) to 1 (it disappears now).
        age: f32,
    },
}

/// A link that is cut in at least one direction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CutLink {
    /// One end.
    pub from: NodeId,
    /// The other.
    pub to: NodeId,
    /// Whether it is cut from `from` to `to`.
    pub cut_forth: bool,
    /// Whether it is cut from `to` to `from`.
    pub cut_back: bool,
}
