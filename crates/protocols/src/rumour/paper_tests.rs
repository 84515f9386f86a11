//! Tables 1 to 3 of the paper, reproduced with a small driver of synchronous cycles.
//!
//! This tests the handlers without the simulator. In a cycle the driver starts the rounds of all
//! sites in order. A request arrives during the round that sends it, or after all rounds; replies
//! arrive after all requests.

use super::node_state::{ClientAnswer, DiskWrite, Node, State, Timer};
use super::{Config, Message, Rumour, learn_rumour, protocol_info, rounds};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use alloc::{format, vec};
use faultline_kernel::{
    Cx, ExchangeRole, KeyedRng, NodeId, NodeSpec, Note, Protocol, ProtocolMessage, RequestId,
    RngPurpose, Span, SpanRange, Time,
};

const NODES: u32 = 1_000;
const RUNS: u64 = 60;
/// With pull, rounds never end.
const CYCLES_MAX: u64 = 200;

struct CycleDriver {
    config: Config,
    /// Whether a request arrives during the round that sends it, and not after all rounds.
    at_once: bool,
    nodes: Vec<Node>,
    /// The sites that have a round in this cycle, and in the next one.
    armed: [Vec<bool>; 2],
    requests: VecDeque<Envelope>,
    replies: VecDeque<Envelope>,
    rng: KeyedRng,
    cycle: u64,
    /// How often the rumour was sent: the traffic.
    rumours_sent: u64,
}

#[derive(Clone, Copy)]
struct Envelope {
    from: NodeId,
    to: NodeId,
    message: Message,
}

struct DriverCx<'a> {
    me: NodeId,
    driver: &'a mut CycleDriver,
}

impl CycleDriver {
    fn new(config: &Config, seed: u64, at_once: bool) -> Self {
        let mut driver = Self {
            config: config.clone(),
            at_once,
            nodes: vec![Node::default(); NODES as usize],
            armed: [vec![false; NODES as usize], vec![false; NODES as usize]],
            requests: VecDeque::new(),
            replies: VecDeque::new(),
            rng: KeyedRng::new(seed, RngPurpose::Choose, &[]),
            cycle: 0,
            rumours_sent: 0,
        };
        for me in (0..NODES).map(NodeId) {
            driver.handle(me, |node, cx| *node = learn_rumour::boot(&Default::default(), cx));
        }
        driver.handle(NodeId(0), |node, cx| learn_rumour::on_request(node, RequestId(0), cx));
        driver
    }

    fn handle(&mut self, me: NodeId, handler: impl FnOnce(&mut Node, &mut DriverCx<'_>)) {
        let mut node = self.nodes[me.index()];
        handler(&mut node, &mut DriverCx { me, driver: self });
        self.nodes[me.index()] = node;
    }

    fn deliver(&mut self, envelope: Envelope) {
        let Envelope { from, to, message } = envelope;
        self.handle(to, |node, cx| Rumour::on_message(node, from, message, cx));
    }

    fn step(&mut self) {
        self.cycle += 1;
        self.armed.swap(0, 1);
        self.armed[1].fill(false);
        for me in (0..NODES).map(NodeId) {
            if self.armed[0][me.index()] {
                self.armed[0][me.index()] = false;
                self.handle(me, |node, cx| rounds::on_round(node, cx));
            }
            while self.at_once
                && let Some(envelope) = self.requests.pop_front()
            {
                self.deliver(envelope);
            }
        }
        while let Some(envelope) = self.requests.pop_front().or_else(|| self.replies.pop_front()) {
            self.deliver(envelope);
        }
    }

    /// Runs until no site is infective, and gives the residue and the traffic, both in sites.
    fn run_until_quiet(mut self) -> [u64; 2] {
        while self.nodes.iter().any(|node| node.is_infective()) && self.cycle < CYCLES_MAX {
            self.step();
        }
        let residue = self.nodes.iter().filter(|node| node.state() == State::Susceptible).count();
        [residue as u64, self.rumours_sent]
    }
}

impl Cx<Rumour> for DriverCx<'_> {
    fn me(&self) -> NodeId {
        self.me
    }

