//! The knobs, the members with their names, and when the clients ask what.

use crate::Setup;
use crate::limits::{EXERCISE_FUEL_MAX, NODES_MAX, REQUESTS_MAX};
use crate::transcript::Transcript;
use faultline_foreign::{ConsistencyModel, Demands, Plan, ServiceKind, Topology, Workload};
use faultline_kernel::{KeyedRng, Knob, NodeId, NodeSpec, ProtocolConfig, RngPurpose, Span, Time};
use serde_json::Value;
use std::rc::Rc;

/// After how many steps the check of linearizability gives up. It runs within one step of the run.
const CHECK_STEPS_MAX: u64 = 500_000;

/// For how many of a client's timeouts the final polls of `kafka` go on.
const FINAL_POLL_TIMEOUTS: u64 = 3;
/// A run has far fewer requests than a test in real time, so a client of `kafka` changes its keys
/// more often.
const REQUESTS_PER_ASSIGNMENT: u64 = 10;

/// The values of the knob `consistency_model`: the usual models.
const MODEL_CHOICES: &[&str] = ConsistencyModel::NAMES.split_at(6).0;

/// The values of the knob `exercise`. Scenarios store a place in this list, so it only grows at its
/// end.
const RULE_CHOICES: [&str; 9] = [
    "none",
    "echo",
    "unique-ids",
    "broadcast",
    "partitions",
    "counter",
    "register",
    "assignment",
    "assignment-with-services",
];

/// The first values of the knob `exercise`: none, and the built-in exercises.
pub const EXERCISE_CHOICES: [&str; 7] = *RULE_CHOICES.first_chunk().expect("the list is longer");

/// The unit of the knob `fuel_millions`.
const FUEL_UNIT: u64 = 1_000_000;

/// The value of the knob `exercise` in a teacher's own assignment.
#[must_use]
pub fn assignment_rules(has_services: bool) -> u64 {
    EXERCISE_CHOICES.len() as u64 + u64::from(has_services)
}

/// The knobs of a run, and the services that its program names.
#[derive(Clone, Debug)]
pub struct Config {
    /// How many servers there are.
    pub nodes: u32,
    /// What the clients ask.
    pub plan: Plan,
    /// Until when they ask.
    pub time_limit: Time,
    /// What a search may do.
    pub faults: Faults,
    /// The exercise that it belongs to, from 0. A teacher's own comes after the built-in ones.
    pub exercise: Option<usize>,
    /// How much fuel a node may use in an exercise, from its start to its crash.
    pub(crate) fuel_max: u64,
    pub(crate) allows_services: bool,
    pub(crate) clients: u32,
    /// How many requests they make in a second, together.
    rate: u64,
    pub(crate) rest: Span,
    pub(crate) timeout: Span,
    /// Its availability is not among these: see `referee.rs`.
    pub(crate) demands: Demands,
    pub(crate) availability_percent: u64,
    pub(crate) services: Vec<ServiceKind>,
}

/// The faults that a search may bring about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Faults {
    /// Whether it may partition the network.
    pub partitions: bool,
    /// Whether it may crash servers, and restart them.
    pub crashes: bool,
}

const KNOBS: [Knob; 18] = [
    Knob::count("nodes", 1, 5, NODES_MAX),
    Knob::count("workload", 0, 0, Workload::ALL.len() as u64 - 1),
    Knob::count("clients", 1, 3, 8),
    Knob::count("rate", 1, 10, 1_000),
    Knob::millis("time_limit_ms", 100, 5_000, 120_000),
    Knob::millis("rest_ms", 0, 10_000, 60_000),
    Knob::millis("timeout_ms", 20, 1_000, 10_000),
    Knob::count("topology", 0, 0, Topology::ALL.len() as u64 - 1),
    Knob::count("key_count", 1, 1, 16),
    Knob::count("availability_percent", 0, 0, 100),
    Knob::count("messages_per_operation_max", 0, 0, 100_000),
    Knob::millis("stable_latency_max_ms", 0, 0, 60_000),
    Knob::count("faults", 0, 1, 3),
    Knob::count("exercise", 0, 0, RULE_CHOICES.len() as u64 - 1),
    Knob::count("consistency_model", 0, 0, MODEL_CHOICES.len() as u64 - 1),
    Knob::count("max_txn_length", 1, 4, 16),
    Knob::count("max_writes_per_key", 1, 16, 256),
    Knob::count("fuel_millions", 1, EXERCISE_FUEL_MAX / FUEL_UNIT, 300),
];

