//! Seeking, branches and slices: how often the engine is called, and what the user reads.

use super::nodes::SEND_LINE;
use super::{PARTITION, apply, host, open, played, read, scenario, text_of};
use crate::engine::random_sessions::{
    check_link_restores_it, check_undo_and_redo, without_position,
};
use crate::support::random_commands::random_session;
use faultline_foreign::{Validity, Workload};
use faultline_guests::code;
use faultline_kernel::{NodeId, Time};
use faultline_lab::{drawing, log_export};
use faultline_picture::Point;
use faultline_scenario::{Input, link};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe, saved};

#[test]
fn seeking_calls_no_program() {
    let host = host();
    let (mut session, _) = played(scenario("broadcast", "gossip", PARTITION));
    let calls = host.calls.get();
    let mut seen = Vec::new();
    for millis in [4_000, 10, 2_500, 7_000, 2_500] {
        apply(&mut session, Command::SeekTime(Time(millis * 1_000)));
        apply(&mut session, Command::StepBack);
        seen.push(describe::figure_table(&session, &DisplayState::default(), Figures::ALL));
    }
    assert!(seen[2] == seen[4] && seen[2] != seen[3]);
    assert_eq!(host.calls.get(), calls);
}

#[test]
fn a_branch_is_the_run_that_its_inputs_give_from_the_start() {
    host();
    let (mut session, _) = played(scenario("broadcast", "gossip", "network.disk = ['1ms', '5ms']"));
    let end = code::end(&session);
    for (millis, input) in [
        (2_000, Input::Crash { node: NodeId(1) }),
        (2_400, Input::Restart { node: NodeId(1) }),
        (1_000, Input::cut(&[vec![NodeId(0)]])),
        (3_000, Input::Heal),
    ] {
        // At the time of an event, a planned input would come a microsecond later.
        apply(&mut session, Command::SeekTime(Time(millis * 1_000 + 7)));
        apply(&mut session, Command::Intervene(input));
        apply(&mut session, Command::RunTo(end));
        let (anew, report) = played(code::with_program(&session, "gossip").expect("it is sound"));
        assert_eq!(
            (log_export::csv(&anew), Some(report)),
            (log_export::csv(&session), code::report(&session))
        );
    }
    let received =
        open(link::decode(&saved::fragment(session.timeline())).expect("the link is sound"));
    assert_eq!(
        (received.timeline().notice(), log_export::csv(&received)),
        (None, log_export::csv(&session))
    );
    assert_eq!(
        (code::program(&received), describe::branches(received.timeline()).len()),
        (Some("gossip"), 5)
    );
}

#[test]
fn whatever_a_user_does_can_be_drawn_undone_and_sent_as_a_link() {
    host();
    let knobs = "rate = 50\ntime_limit_ms = 200\ntimeout_ms = 100";
    for (workload, program) in
        [("broadcast", "gossip"), ("lin-kv", "proxy 'lin-kv'"), ("echo", "throws")]
    {
        let scenario = read(workload, program, "", knobs).expect("it is sound");
        let before = without_position(&open(scenario.clone()));
        for number in 0..12 {
            let (id, session) = (format!("{program} {number}"), random_session(&scenario, number));
            assert!(!describe::picture(&session, Point::new(700.0, 500.0)).marks.is_empty());
            check_link_restores_it(&id, &session);
            check_undo_and_redo(&id, &before, session);
        }
    }
}

#[test]
fn a_slice_of_work_makes_few_calls_even_when_a_branch_is_replayed() {
    let host = host();
    let busy = read("broadcast", "once", "", "rate = 200").expect("it is sound");
    let mut session = open(busy);
    let crash = Command::Intervene(Input::Crash { node: NodeId(0) });
    let end = Command::RunTo(code::end(&session));
    for command in [end.clone(), Command::SeekTime(Time(4_500_000)), crash, end] {
        let mut before = host.calls.get();
        session.apply(command).expect("it is possible");
        loop {
            assert!(host.calls.get() - before <= 110, "{}", host.calls.get() - before);
            before = host.calls.get();
            if !session.timeline().pending() {
                break;
            }
            session.work(4_000);
        }
    }
    assert!(host.calls.get() > 3_000, "two nodes were replayed: {}", host.calls.get());
}

