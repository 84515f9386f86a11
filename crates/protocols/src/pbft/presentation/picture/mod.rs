//! The views of PBFT, and what they ask about the replicas.

mod graph;
mod lanes;
mod numbers;
mod quorums;
mod replies;
mod traffic;

use crate::pbft::node_state::{Client, Node, Replica, Slot};
use crate::pbft::{Config, Pbft};
use crate::shared::kv::kv_picture;
use crate::shared::kv::kv_store::Command;
use alloc::vec::Vec;
use faultline_kernel::illustration::{Illustrated, Illustration, Phrase, Structure, Tint, Trail};
use faultline_kernel::{Choice, NodeId};

type Moment<'a> = Illustrated<'a, Pbft>;

/// What a picture of PBFT shows.
#[derive(Clone, Copy, Choice)]
pub(crate) enum View {
    /// Each replica with its log and the votes that it collects, and each client with its replies.
    Graph,
    /// Requests, their numbers and their replies over time.
    Timeline,
    /// The last request with a colour for each phase, as in Figure 1 of the paper.
    Phases,
    /// Which request has which number at each replica.
    Numbers,
    /// The replicas that agree on a number, as areas.
    Quorums,
    /// What each replica has told a client.
    Replies,
}

pub(crate) fn illustrate(moment: &Moment<'_>) -> Illustration {
    let mut picture = graph::picture(moment);
    picture.wrong_answers = replies::believed_lies(moment);
    match moment.view() {
        View::Graph => {
            picture.tally = Some((graph::sizes(moment.config), Tint::Plain));
            picture = traffic::with_traffic(moment, picture);
        }
        View::Timeline => lanes::add_requests(&mut picture, moment),
        View::Phases => lanes::add_last_request(&mut picture, moment),
        View::Numbers => numbers::add(&mut picture, moment),
        View::Quorums => quorums::add(&mut picture, moment),
        View::Replies => replies::add(&mut picture, moment),
    }
    picture
}

/// What a replica knows; while it is down, what its disk has.
fn replica<'a>(moment: &Moment<'a>, id: NodeId) -> Option<&'a Replica> {
    match moment.memory(id) {
        Some(Node::Replica(replica)) => Some(replica),
        Some(Node::Client(_)) => None,
        None => moment.storages.get(id.index())?.disk.replica.as_deref(),
    }
}

/// The replicas that are no traitors.
fn correct<'a>(moment: &Moment<'a>) -> impl Iterator<Item = (NodeId, &'a Replica)> + Clone {
    let ids = moment.node_ids().into_iter().filter(|id| !moment.config.is_traitor(*id));
    ids.filter_map(|id| Some((id, replica(moment, id)?)))
}

/// The clients that are running.
fn clients<'a>(moment: &Moment<'a>) -> impl Iterator<Item = (NodeId, &'a Client)> {
    moment.nodes().filter_map(|(member, node, _)| match node? {
        Node::Client(client) => Some((member.id, client)),
        Node::Replica(_) => None,
    })
}

/// The columns from 0 to 4 and the rows from 1 that this function gives the replicas, below a row
/// of the clients. Many nodes stand in a ring.
fn below_clients(config: &Config, place: impl Fn(u8) -> [u8; 2]) -> Structure {
    let (Ok(replicas @ ..=7), Ok(clients @ ..=3)) =
        (u8::try_from(config.replicas()), u8::try_from(config.clients))
    else {
        return Structure::Ring;
    };
    let client = |rank| [4 * rank / (clients - 1).max(1), 0];
    Structure::Places((0..replicas).map(place).chain((0..clients).map(client)).collect())
}

/// A request with its number.
#[derive(Clone, Copy, PartialEq)]
struct Numbered {
    number: u64,
    command: Command,
}

impl Numbered {
    fn words(self, id: &'static str) -> Phrase {
        let command = kv_picture::command(self.command, false).text;
        Phrase::new(id).with("number", self.number).with_phrase("command", command)
    }

    fn tint(self) -> Tint {
        kv_picture::command(self.command, false).tint
    }

    fn arrow(self, id: &'static str, from: NodeId, to: NodeId) -> Trail {
        Trail::arrow(from, to, self.tint()).saying(self.words(id))
    }
}

/// The highest number that a replica was told by its primary.
fn last_told(replica: &Replica) -> Option<Numbered> {
    let mut slots = replica.log.iter().rev();
    slots.find_map(|(number, slot)| Some(Numbered { number: *number, command: slot.proposal? }))
}

/// The same, if that primary is a traitor.
fn story(config: &Config, replica: &Replica) -> Option<Numbered> {
    let is_lied_to = config.is_traitor(config.primary(replica.view)) && !replica.changing;
    last_told(replica).filter(|_| is_lied_to)
}

/// What a primary that is a traitor has last told each correct replica.
fn stories(moment: &Moment<'_>) -> Vec<Trail> {
    let arrow = |(me, replica): (NodeId, &Replica)| {
        Some(story(moment.config, replica)?.arrow("told", moment.config.primary(replica.view), me))
    };
    correct(moment).filter_map(arrow).collect()
}

/// The replicas that have said this command. The primary's pre-prepare counts as a prepare.
fn supporters(primary: NodeId, slot: &Slot, command: Command) -> Vec<NodeId> {
    let others = slot.prepares.iter().filter(|(node, said)| **said == command && **node != primary);
    [primary].into_iter().chain(others.map(|(node, _)| *node)).collect()
}
