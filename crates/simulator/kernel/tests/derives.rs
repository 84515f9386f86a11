//! What the derives generate, in a crate that has nothing but the kernel.

use faultline_kernel::{
    Choice, ClusterState, Cx, KnobSet, NoAnswer, NoRequest, NoTimer, NodeId, NodeSpec, NodeView,
    PropertyChecker, Protocol, ProtocolConfig, ProtocolInfo, ProtocolMessage, ProtocolRequest,
    Span, TimerName, Value, Violations, derived_knobs, knob_id,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, KnobSet)]
#[knobs(order(nodes, second), random(wait_ms, first = [true]))]
struct Config {
    #[knob(count, 1..=9, default = 3, random = [2, 3], extreme = [9])]
    nodes: u16,
    #[knob(flatten)]
    bugs: Bugs,
    #[knob(millis, 0..=90, default = 0, random = [5])]
    wait: Option<Span>,
    #[knob(choice, default = Far, names = ["here", "there"], extreme = [Near])]
    place: Place,
    #[knob(count, id = "extra", 0..=5, default = 1)]
    #[computed(nodes + extra)]
    total: u32,
}

#[derive(Clone, PartialEq, Debug, KnobSet)]
struct Bugs {
    #[knob(breaks = "safe")]
    first: bool,
    #[knob(switch, default = true)]
    second: bool,
}

#[derive(Clone, PartialEq, Debug, Choice)]
enum Place {
    Near,
    Far,
}

impl ProtocolConfig for Config {
    derived_knobs!();

    fn members(&self) -> Vec<NodeSpec> {
        NodeSpec::peers(self.total, "node")
    }
}

#[test]
fn knobs_are_listed_and_read_in_the_order_that_is_declared() {
    let ids: Vec<&str> = Config::KNOBS.iter().map(|knob| knob.id).collect();
    assert_eq!(ids, ["nodes", "second", "first", "wait_ms", "place", "extra"]);
    assert_eq!(Config::defaults(), [3, 1, 0, 0, 1, 1]);
    assert_eq!(Config::KNOBS[2].breaks, Some("safe"));
    assert_eq!(Config::RANDOMIZED, [("wait_ms", &[5][..]), ("first", &[1]), ("nodes", &[2, 3])]);
    assert_eq!(Config::EXTREMES, [("nodes", &[9][..]), ("place", &[0])]);
    assert_eq!(Config::CHOICES, [("place", &["here", "there"][..])]);
    let (bugs, wait) = (Bugs { first: true, second: false }, Some(Span::millis(7)));
    let wanted = Config { nodes: 4, bugs, wait, place: Place::Near, total: 6 };
    assert_eq!(Config::from_values(&[4, 0, 1, 7, 0, 2]), Ok(wanted));
    assert_eq!(Config::from_values(&Config::defaults()).map(|config| config.wait), Ok(None));
}

#[test]
#[should_panic(expected = "no knob has this id")]
fn the_start_of_an_id_is_no_id() {
    let _ = knob_id::<Config>("wait");
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, ProtocolMessage)]
enum Message {
    #[message(Round, 'A', Request, when = (0), id = "empty", fields())]
    #[message(Round, 'A', Request, fields(size = _0))]
    Put(u32),
    #[message(
        Round, 'B', Reply, row = 0,
        fields(..list.iter().map(|it| ("item", (*it).into())), sent_by),
    )]
    List { sent_by: NodeId, list: Vec<u32> },
    #[message(same_as = List)]
    Relayed { sent_by: NodeId, list: Vec<u32>, hops: u32 },
}

#[test]
fn a_message_has_the_kind_and_the_fields_of_its_first_matching_row() {
    let ids: Vec<&str> = Message::KINDS.iter().map(|kind| kind.id).collect();
    assert_eq!(ids, ["list", "empty", "put"]);
    let of = |message: Message| (message.kind(), message.view());
    assert_eq!(of(Message::Put(0)), (1, vec![]));
    assert_eq!(of(Message::Put(4)), (2, vec![("size", Value::Number(4))]));
    let (sent_by, list) = (NodeId(1), vec![8]);
    let listed = (0, vec![("item", Value::Number(8)), ("sent-by", Value::Node(sent_by))]);
    assert_eq!(of(Message::List { sent_by, list: list.clone() }), listed);
    assert_eq!(of(Message::Relayed { sent_by, list, hops: 2 }), listed);
}

#[test]
fn the_kinds_of_one_request_may_share_their_fields() {
    #[derive(Clone, Serialize, Deserialize, ProtocolRequest)]
    #[request(id = "clear", when = { value: 0 })]
    #[request(id = "write", sample = |value| Self { value })]
    struct Request {
        value: u32,
    }
    let views = [0, 5].map(|count| Request::sample(count).view()).map(|it| (it.kind, it.args[0]));
    assert_eq!(views, [(0, Value::Number(0)), (1, Value::Number(5))]);
    assert!(Request::KINDS.iter().all(|kind| kind.args == ["value"]));
}

#[test]
fn timers_with_a_field_share_the_keys_after_the_others_by_turns() {
    #[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
    enum Timer {
        Watch(NodeId),
        Tick,
        Retry { attempt: u32 },
    }
    let (watch, retry) = (|node| Timer::Watch(NodeId(node)), |attempt| Timer::Retry { attempt });
    for (timer, key) in [Timer::Tick, watch(0), retry(0), watch(1), retry(1)].into_iter().zip(0..) {
        assert_eq!((timer.key(), Timer::from_key(key)), (key, timer));
    }
    assert_eq!([watch(3), Timer::Tick, retry(3)].map(Timer::kind), [0, 1, 2]);
    assert_eq!([watch(3), Timer::Tick, retry(3)].map(Timer::about), [Some(NodeId(3)), None, None]);
}

/// A protocol without timers and clients.
#[derive(Clone, Default, Hash)]
struct Quiet;

impl Protocol for Quiet {
    const INFO: ProtocolInfo =
        ProtocolInfo { id: "quiet", ..ProtocolInfo::tables_of::<Self>(&[], &[], &[]) };
    type Config = Config;
    type Node = ();
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = NoTimer;
    type Request = NoRequest;
    type Answer = NoAnswer;
    type CheckerState = Self;

    fn boot((): &(), _: &NodeSpec, _: &mut impl Cx<Self>) {}

    fn on_message((): &mut (), _: NodeId, _: Message, _: &mut impl Cx<Self>) {}

    fn write((): &mut (), (): ()) {}

    fn node_view(_: &Config, _: Option<&()>, (): &(), _: &NodeSpec) -> NodeView {
        NodeView::default()
    }
}

impl PropertyChecker<Self> for Quiet {
    fn check(&mut self, _: NodeId, _: &ClusterState<'_, Self>, _: &mut Violations) {}
}

#[test]
fn a_protocol_has_the_tables_of_its_types() {
    let ProtocolInfo { messages, timers, requests, answers, .. } = Quiet::INFO;
    assert_eq!((messages, timers, answers), (Message::KINDS, &[][..], &[][..]));
    assert_eq!(requests[usize::from(NoRequest::sample(0).view().kind)].id, "none");
    assert_eq!(Quiet::INFO.message_kind("put"), 2);
}
