//! At time zero, while the nodes start one by one, only a real crash is shown as one.

use crate::support::random_commands::{apply, open};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, Session, describe};
use faultline_sim::Condition;

fn crashed(session: &Session) -> Vec<NodeId> {
    let nodes = describe::scene(session.timeline()).nodes.into_iter();
    nodes.filter(|node| node.condition == Condition::Down).map(|node| node.id).collect()
}

#[test]
fn a_node_that_has_not_started_yet_has_not_crashed() {
    let mut session = open(&Scenario::plain("raft", 1).unwrap());
    apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(1) }));
    assert_eq!(
        (session.timeline().moment().time, crashed(&session)),
        (Time::ZERO, vec![NodeId(1)])
    );
    for _ in 0..6 {
        apply(&mut session, Command::StepBack);
        assert_eq!(crashed(&session), []);
    }
    assert_eq!(session.timeline().moment().events, 0);
}
