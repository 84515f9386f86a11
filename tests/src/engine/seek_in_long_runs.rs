//! A run longer than many snapshots: a seek to any moment shows what a straight run showed there.

use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::IS_FULL;
use crate::support::random_commands::open;
use faultline_analysis::chaos::chaos;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_picture::Scene;
use faultline_scenario::{Scenario, protocols};
use faultline_session::{Command, Session, describe};
use faultline_sim::Workload;

/// Many times the number of events between two snapshots.
const EVENTS: u32 = 15_000;

/// How many steps lie between the moments that are compared.
const STRIDE: u32 = 47;

/// Everything that can be seen at one moment.
fn visible_state(session: &Session) -> (Scene, Vec<Vec<(String, String)>>) {
    let timeline = session.timeline();
    let fields = |node: u32| {
        let panel = describe::node_panel(timeline, NodeId(node)).expect("it takes part");
        panel.fields.into_iter().map(|row| (row.label, row.value)).collect()
    };
    let nodes = u32::try_from(timeline.nodes()).expect("few nodes");
    (describe::scene(timeline), (0..nodes).map(fields).collect())
}

#[test]
fn a_seek_to_any_moment_of_a_long_run_shows_what_the_straight_run_showed() {
    let protocols: Vec<_> = protocols().map(|(about, _)| about.id).collect();
    for_each_on_all_cores(&protocols, |protocol| {
        let mut plain = Scenario::plain(protocol, 9).expect("the protocol exists");
        let every = Span::millis(20);
        plain.workload = Some(Workload::new(every, Time(100_000), u32::MAX));
        let scenario = chaos(&plain, 9, Time(600_000_000)).expect("the scenario is sound");
        let mut session = open(&scenario);
        let mut seen = Vec::new();
        for step in 0.. {
            session.apply(Command::StepForward).expect("a sound command");
            if step % STRIDE == 0 {
                seen.push((session.timeline().moment(), visible_state(&session)));
            }
            if session.timeline().end().events >= EVENTS {
                break;
            }
        }
        assert!(session.timeline().end().events >= EVENTS && seen.len() > 100, "{protocol}");
        let seeks = if IS_FULL { seen.len() } else { seen.len() / 4 };
        for number in 0..seeks as u64 {
            let mut rng = KeyedRng::new(9, RngPurpose::Chaos, &[number]);
            let place = usize::try_from(rng.below(seen.len() as u64)).expect("it fits");
            let (moment, straight) = &seen[place];
            session.apply(Command::Seek(*moment)).expect("a sound command");
            while session.work(100_000) {}
            assert_eq!(visible_state(&session), *straight, "{protocol} at {moment:?}");
        }
    });
}
