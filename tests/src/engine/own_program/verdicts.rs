//! Right programs pass, wrong ones are caught, and no fault is blamed on a program.

use super::nodes::REPLY_LINE;
use super::{PARTITION, host, open, played, read, scenario, text_of};
use faultline_analysis::chaos;
use faultline_analysis::metrics::measure;
use faultline_analysis::violation_search::SearchState;
use faultline_foreign::{Fault, Validity, Workload};
use faultline_guests::code::{self, Checker, Search};
use faultline_kernel::NodeId;
use faultline_lab::log_export;
use faultline_scenario::{Input, Scenario};
use faultline_session::{HeadlessRun, describe};

const PROXY: &str = "proxy 'lin-kv'";

#[test]
fn right_programs_pass_under_random_faults() {
    host();
    for (workload, program, faults) in [
        ("echo", "echo", "all"),
        ("unique-ids", "ids", "partitions"),
        ("broadcast", "gossip", "all"),
        ("lin-kv", PROXY, "all"),
    ] {
        let knobs = format!("faults = '{faults}'\navailability_percent = 100");
        let settings = read(workload, program, "", &knobs).expect("it is sound");
        for seed in 1..=6 {
            let random = chaos::random_scenario(&settings, seed, settings.default_end());
            let random = random.expect("it has random faults");
            assert!(!random.inputs.is_empty());
            let (session, report) = played(random);
            assert_eq!(report.validity, Validity::Valid, "{program}, {seed}: {}", report.summary);
            assert!(
                describe::properties(session.timeline())
                    .iter()
                    .all(|property| property.broken.is_none())
            );
        }
    }
}

#[test]
fn wrong_programs_are_caught_and_the_log_has_the_violation() {
    host();
    for (workload, program, keys, fault, words) in [
        ("echo", "wrong-echo", "", Fault::WrongEcho, "and echoes \"what?\""),
        ("echo", "silent", "", Fault::Unavailable, "echo unanswered"),
        ("echo", "silent", "network = { loss_ppm = 500000 }", Fault::Unavailable, "unanswered"),
        ("echo", "deaf", "", Fault::Unavailable, "It has not answered init"),
        ("unique-ids", "same-ids", "", Fault::DuplicateId, "gives the id"),
        ("broadcast", "silent", "", Fault::Unavailable, "No broadcast has succeeded"),
        ("broadcast", "once", PARTITION, Fault::Lost, "lacks the message"),
        ("g-counter", "alone", "", Fault::WrongSum, "the acknowledged additions make"),
        ("lin-kv", "alone", "", Fault::NotLinearizable, "No single copy"),
    ] {
        let scenario = scenario(workload, program, keys);
        let (_, report) = played(scenario.clone());
        let first = &report.findings[0];
        assert_eq!((report.validity, first.fault), (Validity::Invalid, fault), "{}", first.text);
        assert!(first.text.contains(words), "{}", first.text);
        let mut run = HeadlessRun::begin(&scenario, true).expect("it opens");
        let broken = run.first_broken(scenario.default_end()).expect("it ends").expect(program);
        assert!(broken.property == "right-replies" && broken.text.ends_with(&first.text));
        assert_eq!(code::report_of_run(&run), Some(report));
    }
}

#[test]
fn a_finding_leads_to_the_reply_that_shows_it_and_to_the_one_it_contradicts() {
    host();
    let (session, report) = played(scenario("broadcast", "once", PARTITION));
    for finding in &report.findings {
        let node =
            &describe::node_names(session.timeline())[finding.node.expect("it has a node").index()];
        let text = text_of(&session, finding.event);
        assert!(text.starts_with("c3 receives “read_ok [") && text.ends_with(&format!("{node}.")));
        assert_eq!(finding.line, Some(REPLY_LINE));
        let (missed, _) = finding.missed.expect("a partition was in the way");
        let number = finding.text.split([' ', ',']).nth(7).expect("it names the message");
        let loss = format!("{node} does not receive “gossip [{number}]”");
        assert!(text_of(&session, missed).starts_with(&loss), "{}", text_of(&session, missed));
        let (earlier, moment) = finding.contradicts.expect("the message was acknowledged");
        assert!(text_of(&session, earlier).contains("_ok") && moment.time < finding.moment.time);
    }
    assert_eq!(report.findings.len(), 3);
    let violation =
        describe::properties(session.timeline()).remove(1).broken.expect("the replies are wrong");
    let why: Vec<String> = describe::why(session.timeline(), violation.event)
        .into_iter()
        .map(|row| row.text)
        .collect();
    let told = ["n0 sends “read_ok [", "n0 does not receive “gossip [", "_ok”", "splits"];
    assert!(told.iter().all(|words| why.iter().any(|row| row.contains(words))), "{why:#?}");
    assert!(report.summary.contains(" s: n0 does not receive “gossip ["), "{}", report.summary);
}

