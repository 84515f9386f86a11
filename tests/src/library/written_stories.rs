//! A story that is written down as a script is the same story: it has the same steps, its tasks
//! have the same solutions, and receipts still count.

use super::receipts::{course_of, grade, progress_of, receipt};
use super::tasks::{at_task, attempt, attempts, flaws, with_task};
use crate::parallel::on_all_cores;
use crate::support::library_scenarios::scenarios;
use crate::support::random_commands::open;
use faultline_lab::writing::{WrittenDown, write_down};
use faultline_scenario::{Scenario, script};
use faultline_session::results::story_result;
use serde_json::{Value, json};

fn written(story: &Scenario) -> Result<WrittenDown, String> {
    let mut session = open(story);
    session.tell_story();
    write_down(&session).map_err(|error| error.to_string())
}

fn played(text: &str) -> Result<Scenario, String> {
    script::play(text).into_scenario().map_err(|error| error.to_string())
}

/// The steps without `known_as`, and without a last one that only shows the rest of the run.
fn steps(story: &Scenario) -> Vec<Value> {
    fn strip(value: &mut Value) {
        match value {
            Value::Object(table) => {
                table.remove("known_as");
                table.values_mut().for_each(strip);
            }
            Value::Array(items) => items.iter_mut().for_each(strip),
            _ => {}
        }
    }
    let mut steps = json!(story)["steps"].as_array().cloned().unwrap_or_default();
    steps.pop_if(|last| last["text"] == "");
    steps.iter_mut().for_each(strip);
    steps
}

fn same<T: PartialEq + std::fmt::Debug>(before: &T, after: &T) -> Result<(), String> {
    if before == after { Ok(()) } else { Err(format!("{before:?} became {after:?}")) }
}

/// The same run and the same conditions also give the same right answers.
fn check(story: &Scenario) -> Result<(), String> {
    let WrittenDown { text, lacks, .. } = written(story)?;
    same(&Vec::new(), &lacks)?;
    let copy = played(&text)?;
    same(&(&story.title, &story.summary), &(&copy.title, &copy.summary))?;
    same(&story.has_only_usual_view(), &copy.has_only_usual_view())?;
    let (before, mut after) = (steps(story), steps(&copy));
    // A story that never points gets the emphasis of scripts.
    if before.iter().all(|step| step["point"].is_null()) {
        for step in after.iter_mut().filter_map(Value::as_object_mut) {
            step.remove("point");
        }
    }
    same(&before.len(), &after.len())?;
    before.iter().zip(&after).try_for_each(|(one, other)| same(one, other))?;
    let reworded = text.replace("\nask ", "\nask Well: ").replace("\n  - No", "\n  - Oh, no");
    let [before, after] = [story, &played(&reworded)?].map(|story| {
        let result = story_result::of_session(&open(story)).expect("it has a story");
        (result.key, result.identity.outline, result.identity.numbers)
    });
    same(&before, &after)
}

fn assert_all(
    stories: &[(String, Scenario)],
    check: impl Fn(&str, &Scenario) -> Result<(), String> + Sync,
) {
    let flaws = on_all_cores(stories.len() as u64, |number| {
        let (id, story) = &stories[usize::try_from(number).expect("there are few")];
        check(id, story).err().map(|flaw| format!("{id}: {flaw}"))
    });
    let flaws = Vec::from_iter(flaws.into_iter().flatten());
    assert!(flaws.is_empty(), "{} of {}:\n{}", flaws.len(), stories.len(), flaws.join("\n"));
}

#[test]
fn every_story_of_the_library_is_written_down_whole() {
    let mut stories = scenarios();
    stories.retain(|(_, story)| !story.steps.is_empty());
    assert_all(&stories, |_, story| check(story));
}

#[test]
fn every_task_keeps_its_verdicts_and_its_receipts() {
    let attempts = attempts();
    assert_all(&with_task(), |id, story| {
        // Under another title, a course carries the story itself.
        let story = Scenario { title: "Mine".to_owned(), ..story.clone() };
        let copy = played(&written(&story)?.text)?;
        let attempts = attempts.get(id).ok_or("tests/tasks.toml lacks it")?;
        same(&Vec::new(), &flaws(&copy, attempts))?;
        let mut session = at_task(&story);
        attempt(&mut session, &attempts.solution);
        let receipt = receipt(&course_of(&story), "Ann", &progress_of(&session));
        let grade = grade(&course_of(&copy), &receipt);
        same(&(vec![Some(true)], Vec::new()), &(grade.items[0].tasks.clone(), grade.notes))
    });
}

