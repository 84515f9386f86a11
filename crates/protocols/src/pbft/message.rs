//! The messages.

use super::presentation::show::result;
use crate::shared::kv::kv_store::{Command, CommandId, KvStore, Outcome};
use alloc::rc::Rc;
use faultline_kernel::{NodeId, ProtocolMessage, Value};

/// The messages.
///
/// ```text
/// client         primary n1          n2             n3             n4
///   │── Request ─────►│               │              │              │
///   │                 │── PrePrepare ►│─────────────►│─────────────►│  "x = 1 is number 1"
///   │                 │◄── Prepare ───│── and to all others ──►      │  "that is what I was told"
///   │                 │── Commit ─────│── from all to all ────►      │  "enough have said so"
///   │◄── Reply ───────│───────────────│──────────────│──────────────│  f + 1 equal ones are enough
///
/// if a request is not executed in time
///
/// every replica                       primary of the next view
///   │── ViewChange { what it has prepared } ────────►│
///   │◄──────────── NewView { 2f + 1 ViewChanges } ───│
///
/// catching up
///
/// a replica that waits                every other replica
///   │── Status ─────────────────────────────────────►│  repeats what the first one may lack:
///   │◄── Committed, StableCheckpoint, NewView, … ────│  votes, or results with their proofs
/// ```
///
/// All messages are signed, and nobody can forge a signature. So a message may contain signed ones
/// as a proof, and nothing here has to check them: `traitor.rs` sends no false proof. A request is
/// short, so it is sent where the paper sends its digest.
///
/// The numbers drawn on messages are those of the phases.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, ProtocolMessage)]
pub enum Message {
    /// A client wants this to be executed; or a replica passes its request on.
    #[message(Round, 'R', Request, fields(command = _0.value()))]
    Request(Command),
    /// Phase 1: the primary gives a request a number.
    #[message(Square, '1', Request, fields(..assignment_fields(*_0)))]
    PrePrepare(Assignment),
    /// Phase 2: that is what the primary has told the sender.
    #[message(Square, '2', Request, fields(..assignment_fields(*_0)))]
    Prepare(Assignment),
    /// Phase 3: the sender has prepared it: a quorum says the same.
    #[message(Square, '3', Request, fields(..assignment_fields(*_0)))]
    Commit(Assignment),
    /// The result of a request.
    #[message(Round, 'R', Reply, fields(view, result = result(*outcome)))]
    Reply {
        /// The view of the sender, from which the client learns who is the primary.
        view: u64,
        /// The request.
        command_id: CommandId,
        /// Its result.
        outcome: Outcome,
    },
    /// The sender has this state.
    #[message(Triangle, 'C', Request, fields(number = _0.number, variables = _0.store.label()))]
    Checkpoint(Checkpoint),
    /// The sender wants another primary.
    #[message(
        Diamond, 'V', Request,
        fields(
            view = _0.view, stable = _0.stable.number,
            .._0.prepared.iter().copied().flat_map(assignment_fields),
        ),
    )]
    ViewChange(ViewChange),
    /// A new primary begins its view.
    #[message(Diamond, 'N', Reply, fields(view))]
    NewView {
        /// The view.
        view: u64,
        /// The proof that a quorum wants it. What is carried over into it follows from this.
        changes: Rc<[ViewChange]>,
    },
    /// The sender waits for something.
    #[message(Round, 'S', Request, routine)]
    Status {
        /// Its view.
        view: u64,
        /// The number of the last request that it has executed.
        executed: u64,
        /// The number of its stable checkpoint.
        stable: u64,
    },
    /// This is committed. The proof is a quorum of commits.
    #[message(Square, '3', Reply, fields(..assignment_fields(*_0)))]
    Committed(Assignment),
    /// This checkpoint is stable. The proof is a quorum of checkpoints.
    #[message(Triangle, 'C', Reply, fields(number = _0.number, variables = _0.store.label()))]
    StableCheckpoint(Checkpoint),
}

/// In a view, this number belongs to this request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Assignment {
    /// The view.
    pub view: u64,
    /// The sequence number, from 1. Requests are executed in its order.
    pub number: u64,
    /// The request.
    pub command: Command,
}

/// The state after a request.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Checkpoint {
    /// The number of the last request that it includes.
    pub number: u64,
    /// The variables.
    pub store: Rc<KvStore>,
}

/// What a replica says when it wants to enter a view.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ViewChange {
    /// The replica.
    pub from: NodeId,
    /// The view.
    pub view: u64,
    /// Its stable checkpoint.
    pub stable: Checkpoint,
    /// For each later number the last request that it has prepared, with the proof.
    pub prepared: Rc<[Assignment]>,
}

impl Message {
    /// Whether the sender must still know after a crash that it has said this.
    pub(super) fn binds(&self) -> bool {
        !matches!(self, Self::Request(_) | Self::Status { .. })
    }
}

fn assignment_fields(assignment: Assignment) -> [(&'static str, Value); 3] {
    let Assignment { view, number, command } = assignment;
    [("number", number.into()), ("command", command.value()), ("view", view.into())]
}
