//! `at`: a line at a time, which does what a reader's action at that moment does.

use super::{holds, only_remark, run};
use crate::parallel::for_each_on_all_cores;
use crate::support::iterations::iterations;
use crate::support::random_commands::open;
use crate::support::random_script::random_script;
use crate::support::random_timed_script::random_timed_script;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::{Input, Scenario, script};
use faultline_script::RemarkKind;
use faultline_session::{Command, HeadlessRun, Session, saved};
use faultline_sim::EventKind;

const ELECTION: &str = "raft A B C\nA times out\n";

/// The events of the protocol up to a time.
pub(super) fn events(scenario: &Scenario, until: Time) -> Vec<(Time, EventKind, u8, u32)> {
    let mut run = HeadlessRun::begin(scenario, true).expect("it was accepted");
    run.play_until(until);
    let all = run.log().iter_from(0).filter(|it| it.kind() != EventKind::Input);
    all.map(|it| (it.time, it.kind(), it.subkind(), it.node)).collect()
}

pub(super) fn execute(session: &mut Session, command: Command) {
    session.apply(command).expect("it can be done");
    while session.work(100_000) {}
}

#[test]
fn an_action_interrupts_a_line_and_starts_the_timers_as_a_reader_does() {
    let text = format!("{ELECTION}write x=1 at A\nwait 100ms\n> The end.\n");
    for (lines, us) in [(2, 9_000), (2, 31_250), (3, 62_000), (4, 120_001)] {
        let mut session = open(&holds(&text));
        execute(&mut session, Command::RunTo(Time(400_000)));
        execute(&mut session, Command::SeekTime(Time(us)));
        execute(&mut session, Command::Intervene(Input::Crash { node: NodeId(0) }));
        let by_hand = saved::scenario(session.timeline()).current_branch().expect("it is sound");
        let start = String::from_iter(text.split_inclusive('\n').take(lines));
        let written = holds(&format!("{start}at {us}us crash A\nat 2s\nexpect a leader"));
        assert_eq!(events(&written, Time(2_000_000)), events(&by_hand, Time(2_000_000)), "{us}");
        assert!(written.inputs.iter().all(|it| it.after.is_none()), "they are the story's own");
    }
}

#[test]
fn a_step_places_an_action_among_the_events_of_its_instant() {
    for (step, arrived) in [("", 0), ("step 0", 0), ("step 1", 1), ("step 2", 2)] {
        let scenario = holds(&format!("{ELECTION}at 15ms {step} crash B C"));
        let stored = Scenario::from_json(&scenario.to_json()).expect("it is sound");
        let all = events(&stored, Time(15_000));
        assert_eq!(all.iter().filter(|it| it.1 == EventKind::Deliver).count(), arrived, "{step}");
    }
}

#[test]
fn captions_and_checks_are_at_the_very_time() {
    let scenario = holds(&format!(
        "{ELECTION}at 12.5ms\n> Asked.\nexpect A is candidate\nAt 30 ms: crash B # now\n\
         > Down.\nexpect A is leader\nat 1s\n> Later."
    ));
    let times = Vec::from_iter(scenario.steps.iter().map(|step| step.at_us.0));
    assert_eq!((times, scenario.default_end()), (vec![12_500, 30_000, 1_000_000], Time(1_000_000)));
}

#[test]
fn a_time_within_a_line_does_not_change_the_run() {
    let count = iterations("FAULTLINE_SCRIPTS", 20);
    let tried = for_each_on_all_cores(&Vec::from_iter(0..count), |number| {
        let text = random_script(*number * 5);
        let (played, mut lines) =
            (script::play(&text), Vec::from_iter(text.lines().map(str::to_owned)));
        let mut tried = 0;
        for pair in played.lines.windows(2).skip(3).filter(|it| it[1].at.0 > it[0].at.0 + 9_000) {
            let fates = lines[pair[1].number..].iter().take_while(|it| it.starts_with(' ')).count();
            let time = format!("\nat {}us", pair[1].at.0 - 2_000);
            lines[pair[1].number - 1 + fates].push_str(&time);
            tried += 1;
        }
        let timed = lines.join("\n");
        let inputs = script::play(&timed).into_scenario().expect(&timed).inputs;
        assert_eq!(Some(inputs), played.scenario.map(|it| it.inputs), "{timed}");
        tried
    });
    assert!(tried.iter().sum::<u64>() > count);
}

