//! An interactive swarm session: steps forward and back, interventions, undo, and links.

use crate::support::library_scenarios::swarms;
use faultline_analysis::swarm::{SwarmRun, SwarmSession};
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario, link};
use faultline_session::{Command, StoryPhase};
use faultline_sim::swarm::TimeModel;

/// A swarm of the library, small enough to be played many times.
fn small_swarm(scene: &str) -> Scenario {
    let mut scenario = faultline_scenario::library_scenario("rumour", scene).expect("it is there");
    scenario.config.insert("nodes".into(), 2_000);
    scenario
}

fn settle(swarm: &mut SwarmSession) {
    while swarm.work(1_000) {}
}

pub(super) fn apply(swarm: &mut SwarmSession, command: Command) {
    swarm.apply(command).expect("it can be done");
    settle(swarm);
}

pub(super) fn open(scenario: Scenario) -> SwarmSession {
    let mut swarm = SwarmSession::open(scenario).expect("a sound scenario");
    settle(&mut swarm);
    swarm
}

/// Everything that is seen of a slice.
fn visible_state(swarm: &SwarmSession) -> (u32, Vec<u8>, String, String) {
    (swarm.slice(), swarm.cells().collect(), swarm.summary(), swarm.traffic_text())
}

#[test]
fn a_step_back_shows_what_was_there() {
    for scene in ["ten-thousand", "a-quarter-lost"] {
        let mut swarm = open(small_swarm(scene));
        let mut seen = Vec::new();
        while !swarm.ended() {
            seen.push(visible_state(&swarm));
            apply(&mut swarm, Command::StepForward);
        }
        assert!(seen.len() > 12, "{scene} lasts: {}", seen.len());
        for before in seen.into_iter().rev() {
            apply(&mut swarm, Command::StepBack);
            assert_eq!(visible_state(&swarm), before, "{scene}");
        }
    }
}

#[test]
fn an_act_at_a_moment_is_what_it_is_in_a_scenario() {
    for scene in ["ten-thousand", "a-quarter-lost"] {
        let mut swarm = open(small_swarm(scene));
        for _ in 0..9 {
            apply(&mut swarm, Command::StepForward);
        }
        apply(&mut swarm, Command::Intervene(Input::CrashSome { ppm: 500_000 }));
        apply(&mut swarm, Command::Intervene(Input::request(NodeId(7), None)));
        (0..6).for_each(|_| apply(&mut swarm, Command::StepForward));
        let down = swarm.role_counts().last().map(|role_count| role_count.count);
        assert!(down > Some(900), "half of them are down: {down:?}");
        let sent = link::decode(&link::encode(&swarm.scenario_here())).expect("our own link");
        assert_eq!(visible_state(&open(sent)), visible_state(&swarm), "{scene}");
    }
}

#[test]
fn undo_brings_back_what_was_there_and_redo_does_it_again() {
    let mut swarm = open(small_swarm("ten-thousand"));
    for _ in 0..15 {
        apply(&mut swarm, Command::StepForward);
    }
    let untouched = visible_state(&swarm);
    apply(&mut swarm, Command::SeekTime(Time(600_000)));
    apply(&mut swarm, Command::Intervene(Input::CrashSome { ppm: 250_000 }));
    assert_eq!(swarm.end(), 6, "what was counted after it is not so any more");
    apply(&mut swarm, Command::SeekTime(Time(600_000)));
    (0..9).for_each(|_| apply(&mut swarm, Command::StepForward));
    let struck = visible_state(&swarm);
    assert_ne!(struck, untouched);
    apply(&mut swarm, Command::Undo);
    (0..9).for_each(|_| apply(&mut swarm, Command::StepForward));
    assert_eq!(visible_state(&swarm), untouched);
    apply(&mut swarm, Command::Redo);
    (0..9).for_each(|_| apply(&mut swarm, Command::StepForward));
    assert_eq!(visible_state(&swarm), struck);
}

#[test]
fn on_the_way_to_a_far_slice_the_first_one_is_seen() {
    let mut swarm = SwarmSession::open(small_swarm("ten-thousand")).expect("a sound scenario");
    let far = swarm.time_of(20);
    swarm.apply(Command::RunTo(far)).expect("a seek");
    let mut seen = 0;
    while swarm.work(100) {
        seen += u32::from(swarm.slice() == 0 && swarm.cells().count() == 2_000);
    }
    assert!(seen > 10, "{seen}");
    assert_eq!(swarm.slice(), 20);
}

