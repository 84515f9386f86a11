//! How fast gossip spreads: the metrics, and the answer for a reader's numbers.

use faultline_analysis::metrics::measure;
use faultline_ask::spread::{Direction, Finding, Gossip, Inquiry};
use faultline_scenario::{Scenario, ScenarioFile};
use faultline_sim::swarm::TimeModel;

const PLAIN_PUSH: &str = r#"
format = 1
protocol = "rumour"
version = 1
seed = 1
time = "cycles"
until = "4s"
config = { nodes = 1000, keep_interest = true }
inputs = [{ at = "100ms", do = "request", node = "n1" }]
"#;

fn scenario(text: &str) -> Scenario {
    ScenarioFile::from_toml(text).and_then(|file| file.scenario()).expect("it is valid")
}

fn measured<const N: usize>(scenario: &Scenario, ids: [&str; N]) -> [Option<f64>; N] {
    let values = measure(scenario, scenario.default_end(), &ids.map(str::to_owned));
    let values = values.expect("the metrics exist");
    ids.map(|id| values[id])
}

fn gossip(nodes: u32, fanout: u32, loss_percent: u32, direction: Direction) -> Gossip {
    Gossip { nodes, fanout, loss_percent, direction, ..Gossip::default() }
}

fn answer(gossip: Gossip) -> Finding {
    Inquiry::start(gossip).expect("the numbers are valid").finish()
}

#[test]
fn plain_push_reaches_99_percent_of_a_thousand_sites() {
    let ids = ["t_50", "t_90", "t_99", "t_last", "cost_99"];
    let values = measured(&scenario(PLAIN_PUSH), ids).map(|value| value.expect("all hear it"));
    let [half, most, nearly_all, last, cost] = values;
    assert!(half < most && most < nearly_all && nearly_all < last, "{values:?}");
    // It takes about log2 n + ln 100 rounds and ln 100 pushes per site, each with its feedback.
    assert!((14.0..=16.0).contains(&nearly_all) && (8.5..11.5).contains(&cost), "{values:?}");
}

#[test]
fn a_logged_run_and_a_swarm_agree_and_do_not_wait_for_crashed_sites() {
    let crashes = r#"{ at = "0ms", do = "crash", node = "n2" },
        { at = "900ms", do = "crash-some", ppm = 300000 }"#;
    let text = PLAIN_PUSH.replace("1000", "60").replace("[{", &format!("[{crashes}, {{"));
    let swarm = scenario(&text.replace(r#""cycles""#, "\"timed\"\nslice = \"1ms\""));
    let logged = Scenario { time: None, slice_us: None, ..swarm.clone() };
    let [residue, last, nearly_all] = measured(&logged, ["residue", "t_last", "t_99"]);
    assert!(residue > Some(0.05) && last.is_some(), "some crashed before they heard it");
    assert_eq!(nearly_all, last, "99 % of fewer than 100 sites are all of them");
    for id in ["t_50", "t_90", "t_99", "cost_99"] {
        let [one, other] = [&logged, &swarm].map(|it| measured(it, [id])[0].expect("it is there"));
        assert!((one - other).abs() < 0.1, "{id}: {one} and {other}");
    }
}

#[test]
fn a_rumour_that_dies_out_or_never_starts_has_no_t_99() {
    let dying = scenario(&PLAIN_PUSH.replace("1000, keep_interest = true", "200, k = 1"));
    for time in [None, Some(TimeModel::Cycles)] {
        let mut scenario = Scenario { time, ..dying.clone() };
        let values = measured(&scenario, ["t_50", "t_99", "cost_99"]);
        assert!(matches!(values, [Some(_), None, None]), "{values:?}");
        scenario.inputs.clear();
        assert_eq!(measured(&scenario, ["t_50"]), [None]);
    }
}

#[test]
fn the_median_run_follows_the_formula_and_replays_with_the_same_numbers() {
    for direction in [Direction::Push, Direction::Pull, Direction::Both] {
        for (fanout, loss_percent) in [(1, 0), (3, 30)] {
            let gossip = gossip(250, fanout, loss_percent, direction);
            let finding = answer(gossip);
            let rounds = finding.rounds.expect("the rumour spreads");
            let predicted = finding.predicted.iter().take_while(|share| **share < 0.99).count();
            assert!(rounds.abs_diff(predicted) <= 1, "{gossip:?}: {rounds} and {predicted}");
            assert!(finding.sentence.contains(&format!("after {rounds} rounds")));
            assert_eq!(finding.curves.len(), 200);
            assert_ne!(finding.curves[0], finding.curves[1]);
            let cost = finding.messages.map(|messages| messages as f64 / 250.0);
            let replayed = measured(&finding.run.expect("it has a run"), ["t_99", "cost_99"]);
            assert_eq!(replayed, [Some(rounds as f64), cost], "{gossip:?}");
        }
    }
}

#[test]
fn the_answer_says_so_if_99_percent_are_never_reached() {
    let finding = answer(gossip(10, 1, 100, Direction::Push));
    assert_eq!((finding.rounds, finding.messages), (None, None));
    assert!(finding.sentence.contains("only 1 of the 10 nodes"), "{}", finding.sentence);
    assert!(finding.details.concat().contains("of which 0 reached"), "{:?}", finding.details);
}

#[test]
fn exactly_the_published_ranges_are_accepted() {
    let ranges = [Gossip::NODES, Gossip::FANOUT, Gossip::LOSS_PERCENT, Gossip::ROUND_MS];
    for (index, range) in ranges.into_iter().enumerate() {
        for value in [range.start().wrapping_sub(1), *range.start(), *range.end(), range.end() + 1]
        {
            let mut gossip = Gossip::default();
            let Gossip { nodes, fanout, loss_percent, round_ms, .. } = &mut gossip;
            *[nodes, fanout, loss_percent, round_ms][index] = value;
            assert_eq!(Inquiry::start(gossip).is_ok(), range.contains(&value), "{gossip:?}");
        }
    }
}

#[test]
fn the_round_of_the_last_node_is_the_median_of_all_runs() {
    let finding = answer(gossip(250, 1, 0, Direction::Push));
    let mut lasts: Vec<_> = finding.curves.iter().map(|curve| curve.len() - 1).collect();
    lasts.sort_unstable();
    let median = format!("by round {}.", lasts[lasts.len() / 2]);
    assert!(finding.details.concat().ends_with(&median), "{:?}", finding.details);
}