#[test]
fn random_timed_scripts_store_the_run_that_was_played() {
    let count = usize::try_from(iterations("FAULTLINE_SCRIPTS", 44)).expect("it is small");
    for_each_on_all_cores(&Vec::from_iter(0..count), |number| {
        let text = random_timed_script(*number);
        assert!(script::is_script(&text), "{text}");
        let scenario = script::play(&text).into_scenario().expect(&text);
        // The last line finds every step of its instant in the stored run too.
        let end = scenario.default_end().0 + 1;
        let text = format!("{text}at {end}us partition n1 | n2\n");
        let scenario = script::play(&text).into_scenario().expect(&text);
        let mut run = run(&scenario);
        run.play_until(Time(end + 200_000));
        let last = run.log().iter_from(0).last().expect("it has events").time;
        let steps = run.log().iter_from(0).filter(|it| it.time == last && it.begins_step()).count();
        let beyond = script::play(&format!("{text}at {}us step 9999 heal", last.0));
        let error = &beyond.error().expect(&text).text;
        assert!(
            text.contains("is late") || error.ends_with(&format!("is {steps}")),
            "{text}{error}"
        );
    });
}

#[test]
fn a_wrong_time_is_an_error_at_its_line() {
    for (lines, reason) in [
        ("at 300ms crash B\nat 250ms", "backwards to 250ms: line 3 is at 300ms"),
        ("crash B\nat 20ms restart B", "backwards to 20ms: line 3 is at 50ms"),
        ("at 15ms step 2 crash B\nat 15ms step 1 crash C", "backwards"),
        ("at 15ms step 3 crash B", "15ms has no step 3; its last is 2"),
        ("at 15ms step 1", "one has to follow"),
        ("at 15ms step 99999999999 heal", "no number of steps"),
        ("at 250 crash B", "nearest valid line is “at 250ms crash B”"),
        ("at 250ms crsh B", "nearest valid line is “at 250ms crash B”"),
        ("at 250ms wait 1s", "a line of its own"),
        ("at 250ms expect a leader", "a line of its own"),
        ("at 1ms at 2ms heal", "only one time"),
        ("at 4000s", "3600 s at most"),
        ("at 50ms crash B\nat 3600s", "too long"),
        ("at 250ms restart B", "B is running at this point"),
        ("from raft/sandbox", "has to be the first line"),
    ] {
        let text = [ELECTION, lines].concat();
        let error = only_remark(&text, RemarkKind::Error, text.lines().count());
        assert!(error.contains(reason), "{lines}: {error}");
    }
}

#[test]
fn a_loss_that_an_action_forestalls_is_reported() {
    let text = format!("{ELECTION}everything to B is lost\nat 7ms crash C");
    assert!(only_remark(&text, RemarkKind::Warning, 2).contains("the action at 7ms"));
}

#[test]
fn an_editor_knows_the_words_of_timed_lines() {
    let text = "from raft/sandbox\nat 2ms step 1 crash n2\nat 90 ms write x=1\nat 1s # crash";
    let keywords = Vec::from_iter(script::outline(text).into_iter().map(|line| line.keywords));
    assert_eq!(keywords, [vec![0], vec![0, 2, 4], vec![0, 3], vec![0]]);
    let offers = |above, start, it: &str| script::suggestions(above, start).contains(&it.into());
    assert!(offers(text, "at 2s cr", "crash") && !offers(text, "at 2s e", "expect"));
    assert!(offers("", "from ra", "raft/sandbox"));
    assert_eq!(script::continuation("", "from ra"), faultline_script::Continuation::RequiredWords);
}
