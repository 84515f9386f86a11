//! Every step of a tour can be changed and returned to, and no plan takes a reader's fault back.

use super::tours::{STAGE, scripts, tours};
use crate::support::random_commands::{open, settle};
use crate::support::reading::{at_step, intervene, state};
use faultline_explain::playground;
use faultline_kernel::playground::Tone;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario, link, script};
use faultline_session::captions::{ReaderState, Telling};
use faultline_session::{Command, Session, TaskState, Tempo, describe, saved};
use faultline_sim::{Condition, MessageScope, Override, ScheduledInput};
use serde_json::{Value, json};

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
/// By day, every second script is read.
const STRIDE: usize = if cfg!(feature = "full") { 1 } else { 2 };

fn apply(session: &mut Session, command: Command) {
    session.apply(command).unwrap();
    settle(session);
}

fn play_on(session: &mut Session) {
    apply(session, Command::RunTo(Time(session.timeline().moment().time.0 + 200_000)));
}

fn telling(session: &Session) -> Telling {
    Telling::of(session).unwrap()
}

/// Presses a clicker until the story rests again. Returns whether it had anything more.
fn turn(session: &mut Session) -> bool {
    let is_used = session.turn_page(true).unwrap();
    settle(session);
    is_used && (!session.playback().playing() || turn(session))
}

fn change_and_return(session: &mut Session, name: &str) {
    let seen = |it: &Session| {
        (
            it.timeline().moment(),
            telling(it),
            it.story().results_revision(),
            describe::branches(it.timeline()).len(),
        )
    };
    let (before, picture) = (seen(session), describe::picture(session, STAGE));
    for input in [Input::Crash { node: N1 }, Input::Loss { ppm: 100_000 }] {
        intervene(session, input);
        play_on(session);
    }
    assert_eq!(telling(session).state, ReaderState::Changed, "{name}");
    assert_eq!(session.story().what_if_start(), Some(before.0.events), "{name}");
    assert!(
        session.timeline().moment().time.0 >= before.0.time.0 + 400_000,
        "{name} does not play on"
    );
    assert_eq!(describe::scene(session.timeline()).nodes[0].condition, Condition::Down, "{name}");
    assert!(turn(session), "{name}");
    assert_eq!(seen(session), before, "{name}");
    assert!(describe::picture(session, STAGE) == picture, "{name} has another picture");
}

#[test]
fn every_step_of_every_tour_can_be_changed_and_returned_to() {
    for tour in tours() {
        for scenario in scripts(&tour).into_iter().step_by(STRIDE) {
            let (mut session, mut changed) = (at_step(&scenario, 0), Vec::new());
            loop {
                let now = telling(&session);
                // The step of a task is changed once the clicker has solved it.
                if now.state != ReaderState::Task {
                    let name = format!("{tour}, {}, step {}", scenario.title, now.step());
                    change_and_return(&mut session, &name);
                    changed.push(scenario.steps[now.step()].at_us);
                }
                if now.state == ReaderState::Asks {
                    apply(&mut session, Command::Answer(0));
                    assert!(!session.playback().playing() || turn(&mut session));
                } else if !turn(&mut session) {
                    break;
                }
            }
            let is_whole = scenario.steps.iter().all(|step| changed.contains(&step.at_us));
            assert!(is_whole, "{tour}, {}", scenario.title);
        }
    }
}

#[test]
fn the_link_to_a_what_if_is_short_and_opens_with_or_without_its_tour() {
    /// `LINK_CHARS_MAX` of the page's QR code, less an address.
    const CHARS_MAX: usize = 950;
    let mut lengths = Vec::new();
    for tour in tours() {
        for (index, story) in scripts(&tour).into_iter().enumerate().step_by(STRIDE) {
            let last = story.steps.iter().rposition(|step| step.task.is_none());
            let Some(step) = last else { continue };
            let mut session = at_step(&story, step);
            intervene(&mut session, Input::Crash { node: N1 });
            play_on(&mut session);
            let (sent, name) =
                (saved::scenario_for_link(session.timeline()), format!("{tour}, script {index}"));
            let short = link::of_what_if(&sent, &tour, index).expect(&name);
            assert_eq!(link::tour_of_what_if(&short), Some((tour.clone(), index)));
            let alone = link::decode(&short).expect(&name);
            for run in [link::as_what_if(&alone, &story).expect(&name), alone.clone()] {
                let opened = open(&run);
                assert_eq!(
                    (opened.timeline().moment(), opened.timeline().notice()),
                    (session.timeline().moment(), None),
                    "{name}"
                );
                assert_eq!(saved::scenario_for_link(opened.timeline()).check, sent.check, "{name}");
            }
            assert_eq!(link::as_what_if(&alone, &Scenario { seed: 99_999, ..story }), None);
            lengths.push(short.len());
        }
    }
    let fitting = lengths.iter().filter(|length| **length <= CHARS_MAX).count();
    lengths.sort_unstable();
    println!("{fitting} of {} fit; the median is {}", lengths.len(), lengths[lengths.len() / 2]);
    assert!(fitting * 10 >= lengths.len() * 9, "{lengths:?}");
}