#[test]
fn few_instances_are_alive_however_many_runs_there_are() {
    let host = host();
    let large = read("echo", "echo", "", "nodes = 32").expect("it is sound");
    let mut sessions: Vec<Session> = (0..4).map(|_| open(large.clone())).collect();
    for millis in [1_000, 6_000] {
        for session in &mut sessions {
            apply(session, Command::RunTo(Time(millis * 1_000)));
            assert!(host.alive.get() <= 64, "{}", host.alive.get());
        }
    }
    let alone = log_export::csv(&played(large).0);
    assert!(sessions.iter().all(|session| log_export::csv(session) == alone));
    drop(sessions);
    assert_eq!(host.alive.get(), 0);
}

#[test]
fn a_message_has_its_words_its_body_and_its_line() {
    host();
    let mut session = open(scenario("broadcast", "once", ""));
    let is_gossip = |it: &faultline_picture::SceneMessage| it.kind.id == "message";
    while !describe::scene(session.timeline()).messages.iter().any(is_gossip) {
        apply(&mut session, Command::StepForward);
    }
    let message = describe::scene(session.timeline())
        .messages
        .into_iter()
        .find(is_gossip)
        .expect("it is there");
    let panel =
        describe::message_panel(session.timeline(), &message.name).expect("it is in flight");
    let sent = panel.sent_by.expect("it was sent");
    let body = code::body_of(&session, sent).expect("it is a message");
    let value = body.strip_prefix(r#"{"type":"gossip","values":"#).expect(&body);
    let words = format!("gossip {}", value.trim_end_matches('}'));
    let [from, to] = [message.name.from, message.name.to].map(|node| node.index());
    assert_eq!(text_of(&session, sent), format!("n{from} sends “{words}” to n{to}."));
    assert!(
        log_export::shiviz(&session).contains("\nn0 {\"n0\":1}\nn0 starts"),
        "{}",
        log_export::shiviz(&session)
    );
    assert_eq!(panel.title, format!("{words}, n{from} → n{to}"));
    assert_eq!((&panel.fields[1].value, code::line_of(&session, sent)), (&body, Some(SEND_LINE)));
}

#[test]
fn the_picture_shows_who_lacks_a_message_and_never_an_id_of_the_lab() {
    host();
    for (program, words) in [("once", "lacked "), ("gossip", "lacks ")] {
        let (mut session, _) = played(scenario("broadcast", program, PARTITION));
        if program == "gossip" {
            apply(&mut session, Command::SeekTime(Time(2_900_000)));
        }
        for size in [Point::new(940.0, 563.0), Point::new(390.0, 476.0)] {
            let drawn = drawing::Still::of_session(
                &session,
                &DisplayState::default(),
                faultline_session::picture::Figures::ALL,
                size,
            )
            .svg(drawing::Theme::Light.into());
            assert!(drawn.contains(words) && drawn.contains(">n0<"), "{drawn}");
            assert!(!drawn.contains(">n3<") && !drawn.contains("code-"), "{drawn}");
        }
    }
}

#[test]
fn another_program_meets_the_same_faults() {
    host();
    let (session, report) = played(scenario("broadcast", "once", PARTITION));
    assert_eq!(report.validity, Validity::Invalid);
    let mended = code::with_program(&session, "gossip").expect("it is sound");
    assert_eq!((mended.inputs.len(), played(mended).1.validity), (2, Validity::Valid));
    let echo = code::with_workload(&session, Workload::Echo).expect("it is sound");
    assert_eq!((echo.inputs.len(), played(echo).1.validity), (2, Validity::Valid));
    let crash = r#"inputs = [{ at = "1s", do = "crash", node = "n2" }]"#;
    let fewer = code::with_knob(&open(scenario("echo", "echo", crash)), "nodes", 2);
    assert!(fewer.expect("it is sound").inputs.is_empty());
}
