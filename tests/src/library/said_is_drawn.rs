//! What is said is drawn: after random interventions, and at every step of every story, all that
//! the current explanation needs has a mark in the picture or in its sequence diagram.

use super::pictures::{covered_messages, go_to, outlines, shape_flaws, text_flaws, texts};
use crate::parallel::{for_each_on_all_cores, on_all_cores};
use crate::support::iterations::iterations;
use crate::support::library_scenarios::scenarios;
use crate::support::random_commands;
use crate::support::random_commands::{open, settle};
use faultline_explain::playground::{self, SentenceRow};
use faultline_explain::why;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Value};
use faultline_picture::{Colour, Explanation, Paint, Picture, Point, Rect, Shape, Subject};
use faultline_scenario::{Input, library_scenario, protocols};
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe};

/// The stages of a desktop, a frame of 700 pixels and a phone.
const STAGES: [Point; 3] =
    [Point::new(950.0, 630.0), Point::new(698.0, 340.0), Point::new(360.0, 420.0)];
const INTERVENTIONS: u32 = 8;
/// The fields that count the cells of a log or a queue, which show the number themselves.
const SHOWN_AS_CELLS: &[&str] = &["log-length", "commit-index", "chosen-slots"];

fn pick<T: Clone>(rng: &mut KeyedRng, all: &[T]) -> T {
    all[usize::try_from(rng.below(all.len() as u64)).expect("it is an index")].clone()
}

fn random_input(session: &Session, rng: &mut KeyedRng) -> Input {
    let timeline = session.timeline();
    let mut nodes: Vec<NodeId> =
        describe::scene(timeline).nodes.iter().map(|node| node.id).collect();
    let absent = timeline.absent_nodes();
    nodes.retain(|node| !absent.contains(node));
    let waiting = playground::inboxes_of(session).into_iter().flat_map(|inbox| inbox.messages);
    let deliveries: Vec<Input> = waiting.filter_map(|message| message.deliver).collect();
    let node = pick(rng, &nodes);
    match rng.below(12) {
        0 => Input::Crash { node },
        1 => Input::Restart { node },
        2 | 3 => Input::cut(&[nodes.into_iter().filter(|_| rng.below(5) < 2).collect()]),
        4 => Input::Heal,
        5 => Input::CutLink { from: node, to: pick(rng, &nodes), both: true },
        6 => Input::Loss { ppm: 200_000 },
        7 => timeline.step_by_step_switch(),
        _ if !deliveries.is_empty() => pick(rng, &deliveries),
        _ => {
            pick(rng, &playground::narration_of(session, None).expect("it is a playground").buttons)
                .input
        }
    }
}

/// The boxes of the emphasis: its outlines, or else the plates of its callouts.
fn pointer_boxes(picture: &Picture, are_outlines: bool) -> Vec<Rect> {
    let boxes =
        picture.marks.iter().flat_map(|mark| &mark.shapes).filter_map(|shape| match shape {
            Shape::Box(rect, _, Paint { stroke: Some((Colour::Pointer, _)), .. })
                if are_outlines =>
            {
                Some(*rect)
            }
            Shape::Box(rect, _, Paint { fill: Some(Colour::Pointer), .. }) if !are_outlines => {
                Some(*rect)
            }
            _ => None,
        });
    boxes.collect()
}

/// The texts of a node that lie within an outline, apart from its name.
fn highlighted(picture: &Picture, node: NodeId) -> String {
    let outlines = pointer_boxes(picture, true);
    let own = [Subject::Node(node), Subject::InFigure(node)];
    let marks = picture.marks.iter().filter(|mark| own.contains(&mark.subject));
    let inside = marks.flat_map(|mark| &mark.shapes).filter_map(|shape| match shape {
        Shape::Text(rect, text, ..) if *text != node.to_string() => {
            outlines.iter().any(|it| it.grown(1.0).encloses(*rect)).then_some(text.as_str())
        }
        _ => None,
    });
    inside.collect::<Vec<_>>().join(" ")
}

