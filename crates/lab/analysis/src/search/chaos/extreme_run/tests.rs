use super::*;
use faultline_scenario::catalogue::protocol_catalogue::protocols;

fn runs(protocol: &str) -> impl Iterator<Item = ExtremeRun> {
    let plain = Scenario::plain(protocol, 1).expect("every protocol has a plain scenario");
    (1..200).map(move |seed| ExtremeRun::of(&plain, seed).expect("it is valid"))
}

fn faults(run: &ExtremeRun) -> Vec<Input> {
    let inputs = run.scenario.inputs.iter().map(|scheduled| scheduled.input.clone());
    inputs.filter(|input| !matches!(input, Input::Request { .. })).collect()
}

#[test]
fn an_extreme_run_is_a_valid_scenario_in_every_protocol() {
    for protocol in protocols() {
        for ExtremeRun { scenario, .. } in runs(protocol.about.id).take(12) {
            assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario));
        }
    }
}

#[test]
fn every_kind_of_run_has_the_faults_that_it_names() {
    let plain = Scenario::plain("echo", 1).expect("the protocol is there");
    let mut seen = [false; 6];
    for run in runs("echo") {
        let faults = faults(&run);
        let kind = match run.extreme {
            Extreme::Ordinary => {
                assert_eq!(random_scenario(&plain, run.scenario.seed, LONG), Ok(run.scenario));
                0
            }
            Extreme::Crowded => {
                assert!(!faults.is_empty());
                1
            }
            Extreme::EmptyDisk(node) => {
                let once =
                    [Input::Crash { node }, Input::LoseDisk { node }, Input::Restart { node }];
                assert!(!faults.is_empty() && faults.chunks(3).all(|time| time == once));
                2
            }
            Extreme::LastSurvivor(node) => {
                let crashes = faults.iter().filter(|input| matches!(input, Input::Crash { .. }));
                let members = run.check().expect("it can be played").1.members().len();
                assert_eq!(crashes.count(), members - 1);
                assert!(faults.iter().all(|input| input.node() != Some(node)));
                3
            }
            Extreme::SlowLinks => {
                assert!(faults.is_empty() && run.scenario.network != plain.network);
                4
            }
            Extreme::NoFault => {
                assert!(faults.is_empty() && run.scenario.network == plain.network);
                5
            }
        };
        seen[kind] = true;
    }
    assert_eq!(seen, [true; 6]);
}

#[test]
fn several_clients_ask_one_node_in_the_same_instant() {
    let run = runs("echo").find(|run| run.extreme == Extreme::NoFault).expect("there is one");
    let together = run.scenario.inputs.windows(2).any(|pair| {
        let [one, other] = pair else { return false };
        one.at == other.at && one.input.node() == other.input.node() && one.input != other.input
    });
    assert!(together);
}

#[test]
fn a_violation_is_shrunk_to_what_it_needs() {
    let mut broken_rule = Scenario::plain("raft", 1).expect("the protocol is there");
    broken_rule.config.insert("skip_consistency".to_owned(), 1);
    let found = (1..100).find_map(|seed| {
        let run = ExtremeRun::of(&broken_rule, seed).expect("it is valid");
        match run.check().expect("it can be played").0 {
            Finding::Violation(broken) => Some((run, broken)),
            _ => None,
        }
    });
    let (run, broken) = found.expect("the bug is found");
    let (small, again) = run.shrink(broken.clone());
    assert_eq!(again.property, broken.property);
    assert!(small.inputs.len() * 4 < run.scenario.inputs.len(), "{}", small.inputs.len());
    let finding = ExtremeRun::found(small, &again).check().expect("it can be played").0;
    assert_eq!(finding, Finding::Violation(again));
}
