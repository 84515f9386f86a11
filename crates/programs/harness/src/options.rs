//! What a test is to do, under the names of Maelstrom's flags.

mod node_names;
mod values;

use crate::nemesis::FaultKind;
use faultline_foreign::{ConsistencyModel, Plan, Topology, Workload};
use std::ffi::OsString;
use std::hash::{BuildHasher, RandomState};
use std::path::PathBuf;
use values::{
    availability, concurrency, distribution, faults, models, none_of, number, seconds, whole,
};

/// How many nodes a test may have.
const NODE_COUNT_MAX: u64 = 100;
/// How many clients a test may have.
const CLIENTS_MAX: u64 = 10_000;
/// How many seconds any time of a test may last.
const SECONDS_MAX: u64 = 3_600;

/// How many reads and writes a transaction may have.
const TXN_LENGTH_MAX: u64 = 1_000;
/// How often a test may be repeated.
const TEST_COUNT_MAX: u64 = 10_000;

/// What a test is to do.
#[derive(Clone, Debug)]
pub struct Options {
    /// The program of a node: a file, or else a name on the path.
    pub program: PathBuf,
    /// Its arguments.
    pub arguments: Vec<OsString>,
    /// The folder in which each test gets one of its own.
    pub store: PathBuf,
    pub(crate) workload: Workload,
    pub(crate) node_names: Vec<String>,
    node_source: NodeSource,
    test_count: u64,
    /// For each flag that changes nothing here, a sentence that says so.
    idle_flags: Vec<String>,
    /// A number of clients, and whether it is for each node.
    concurrency: (u64, bool),
    pub(crate) time_limit_us: u64,
    pub(crate) request_count: u64,
    /// Requests a second.
    pub(crate) rate: f64,
    pub(crate) latency_us: u64,
    pub(crate) distribution: Distribution,
    topology: Topology,
    key_count: Option<u64>,
    max_writes_per_key: Option<u64>,
    max_txn_length: Option<u64>,
    consistency_models: Option<Vec<ConsistencyModel>>,
    pub(crate) faults: Vec<FaultKind>,
    pub(crate) fault_interval_us: u64,
    pub(crate) availability_ppm: u32,
    pub(crate) rest_us: u64,
    timeout_us: Option<u64>,
    pub(crate) init_timeout_us: u64,
    pub(crate) seed: u64,
    pub(crate) logs_stderr: bool,
    pub(crate) logs_sends: bool,
    pub(crate) logs_receipts: bool,
}

/// Where the names of the nodes come from. As in Maelstrom, a count overrides names.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum NodeSource {
    Default,
    Names,
    Count,
}

/// How latencies spread around their mean.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Distribution {
    Constant,
    Uniform,
    Exponential,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            program: PathBuf::new(),
            arguments: Vec::new(),
            store: "store".into(),
            workload: Workload::LinKv,
            node_names: numbered(5),
            node_source: NodeSource::Default,
            test_count: 1,
            idle_flags: Vec::new(),
            concurrency: (1, true),
            time_limit_us: 60_000_000,
            request_count: u64::MAX,
            rate: 5.0,
            latency_us: 0,
            distribution: Distribution::Constant,
            topology: Topology::Grid,
            key_count: None,
            max_writes_per_key: None,
            max_txn_length: None,
            consistency_models: None,
            faults: Vec::new(),
            fault_interval_us: 10_000_000,
            availability_ppm: 0,
            rest_us: 10_000_000,
            timeout_us: None,
            init_timeout_us: 10_000_000,
            seed: RandomState::new().hash_one(0) % 1_000_000,
            logs_stderr: false,
            logs_sends: false,
            logs_receipts: false,
        }
    }
}

impl Options {
    /// Takes a flag, named without its dashes, and calls `value` if it has one. Returns whether
    /// there is such a flag.
    ///
    /// # Errors
    /// What is wrong with the value, or that the flag is not supported.
    pub fn set(
        &mut self,
        flag: &str,
        value: &mut dyn FnMut() -> Result<String, String>,
    ) -> Result<bool, String> {
        self.read(flag, value).map_err(|error| format!("--{flag}: {error}"))
    }