fn missing_state(session: &Session, picture: &Picture, explanation: &Explanation) -> Vec<String> {
    let (drawn, mut missing) = (outlines(picture), Vec::new());
    let is_drawn = |node: &&NodeId| drawn.iter().any(|(id, ..)| id == *node);
    missing.extend(explanation.nodes.iter().filter(|node| !is_drawn(node)).map(NodeId::to_string));
    for &(node, id, value) in &explanation.fields {
        // A count of cells that is zero has no cell to stress.
        if SHOWN_AS_CELLS.contains(&id) && value == Value::Number(0) {
            continue;
        }
        let text = highlighted(picture, node);
        let shows_value = match value {
            _ if SHOWN_AS_CELLS.contains(&id) => true,
            Value::Number(number) => text.contains(&number.to_string()),
            Value::Label(label) => text.contains(label.as_str()),
            _ => true,
        };
        if text.is_empty() || !shows_value {
            missing.push(format!("{id} = {value:?} of {node}, which shows “{text}”,"));
        }
    }
    for &(node, index) in &explanation.entries {
        let (text, shown) =
            (highlighted(picture, node), &describe::scene(session.timeline()).nodes[node.index()]);
        let mut cells = (shown.strip_before + 1..).zip(&shown.strip);
        let entry = cells.find(|(at, _)| *at == index).map(|(_, cell)| cell.text.as_str());
        if text.is_empty() || entry.is_some_and(|it| it.contains('=') && !text.contains(it)) {
            missing.push(format!("entry {index} of {node}"));
        }
    }
    if let Some((_, among, count)) = &explanation.reach {
        let share = format!("{count} of {}", among.len());
        let is_counted = texts(picture, |_| true).join(" ").contains(&share);
        if !(is_counted || (*count == among.len() && among.iter().all(|node| is_drawn(&node)))) {
            missing.push(share);
        }
    }
    if explanation.request.is_some()
        && texts(picture, |it| matches!(it, Subject::Client(_))).is_empty()
    {
        missing.push("the client".to_owned());
    }
    missing
}

/// Nodes that lie on one another, or outside their side of a partition.
fn misplaced(picture: &Picture) -> Vec<String> {
    let (all, mut flaws) = (outlines(picture), Vec::new());
    for (index, (node, outline, radius)) in all.iter().enumerate() {
        let touched = all[..index].iter().filter(|it| it.1.gap_to(*outline) < -0.6 * radius);
        flaws.extend(touched.map(|it| format!("{node} lies on {}", it.0)));
        let side = picture.sides.iter().find(|(nodes, _)| nodes.contains(node));
        if side.is_some_and(|(_, area)| !area.encloses(*outline)) {
            flaws.push(format!("{node} is not on its side"));
        }
    }
    flaws
}

fn flaws(
    session: &Session,
    display: &DisplayState,
    sentence: &SentenceRow,
    size: Point,
) -> Vec<String> {
    let (picture, explanation) =
        (describe::picture_with(session, display, Figures::ALL, size), sentence.explanation());
    let diagram = why::sequence_diagram(session, &explanation, Point::new(size.x, 260.0));
    let mut missing = missing_state(session, &picture, &explanation);
    let events = explanation.events.iter().filter(|event| !diagram.events.contains(event));
    missing.extend(events.map(|event| format!("event {event}")));
    for message @ (from, to, _) in &explanation.messages {
        let is_in_graph = picture.marks.iter().any(
            |mark| matches!(mark.subject, Subject::Message(id) if (id.from, id.to) == (*from, *to)),
        );
        if !(is_in_graph || diagram.messages.contains(message)) {
            missing.push(format!("{message:?}"));
        }
    }
    let mut flaws: Vec<String> = missing.iter().map(|it| format!("{it} has no mark")).collect();
    flaws.extend(misplaced(&picture));
    flaws.extend(covered_messages(&picture, |from, to| {
        explanation.messages.iter().any(|message| (message.0, message.1) == (from, to))
    }));
    flaws.extend(shape_flaws(&picture));
    if pointer_boxes(&picture, false).len() > 1 {
        flaws.push("there are several callouts".to_owned());
    }
    flaws.extend([text_flaws(&picture), text_flaws(&diagram.picture)].concat());
    flaws
}