impl ProtocolConfig for Setup {
    const KNOBS: &'static [Knob] = &KNOBS;
    const CHOICES: &'static [(&'static str, &'static [&'static str])] = &[
        ("workload", Workload::NAMES),
        ("topology", &Topology::NAMES),
        ("faults", &["none", "partitions", "crashes", "all"]),
        ("exercise", &RULE_CHOICES),
        ("consistency_model", MODEL_CHOICES),
    ];

    fn from_values(values: &[u64]) -> Result<Self, &'static str> {
        Ok(Self::new(Config::new(values, "")?, 0, None))
    }

    fn members(&self) -> Vec<NodeSpec> {
        let config = &self.config;
        let servers = || (0..config.nodes).map(NodeId);
        let member = |id: NodeId| {
            let (class, group) = match config.service(id) {
                Some(_) => ("service", 2),
                None if config.is_client(id) => ("client", 0),
                None => ("server", 1),
            };
            // Lines to every client and service would hide those between the servers.
            let links = Some(servers().filter(|_| group == 1).collect());
            NodeSpec { id, class, group, rank: id.0, links }
        };
        (0..).map(NodeId).take(config.member_count()).map(member).collect()
    }
}

impl Config {
    /// Reads the values of the knobs, each within its bounds. Those that are missing at the end
    /// have their defaults.
    ///
    /// # Errors
    /// How they contradict each other.
    pub fn new(values: &[u64], program: &str) -> Result<Self, &'static str> {
        let knob = |id: &str| {
            let place = KNOBS.iter().position(|it| it.id == id).expect("it is one");
            values.get(place).copied().unwrap_or(KNOBS[place].default)
        };
        let demand = |id| Some(knob(id)).filter(|value| *value > 0);
        let workload = Workload::ALL[knob("workload") as usize];
        let exercise = (knob("exercise") as usize).checked_sub(1);
        let allows_services = exercise.is_none() || knob("exercise") == assignment_rules(true);
        let plan = Plan {
            topology: Topology::ALL[knob("topology") as usize],
            key_count: knob("key_count"),
            max_txn_length: knob("max_txn_length"),
            max_writes_per_key: knob("max_writes_per_key"),
            consistency_models: vec![ConsistencyModel::ALL[knob("consistency_model") as usize]],
            requests_per_assignment: REQUESTS_PER_ASSIGNMENT,
            final_polls_us: FINAL_POLL_TIMEOUTS * Span::millis(knob("timeout_ms")).0,
            ..Plan::of(workload)
        };
        let config = Self {
            nodes: knob("nodes") as u32,
            plan,
            time_limit: Time::ZERO + Span::millis(knob("time_limit_ms")),
            faults: Faults { partitions: knob("faults") & 1 > 0, crashes: knob("faults") & 2 > 0 },
            exercise,
            fuel_max: knob("fuel_millions") * FUEL_UNIT,
            allows_services,
            clients: knob("clients") as u32,
            rate: knob("rate"),
            rest: Span::millis(knob("rest_ms")),
            timeout: Span::millis(knob("timeout_ms")),
            demands: Demands {
                messages_per_operation_max: demand("messages_per_operation_max"),
                stable_latency_ms_max: demand("stable_latency_max_ms"),
                steps_max: CHECK_STEPS_MAX,
                ..Demands::default()
            },
            availability_percent: match workload {
                Workload::Echo => 100,
                _ => knob("availability_percent"),
            },
            services: if allows_services { services_in(program) } else { Vec::new() },
        };
        match config.request_count() {
            0 => Err("rate and time_limit_ms leave no time for a request"),
            1..=REQUESTS_MAX => Ok(config),
            _ => Err("rate and time_limit_ms make more than 2000 requests"),
        }
    }

    /// What the members are called, in their order, with these values of the knobs `nodes` and
    /// `clients`. A value that is missing or out of bounds counts as the nearest that is allowed.
    #[must_use]
    pub fn names(nodes: Option<u64>, clients: Option<u64>, program: &str) -> Vec<String> {
        let value = |knob: Knob, it: Option<u64>| it.unwrap_or(knob.default).clamp(1, knob.max);
        let servers = (0..value(KNOBS[0], nodes)).map(|number| format!("n{number}"));
        let clients = (1..=value(KNOBS[2], clients)).map(|number| format!("c{number}"));
        let services = services_in(program).into_iter().map(|kind| kind.name().to_owned());
        servers.chain(clients).chain(services).collect()
    }

    /// Its workload.
    #[must_use]
    pub fn workload(&self) -> Workload {
        self.plan.workload
    }

    /// How many members there are: servers, then clients, then services.
    #[must_use]
    pub fn member_count(&self) -> usize {
        (self.nodes + self.clients) as usize + self.services.len()
    }

    /// When the verdict is given.
    #[must_use]
    pub fn end(&self) -> Time {
        let has_polls = self.workload() == Workload::Kafka;
        let polls = Span(if has_polls { self.plan.final_polls_us } else { 0 });
        self.final_reads_at().unwrap_or(self.time_limit) + polls + self.timeout
    }

    /// The member with this name.
    #[must_use]
    pub fn member(&self, name: &str) -> Option<NodeId> {
        let number = |letter| name.strip_prefix(letter)?.parse::<u32>().ok();
        let server = number('n').filter(|it| *it < self.nodes);
        let client = number('c').filter(|it| (1..=self.clients).contains(it));
        let service = (0..).zip(&self.services).find(|(_, kind)| kind.name() == name);
        let client = client.map(|number| self.nodes + number - 1);
        let service = service.map(|(place, _): (u32, _)| self.nodes + self.clients + place);
        server.or(client).or(service).map(NodeId).filter(|id| self.name(*id) == name)
    }

    pub(crate) fn name(&self, id: NodeId) -> String {
        match self.service(id) {
            Some(kind) => kind.name().to_owned(),
            None if self.is_client(id) => format!("c{}", id.0 - self.nodes + 1),
            None => format!("n{}", id.0),
        }
    }

    pub(crate) fn server_names(&self) -> Vec<String> {
        (0..self.nodes).map(|node| self.name(NodeId(node))).collect()
    }

    pub(crate) fn is_client(&self, id: NodeId) -> bool {
        (self.nodes..self.nodes + self.clients).contains(&id.0)
    }

    pub(crate) fn service(&self, id: NodeId) -> Option<ServiceKind> {
        self.services.get(id.0.checked_sub(self.nodes + self.clients)? as usize).copied()
    }

    /// How many requests there are before the time limit. The final reads have the next numbers.
    pub(crate) fn request_count(&self) -> u64 {
        self.time_limit.0 * self.rate / 1_000_000
    }

    /// Whether a client stays with one server. Logs and transactions promise it an order.
    pub(crate) fn has_sessions(&self) -> bool {
        self.workload() == Workload::Kafka || self.workload().has_transactions()
    }

    /// When each server is read once more, if the workload does that. No request is open then.
    pub(crate) fn final_reads_at(&self) -> Option<Time> {
        let has_them = self.workload().has_final_reads();
        has_them.then(|| self.time_limit + self.rest.max(self.timeout))
    }
}