    fn read(
        &mut self,
        flag: &str,
        value: &mut dyn FnMut() -> Result<String, String>,
    ) -> Result<bool, String> {
        match flag {
            "workload" => self.workload = Workload::named(&value()?)?,
            "node-count" => {
                self.node_names = numbered(whole(&value()?, 1..=NODE_COUNT_MAX)?);
                self.node_source = NodeSource::Count;
            }
            "node" | "nodes" => self.add_nodes(&value()?)?,
            "nodes-file" => self.add_nodes(&node_names::read_file(&value()?)?)?,
            "test-count" => self.test_count = whole(&value()?, 1..=TEST_COUNT_MAX)?,
            "concurrency" => self.concurrency = concurrency(&value()?)?,
            "time-limit" => self.time_limit_us = seconds(&value()?, 0.001)?,
            "rate" => self.rate = number(&value()?, 0.0..=1e9)?,
            "latency" => self.latency_us = (number(&value()?, 0.0..=60_000.0)? * 1e3) as u64,
            "latency-dist" => self.distribution = distribution(&value()?)?,
            "topology" => {
                let name = value()?;
                self.topology =
                    Topology::named(&name).ok_or_else(|| none_of(&name, &Topology::NAMES))?;
            }
            "key-count" => self.key_count = Some(whole(&value()?, 1..=1_000_000)?),
            "max-writes-per-key" => {
                self.max_writes_per_key = Some(whole(&value()?, 1..=1_000_000)?)
            }
            "max-txn-length" => self.max_txn_length = Some(whole(&value()?, 1..=TXN_LENGTH_MAX)?),
            "consistency-models" => self.consistency_models = Some(models(&value()?)?),
            "nemesis" => self.faults = faults(&value()?)?,
            "nemesis-interval" => self.fault_interval_us = seconds(&value()?, 0.01)?,
            "availability" => self.availability_ppm = availability(&value()?)?,
            "request-count" => self.request_count = whole(&value()?, 1..=u64::MAX)?,
            "rest" => self.rest_us = seconds(&value()?, 0.0)?,
            "timeout" => self.timeout_us = Some(seconds(&value()?, 0.001)?),
            "init-timeout" => self.init_timeout_us = seconds(&value()?, 0.001)?,
            "seed" => self.seed = whole(&value()?, 0..=u64::MAX)?,
            "log-stderr" => self.logs_stderr = true,
            "log-net-send" => self.logs_sends = true,
            "log-net-recv" => self.logs_receipts = true,
            _ => return self.read_idle_flag(flag, value),
        }
        Ok(true)
    }

    /// Takes one of the flags that Maelstrom has from Jepsen, and that mean nothing here.
    fn read_idle_flag(
        &mut self,
        flag: &str,
        value: &mut dyn FnMut() -> Result<String, String>,
    ) -> Result<bool, String> {
        const NO_SSH: &str = "the nodes run on this machine, without SSH";
        let reason = match flag {
            "username" | "password" | "ssh-private-key" => value().map(|_| NO_SSH)?,
            "no-ssh" | "strict-host-key-checking" => NO_SSH,
            "leave-db-running" => "the nodes always end with the test",
            "logging-json" => "the log is text; --json prints the results as JSON",
            _ => return Ok(false),
        };
        self.idle_flags.push(format!("--{flag} has no effect: {reason}."));
        Ok(true)
    }

    fn add_nodes(&mut self, list: &str) -> Result<(), String> {
        if self.node_source == NodeSource::Default {
            (self.node_names, self.node_source) = (Vec::new(), NodeSource::Names);
        }
        match self.node_source {
            NodeSource::Count => node_names::add(&mut Vec::new(), list),
            _ => node_names::add(&mut self.node_names, list),
        }
    }

    /// The tests that `--test-count` asks for. Each has the seed after that of the one before.
    pub fn tests(&self) -> impl ExactSizeIterator<Item = Self> {
        let test = |number| Self {
            seed: self.seed.wrapping_add(number as u64),
            test_count: 1,
            ..self.clone()
        };
        (0..self.test_count as usize).map(test)
    }

    /// What may not do what the user expects: a sentence each.
    pub(crate) fn remarks(&self) -> Vec<String> {
        // Web pages turn two hyphens into a dash, as that of Gossip Glomers' challenge 6c has.
        let mistyped = self.arguments.iter().filter_map(|argument| {
            let argument = argument.to_str().filter(|it| it.starts_with(['–', '—', '−']))?;
            let flag = argument.trim_start_matches(['–', '—', '−', '-']);
            Some(format!(
                "“{argument}” begins with a typographic dash, so it is not a flag and goes to the \
                 program as an argument, as in Maelstrom. For the flag write --{flag}."
            ))
        });
        let has_idle_models =
            self.consistency_models.is_some() && !self.workload.has_transactions();
        let idle_models = has_idle_models.then(|| {
            let workload = self.workload.name();
            format!("--consistency-models has no effect: {workload} has no transactions.")
        });
        mistyped.chain(idle_models).chain(self.idle_flags.iter().cloned()).collect()
    }

    pub(crate) fn client_count(&self) -> Result<usize, String> {
        let (count, is_for_each_node) = self.concurrency;
        match count * if is_for_each_node { self.node_names.len() as u64 } else { 1 } {
            count @ ..=CLIENTS_MAX => Ok(count as usize),
            count => Err(format!("--concurrency: {count} clients; {CLIENTS_MAX} are allowed")),
        }
    }

    /// How long a client waits for a reply.
    pub(crate) fn timeout_us(&self) -> u64 {
        self.timeout_us.unwrap_or(match self.workload {
            Workload::LinKv => (10 * self.latency_us).max(1_000_000),
            _ => 5_000_000,
        })
    }

    pub(crate) fn plan(&self, client_count: usize) -> Plan {
        let mut plan = Plan::of(self.workload);
        if self.workload == Workload::LinKv {
            // As in Maelstrom, a key has two clients for each node.
            plan.key_count = (client_count / (2 * self.node_names.len())).max(1) as u64;
        }
        plan.topology = self.topology;
        plan.key_count = self.key_count.unwrap_or(plan.key_count);
        plan.max_writes_per_key = self.max_writes_per_key.unwrap_or(plan.max_writes_per_key);
        plan.max_txn_length = self.max_txn_length.unwrap_or(plan.max_txn_length);
        if let Some(models) = &self.consistency_models {
            plan.consistency_models.clone_from(models);
        }
        plan
    }
}

fn numbered(count: u64) -> Vec<String> {
    (0..count).map(|number| format!("n{number}")).collect()
}
