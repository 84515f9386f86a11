use super::*;
use faultline_explain::why;
use faultline_foreign::recording::TIME_US_MAX;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose};
use faultline_picture::{Point, Shape, Subject};
use faultline_scenario::{Input, OperationResult};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, describe, saved};
use serde_json::{Value, json};

fn opened(nodes: &[(&str, &str)], events: Vec<Value>, verdict: Value) -> Session {
    let nodes: Vec<_> = nodes.iter().map(|it| json!({ "name": it.0, "class": it.1 })).collect();
    let file = json!({
        "recording": 1, "title": "T", "source": "test", "timed": true,
        "nodes": nodes, "events": events, "verdict": verdict,
    });
    let recording = Recording::from_json(&file.to_string()).expect("it is sound");
    let mut session = scenario(recording).and_then(Session::open).expect("it opens");
    while session.work(100_000) {}
    session
}

fn send(at_us: u64, [node, to]: [u32; 2], kind: &str, arrives_us: Option<u64>) -> Value {
    json!({
        "at_us": at_us, "do": "send", "node": node, "to": to, "type": kind,
        "arrives_us": arrives_us,
    })
}

fn act(at_us: u64, action: &str, node: u32) -> Value {
    json!({ "at_us": at_us, "do": action, "node": node, "text": "hello" })
}

fn invalid(fault: &str, at_us: u64, node: &str) -> Value {
    let finding = json!({ "fault": fault, "text": "It is wrong.", "at_us": at_us, "node": node });
    json!({ "validity": "invalid", "findings": [finding], "figures": {} })
}

/// The events after the nodes have started, each with its time.
fn told(session: &Session) -> Vec<String> {
    let timeline = session.timeline();
    let rows = describe::events(timeline, timeline.nodes() as u32..timeline.event_count());
    rows.iter().map(|row| format!("{} {}", row.time.0, row.text)).collect()
}

const NODES: [(&str, &str); 4] =
    [("c1", "client"), ("a", "server"), ("b", "server"), ("c", "server")];

fn partitioned() -> Session {
    let events = vec![
        json!({ "at_us": 5, "do": "cut", "links": [[1, 2], [3, 2]] }),
        send(10, [0, 1], "ask", Some(11)),
        send(20, [1, 2], "tell", None),
        send(21, [1, 3], "tell", Some(31)),
        act(40, "log", 3),
        send(50, [3, 0], "late", Some(60)),
    ];
    opened(&NODES, events, invalid("lost", 40, "c"))
}

#[test]
fn it_opens_at_its_first_finding_with_its_own_names_and_causes() {
    let session = partitioned();
    let wanted = [
        "5 The network splits: a and c on one side, b on the other.",
        "10 c1 sends “ask” to a.",
        "11 a receives “ask” from c1.",
        "20 a sends “tell” to b.",
        "21 a sends “tell” to c.",
        "25 b does not receive “tell” from a: the link was already cut when a sent it.",
        "31 c receives “tell” from a.",
        "40 c logs: hello",
        "41 The check fails: It is wrong.",
    ];
    assert_eq!(
        (told(&session), session.story().opening_command()),
        (wanted.map(Into::into).into(), None)
    );
    assert_eq!(describe::sentence(&session).map(|row| row.text).as_deref(), Some(&wanted[8][3..]));
    let why: Vec<_> = describe::why(session.timeline(), session.timeline().event_count() - 2)
        .iter()
        .map(|it| it.time.0)
        .collect();
    assert_eq!(why, [40, 31, 21, 11, 10, 0]);
    let summary = summary(&session).expect("it plays one");
    assert_eq!(summary.text, "A test of a program, with 3 nodes and 4 messages.");
}

#[test]
fn the_graph_has_the_last_line_of_a_log_and_keeps_the_client_in_a_partition() {
    let (session, size) = (partitioned(), Point::new(900.0, 520.0));
    let table = describe::figure_table(&session, &DisplayState::default(), Figures::ALL);
    assert!(table.iter().any(|row| row[0] == "c" && row[1].contains("hello")), "{table:?}");
    let picture = describe::picture(&session, size);
    for subject in [Subject::Partition, Subject::Node(NodeId(3))] {
        assert!(picture.marks.iter().any(|mark| mark.subject == subject), "{subject:?}");
    }
    let mut members = picture.sides.iter().flat_map(|(nodes, _)| nodes);
    assert!(members.all(|node| *node != NodeId(3)), "the client belongs to no side");
}