#[test]
fn whatever_is_asked_while_a_slice_is_played_or_painted_comes_out_right() {
    let mut large = small_swarm("ten-thousand");
    large.config.insert("nodes".into(), 10_000);
    for time in [TimeModel::Cycles, TimeModel::EventDriven] {
        large.time = Some(time);
        let at_the_fourth = || {
            let mut swarm = open(large.clone());
            (0..4).for_each(|_| apply(&mut swarm, Command::StepForward));
            swarm
        };
        let mut untouched = at_the_fourth();
        (0..2).for_each(|_| apply(&mut untouched, Command::StepForward));
        for goes in 0..40 {
            let mut swarm = at_the_fourth();
            swarm.apply(Command::StepForward).expect("a step");
            for _ in 0..goes {
                swarm.work(1);
            }
            let fourth = swarm.time_of(4);
            apply(&mut swarm, Command::SeekTime(fourth));
            apply(&mut swarm, Command::Intervene(Input::CrashSome { ppm: 250_000 }));
            apply(&mut swarm, Command::Undo);
            (0..2).for_each(|_| apply(&mut swarm, Command::StepForward));
            assert_eq!(visible_state(&swarm), visible_state(&untouched), "{goes} goes");
        }
    }
}

fn state(swarm: &SwarmSession) -> StoryPhase {
    swarm.story().expect("it has a story").state
}

fn play(swarm: &mut SwarmSession, command: Command) {
    apply(swarm, command);
    for _ in 0..100_000 {
        if !swarm.playing() {
            return;
        }
        swarm.tick(100.0);
        settle(swarm);
    }
    panic!("it does not stop");
}

#[test]
fn a_story_waits_at_its_steps_and_asks_what_the_counts_answer() {
    let mut scenario = small_swarm("ten-thousand");
    scenario.steps.truncate(2);
    // Between two cycles: the step belongs to the later one.
    scenario.steps[1].at_us = Time(850_000);
    let question = r#"{"text":"Do all know it after 25 cycles?","because":"Some never hear it.",
        "answers":[{"text":"All","if":{"at_us":2500000,"role":"removed","nodes":2000}},
                   {"text":"Not all","if":{"at_us":2500000,"role":"susceptible","nodes":1}},
                   {"text":"None"}]}"#;
    scenario.steps[1].question = Some(serde_json::from_str(question).expect("a question"));
    let mut swarm = open(scenario);
    swarm.tell_story();
    assert_eq!((state(&swarm), swarm.opening_command()), (StoryPhase::Continues, None));
    play(&mut swarm, Command::Continue);
    assert_eq!((swarm.slice(), state(&swarm)), (9, StoryPhase::Asks));
    for command in [Command::Play, Command::StepForward, Command::End, Command::NextMark] {
        play(&mut swarm, command.clone());
        assert!(swarm.slice() <= 9, "{command:?} shows the answer");
    }
    play(&mut swarm, Command::SeekTime(Time(900_000)));
    play(&mut swarm, Command::Answer(0));
    let step = swarm.story().and_then(|mut story| story.steps.pop()).expect("a step");
    assert_eq!(step.question.and_then(|it| it.outcome).map(|(right, _)| right), Some(1));
    assert!(swarm.slice() > 15);
    assert_eq!(state(&swarm), StoryPhase::Ended);
    apply(&mut swarm, Command::PreviousStep);
    assert_eq!(swarm.slice(), 9);
    apply(&mut swarm, Command::PreviousStep);
    assert_eq!((swarm.slice(), state(&swarm)), (0, StoryPhase::Continues));
}

#[test]
fn a_swarm_is_asked_only_what_its_counts_can_tell() {
    let with_question = |condition: &str| {
        let mut scenario = small_swarm("ten-thousand");
        scenario.steps[3].question = None;
        let json = scenario.to_json();
        let question = format!(
            r#""at_us":1700000,"question":{{"text":"?","because":"!","answers":[
                {{"text":"yes","if":{condition}}},{{"text":"no"}}]}}"#
        );
        let changed = json.replacen(r#""at_us":1700000"#, &question, 1);
        assert_ne!(changed, json);
        Scenario::from_json(&changed).and_then(SwarmSession::open).map(|_| ())
    };
    let count = r#"{"at_us":2500000,"role":"removed","nodes":9}"#;
    with_question(count).expect("it can be counted");
    let field = r#"{"at_us":2500000,"node":"n1","field":"role","value":"removed"}"#;
    let error = with_question(field).expect_err("no single node is known").to_string();
    assert!(error.contains("steps: number 4: question: answers: number 1: if: a swarm"), "{error}");
}

