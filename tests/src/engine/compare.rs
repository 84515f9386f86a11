//! *Compare*: its dots are real runs, and it says what they leave out.

use super::every_input::{elected, leader};
use super::step_by_step::{act, apply, wait};
use crate::support::random_commands::open;
use faultline_analysis::compare::{Actions, ChartRow, Choice, Comparison, SEEDS, variables};
use faultline_analysis::metrics::measure;
use faultline_explain::data_centres::{list, move_node};
use faultline_explain::playground::{self, ControlChange};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::catalogue::protocol_catalogue::start_scene;
use faultline_scenario::{Input, Scenario, library_scenario, script};
use faultline_session::{Command, Session, describe, saved};
use faultline_sim::{Condition, Party};

fn playground(protocol: &str) -> Scenario {
    library_scenario(protocol, start_scene(protocol)).expect("it has a playground")
}

fn compared(session: &Session, question: &str, seeds: usize) -> Comparison {
    let choice = Choice::parse(question).expect("it is well formed");
    let mut comparison = Comparison::begin(session, &choice).expect("it is possible");
    while comparison.rounds() < seeds && !comparison.is_done() {
        comparison.step();
    }
    comparison
}

fn notes(comparison: &Comparison) -> String {
    comparison.chart().notes.join(" ")
}

/// Who leads in a run just before its input with this index.
fn leader_before(scenario: &Scenario, index: usize) -> NodeId {
    let (inputs, open_us) = (scenario.inputs[..index].to_vec(), Some(scenario.inputs[index].at));
    let mut session = open(&Scenario { inputs, open_us, ..scenario.clone() });
    while session.work(100_000) {}
    leader(&session)
}

#[test]
fn a_cut_link_follows_the_leader_and_each_dot_opens_the_run_with_its_number() {
    let mut session = elected();
    let from = leader(&session);
    act(&mut session, Input::CutLink { from, to: NodeId((from.0 + 1) % 5), both: true });
    let comparison = compared(&session, "compare.pre_vote.messages.2000", 5);
    assert!(notes(&comparison).contains("whichever node leads"));
    let of_sweep = Actions::of(saved::scenario(session.timeline())).expect("it is valid");
    let mut leaders = Vec::new();
    for (index, row) in comparison.chart().rows.iter().enumerate() {
        for dot in &row.dots {
            let run = comparison.scenario(index, dot.seed).expect("it was played");
            let numbers = measure(&run, Time(2_000_000), &["messages".into()]).expect("it plays");
            assert_eq!(numbers["messages"], dot.number);
            leaders.push(leader_before(&run, 0));
            assert_eq!(run.inputs[0].input.nodes().first(), leaders.last());
            let mut changed = Scenario { seed: dot.seed, ..of_sweep.scenario().clone() };
            of_sweep.set_knobs(&mut changed, &[("pre_vote".into(), row.value)]);
            assert_eq!(of_sweep.under(changed).expect("it is valid").inputs, run.inputs);
        }
    }
    assert!(leaders.len() == 10 && leaders.iter().any(|other| *other != from), "{leaders:?}");
}

#[test]
fn a_smaller_cluster_loses_its_own_leader_and_names_the_action_that_it_cannot_have() {
    let with_seed = |seed| {
        let mut session = open(&Scenario::plain("raft", seed).expect("it exists"));
        wait(&mut session, 1_000);
        session
    };
    let mut session = (1..50).map(with_seed).find(|it| leader(it).0 == 4).expect("n5 can lead");
    act(&mut session, Input::Crash { node: NodeId(3) });
    act(&mut session, Input::Crash { node: NodeId(4) });
    let comparison = compared(&session, "compare.servers..1500.3.only", 1);
    let rows = comparison.chart().rows;
    let named: Vec<_> = rows.iter().map(|row| (row.value, &*row.tag)).collect();
    assert_eq!(named, [(3, "before"), (5, "now")]);
    assert!(rows[0].remarks.contains("One action is left out"), "{}", rows[0].remarks);
    assert!(notes(&comparison).contains("another role"));
    let small = comparison.scenario(0, 1).expect("it was played");
    assert_eq!(small.inputs[0].input, Input::Crash { node: leader_before(&small, 0) });
}

