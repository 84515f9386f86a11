//! The tours in `examples/tours/` hold, are short, and show nothing before it is introduced.

use super::pictures::{self, outlines};
use super::tasks::{apply, at_task, play};
use crate::support::random_commands::open;
use faultline_kernel::{NodeId, Span};
use faultline_lab::picture::{Point, Shape};
use faultline_lab::{Command, Condition, Input, Scenario, Session, Step, TaskState, script};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

pub(super) const STAGE: Point = Point::new(910.0, 740.0);
pub(super) const TOURS: [&str; 3] = ["raft", "paxos", "rumour"];
/// What a picture may say before any caption has said it.
const EVERYDAY: &str = "after any cut each for from gave how in it lost many me more needs no \
                        nothing of off other round the up waiting wants were yes";

pub(super) fn scripts(tour: &str) -> Vec<Scenario> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples/tours").join(tour);
    let mut files = Vec::from_iter(fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()));
    files.sort();
    let play = |file| {
        let played = script::play(&fs::read_to_string(file).unwrap());
        let is_clean = played.remarks.iter().all(|it| it.kind == script::RemarkKind::Holds);
        assert!(is_clean, "{file:?}: {:?}", played.remarks);
        played.into_scenario().unwrap()
    };
    files.iter().map(play).collect()
}

/// All that a reader may see of a step.
fn texts(scenario: &Scenario, step: usize) -> Vec<String> {
    let json: serde_json::Value = serde_json::from_str(&scenario.to_json()).unwrap();
    let step = &json["steps"][step];
    let (question, task) = (&step["question"], &step["exercise"]);
    let answers = question["answers"].as_array().into_iter().flatten().map(|it| &it["text"]);
    let own = [&step["text"], &step["button"], &question["text"], &task["text"]];
    let all = own.into_iter().chain([&task["hint"], &task["shows"]]).chain(answers);
    all.filter_map(|it| it.as_str().filter(|it| !it.is_empty()).map(str::to_owned)).collect()
}

/// The words of a text by their first four letters, so that their forms count as the same.
fn stems(text: &str) -> impl Iterator<Item = String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let words = words.filter(|it| it.len() > 1 && !it.contains(|it: char| it.is_ascii_digit()));
    words.map(|word| word.to_lowercase().chars().take(4).collect())
}

#[test]
fn a_tour_has_five_short_chapters_in_which_the_reader_acts() {
    for tour in TOURS {
        let scripts = scripts(tour);
        let (recap, told) = scripts.split_last().unwrap();
        assert_eq!(recap.steps.len(), 1, "{tour}");
        let chapters = Vec::from_iter(told.chunk_by(|one, other| one.title == other.title));
        assert_eq!(chapters.len(), 5, "{tour}");
        for chapter in chapters {
            let acts = |step: &Step| step.question.is_some() || step.exercise.is_some();
            assert!(chapter.iter().flat_map(|it| &it.steps).any(acts), "{}", chapter[0].title);
        }
        let count = |text: &String| text.split_whitespace().count();
        let captions = told.iter().flat_map(|it| &it.steps).map(|step| count(&step.text));
        let mut captions = Vec::from_iter(captions.filter(|words| *words > 0));
        captions.sort_unstable();
        let (median, most) = (captions[captions.len() / 2], captions[captions.len() - 1]);
        let steps =
            scripts.iter().flat_map(|it| (0..it.steps.len()).map(move |step| texts(it, step)));
        let all: usize = steps.flatten().map(|text| count(&text)).sum();
        println!("{tour}: {all} words; in a caption {median}, and at most {most}");
        assert!(all <= 900 && median <= 18 && most <= 25, "{tour}: {all}, {median}, {most}");
    }
}

#[test]
fn a_task_is_the_last_step_of_its_script() {
    // The run of a task differs from the script's, so no caption could follow it.
    for scenario in TOURS.into_iter().flat_map(scripts) {
        let earlier = &scenario.steps[..scenario.steps.len() - 1];
        assert!(earlier.iter().all(|step| step.exercise.is_none()), "{}", scenario.title);
    }
}