#[test]
fn an_intervention_leaves_the_story_and_there_is_a_way_back() {
    let mut swarm = open(small_swarm("ten-thousand"));
    swarm.tell_story();
    let steps = swarm.scenario().steps;
    apply(&mut swarm, Command::RunTo(steps[1].at_us));
    let before = visible_state(&swarm);
    apply(&mut swarm, Command::Intervene(Input::CrashSome { ppm: 250_000 }));
    assert_eq!(state(&swarm), StoryPhase::Continues, "it acts in the next slice");
    apply(&mut swarm, Command::StepForward);
    assert_eq!(state(&swarm), StoryPhase::Left(true));
    let sent = swarm.scenario().steps;
    assert!(!sent.is_empty() && sent.len() < steps.len(), "a link has the steps before it");
    apply(&mut swarm, Command::ReturnToStory);
    assert_eq!((visible_state(&swarm), state(&swarm)), (before, StoryPhase::Continues));
    assert_eq!(swarm.scenario().steps, steps);
}

#[test]
fn it_plays_by_itself_and_stops_at_the_end() {
    let mut swarm = open(small_swarm("ten-thousand"));
    swarm.apply(Command::Tempo(swarm.tempo(30.0))).expect("a tempo");
    swarm.apply(Command::Play).expect("play");
    let mut frames = 0;
    while swarm.playing() {
        swarm.tick(16.0);
        settle(&mut swarm);
        frames += 1;
        assert!(frames < 2_000, "it ends");
    }
    assert!(swarm.ended() && frames > 30, "{frames}");
    let run = SwarmRun::of(&small_swarm("ten-thousand"), Time(10_000_000)).expect("a swarm");
    assert_eq!(swarm.slices(), run.slices());
}

#[test]
fn a_swarm_that_has_ended_plays_again_from_the_start() {
    let mut swarm = open(small_swarm("ten-thousand"));
    apply(&mut swarm, Command::RunTo(Time(10_000_000)));
    assert!(swarm.ended());
    swarm.apply(Command::SeekTime(swarm.time_of(0))).expect("the first slice exists");
    apply(&mut swarm, Command::Play);
    assert!(swarm.playing() && swarm.slice() == 0);
}

#[test]
fn without_time_there_is_a_limit_of_nodes_and_it_names_the_key() {
    let mut scenario = Scenario::plain("rumour", 1).expect("the protocol exists");
    scenario.config.insert("nodes".into(), 100_000);
    let said = scenario.check().expect_err("too many for a world").to_string();
    assert!(said.contains("time = \"cycles\"") && said.contains("more than 1000"), "{said}");
    scenario.time = Some(TimeModel::EventDriven);
    scenario.check().expect("a swarm of them is sound");
    scenario.config.insert("nodes".into(), 1_000_001);
    let said = scenario.check().expect_err("too many for a swarm").to_string();
    assert!(said.contains("it goes from 2 to 1000000"), "{said}");
}

#[test]
fn what_a_swarm_cannot_do_a_scenario_is_refused_for() {
    let refused = |change: fn(&mut Scenario)| {
        let mut scenario = small_swarm("ten-thousand");
        change(&mut scenario);
        scenario.check().expect_err("a swarm cannot do that").to_string()
    };
    let raft = refused(|scenario| {
        *scenario = Scenario::plain("raft", 1).expect("the protocol exists");
        scenario.time = Some(TimeModel::Cycles);
    });
    assert!(raft.contains("raft cannot run as a swarm"), "{raft}");
    let slices = refused(|scenario| scenario.time = None);
    assert!(slices.contains("slice_us") || slices.contains("more than 1000"), "{slices}");
    let short = refused(|scenario| scenario.slice_us = Some(faultline_kernel::Span(1)));
    assert!(short.contains("slice_us: 1us is"), "{short}");
    let named = refused(|scenario| scenario.inputs[0].after = Some(3));
    assert!(named.contains("numbers no events"), "{named}");
    let held = refused(|scenario| scenario.inputs[0].input = Input::Hold { on: true });
    assert!(held.contains("cannot name single messages"), "{held}");
    let moment = refused(|scenario| scenario.check = Some("0".into()));
    assert!(moment.contains("check: a swarm keeps counts"), "{moment}");
}

#[test]
fn a_swarm_is_opened_as_a_swarm_session_and_nothing_else() {
    for (id, scenario) in swarms() {
        assert!(faultline_session::Session::open(scenario.clone()).is_err(), "{id}");
        assert!(faultline_session::HeadlessRun::begin(&scenario, true).is_err(), "{id}");
        assert_eq!(link::decode(&link::encode(&scenario)), Ok(scenario), "{id}");
    }
    let world = faultline_scenario::default_scenario().expect("the library is not empty");
    assert!(SwarmSession::open(world.clone()).is_err() && SwarmRun::begin(&world).is_err());
}
