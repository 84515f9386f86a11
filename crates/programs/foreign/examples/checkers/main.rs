//! What ten times the history costs in the checkers of the workloads: processor time, and the most
//! memory that is held at once. It prints a JSON object for each workload and server, and fails if
//! either grows more than [`RATIO_MAX`] times. Arguments select the lines that contain them.

mod servers;

use cpu_time::ThreadTime;
use faultline_foreign::{
    ClientState, ConsistencyModel, Demands, Operation, Plan, Validity, Workload, check_history,
};
use serde_json::{Value, json};
use servers::{Behaviour, Server};
use std::hint::black_box;
use std::process::ExitCode;

const SHORT: usize = 10_000;
const LONG: usize = 100_000;
const RATIO_MAX: f64 = 15.0;
/// Short and long checks take turns so often, since a machine's speed drifts. The median counts.
const REPEATS: usize = 3;
const CLIENTS: usize = 10;
/// A request is made in every interval, and takes five of them.
const INTERVAL_US: u64 = 1_000;

/// A workload, how its server behaves, and the verdict that it must get.
const CASES: &[(Workload, Behaviour, Validity)] = &[
    (Workload::TxnListAppend, Behaviour::Correct, Validity::Valid),
    (Workload::TxnListAppend, Behaviour::Stale, Validity::Invalid),
    (Workload::TxnListAppend, Behaviour::Isolated, Validity::Invalid),
    (Workload::TxnListAppend, Behaviour::Forgetful, Validity::Invalid),
    (Workload::TxnRwRegister, Behaviour::Correct, Validity::Valid),
    (Workload::TxnRwRegister, Behaviour::Stale, Validity::Invalid),
    (Workload::TxnRwRegister, Behaviour::Isolated, Validity::Invalid),
    (Workload::TxnRwRegister, Behaviour::Forgetful, Validity::Invalid),
    (Workload::Kafka, Behaviour::Correct, Validity::Valid),
    (Workload::Kafka, Behaviour::Isolated, Validity::Invalid),
    (Workload::Kafka, Behaviour::Forgetful, Validity::Invalid),
    (Workload::GSet, Behaviour::Correct, Validity::Valid),
    (Workload::GSet, Behaviour::Isolated, Validity::Invalid),
    (Workload::GSet, Behaviour::Forgetful, Validity::Invalid),
    (Workload::PnCounter, Behaviour::Correct, Validity::Valid),
    (Workload::PnCounter, Behaviour::Forgetful, Validity::Invalid),
];

fn main() -> ExitCode {
    let selected: Vec<String> = std::env::args().skip(1).collect();
    let mut too_steep = Vec::new();
    for &(workload, behaviour, expected) in CASES {
        let name = format!("{} {behaviour:?}", workload.name()).to_lowercase();
        if !selected.iter().all(|word| name.contains(word)) {
            continue;
        }
        let plan = plan(workload, behaviour);
        let shorts: Vec<_> = (0..LONG / SHORT).map(|_| history(&plan, behaviour, SHORT)).collect();
        let long = [history(&plan, behaviour, LONG)];
        let bytes = [&shorts[0], &long[0]].map(|history| peak_bytes(&plan, history, expected));
        let mut pairs = [(); REPEATS].map(|()| [seconds(&plan, &shorts), seconds(&plan, &long)]);
        pairs.sort_by(|one, other| (one[1] / one[0]).total_cmp(&(other[1] / other[0])));
        let seconds = pairs[REPEATS / 2];
        let [time, memory] = [seconds[1] / seconds[0], bytes[1] as f64 / bytes[0] as f64];
        let rounded = |ratio: f64| (ratio * 10.0).round() / 10.0;
        let line = json!({
            "measure": "checker.growth", "case": name, "time": rounded(time),
            "memory": rounded(memory), "seconds": seconds, "bytes": bytes,
        });
        println!("{line}");
        if time.max(memory) > RATIO_MAX {
            too_steep.push(name);
        }
    }
    if too_steep.is_empty() {
        return ExitCode::SUCCESS;
    }
    eprintln!("more than {RATIO_MAX} times the time or memory: {}", too_steep.join(", "));
    ExitCode::FAILURE
}

fn plan(workload: Workload, behaviour: Behaviour) -> Plan {
    let mut plan = Plan::of(workload);
    plan.consistency_models = vec![ConsistencyModel::StrictSerializable];
    if workload.has_transactions() && behaviour == Behaviour::Forgetful {
        // Every read of a key then misses every write to it, which is a quadratic number of pairs.
        plan.max_writes_per_key = u64::MAX;
    }
    plan
}

fn peak_bytes(plan: &Plan, history: &[Operation], expected: Validity) -> u64 {
    let check = || {
        let verdict = check_history(plan, history, &Demands::default(), 0);
        assert_eq!(verdict.validity, expected, "{:?}", verdict.findings.first());
    };
    allocation_counter::measure(check).bytes_max
}

/// The processor time for one of these histories. The short ones are separate copies, so that
/// together they take as much of the caches as the long one.
fn seconds(plan: &Plan, histories: &[Vec<Operation>]) -> f64 {
    let started = ThreadTime::now();
    for history in histories {
        black_box(check_history(plan, history, &Demands::default(), 0));
    }
    started.elapsed().as_secs_f64() / histories.len() as f64
}

/// So many operations of the plan, and then the final reads of two clients.
fn history(plan: &Plan, behaviour: Behaviour, len: usize) -> Vec<Operation> {
    let mut test = Test {
        plan,
        server: Server::new(plan.workload, behaviour),
        clients: vec![ClientState::default(); CLIENTS],
        history: Vec::new(),
    };
    let mut requests = plan.requests(1);
    for turn in 0.. {
        if test.history.len() >= len {
            break;
        }
        let request = requests.next_request();
        // A read of a set is as long as the history. With a fixed number of them, ten times the
        // operations are also ten times the bytes.
        let is_set_read = plan.workload == Workload::GSet && request["type"] == "read";
        if !is_set_read {
            test.run(turn % CLIENTS, request, false);
        }
        if plan.workload == Workload::GSet && turn % (len / 5) == 0 {
            test.run(turn % CLIENTS, json!({ "type": "read" }), false);
        }
    }
    for client in 0..2 {
        let acknowledged = test.history.iter().filter(|it| it.result().is_some());
        let made = acknowledged.map(|operation| &operation.request);
        if let Some(request) = test.clients[client].final_request(plan, made) {
            test.run(client, request, true);
        }
    }
    test.history
}

struct Test<'a> {
    plan: &'a Plan,
    server: Server,
    clients: Vec<ClientState>,
    history: Vec<Operation>,
}

impl Test<'_> {
    /// Makes a request, and those that follow from its reply. Of the final polls it makes three.
    fn run(&mut self, client: usize, request: Value, is_final: bool) {
        let mut next = Some(if is_final { request } else { self.clients[client].prepare(request) });
        for _ in 0..3 {
            let Some(request) = next else { return };
            let rest_us = if is_final { 10 * INTERVAL_US } else { 0 };
            let asked_us = self.history.len() as u64 * INTERVAL_US + rest_us;
            let operation = Operation {
                client: format!("c{client}"),
                node: format!("n{}", client % 2),
                reply: self.server.answer(client % 2, &request),
                request,
                asked_us,
                ended_us: Some(asked_us + 5 * INTERVAL_US),
                is_final,
            };
            next = self.clients[client].after(self.plan, &operation).map(|it| it.request);
            self.history.push(operation);
        }
    }
}
