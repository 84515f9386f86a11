//! What a checker is told of the network, by a protocol that does nothing but look at it.

use crate::{
    ErasedValue, Input, MessageScope, NetworkConfig, Override, Recipe, Run, ScheduledInput,
    SimConfig, World,
};
use faultline_kernel::{
    ClusterState, Cx, Knob, MessageView, NodeId, NodeSpec, NodeView, PropertyChecker, Protocol,
    ProtocolAnswer, ProtocolConfig, ProtocolInfo, ProtocolMessage, ProtocolRequest, RequestId,
    RequestKind, RequestView, RoleKind, RoleShape, Span, SpanRange, Time, TimerName, Violations,
};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::rc::Rc;

/// What the checker saw: since when there are no faults, since when they are the same, and the
/// pairs of nodes that are connected.
type Observation = (Option<Time>, Option<Time>, Vec<(u32, u32)>);

/// A protocol whose checker writes down what it sees whenever a client asks a node.
struct Observer;

#[derive(Clone, Default)]
struct ObserverConfig(Rc<RefCell<Vec<Observation>>>);

/// The only message, timer, request and answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
struct Nothing;

/// How many requests the last node had received when it was checked.
#[derive(Clone, Default, Hash)]
struct Seen(u32);

impl ProtocolConfig for ObserverConfig {
    const KNOBS: &'static [Knob] = &[];

    fn from_values(_: &[u64]) -> Result<Self, &'static str> {
        Ok(Self::default())
    }

    fn members(&self) -> Vec<NodeSpec> {
        (0..3).map(|index| NodeSpec::peer(index, "node")).collect()
    }
}

impl TimerName for Nothing {
    fn from_key(_: u32) -> Self {
        Self
    }

    fn kind(self) -> u8 {
        0
    }
}

impl ProtocolMessage for Nothing {
    fn kind(&self) -> u8 {
        0
    }

    fn view(&self) -> MessageView {
        MessageView::new()
    }
}

impl ProtocolRequest for Nothing {
    fn sample(_: u32) -> Self {
        Self
    }

    fn view(&self) -> RequestView {
        RequestView::new(0, &[])
    }
}

impl ProtocolAnswer for Nothing {
    fn kind(&self) -> u8 {
        0
    }
}

impl PropertyChecker<Observer> for Seen {
    fn check(&mut self, changed: NodeId, cluster: &ClusterState<'_, Observer>, _: &mut Violations) {
        let received = cluster.node(changed).copied().unwrap_or(0);
        if received <= self.0 {
            return;
        }
        self.0 = received;
        let pairs = [(0, 1), (0, 2), (1, 2)].into_iter();
        let connected =
            pairs.filter(|(one, other)| cluster.connected(NodeId(*one), NodeId(*other)));
        cluster.config.0.borrow_mut().push((
            cluster.stable_period.map(|period| period.since),
            cluster.faults.unchanged.map(|period| period.since),
            connected.collect(),
        ));
    }
}

impl Protocol for Observer {
    const INFO: ProtocolInfo = ProtocolInfo {
        id: "observer",
        version: 1,
        sources: &[],
        roles: &[RoleKind { id: "node", shape: RoleShape::Plain }],
        messages: &[],
        timers: &[],
        notes: &[],
        requests: &[RequestKind { id: "ask", args: &[] }],
        answers: &[],
        properties: &[],
    };
    type Config = ObserverConfig;
    /// How many requests it has received.
    type Node = u32;
    type Disk = ();
    type Write = ();
    type Message = Nothing;
    type Timer = Nothing;
    type Request = Nothing;
    type Answer = Nothing;
    type CheckerState = Seen;

    fn boot((): &(), _: &NodeSpec, _: &mut impl Cx<Self>) -> u32 {
        0
    }

    fn on_message(_: &mut u32, _: NodeId, _: Nothing, _: &mut impl Cx<Self>) {}

    fn on_timer(_: &mut u32, _: Nothing, _: &mut impl Cx<Self>) {}

    fn on_request(received: &mut u32, _: RequestId, _: Nothing, _: &mut impl Cx<Self>) {
        *received += 1;
    }

    fn write((): &mut (), (): ()) {}

