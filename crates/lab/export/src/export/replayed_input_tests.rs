//! The table of events shows what becomes of interventions under other settings.

use crate::export::log_export;
use faultline_explain::settings::{knob_settings, with_setting};
use faultline_kernel::{RoleShape, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, Session, describe};

fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("a sound command");
    while session.work(100_000) {}
}

#[test]
fn what_was_delivered_by_hand_is_delivered_again_under_other_settings() {
    let plain = Scenario::plain("raft", 1).expect("it exists");
    let mut session = Session::open(plain).expect("it is valid");
    apply(&mut session, Command::RunTo(Time(500_000)));
    // Now an event has just happened.
    apply(&mut session, Command::StepForward);
    let nodes = describe::scene(session.timeline()).nodes;
    let leader = nodes.iter().find(|node| node.role.shape == RoleShape::Crowned);
    let leader = leader.expect("it was elected").id;
    apply(&mut session, Command::Intervene(Input::Hold { on: true }));
    apply(&mut session, Command::Intervene(Input::request(leader, None)));
    apply(&mut session, Command::Intervene(Input::request(leader, None)));
    let now = session.timeline().moment().time;
    let sent = describe::scene(session.timeline()).messages;
    let sent: Vec<_> = sent.iter().map(|it| it.name).filter(|it| it.sent_us == now).collect();
    assert!(sent.len() >= 4, "the entry goes to all followers: {sent:?}");
    for message in sent {
        apply(&mut session, Command::Intervene(Input::Deliver { message }));
    }
    let [rules, _] = knob_settings(&session);
    let row = rules.iter().find(|row| row.name.contains("entries per")).expect("it is there");
    let changed = with_setting(&session, row, row.value - 1).expect("it is allowed");
    let mut changed = Session::open(changed).expect("it is valid");
    while changed.work(100_000) {}
    let text = log_export::csv(&changed);
    assert!(text.contains("is delivered at once"), "{text}");
    assert!(!text.contains("had no effect"), "{text}");
}