#[test]
fn a_what_if_of_a_tour_shows_hidden_parts_and_outlasts_a_look_at_its_past() {
    let text = "raft 3\nhide everything\n> One.\nn1 times out\nwrite x=1 at n1\n> Two.";
    let mut scenario = script::play(text).into_scenario().unwrap();
    scenario.staging.is_in_tour = true;
    let mut session = at_step(&scenario, 1);
    let has_log = |it: &Session| {
        super::pictures::texts(&describe::picture(it, STAGE), |_| true).contains(&"x=1")
    };
    let before = telling(&session);
    assert!(!has_log(&session));
    intervene(&mut session, Input::Crash { node: N2 });
    assert!(has_log(&session));
    apply(&mut session, Command::SeekTime(Time::ZERO));
    assert_eq!(telling(&session).state, ReaderState::Changed);
    apply(&mut session, Command::ReturnToStory);
    assert_eq!(telling(&session), before);
}

#[test]
fn a_message_that_a_script_holds_back_does_not_slow_a_what_if_down() {
    let text = "raft 3\nn1 times out\nwrite x=1 at n1\n  AppendEntries is late\n> It waits.";
    let mut session = at_step(&script::play(text).into_scenario().unwrap(), 0);
    let left_at = session.timeline().moment().time;
    intervene(&mut session, Input::Crash { node: N1 });
    apply(&mut session, Command::Tempo(Tempo::Adaptive));
    apply(&mut session, Command::Play);
    for _ in 0..200 {
        session.tick(16.0);
    }
    assert!(
        session.timeline().moment().time.since(left_at).0 > 100_000,
        "{:?}",
        session.timeline().moment()
    );
}

#[test]
fn a_what_if_is_not_blamed_for_an_earlier_violation() {
    let text = "primarybackup primary n1, backups n2 n3, view service M\nset asynchronous\n\
        set local_reads\nwait 500ms\nwrite x=1 at n1\n  update to n3 is late\nread x at n3\n> Old.";
    let mut session = at_step(&script::play(text).into_scenario().unwrap(), 0);
    let tone = |it: &Session| playground::narration_of(it, None).unwrap().explanation.unwrap().tone;
    assert_eq!(tone(&session), Tone::Broken);
    intervene(&mut session, Input::Crash { node: N1 });
    play_on(&mut session);
    assert_ne!(tone(&session), Tone::Broken);
}

#[test]
fn an_answer_that_was_shown_is_still_there_after_a_what_if() {
    let text = "raft A B C\nask Who leads?\n- A if A is leader\n- B\nbecause A is first.\n\
        A times out\n> A leads.";
    let mut session = at_step(&script::play(text).into_scenario().unwrap(), 0);
    turn(&mut session);
    apply(&mut session, Command::PreviousStep);
    let before = telling(&session).question.unwrap();
    assert!(before.outcome.is_some());
    intervene(&mut session, Input::Crash { node: N1 });
    apply(&mut session, Command::Play);
    apply(&mut session, Command::ReturnToStory);
    assert_eq!(telling(&session).question, Some(before));
}

/// A story with one step, after which this input is planned.
fn story(mut planned: Value, exercise: Option<Value>) -> Scenario {
    planned["at_us"] = 100_000.into();
    let mut step = json!({"at_us": 10_000, "text": "Five servers."});
    if let Some(exercise) = exercise {
        step["exercise"] = exercise;
    }
    let all = json!({"format": 1, "protocol": "raft", "version": 2, "seed": 4,
        "inputs": [planned], "steps": [step]});
    Scenario::from_json(&all.to_string()).unwrap()
}

