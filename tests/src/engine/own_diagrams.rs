//! Diagrams that users draw: their text, edits, figure and questions.

mod cuts;
mod labels;
mod sequences;

use faultline_guests::recording;
use faultline_kernel::{KeyedRng, RngPurpose};
use faultline_lab::drawing::{Theme, diagram_svg};
use faultline_picture::{Point, Shape};
use faultline_scenario::diagram::{self, Ask, Clock, Diagram, Edit, Spot};
use faultline_scenario::{Input, ScenarioFile, link};
use faultline_session::{Command, HeadlessRun, Session, describe};
use faultline_teaching::course::CourseFile;
use serde_json::json;

/// The example in the chapter on time of Coulouris and others, Distributed Systems.
const TEXTBOOK: &str = include_str!("../../../examples/diagram.txt");

fn with(lines: &str) -> Diagram {
    Diagram::read(&[TEXTBOOK, lines].concat()).unwrap()
}

fn of_file(text: &str) -> Result<Diagram, String> {
    let scenario = ScenarioFile::from_bytes(text.as_bytes()).and_then(|file| file.scenario());
    Ok(Diagram::read(&scenario.map_err(|error| error.to_string())?.program).unwrap())
}

fn stamps(diagram: &Diagram, clock: Clock) -> Vec<Vec<u64>> {
    let events = (0..diagram.processes.len()).flat_map(|process| diagram.events_of(process));
    events.map(|event| diagram.timestamp(event, clock)).collect()
}

#[test]
fn the_textbook_figure_gets_the_textbook_timestamps() {
    assert_eq!(stamps(&with(""), Clock::Lamport).concat(), [1, 2, 3, 4, 1, 5]);
    let vectors = [[1, 0, 0], [2, 0, 0], [2, 1, 0], [2, 2, 0], [0, 0, 1], [2, 2, 2]];
    assert_eq!(stamps(&with(""), Clock::Vector), vectors);
    assert_eq!(with("").text(), TEXTBOOK);
}

#[test]
fn a_file_is_read_as_people_write_and_save_it() {
    let utf16 = ["\u{feff}", TEXTBOOK].concat().encode_utf16().flat_map(u16::to_le_bytes).collect();
    let mut texts = Vec::from(["→", "-->", "->>", "–>", "=>"].map(|it| TEXTBOOK.replace("->", it)));
    texts.extend(["\r\n", "\r", ";\n\n  "].map(|it| TEXTBOOK.replace('\n', it)));
    texts.extend(["\u{a0}", "\t"].map(|it| TEXTBOOK.replace(' ', it)));
    texts.push(format!("```\n# Week 3\nDiagram 1\n{TEXTBOOK}Show Vectors\n```"));
    texts.push("b->c\nd->f\np1:a,b\np2 : c\np3: e, f\np2: d".to_owned());
    for bytes in texts.into_iter().map(String::into_bytes).chain([utf16]) {
        let scenario = ScenarioFile::from_bytes(&bytes).unwrap().scenario().unwrap();
        let shared = link::decode(&link::shortest(&scenario)).unwrap();
        let read = Diagram::read(&shared.program).unwrap();
        assert_eq!(read.events, with("").events, "{}", scenario.program);
    }
}

#[test]
fn a_mistake_is_explained_with_its_line() {
    let many: String = (0..100).map(|number| format!(" x{number}")).collect();
    for (line, reason) in [
        ("a -> x", "no event called “x”"),
        ("p1 -> p2: hello", "“p1” is a process"),
        ("a ->", "is missing"),
        ("f -> a", "before it was sent"),
        ("a -> b", "same process"),
        ("b -> c", "already a message"),
        ("p4: a", "already an event"),
        ("p4: x -> y", "a line of its own"),
        ("p4: 7", "cannot be the name"),
        ("p4 x y", "Expected a process"),
        ("show: all", "show: vector"),
        ("ask: order a a", "ask: order a b"),
        ("diagram 2", "version 1"),
        (&format!("p4:{many}"), "at most 100 events"),
    ] {
        let error = Diagram::read(&[TEXTBOOK, line].concat()).unwrap_err().to_string();
        assert!(error.starts_with("Line 6: ") && error.contains(reason), "{line}: {error}");
    }
}

