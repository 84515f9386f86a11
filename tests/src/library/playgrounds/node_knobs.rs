//! A knob that names a node is offered at that node, and so is the way back.

use super::{check_each, file_of};
use faultline_explain::playground::{KnobOffer, knobs_at};
use faultline_explain::settings;
use faultline_kernel::NodeId;
use faultline_session::Session;

fn after(session: &Session, offer: &KnobOffer) -> Session {
    let rows = settings::knob_settings(session).concat();
    let row = rows.iter().find(|row| row.setting == offer.setting).expect("it is a knob");
    let scenario = settings::with_setting(session, row, offer.value).expect("the value is allowed");
    Session::open(scenario).expect("the scenario is valid")
}

fn offers(session: &Session) -> Vec<KnobOffer> {
    (0..)
        .map(NodeId)
        .take(session.timeline().nodes())
        .flat_map(|node| knobs_at(session, node))
        .collect()
}

#[test]
fn every_knob_at_a_node_keeps_the_nodes_and_can_be_taken_back() {
    check_each(|start| {
        if !file_of(&start.protocol, "presentation/listing.toml").contains("[[node_knobs]]") {
            return Vec::new();
        }
        let session = Session::open(start.clone()).expect("the scenario is valid");
        let (before, mut problems) = (offers(&session), Vec::new());
        problems.extend(before.is_empty().then(|| "no node offers a knob".to_owned()));
        for offer in &before {
            let changed = after(&session, offer);
            let restores = |back: &KnobOffer| offers(&after(&changed, back)) == before;
            if changed.timeline().nodes() != session.timeline().nodes()
                || !offers(&changed).iter().any(restores)
            {
                problems.push(format!("{offer:?}"));
            }
        }
        problems
    });
}
