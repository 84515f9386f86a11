//! What a test is to do, under the names of Maelstrom's flags.

mod node_names;

use crate::nemesis::FaultKind;
use faultline_foreign::{Requests, Topology, Workload};
use std::ffi::OsString;
use std::hash::{BuildHasher, RandomState};
use std::ops::RangeInclusive;
use std::path::PathBuf;

/// How many nodes a test may have.
const NODE_COUNT_MAX: u64 = 100;
/// How many clients a test may have.
const CLIENTS_MAX: u64 = 10_000;
/// How many seconds any time of a test may last.
const SECONDS_MAX: u64 = 3_600;

/// Flags of Maelstrom for workloads that are not supported.
const FLAGS_OF_OTHER_WORKLOADS: [&str; 3] =
    ["consistency-models", "max-txn-length", "max-writes-per-key"];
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
            _ if FLAGS_OF_OTHER_WORKLOADS.contains(&flag) => {
                return Err("it is not supported, nor are kafka and transactions".to_owned());
            }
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
                "“{argument}” begins with a typographic dash, so it is no flag and goes to the \
                 program as an argument, as in Maelstrom. For the flag write --{flag}."
            ))
        });
        mistyped.chain(self.idle_flags.iter().cloned()).collect()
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

    pub(crate) fn requests(&self, client_count: usize) -> Requests {
        // As in Maelstrom, a key has two clients for each node.
        let usual = (client_count / (2 * self.node_names.len())).max(1) as u64;
        let key_count = self.key_count.unwrap_or(usual);
        Requests { topology: self.topology, key_count, ..Requests::of(self.workload) }
    }
}

fn numbered(count: u64) -> Vec<String> {
    (0..count).map(|number| format!("n{number}")).collect()
}

fn number(text: &str, range: RangeInclusive<f64>) -> Result<f64, String> {
    let number = text.parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| {
        format!("“{text}” is not a number from {} to {}", range.start(), range.end())
    })
}

fn whole(text: &str, range: RangeInclusive<u64>) -> Result<u64, String> {
    let (low, high) = (range.start(), range.end());
    let number = text.parse().ok().filter(|number| range.contains(number));
    number.ok_or_else(|| format!("“{text}” is not a whole number from {low} to {high}"))
}

fn seconds(text: &str, least: f64) -> Result<u64, String> {
    let seconds = number(text, least..=SECONDS_MAX as f64).map_err(|it| it + ", in seconds")?;
    Ok((seconds * 1e6).round() as u64)
}

fn concurrency(text: &str) -> Result<(u64, bool), String> {
    let count = whole(text.strip_suffix('n').unwrap_or(text), 1..=CLIENTS_MAX);
    let wrong = |_| format!("“{text}” is neither a number from 1 to {CLIENTS_MAX} nor like 2n");
    Ok((count.map_err(wrong)?, text.ends_with('n')))
}

fn availability(text: &str) -> Result<u32, String> {
    let fraction = if text == "total" { Ok(1.0) } else { number(text, 0.0..=1.0) };
    Ok((fraction.map_err(|error| error + ", nor total")? * 1e6).round() as u32)
}

fn distribution(text: &str) -> Result<Distribution, String> {
    match text {
        "constant" => Ok(Distribution::Constant),
        "uniform" => Ok(Distribution::Uniform),
        "exponential" => Ok(Distribution::Exponential),
        _ => Err(none_of(text, &["constant", "uniform", "exponential"])),
    }
}

fn faults(text: &str) -> Result<Vec<FaultKind>, String> {
    let mut faults = Vec::new();
    for name in text.split(',').map(str::trim) {
        let fault = match name {
            "partition" => FaultKind::Partition,
            "kill" => FaultKind::Kill,
            "pause" if cfg!(unix) => FaultKind::Pause,
            "pause" => return Err("pause is not supported on this system".to_owned()),
            _ => return Err(none_of(name, &["partition", "kill", "pause"])),
        };
        if !faults.contains(&fault) {
            faults.push(fault);
        }
    }
    Ok(faults)
}

fn none_of(text: &str, known: &[&str]) -> String {
    format!("“{text}” is not supported; there are {}", known.join(", "))
}
