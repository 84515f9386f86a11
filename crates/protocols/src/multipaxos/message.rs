//! The messages.

use super::log::{ConsecutiveVotes, Vote};
use crate::shared::consensus::ballot::Ballot;
use crate::shared::kv::kv_store::KvStore;
use alloc::rc::Rc;
use alloc::vec::Vec;
use faultline_kernel::{ProtocolMessage, Time, Value};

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
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// Phase 1a: a candidate asks for a promise for all slots.
    #[message(Diamond, 'P', Request)]
    Prepare {
        /// The candidate's ballot.
        ballot: Ballot,
    },
    /// Phase 1b: the server will accept nothing in a lower ballot.
    #[message(
        Diamond, 'P', Reply,
        when = (promise) if promise.votes.is_empty(),
        fields(..promise_fields(_0)),
    )]
    #[message(Triangle, 'R', Reply, id = "report")]
    Promise(Promise),
    /// The server has promised a higher ballot.
    #[message(Diamond, 'N', Refusal)]
    Refused {
        /// The refused ballot.
        ballot: Ballot,
        /// The promised ballot.
        promised: Ballot,
    },
    /// Phase 2a: the leader asks servers to accept a command.
    #[message(Square, 'A', Request, fields(..vote_fields(*slot, *vote)))]
    Accept {
        /// The slot of the command.
        slot: u64,
        /// The leader's ballot and the command.
        vote: Vote,
    },
    /// Phase 2b: the server has accepted the command.
    #[message(Square, 'A', Reply, fields(slot, ballot))]
    Accepted {
        /// The leader's ballot.
        ballot: Ballot,
        /// The slot of the command.
        slot: u64,
    },
    /// These commands are chosen.
    #[message(
        Round, 'C', Request,
        fields(..(*first..).zip(votes.iter()).flat_map(|(slot, vote)| vote_fields(slot, *vote))),
    )]
    Chosen {
        /// The slot of the first command; the others are in the slots after it.
        first: u64,
        /// The commands, each with a ballot in which it was chosen.
        votes: ConsecutiveVotes,
    },
    /// The leader is up.
    #[message(Round, 'H', Request, routine, fields(ballot = _0.ballot, chosen_slots = _0.chosen))]
    Heartbeat(Heartbeat),
    /// With leases: for some time the server will promise no ballot to any other server.
    #[message(Round, 'L', Reply, routine, fields(ballot))]
    Granted {
        /// The leader's ballot.
        ballot: Ballot,
        /// [`Heartbeat::sent`] of the heartbeat that this answers.
        sent: Time,
    },
    /// A server asks for the chosen commands that it is missing.
    #[message(Round, 'Q', Request, id = "ask", fields(slot = first))]
    CatchUp {
        /// The first missing slot.
        first: u64,
    },
    /// The variables after all slots up to this one.
    #[message(Square, 'S', Request, fields(chosen_slots = upto, variables = store.label()))]
    Snapshot {
        /// The last slot that the variables include.
        upto: u64,
        /// The variables.
        store: Rc<KvStore>,
    },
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
