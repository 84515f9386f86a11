//! An online game: players predict their own moves, and the server corrects them.
//!
//! The players walk along a row of five squares, and no two may share a square. They send only
//! their moves. The server applies these in the order of their arrival, and sends its world to all.
//!
//! A player's screen shows the newest world from the server, with the player's own unconfirmed
//! moves applied to it (Bernier). So a move appears at once, and is taken back if another player
//! reached the square first. Once the moves stop, every screen agrees with the server.
//!
//! Both sides repeat their messages, because any may be lost. The server saves the world on disk.
//! A player that restarts shows the initial world until it hears from the server, and may lose the
//! moves that it makes before then.
//!
//! Left out: a fixed tick rate, smooth movement, interpolation of other players, and rewinding the
//! world to decide whether a shot has hit.
//!
//! Read [`Message`] first, then `player.rs` and `server.rs`.

mod config;
mod message;
mod node_state;
mod player;
mod presentation;
mod properties;
mod protocol_info;
mod server;
mod world;

pub use config::Config;
pub use message::Message;
pub use node_state::{ClientAnswer, Disk, Node, Request, Timer};
pub use properties::CheckerState;
pub use world::{Direction, Move, World};

use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::playground::{Playground, Situation};
use faultline_kernel::{Choice, Cx, Metric, NodeId, NodeSpec, NodeView, ProtocolInfo, RequestId};
use presentation::{picture, playground, show};

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct OnlineGame;

/// The name under which `lab/scenario/build.rs` finds the protocol.
pub type ThisProtocol = OnlineGame;

impl faultline_kernel::Protocol for OnlineGame {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const METRICS: &'static [Metric] = protocol_info::METRICS;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Config;
    type Node = Node;
    type Disk = Disk;
    type Write = World;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = ClientAnswer;
    type CheckerState = CheckerState;

    fn boot(disk: &Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        if member.id == config::SERVER {
            cx.set_timer(Timer::Repeat, cx.config().repeat);
        }
        Node { world: disk.world, screen: disk.world, ..Node::default() }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Moves(moves) => server::on_moves(node, from, &moves, cx),
            Message::Update { world, .. } | Message::Repeat(world) => {
                player::on_world(node, world, cx);
            }
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match timer {
            Timer::Repeat => server::broadcast(&Message::Repeat(node.world), cx),
            Timer::Resend => player::on_resend(node, cx),
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        let answer = player::on_key(node, request.go, cx);
        cx.answer(id, answer);
    }

    fn write(disk: &mut Disk, world: World) {
        disk.world = world;
    }

    fn playground(situation: &Situation<'_, Self>) -> Playground {
        playground::playground(situation)
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }

    fn node_view(config: &Config, node: Option<&Node>, disk: &Disk, member: &NodeSpec) -> NodeView {
        show::node_view(config, node, disk, member)
    }
}
