//! The clients: what they asked, and what came of it.

use faultline_kernel::{AnswerKind, MessageView, NodeId, RequestKind, Time, Value};
use faultline_sim::{AnswerFate, ClientId, RequestFate};

/// A client that has asked something lately, or is waiting for an answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SceneClient {
    /// Its name.
    pub id: ClientId,
    /// The node that it asked last.
    pub node: NodeId,
    /// When it asked.
    pub asked_at: Time,
    /// The event in which it asked.
    pub request: u32,
    /// What came of it.
    pub state: RequestState,
}

/// What came of a request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestState {
    /// The client is waiting for an answer.
    Waiting,
    /// It was answered in this event.
    Answered(u32),
    /// The node is down.
    Refused,
    /// The client has had no answer and has given the request up.
    GivenUp,
}

/// What a client asked for.
pub struct Request {
    /// Its kind.
    pub kind: &'static RequestKind,
    /// Its arguments with their names.
    pub values: MessageView,
}

/// What a client was told.
pub struct Answer {
    /// Its kind.
    pub kind: &'static AnswerKind,
    /// The node that gave it.
    pub node: NodeId,
    /// The value that it returns.
    pub value: Value,
    /// Whether it is a stale read, or a property broke as it was given.
    pub is_wrong: bool,
}

/// One request of a client with all its attempts and answers.
pub struct Exchange {
    /// The client.
    pub client: ClientId,
    /// Its events in their order. The first is the request.
    pub events: Vec<ClientEvent>,
}

/// Something that happened between a client and a node.
#[derive(Clone, Copy)]
pub struct ClientEvent {
    /// Its number in the run.
    pub event: u32,
    /// When it happened.
    pub time: Time,
    /// The node.
    pub node: NodeId,
    /// What happened.
    pub kind: ClientEventKind,
}

/// What happened between a client and a node.
#[derive(Clone, Copy)]
pub enum ClientEventKind {
    /// The client asked.
    Request(RequestFate),
    /// The node answered.
    Answer(AnswerFate),
    /// The client stopped waiting.
    Timeout,
}
