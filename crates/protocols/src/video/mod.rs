//! Video streaming: a player chooses the bit rate of each chunk by how full its buffer is.
//!
//! The server has an endless video in chunks of one second, each at 500, 1000 and 2000 kbit/s. The
//! player downloads one chunk at a time into its buffer, and plays one each second. It never
//! measures the network. While the buffer holds no more than a reservoir, it takes the lowest rate.
//! Across the cushion above that, the rate rises to the highest. This is the algorithm BBA-0 of
//! Huang and others, with a buffer of seconds instead of minutes.
//!
//! As long as chunks arrive faster than the lowest rate, round trip included, the video never
//! stalls. The size of a chunk matters only once the input `bandwidth` gives the link a capacity.
//!
//! Left out: chunks of varying size, a faster start, and TCP. A chunk is one message, so the player
//! cannot abort a download. After a restart it plays the video from the beginning.
//!
//! Read [`Message`] first, then `player.rs`.

mod protocol_info;
mod config;
mod message;
mod node_state;
mod player;
mod presentation;
mod properties;

pub use config::Config;
pub use message::{Chunk, Message};
pub use node_state::{ClientAnswer, Download, Node, Player, Request, Timer};
pub use properties::CheckerState;

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Video;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = Video;

impl faultline_kernel::Protocol for Video {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot((): &(), member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        if member.id == config::SERVER { Node::Server } else { Node::Player(player::start(cx)) }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match (node, message) {
            (Node::Server, Message::Get(chunk)) => cx.send(from, Message::Chunk(chunk)),
            (Node::Player(player), Message::Chunk(chunk)) => player::on_chunk(player, chunk, cx),
            (Node::Server, Message::Chunk(_)) | (Node::Player(_), Message::Get(_)) => {}
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        let Node::Player(player) = node else { return };
        match timer {
            Timer::Playback => player::play_next(player, cx),
            Timer::Retry => player::ask_again(player, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, _: Request, cx: &mut impl Cx<Self>) {
        match node {
            Node::Player(player) if player.playing.is_some() => {
                player::play_next(player, cx);
                cx.answer(id, ClientAnswer::Skipped);
            }
            Node::Player(_) | Node::Server => cx.answer(id, ClientAnswer::NotPlaying),
        }
    }

    fn write((): &mut (), (): ()) {}

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(_: &Config, node: Option<&Node>, (): &(), member: &NodeSpec) -> NodeView {
        show::node_view(node, member)
    }
}
