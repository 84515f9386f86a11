//! A protocol that does as its clients say: three nodes, each with a number of its own.

use faultline_kernel::{
    AnswerKind, ClusterState, Cx, ExchangeRole, Knob, MessageKind, MessageShape, MessageView,
    NodeId, NodeSpec, NodeView, OpKind, Operation, Outcome, PropertyChecker, Protocol,
    ProtocolAnswer, ProtocolConfig, ProtocolInfo, ProtocolMessage, ProtocolRequest, RequestId,
    RequestKind, RequestView, RoleKind, RoleShape, Span, TimerKind, TimerName, Value, Violations,
};
use serde::{Deserialize, Serialize};

const NODES: u32 = 3;
/// The protocol claims to ignore a write of this number, but answers it.
pub(super) const SAID_TO_BE_IGNORED: u32 = u32::MAX;

pub(super) struct TestProtocol;

#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Node {
    pub(super) number: u32,
    /// The request that is answered when the timer runs out.
    waiting: Option<RequestId>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(super) enum Request {
    Write {
        number: u32,
        name: Option<u64>,
    },
    Read,
    /// Answers after 100 ms.
    AnswerLate,
    /// The client shall ask this node.
    Redirect(NodeId),
    /// The node asks the next one to write this, as a client of its own.
    WriteToNeighbour(u32),
    /// The node sends itself so many messages, each in answer to the one before.
    CountDown(u32),
}

#[derive(Clone)]
pub(super) enum Answer {
    Done,
    Found(u32),
    Elsewhere(NodeId),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Message {
    Write(u32),
    Written,
    CountDown(u32),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Timer;

#[derive(Clone)]
pub(super) struct Config;

impl TimerName for Timer {
    fn from_key(_: u32) -> Self {
        Self
    }

    fn kind(self) -> u8 {
        0
    }
}

impl ProtocolConfig for Config {
    const KNOBS: &'static [Knob] = &[];

    fn from_values(_: &[u64]) -> Result<Self, &'static str> {
        Ok(Self)
    }

    fn members(&self) -> Vec<NodeSpec> {
        (0..NODES).map(|index| NodeSpec::peer(index, "node")).collect()
    }
}

impl ProtocolMessage for Message {
    fn kind(&self) -> u8 {
        0
    }

    fn view(&self) -> MessageView {
        MessageView::new()
    }
}

impl ProtocolRequest for Request {
    fn sample(count: u32) -> Self {
        Self::Write { number: count, name: None }
    }

    fn view(&self) -> RequestView {
        RequestView::new(0, &[])
    }

    fn operation(&self) -> Option<Operation> {
        match self {
            Self::Write { number, name } => Some(write(*number, *name)),
            Self::Read => Some(Operation { kind: OpKind::Read, ..write(0, None) }),
            _ => None,
        }
    }
}

impl ProtocolAnswer for Answer {
    fn kind(&self) -> u8 {
        u8::from(matches!(self, Self::Elsewhere(_)))
    }

    fn redirect(&self) -> Option<NodeId> {
        match self {
            Self::Elsewhere(node) => Some(*node),
            Self::Done | Self::Found(_) => None,
        }
    }

    fn outcome(&self) -> Outcome {
        match self {
            Self::Done => Outcome::Done,
            Self::Found(number) => Outcome::Found((*number).into()),
            Self::Elsewhere(_) => Outcome::Refused,
        }
    }
}

impl PropertyChecker<TestProtocol> for () {
    fn check(&mut self, _: NodeId, _: &ClusterState<'_, TestProtocol>, _: &mut Violations) {}
}

impl Protocol for TestProtocol {
    const INFO: ProtocolInfo = ProtocolInfo {
        id: "store",
        version: 1,
        sources: &[],
        roles: &[RoleKind { id: "node", shape: RoleShape::Plain }],
        messages: &[MessageKind {
            id: "write",
            shape: MessageShape::Square,
            letter: 'W',
            exchange_role: ExchangeRole::Request,
            routine: false,
        }],
        timers: &[TimerKind { id: "answer", shown: false }],
        notes: &[],
        requests: &[RequestKind { id: "ask", args: &[] }],
        answers: &[
            AnswerKind { id: "done", done: true },
            AnswerKind { id: "elsewhere", done: false },
        ],
        properties: &[],
    };
    type Config = Config;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Answer = Answer;
    type CheckerState = ();

    fn ignores(_: &Config, _: u8, message: &Message) -> bool {
        *message == Message::Write(SAID_TO_BE_IGNORED)
    }

    fn boot((): &(), _: &NodeSpec, _: &mut impl Cx<Self>) -> Node {
        Node { number: 0, waiting: None }
    }

    fn on_message(node: &mut Node, from: NodeId, message: Message, cx: &mut impl Cx<Self>) {
        match message {
            Message::Write(number) => {
                node.number = number;
                cx.send(from, Message::Written);
            }
            Message::Written => cx.end_operation(Outcome::Done),
            Message::CountDown(1) => {}
            Message::CountDown(left) => cx.send(from, Message::CountDown(left - 1)),
        }
    }

    fn on_timer(node: &mut Node, _: Timer, cx: &mut impl Cx<Self>) {
        if let Some(client) = node.waiting.take() {
            cx.answer(client, Answer::Done);
        }
    }

    fn on_request(node: &mut Node, id: RequestId, request: Request, cx: &mut impl Cx<Self>) {
        match request {
            Request::Write { number, .. } => {
                node.number = number;
                cx.answer(id, Answer::Done);
            }
            Request::Read => cx.answer(id, Answer::Found(node.number)),
            Request::AnswerLate => {
                node.waiting = Some(id);
                cx.set_timer(Timer, Span::millis(100));
            }
            Request::Redirect(other) => cx.answer(id, Answer::Elsewhere(other)),
            Request::CountDown(count) => cx.send(cx.me(), Message::CountDown(count)),
            Request::WriteToNeighbour(number) => {
                cx.begin_operation(write(number, None));
                cx.send(NodeId((cx.me().0 + 1) % NODES), Message::Write(number));
            }
        }
    }

    fn write((): &mut (), (): ()) {}

    fn node_view(_: &Config, _: Option<&Node>, (): &(), _: &NodeSpec) -> NodeView {
        NodeView::default()
    }
}

pub(super) fn write(number: u32, name: Option<u64>) -> Operation {
    Operation { key: Value::Nothing, kind: OpKind::Write(number.into()), name }
}