#[test]
fn a_name_that_is_too_long_is_shortened_in_a_box_and_in_a_disc() {
    for (count, start) in [(10, "recomm"), (24, "r10")] {
        let names: Vec<_> = (10..10 + count).map(|n| format!("recommendationworker{n}")).collect();
        let nodes: Vec<_> = names.iter().map(|name| (name.as_str(), "server")).collect();
        let session = opened(&nodes, vec![act(40, "log", 0)], Value::Null);
        let picture = describe::picture(&session, Point::new(760.0, 520.0));
        let mut shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
        assert!(shapes.any(|it| matches!(it, Shape::Text(_, text, ..) if text.starts_with(start))));
    }
}

#[test]
fn a_line_of_a_log_has_a_sequence_diagram_of_its_causes() {
    let session = partitioned();
    let explanation = why::explanation_of(
        &session,
        &DisplayState::default(),
        Some(session.timeline().event_count() - 2),
    );
    let diagram = why::sequence_diagram(&session, &explanation, Point::new(700.0, 300.0));
    let name = |node: &NodeId| describe::node_names(session.timeline())[node.index()].clone();
    let arrows = diagram.messages.iter().map(|(from, to, _)| [from, to].map(name).join(">"));
    assert_eq!(arrows.collect::<Vec<_>>(), ["c1>a", "a>b", "a>c"]);
}

#[test]
fn it_steps_back_and_ends_but_neither_branches_nor_fits_into_a_link() {
    let mut session = partitioned();
    session.apply(Command::StepBack).expect("there is a step");
    assert_eq!(describe::sentence(&session).map(|row| row.text).as_deref(), Some("c logs: hello"));
    let refusal = session.apply(Command::Intervene(Input::Crash { node: NodeId(0) }));
    assert!(refusal.is_err_and(|it| it.to_string().contains("cannot branch")));
    session.apply(Command::RunTo(Time(1_000))).expect("it can be played");
    while session.work(100_000) {}
    assert!(
        session.story().run_has_ended()
            && told(&session).ends_with(&["60 c1 receives “late” from c.".into()])
    );
    let error = faultline_scenario::link::decode(&saved::fragment(session.timeline()))
        .expect_err("it lacks the recording");
    assert!(error.to_string().contains("cannot carry a recording"), "{error}");
}

#[test]
fn crashes_pauses_and_single_links_are_played() {
    let events = vec![
        send(1, [1, 2], "x", Some(11)),
        act(20, "crash", 2),
        send(21, [1, 2], "y", None),
        act(25, "log", 2),
        act(40, "restart", 2),
        act(41, "pause", 2),
        act(42, "log", 2),
        act(50, "resume", 2),
        json!({ "at_us": 51, "do": "cut", "links": [[1, 2]] }),
        send(52, [2, 2], "z", Some(53)),
        send(54, [2, 3], "w", None),
    ];
    let wanted = [
        "1 a sends “x” to b.",
        "11 b receives “x” from a.",
        "20 b crashes.",
        "21 a sends “y” to b.",
        "31 b is down, so it does not receive “y” from a.",
        "40 b restarts.",
        "40 b runs again.",
        "42 b logs: hello",
        "43 b pauses.",
        "50 b resumes.",
        "51 The link between a and b is cut.",
        "52 b sends “z” to itself.",
        "53 b receives “z” from itself.",
        "54 b sends “w” to c.",
        "59 The network loses “w” from b to c.",
    ];
    assert_eq!(told(&opened(&NODES, events, Value::Null)), wanted);
}

#[test]
fn a_step_follows_all_messages_that_arrive_at_its_time() {
    let events =
        vec![send(0, [1, 3], "x", Some(9)), send(0, [2, 3], "y", Some(9)), act(9, "log", 3)];
    let told = told(&opened(&NODES, events, Value::Null));
    let wanted = ["9 c receives “x” from a.", "9 c receives “y” from b.", "9 c logs: hello"];
    assert_eq!(told[told.len() - 3..], wanted);
}