#[test]
fn a_task_that_stays_inside_from_can_be_solved() {
    let story =
        faultline_scenario::library_scenario("raft", "leader-cut-off").expect("it is there");
    let text = format!("from {}", faultline_scenario::link::encode_json(&story.to_json()));
    let found = flaws(&played(&text).expect("it plays"), &attempts()["raft/leader-cut-off"]);
    assert!(found.is_empty(), "{found:?}");
}

/// The drafts in a release's record of the browser's storage, as stories.
fn drafts_in(record: &Value) -> Vec<Scenario> {
    let given = &record["given"];
    let entries = ["local", "session"].into_iter().filter_map(|it| given[it].as_object()).flatten();
    let is_draft =
        |key: &str| key == "faultline-story-draft" || key.starts_with("faultline-draft-");
    let story = |(_, text): (_, &Value)| {
        let stored: Value = serde_json::from_str(text.as_str().expect("a text")).expect("JSON");
        let draft = serde_json::from_value(stored.get("draft").unwrap_or(&stored).clone());
        let run = match stored["run"].as_str().filter(|_| stored["draft"].is_object()) {
            Some(run) => Scenario::from_json(run),
            None => {
                faultline_scenario::link::decode(given["fragment"].as_str().expect("an address"))
            }
        };
        let opened =
            faultline_explain::authoring::open_draft(run.expect("a run"), &draft.expect("a draft"));
        opened.expect("it opens").scenario
    };
    entries.filter(|(key, _)| is_draft(key)).map(story).collect()
}

#[test]
fn the_drafts_of_every_release_are_written_down_whole() {
    let releases = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/release"));
    let mut drafts = Vec::new();
    for release in releases.expect("it is there").flatten() {
        let records = std::fs::read_to_string(release.path().join("page.jsonl"));
        for line in records.unwrap_or_default().lines() {
            let found = drafts_in(&serde_json::from_str(line).expect("it is JSON"));
            drafts.extend(found.into_iter().map(|it| (release.path().display().to_string(), it)));
        }
    }
    assert!(drafts.len() >= 3, "{}", drafts.len());
    assert_all(&drafts, |_, story| check(story));
}

#[test]
fn rare_parts_are_written_or_named_as_lacking() {
    let mut story =
        json!(faultline_scenario::library_scenario("raft", "first-leader").expect("it is there"));
    let never = json!({ "at_us": 0, "role": "follower", "nodes": 1_000_000 });
    let vote = json!({ "at_us": 9_000, "node": "n1", "field": "voted-for", "value": "n2" });
    let answers = json!([{ "text": "Only if", "if": vote }, { "text": "No", "if": never }]);
    story["names"] = json!({ "n1": "Leader", "n2": "New York" });
    story["open_us"] = Value::Null;
    story["focus"] = json!("graph");
    story["steps"] = json!([
        { "at_us": 0, "text": "A.\n\nB.", "hide": ["timers", "field:voted-for"], "button": "Go" },
        {
            "at_us": 5_000, "text": "Both.", "focus": "sequence",
            "point": { "on": ["n2:term: 0", "n1"], "words": "See: here",
                       "also": [{ "on": ["n3"], "words": "And here" }] },
            "question": { "text": "Well?", "answers": answers, "because": "So." },
            "exercise": { "text": "Go.", "goal": { "role": "leader", "nodes": 0, "nodes_max": 0 } },
        },
        { "at_us": 9_001, "text": "The end." },
    ]);
    story["steps"][1]["question"]["answers"][0]["mistake"] = json!("Not so.");
    assert_eq!(check(&Scenario::from_value(&story).expect("it is sound")), Ok(()));
    story["steps"][1]["exercise"]["hint"] = json!("One.\n\nTwo.");
    story["steps"][2]["focus"] = json!("no-such-view");
    let script = written(&Scenario::from_value(&story).expect("it is sound")).expect("it plays");
    let [text, view] = &script.lacks[..] else { panic!("{:?}", script.lacks) };
    assert!(text.contains("step 2") && view.contains("step 3"), "{text} {view}");
}
