//! Gossip protocols under random faults: what holds once all faults have ended.

use crate::parallel::on_all_cores;
use crate::protocols::consensus_under_faults::{record_run, seed_count};
use crate::support::chaos_scenarios::{FAULTS_END, UNTIL};
use crate::support::run_outcome::failure_link;
use faultline_analysis::chaos::{ALL_FAULTS, Fault, FaultMix, RAPID_FAULTS, chaos_with};
use faultline_kernel::{Field, NodeId, NodeView, Span, SpanRange, Time, Value};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::{ScheduledInput, Workload};

/// Eight sites that compare often, with clients that write and delete until shortly before
/// everything is whole.
fn antientropy_under_faults(digests: u64, seed: u64) -> Scenario {
    let mut scenario = Scenario::plain("antientropy", seed).expect("the protocol exists");
    let knobs = [("round_ms", 20), ("jitter_ms", 10), ("digests", digests)];
    scenario.config.extend(knobs.map(|(knob, value)| (knob.to_owned(), value)));
    scenario.workload = Some(Workload::new(Span::millis(35), Time(1_000), 80));
    let mix = if seed % 2 == 1 { RAPID_FAULTS } else { ALL_FAULTS };
    let mut wild = chaos_with(&scenario, &mix, seed, UNTIL).expect("the scenario is sound");
    // The last requests of chaos would need as long again to reach all sites.
    wild.inputs.retain(|input| input.at <= FAULTS_END);
    wild
}

#[test]
fn once_everything_is_whole_anti_entropy_alone_makes_all_sites_alike() {
    for digests in [0, 1] {
        let unlike = on_all_cores(seed_count() / 10, |seed| {
            let scenario = antientropy_under_faults(digests, seed);
            let recording = record_run(&scenario);
            let strips: Vec<_> =
                recording.node_views().into_iter().map(|node_view| node_view.strip).collect();
            assert_eq!(strips.len(), 8, "all sites are up");
            assert!(!strips[0].is_empty(), "something was written");
            strips.iter().any(|strip| *strip != strips[0]).then(|| failure_link(&scenario, None))
        });
        let unlike: Vec<_> = unlike.into_iter().flatten().collect();
        assert!(unlike.is_empty(), "{} differ: {unlike:#?}", unlike.len());
    }
}

/// Nodes come and go. The papers assume that the network itself stays whole.
const CRASH_MIX: FaultMix = FaultMix {
    gap: SpanRange { min: Span::millis(50), max: Span::millis(600) },
    duration: SpanRange { min: Span::millis(100), max: Span::millis(1_500) },
    weights: &[(Fault::Crash, 4), (Fault::Pause, 1), (Fault::Request, 4)],
};

/// The links of each node to its neighbours, and whether they are eager.
fn links(recording: &HeadlessRun) -> Vec<(usize, usize, bool)> {
    let node_views = recording.node_views().into_iter().enumerate();
    let of = |(node, node_view): (usize, NodeView)| {
        let links = node_view.fields.into_iter().filter(|field| field.id == "link");
        let link = |field: Field| Some((field.of?.index(), field.value == Value::Word("eager")));
        links.filter_map(link).map(move |(peer, eager)| (node, peer, eager)).collect::<Vec<_>>()
    };
    node_views.flat_map(of).collect()
}

/// Whether these links, each named from both ends, connect so many nodes.
fn is_connected(nodes: usize, links: &[(usize, usize)]) -> bool {
    let mut reached = vec![0];
    let mut next = 0;
    while let Some(node) = reached.get(next).copied() {
        next += 1;
        let there = links.iter().filter(|(from, _)| *from == node).map(|(_, to)| *to);
        let new: Vec<usize> = there.filter(|to| !reached.contains(to)).collect();
        reached.extend(new);
    }
    reached.len() == nodes
}

/// A broadcast that no other is near. Those of random faults end nine in a row, faster than both
/// ends of a link know that it was pruned: then two broadcasts may each prune another link of the
/// same circle, and the tree is in two parts. No node can notice before the next broadcast, whose
/// announcements repair it (PT §3.5).
const FINAL_BROADCAST: ScheduledInput<serde_json::Value> =
    ScheduledInput { at: Time(11_500_000), after: None, input: Input::request(NodeId(0), None) };

/// After many crashes the overlay is in two parts now and then: five with full views, which refuse
/// the other four, or two that know no other node any more. The paper promises that it
/// is connected with high probability, not always. Where it is, the eager links form a spanning
/// tree.
#[test]
fn once_nodes_stay_up_links_are_symmetric_and_broadcasts_leave_a_spanning_tree() {
    let until = Time(12_000_000);
    let whole = on_all_cores(seed_count() / 10, |seed| {
        let plain = Scenario::plain("broadcast", seed).expect("the protocol exists");
        let mut scenario =
            chaos_with(&plain, &CRASH_MIX, seed, until).expect("the scenario is sound");
        scenario.inputs.push(FINAL_BROADCAST);
        let recording = HeadlessRun::of(&scenario, until).expect("chaos is a sound scenario");
        let links = links(&recording);
        let symmetric = links.iter().all(|(from, to, eager)| links.contains(&(*to, *from, *eager)));
        assert!(symmetric, "{links:?} {}", failure_link(&scenario, None));
        let ends = |link: &(usize, usize, bool)| (link.0, link.1);
        let all: Vec<_> = links.iter().map(ends).collect();
        let eager: Vec<_> = links.iter().filter(|link| link.2).map(ends).collect();
        let whole = is_connected(9, &all);
        let tree = is_connected(9, &eager) && eager.len() == 2 * (9 - 1);
        assert!(!whole || tree, "no tree: {eager:?} {}", failure_link(&scenario, None));
        whole
    });
    let count = whole.iter().filter(|whole| **whole).count();
    assert!(count * 20 >= whole.len() * 19, "whole in {count} of {} runs", whole.len());
}
