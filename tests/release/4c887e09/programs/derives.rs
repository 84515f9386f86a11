//! The attributes of the derives, as their reference showed them.

fn main() {
    knobs();
    choices();
    messages();
    timers();
    requests();
    answers();
}

fn knobs() {
    use faultline_kernel::{Choice, KnobSet, NodeSpec, ProtocolConfig, Span, derived_knobs, require};

    #[derive(KnobSet)]
    #[knobs(check)]
    struct Config {
        #[knob(count, 2..=9, default = 3, random = [3, 5], extreme = [2])]
        nodes: u32,
        #[knob(count, 0..=9, default = 0)]
        #[computed(if quorum == 0 { nodes / 2 + 1 } else { quorum })]
        quorum: u32,
        #[knob(millis, 0..=60_000, default = 100)]
        timeout: Option<Span>,
        #[knob(choice, default = TokenRing)]
        algorithm: Algorithm,
        #[knob(breaks = "one-at-a-time")]
        skip_vote: bool,
    }

    #[derive(Choice, PartialEq)]
    enum Algorithm {
        Coordinator,
        TokenRing,
    }

    fn check(config: &Config) -> Result<(), &'static str> {
        require(config.quorum <= config.nodes, "quorum is above nodes")
    }

    impl ProtocolConfig for Config {
        derived_knobs!();

        fn members(&self) -> Vec<NodeSpec> {
            NodeSpec::peers(self.nodes, "node")
        }
    }

    assert_eq!(Config::KNOBS[2].id, "timeout_ms");
    assert_eq!(Config::CHOICES, [("algorithm", &["coordinator", "token-ring"][..])]);
    let config = Config::from_values(&Config::defaults()).unwrap();
    assert!(config.quorum == 2 && config.algorithm == Algorithm::TokenRing);
    assert_eq!(Config::from_values(&[3, 4, 0, 0, 0]).err(), Some("quorum is above nodes"));
}

fn choices() {
    use faultline_kernel::Choice;

    #[derive(Choice)]
    enum Order {
        #[choice(name = "wall")]
        WallClock,
        VectorClock,
    }

    assert_eq!(Order::NAMES, ["wall", "vector-clock"]);
    assert!(matches!(Order::from_number(1), Order::VectorClock));
}

fn messages() {
    use faultline_kernel::{ProtocolMessage, Value};

    #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, ProtocolMessage)]
    enum Message {
        #[message(Diamond, 'V', Request)]
        RequestVote { term: u32, last_index: u64 },
        #[message(Diamond, 'V', Reply, when = { granted: true, .. }, fields(term))]
        #[message(Diamond, 'V', Refusal, id = "vote-refused")]
        Vote { term: u32, granted: bool },
        #[message(Round, 'H', Request, routine, fields(entries = _0.len() as u64))]
        Heartbeat(Vec<u32>),
    }

    let refused = Message::Vote { term: 2, granted: false };
    assert_eq!(Message::KINDS[usize::from(refused.kind())].id, "vote-refused");
    assert_eq!(refused.view(), [("term", Value::Number(2))]);
    assert_eq!(Message::RequestVote { term: 2, last_index: 7 }.view()[1].0, "last-index");
}

fn timers() {
    use faultline_kernel::{NodeId, TimerName};

    #[derive(Clone, Copy, PartialEq, Eq, Debug, TimerName)]
    enum Timer {
        Heartbeat,
        #[timer(shown, id = "watch")]
        Silence(NodeId),
    }

    let timer = Timer::Silence(NodeId(4));
    assert_eq!(Timer::KINDS[usize::from(timer.kind())].id, "watch");
    assert_eq!((Timer::from_key(timer.key()), timer.about()), (timer, Some(NodeId(4))));
}

fn requests() {
    use faultline_kernel::{ProtocolRequest, Value};
    use serde::{Deserialize, Serialize};

    #[derive(Clone, Serialize, Deserialize, ProtocolRequest)]
    #[request(sample = |count| Self::Put { put: count })]
    enum Request {
        #[request(id = "write", fields(value = put))]
        Put { put: u32 },
        Read,
    }

    assert_eq!((Request::KINDS[0].id, Request::KINDS[0].args), ("write", &["value"][..]));
    assert_eq!(Request::sample(7).view().args[0], Value::Number(7));
}

fn answers() {
    use faultline_kernel::{NodeId, Outcome, ProtocolAnswer};

    #[derive(Clone, ProtocolAnswer)]
    enum Answer {
        #[answer(done, outcome = Found((*_0).into()))]
        Value(u32),
        #[answer(redirect = hint, outcome = Refused)]
        NotLeader { hint: Option<NodeId> },
        TimedOut,
    }

    let answer = Answer::NotLeader { hint: Some(NodeId(1)) };
    assert_eq!((answer.redirect(), answer.outcome()), (Some(NodeId(1)), Outcome::Refused));
    assert!(Answer::KINDS[0].done && Answer::KINDS[2].id == "timed-out");
}
