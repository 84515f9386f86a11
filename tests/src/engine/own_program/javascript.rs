//! Programs in JavaScript, in the real engine: for each workload a right one, and mistakes in it.

use super::{PARTITION, played, read};
use faultline_foreign::{Fault, Validity};
use faultline_guests::code::{self, Report};
use faultline_scenario::ScenarioFile;

const ECHO: &str = "const node = require('faultline');
node.on('echo', (req) => node.reply(req, { type: 'echo_ok', echo: req.body.echo }));
node.main();";

const UNIQUE_IDS: &str = "const node = require('faultline');
node.on('generate', (req) => {
  const count = (node.disk.get('count') ?? 0) + 1;
  node.disk.set('count', count);
  node.reply(req, { type: 'generate_ok', id: `${node.nodeId()}-${count}` });
});
node.main();";

const COUNTER: &str = "const node = require('faultline');
const sums = {};
node.on('add', (req) => {
  sums[node.nodeId()] = (sums[node.nodeId()] ?? 0) + req.body.delta;
  node.reply(req, { type: 'add_ok' });
});
node.on('sum', ({ src, body }) => { sums[src] = Math.max(sums[src] ?? 0, body.sum); });
node.on('read', (req) =>
  node.reply(req, { type: 'read_ok', value: Object.values(sums).reduce((a, b) => a + b, 0) }));
setInterval(() => {
  for (const peer of node.nodeIds()) {
    if (peer !== node.nodeId()) node.send(peer, { type: 'sum', sum: sums[node.nodeId()] ?? 0 });
  }
}, 300);
node.main();";

/// It passes each request to a service, whose errors its handlers throw.
const REGISTERS: &str = "import node from 'faultline';
for (const type of ['read', 'write', 'cas']) {
  node.on(type, async (req) => node.reply(req, await node.rpc('lin-kv', req.body)));
}
node.main();";

const CRASH: &str = r#"inputs = [
    { at = "2s", do = "crash", node = "n0" },
    { at = "2.1s", do = "restart", node = "n0" },
]"#;

fn report(workload: &str, program: &str, faults: &str, knobs: &str) -> Report {
    faultline_code::set_host_of_thread(faultline_engine::host());
    played(read(workload, program, faults, knobs).expect("it is sound")).1
}

/// The program passes, and with each of these replacements it has that fault.
fn assert_caught(workload: &str, program: &str, faults: &str, mistakes: &[(&str, &str, Fault)]) {
    let right = report(workload, program, faults, "");
    assert_eq!(right.validity, Validity::Valid, "{}", right.summary);
    for (old, new, fault) in mistakes {
        assert!(program.contains(old), "{old}");
        let wrong = report(workload, &program.replace(old, new), faults, "");
        assert_eq!(wrong.validity, Validity::Invalid, "{new}: {}", wrong.summary);
        assert!(wrong.findings.iter().any(|it| it.fault == *fault), "{new}: {}", wrong.summary);
    }
}

fn broadcast() -> String {
    let file = ScenarioFile::from_toml(include_str!("../../../../examples/own-code.toml"));
    file.and_then(|it| it.scenario()).expect("the example is sound").program
}

#[test]
fn an_echo_must_be_what_was_said() {
    let mistakes = [
        ("req.body.echo", "req.body.echo.toUpperCase()", Fault::WrongEcho),
        ("'echo_ok'", "'echo'", Fault::Malformed),
        ("req.body.echo", "req.bdy.echo", Fault::Failed),
    ];
    assert_caught("echo", ECHO, "", &mistakes);
}

#[test]
fn ids_must_differ_between_nodes_and_after_a_crash() {
    let mistakes = [
        ("${node.nodeId()}", "", Fault::DuplicateId),
        ("node.disk.get('count')", "(globalThis.n = (globalThis.n ?? 0) + 1)", Fault::DuplicateId),
    ];
    assert_caught("unique-ids", UNIQUE_IDS, CRASH, &mistakes);
    let random = UNIQUE_IDS.replace("`${node.nodeId()}-${count}`", "crypto.randomUUID()");
    assert_caught("unique-ids", &random, CRASH, &[]);
}

#[test]
fn a_reply_without_its_id_is_no_success() {
    let some = UNIQUE_IDS.replace("id: `", "id: node.nodeId() === 'n0' ? undefined : `");
    let found = report("unique-ids", &some, "", "availability_percent = 100");
    assert_eq!(found.findings[0].fault, Fault::Unavailable, "{}", found.summary);
}

#[test]
fn a_broadcast_must_outlast_a_partition_and_invent_nothing() {
    let mistakes = [
        ("node.retryRPC", "node.send", Fault::Lost),
        ("messages: [...seen] }", "messages: [...seen, 1e6] }", Fault::Invented),
    ];
    assert_caught("broadcast", &broadcast(), PARTITION, &mistakes);
    let costly = report("broadcast", &broadcast(), "", "messages_per_operation_max = 1");
    assert_eq!(costly.findings[0].fault, Fault::TooCostly, "{}", costly.summary);
}

#[test]
fn a_counter_must_count_each_addition_once() {
    let mistakes =
        [("Math.max(sums[src] ?? 0, body.sum)", "(sums[src] ?? 0) + body.sum", Fault::WrongSum)];
    assert_caught("g-counter", COUNTER, PARTITION, &mistakes);
}

#[test]
fn registers_must_be_linearizable_and_available() {
    assert_caught("lin-kv", REGISTERS, "", &[("'lin-kv'", "'lww-kv'", Fault::NotLinearizable)]);
    let refusing = REGISTERS.replace("node.rpc(", "Promise.reject({ code: 11 }, ");
    let found = report("lin-kv", &refusing, "", "availability_percent = 95");
    assert_eq!(found.findings[0].fault, Fault::Unavailable, "{}", found.summary);
}

#[test]
fn an_rpc_may_wait_without_a_limit() {
    let patient = REGISTERS.replace("req.body)", "req.body, Infinity)");
    let found = report("lin-kv", &patient, "", "availability_percent = 100");
    assert_eq!(found.validity, Validity::Valid, "{}", found.summary);
}

#[test]
fn a_program_may_read_lines_and_draw_ids_as_in_node() {
    let program = "import { createInterface } from 'node:readline/promises';
import { randomBytes } from 'node:crypto';
function answer(line) {
  const { src, dest, body: { type, msg_id } } = JSON.parse(line);
  const body = { type: `${type}_ok`, in_reply_to: msg_id };
  if (type === 'generate') body.id = randomBytes(16).toString('hex');
  console.log(JSON.stringify({ src: dest, dest: src, body }));
}
const lines = createInterface({ input: process.stdin });
lines.once('line', (init) => { answer(init); lines.addListener('line', answer); });";
    let mistakes = [("randomBytes(16)", "randomBytes(0)", Fault::DuplicateId)];
    assert_caught("unique-ids", program, CRASH, &mistakes);
}

#[test]
fn a_program_that_loads_its_node_file_gets_a_remark() {
    for name in ["'./node'", "\"./node.js\""] {
        let remark = code::remark(&ECHO.replace("'faultline'", name));
        assert!(remark.is_some_and(|it| it.contains("Faultline's library")), "{name}");
    }
    assert_eq!(code::remark(&format!("// const node = require('./node');\n{ECHO}")), None);
}

#[test]
fn a_finding_has_the_line_that_failed_or_replied() {
    for mistake in ["req.bdy.echo", "'other'"] {
        let found = report("echo", &ECHO.replace("req.body.echo", mistake), "", "");
        assert_eq!(found.findings[0].line, Some(2), "{}", found.summary);
    }
}