impl Setup {
    pub(crate) fn new(config: Config, seed: u64, transcript: Option<Rc<Transcript>>) -> Self {
        Self { config, seed, transcript, planned: Rc::default() }
    }

    /// When the request with this number is made, and to which server. Each has a random moment in
    /// a period of its own, whatever becomes of the others.
    #[must_use]
    pub fn plan(&self, number: u64) -> (Time, NodeId) {
        let Config { rate, nodes, clients, .. } = self.config;
        let mut rng = KeyedRng::new(self.seed, RngPurpose::Request, &[number, 1]);
        let period = 1_000_000 / rate;
        let time = Time(number * period + rng.below(period));
        let client = (number % u64::from(clients)) as u32;
        (
            time,
            NodeId(if self.config.has_sessions() { client % nodes } else { rng.below_u32(nodes) }),
        )
    }

    /// The requests before the time limit, by their numbers.
    pub(crate) fn requests(&self) -> &[Value] {
        let count = self.config.request_count() as usize;
        self.planned.get_or_init(|| self.config.plan.requests(self.seed).take(count).collect())
    }
}

/// The services whose names stand in quotes in a program.
fn services_in(program: &str) -> Vec<ServiceKind> {
    let is_quoted = |name: &str| {
        ["'", "\"", "`"].iter().any(|quote| program.contains(&[quote, name, quote].concat()))
    };
    ServiceKind::ALL.into_iter().filter(|kind| is_quoted(kind.name())).collect()
}