#[test]
fn a_real_difference_is_told_from_noise() {
    let session = open(&Scenario::plain("raft", 1).expect("it exists"));
    let verdict = |setting: &str, before: u64| {
        let question = format!("compare.{setting}.time_to_leader_ms.2000.{before}.only");
        compared(&session, &question, 12).verdict()
    };
    let real = verdict("election_min_ms", 280);
    assert!(real.starts_with("Lowest with “150 ms”") && !real.contains("noise"), "{real}");
    let chance = verdict("election_min_ms", 151);
    assert!(chance.starts_with("The differences are within the noise"), "{chance}");
    assert!(verdict("heartbeat_ms", 40).starts_with("The mean is the same"));
}

#[test]
fn a_value_that_violates_a_property_is_not_ranked() {
    let flawed = open(&library_scenario("paxos", "ignored-report").expect("it exists"));
    let comparison = compared(&flawed, "compare.ignore_accepted.messages", 6);
    let [sound, broken] = &comparison.chart().rows[..] else { panic!("it is a switch") };
    assert!(sound.violations.is_empty() && !broken.violations.is_empty(), "{broken:?}");
    let verdict = comparison.verdict();
    let expected = format!(
        "Some runs with “{}” violate a property, so they are not ranked. No run with “{}” does",
        broken.label, sound.label,
    );
    assert!(verdict.starts_with(&expected) && !verdict.contains("Lowest"), "{verdict}");
}

#[test]
fn violations_and_runs_without_a_result_are_shown() {
    let flawed = open(&library_scenario("paxos", "ignored-report").expect("it exists"));
    let chart = compared(&flawed, "compare.network-duplicates.broken..1.only", 4).chart();
    let now = &chart.rows[1];
    assert!(now.violations.contains("violate"), "{now:?}");
    assert!(now.dots.iter().all(|dot| dot.is_violation == (dot.number > Some(0.0))));

    let silent = compared(&elected(), "compare.network-loss.time_to_leader_ms.800.100.only", 3);
    let row = &silent.chart().rows[0];
    assert!(row.mean.is_none() && row.dots.len() == 3, "{row:?}");
    assert!(row.remarks.starts_with("3 runs have no result"), "{row:?}");
    assert!(silent.verdict().contains("have no result"));
}

#[test]
fn actions_that_mean_something_else_are_named() {
    let mut session = open(&playground("raft"));
    wait(&mut session, 5);
    let message = describe::scene(session.timeline()).messages[0].name;
    act(&mut session, Input::Drop { message });
    act(&mut session, Input::Loss { ppm: 200_000 });
    wait(&mut session, 300);
    act(&mut session, Input::Crash { node: NodeId(2) });
    let comparison = compared(&session, "compare.network-loss.lost.200", 1);
    for expected in ["send other messages", "from start to end", "end before this happens"] {
        assert!(notes(&comparison).contains(expected), "{}", notes(&comparison));
    }
    let rows = comparison.chart().rows;
    assert_eq!(rows.iter().find(|row| row.is_current).map(|row| row.value), Some(20));
    let lossless = comparison.scenario(0, 1).expect("it was played");
    assert!(lossless.inputs.iter().all(|it| !matches!(it.input, Input::Loss { .. })));
}

#[test]
fn a_script_is_played_again_and_the_seeds_that_it_does_not_fit_are_counted() {
    let text = |seed| format!("gossip 3\nseed {seed}\nspread a rumour at n1\n1 round\nn2 tells n3");
    let playable: Vec<_> = (1..=8).flat_map(|it| script::play(&text(it)).into_scenario()).collect();
    let chart = compared(&open(&playable[0]), "compare.k.residue.1000.9.only", 8).chart();
    assert_eq!(chart.rows[1].dots.len(), playable.len());
    assert!(chart.rows[1].remarks.contains("the script cannot be played"));
}

