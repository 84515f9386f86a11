//! A test from its start to its end.

mod network;
mod nodes;
mod faults;
mod findings;

use crate::address::Address;
use crate::clients::Clients;
use crate::clock::{Clock, seconds};
use crate::guard::Guard;
use crate::launch::allow_open_files;
use crate::nemesis::Nemesis;
use crate::node::Node;
use crate::node_log::NodeLog;
use crate::options::Options;
use crate::process::Chunk;
use crate::recorder::Recorder;
use crate::report::Report;
use crate::store::{Folder, Results, cannot_write};
use crate::test_log::TestLog;
use faultline_foreign::{Finding, Plan, Workload};
use faultline_kernel::{KeyedRng, RngPurpose};
use network::Network;
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::time::Duration;

/// How many chunks of output may wait to be read.
const CHUNKS_WAITING_MAX: usize = 64;
/// How often signals and ended processes are looked for.
const WATCH_INTERVAL_US: u64 = 20_000;
/// How long the test looks for output before it sleeps: a quick node answers in less time than a
/// thread takes to wake.
const AWAKE_US: u64 = 100;
/// Requests that are overdue by more than this are not made up for.
const OVERDUE_US_MAX: u64 = 250_000;

/// The program around a test.
pub struct Console<'a> {
    /// Is given the phases, the faults, and what the flags `--log-…` ask for: a line each.
    pub log: &'a mut dyn FnMut(&str),
    /// Without it, a signal leaves the nodes running.
    pub guard: Option<&'a Guard>,
}

/// Why a test ends early.
enum Stop {
    /// A node has done what no node may.
    Failed(Finding),
    Signal,
    /// The program cannot be started.
    BadInput(String),
}

struct Test<'a, 'b> {
    options: &'a Options,
    log: TestLog<'b>,
    guard: Option<&'b Guard>,
    plan: Plan,
    /// How many requests of the plan were made.
    planned_count: u64,
    clock: Clock,
    rng: KeyedRng,
    nodes: Vec<Node>,
    chunks: (SyncSender<Chunk>, Receiver<Chunk>),
    network: Network,
    clients: Clients,
    recorder: Recorder,
    /// From when to when there was any fault.
    fault_periods: Vec<[u64; 2]>,
    next_watch_us: u64,
    remarks: Vec<String>,
    /// The flaws of lines on which there is a remark.
    remarked_flaws: BTreeSet<&'static str>,
}

/// Runs one test, and stores its results. No process of it is left when this returns.
/// [`Options::tests`] gives the repetitions that `--test-count` asks for.
///
/// # Errors
/// That the options do not fit together, the program cannot be started, or the results cannot be
/// written. All that the program does wrong is in the report.
pub fn run(options: &Options, console: Console<'_>) -> Result<Report, String> {
    let client_count = options.client_count()?;
    allow_open_files(options.node_names.len())?;
    let folder = Folder::create(options)?;
    let mut test = Test::new(options, console, client_count, &folder)?;
    if let Some(guard) = test.guard {
        guard.engage();
    }
    let started = (0..test.nodes.len()).try_for_each(|node| test.start(node));
    let stop = started.inspect(|()| folder.make_current()).and_then(|()| test.play()).err();
    test.stop_nodes();
    if let Some(guard) = test.guard {
        guard.release();
    }
    if let Some(Stop::BadInput(error)) = stop {
        drop(test);
        folder.discard();
        return Err(error);
    }
    let (verdict, remarks) = test.conclude(stop);
    let name = options.program.file_name().unwrap_or_default().display();
    let title = format!("Test of {name}: {}", options.workload.name());
    let recording = test.recorder.finish(&title, verdict.clone(), remarks.clone());
    let report = Report { verdict, remarks, seed: options.seed, folder: folder.path.clone() };
    test.log.finish(&report.to_text());
    folder.write(&Results {
        report: &report,
        recording: &recording,
        clients: &test.clients,
        has_registers: options.workload == Workload::LinKv,
        fault_periods: &test.fault_periods,
    })?;
    Ok(report)
}