#[test]
fn a_history_shows_its_operations_and_from_its_finding_on_its_verdict() {
    let line = |at_us: u64, node: u32, kind: &str, f: &str, value: Value| {
        let line =
            json!({ "type": kind, "f": f, "key": "a rather long name of a key", "value": value });
        json!({ "at_us": at_us, "do": "operation", "node": node, "line": line })
    };
    let events = vec![
        line(1, 0, "invoke", "write", json!(-1)),
        line(2, 0, "ok", "write", json!(-1)),
        line(3, 1, "invoke", "read", Value::Null),
        line(4, 1, "ok", "read", json!(7)),
    ];
    let clients = [("p", "client"), ("q", "client")];
    let mut session = opened(&clients, events, invalid("not-linearizable", 4, "q"));
    let (all, verdict) = client_operations(&session, 40).expect("it plays one");
    assert_eq!(verdict, Linearizability::Broken("a rather long name of a key".into()));
    let ends: Vec<_> = all.iter().map(|it| (&it.label[27..], it.result)).collect();
    assert_eq!(ends, [(" = -1", OperationResult::Done), (" → 7", OperationResult::Contradicts)]);
    assert!(summary(&session).is_some_and(|it| it.is_history));
    session.apply(Command::SeekTime(Time(3))).expect("it was played");
    let (all, verdict) = client_operations(&session, 40).expect("it plays one");
    assert_eq!((all[1].until, verdict), (None, Linearizability::Holds));
}

#[test]
fn more_faults_than_a_scenario_may_have_lose_no_message() {
    let round = |round: u64| {
        let at_us = 10 * round + 1;
        [
            act(at_us, "crash", 1),
            act(at_us + 1, "restart", 1),
            send(at_us + 2, [1, 2], "x", Some(at_us + 3)),
        ]
    };
    let session = opened(&NODES, (0..6_000).flat_map(round).collect(), Value::Null);
    assert!(summary(&session).is_some_and(|it| it.remarks[0].contains("too many faults")));
    let panel = describe::node_panel(session.timeline(), NodeId(1)).expect("it is there");
    assert!(
        panel
            .fields
            .iter()
            .any(|field| field.value.replace(|it: char| !it.is_numeric(), "") == "6000")
    );
}

#[test]
fn the_most_nodes_with_any_names_are_drawn() {
    let long = "ü".repeat(90);
    let nodes: Vec<_> = (0..256).map(|it| (["", "a\nb", &long][it % 3], "server")).collect();
    let session = opened(&nodes, vec![send(1, [0, 255], "x", Some(2))], Value::Null);
    let mut names = describe::node_names(session.timeline());
    names.sort();
    names.dedup();
    assert_eq!((names.len(), describe::scene(session.timeline()).nodes.len()), (256, 256));
}

#[test]
fn any_sound_recording_plays_to_its_end_and_back() {
    for seed in 0..150 {
        let mut rng = KeyedRng::new(seed, RngPurpose::Choose, &[]);
        let mut at_us = if seed % 5 == 0 { TIME_US_MAX - 100 } else { 0 };
        let mut event = |_| {
            at_us += rng.below(3);
            let (ends, after) = ([rng.below_u32(4), rng.below_u32(4)], rng.below(9));
            let kind = ["invoke", "ok", "info"][after as usize % 3];
            match rng.below(10) as usize {
                0 => json!({ "at_us": at_us, "do": "cut", "links": [ends] }),
                1 => json!({
                    "at_us": at_us, "do": "operation", "node": ends[0], "line": { "type": kind },
                }),
                it @ 2..7 => {
                    act(at_us, ["log", "crash", "restart", "pause", "resume"][it - 2], ends[0])
                }
                _ => send(at_us, ends, "", (after > 0).then_some(at_us + after)),
            }
        };
        let events = (0..40).map(&mut event).collect();
        let found_us = [0, at_us.saturating_sub(9), u64::MAX][seed as usize % 3];
        let mut session = opened(&NODES, events, invalid("not-linearizable", found_us, "a"));
        session.apply(Command::RunTo(Time(TIME_US_MAX))).expect("it can be played");
        while session.work(100_000) {}
        assert!(session.story().run_has_ended(), "{seed}");
        let all = told(&session);
        while session.timeline().event_count() > 0 {
            let before = session.timeline().event_count();
            assert!(
                !describe::why(session.timeline(), before - 1).is_empty()
                    && client_operations(&session, 9).is_some()
            );
            session.apply(Command::StepBack).expect("there is a step");
            assert!(session.timeline().event_count() < before, "{seed}");
        }
        session.apply(Command::End).expect("it was played");
        assert_eq!(told(&session), all, "{seed}");
    }
}
