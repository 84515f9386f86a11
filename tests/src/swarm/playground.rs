//! A swarm has the sliders, the button and the rounds of the playground from which it grew.

use super::swarm_session::{apply, open};
use faultline_analysis::swarm::SwarmSession;
use faultline_explain::playground::{knob_controls, with_size};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::{Input, library_scenario};
use faultline_session::Command;

fn swarm(keep_interest: u64) -> SwarmSession {
    let mut start = library_scenario("rumour", start_scene("rumour")).unwrap();
    start.config.insert("keep_interest".into(), keep_interest);
    start.network.loss_ppm = 100_000;
    open(with_size(&start, 1_001).unwrap())
}

#[test]
fn a_swarm_keeps_the_sliders_with_their_values() {
    let controls = knob_controls(&swarm(0).scenario());
    let values: Vec<_> = controls.iter().map(|it| (it.id, it.row.value)).collect();
    assert_eq!(values, [("fanout", 1), ("k", 4), ("loss", 10)]);
}

#[test]
fn the_explanation_counts_rounds_and_holds_if_nodes_never_lose_interest() {
    let mut swarm = swarm(1);
    while swarm.role_counts()[0].count > 0 {
        apply(&mut swarm, Command::StepForward);
        assert!(!swarm.explanation(&swarm.sides())[1].contains("interest"));
    }
    // A round takes 40 to 60 ms.
    let round = format!("round {}.", swarm.time().0 / 50_000);
    apply(&mut swarm, Command::StepForward);
    assert!(swarm.explanation(&swarm.sides())[1].contains(&round));
}

#[test]
fn tell_picks_a_node_without_the_rumour_and_starts_afresh_once_it_is_over() {
    let mut swarm = swarm(0);
    assert_eq!(swarm.request_label().as_deref(), Some("Tell"));
    assert_eq!(swarm.journal()[0].text, "n1 is told the rumour.");
    assert_eq!(swarm.next_request(), Input::request(NodeId(1), None));
    assert!(swarm.fresh_start().is_none());
    let cut = swarm.split_in_half();
    apply(&mut swarm, Command::Intervene(cut));
    apply(&mut swarm, Command::RunTo(Time(20_000_000)));
    let fresh = open(swarm.fresh_start().unwrap());
    assert_eq!(fresh.sides()[1].label, "0 of 501 know");
    assert!(fresh.sides()[0].reached < 3);
}