#[test]
fn no_term_appears_in_a_text_or_a_picture_before_its_caption() {
    let mut early = Vec::new();
    for tour in TOURS {
        let mut known = BTreeSet::from_iter(stems(EVERYDAY));
        let mut told = String::new();
        for scenario in scripts(tour) {
            let mut session = Session::open(scenario.clone()).unwrap();
            session.tell_story();
            for (index, step) in scenario.steps.iter().enumerate() {
                let terms = step.text.split('*').skip(1).step_by(2);
                let is_used = |term: &&str| told.contains(&format!(" {}", term.to_lowercase()));
                early.extend(terms.filter(is_used).map(|term| format!("{tour}: {term} in a text")));
                for text in texts(&scenario, index) {
                    known.extend(stems(&text));
                    told += &format!(" {}", text.to_lowercase());
                }
                session.apply(Command::RunTo(step.at_us)).unwrap();
                while session.work(10_000) {}
                assert_eq!(session.moment().time, step.at_us);
                let picture = session.picture(STAGE);
                for shape in picture.marks.iter().flat_map(|mark| &mark.shapes) {
                    if let Shape::Text(_, text, ..) = shape
                        && stems(text).any(|stem| !known.contains(&stem))
                    {
                        early.push(format!("{tour}: “{text}” at “{}”", step.text));
                    }
                }
            }
        }
    }
    assert!(early.is_empty(), "{early:#?}");
}

fn at_last_step(scenario: &Scenario) -> Session {
    let mut session = open(scenario);
    session.tell_story();
    apply(&mut session, Command::RunTo(scenario.steps.last().unwrap().at_us));
    session
}

#[test]
fn a_recap_continues_the_last_picture() {
    for tour in TOURS {
        let scripts = scripts(tour);
        let [last, recap] = scripts.last_chunk().unwrap();
        assert_eq!((&last.config, &last.inputs), (&recap.config, &recap.inputs), "{tour}");
        let [last, recap] = [last, recap].map(|it| at_last_step(it).picture(STAGE));
        assert_eq!(outlines(&last), outlines(&recap), "{tour}");
        assert_eq!(pictures::texts(&last, |_| true), pictures::texts(&recap, |_| true), "{tour}");
    }
}

/// Whether these crashes solve a task. Between two of them, the reader watches for a while.
fn solves(scenario: &Scenario, crashed: &[u32], watched: Span) -> bool {
    let mut session = at_task(scenario);
    for node in crashed {
        apply(&mut session, Command::Intervene(Input::Crash { node: NodeId(*node) }));
        if watched > Span(0) && Some(node) != crashed.last() {
            play(&mut session, watched);
        }
    }
    play(&mut session, Span::millis(5_000));
    session.task().unwrap().state == TaskState::Done
}

#[test]
fn exactly_the_crashes_that_a_task_asks_for_solve_it() {
    type IsSolution = fn(&[u32]) -> bool;
    let as_worded: [IsSolution; 4] = [
        // No majority of the five servers is left.
        |crashed| crashed.len() >= 3,
        // S2 is the leader.
        |crashed| crashed.contains(&1),
        // No majority of the three acceptors, which follow the two proposers, is left.
        |crashed| crashed.iter().filter(|node| **node >= 2).count() >= 2,
        // Any three nodes.
        |crashed| crashed.len() == 3,
    ];
    let moves = |it: &Scenario| it.steps.last()?.exercise.as_ref()?.interventions_max;
    let tasks = TOURS.into_iter().flat_map(scripts).filter_map(|it| Some((moves(&it)?, it)));
    let tasks = Vec::from_iter(tasks);
    assert_eq!(tasks.len(), as_worded.len());
    for ((moves, scenario), is_solution) in tasks.iter().zip(as_worded) {
        let scene = at_task(scenario).scene();
        let running = || scene.nodes.iter().filter(|node| node.condition == Condition::Up);
        for set in (1_u32..1 << running().count()).filter(|set| set.count_ones() <= *moves) {
            let chosen = running().enumerate().filter(|(index, _)| set >> index & 1 == 1);
            let crashed = Vec::from_iter(chosen.map(|(_, node)| node.id.0));
            let is_done = solves(scenario, &crashed, Span(0));
            assert_eq!(is_done, is_solution(&crashed), "{}: {crashed:?}", scenario.title);
        }
    }
}

#[test]
fn the_rumour_has_also_spread_for_a_reader_who_watches_after_each_crash() {
    assert!(solves(&scripts("rumour")[3], &[0, 1, 2], Span::millis(1_000)));
}
