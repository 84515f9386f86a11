//! Files and links with a program: what they call nodes, what is refused, and that runs stay.

use super::{PARTITION, host, played, read, scenario};
use faultline_explain::settings::{self, Setting};
use faultline_foreign::Workload;
use faultline_guests::code;
use faultline_kernel::{Digest, NodeId};
use faultline_scenario::{Input, Scenario, ScenarioFile, link, protocols};
use faultline_session::{Session, saved};

#[test]
fn files_call_nodes_what_the_program_calls_them() {
    let keys = r#"
        inputs = [{ at = "1s", do = "crash", node = "n0" }]
        disks = { n2 = { seen = [7] } }
        places = { c1 = [0, 0], seq-kv = [9, 9] }
        steps = [{ at = "1s", text = "Look.", point = { on = ["n0>n1:n2", "figure.n0", "c1"] } }]"#;
    let read = scenario("broadcast", "gossip 'seq-kv'", keys);
    assert_eq!(read.inputs[0].input, Input::Crash { node: NodeId(0) });
    let json = read.to_json();
    for part in [r#""node":"n0""#, r#""n2":{"seen""#, r#""seq-kv":[9"#, r#""n0>n1:n2","figure.n0""#]
    {
        assert!(json.contains(part), "{part}: {json}");
    }
    assert_eq!(Scenario::from_json(&json), Ok(read));
    host();
    let given = played(scenario("broadcast", "gossip", "disks = { n2 = { seen = [777] } }")).1;
    assert!(given.summary.contains("777, which no client has sent"), "{}", given.summary);
}

#[test]
fn what_cannot_run_is_refused_with_the_cause() {
    let long = "x".repeat(faultline_code::limits::PROGRAM_BYTES_MAX + 1);
    let crash = r#"inputs = [{ at = "1s", do = "crash", node = "n3" }]"#;
    let request = r#"inputs = [{ at = "1s", do = "request", node = "n0" }]"#;
    for (program, keys, knobs, cause) in [
        ("echo", crash, "", "there is no node “n3”; there are n0, n1, n2, c1, c2, c3"),
        ("echo", request, "", "only the clients of this run make requests"),
        ("echo", "engine = 2", "", "written for version 2"),
        ("echo", "load = { every = '1s' }", "", "are set by the knobs"),
        ("echo", "time = 'cycles'", "", "swarm"),
        ("echo", "disks = { n0 = 3 }", "", "a table of keys and values"),
        ("echo", "", "nodes = 33", "32"),
        ("echo", "", "rate = 1000", "more than 2000 requests"),
        (&long, "", "", "262144 are allowed"),
    ] {
        let error = read("echo", program, keys, knobs).expect_err(cause);
        assert!(error.contains(cause), "{error}");
    }
    let raft =
        Scenario { program: "echo".into(), ..Scenario::plain("raft", 1).expect("it is there") };
    assert!(raft.check().is_err_and(|error| error.to_string().contains("only the protocol code")));
}

#[test]
fn without_an_engine_a_link_is_read_but_not_opened() {
    let scenario = link::decode("p=code").expect("it is sound");
    assert_eq!(Ok(&scenario), code::starter(Workload::Broadcast).as_ref());
    // Another test of this process may have registered one.
    let opened = Session::open(scenario).map(|_| ()).map_err(|error| error.to_string());
    assert!(faultline_code::has_host() || opened.is_err_and(|error| error.contains("no engine")));
    assert!(
        protocols().all(|(about, _)| about.id != faultline_scenario::guests::code::PROTOCOL),
        "it is in no list"
    );
    assert!(Workload::ALL.iter().copied().all(|workload| code::starter(workload).is_ok()));
}

#[test]
fn an_engine_that_cannot_start_is_no_failure_of_the_program() {
    struct Missing;
    impl faultline_foreign::host::Host for Missing {
        fn instance(&self) -> Result<Box<dyn faultline_foreign::host::Instance>, String> {
            Err("its module is missing".to_owned())
        }
    }
    faultline_code::set_host_of_thread(std::rc::Rc::new(Missing));
    let opened = Session::open(scenario("echo", "echo", "")).map(drop);
    assert_eq!(opened.map_err(|it| it.to_string()), Err("its module is missing".to_owned()));
}

#[test]
fn the_example_of_the_manual_is_sound_and_its_table_has_every_knob() {
    host();
    let manual = include_str!("../../../../docs/scenarios.md");
    let section = manual.split_once("## Programs").expect("it is there").1;
    let example = section.split("```").nth(1).and_then(|block| block.strip_prefix("text"));
    let file = ScenarioFile::from_toml(example.expect("it begins with one")).expect("it is TOML");
    let session = Session::open(file.scenario().expect("it is sound")).expect("it opens");
    for row in settings::knob_settings(&session).concat() {
        let Setting::Knob(id) = row.setting else { panic!("{row:?}") };
        let choice = settings::setting_choice(&session, row.setting);
        let named = choice.map(|it| format!("`{}`", it.options[row.default as usize]));
        let default = named.unwrap_or_else(|| row.default.to_string());
        assert!(section.contains(&format!("| `{id}` | {default} |")), "{id}");
    }
}

/// Links depend on the requests of a seed, their times, and the order of events. If this fails, the
/// protocol needs a new version.
#[test]
fn runs_stay_as_they_are() {
    host();
    let programs = ["echo", "ids", "gossip", "alone", "proxy 'lin-kv'"];
    let check = |(workload, program): (Workload, &str)| {
        let (session, report) = played(scenario(workload.name(), program, PARTITION));
        let check = saved::scenario_for_link(session.timeline()).check.expect("it was played");
        // A link's check does not cover what messages say.
        let mut bodies = Digest::default();
        let all = (0..session.timeline().event_count())
            .filter_map(|event| code::body_of(&session, event));
        all.for_each(|body| bodies.bytes(body.as_bytes()));
        format!("{} {check} {:016x} {:?}\n", workload.name(), bodies.value(), report.validity)
    };
    let found: String = Workload::ALL.iter().copied().zip(programs).map(check).collect();
    assert_eq!(found, include_str!("runs.txt"), "{found}");
}