fn faults(session: &Session) -> (Condition, Vec<Vec<NodeId>>, [bool; 2]) {
    let scene = describe::scene(session.timeline());
    let cuts =
        [(N1, N2), (N2, N1)].map(|it| session.timeline().simulated_network().cuts().contains(&it));
    (scene.nodes[0].condition, scene.sides, cuts)
}

#[test]
fn the_plan_of_a_story_takes_no_fault_of_its_reader_back() {
    let cut_link = Input::CutLink { from: N1, to: N2, both: true };
    for (fault, planned) in [
        (Input::Crash { node: N1 }, json!({"do": "restart", "node": "n1"})),
        (Input::Pause { node: N1 }, json!({"do": "resume", "node": "n1"})),
        (Input::cut(&[vec![N1]]), json!({"do": "heal"})),
        (cut_link.clone(), json!({"do": "heal"})),
        (cut_link, json!({"do": "heal-link", "from": "n2", "to": "n1"})),
    ] {
        let story = story(planned, None);
        let mut session = at_step(&story, 0);
        intervene(&mut session, Input::Crash { node: NodeId(4) });
        let with_plan = saved::scenario(session.timeline()).branches;
        assert_eq!(
            with_plan[0].inputs.last(),
            story.inputs.last(),
            "another fault leaves the plan"
        );
        intervene(&mut session, fault.clone());
        let made = faults(&session);
        apply(&mut session, Command::Undo);
        assert_eq!(saved::scenario(session.timeline()).branches, with_plan, "{fault:?}");
        apply(&mut session, Command::Redo);
        let mut shared = open(&link::decode(&saved::fragment(session.timeline())).unwrap());
        // Earlier releases have written the whole plan into the branch.
        let mut former = saved::scenario(session.timeline());
        former.branches[0].inputs.extend(story.inputs.clone());
        let mut former = open(&former);
        for run in [&mut session, &mut shared, &mut former] {
            run.tell_story();
            play_on(run);
        }
        assert_eq!([&faults(&session), &faults(&shared)], [&made; 2], "{fault:?}");
        assert_ne!(faults(&former), made, "{fault:?}");
        assert_eq!(saved::scenario(session.timeline()).inputs, story.inputs);
    }
}

fn node(number: u32) -> NodeId {
    NodeId(number - 1)
}

fn cut_link(from: u32, to: u32, both: bool) -> Input {
    Input::CutLink { from: node(from), to: node(to), both }
}

/// A partition such as `12|345`.
fn wall(text: &str) -> Input {
    let side = |side: &str| side.chars().map(|it| node(it.to_digit(10).unwrap())).collect();
    Input::cut(&Vec::from_iter(text.split('|').map(side)))
}

/// The sides and the cut links at this time, as in `12|345 4>5`, in the run and from its link.
fn network_at(session: &mut Session, millis: u64) -> String {
    apply(session, Command::RunTo(Time(millis * 1_000)));
    let shared = open(&link::decode(&saved::fragment(session.timeline())).unwrap());
    let [own, shared] = [&*session, &shared].map(|run| {
        let number = |node: &NodeId| (node.0 + 1).to_string();
        let (mut sides, absent) =
            (describe::scene(run.timeline()).sides, run.timeline().absent_nodes());
        sides.iter_mut().for_each(|side| side.retain(|node| !absent.contains(node)));
        let mut sides =
            Vec::from_iter(sides.iter().map(|it| String::from_iter(it.iter().map(number))));
        sides.sort();
        let mut parts = vec![sides.join("|")];
        let network = run.timeline().simulated_network();
        parts.extend(network.cuts().iter().map(|(from, to)| number(from) + ">" + &number(to)));
        parts.join(" ").trim().to_owned()
    });
    assert_eq!(own, shared);
    own
}

