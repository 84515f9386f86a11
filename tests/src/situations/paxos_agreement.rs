//! The search ballot by ballot agrees with the real handlers, in both directions.

use super::{ask, read};
use crate::parallel::{for_each_on_all_cores, on_all_cores};
use crate::support::iterations::{all_iterations, print_result};
use faultline_analysis::explore::questions;
use faultline_ask::{Answer, Edit, Question, Situation, Verdict};
use faultline_explore::{Ending, Search};
use faultline_kernel::{KeyedRng, NodeId, NodeStorage, RngPurpose, Time};
use faultline_protocols::paxos::{Disk, Paxos};
use faultline_scenario::{Input, Scenario, link};
use faultline_session::HeadlessRun;
use faultline_sim::ScheduledInput;
use serde_json::json;
use std::collections::BTreeSet;

const VALUES: [&str; 3] = ["red", "blue", "green"];

/// Plays the run of an answer from its link, up to its last step.
fn replay(answer: &Answer) -> HeadlessRun {
    let link = link::encode(answer.run.as_ref().expect("a yes has a run"));
    let story = link::decode(&link).expect("the link can be read");
    let end = story.steps.last().map_or(Time::ZERO, |step| step.at_us);
    let run = HeadlessRun::of(&story, end).expect("it can be played");
    assert_eq!(run.broken(0..run.log().len()).count(), 0, "#{link}");
    run
}

fn storages(run: &HeadlessRun) -> impl Iterator<Item = &NodeStorage<Paxos>> {
    run.members().iter().map(|it| run.world().storage::<Paxos>(it.id).expect("it runs Paxos"))
}

fn disks(run: &HeadlessRun) -> Vec<Disk> {
    storages(run).map(|storage| storage.disk.clone()).collect()
}

fn learned(run: &HeadlessRun) -> Option<String> {
    storages(run).find_map(|it| Some(it.node.as_ref()?.chosen?.value.label().as_str().to_owned()))
}

/// Messages overtake each other, and many are lost or arrive twice.
fn on_bad_network(mut scenario: Scenario, seed: u64) -> Scenario {
    scenario.seed = seed;
    scenario.config.extend([("retry_ms".to_owned(), 60), ("backoff_ms".to_owned(), 120)]);
    scenario.network.latency_us = [1_000, 40_000];
    (scenario.network.loss_ppm, scenario.network.duplicate_ppm) = (350_000, 50_000);
    scenario
}

/// A moment of a run in which three proposers compete and nodes restart.
fn random_moment(seed: u64, acceptors: u64, rng: &mut KeyedRng) -> (Situation, Vec<Disk>) {
    let mut scenario = on_bad_network(Scenario::plain("paxos", 1).expect("it exists"), seed);
    let [first, second] = if acceptors == 4 { [2, 3] } else { [0, 0] };
    let sizes = [("proposers", 3), ("acceptors", acceptors), ("learners", 0)];
    let knobs = sizes.into_iter().chain([("phase1_quorum", first), ("phase2_quorum", second)]);
    scenario.config.extend(knobs.map(|(id, value)| (id.to_owned(), value)));
    for turn in 0..6 {
        let (at, node) = (Time(1 + rng.below(400_000)), NodeId(rng.below(3 + acceptors) as u32));
        let request = json!({ "propose": VALUES[rng.below(3) as usize] });
        let request = Input::request(NodeId(turn % 3), Some(request));
        let inputs = [Input::Crash { node }, Input::Restart { node }, request];
        scenario.inputs.extend(inputs.map(|input| ScheduledInput { at, after: None, input }));
    }
    let scenario = scenario.checked().expect("it is sound");
    let run = HeadlessRun::of(&scenario, Time(150_000 + rng.below(900_000))).expect("it is sound");
    (Situation::from_world(&scenario, run.world()).expect("it is small"), disks(&run))
}

fn runs() -> u64 {
    all_iterations("FAULTLINE_SITUATIONS", 150)
}

#[test]
fn what_random_runs_reach_is_possible_and_what_they_choose_was_listed() {
    let outcomes = on_all_cores(runs(), |seed| {
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
        let (situation, reached) = random_moment(seed, 3 + seed % 3, &mut rng);
        let (past, text) = (ask(&situation, Question::Possible), situation.to_text());
        assert_eq!(past.verdict, Verdict::Yes, "{text}\n{:?}", past.reasons);
        assert_eq!(disks(&replay(&past)), reached, "{text}");

        let future = ask(&situation, Question::Values);
        let listed = future.facts["answer"].as_array().expect("it is a list");
        assert_eq!(future.facts["undecided"], json!([]), "{text}");
        assert!(listed.is_empty() || listed.contains(&json!(learned(&replay(&future)))), "{text}");
        let mut sequel = on_bad_network(situation.scenario().expect(&text), seed);
        sequel.network.loss_ppm = 150_000;
        let chosen = learned(&HeadlessRun::of(&sequel, Time(1_000_000)).expect(&text));
        assert!(chosen.is_none() || listed.contains(&json!(chosen)), "{text}: {chosen:?}");
        chosen.is_some() && future.remarks.iter().any(|it| it.verdict == Verdict::No)
    });
    let telling = outcomes.iter().filter(|it| **it).count();
    print_result(&format!("Paxos: {} runs, {telling} chose after a value was ruled out", runs()));
    assert!(telling * 10 > outcomes.len());
}

