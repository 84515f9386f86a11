//! Whatever a program does wrong is an event, and ends as a crash of its node.

use super::nodes::{FAILURE_LINE, LOG_LINE, SEND_LINE};
use super::{apply, host, open, played, read, scenario, text_of};
use faultline_foreign::{Fault, Validity};
use faultline_guests::code;
use faultline_kernel::Span;
use faultline_lab::drawing;
use faultline_picture::Point;
use faultline_scenario::Input;
use faultline_session::{Command, DisplayState, Session, describe};
use faultline_sim::Condition;

#[test]
fn errors_nonsense_and_floods_crash_the_node_with_their_reason() {
    host();
    for (workload, program, line, reason) in [
        ("echo", "throws", Some(FAILURE_LINE), "TypeError: it is undefined"),
        ("echo", "prints", Some(FAILURE_LINE), "its line is not JSON"),
        ("echo", "stray", Some(SEND_LINE), "“n99”, which does not exist"),
        ("echo", "proxy", Some(SEND_LINE), "only if its name stands in quotes"),
        ("echo", "storm", Some(SEND_LINE), "more than 2000 messages and log entries"),
        ("echo", "narcissus", Some(SEND_LINE), "more than 2000 messages and log entries"),
        ("echo", "timer-bomb", None, "more than 2000 timers that run out"),
        ("echo", "hoarder", None, "fills its 8 MB"),
        ("broadcast", "no-topology", Some(10), "not with topology_ok"),
    ] {
        let knobs = match program {
            "hoarder" => "nodes = 32\ntime_limit_ms = 100",
            _ => "time_limit_ms = 1000",
        };
        let (session, report) = played(read(workload, program, "", knobs).expect("it is sound"));
        let first = &report.findings[0];
        assert_eq!((report.validity, first.fault), (Validity::Invalid, Fault::Failed), "{program}");
        assert!(first.text.contains(reason) && first.line == line, "{first:?}");
        assert!(text_of(&session, first.event).contains(reason), "{program}");
        let node = first.node.expect("it has a node");
        assert_eq!(
            describe::scene(session.timeline()).nodes[node.index()].condition,
            Condition::Down,
            "{program}"
        );
        let broken = describe::properties(session.timeline())
            .remove(0)
            .broken
            .expect("a program has failed");
        assert!(broken.text.contains(reason) && broken.moment == first.moment, "{broken:?}");
    }
}

#[test]
fn requests_that_have_waited_for_the_set_up_do_not_all_run_in_one_step() {
    let host = host();
    let knobs = "nodes = 1\nrate = 400\ntime_limit_ms = 600";
    let scenario = read("echo", "late", "", knobs).expect("it is sound");
    let mut session = open(scenario.clone());
    for _ in 0..600 {
        let before = host.calls.get();
        apply(&mut session, Command::StepForward);
        assert!(host.calls.get() - before <= 2, "{} calls", host.calls.get() - before);
    }
    assert!(host.calls.get() > 100, "the steps have reached the requests");
    assert_eq!(played(scenario).1.validity, Validity::Valid);
}

/// The last two replies that a node gets from a service, after so many reads of 1 MB under a name.
fn last_replies(src: &str, count: u32) -> Vec<String> {
    host();
    let program = format!("greedy 'lin-kv' {src} {count}");
    let knobs = "nodes = 1\nrate = 1\ntime_limit_ms = 1000";
    let (session, _) = played(read("echo", &program, "", knobs).expect("it is sound"));
    code::log(&session, None, 2).into_iter().map(|entry| entry.text.to_string()).collect()
}

#[test]
fn a_service_refuses_once_its_replies_fill_their_memory() {
    let refusal = "the replies of this service fill its 32 MB";
    assert_eq!(last_replies("n0", 3), ["read_ok", "read_ok"]);
    assert_eq!(last_replies("n0", 100), [refusal, refusal]);
    assert_eq!(last_replies("c1", 3), ["write_ok", refusal], "a client's replies count more");
}

#[test]
fn a_service_does_not_answer_itself() {
    assert_eq!(last_replies("lin-kv", 1), ["read_ok", "read_ok"]);
}

fn drawn(session: &Session) -> String {
    drawing::Still::of_session(
        session,
        &DisplayState::default(),
        faultline_session::picture::Figures::ALL,
        Point::new(940.0, 563.0),
    )
    .svg(drawing::Theme::Light.into())
}

#[test]
fn a_node_that_has_failed_shows_why_until_it_is_restarted() {
    host();
    let (mut session, report) = played(scenario("echo", "throws", ""));
    let (failure, node) = (&report.findings[0], report.findings[0].node.expect("it has a node"));
    apply(&mut session, Command::Seek(failure.moment));
    let name = &describe::node_names(session.timeline())[node.index()];
    let sentence = format!("{name} fails in line 40 and crashes: TypeError: it is undefined");
    assert_eq!(text_of(&session, failure.event), sentence);
    assert!(
        describe::why(session.timeline(), failure.event)[1]
            .text
            .starts_with(&format!("{name} receives “echo hello"))
    );
    assert!(drawn(&session).contains("line 40") && drawn(&session).contains("TypeError"));
    let log = code::log(&session, Some(node), 2);
    let log: Vec<_> = log.iter().map(|it| (&*it.text, it.line, it.is_failure)).collect();
    let failed = ("TypeError: it is undefined", Some(FAILURE_LINE), true);
    assert_eq!(log, [("echo number 2", Some(LOG_LINE), false), failed]);
    apply(&mut session, Command::Intervene(Input::Restart { node }));
    assert_eq!(describe::scene(session.timeline()).nodes[node.index()].condition, Condition::Up);
    apply(&mut session, Command::RunTo(failure.moment.time + Span(1)));
    apply(&mut session, Command::Intervene(Input::Crash { node }));
    assert!(!drawn(&session).contains("TypeError"), "this crash has another reason");
    assert_eq!(code::report(&session).expect("it has a program").validity, Validity::Invalid);
}
