//! `TwoPhase.tla` by Gray and Lamport as a protocol, because its numbers of states are published:
//! in the TLA+ Examples and in stateright. Node 0 is the transaction manager.

use super::finish;
use faultline_explore::{Ending, Explorer};
use faultline_kernel::questions::{Budgets, Question};
use faultline_kernel::{
    ClusterState, Cx, Knob, MessageView, NoAnswer, NoRequest, NodeId, NodeSpec, NodeView,
    PropertyChecker, PropertyKind, Protocol, ProtocolConfig, ProtocolInfo, ProtocolMessage, Span,
    TimerName, Violations,
};
use std::hash::{Hash, Hasher};

const MANAGER: NodeId = NodeId(0);

struct TwoPhase;

#[derive(Clone)]
struct ResourceManagers(u32);

/// The state of a node, and the message that announces it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum State {
    Working,
    Prepared,
    Committed,
    Aborted,
}

#[derive(Clone, PartialEq, Eq)]
struct Node {
    state: State,
    /// `tmPrepared`, as a set of bits.
    prepared: u32,
}

/// Always set: it stands for the actions that a node takes on its own.
#[derive(Clone, Copy, PartialEq, Eq, TimerName)]
enum Timer {
    Act,
}

#[derive(Clone, Default, PartialEq, Hash)]
struct Consistent;

/// Partial on purpose, like the hashes of the protocols' collections.
impl Hash for Node {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.state.hash(hasher);
    }
}

impl ProtocolConfig for ResourceManagers {
    const KNOBS: &'static [Knob] = &[Knob::count("managers", 1, 3, 9)];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        Ok(Self(values[0] as u32))
    }

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(1 + self.0, "node")
    }
}

impl ProtocolMessage for State {
    fn kind(&self) -> u8 {
        *self as u8
    }

    fn view(&self) -> MessageView {
        MessageView::default()
    }
}

impl PropertyChecker<TwoPhase> for Consistent {
    const EQUALS: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn check(&mut self, node: NodeId, all: &ClusterState<'_, TwoPhase>, found: &mut Violations) {
        let any = |state| all.storages.iter().flat_map(|it| &it.node).any(|it| it.state == state);
        if any(State::Committed) && any(State::Aborted) {
            found.report(0, 0, node, None);
        }
    }
}

impl Protocol for TwoPhase {
    const INFO: ProtocolInfo =
        ProtocolInfo::tables_of::<Self>(&[], &[], &[PropertyKind { id: "consistent", source: "" }]);
    const QUESTIONS: &'static [Question] = &[Question::new("consistent", &["consistent"])
        .timeouts(Budgets::UNLIMITED, &["act"])
        .duplicates(Budgets::UNLIMITED)];
    type Config = ResourceManagers;
    type Node = Node;
    type Disk = ();
    type Write = ();
    type Message = State;
    type Timer = Timer;
    type Request = NoRequest;
    type Answer = NoAnswer;
    type CheckerState = Consistent;

    fn boot(_: &(), _: &NodeSpec, cx: &mut impl Cx<Self>) -> Node {
        cx.set_timer(Timer::Act, Span::ZERO);
        Node { state: State::Working, prepared: 0 }
    }

    fn on_message(node: &mut Node, from: NodeId, message: State, cx: &mut impl Cx<Self>) {
        if cx.me() != MANAGER {
            node.state = message;
        } else if node.state == State::Working {
            node.prepared |= 1 << from.0;
        }
    }

    fn on_timer(node: &mut Node, _: Timer, cx: &mut impl Cx<Self>) {
        cx.set_timer(Timer::Act, Span::ZERO);
        if node.state != State::Working {
            return;
        }
        let (agrees, managers) = (cx.choose(2) == 1, cx.config().0);
        if cx.me() == MANAGER {
            let commits = agrees && node.prepared.count_ones() == managers;
            node.state = if commits { State::Committed } else { State::Aborted };
            (1..=managers).for_each(|to| cx.send(NodeId(to), node.state));
        } else if agrees {
            node.state = State::Prepared;
            cx.send(MANAGER, State::Prepared);
        } else {
            node.state = State::Aborted;
        }
    }

    fn write(_: &mut (), (): ()) {}

    fn node_view(_: &ResourceManagers, _: Option<&Node>, _: &(), _: &NodeSpec) -> NodeView {
        NodeView::default()
    }
}

#[test]
fn two_phase_has_the_published_numbers_of_states() {
    let explorer = Explorer::of::<TwoPhase>().expect("it has a question");
    for (managers, states) in [(3, 288), (5, 8_832)] {
        let setup = explorer.setup(TwoPhase::QUESTIONS[0], &[("managers", managers)], usize::MAX);
        let (ending, search) = finish(&explorer, &setup);
        assert_eq!(ending, Ending::Exhausted);
        assert_eq!(search.states_per_depth().iter().sum::<u64>(), states);
    }
}