#[test]
fn few_situations_of_five_acceptors_are_undecided() {
    let verdicts = on_all_cores(runs(), |seed| {
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
        let (mut situation, _) = random_moment(seed, 5, &mut rng);
        let (before, rows) = (situation.clone(), situation.table().groups.remove(0).rows);
        while seed % 2 == 1 && situation == before {
            let (row, field) = (rng.below(5) as usize, rng.below(3) as usize);
            let text = match field {
                2 => VALUES[rng.below(3) as usize].to_owned(),
                _ => rng.below(12).to_string(),
            };
            situation.edit(Edit::Set(rows[row].fields[field].place, text)).expect("it fits");
        }
        ask(&situation, Question::Possible).verdict
    });
    let [yes, no, undecided] = [Verdict::Yes, Verdict::No, Verdict::Undecided]
        .map(|verdict| verdicts.iter().filter(|it| **it == verdict).count());
    print_result(&format!("five acceptors: {yes} yes, {no} no, {undecided} undecided"));
    assert!(no > 0 && undecided * 20 < verdicts.len());
}

/// A promise, and a vote for one of two values.
type Acceptor = (u64, Option<(u64, bool)>);

fn sorted(mut acceptors: [Acceptor; 3]) -> [Acceptor; 3] {
    acceptors.sort_unstable();
    acceptors
}

/// Of all states of three acceptors with so many ballots, exactly these must be called possible.
fn assert_possible_are(reached: &BTreeSet<[Acceptor; 3]>, ballots: u64) {
    let mut disks: Vec<Acceptor> = Vec::new();
    for promised in 0..=ballots {
        let votes = (1..=promised).flat_map(|ballot| [Some((ballot, false)), Some((ballot, true))]);
        disks.extend(votes.chain([None]).map(|vote| (promised, vote)));
    }
    let count = disks.len();
    let state = |number: usize| sorted([0, 1, 2].map(|at| disks[number / count.pow(at) % count]));
    let all: BTreeSet<_> = (0..count.pow(3)).map(state).collect();
    assert!(reached.is_subset(&all) && reached.len() > 20 && reached.len() < all.len());
    for_each_on_all_cores(&Vec::from_iter(&all), |state| {
        let lines = state.map(|(promised, vote)| match vote {
            Some((ballot, value)) => format!("{promised} {ballot} {value}"),
            None => promised.to_string(),
        });
        let verdict = ask(&read("paxos", &lines.join("\n")), Question::Possible).verdict;
        let expected = if reached.contains(*state) { Verdict::Yes } else { Verdict::No };
        assert_eq!(verdict, expected, "{state:?}");
    });
    print_result(&format!("{ballots} ballots: {} of {} states occur", reached.len(), all.len()));
}

#[test]
fn the_search_of_messages_reaches_the_same_states_of_three_acceptors() {
    let question = questions("paxos").remove(0);
    let (explorer, setup) = question.setup(usize::MAX).expect("it has its usual bounds");
    let mut search = Search::new(explorer, &setup).expect("the setup is sound");
    while search.work(10_000).is_none() {}
    assert!(matches!(search.work(1), Some(Ending::Exhausted)));
    let mut reached = BTreeSet::new();
    for (storages, _) in search.reached() {
        // The two clients may want any values, including the same one.
        for wishes in [[false, false], [false, true], [true, false], [true, true]] {
            reached.insert(sorted([2, 3, 4].map(|node: usize| {
                let storage: &NodeStorage<Paxos> = storages[node].downcast_ref().expect("Paxos");
                let vote = storage.disk.accepted.map(|vote| {
                    (vote.ballot.0, wishes[usize::from(vote.value.label().as_str() == "red")])
                });
                (storage.disk.promised.0, vote)
            })));
        }
    }
    assert_possible_are(&reached, 2);
}

/// Overwritten votes need more ballots than the search of messages can afford.
#[test]
fn trying_every_ballot_in_turn_reaches_the_same_states_of_three_acceptors() {
    const BALLOTS: u64 = 4;
    let members = |set: u8| (0..3_usize).filter(move |at| set >> at & 1 == 1);
    let mut reached: BTreeSet<[Acceptor; 3]> = BTreeSet::from([[(0, None); 3]]);
    for ballot in 1..=BALLOTS {
        for before in reached.clone() {
            for (promisers, voters) in (0..64_u8).map(|sets| (sets / 8, sets % 8)) {
                let mut after = before;
                members(promisers).for_each(|at| after[at].0 = ballot);
                reached.insert(sorted(after));
                for quorum in [0b011, 0b101, 0b110].into_iter().filter(|it| it & !promisers == 0) {
                    let reported = members(quorum).filter_map(|at| before[at].1).max();
                    for wish in [false, true] {
                        let vote = Some((ballot, reported.map_or(wish, |vote| vote.1)));
                        members(voters).for_each(|at| after[at] = (ballot, vote));
                        reached.insert(sorted(after));
                    }
                }
            }
        }
    }
    assert_possible_are(&reached, BALLOTS);
}
