//! The messages.

use super::log::{ConsecutiveVotes, Vote};
use super::protocol_info::message;
use crate::shared::consensus::ballot::Ballot;
use crate::shared::kv::kv_store::KvStore;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{MessageView, ProtocolMessage, Time, Value};

/// The messages between servers.
///
/// ```text
/// phase 1, once for all slots that are not yet chosen: may I lead?
///
/// candidate                             every other server
///  │── Prepare { ballot } ─────────────────────►│  has it promised a higher ballot?
///  │◄──── Promise { ballot, chosen, votes } ────│  no: it promises to accept nothing lower,
///  │                                            │      and reports up to which slot it knows the
///  │                                            │      chosen commands, and its votes after that
///  │◄───────── Refused { ballot, promised } ────│  yes
///  with a quorum of promises it is the leader; it proposes the reported commands again, and a
///  no-op in each slot between them
///
/// phase 2, for each slot: accept this command
///
/// leader                                every other server
///  │── Accept { slot, ballot, command } ───────►│  has it promised a higher ballot?
///  │◄──────────── Accepted { ballot, slot } ────│  no
///  │◄───────── Refused { ballot, promised } ────│  yes
///  if a quorum has accepted the command, it is chosen
///  │── Chosen { first, votes } ────────────────►│  it applies the commands in the order of slots
///
/// staying the leader
///
/// leader                                every other server
///  │── Heartbeat { ballot, chosen, sent } ─────►│  it waits longer before it starts a ballot
///  │◄─────────────── Granted { ballot, sent } ──│  with leases: until the lease ends it promises
///                                                  no ballot to any other server
/// catching up
///
/// server that is missing slots          a server that knows them
///  │── CatchUp { first } ──────────────────────►│
///  │◄───────────────── Chosen { first, votes } ─│  they are still in its log
///  │◄──────────────── Snapshot { upto, store } ─│  they are not
/// ```
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Message {
    /// Phase 1a: a candidate asks for a promise for all slots.
    Prepare {
        /// The candidate's ballot.
        ballot: Ballot,
    },
    /// Phase 1b: the server will accept nothing in a lower ballot.
    Promise(Promise),
    /// The server has promised a higher ballot.
    Refused {
        /// The refused ballot.
        ballot: Ballot,
        /// The promised ballot.
        promised: Ballot,
    },
    /// Phase 2a: the leader asks servers to accept a command.
    Accept {
        /// The slot of the command.
        slot: u64,
        /// The leader's ballot and the command.
        vote: Vote,
    },
    /// Phase 2b: the server has accepted the command.
    Accepted {
        /// The leader's ballot.
        ballot: Ballot,
        /// The slot of the command.
        slot: u64,
    },
    /// These commands are chosen.
    Chosen {
        /// The slot of the first command; the others are in the slots after it.
        first: u64,
        /// The commands, each with a ballot in which it was chosen.
        votes: ConsecutiveVotes,
    },
    /// The leader is up.
    Heartbeat(Heartbeat),
    /// With leases: for some time the server will promise no ballot to any other server.
    Granted {
        /// The leader's ballot.
        ballot: Ballot,
        /// [`Heartbeat::sent`] of the heartbeat that this answers.
        sent: Time,
    },
    /// A server asks for the chosen commands that it is missing.
    CatchUp {
        /// The first missing slot.
        first: u64,
    },
    /// The variables after all slots up to this one.
    Snapshot {
        /// The last slot that the variables include.
        upto: u64,
        /// The variables.
        store: Rc<KvStore>,
    },
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        match self {
            Self::Prepare { .. } => message::PREPARE,
            Self::Promise(promise) if promise.votes.is_empty() => message::PROMISE,
            Self::Promise(_) => message::PROMISE_WITH_VOTES,
            Self::Refused { .. } => message::REFUSED,
            Self::Accept { .. } => message::ACCEPT,
            Self::Accepted { .. } => message::ACCEPTED,
            Self::Chosen { .. } => message::CHOSEN,
            Self::Heartbeat(_) => message::HEARTBEAT,
            Self::Granted { .. } => message::GRANTED,
            Self::CatchUp { .. } => message::CATCH_UP,
            Self::Snapshot { .. } => message::SNAPSHOT,
        }
    }

    fn view(&self) -> MessageView {
        match self {
            Self::Prepare { ballot } => [("ballot", (*ballot).into())].into(),
            Self::Promise(promise) => promise_fields(promise),
            Self::Refused { ballot, promised } => {
                [("ballot", (*ballot).into()), ("promised", (*promised).into())].into()
            }
            Self::Accept { slot, vote } => vote_fields(*slot, *vote).into(),
            Self::Accepted { ballot, slot } => {
                [("slot", (*slot).into()), ("ballot", (*ballot).into())].into()
            }
            Self::Chosen { first, votes } => {
                let slots = (*first..).zip(votes.iter());
                slots.flat_map(|(slot, vote)| vote_fields(slot, *vote)).collect()
            }
            Self::Heartbeat(Heartbeat { ballot, chosen, .. }) => {
                [("ballot", (*ballot).into()), ("chosen-slots", (*chosen).into())].into()
            }
            Self::Granted { ballot, .. } => [("ballot", (*ballot).into())].into(),
            Self::CatchUp { first } => [("slot", (*first).into())].into(),
            Self::Snapshot { upto, store } => {
                [("chosen-slots", (*upto).into()), ("variables", store.label().into())].into()
            }
        }
    }
}

/// Phase 1b.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Promise {
    /// The candidate's ballot.
    pub ballot: Ballot,
    /// Up to which slot the server knows the chosen commands.
    pub chosen: u64,
    /// The server's votes in later slots, each with its slot.
    pub votes: Rc<[(u64, Vote)]>,
}

/// A heartbeat of the leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Heartbeat {
    /// The leader's ballot.
    pub ballot: Ballot,
    /// Up to which slot the leader knows the chosen commands.
    pub chosen: u64,
    /// When it was sent, by the leader's clock.
    pub sent: Time,
}

fn promise_fields(promise: &Promise) -> Vec<(&'static str, Value)> {
    let first = [("ballot", promise.ballot.into()), ("chosen-slots", promise.chosen.into())];
    let votes = promise.votes.iter().flat_map(|(slot, vote)| vote_fields(*slot, *vote));
    first.into_iter().chain(votes).collect()
}

fn vote_fields(slot: u64, vote: Vote) -> [(&'static str, Value); 3] {
    let command = vote.command.value();
    [("slot", slot.into()), ("ballot", vote.ballot.into()), ("command", command)]
}
