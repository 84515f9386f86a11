//! The playgrounds of protocols among peers, in views other than the graph.

use crate::library::pictures::{STAGES, go_to, texts};
use faultline_kernel::{NodeId, Time};
use faultline_picture::{Colour, Shape};
use faultline_scenario::{Input, library_scenario};
use faultline_session::{Command, Session, describe};

fn playground_at(protocol: &str, view: &str, time_ms: u64) -> Session {
    let mut session =
        Session::open(library_scenario(protocol, "playground").expect("it is in the library"))
            .expect("it is sound");
    session.set_view(view);
    while session.work(100_000) {}
    go_to(&mut session, Time(time_ms * 1_000));
    session
}

fn times_shown(session: &Session, part: &str) -> usize {
    texts(&describe::picture(session, STAGES[0]), |_| true)
        .iter()
        .filter(|text| text.contains(part))
        .count()
}

#[test]
fn heartbeats_do_not_hide_the_tree_of_a_broadcast() {
    let mut session = playground_at("broadcast", "overview", 700);
    let is_branch = |shape: &&Shape| match shape {
        Shape::Path(_, paint) => matches!(paint.stroke, Some((Colour::Good, _))),
        _ => false,
    };
    let lines = [700, 715, 730, 745, 760].map(|time_ms| {
        go_to(&mut session, Time(time_ms * 1_000));
        describe::picture(&session, STAGES[0])
            .marks
            .iter()
            .flat_map(|mark| &mark.shapes)
            .filter(is_branch)
            .count()
    });
    assert!(lines.iter().all(|count| *count >= 7 && *count == lines[0]), "{lines:?}");
}

#[test]
fn a_crash_takes_the_answer_of_an_earlier_lookup_off_the_ring() {
    let mut session = playground_at("dht", "ring", 100);
    assert_eq!(times_shown(&session, "Answer"), 1);
    session.apply(Command::Intervene(Input::Crash { node: NodeId(0) })).expect("it can crash");
    go_to(&mut session, Time(110_000));
    assert_eq!(times_shown(&session, "Answer"), 0);
}

#[test]
fn a_payment_to_a_crashed_server_stays_on_its_channel() {
    let mut session = playground_at("globalsnapshot", "", 5);
    let before = times_shown(&session, "$20 in transit");
    session.apply(Command::Intervene(Input::Crash { node: NodeId(1) })).expect("it can crash");
    go_to(&mut session, Time(60_000));
    assert_eq!(times_shown(&session, "$20 in transit"), before + 1);
}
