//! What a written-down run looks like, and what is refused.

use super::reader::Reader;
use super::{apply, hidden_inputs, written};
use faultline_explain::playground;
use faultline_kernel::{NodeId, Span, SpanRange, Time};
use faultline_lab::writing::{check_kind, write_down};
use faultline_scenario::{Input, library_scenario, script};
use faultline_session::{Command, Session};
use faultline_sim::Override;
use serde_json::json;

const N1: NodeId = NodeId(0);

fn raft() -> Session {
    Reader::of(library_scenario("raft", "sandbox").unwrap(), 0).session
}

fn of_script(text: &str) -> Session {
    let mut session = Reader::of(script::play(text).into_scenario().unwrap(), 0).session;
    session.tell_story();
    session
}

fn act(session: &mut Session, us: u64, input: Input) {
    apply(session, Command::RunTo(Time(us)));
    apply(session, Command::Intervene(input));
}

fn actions(text: &str) -> Vec<&str> {
    text.lines().filter(|line| line.starts_with("at ") && line.split(' ').count() > 2).collect()
}

#[test]
fn times_are_rounded_unless_the_run_depends_on_them() {
    let mut session = raft();
    let sides = [(0..2).map(NodeId).collect(), (2..5).map(NodeId).collect()];
    act(&mut session, 200_017, Input::cut(&sides));
    act(&mut session, 250_125, Input::request(N1, Some(json!({ "put": "x", "value": 1 }))));
    act(&mut session, 699_983, Input::Heal);
    apply(&mut session, Command::RunTo(Time(900_000)));
    let text = written(&session).unwrap();
    assert!(text.starts_with("from raft/sandbox\n") && text.contains("\n> "), "{text}");
    let lines =
        ["at 200ms partition n1 n2 | n3 n4 n5", "at 250.125ms write x=1 at n1", "at 700ms heal"];
    assert_eq!(actions(&text), lines);
    assert_eq!(written(&of_script(&text)).unwrap(), text);
}

#[test]
fn the_speed_of_disks_is_written_in_words() {
    let mut session = of_script("from raft/sandbox\nset disk = 3ms");
    act(&mut session, 100_000, Input::Disk { min_us: 1_000, max_us: 2_000 });
    let own = SpanRange::new(Span(30_000), Span(30_000));
    act(&mut session, 200_000, Input::Override(Override::Disk(N1, Some(own))));
    let text = written(&session).unwrap();
    let lines = ["at 100ms disks take 1ms to 2ms", "at 200ms the disk of n1 takes 30ms"];
    assert_eq!(actions(&text), lines);
    let mut scenario = library_scenario("raft", "sandbox").unwrap();
    scenario.network.disk_us = [3_000, 4_000];
    let text = written(&Reader::of(scenario, 0).session).unwrap();
    assert!(text.starts_with("from raft/sandbox\nset disk = 3ms to 4ms\n"), "{text}");
}

#[test]
fn only_a_rare_input_stays_inside_from() {
    let (mut session, rare) = (raft(), Input::CrashSome { ppm: 400_000 });
    act(&mut session, 100_000, rare.clone());
    act(&mut session, 200_000, Input::Crash { node: N1 });
    let text = written(&session).unwrap();
    assert_eq!(hidden_inputs(&text), [(Time(100_000), rare)]);
    assert_eq!(actions(&text), ["at 2ms n1 times out", "at 200ms crash n1"]);
}

#[test]
fn a_what_if_keeps_the_lines_so_far_and_the_arrival_of_a_late_message() {
    let so_far =
        "raft A B C\n# The election\nA times out\n  RequestVote to C is late\n> A leads.\n";
    let mut session = of_script(&format!("{so_far}write x=1\ndeliver\n> C hears of it."));
    let step = session.timeline().opened_scenario().steps[0].at_us;
    act(&mut session, step.0, Input::Crash { node: NodeId(1) });
    apply(&mut session, Command::RunTo(Time(300_000)));
    let text = written(&session).unwrap();
    let [arrival, crash] = actions(text.strip_prefix(so_far).expect(&text))[..] else {
        panic!("{text}")
    };
    assert!(arrival.contains("RequestVote from A to C arrives at"), "{text}");
    assert!(crash.ends_with(" crash B") && !text.contains("write x=1"), "{text}");
}

#[test]
fn a_what_if_leaves_out_a_line_about_messages_that_it_has_prevented() {
    let so_far = "raft A B C\nat 10ms A times out\n";
    let mut session =
        of_script(&format!("{so_far}  RequestVote to C takes 4ms\nat 16ms\n> A asks."));
    act(&mut session, 12_000, Input::Crash { node: NodeId(1) });
    apply(&mut session, Command::RunTo(Time(100_000)));
    let text = written(&session).unwrap();
    assert_eq!(actions(text.strip_prefix(so_far).expect(&text)), ["at 12ms crash B"]);
}