impl<'a, 'b> Test<'a, 'b> {
    fn new(
        options: &'a Options,
        console: Console<'b>,
        client_count: usize,
        folder: &Folder,
    ) -> Result<Self, String> {
        let names = &options.node_names;
        let open = |path: PathBuf| NodeLog::create(&path).map_err(|it| cannot_write(&path, &it));
        let node = |name: &String| Ok(Node::new(name.clone(), open(folder.log_of(name))?));
        Ok(Self {
            options,
            log: TestLog::new(console.log, open(folder.test_log())?),
            guard: console.guard,
            plan: options.plan(client_count),
            planned_count: 0,
            clock: Clock::start(),
            rng: KeyedRng::new(options.seed, RngPurpose::Choose, &[0]),
            nodes: names.iter().map(node).collect::<Result<_, String>>()?,
            chunks: sync_channel(CHUNKS_WAITING_MAX),
            network: Network::new(options, client_count.max(names.len())),
            clients: Clients::new(client_count, names, options.timeout_us()),
            recorder: Recorder::new(names),
            fault_periods: Vec::new(),
            next_watch_us: 0,
            remarks: options.remarks(),
            remarked_flaws: BTreeSet::new(),
        })
    }

    fn play(&mut self) -> Result<(), Stop> {
        self.settle()?;
        let what = if self.options.rate > 0.0 { "the clients ask" } else { "the nodes run" };
        self.say(&format!("{what} for {}", seconds(self.options.time_limit_us)));
        self.play_workload()?;
        self.settle()?;
        if self.options.workload.has_final_reads() {
            self.say(&format!("the nodes rest for {}", seconds(self.options.rest_us)));
            let end_us = self.clock.now_us() + self.options.rest_us;
            while self.clock.now_us() < end_us {
                self.turn(end_us)?;
            }
            self.say("the final reads");
            for client in 1..=self.nodes.len() {
                if let Some(request) = self.clients.final_request(client, &self.plan) {
                    self.ask(client, request, true)?;
                }
            }
            self.settle()?;
        }
        self.watch()?;
        while self.nodes.iter().any(|node| node.ending_since_us.is_some()) {
            self.turn(u64::MAX)?;
        }
        Ok(())
    }

    /// Requests and faults, until the time limit or the last request. Then all faults end.
    fn play_workload(&mut self) -> Result<(), Stop> {
        let Options { rate, time_limit_us, seed, .. } = *self.options;
        let start_us = self.clock.now_us();
        let (end_us, mut nemesis) =
            (start_us + time_limit_us, Nemesis::new(self.options, start_us));
        let has_more = |it: &Self| it.planned_count < it.options.request_count;
        let mut requests = self.plan.requests(seed);
        // With fractions, which high rates need. At the rate 0 the time never comes.
        let mut next_us = if rate > 0.0 { start_us as f64 } else { f64::INFINITY };
        loop {
            let now_us = self.clock.now_us();
            if now_us >= end_us || !has_more(self) {
                break;
            }
            if self.clients.is_history_full() {
                let time = seconds(now_us);
                self.remarks.push(format!("The requests ended at {time}: the history is full."));
                break;
            }
            while let Some(change) = nemesis.due(now_us) {
                self.apply(change)?;
            }
            next_us = next_us.max(now_us.saturating_sub(OVERDUE_US_MAX) as f64);
            while next_us <= now_us as f64 && self.clients.has_idle() && has_more(self) {
                let client = self.clients.take_idle(|count| self.rng.below(count));
                let request = self.clients.prepare(client, requests.next_request());
                self.ask(client, request, false)?;
                self.planned_count += 1;
                next_us += fraction(&mut self.rng) * 2e6 / rate;
            }
            let request_us = if self.clients.has_idle() { next_us.ceil() as u64 } else { u64::MAX };
            self.turn(end_us.min(request_us).min(nemesis.next_us()))?;
        }
        nemesis.finish().into_iter().try_for_each(|change| self.apply(change))
    }

