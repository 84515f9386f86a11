//! The searches that every change of a protocol goes through. The text `ask-change-tried-ID`
//! describes each of them.

use crate::texts::text;
use faultline_analysis::explore::trial::Method;
use faultline_kernel::questions::Question;
use faultline_kernel::questions::Recipient::{AnyNode, Member};
use faultline_scenario::{Error, quoted};

/// In the order of [`PLANS`].
pub(super) const PROTOCOLS: [&str; 2] = ["raft", "paxos"];
static PLANS: [Plan; 2] = [RAFT, PAXOS];

pub(super) struct Plan {
    /// The knob for the size of the cluster, and its value unless a change sets it.
    pub(super) size: (&'static str, u64),
    /// The searches for a violation of safety. Those that find short runs come first.
    pub(super) safety: &'static [(Question, Method)],
    /// The clusters in which a standstill is looked for.
    pub(super) clusters: &'static [Cluster],
    /// The notes that the story of a standstill mentions.
    pub(super) told: &'static [&'static str],
}

pub(super) struct Cluster {
    pub(super) knobs: &'static [(&'static str, u64)],
    /// What clients ask for between the faults.
    pub(super) requests: &'static [&'static str],
    /// Whether a majority is left if any one node stays down.
    pub(super) can_spare_a_node: bool,
    /// How many runs are tried.
    pub(super) runs: u32,
    /// Whether the client only reads once the faults are over.
    pub(super) only_reads: bool,
    /// The notes that show that it is served.
    pub(super) progress: &'static [&'static str],
}

pub(super) fn of(protocol: &str) -> Result<&'static Plan, Error> {
    let plan = PROTOCOLS.iter().position(|id| *id == protocol).map(|place| &PLANS[place]);
    plan.ok_or_else(|| Error::new(text!("ask-change-none", protocol = quoted(protocol))))
}

/// The guarantees themselves. A harmless change may violate an invariant that only serves them.
const RAFT_SAFETY: &[&str] = &[
    "election-safety",
    "log-matching",
    "leader-completeness",
    "state-machine-safety",
    "applied-once",
    "reads-fresh",
];

const WRITE: &str = r#"{"put": "x", "value": 1}"#;
const WRITE_IN_SESSION: &str = r#"{"append": "x", "value": 1, "client": 1, "sequence": 1}"#;

const RAFT_CLIENTS: Question = Question::new("clients", RAFT_SAFETY)
    .knobs(&[("read_mode", 1)])
    .timeouts(0, &["election", "heartbeat"])
    .requests(&[
        (AnyNode, r#"{"register": 1}"#),
        (AnyNode, WRITE_IN_SESSION),
        (AnyNode, WRITE_IN_SESSION),
        (AnyNode, r#"{"get": "x"}"#),
    ]);

const RAFT_SNAPSHOTS: Question = Question::new("snapshots", RAFT_SAFETY)
    .knobs(&[("snapshot_every", 1)])
    .timeouts(0, &["election", "heartbeat"])
    .requests(&[(AnyNode, WRITE); 6]);

const RAFT_SHORT: Question =
    Question::new("short", RAFT_SAFETY).timeouts(3, &["election", "heartbeat"]).crashes(1);

const RAFT_TWO_CRASHES: Question =
    Question::new("two-crashes", RAFT_SAFETY).timeouts(3, &["election"]).crashes(2);

/// With one entry in each message, an old entry travels without the new leader's no-op.
const RAFT_FOUR_TERMS: Question = Question::new("four-terms", RAFT_SAFETY)
    .knobs(&[("batch", 1)])
    .timeouts(4, &["election"])
    .in_order(0);

const RAFT_WRITES: Cluster = Cluster {
    knobs: &[],
    requests: &[WRITE],
    can_spare_a_node: true,
    runs: 150,
    only_reads: false,
    progress: &["commits", "commits-old-term", "commits-alone"],
};

/// A read outside the log commits nothing, so it may wait for an entry that no client writes.
const RAFT_READS: Cluster =
    Cluster { runs: 20, only_reads: true, progress: &["reads"], ..RAFT_WRITES };

const RAFT: Plan = Plan {
    size: ("servers", 3),
    safety: &[
        (RAFT_SHORT, Method::Exhaustive { steps: 8 }),
        (RAFT_CLIENTS, Method::Random { runs: 1_500, steps: 40 }),
        (RAFT_FOUR_TERMS, Method::Exhaustive { steps: 50 }),
        (RAFT_SNAPSHOTS, Method::Random { runs: 2_000, steps: 45 }),
        (RAFT_TWO_CRASHES, Method::Exhaustive { steps: 9 }),
    ],
    clusters: &[
        RAFT_WRITES,
        Cluster {
            knobs: &[("servers", 2)],
            requests: &[r#"{"remove": "n1"}"#, r#"{"remove": "n2"}"#],
            can_spare_a_node: false,
            ..RAFT_WRITES
        },
        RAFT_READS,
        Cluster { knobs: &[("read_mode", 1)], ..RAFT_READS },
        Cluster { knobs: &[("read_mode", 2)], ..RAFT_READS },
    ],
    told: &[
        "stands-again",
        "refuses-vote-log",
        "refuses-vote-length",
        "leads",
        "writes",
        "holds-back",
        "changes",
        "leaves",
        "leaves-at-once",
        "waits-for-no-op",
    ],
};

const RED: &str = r#"{"propose": "red"}"#;
const BLUE: &str = r#"{"propose": "blue"}"#;

/// A proposer that has restarted needs a new client.
const PAXOS_BALLOTS: Question = Question::new("ballots", &["one-value-chosen"])
    .knobs(&[("learners", 0)])
    .timeouts(0, &["retry"])
    .requests(&[
        (Member("proposer", 0), RED),
        (Member("proposer", 1), BLUE),
        (Member("proposer", 0), r#"{"propose": "green"}"#),
        (Member("proposer", 1), r#"{"propose": "amber"}"#),
        (Member("proposer", 0), r#"{"propose": "teal"}"#),
        (Member("proposer", 1), r#"{"propose": "violet"}"#),
    ]);

const PAXOS: Plan = Plan {
    size: ("acceptors", 3),
    safety: &[(PAXOS_BALLOTS, Method::Random { runs: 8_000, steps: 45 })],
    clusters: &[Cluster {
        knobs: &[("learners", 0)],
        requests: &[RED, BLUE],
        can_spare_a_node: true,
        runs: 300,
        only_reads: false,
        progress: &["learns", "knows-already"],
    }],
    told: &["prepares", "refuses-prepare", "refuses-accept", "learns"],
};