fn flaws_of_session(protocol: &str, seed: u64) -> Vec<String> {
    let mut display = DisplayState::default();
    let start = random_commands::sandbox(protocol);
    let (mut session, mut all) = (open(&start), Vec::new());
    session.set_view("");
    let mut rng = KeyedRng::new(seed, RngPurpose::Crash, &[]);
    for _ in 0..INTERVENTIONS {
        if !session.timeline().is_step_by_step() {
            let until = session.timeline().moment().time
                + Span::millis(pick(&mut rng, &[3, 14, 45, 120, 400]));
            go_to(&mut session, until);
        }
        let narration =
            playground::point_at_narration(&session, &mut display).expect("it is a playground");
        let sentence = narration.explanation.expect("every moment is explained");
        for size in STAGES {
            let place = format!(
                "{protocol} {seed} at {}, {}, {}",
                session.timeline().moment().time,
                size.x,
                sentence.id
            );
            all.extend(
                flaws(&session, &display, &sentence, size)
                    .iter()
                    .map(|it| format!("{place}: {it}")),
            );
        }
        // Some inputs are refused, such as the restart of a node that is running.
        while session.apply(Command::Intervene(random_input(&session, &mut rng))).is_err() {}
        settle(&mut session);
    }
    all
}

#[test]
fn all_that_an_explanation_needs_is_drawn_and_nothing_is_covered() {
    // The variable narrows the test while a picture is worked on, as in `mail,dns`.
    let chosen = std::env::var("FAULTLINE_DRAWN_PROTOCOLS").ok();
    let is_chosen =
        |id: &&str| chosen.as_ref().is_none_or(|ids| ids.split(',').any(|it| it == *id));
    let ids: Vec<&str> = protocols().map(|(about, _)| about.id).filter(is_chosen).collect();
    assert!(!ids.is_empty(), "no protocol is called {chosen:?}");
    let flaws = on_all_cores(iterations("FAULTLINE_DRAWN_SEEDS", 40), |seed| {
        ids.iter().flat_map(|protocol| flaws_of_session(protocol, seed)).collect::<Vec<_>>()
    });
    assert!(flaws.iter().all(Vec::is_empty), "{}", flaws.concat().join("\n"));
}

#[test]
fn all_that_a_step_names_is_drawn_and_stressed() {
    let flaws = for_each_on_all_cores(&scenarios(), |(id, scenario)| {
        let (mut session, mut flaws) = (open(scenario), Vec::new());
        session.tell_story();
        for (number, step) in scenario.steps.iter().enumerate() {
            go_to(&mut session, step.at_us);
            let Some(explanation) = describe::explanation(&session, &DisplayState::default())
            else {
                continue;
            };
            let picture = describe::picture(&session, STAGES[0]);
            let mut own = missing_state(&session, &picture, &explanation);
            own.extend(picture.left_out.iter().filter(|text| text.starts_with('→')).cloned());
            own.iter_mut().for_each(|flaw| flaw.push_str(" has no mark"));
            own.extend(misplaced(&picture));
            if picture.marks.iter().all(|it| it.subject != Subject::Pointer || it.shapes.is_empty())
            {
                own.push("nothing is stressed".to_owned());
            }
            flaws.extend(own.iter().map(|flaw| format!("{id}, step {}: {flaw}", number + 1)));
        }
        flaws
    });
    assert!(flaws.iter().all(Vec::is_empty), "{}", flaws.concat().join("\n"));
}

#[test]
fn an_adopted_value_is_credited_to_an_acceptor_whose_report_has_arrived() {
    let mut session = open(&library_scenario("paxos", "sandbox").expect("it is there"));
    let [rival, unheard] = [NodeId(1), NodeId(2)];
    let propose = |node, value| Input::request(node, Some(serde_json::json!({ "propose": value })));
    let inputs = [
        Input::Crash { node: rival },
        propose(NodeId(0), "blue"),
        Input::Crash { node: NodeId(0) },
        Input::Restart { node: rival },
        Input::CutLink { from: unheard, to: rival, both: false },
        Input::Latency { min_us: 10_000, max_us: 10_000 },
        propose(rival, "green"),
    ];
    for input in inputs {
        session.apply(Command::Intervene(input)).expect("it is possible");
        let until = session.timeline().moment().time + Span::millis(90);
        go_to(&mut session, until);
    }
    let line = playground::journal_of(&session, &DisplayState::default())
        .into_iter()
        .find(|it| it.reason.contains("reported that"));
    let reason = line.expect("the rival adopts the value").reason;
    assert!(!reason.contains("Acceptor 1"), "{reason}");
}
