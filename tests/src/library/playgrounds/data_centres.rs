//! Data centres and links as their cards change them, and the waits that clients show.

use super::check_each;
use crate::library::pictures::{STAGES, go_to, pointing, shape_flaws, text_flaws};
use faultline_explain::data_centres::{
    list, move_node, presets, remove_all, set_distances, sizes, spread,
};
use faultline_explain::link_form::{self, latency_text, read_latency, read_loss};
use faultline_explain::playground::{self, ControlChange, keeping_settings};
use faultline_explain::settings;
use faultline_kernel::{NodeId, Span};
use faultline_lab::writing;
use faultline_picture::{Picture, Point, Shape, Subject};
use faultline_scenario::{Input, Scenario, library_scenario, link, script};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe, saved};
use faultline_sim::{MessageScope, Override};

const WIDE: Point = Point::new(960.0, 600.0);

fn open(scenario: Scenario) -> Session {
    let mut session = Session::open(scenario).expect("it is valid");
    while session.work(100_000) {}
    session
}

fn wait(session: &mut Session, ms: u64) {
    go_to(session, session.timeline().moment().time + Span::millis(ms));
}

fn act(session: &mut Session, inputs: impl FnOnce(&Session) -> Vec<Input>) {
    session.apply(Command::InterveneAll(inputs(session))).expect("they are possible");
    while session.work(100_000) {}
}

fn texts(picture: &Picture, is_wanted: fn(Subject) -> bool) -> String {
    let shapes = picture.marks.iter().filter(|it| is_wanted(it.subject)).flat_map(|it| &it.shapes);
    let text =
        |it: &Shape| if let Shape::Text(_, text, ..) = it { Some(text.clone()) } else { None };
    Vec::from_iter(shapes.filter_map(text)).join(" ").replace('\u{a0}', " ")
}

fn clients(session: &Session) -> String {
    texts(&describe::picture_with(session, &pointing(session), Figures::ALL, WIDE), |it| {
        matches!(it, Subject::Client(_))
    })
}

fn latency(session: &Session, from: u32, to: u32) -> String {
    latency_text(link_form::in_force(session, NodeId(from), NodeId(to)).0)
}

fn set_distance(session: &mut Session, [one, other]: [usize; 2], ms: &str) {
    act(session, |it| set_distances(it, one, &[(other, read_latency(ms).expect(ms))]));
}

/// Raft with its leader n1, and with these two nodes 80 ms from the others.
fn raft_with_distant([first, second]: [u32; 2]) -> Session {
    let mut session = open(library_scenario("raft", "sandbox").expect("it exists"));
    wait(&mut session, 300);
    act(&mut session, |it| move_node(it, NodeId(first), None));
    act(&mut session, |it| move_node(it, NodeId(second), Some(2)));
    set_distance(&mut session, [2, 1], "80");
    session
}

#[test]
fn a_write_waits_for_the_nearest_majority() {
    for (distant, wait_ms) in [([3, 4], 1.0..5.0), ([0, 4], 160.0..165.0)] {
        let mut session = raft_with_distant(distant);
        wait(&mut session, 300);
        act(&mut session, |_| vec![Input::request(NodeId(0), None)]);
        wait(&mut session, 1_000);
        let shown = clients(&session);
        let number = shown.split_once("done in ").and_then(|it| it.1.strip_suffix(" ms"));
        assert!(wait_ms.contains(&number.expect(&shown).parse::<f64>().expect(&shown)), "{shown}");
    }
}