    fn node_view(_: &ObserverConfig, _: Option<&u32>, (): &(), _: &NodeSpec) -> NodeView {
        NodeView::default()
    }
}

const N1: NodeId = NodeId(0);
const N3: NodeId = NodeId(2);

/// What the checker sees one second after each of these interventions, which are two seconds apart;
/// messages take 1 ms.
fn observe(inputs: Vec<Input<ErasedValue>>) -> Vec<Observation> {
    let observed = ObserverConfig::default();
    let latency = SpanRange::new(Span::millis(1), Span::millis(1));
    let network = NetworkConfig { latency, ..NetworkConfig::default() };
    let setup = SimConfig { network, check_properties: true, ..SimConfig::default() };
    let world =
        World::new::<Observer>(Recipe { setup, config: observed.clone(), disks: Vec::new() });
    let scheduled = |at: u64, input| ScheduledInput { at: Time(at), after: None, input };
    let mut all = Vec::new();
    for (second, input) in (1..).step_by(2).zip(inputs) {
        all.push(scheduled(second * 1_000_000, input));
        // n2 is never touched, so it can always be asked.
        let request = Input::request(NodeId(1), None);
        all.push(scheduled((second + 1) * 1_000_000, request));
    }
    Run::new(world, all).advance(Time(u64::MAX), u32::MAX);
    observed.0.take()
}

/// The time at which the messages have arrived that were on their way in this second.
fn settled(second: u64) -> Option<Time> {
    Some(Time(second * 1_000_000 + 1_000))
}

#[test]
fn a_partial_partition_is_a_constant_fault_with_the_pairs_that_are_left() {
    let seen = observe(vec![
        Input::Heal,
        Input::CutLink { from: N1, to: N3, both: false },
        Input::Pause { node: N3 },
        Input::Resume { node: N3 },
        Input::Crash { node: N1 },
        Input::Restart { node: N1 },
        Input::HealLink { from: N1, to: N3, both: false },
    ]);
    let all = vec![(0, 1), (0, 2), (1, 2)];
    assert_eq!(
        seen,
        [
            (Some(Time::ZERO), Some(Time::ZERO), all.clone()),
            (None, settled(3), vec![(0, 1), (1, 2)]),
            (None, settled(5), vec![(0, 1)]),
            (None, settled(7), vec![(0, 1), (1, 2)]),
            (None, settled(9), vec![(1, 2)]),
            (None, settled(11), vec![(0, 1), (1, 2)]),
            (settled(13), settled(13), all),
        ]
    );
}

#[test]
fn no_period_is_constant_while_chance_or_a_wrong_clock_decides() {
    let loss = |ppm| {
        let scope = MessageScope::Link { from: N1, to: N3, both: false };
        Input::Override(Override::Loss(scope, ppm))
    };
    let seen = observe(vec![
        loss(Some(1_000_000)),
        loss(Some(500_000)),
        loss(None),
        Input::Clock { node: N1, rate_ppm: 2_000_000 },
        Input::Clock { node: N1, rate_ppm: 1_000_000 },
        Input::Hold { on: true },
    ]);
    let all = vec![(0, 1), (0, 2), (1, 2)];
    assert_eq!(
        seen,
        [
            (None, settled(1), vec![(0, 1), (1, 2)]),
            (None, None, vec![(0, 1), (1, 2)]),
            (settled(5), settled(5), all.clone()),
            (None, None, all.clone()),
            (settled(9), settled(9), all),
            (None, None, vec![]),
        ]
    );
}

#[test]
fn a_deadline_counts_the_slowest_link_and_the_slowest_disk() {
    let range = |millis| Some(SpanRange::new(Span::ZERO, Span::millis(millis)));
    let groups = vec![vec![N1], vec![N3]];
    let overrides = vec![
        Override::Latency(MessageScope::Groups(groups), range(80)),
        Override::Disk(N1, range(5)),
    ];
    let setup = SimConfig { overrides, ..SimConfig::default() };
    let config = ObserverConfig::default();
    let world = World::new::<Observer>(Recipe { setup, config, disks: Vec::new() });
    assert_eq!(world.network().max_delay(), Span::millis(90));
}