#[test]
fn a_what_if_before_the_last_wait_keeps_the_arrival_of_a_late_message() {
    let so_far = "raft A B C\nA times out\n  RequestVote to C is late\n> A leads.\n";
    let mut session = of_script(&format!("{so_far}wait 1ms"));
    let step = session.timeline().opened_scenario().steps[0].at_us;
    act(&mut session, step.0, Input::Crash { node: NodeId(1) });
    apply(&mut session, Command::RunTo(Time(300_000)));
    let text = written(&session).unwrap();
    assert!(text.starts_with(so_far) && text.contains("from A to C arrives at"), "{text}");
}

#[test]
fn a_what_if_can_follow_the_end_of_a_script_or_an_earlier_what_if() {
    let mut text = "raft A B C\nA times out\n> A leads.\n".to_owned();
    for (us, input) in
        [(203_000, Input::Crash { node: N1 }), (900_000, Input::Restart { node: N1 })]
    {
        let mut session = of_script(&text);
        act(&mut session, us, input);
        let longer = written(&session).unwrap();
        assert!(longer.starts_with(&text), "{longer}");
        text = longer;
    }
    assert_eq!(actions(&text)[1..], ["at 203ms crash A", "at 900ms restart A"]);
}

#[test]
fn a_line_whose_message_is_gone_after_an_edit_is_an_error() {
    let line = "at 5ms drop RequestVote from n1 to n2";
    assert!(script::play(&format!("from raft/sandbox\n{line}")).is_met());
    let edited = script::play(&format!("from raft/sandbox\nat 1ms crash n1\n{line}\nat 9ms"));
    let error = edited.error().unwrap().to_string();
    assert!(error.starts_with("line 3: no RequestVote from n1 to n2 is in flight"), "{error}");
}

#[test]
fn a_wrong_action_or_setting_is_explained_at_its_line() {
    for (line, reason) in [
        ("at 5ms loss 101%", "at most 100%"),
        ("at 5ms loss much", "no percentage"),
        ("at 5ms latency 9ms to 2ms", "the shorter one comes first"),
        ("at 5ms delay RequestVote", "how long"),
        ("at 5ms drop the 12th RequestVote", "no 12th RequestVote"),
        ("at 5ms resize to 99 nodes", "1 to 9 nodes"),
        ("at 5ms bandwidth 5", "kbit/s"),
        ("at 5ms RequestVote arrives at 9ms", "is not late"),
        ("at 5ms fire the egg timer of n1", "no timer"),
        ("at 5ms let the run go on", "changes nothing"),
        ("set loss = 200%", "at most 100%"),
        ("set load = often", "no duration"),
    ] {
        let played = script::play(&format!("from raft/sandbox\n{line}"));
        let error = played.error().expect(line);
        assert!(error.line == 2 && error.text.contains(reason), "{line}: {error}");
    }
}

#[test]
fn what_no_script_can_hold_is_refused_with_the_reason() {
    let gossip = library_scenario("rumour", "sandbox").unwrap();
    let swarm = check_kind(&playground::with_size(&gossip, 100_000).unwrap()).unwrap_err();
    let diagram = Reader::of(library_scenario("diagram", "example").unwrap(), 0).session;
    let (mut long, mut busy, mut early) = (raft(), raft(), raft());
    apply(&mut early, Command::StepBack);
    apply(&mut early, Command::Intervene(Input::request(N1, None)));
    apply(&mut long, Command::RunTo(Time(2_000_000_000)));
    for ppm in 0..2_001 {
        apply(&mut busy, Command::Intervene(Input::Loss { ppm }));
    }
    let others = [diagram, long, busy, early].map(|session| write_down(&session).unwrap_err());
    let reasons =
        ["swarm", "a trace or a diagram", "more events", "at most 2000 lines", "have started"];
    for (error, reason) in [swarm].into_iter().chain(others).zip(reasons) {
        let text = error.to_string();
        assert!(text.contains(reason) && text.ends_with("Save it as a file instead."), "{text}");
    }
}

#[test]
fn an_idle_action_that_has_ended_a_wait_still_gets_a_line() {
    let so_far = "raft A B C\nA times out\n> A leads.\nwait 200ms\n";
    let mut session = of_script(&format!("{so_far}crash A\n> A is down."));
    act(&mut session, 103_000, Input::Heal);
    apply(&mut session, Command::RunTo(Time(500_000)));
    let text = written(&session).unwrap();
    assert_eq!(actions(text.strip_prefix(so_far).expect(&text)), ["at 103ms let the timers run"]);
}

#[test]
fn the_largest_playground_is_written_with_ranges() {
    let gossip = library_scenario("rumour", "sandbox").unwrap();
    let mut session = Reader::of(playground::with_size(&gossip, 1_000).unwrap(), 0).session;
    act(&mut session, 50_000, Input::cut(&[(0..500).map(NodeId).collect()]));
    apply(&mut session, Command::RunTo(Time(300_000)));
    let text = written(&session).unwrap();
    assert!(text.contains("set nodes = 1000\n") && text.contains(" cut off n1-n500\n"), "{text}");
}

#[test]
fn the_load_can_be_set_and_switched_off() {
    let every = |text| script::play(text).into_scenario().unwrap().workload.map(|it| it.every.0);
    assert_eq!(every("from raft/sandbox\nset load = every 20ms"), Some(20_000));
    assert_eq!(every("from balancer/sandbox\nset load = off"), None);
}