#[test]
fn a_large_comparison_has_fewer_seeds_and_a_bad_link_is_refused_at_once() {
    let session = open(&playground("balancer"));
    let large = notes(&compared(&session, "compare.policy..120000", 1));
    assert!(large.contains(&format!("instead of {SEEDS}")), "{large}");
    assert_eq!(notes(&compared(&session, "compare.policy..5000", 1)), "");
    for (question, cause) in [
        ("compare.policy..600001", "600 s"),
        ("compare.policy..0", "1 ms"),
        ("compare.policy..soon", "“soon”"),
        ("compare.colour", "“colour”"),
        ("compare.policy.joy", "“joy”"),
        ("compare.policy...99", "“99”"),
        ("compare.policy...1.only.more", "“only.more”"),
    ] {
        let begun = Choice::parse(question).and_then(|it| Comparison::begin(&session, &it));
        assert!(begun.is_err_and(|error| error.to_string().contains(cause)), "{question}");
    }
}

#[test]
fn every_setting_of_every_playground_has_a_few_values_with_the_present_one_among_them() {
    for protocol in faultline_lab::listing() {
        let session = open(&playground(protocol.id));
        for variable in variables(&session) {
            let comparison = compared(&session, &format!("compare.{}", variable.id), 0);
            let (rows, name) = (comparison.chart().rows, [protocol.id, &variable.id]);
            assert!((2..=10).contains(&rows.len()), "{name:?}: {rows:?}");
            assert_eq!(rows.iter().filter(|row| row.is_current).count(), 1, "{name:?}");
            let choice = comparison.choice();
            assert_eq!(Choice::parse(&choice.question()).as_ref(), Ok(choice));
        }
    }
}

fn move_to_new_centre(session: &mut Session, node: u32) {
    for input in move_node(session, NodeId(node), None) {
        act(session, input);
    }
}

fn three_data_centres() -> Session {
    open(&library_scenario("raft", "three-data-centres").expect("it exists"))
}

#[test]
fn data_centres_are_resized_with_the_cluster_also_in_a_sweep() {
    let mut own = elected();
    move_to_new_centre(&mut own, 1);
    let story = three_data_centres();
    let cases: [(_, _, &[usize]); 4] =
        [(&own, 3, &[2, 1]), (&own, 7, &[6, 1]), (&story, 3, &[2, 1]), (&story, 7, &[4, 2, 1])];
    for (session, servers, sizes) in cases {
        let comparison = compared(session, &format!("compare.servers..1500.{servers}.only"), 1);
        let run = comparison.scenario(0, 1).expect("it was played");
        let mut replay = open(&run);
        wait(&mut replay, 1_500);
        assert_eq!(Vec::from_iter(list(&replay).iter().map(|it| it.nodes.len())), sizes);
        let actions = Actions::of(saved::scenario(session.timeline())).expect("it is valid");
        let mut swept = Scenario { seed: 1, ..actions.scenario().clone() };
        actions.set_knobs(&mut swept, &[("servers".into(), servers)]);
        let swept = actions.under(swept).expect("it is valid");
        assert_eq!(
            (swept.config, swept.network, swept.inputs),
            (run.config, run.network, run.inputs)
        );
    }
}

#[test]
fn a_request_moves_with_the_fault_before_it_or_is_named() {
    let request = |node| Input::Request { node, request: None, client: None, timeout: None };
    let (mut session, mut without_fault) = (elected(), elected());
    let node = leader(&session);
    act(&mut session, Input::Cut { groups: vec![vec![Party::Node(node)]] });
    act(&mut session, request(node));
    let comparison = compared(&session, "compare.pre_vote..1500", 1);
    assert!(!notes(&comparison).contains("another role"));
    let runs = [2, 3, 4, 5].map(|seed| comparison.scenario(0, seed).expect("it can be played"));
    assert!(runs.iter().all(|run| run.inputs[1].input == request(leader_before(run, 0))));
    assert!(runs.iter().any(|run| run.inputs[1].input != request(node)));
    act(&mut without_fault, request(node));
    assert!(notes(&compared(&without_fault, "compare.pre_vote..1500", 1)).contains("another role"));
}

