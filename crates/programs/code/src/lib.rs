//! The protocol `code`: servers that run a user's program, the clients of a workload, and the
//! services that the program names.
//!
//! ```text
//!   c1, c2, … ──request──► n0, n1, … ──► seq-kv, lin-kv, …
//!             ◄──reply───   ▲      │
//!                           └──────┘
//! ```
//!
//! A server's state is its place in a transcript of calls and effects, which all snapshots and
//! branches of a run share. Only a call that is not yet there reaches the engine.
//! The clients ask until the time limit, the nodes rest, a client reads from each, and the referee
//! gives its verdict.
//!
//! Links depend on all that this crate does: the requests of a seed, their times, and the limits.
//! It **never** knows an engine, only a [`faultline_foreign::host::Host`].

#![forbid(unsafe_code)]

mod client;
mod config;
mod disk;
mod hosts;
pub mod limits;
mod message;
mod picture;
mod protocol_info;
mod referee;
mod server;
mod service;
mod shown;
mod transcript;

pub use config::{Config, EXERCISE_CHOICES, Faults, assignment_rules};
pub use disk::Disk;
pub use hosts::{
    has_host, note_engine_failure, set_host, set_host_of_thread, try_host, watch_engine,
};
pub use message::NoRequest;
pub use protocol_info::is_program_text;
pub use referee::{Judgement, Referee};
pub use shown::{brief, one_line};

use client::Client;
use faultline_kernel::illustration::{Illustrated, Illustration};
use faultline_kernel::{
    Choice, Cx, Field, NoAnswer, NodeId, NodeSpec, NodeView, Protocol, ProtocolInfo, Value,
};
use faultline_sim::{Recipe, SimConfig, World};
use message::{Message, Timer};
use protocol_info::role;
use server::Server;
use service::RunningService;
use std::cell::OnceCell;
use std::rc::Rc;
use transcript::Transcript;

/// The newest version of the engine: of its library, and of the fuel that a call uses.
pub const ENGINE: u32 = 1;

/// The property that the verdict is about, among [`ProtocolInfo::properties`].
pub const RIGHT_REPLIES: u8 = protocol_info::property::RIGHT_REPLIES;

/// The protocol.
#[derive(Clone, Copy, Debug)]
pub struct Code;

/// What a run of it is made from.
#[derive(Clone)]
pub struct Setup {
    config: Config,
    seed: u64,
    /// `None` where only the knobs are read.
    transcript: Option<Rc<Transcript>>,
    /// The requests of the clients, once one is needed.
    planned: Rc<OnceCell<Vec<serde_json::Value>>>,
}

/// The memory of a member.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Node(Member);

#[derive(Clone, PartialEq, Eq, Hash)]
enum Member {
    Server(Server),
    Client(Client),
    Service(RunningService),
}

/// The world of a program at its start; `None` if no host was registered.
#[must_use]
pub fn world(config: Config, program: &str, setup: SimConfig, disks: Vec<Disk>) -> Option<World> {
    let transcript = Transcript::new(hosts::host()?, config.clone(), program);
    let first_client = NodeId(config.nodes);
    let config = Setup::new(config, setup.seed, Some(Rc::clone(&transcript)));
    let world = World::new(Recipe::<Code> { setup, config, disks });
    Some(world.with_bystanders(first_client).with_pace(transcript))
}

impl Protocol for Code {
    const INFO: ProtocolInfo = protocol_info::INFO;
    const VIEWS: &'static [&'static str] = <picture::View as Choice>::NAMES;
    type Config = Setup;
    type Node = Node;
    type Disk = Disk;
    type Write = disk::Write;
    type Message = Message;
    type Timer = Timer;
    type Request = NoRequest;
    type Answer = NoAnswer;
    type CheckerState = Referee;

    fn boot(disk: &Disk, member: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        let config = &cx.config().config;
        Node(match config.service(member.id) {
            Some(kind) => Member::Service(RunningService::new(kind)),
            None if config.is_client(member.id) => Member::Client(Client::boot(cx)),
            None => Member::Server(Server::boot(disk, cx)),
        })
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match &mut node.0 {
            Member::Server(server) => server.on_message(from, message.envelope, cx),
            Member::Client(client) => client.on_reply(message.envelope, cx),
            Member::Service(service) => service.on_message(from, &message.envelope, cx),
        }
    }

    fn on_timer(node: &mut Node, timer: Timer, cx: &mut impl Cx<Self>) {
        match (&mut node.0, timer) {
            (Member::Server(server), Timer::Program(number)) => server.on_timer(number, cx),
            (Member::Server(server), Timer::Next) => server.on_early(cx),
            (Member::Client(client), _) => client.on_timer(timer, cx),
            _ => {}
        }
    }

    fn write(disk: &mut Disk, write: disk::Write) {
        disk.apply(write);
    }

    fn role(node: &Node) -> u8 {
        match &node.0 {
            Member::Server(server) if server.is_ready() => role::RUNNING,
            Member::Server(_) => role::STARTING,
            Member::Client(_) => role::CLIENT,
            Member::Service(_) => role::SERVICE,
        }
    }

    fn node_view(_: &Setup, node: Option<&Node>, disk: &Disk, _: &NodeSpec) -> NodeView {
        let keys = |count: usize| Value::Number(count as u64);
        let fields = match node.map(|node| &node.0) {
            Some(Member::Server(server)) => {
                vec![Field::memory("sent", server.sent), Field::disk("keys", keys(disk.len()))]
            }
            Some(Member::Client(client)) => vec![
                Field::memory("ended", keys(client.ended.len())),
                Field::memory("open", keys(client.open.len())),
            ],
            Some(Member::Service(service)) => vec![Field::memory("sent", service.replies)],
            None => vec![Field::disk("keys", keys(disk.len()))],
        };
        NodeView { role: node.map_or(role::RUNNING, Self::role), fields, ..NodeView::default() }
    }

    fn illustrate(moment: &Illustrated<'_, Self>) -> Illustration {
        picture::illustrate(moment)
    }
}

impl Setup {
    /// Its knobs.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.config
    }
}

impl Node {
    fn server(&self) -> Option<&Server> {
        if let Member::Server(server) = &self.0 { Some(server) } else { None }
    }

    fn client(&self) -> Option<&Client> {
        if let Member::Client(client) = &self.0 { Some(client) } else { None }
    }
}