#[test]
fn each_action_is_one_line_of_the_journal_and_one_undo() {
    let mut session = raft_with_distant([3, 4]);
    act(&mut session, |_| [3, 4].map(|it| Input::Crash { node: NodeId(it) }).into());
    act(&mut session, |_| [3, 4].map(|it| Input::Restart { node: NodeId(it) }).into());
    act(&mut session, |it| move_node(it, NodeId(0), None));
    set_distance(&mut session, [1, 3], "5");
    assert_eq!([latency(&session, 0, 1), latency(&session, 0, 3)], ["5", "80"]);
    act(&mut session, remove_all);
    assert_eq!(latency(&session, 0, 3), "10–15");
    let lines = [
        "You moved n4 to data centre 2.",
        "You moved n5 to data centre 2.",
        "You set the distance between data centres 1 and 2 to 80 ms one way.",
        "You crashed data centre 2.",
        "You restarted data centre 2.",
        "You moved n1 to data centre 3.",
        "You set the distance between data centres 1 and 3 to 5 ms one way.",
        "You put all nodes back into one network.",
    ];
    for count in (0..=lines.len()).rev() {
        let now = playground::journal_of(&session, &DisplayState::default())
            .into_iter()
            .filter(|it| it.moment.time.0 >= 300_000);
        assert_eq!(Vec::from_iter(now.map(|it| it.text.replace('\u{a0}', " "))), lines[..count]);
        session.apply(Command::Undo).expect("it can be undone");
        while session.work(100_000) {}
    }
}

#[test]
fn a_preset_keeps_the_distance_travels_in_the_link_and_is_one_undo() {
    let mut session = raft_with_distant([0, 1]);
    assert_eq!(presets(&session), [vec![5], vec![3, 2], vec![2, 2, 1]]);
    for (preset, far) in [(vec![2, 2, 1], "80"), (vec![5], "10–15"), (vec![3, 2], "40")] {
        act(&mut session, |it| spread(it, preset.len()));
        wait(&mut session, 10);
        let mut copy = open(link::decode(&saved::fragment(session.timeline())).expect("a link"));
        go_to(&mut copy, session.timeline().moment().time);
        for run in [&session, &copy] {
            assert_eq!((&*sizes(run), &*latency(run, 0, 4)), (&*preset, far));
        }
    }
    session.apply(Command::Undo).expect("it can be undone");
    while session.work(100_000) {}
    assert_eq!(sizes(&session), [5]);
}

#[test]
fn raft_elects_a_leader_across_three_data_centres() {
    let mut session = raft_with_distant([3, 4]);
    act(&mut session, |it| move_node(it, NodeId(0), None));
    act(&mut session, |_| vec![Input::Crash { node: NodeId(0) }]);
    wait(&mut session, 3_000);
    assert!(
        describe::scene(session.timeline()).nodes[1..].iter().any(|node| node.role.id == "leader")
    );
}

#[test]
fn they_survive_the_slider_a_link_a_script_and_a_new_start() {
    let mut session = raft_with_distant([3, 4]);
    let slider = playground::controls_of(&session)
        .into_iter()
        .find(|it| it.id == "latency")
        .expect("it has one");
    let Ok(ControlChange::Inputs(inputs)) = playground::control_change(&session, &slider, 3) else {
        panic!()
    };
    act(&mut session, |_| inputs);
    let scope = MessageScope::Link { from: NodeId(0), to: NodeId(1), both: true };
    act(&mut session, |_| vec![Input::Override(Override::Loss(scope, read_loss("2.5")))]);
    wait(&mut session, 100);
    let text = writing::write_down(&session).expect("it can be written").text;
    for words in [
        "from raft/sandbox",
        "latency 80ms between the rest | n4 n5",
        "loss 2.5% between n1 and n2",
    ] {
        assert!(text.contains(words), "{text}");
    }
    let start = library_scenario("raft", "sandbox").expect("it exists");
    for scenario in [
        link::decode(&saved::fragment(session.timeline())).expect("it is a link"),
        script::play(&text).into_scenario().expect("it is a script"),
        keeping_settings(&session, &start).expect("they differ"),
    ] {
        let mut copy = open(scenario);
        wait(&mut copy, 400);
        assert_eq!(list(&copy), list(&session));
        assert_eq!([latency(&copy, 0, 1), latency(&copy, 0, 3)], ["2–3", "80"]);
    }
}