    /// Goes on until every node is set up and no client waits.
    fn settle(&mut self) -> Result<(), Stop> {
        while self.clients.next_timeout().is_some()
            || self.clients.next_follow_up_us().is_some()
            || self.nodes.iter().any(|it| it.setup.is_some())
        {
            self.turn(u64::MAX)?;
        }
        Ok(())
    }

    /// Waits for something to happen, at most until this time, and does all that is due.
    fn turn(&mut self, until_us: u64) -> Result<(), Stop> {
        self.nodes.iter_mut().filter_map(|node| node.process.as_mut()).for_each(|it| it.flush());
        let timeout_us = self.clients.next_timeout().map_or(u64::MAX, |(_, time)| time);
        let until_us = until_us.min(timeout_us).min(self.network.next_us()).min(self.next_watch_us);
        let until_us = until_us.min(self.clients.next_follow_up_us().unwrap_or(u64::MAX));
        if let Some(chunk) = self.next_chunk(until_us) {
            self.read(chunk)?;
            // A reply that is there already must not count as late.
            for _ in 0..CHUNKS_WAITING_MAX {
                let Ok(chunk) = self.chunks.1.try_recv() else { break };
                self.read(chunk)?;
            }
        }
        self.deliver_due()?;
        let now_us = self.clock.now_us();
        while let Some((place, _)) = self.clients.next_timeout().filter(|it| it.1 <= now_us) {
            self.end_operation(place, None);
        }
        while let Some((client, request, is_final)) = self.clients.take_follow_up(now_us) {
            self.ask(client, request, is_final)?;
        }
        if now_us >= self.next_watch_us {
            self.next_watch_us = now_us + WATCH_INTERVAL_US;
            self.watch()?;
        }
        Ok(())
    }

    /// What a node writes next, unless this time comes first.
    fn next_chunk(&self, until_us: u64) -> Option<Chunk> {
        let awake_until_us = until_us.min(self.clock.elapsed_us() + AWAKE_US);
        while self.clock.elapsed_us() < awake_until_us {
            if let Ok(chunk) = self.chunks.1.try_recv() {
                return Some(chunk);
            }
            std::thread::yield_now();
        }
        let wait = Duration::from_micros(until_us.saturating_sub(self.clock.elapsed_us()));
        self.chunks.1.recv_timeout(wait).ok()
    }

    fn ask(&mut self, client: usize, request: Value, is_final: bool) -> Result<(), Stop> {
        let now_us = self.clock.now_us();
        let place = self.clients.ask(client, request, now_us);
        self.clients.history[place].is_final = is_final;
        let (operation, from) = (&self.clients.history[place], Address::Client(client));
        if self.options.workload == Workload::LinKv {
            self.recorder.operation(now_us, from, operation.register_line(false));
        }
        let (kind, body) = (operation.kind().to_owned(), operation.request.to_string());
        self.send([from, from, Address::Node(self.clients.node_of(client))], &kind, &body)
    }

    fn end_operation(&mut self, place: usize, reply: Option<Value>) {
        let now_us = self.clock.now_us();
        self.clients.end(place, reply, &self.plan, now_us);
        if self.options.workload == Workload::LinKv {
            let line = self.clients.history[place].register_line(true);
            self.recorder.operation(now_us, Address::Client(self.clients.askers[place]), line);
        }
    }

    fn say(&mut self, text: &str) {
        self.log.say(self.clock.now_us(), text);
    }

    fn name(&self, address: Address) -> String {
        address.name(&self.options.node_names)
    }
}

/// A random number from 0 to below 1.
fn fraction(rng: &mut KeyedRng) -> f64 {
    (rng.word() >> 11) as f64 / (1_u64 << 53) as f64
}