#[test]
fn a_setting_that_an_action_replaces_has_a_note() {
    for (mut session, count) in [(elected(), 1), (three_data_centres(), 4)] {
        let replaced = |session: &Session| {
            let all = variables(session).into_iter();
            let all = all.map(|it| notes(&compared(session, &format!("compare.{}", it.id), 0)));
            all.filter(|notes| notes.contains("only until then")).count()
        };
        assert_eq!(replaced(&session), 0);
        move_to_new_centre(&mut session, 1);
        assert_eq!(replaced(&session), count);
    }
}

#[test]
fn the_size_at_the_start_is_not_called_the_present_one_after_a_change_of_members() {
    let mut session = open(&playground("raft"));
    wait(&mut session, 1_000);
    let tags = |session: &Session| {
        let comparison = compared(session, "compare.servers", 0);
        let tags: String = comparison.chart().rows.iter().map(|row| row.tag.clone()).collect();
        (tags, notes(&comparison).contains("only the size at the start"))
    };
    assert_eq!(tags(&session), ("now".to_owned(), false));
    let change = playground::control_change(&session, &playground::controls_of(&session)[0], 6);
    let Ok(ControlChange::Inputs(inputs)) = change else { panic!("{change:?}") };
    apply(&mut session, Command::InterveneAll(inputs));
    wait(&mut session, 1_000);
    assert_eq!(tags(&session), ("your start".to_owned(), true));
}

#[test]
fn a_partition_that_cuts_off_a_follower_spares_the_leader_in_a_cluster_of_any_size() {
    let mut session = elected();
    let follower = Party::Node(NodeId((leader(&session).0 + 1) % 5));
    let (alone, rest) = (0..5).map(|it| Party::Node(NodeId(it))).partition(|it| *it == follower);
    act(&mut session, Input::Cut { groups: vec![rest, alone] });
    let comparison = compared(&session, "compare.servers..1500.7.only", 1);
    let said = notes(&comparison);
    assert!(said.contains("same side") && !said.contains("hit the leader"), "{said}");
    let run = comparison.scenario(0, 2).expect("it can be played");
    let Input::Cut { groups } = &run.inputs[0].input else { panic!("{:?}", run.inputs) };
    assert!(groups[0].len() == 6 && groups[0].contains(&Party::Node(leader_before(&run, 0))));
}

#[test]
fn a_difference_under_nearly_every_seed_is_not_called_noise() {
    let duel = open(&library_scenario("paxos", "duel-ended").expect("it exists"));
    let comparison = compared(&duel, "compare.acceptors.messages.5000", 40);
    let (rows, verdict) = (comparison.chart().rows, comparison.verdict());
    let number = |row: &ChartRow, seed| row.dots.iter().find(|dot| dot.seed == seed)?.number;
    let [.., six, seven] = &rows[..] else { panic!("{rows:?}") };
    assert!((1..=40).filter(|seed| number(seven, *seed) > number(six, *seed)).count() >= 35);
    assert!(verdict.contains("Highest with “7”") && !verdict.contains("“6”"), "{verdict}");
}

/// The faults that remain at the end of a run.
fn remaining_faults(run: &Scenario) -> Vec<String> {
    let end = run.inputs.last().expect("it has inputs").at;
    let session = open(&Scenario { open_us: Some(Time(end.0 + 1)), ..run.clone() });
    let (scene, network) =
        (describe::scene(session.timeline()), session.timeline().simulated_network());
    let stopped = scene.nodes.iter().filter(|node| node.condition != Condition::Up);
    let mut faults = Vec::from_iter(stopped.map(|node| format!("{} has stopped", node.id)));
    faults.extend(network.cuts().iter().map(|link| format!("{link:?} is cut")));
    faults.extend(scene.sides.iter().map(|side| format!("{side:?} is a side")));
    faults
}