#[test]
fn a_replay_with_more_or_fewer_nodes_keeps_them() {
    let session = raft_with_distant([1, 2]);
    let slider = playground::controls_of(&session)
        .into_iter()
        .find(|it| it.id == "servers")
        .expect("it has one");
    for (servers, in_first) in [(4, 2), (6, 4)] {
        let mut replay =
            open(settings::with_setting(&session, &slider.row, servers).expect("it is possible"));
        wait(&mut replay, 400);
        assert_eq!(Vec::from_iter(list(&replay).iter().map(|it| it.nodes.len())), [in_first, 2]);
    }
}

#[test]
fn the_latency_inside_them_goes_with_the_last_of_them() {
    let session = raft_with_distant([4, 3]);
    let slider = playground::controls_of(&session)
        .into_iter()
        .find(|it| it.id == "servers")
        .expect("it has one");
    for (servers, centres, inside) in [(4, 2, "0.5–1"), (3, 0, "10–15")] {
        let mut replay =
            open(settings::with_setting(&session, &slider.row, servers).expect("it is possible"));
        wait(&mut replay, 400);
        assert_eq!((list(&replay).len(), &*latency(&replay, 0, 1)), (centres, inside));
    }
}

#[test]
fn a_typed_value_is_exact_or_refused() {
    for (typed, shown) in [(" 80 ms", "80"), ("0,5", "0.5"), ("70 - 90.125", "70–90.125")] {
        assert_eq!(read_latency(typed).map(latency_text).as_deref(), Some(shown));
    }
    for typed in
        ["", ".", "0", "-5", "9-1", "1,000", "1.0001", "60001", "1e3", "é", &"9".repeat(30)]
    {
        assert_eq!(read_latency(typed), None, "{typed}");
    }
    assert_eq!(["0", "100 %", "101", ""].map(read_loss), [Some(0), Some(1_000_000), None, None]);
}

#[test]
fn a_script_says_what_is_wrong_with_a_part_of_the_network() {
    for part in ["n1", "n1 and n1", "n1 n2 | n2", "the rest | the rest", "the leader | n2"] {
        let played = script::play(&format!("from raft/sandbox\nat 1s latency 5ms between {part}"));
        assert!(played.error().expect(part).text.contains("the ends of a link"), "{part}");
    }
}

#[test]
fn in_every_playground_each_is_one_area_with_a_distance() {
    check_each(|start| {
        let (mut session, mut problems) = (open(start.clone()), Vec::new());
        wait(&mut session, 1);
        act(&mut session, |it| move_node(it, NodeId(0), None));
        if session.timeline().nodes() > 2 {
            act(&mut session, |it| move_node(it, NodeId(2), Some(2)));
        }
        for picture in STAGES.map(|size| describe::picture(&session, size)) {
            let mut flaws = [text_flaws(&picture), shape_flaws(&picture)].concat();
            let area =
                |number| picture.marks.iter().find(|it| it.subject == Subject::Centre(number));
            let parts = [1, 2].map(|number| area(number).map(|mark| mark.shapes.len()));
            let said = texts(&picture, |it| matches!(it, Subject::Centre(_)));
            if parts != [Some(1); 2] || said != "data centre 1 data centre 2 40 ms" {
                flaws.push(format!("{parts:?} parts, with “{said}”"));
            }
            problems.extend(flaws.iter().map(|flaw| format!("{} wide: {flaw}", picture.size.x)));
        }
        problems
    });
}

#[test]
fn in_every_playground_the_readers_client_shows_its_wait() {
    check_each(|start| {
        let mut session = open(start.clone());
        wait(&mut session, 300);
        let buttons = playground::narration_of(&session, None)
            .expect("it has a playground")
            .buttons
            .into_iter();
        let request = buttons.map(|it| it.input).find(|it| matches!(it, Input::Request { .. }));
        act(&mut session, |_| vec![request.unwrap_or(Input::request(NodeId(0), None))]);
        let has_wait =
            |text: &str| ["done in ", ", after ", "(at once)"].iter().any(|it| text.contains(it));
        for ms in [500, 2_000, 20_000] {
            wait(&mut session, ms);
            if has_wait(&clients(&session)) {
                return Vec::new();
            }
        }
        vec![format!("the clients say “{}”", clients(&session))]
    });
}
