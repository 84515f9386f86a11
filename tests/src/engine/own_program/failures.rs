//! Whatever a program does wrong is an event, and ends as a crash of its node.

use super::nodes::{FAILURE_LINE, LOG_LINE, SEND_LINE};
use super::{apply, host, played, read, scenario, text_of};
use faultline_lab::code::{self, Fault, Validity};
use faultline_lab::picture::Point;
use faultline_lab::{Command, Condition, Input, Session, Span, drawing};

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
        assert_eq!(session.scene().nodes[node.index()].condition, Condition::Down, "{program}");
        let broken = session.properties().remove(0).broken.expect("a program has failed");
        assert!(broken.text.contains(reason) && broken.moment == first.moment, "{broken:?}");
    }
}

fn drawn(session: &Session) -> String {
    drawing::draw_session(session, Point::new(940.0, 563.0), drawing::Theme::Light)
}

#[test]
fn a_node_that_has_failed_shows_why_until_it_is_restarted() {
    host();
    let (mut session, report) = played(scenario("echo", "throws", ""));
    let (failure, node) = (&report.findings[0], report.findings[0].node.expect("it has a node"));
    apply(&mut session, Command::Seek(failure.moment));
    let name = &session.node_names()[node.index()];
    let sentence = format!("{name} fails in line 40 and crashes: TypeError: it is undefined");
    assert_eq!(text_of(&session, failure.event), sentence);
    assert!(
        session.why(failure.event)[1].text.starts_with(&format!("{name} receives “echo hello"))
    );
    assert!(drawn(&session).contains("line 40") && drawn(&session).contains("TypeError"));
    let log = code::log(&session, Some(node), 2);
    let log: Vec<_> = log.iter().map(|it| (&*it.text, it.line, it.is_failure)).collect();
    let failed = ("TypeError: it is undefined", Some(FAILURE_LINE), true);
    assert_eq!(log, [("echo number 2", Some(LOG_LINE), false), failed]);
    apply(&mut session, Command::Intervene(Input::Restart { node }));
    assert_eq!(session.scene().nodes[node.index()].condition, Condition::Up);
    apply(&mut session, Command::RunTo(failure.moment.time + Span(1)));
    apply(&mut session, Command::Intervene(Input::Crash { node }));
    assert!(!drawn(&session).contains("TypeError"), "this crash has another reason");
    assert_eq!(code::report(&session).expect("it has a program").validity, Validity::Invalid);
}
