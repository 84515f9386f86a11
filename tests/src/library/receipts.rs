//! What a reader achieves in any story of the library arrives through a receipt, and nothing else
//! does. The attempts are those of `tests/tasks.toml`.

use super::tasks::{apply, at_task, attempt, attempts, play, with_any_tool, with_task};
use crate::parallel::on_all_cores;
use crate::support::library_scenarios::scenarios;
use crate::support::random_commands::open;
use faultline_kernel::{Span, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::results::story_result;
use faultline_session::{Command, Session, StoryPhase, Tempo, saved};
use faultline_teaching::course::{Course, Grade, Gradebook, Item, Progress, Receipt, Solution};
use serde_json::{Value, json};

pub(super) fn course_of(scenario: &Scenario) -> Course {
    let item = Item::story_or_own(scenario.clone()).expect("it is sound");
    Course::new("A course", "", vec![item]).expect("it has a title and an item")
}

pub(super) fn progress_of(session: &Session) -> Progress {
    let mut progress = Progress::default();
    progress.note(&story_result::of_session(session).expect("it has a story"));
    progress
}

pub(super) fn receipt(course: &Course, name: &str, progress: &Progress) -> String {
    Receipt::new(course, name, progress).expect("it has a name").to_text()
}

pub(super) fn grade(course: &Course, receipt: &str) -> Grade {
    let mut book = Gradebook::new(course.clone()).expect("all protocols are there");
    book.add("receipt.txt", receipt.as_bytes());
    book.grades().pop().unwrap_or_else(|| panic!("{:?}", book.refused()))
}

/// The receipt of one who writes the record of the first item by hand.
pub(super) fn forged(course: &Course, record: &Value) -> String {
    let results = json!({ course.items()[0].key(): record });
    let written = json!({ "course": course.id(), "name": "Mallory", "results": results });
    serde_json::from_value::<Receipt>(written).expect("it has the form").to_text()
}

/// A record in which this stands as the solution of the task of the first item.
pub(super) fn claiming(course: &Course, solution: &Value) -> Value {
    let story = course.items()[0].scenario().expect("it opens").expect("it is a story");
    let mut result = story_result::of_session(&open(&story)).expect("it has steps");
    result.tasks[0].solution = Some(Solution::default());
    let mut progress = Progress::default();
    progress.note(&result);
    let mut record = json!(progress)["results"][&result.key].take();
    let solutions = record["solutions"].as_object_mut().expect("it has one");
    solutions.values_mut().for_each(|stored| stored.clone_from(solution));
    record["ended"] = json!(true);
    record
}

/// The interventions and the moment of a session, as a solution.
pub(super) fn claim(session: &Session) -> Value {
    let run: Value = serde_json::from_str(&saved::scenario_for_link(session.timeline()).to_json())
        .expect("JSON");
    let inputs = run["branches"][0]["inputs"].as_array().expect("the reader has intervened");
    let own: Vec<&Value> = inputs.iter().filter(|it| it.get("after_steps").is_some()).collect();
    json!({ "inputs": own, "moment": run["moment"] })
}

/// Reads a story to its end, and chooses this answer to every question.
pub(super) fn read_to_the_end(scenario: &Scenario, answer: usize) -> Session {
    let mut session = open(scenario);
    session.tell_story();
    apply(&mut session, Command::Tempo(Tempo::Fixed(100.0)));
    read_on(&mut session, answer);
    session
}

pub(super) fn read_on(session: &mut Session, answer: usize) {
    loop {
        match session.story().view().expect("it is told").state {
            StoryPhase::Asks => apply(session, Command::Answer(answer)),
            StoryPhase::Continues => apply(session, Command::Continue),
            StoryPhase::Ended | StoryPhase::Left(_) => return,
        }
        while session.playback().playing() {
            session.tick(100.0);
            session.work(100_000);
        }
    }
}

/// Leaves the story twice and comes back: once by undo, once by stepping back before a branch.
fn make_detours(session: &mut Session) {
    let (start, idle) =
        (session.timeline().moment(), Command::Intervene(Input::Hold { on: false }));
    for way_back in [Command::Undo, Command::ReturnToStory] {
        apply(session, idle.clone());
        play(session, Span::millis(40));
        apply(session, Command::StepBack);
        apply(session, way_back);
        apply(session, Command::Seek(start));
    }
}

fn flaws(scenario: &Scenario, solution: &[Value], near_miss: &[Value]) -> Vec<String> {
    let course = course_of(scenario);
    let mut receipts = Vec::new();
    for (name, has_detours) in [("the solution", false), ("the solution after detours", true)] {
        let mut session = at_task(scenario);
        if has_detours {
            make_detours(&mut session);
        }
        attempt(&mut session, solution);
        // What is solved stays solved.
        apply(&mut session, if has_detours { Command::Undo } else { Command::Pause });
        receipts.push((name, true, receipt(&course, "Ann", &progress_of(&session))));
    }
    let idle = [json!({ "do": "hold", "on": false })];
    let misses = [
        ("the near miss", scenario.clone(), near_miss),
        ("doing nothing", with_any_tool(scenario), &idle),
    ];
    for (name, story, interventions) in misses {
        let mut session = at_task(&story);
        attempt(&mut session, interventions);
        assert_eq!(
            story_result::of_session(&session).map(|it| it.score()),
            Some(0),
            "{}",
            story.title
        );
        receipts.push((name, false, forged(&course, &claiming(&course, &claim(&session)))));
    }
    let mut book = Gradebook::new(course).expect("its protocol is there");
    receipts.iter().for_each(|(name, _, text)| book.add(name, text.as_bytes()));
    let grades = book.grades();
    let flaw = |(name, should_pass, _): &(&str, bool, String)| {
        let has_file = |it: &&Grade| it.file == *name || it.copies().any(|copy| copy == *name);
        let grade = grades.iter().find(has_file).expect("it is a receipt");
        // An honest run that is refused as impossible would hide why it fails.
        let is_misread = grade.notes.iter().any(|note| note.contains("does not have"));
        let is_right = grade.items[0].tasks == [Some(*should_pass)] && !is_misread;
        (!is_right).then(|| format!("{name}: {:?} {:?}", grade.items[0].tasks, grade.notes))
    };
    receipts.iter().filter_map(flaw).collect()
}

#[test]
fn every_solution_passes_through_a_receipt_and_every_near_miss_fails() {
    let (stories, attempts) = (with_task(), attempts());
    let flaws = on_all_cores(stories.len() as u64, |number| {
        let (id, scenario) = &stories[usize::try_from(number).expect("there are few")];
        let copied = || &attempts[&format!("echo/{}", scenario.library_id)];
        let tried = attempts.get(id).unwrap_or_else(copied);
        let found = flaws(scenario, &tried.solution, &tried.near_miss);
        found.iter().map(|flaw| format!("{id}: {flaw}")).collect::<Vec<_>>()
    });
    assert!(flaws.iter().all(Vec::is_empty), "{}", flaws.concat().join("\n"));
}

#[test]
fn a_story_with_a_task_keeps_its_key_and_its_points_in_the_link_of_a_reader() {
    for (id, scenario) in with_task() {
        let item = Item::story(&id).expect("the library has it");
        let mut session = open(&Scenario { open_us: Some(Time::ZERO), ..scenario });
        session.tell_story();
        apply(&mut session, Command::Intervene(Input::Hold { on: false }));
        let link = faultline_scenario::link::decode(&saved::fragment(session.timeline()))
            .expect("it is sound");
        assert_eq!(Item::story_or_own(link.clone()).as_ref(), Ok(&item), "{id}");
        let result = story_result::of_session(&open(&link)).expect("it has a story");
        assert_eq!((&result.key, result.max()), (&id, item.points()));
    }
}

/// The build script has listed the digests from the files, and the page shows the standing by them.
#[test]
fn every_story_of_the_library_has_a_digest_of_its_own_for_each_question_and_task() {
    for (id, scenario) in scenarios().into_iter().filter(|(_, it)| !it.is_swarm()) {
        let Some(mut result) = story_result::of_session(&open(&scenario)) else { continue };
        result.questions.iter_mut().for_each(|question| question.chosen = Some(0));
        result.tasks.iter_mut().for_each(|task| task.solution = Some(Solution::default()));
        let mut progress = Progress::default();
        progress.note(&result);
        let record = &json!(progress)["results"][&id];
        let count = |key: &str| record[key].as_object().map_or(0, |entries| entries.len());
        let standing = progress.standing(&Item::story(&id).expect("the library has it"));
        let counts = (result.questions.len(), result.tasks.len());
        assert_eq!((count("answers"), count("solutions")), counts, "{id}");
        assert_eq!((standing.answered, standing.lost), counts, "{id}");
    }
}
