//! The workloads `kafka`, `g-set` and `pn-counter`, with right programs in JavaScript and mistakes
//! in them, and the starting programs of all workloads.

use super::{PARTITION, played, read};
use faultline_foreign::{Evidence, Validity, Workload};
use faultline_guests::code::{self, Report};
use serde_json::json;

/// A log is one value of `lin-kv`, and a send repeats its compare-and-set until it succeeds.
const LOGS: &str = "const node = require('faultline');
const kv = (body) => node.rpc('lin-kv', body);
const load = (key) => kv({ type: 'read', key }).then((it) => it.value, () => []);
node.on('send', async (req) => {
  const { key, msg } = req.body;
  for (;;) {
    const from = await load(key), to = [...from, msg];
    const swap = kv({ type: 'cas', key, from, to, create_if_not_exists: true });
    if (await swap.then(() => true, () => false)) {
      return node.reply(req, { type: 'send_ok', offset: from.length });
    }
  }
});
node.on('poll', async (req) => {
  const msgs = {};
  for (const [key, start] of Object.entries(req.body.offsets)) {
    msgs[key] = [...(await load(key)).entries()].slice(start, start + 3);
  }
  node.reply(req, { type: 'poll_ok', msgs });
});
node.on('commit_offsets', (req) => node.reply(req, { type: 'commit_offsets_ok' }));
node.on('list_committed_offsets', (req) =>
  node.reply(req, { type: 'list_committed_offsets_ok', offsets: {} }));
node.main();";

const SET: &str = "const node = require('faultline');
const all = new Set();
node.on('add', (req) => { all.add(req.body.element); node.reply(req, { type: 'add_ok' }); });
node.on('merge', ({ body }) => body.all.forEach((it) => all.add(it)));
node.on('read', (req) => node.reply(req, { type: 'read_ok', value: [...all] }));
const tell = (peer) => node.send(peer, { type: 'merge', all: [...all] });
setInterval(() => node.nodeIds().forEach(tell), 700);
node.main();";

const COUNTER: &str = "const node = require('faultline');
const totals = {};
node.on('add', (req) => {
  totals[node.nodeId()] = (totals[node.nodeId()] ?? 0) + req.body.delta;
  node.reply(req, { type: 'add_ok' });
});
node.on('total', ({ src, body }) => { totals[src] = body.total; });
node.on('read', (req) =>
  node.reply(req, { type: 'read_ok', value: Object.values(totals).reduce((a, b) => a + b, 0) }));
setInterval(() => {
  for (const peer of node.nodeIds().filter((it) => it !== node.nodeId())) {
    node.send(peer, { type: 'total', total: totals[node.nodeId()] ?? 0 });
  }
}, 700);
node.main();";

fn report(workload: &str, program: &str, faults: &str, knobs: &str) -> Report {
    faultline_code::set_host_of_thread(faultline_engine::host());
    played(read(workload, program, faults, knobs).expect("it is sound")).1
}

fn replaced(program: &str, old: &str, new: &str) -> String {
    assert!(program.contains(old), "{old}");
    program.replace(old, new)
}

#[test]
fn every_mistake_in_a_log_is_caught_and_shown_in_the_log() {
    let knobs = "rate = 40\ntime_limit_ms = 1500";
    let right = report("kafka", LOGS, "", knobs);
    assert_eq!(right.validity, Validity::Valid, "{}", right.summary);
    let (slice, offset) = (".slice(start, start + 3)", "offset: from.length");
    let done = "return node.reply(req, { type: 'send_ok'";
    for (old, new, error) in [
        (
            "type: 'cas', key, from, to, create_if_not_exists: true",
            "type: 'write', key, value: to",
            "inconsistent-offsets",
        ),
        ("[...from, msg]", "[...from, msg, msg]", "duplicate"),
        ("[...from, msg]", "[...from, msg, -from.length]", "never-sent"),
        (done, &format!("if (msg === 2) throw {{ code: 11 }}; {done}"), "G1a"),
        (slice, ".slice(start || 1)", "lost-write"),
        (slice, ".slice(start, -1)", "unseen"),
        (offset, "offset: 99 - from.length", "nonmonotonic-send"),
        (slice, ".slice(0)", "nonmonotonic-poll"),
        (slice, ".slice(start).reverse()", "int-nonmonotonic-poll"),
        (slice, ".slice(start && start + 1)", "poll-skip"),
        (slice, ".slice(start).filter(([at]) => at % 2 === 0)", "int-poll-skip"),
    ] {
        let wrong = report("kafka", &replaced(LOGS, old, new), "", knobs);
        let types = wrong.figures["workload"]["error-types"].as_array().expect("a list");
        assert!(types.contains(&json!(error)), "{error} is not among {types:?}");
        assert_eq!(wrong.validity, Validity::Invalid, "{error}: {}", wrong.summary);
        let first = &wrong.findings[0];
        assert!(matches!(first.evidence, Some(Evidence::Log { .. })), "{error}: {first:?}");
        assert!(first.call_ends.contains(&Some((first.event, first.moment))), "{first:?}");
    }
}

#[test]
fn a_set_must_outlast_a_partition() {
    let right = report("g-set", SET, PARTITION, "");
    assert_eq!(right.validity, Validity::Valid, "{}", right.summary);
    let once = replaced(SET, "setInterval", "setTimeout");
    let wrong = report("g-set", &once, PARTITION, "");
    assert!(wrong.summary.contains("lacks the element"), "{}", wrong.summary);
    assert_eq!(wrong.validity, Validity::Invalid);
}

#[test]
fn a_reply_that_maelstrom_would_refuse_passes_with_a_remark() {
    let chatty = replaced(SET, "type: 'add_ok'", "type: 'add_ok', size: all.size");
    let found = report("g-set", &chatty, "", "time_limit_ms = 1000");
    assert_eq!(found.validity, Validity::Valid, "{}", found.summary);
    assert!(found.remarks.len() == 1 && found.remarks[0].contains("size"), "{:?}", found.remarks);
}

#[test]
fn a_counter_that_keeps_the_largest_total_cannot_go_down() {
    let right = report("pn-counter", COUNTER, PARTITION, "");
    assert_eq!(right.validity, Validity::Valid, "{}", right.summary);
    let growing = replaced(COUNTER, "= body.total", "= Math.max(totals[src] ?? 0, body.total)");
    assert_eq!(report("g-counter", &growing, PARTITION, "").validity, Validity::Valid);
    let wrong = report("pn-counter", &growing, PARTITION, "");
    assert_eq!(wrong.findings[0].fault, faultline_foreign::Fault::WrongSum, "{}", wrong.summary);
}

#[test]
fn the_starting_programs_of_these_and_of_transactions_pass_until_a_node_crashes() {
    faultline_code::set_host_of_thread(faultline_engine::host());
    let crash = r#"inputs = [
        { at = "3s", do = "crash", node = "n0" }, { at = "3.1s", do = "restart", node = "n0" },
    ]"#;
    for workload in &Workload::ALL[Workload::GSet as usize..] {
        let mut scenario = code::starter(*workload).expect("each has one");
        let (session, calm) = played(scenario.clone());
        assert_eq!(code::workload(&session), Some(*workload));
        assert_eq!(calm.validity, Validity::Valid, "{workload:?}: {}", calm.summary);
        scenario.inputs = read(workload.name(), "", crash, "").expect("it is sound").inputs;
        let (_, broken) = played(scenario);
        assert_eq!(broken.validity, Validity::Invalid, "{workload:?}: {}", broken.summary);
    }
}