/// Faults at two followers, each with the inputs that carry it on and repair it.
fn faults_and_repairs(from: NodeId, to: NodeId) -> Vec<(Vec<Input>, Vec<Input>)> {
    let cut = |from, to, both| Input::CutLink { from, to, both };
    let heal = |from, to, both| Input::HealLink { from, to, both };
    let (node, clock) = (from, |rate_ppm| Input::Clock { node: from, rate_ppm });
    vec![
        (vec![cut(from, to, true)], vec![heal(to, from, true)]),
        (vec![cut(from, to, true)], vec![heal(from, to, false), heal(to, from, false)]),
        (vec![cut(from, to, false)], vec![cut(to, from, false), heal(from, to, true)]),
        (vec![Input::Pause { node }], vec![Input::Resume { node }]),
        (vec![Input::Pause { node }], vec![Input::Crash { node }, Input::Restart { node }]),
        (vec![clock(1_100_000)], vec![clock(1_000_000)]),
        (
            vec![cut(from, to, true), Input::cut(&[vec![from], vec![to]])],
            vec![Input::cut(&[vec![to]]), Input::Heal, cut(from, to, true), heal(from, to, true)],
        ),
    ]
}

#[test]
fn a_repair_goes_where_its_fault_went_under_any_leader() {
    for (protocol, kind) in
        ["raft", "multipaxos"].into_iter().flat_map(|it| (0..7).map(move |kind| (it, kind)))
    {
        let mut session = open(&Scenario::plain(protocol, 5).expect("it exists"));
        // After heavy losses, it depends on the seed who leads.
        for ppm in [800_000, 0] {
            act(&mut session, Input::Loss { ppm });
            wait(&mut session, 500);
        }
        let (node, count) =
            (leader(&session), describe::scene(session.timeline()).nodes.len() as u32);
        let [one, other] = [1, 2].map(|next| NodeId((node.0 + next) % count));
        let (faults, repairs) = faults_and_repairs(one, other).swap_remove(kind);
        let at_leader = [Input::Crash { node }, Input::Restart { node }];
        for inputs in [&faults[..], &at_leader, &repairs] {
            inputs.iter().for_each(|input| act(&mut session, input.clone()));
            wait(&mut session, 1);
        }
        let actions = Actions::of(saved::scenario(session.timeline())).expect("it is valid");
        let mut swapped = 0;
        for seed in 1..=12 {
            let run = actions.under(Scenario { seed, ..actions.scenario().clone() });
            let run = run.expect("it is valid");
            let inputs = Vec::from_iter(run.inputs.iter().map(|it| it.input.clone()));
            assert_eq!(remaining_faults(&run), [""; 0], "{protocol}: {inputs:?}");
            // The third kind has a new fault among its repairs, which moves with the leader.
            assert!(kind == 2 || inputs.ends_with(&repairs), "{protocol}: {inputs:?}");
            swapped += usize::from([one, other].contains(&inputs[2 + faults.len()].nodes()[0]));
        }
        assert!(swapped > 0, "{protocol}: no run tests it");
    }
}

#[test]
fn a_fault_that_finds_no_leader_in_time_is_reported() {
    let mut session = elected();
    let node = leader(&session);
    act(&mut session, Input::Crash { node });
    let remarks = |question| {
        let rows = compared(&session, question, 3).chart().rows;
        let misses = |row: &ChartRow| row.remarks.contains("In 3 runs, a fault did not");
        assert!(rows.iter().all(|row| row.mean.is_none() == misses(row)), "{rows:?}");
        Vec::from_iter(rows.iter().map(misses))
    };
    assert_eq!(remarks("compare.network-loss.messages.1500.100.only"), [true, false]);
    // The first election ends after the crash was due, so the crash waits until after the end.
    assert_eq!(remarks("compare.election_min_ms.messages.1100.1500.only"), [true, false]);
    assert_eq!(remarks("compare.election_min_ms.messages.4000.1500.only"), [false, false]);
}
