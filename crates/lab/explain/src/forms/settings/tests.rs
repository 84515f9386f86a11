use super::network::{network_parts, without_part};
use super::*;
use faultline_kernel::NodeId;
use faultline_scenario::Input;
use faultline_session::{Command, describe, saved};
use faultline_sim::ScheduledInput;

fn session() -> Session {
    let scenario =
        faultline_scenario::library_scenario("raft", "leader-cut-off").expect("it is there");
    let mut session = Session::open(scenario).expect("it is valid");
    session.apply(Command::RunTo(Time(500_000))).expect("it can be played");
    while session.work(100_000) {}
    session
}

fn change(
    session: &Session,
    rows: &[SettingRow],
    id: Setting,
    value: u64,
) -> Result<Scenario, Error> {
    let row = rows.iter().find(|row| row.setting == id).expect("there is such a setting");
    with_setting(session, row, value)
}

#[test]
fn the_same_run_is_played_with_another_value_up_to_the_same_time() {
    let session = session();
    let [rules, _] = knob_settings(&session);
    let three = change(&session, &rules, Setting::Knob("servers"), 3).expect("it is allowed");
    assert_eq!((three.config["servers"], three.open_us), (3, Some(Time(500_000))));
    let of_missing = |input: &ScheduledInput<_>| input.input.nodes().contains(&NodeId(4));
    assert!(!three.inputs.iter().any(of_missing) && three.steps.is_empty());
    let played = Session::open(three).expect("it is valid");
    assert_eq!(describe::scene(played.timeline()).nodes.len(), 3);
}

#[test]
fn a_run_made_by_hand_is_made_again_under_another_setting() {
    let scenario = Scenario::plain("raft", 1).expect("the protocol exists");
    let mut session = Session::open(scenario).expect("it is valid");
    let act = |session: &mut Session, input| {
        session.apply(Command::Intervene(input)).expect("it is possible");
    };
    act(&mut session, Input::Hold { on: true });
    act(
        &mut session,
        Input::Fire { node: NodeId(1), timer: "election".into(), about: None, skips_wait: false },
    );
    for _ in 0..6 {
        let scene = describe::scene(session.timeline());
        let message = scene.messages.first().expect("votes are asked for and given").name;
        act(&mut session, Input::Deliver { message });
    }
    let log = describe::events(session.timeline(), 0..session.timeline().event_count());
    let times: Vec<Time> = log.iter().map(|event| event.time).collect();
    assert!(times.last() > times.get(5), "each delivery takes a moment: {times:?}");
    let [_, broken] = knob_settings(&session);
    let other = change(&session, &broken, Setting::Knob("stale_reads"), 1);
    let mut again = Session::open(other.expect("it is a switch")).expect("it is valid");
    while again.work(100_000) {}
    assert_eq!(describe::scene(again.timeline()).nodes, describe::scene(session.timeline()).nodes);
}

#[test]
fn what_is_impossible_is_refused_in_words() {
    let session = session();
    let [rules, _] = knob_settings(&session);
    let jobs = Session::open(Scenario::plain("mapreduce", 1).expect("it exists")).expect("valid");
    let slow = change(&jobs, &knob_settings(&jobs)[0], Setting::Knob("slow_worker"), 1);
    let text = slow.expect_err("the first node is never a worker").to_string();
    assert!(text.contains("” is 0, or from 2 to “"), "{text}");
    let none = change(&session, &rules, Setting::Knob("servers"), 0).expect_err("none");
    assert!(none.to_string().starts_with("1 – "), "{none}");
}

#[test]
fn the_other_end_of_a_range_of_timeouts_gives_way() {
    let session = session();
    let [rules, _] = knob_settings(&session);
    let ends = |id, value| {
        let scenario = change(&session, &rules, Setting::Knob(id), value);
        let config = scenario.expect("it is allowed").config;
        (config["election_min_ms"], config["election_max_ms"])
    };
    assert_eq!(ends("election_min_ms", 900), (900, 1_800));
    assert_eq!(ends("election_min_ms", 200), (200, 300));
    assert_eq!(ends("election_max_ms", 100), (50, 100));
}

#[test]
fn a_link_or_a_node_can_be_slow_alone_and_ranges_give_way() {
    let mut session = session();
    for part in
        [SettingScope::Node(NodeId(2)), SettingScope::Link(NodeId(0), NodeId(1)), SettingScope::All]
    {
        let rows = network_settings(&session, part);
        let setting = Setting::Network(part, NetworkSetting::LatencyMin);
        let slow = change(&session, &rows, setting, 80).expect("it is allowed");
        session = Session::open(slow).expect("it is valid");
        let values = network_settings(&session, part).into_iter().map(|row| row.value);
        assert_eq!(values.take(2).collect::<Vec<_>>(), [80, 80], "{part:?}");
    }
    assert_eq!(saved::scenario(session.timeline()).network.overrides.len(), 2);
}

#[test]
fn nodes_in_another_data_centre_are_far_away_until_they_are_not() {
    let mut far = saved::scenario(session().timeline());
    let part = r#"{ "groups": [["n4", "n5"], ["n1", "n2", "n3"]], "latency_us": [40000, 50000] }"#;
    far.network.overrides.push(serde_json::from_str(part).expect("it is a part of a network"));
    let mut session = Session::open(far).expect("it is valid");
    let [(part, name)] = &network_parts(&session)[..] else { panic!("one part is different") };
    assert_eq!(name, "n4, n5 | n1, n2, n3");
    let rows = network_settings(&session, *part);
    let setting = Setting::Network(*part, NetworkSetting::LatencyMax);
    let slower = change(&session, &rows, setting, 90).expect("it is allowed");
    assert_eq!(slower.network.overrides[0].latency_us, Some([40_000, 90_000]));
    session = Session::open(slower).expect("it is valid");
    assert!(without_part(&session, *part).expect("it is valid").network.overrides.is_empty());
}

#[test]
fn clients_read_as_often_as_is_set() {
    let with = |session: &Session, id, value| {
        let rows = other_settings(session);
        Session::open(change(session, &rows, id, value).expect("it is allowed")).expect("valid")
    };
    let raft = Session::open(Scenario::plain("raft", 1).expect("it exists")).expect("it is valid");
    let clients = with(&raft, Setting::RequestsEvery, 10);
    let reads = |share| {
        let mut session = with(&clients, Setting::Reads, share);
        session.apply(Command::RunTo(Time(3_000_000))).expect("it can be played");
        while session.work(100_000) {}
        let events = describe::events(session.timeline(), 0..session.timeline().event_count());
        let asked = |word: &str| events.iter().filter(|it| it.text.contains(word)).count();
        (asked(" to read "), asked(" to write "))
    };
    assert_eq!(reads(0).0, 0);
    assert_eq!(reads(100).1, 0);
    let (half, others) = reads(50);
    assert!(half > 80 && others > 80, "{half} reads, {others} writes");
}