#[test]
fn faults_that_last_do_not_make_a_right_program_fail() {
    host();
    for (input, excuse) in [
        (r#"{ at = "1s", do = "cut", groups = [["n0"]] }"#, "a fault lasts to the end"),
        (r#"{ at = "1s", do = "cut-link", from = "n0", to = "n1" }"#, ""),
        (r#"{ at = "1s", do = "loss", ppm = 1000000 }"#, "a fault lasts to the end"),
        (r#"{ at = "1s", do = "crash", node = "n1" }"#, ""),
        (r#"{ at = "1s", do = "pause", node = "n1" }"#, ""),
        (r#"{ at = "1s", do = "hold", on = true }"#, "No node has answered its final read"),
        (r#"{ at = "1s", do = "latency", min = "9s", max = "9s" }"#, "too short"),
        (r#"{ at = "1s", do = "disk", min = "9s", max = "9s" }"#, ""),
        (
            r#"{ at = 1, do = "cut", groups = [["n0"]] }, { at = "6999ms", do = "heal" }"#,
            "too late",
        ),
    ] {
        let keys = format!("inputs = [{input}]").replace("at = 1,", "at_us = 1,");
        let (_, echo) = played(scenario("echo", "echo", &keys));
        assert_eq!(echo.validity, Validity::Valid, "{input}: {}", echo.summary);
        let (session, report) = played(scenario("broadcast", "gossip", &keys));
        assert_ne!(report.validity, Validity::Invalid, "{input}: {}", report.summary);
        assert!(report.summary.contains(excuse), "{input}: {}", report.summary);
        assert!(
            describe::properties(session.timeline())
                .iter()
                .all(|property| property.broken.is_none())
        );
    }
}

#[test]
fn no_fault_touches_clients_and_services() {
    host();
    let faults = r#"inputs = [
        { at = "1s", do = "crash", node = "c1" },
        { at = "1s", do = "crash", node = "lin-kv" },
        { at = "1s", do = "cut-link", from = "n0", to = "lin-kv" },
        { at = "1s", do = "cut", groups = [["n0", "c2"], ["n1", "lin-kv"]] },
    ]"#;
    let (session, report) = played(scenario("lin-kv", PROXY, faults));
    assert_eq!(log_export::csv(&session).matches("This had no effect").count(), 3);
    assert!(report.summary.ends_with("Of 50 requests 50 have had a reply."), "{}", report.summary);
    assert_eq!(describe::scene(session.timeline()).sides, [[NodeId(0)], [NodeId(1)], [NodeId(2)]]);
    assert!(
        describe::node_panel(session.timeline(), NodeId(3)).expect("it is c1").actions.is_empty()
    );
}

#[test]
fn demands_are_checked() {
    host();
    let verdict = |knobs| played(read("broadcast", "gossip", "", knobs).expect("it is sound")).1;
    assert_eq!(verdict("messages_per_operation_max = 5").validity, Validity::Valid);
    assert_eq!(verdict("messages_per_operation_max = 4").findings[0].fault, Fault::TooCostly);
    assert_eq!(verdict("stable_latency_max_ms = 1").findings[0].fault, Fault::TooCostly);
    // Each of three nodes gossips to two others, every 200 ms of 8 s.
    assert_eq!(verdict("").figures["server-messages"], 240);
}

fn search(scenario: &Scenario) -> Option<Scenario> {
    let mut search = Search::of(scenario);
    loop {
        match search.step().expect("the runs are short") {
            SearchState::Found(found) => return Some(*found),
            SearchState::Searching(10..) => return None,
            _ => {}
        }
    }
}

#[test]
fn the_search_finds_the_fault_that_breaks_a_program_and_no_more() {
    host();
    let found = search(&scenario("broadcast", "once", "")).expect("a partition breaks it");
    let inputs: Vec<&Input> = found.inputs.iter().map(|it| &it.input).collect();
    assert!(matches!(inputs[..], [Input::Cut { .. }, Input::Heal]), "{inputs:?}");
    let opens = found.open_us;
    assert_eq!(Some(played(found).1.findings[0].moment.time), opens);
    let ids = |faults| read("unique-ids", "ids", "", faults).expect("it is sound");
    assert_eq!(search(&ids("")), None, "no partition harms it");
    let found = search(&ids("faults = 'crashes'")).expect("it counts in memory");
    assert!(matches!(found.inputs[..], [_, _]), "{:?}", found.inputs);
    assert_eq!(search(&scenario("broadcast", "gossip", PARTITION)), None);
}

#[test]
fn the_programs_to_begin_with_pass_without_faults_and_break_as_their_summaries_hint() {
    faultline_code::set_host_of_thread(faultline_engine::host());
    for (workload, fault) in [
        (Workload::Echo, None),
        (Workload::UniqueIds, Some(Fault::DuplicateId)),
        (Workload::Broadcast, Some(Fault::Lost)),
        (Workload::GCounter, Some(Fault::WrongSum)),
        (Workload::LinKv, Some(Fault::NotLinearizable)),
    ] {
        let starter = code::starter(workload).expect("it is sound");
        let report = played(starter.clone()).1;
        assert_eq!(report.validity, Validity::Valid, "{}", report.summary);
        let random = chaos::random_scenario(&starter, 1, starter.default_end());
        let report = played(random.expect("it has random faults")).1;
        assert_eq!(report.findings.first().map(|it| it.fault), fault, "{}", report.summary);
    }
}

#[test]
fn a_checker_gives_the_verdict_ahead_of_the_session() {
    let host = host();
    let scenario = scenario("broadcast", "once", PARTITION);
    let expected = played(scenario.clone()).1;
    let mut session = open(scenario.clone());
    let (moment, mut checker) =
        (session.timeline().moment(), Checker::begin(&session).expect("a program"));
    let report = std::iter::repeat_with(|| checker.step().expect("it is short")).flatten().next();
    assert_eq!((report, session.timeline().moment()), (Some(expected.clone()), moment));
    let calls = host.calls.get();
    super::apply(&mut session, faultline_session::Command::RunTo(scenario.default_end()));
    assert_eq!((code::report(&session), host.calls.get()), (Some(expected), calls));
}

#[test]
fn many_seeds_count_the_runs_that_fail() {
    host();
    for (program, broken) in [("once", 1.0), ("gossip", 0.0)] {
        for seed in 1..=2 {
            let run = Scenario { seed, ..scenario("broadcast", program, PARTITION) };
            let values = measure(&run, run.default_end(), &["broken".to_owned()]);
            assert_eq!(values.expect("it is short")["broken"], Some(broken), "seed {seed}");
        }
    }
}