#[test]
fn the_partition_of_a_story_comes_and_heals_and_only_the_readers_cuts_stay() {
    let story = faultline_scenario::library_scenario("raft", "two-sides").unwrap();
    let heal_link = Input::HealLink { from: node(4), to: node(5), both: true };
    for (step, moves, during, afterwards) in [
        (0, vec![cut_link(4, 5, true)], "12|345 4>5 5>4", "4>5 5>4"),
        (1, vec![cut_link(1, 2, false), cut_link(3, 4, false)], "12|345 1>2 3>4", "1>2 3>4"),
        (0, vec![cut_link(4, 5, true), heal_link], "12|345", ""),
        (0, vec![wall("5")], "12|34|5", "1234|5"),
        (1, vec![wall("12|34|5")], "12|34|5", "1234|5"),
        (1, vec![wall("12|34|5"), wall("12|345")], "12|345", ""),
        (1, vec![wall("123|45")], "123|45", "123|45"),
        (0, vec![wall("5"), cut_link(3, 4, false), Input::Heal], "12|345", ""),
    ] {
        let mut session = at_step(&story, step);
        moves.iter().for_each(|input| intervene(&mut session, input.clone()));
        let seen = [800, 1_000].map(|millis| network_at(&mut session, millis));
        assert_eq!(seen, [during, afterwards], "{moves:?}");
    }
}

/// A script whose timers run, with a step before its faults and one while they last.
fn planned(origin: &str, faults: &str, repairs: &str) -> Scenario {
    let text = format!(
        "from {origin}\nat 50ms\n> Before.\nat 100ms {faults}\nat 150ms\n> During.\n\
         at 300ms {repairs}\nat 400ms\n> After."
    );
    script::play(&text).into_scenario().unwrap()
}

#[test]
fn the_links_that_a_script_has_cut_heal_beside_the_readers_cuts() {
    let (by_heal, by_name) = ("heal", "heal n1 from n2");
    for (origin, repair, step, fault, afterwards) in [
        ("multipaxos/sandbox", by_heal, 0, cut_link(2, 3, false), "2>3"),
        ("raft/sandbox", by_heal, 1, wall("3"), "1245|3"),
        ("chain/sandbox", by_name, 1, cut_link(3, 1, false), "3>1"),
        ("paxos/sandbox", by_name, 0, cut_link(2, 1, false), "2>1"),
    ] {
        let mut session = at_step(&planned(origin, "cut n1 from n2", repair), step);
        intervene(&mut session, fault);
        assert!(network_at(&mut session, 200).contains("1>2 2>1"), "{origin}");
        assert_eq!(network_at(&mut session, 400), afterwards, "{origin}");
    }
    // Ending the reader's partition cuts the story's link again, which does not make it theirs.
    let story = planned("raft/sandbox", "cut n1 from n2", by_heal);
    let mut session = at_step(&story, 1);
    intervene(&mut session, wall("3"));
    let inputs = faultline_session::moves::end_partition(&session);
    apply(&mut session, Command::InterveneAll(inputs));
    assert_eq!([200, 400].map(|millis| network_at(&mut session, millis)), ["1>2 2>1", ""]);
}

#[test]
fn a_fault_without_effect_leaves_the_repair_to_the_story() {
    for fault in [Input::Pause { node: N1 }, Input::Crash { node: N1 }] {
        let mut session = at_step(&planned("raft/sandbox", "crash n1", "restart n1"), 1);
        intervene(&mut session, fault);
        play_on(&mut session);
        assert_eq!(faults(&session).0, Condition::Up);
    }
}

#[test]
fn a_story_leaves_a_lossy_node_to_the_reader_who_has_made_it_so() {
    let loss = |node, ppm| Input::Override(Override::Loss(MessageScope::Node(node), ppm));
    let mut story = story(json!({"do": "heal"}), None);
    let planned = story.inputs.remove(0);
    for (at, input) in
        [(0, loss(N2, Some(9))), (100_000, loss(N1, None)), (100_000, loss(N2, None))]
    {
        story.inputs.push(ScheduledInput { at: Time(at), input, ..planned.clone() });
    }
    let mut session = at_step(&story, 0);
    intervene(&mut session, loss(N1, Some(7)));
    play_on(&mut session);
    let rate = |from| session.timeline().simulated_network().config_for(from, node(5)).loss_ppm;
    assert_eq!([N1, N2].map(rate), [7, 0]);
}

#[test]
fn a_task_keeps_the_plan_against_which_its_solutions_were_stored() {
    let task = json!({"text": "Get a leader.", "goal": {"role": "leader"}});
    let mut session = at_step(&story(json!({"do": "restart", "node": "n1"}), Some(task)), 0);
    intervene(&mut session, Input::Crash { node: N1 });
    assert_eq!((state(&session), session.story().what_if_start()), (TaskState::Watching, None));
    play_on(&mut session);
    assert_eq!(faults(&session).0, Condition::Up);
}