#[test]
fn a_file_with_a_slip_is_drawn_or_gets_the_error_of_a_diagram() {
    let dotted = of_file("p: x1.0 x1.1\nq: x2.0\nx1.1 -> x2.0").unwrap();
    assert_eq!(stamps(&dotted, Clock::Vector), [[1, 0], [2, 0], [2, 1]]);
    assert_eq!(of_file("p: a b\nq: c").unwrap().events.len(), 3);
    for (text, reason) in [
        ("p a b\nq c\na -> c", "Line 1: Expected a process"),
        ("p = a b\nq: c\na -> c", "Line 1: Expected a process"),
        ("p: 1 2\nq: 3\n1 -> 3", "Line 1: “1” cannot be the name"),
        ("p: a\nq: c\na - c", "Line 3: Expected a process"),
        ("p: a\nq: c\nc <- a", "Line 3: Expected a process"),
        ("p: a\nq: c\na -> c hello", "Line 3: There is no event"),
        ("title = x\np: a\na -> c", "Line 3: There is no event"),
        ("p: a -> b", "Line 1: Put each message"),
    ] {
        let error = of_file(text).unwrap_err();
        assert!(error.contains(reason) && ScenarioFile::is_meant(text.as_bytes()), "{error}");
    }
    for log in ["n1: 0.5 starts\nn2: 0.7 votes", "0012 S0 -> S1 votes", "12:00:01 n1: starts"] {
        assert!(!ScenarioFile::is_meant(log.as_bytes()), "{log}");
    }
}

#[test]
fn no_repeated_line_is_dropped_silently() {
    assert!(with("note a: x = 1\nnote a: y = 2").text().contains("note a: x = 1; y = 2\n"));
    for (lines, named) in [
        ("title: A\ntitle: B", "title: A"),
        ("show: none\nshow: vector", "show: none"),
        ("show: lamport, vector", "vector"),
        ("select: a\nselect: b", "select: a"),
        ("ask: vector a\nask: order a b", "ask: vector a"),
        (&"cut: a\n".repeat(7), "cut: a"),
        ("e <- a: m3", "e <- a"),
    ] {
        let [remark] = &with(lines).remarks()[..] else { panic!("{lines}") };
        assert!(remark.starts_with(&format!("Line 6: “{named}”")), "{remark}");
    }
}

#[test]
fn after_any_edits_the_text_gives_the_same_diagram_and_arrows_point_forwards() {
    let (mut rng, mut accepted) = (KeyedRng::new(1, RngPurpose::Chaos, &[]), 0);
    let mut diagram = with("# Week 3\ncut: b c\nask: vector f\nselect: d e\nnote a: x = 1");
    for _ in 0..400 {
        let mut below = |count: usize| rng.below(count.max(1) as u64) as usize;
        let (process, column) = (below(diagram.processes.len()), below(100) as f32 / 10.0 - 1.0);
        let name = diagram.events.get(below(diagram.events.len())).map(|it| it.name.clone());
        let name = name.unwrap_or_default();
        let edit = match below(12) {
            0 => Edit::AddProcess,
            1 => Edit::RemoveProcess,
            2 => Edit::ToggleCut,
            3 => Edit::MoveCut(process, column),
            4 | 5 => Edit::RemoveEvent(name),
            6 | 7 => Edit::Move(name, column),
            8 => Edit::AddEvent(process, column),
            _ => Edit::AddMessage(Spot::Event(name), Spot::Free(process, column)),
        };
        let Ok(changed) = diagram.edited(edit) else { continue };
        (diagram, accepted) = (changed, accepted + 1);
        assert_eq!(Diagram::read(&diagram.text()).as_ref(), Ok(&diagram));
        let column = |name| diagram.event(name).column;
        assert!(diagram.messages.iter().all(|it| column(&it.from) < column(&it.to)));
    }
    assert!(accepted > 200 && diagram.text().starts_with("# Week 3\n"), "{accepted}");
}

