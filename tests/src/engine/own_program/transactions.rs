//! A database in JavaScript that passes, and for each anomaly a mistake in it that is caught.

use super::{PARTITION, played, read};
use faultline_foreign::{
    ConsistencyModel, Demands, Evidence, Fault, Operation, Plan, Validity, Workload, check_history,
};
use faultline_guests::code::{self, Report};
use faultline_session::{Session, describe};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Deserialize)]
struct Database {
    program: String,
    changes: BTreeMap<String, [String; 2]>,
    mistakes: Vec<Mistake>,
}

#[derive(Deserialize)]
struct Mistake {
    what: String,
    workload: String,
    changes: Vec<String>,
    keys: Option<u32>,
    shows: Vec<String>,
    #[serde(default)]
    shows_in_sessions: Vec<String>,
    keeps: Option<String>,
}

impl Database {
    fn read() -> Self {
        toml::from_str(include_str!("transactions.toml")).expect("it is sound")
    }

    fn program_with(&self, changes: &[impl AsRef<str>]) -> String {
        changes.iter().fold(self.program.clone(), |program, name| {
            let [old, new] = &self.changes[name.as_ref()];
            assert!(program.contains(old), "{old}");
            program.replace(old, new)
        })
    }
}

/// Eight clients run 150 transactions.
fn run(workload: &str, program: &str, faults: &str, knobs: &str) -> (Session, Report) {
    faultline_code::set_host_of_thread(faultline_engine::host());
    let knobs = format!("nodes = 2\nclients = 8\nrate = 100\ntime_limit_ms = 1500\n{knobs}");
    played(read(workload, program, faults, &knobs).expect("it is sound"))
}

/// The anomalies of a run under strong-session-serializable, which a scenario cannot demand.
fn anomalies_in_sessions(workload: &str, session: &Session) -> Value {
    let mut history: BTreeMap<u64, Operation> = BTreeMap::new();
    for row in describe::events(session.timeline(), 0..session.timeline().moment().events) {
        let body = code::body_of(session, row.event);
        let Some(body) = body.and_then(|it| it.parse::<Value>().ok()) else { continue };
        let client = format!("{:?}", row.node);
        if let Some(id) = body["msg_id"].as_u64().filter(|_| body["type"] == "txn") {
            let (node, request, asked_us) = (String::new(), body, row.time.0);
            let (ended_us, reply, is_final) = (None, None, false);
            let asked = Operation { client, node, request, asked_us, ended_us, reply, is_final };
            history.entry(id).or_insert(asked);
        } else if let Some(asked) = body["in_reply_to"].as_u64().and_then(|id| history.get_mut(&id))
            && asked.client == client
        {
            (asked.ended_us, asked.reply) = (Some(row.time.0), Some(body));
        }
    }
    let mut plan = Plan::of(Workload::named(workload).expect("it is one"));
    plan.consistency_models = vec![ConsistencyModel::StrongSessionSerializable];
    let history: Vec<Operation> = history.into_values().collect();
    let verdict = check_history(&plan, &history, &Demands::default(), 0);
    verdict.figures["workload"]["anomaly-types"].clone()
}

#[test]
fn a_strictly_serializable_database_passes_through_a_partition() {
    for workload in ["txn-list-append", "txn-rw-register"] {
        let (_, report) = run(workload, &Database::read().program, PARTITION, "key_count = 3");
        assert_eq!(report.validity, Validity::Valid, "{}", report.summary);
        assert_eq!(report.figures["workload"]["not"], json!([]));
    }
}

#[test]
fn each_mistake_shows_its_anomalies_with_their_transactions() {
    let database = Database::read();
    for Mistake { what, workload, changes, keys, shows, shows_in_sessions, keeps } in
        &database.mistakes
    {
        let knobs = format!("key_count = {}", keys.unwrap_or(3));
        let (session, report) = run(workload, &database.program_with(changes), "", &knobs);
        assert_eq!(report.validity, Validity::Invalid, "{what} {}", report.summary);
        let figures = &report.figures["workload"];
        for name in shows {
            let finding = report.findings.iter().find(|it| it.text.contains(&format!("({name})")));
            let finding = finding.unwrap_or_else(|| panic!("{what} No {name} in {figures}"));
            assert_eq!(finding.fault, Fault::Anomaly);
            assert!(matches!(finding.evidence, Some(Evidence::Cycle { .. })), "{what}");
        }
        for name in shows_in_sessions {
            let found = anomalies_in_sessions(workload, &session);
            assert!(found.as_array().is_some_and(|it| it.contains(&json!(name))), "{what} {found}");
        }
        let mut ruled_out = ["not", "also-not"].iter().flat_map(|key| figures[key].as_array());
        let is_kept = |model: &str| ruled_out.all(|models| !models.contains(&model.into()));
        assert!(keeps.as_deref().is_none_or(is_kept), "{what} {figures}");
    }
}

#[test]
fn the_demanded_model_decides_the_verdict() {
    let program = Database::read().program_with(&["checks-only-writes"]);
    let validity = |model| {
        let knobs = format!("key_count = 3\nconsistency_model = '{model}'");
        run("txn-list-append", &program, "", &knobs).1.validity
    };
    assert_eq!(validity("snapshot-isolation"), Validity::Valid);
    assert_eq!(validity("serializable"), Validity::Invalid);
}

#[test]
fn nodes_that_never_wait_for_each_other_are_totally_available_and_read_committed() {
    let program = Database::read().program_with(&["runs-everywhere", "checks-nothing"]);
    let knobs = "key_count = 3\nconsistency_model = 'read-committed'\navailability_percent = 100";
    let (_, report) = run("txn-rw-register", &program, PARTITION, knobs);
    assert_eq!(report.validity, Validity::Valid, "{}", report.summary);
}