    fn now(&self) -> Time {
        Time(self.driver.cycle)
    }

    fn config(&self) -> &Config {
        &self.driver.config
    }

    fn members(&self) -> &[NodeSpec] {
        &[]
    }

    fn send(&mut self, to: NodeId, message: Message) {
        self.driver.rumours_sent +=
            u64::from(matches!(message, Message::Push | Message::PullReply));
        let envelope = Envelope { from: self.me, to, message };
        match protocol_info::INFO.messages[usize::from(message.kind())].exchange_role {
            ExchangeRole::Request => self.driver.requests.push_back(envelope),
            ExchangeRole::Reply | ExchangeRole::Refusal => self.driver.replies.push_back(envelope),
        }
    }

    fn set_timer(&mut self, _timer: Timer, _after: Span) {
        self.driver.armed[1][self.me.index()] = true;
    }

    fn cancel_timer(&mut self, _timer: Timer) {
        self.driver.armed.iter_mut().for_each(|armed| armed[self.me.index()] = false);
    }

    fn save(&mut self, _write: DiskWrite) {}

    fn answer(&mut self, _to: RequestId, _answer: ClientAnswer) {}

    fn note(&mut self, _note: impl FnOnce() -> Note) {}

    fn choose(&mut self, n: u32) -> u32 {
        u32::try_from(self.driver.rng.below(n.into())).expect("below a u32")
    }

    fn span(&mut self, range: SpanRange) -> Span {
        range.min
    }
}

/// Checks that the mean residue and traffic of many runs are within a tolerance of the paper's
/// values. All numbers are hundred-thousandths: of all sites, and of messages per site.
#[track_caller]
fn assert_matches_paper(
    change: impl Fn(&mut Config),
    k: u32,
    [residue, residue_tolerance]: [u64; 2],
    [traffic, traffic_tolerance]: [u64; 2],
) {
    let mut config: Config = crate::shared::test_helpers::default_config();
    (config.nodes, config.k, config.jitter) = (NODES, k, Span::ZERO);
    change(&mut config);
    for at_once in [false, true] {
        let runs = (0..RUNS).map(|seed| CycleDriver::new(&config, seed, at_once).run_until_quiet());
        let sum = runs.fold([0; 2], |sum, run| [sum[0] + run[0], sum[1] + run[1]]);
        let [s, m] = sum.map(|sum| sum * 100_000 / (RUNS * u64::from(NODES)));
        let found = format!("k = {k}, at once: {at_once}: residue {s}, traffic {m}");
        assert!(s.abs_diff(residue) <= residue_tolerance, "{found}");
        assert!(m.abs_diff(traffic) <= traffic_tolerance, "{found}");
    }
}

#[test]
fn table_1_push_with_feedback_and_counter() {
    assert_matches_paper(|_| {}, 1, [18_000, 2_000], [170_000, 10_000]);
    assert_matches_paper(|_| {}, 2, [3_700, 800], [330_000, 10_000]);
    assert_matches_paper(|_| {}, 3, [1_100, 300], [450_000, 10_000]);
}

#[test]
fn table_2_push_blind_with_coin() {
    let blind = |config: &mut Config| (config.blind, config.coin) = (true, true);
    assert_matches_paper(blind, 1, [96_000, 1_000], [4_000, 1_000]);
    assert_matches_paper(blind, 2, [20_000, 3_000], [160_000, 10_000]);
    assert_matches_paper(blind, 3, [6_000, 1_500], [280_000, 10_000]);
}

#[test]
fn table_3_pull_with_feedback_and_counter() {
    let pull = |config: &mut Config| (config.push, config.pull) = (false, true);
    assert_matches_paper(pull, 1, [3_100, 400], [270_000, 10_000]);
    assert_matches_paper(pull, 2, [58, 40], [450_000, 10_000]);
}