#[test]
fn a_question_hides_its_answer_is_decided_by_the_run_and_counts_in_a_course() {
    let order = |names: [&str; 2]| Ask::Order(names.map(str::to_owned));
    for (lines, ask, right) in [
        ("", Ask::Timestamp(Clock::Vector, "f".into()), "(2, 2, 2)"),
        ("p3: g\na -> g\nc -> g", Ask::Timestamp(Clock::Vector, "g".into()), "(2, 2, 3)"),
        ("", Ask::Timestamp(Clock::Lamport, "d".into()), "4"),
        ("", order(["f", "a"]), "a happened before f"),
        ("", order(["d", "e"]), "They are concurrent"),
        ("cut: a c", Ask::Cut, "No"),
        ("cut: b e", Ask::Cut, "Yes"),
    ] {
        let story = with(lines).question(&ask).unwrap();
        let question = story.steps[0].question.as_ref().unwrap();
        let run = HeadlessRun::of(&story, story.default_end()).unwrap();
        assert_eq!(question.answers[run.right_answer(question)].text.replace('\u{a0}', " "), right);
        assert!(!(run.transcript() + &story.to_json()).contains("diagram-"), "a text is missing");

        let course = json!({ "title": "Clocks", "items": [{ "scenario": story }] }).to_string();
        assert_eq!(
            CourseFile::from_bytes(course.as_bytes()).unwrap().course().unwrap().points(),
            1
        );
        let picture = describe::picture(&Session::open(story).unwrap(), Point::new(900.0, 500.0));
        let shapes = picture.marks.iter().flat_map(|mark| &mark.shapes);
        let texts: Vec<&String> = shapes
            .filter_map(|it| if let Shape::Text(_, text, ..) = it { Some(text) } else { None })
            .collect();
        assert!(texts.iter().any(|text| *text == "m2"));
        assert!(
            texts.iter().all(|it| it.parse::<u64>().is_err() && !it.contains(' ')),
            "{texts:?}"
        );
    }
}

#[test]
fn nothing_can_make_the_run_differ_from_the_figure() {
    let mut scenario = diagram::scenario(TEXTBOOK).unwrap();
    let refused = Session::open(scenario.clone()).unwrap().apply(Command::Intervene(Input::Heal));
    scenario.network.loss_ppm = 5;
    for error in [refused.unwrap_err(), scenario.check().unwrap_err()] {
        assert!(error.to_string().contains("exactly as it is drawn"), "{error}");
    }
}

#[test]
fn what_the_author_types_stays_text() {
    let svg = diagram_svg(&with("title: <script>\nnote a: <b>\na -> e: <i>"), None, Theme::Light);
    for tag in ["script", "b", "i"] {
        assert!(svg.contains(&format!("&lt;{tag}&gt;")) && !svg.contains(&format!("<{tag}>")));
    }
}

fn of_log(log: &str) -> Diagram {
    let imported = faultline_traces::import(log, "", &Default::default()).unwrap();
    Diagram::read(&recording::diagram_text(&imported.recording).unwrap()).unwrap()
}

#[test]
fn the_diagram_of_a_log_has_the_vectors_of_the_log() {
    let diagram = of_log(include_str!("../../../examples/order.log"));
    assert_eq!(diagram.processes, ["shop", "bank", "store"]);
    let vectors = [[1, 0, 0], [2, 0, 0], [3, 1, 0], [4, 1, 1], [1, 1, 0], [2, 0, 1]];
    assert_eq!(stamps(&diagram, Clock::Vector), vectors);

    let round =
        |n| format!("cut {{\"cut\":{n}}}\na -> b\nh:80 {{\"cut\":{n}, \"h:80\":{n}}}\nok\n");
    let long = of_log(&(1..=80).map(round).collect::<String>());
    assert_eq!(long.title, "The first 100 of 160 events");
    assert_eq!(stamps(&long, Clock::Vector)[99], [49, 49]);
}

#[test]
fn the_diagram_of_a_log_ends_before_a_vector_that_counts_a_missing_entry() {
    let log = |clocks: &[&str]| clocks.join("\nworks\n") + "\nworks\n";
    for later in [r#"x {"x":4}"#, r#"y {"x":3, "y":2}"#] {
        let diagram = of_log(&log(&[r#"x {"x":1}"#, r#"y {"y":1}"#, r#"x {"x":2}"#, later]));
        assert_eq!(diagram.title, "The 3 of 4 events before a gap in the log");
        assert_eq!(stamps(&diagram, Clock::Vector), [[1, 0], [2, 0], [0, 1]]);
    }
    let late = log(&[r#"x {"x":7}"#, r#"x {"x":8}"#]);
    let imported = faultline_traces::import(&late, "", &Default::default()).unwrap();
    let refusal = recording::diagram_text(&imported.recording).unwrap_err();
    assert!(refusal.to_string().contains("Add the missing entries"), "{refusal}");
}
