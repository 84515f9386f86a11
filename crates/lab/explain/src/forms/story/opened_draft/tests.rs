//! Drafts as the form editor has stored them.

use super::*;
use crate::forms::story::test_story::{STORY, open};
use faultline_session::saved;
use serde_json::{Value, json};

fn opened(run: Scenario, steps: &Value) -> OpenedDraft {
    let stored =
        json!({ "protocol": "raft", "run": "", "title": "T", "summary": "", "steps": steps });
    let draft = StoryDraft::from_json(&stored.to_string()).expect("it is a draft");
    open_draft(run, &draft).expect("it opens")
}

fn raft(nodes: u64) -> Scenario {
    let written = json!({
        "format": 1, "protocol": "raft", "version": 3, "seed": 1, "config": { "servers": nodes },
    });
    Scenario::from_value(&written).expect("it is sound")
}

/// The steps of a draft that was opened with a run of so many nodes, and then shared.
fn shared(steps: &Value, nodes: u64) -> Value {
    let read = Scenario::from_json(&opened(raft(nodes), steps).scenario.to_json());
    json!(read.expect("it can be read"))["steps"].take()
}

fn steps() -> Value {
    let goal = json!({ "role": "leader", "down": 4, "up": ["n1", "n5"] });
    json!([
        { "at_us": 10, "text": "One.", "point": { "on": ["n5", "n1"], "words": "Last" } },
        { "at_us": 10, "text": "Two.", "point": { "on": ["n1>n4"] } },
        { "at_us": 90, "text": "Three.", "point": { "on": ["n2"] },
          "exercise": { "text": "Do it.", "goal": goal, "start_us": 50, "hint": "Wait." } },
    ])
}

#[test]
fn points_and_rules_follow_their_step() {
    let mut steps = steps();
    assert_eq!(shared(&steps, 5), steps);
    steps[0]["at_us"] = json!(200);
    assert_eq!(shared(&steps, 5), json!([steps[1], steps[2], steps[0]]));
}

#[test]
fn what_does_not_fit_any_more_is_left_out() {
    let mut steps = steps();
    steps[2]["at_us"] = json!(20);
    let fewer = shared(&steps, 3);
    assert_eq!([&fewer[0]["point"], &fewer[1]["point"]], [&json!({"on": ["n1"]}), &Value::Null]);
    let goal = json!({ "role": "leader", "down": 3, "up": ["n1"] });
    assert_eq!(fewer[2]["exercise"], json!({ "text": "Do it.", "goal": goal, "hint": "Wait." }));
}

#[test]
fn what_is_missing_is_named() {
    let steps = json!([{ "at_us": 1, "text": "One." }, { "at_us": 2, "text": " " }]);
    let missing = opened(raft(5), &steps).unfinished.expect("the second one is empty");
    assert!(missing.to_string().contains('2'), "{missing}");
}

#[test]
fn every_text_of_an_unfinished_story_is_in_the_scenario() {
    let run = saved::scenario(open(STORY).timeline());
    let whole = json!(run)["steps"].take();
    assert!(opened(run.clone(), &whole).unfinished.is_none());
    let unfinished: [fn(&mut Value); 6] = [
        |steps| steps[0]["text"] = json!(""),
        |steps| steps[1]["text"] = json!(""),
        |steps| steps[2]["at_us"] = json!(170_000),
        |steps| steps[2]["exercise"]["text"] = json!(""),
        |steps| steps[1]["question"]["answers"][0]["if"] = Value::Null,
        |steps| steps[1]["question"]["answers"][0]["if"]["node"] = json!("n9"),
    ];
    for (number, change) in unfinished.into_iter().enumerate() {
        let mut steps = whole.clone();
        change(&mut steps);
        let story = opened(run.clone(), &steps);
        let json = story.scenario.to_json();
        assert!(story.unfinished.is_some() && Scenario::from_json(&json).is_ok(), "{number}");
        for step in steps.as_array().expect("it is a list") {
            let question = &step["question"];
            let answers = question["answers"].as_array().into_iter().flatten();
            let parts = answers.chain([step, question, &step["exercise"]]);
            let texts = parts.map(|part| &part["text"]).chain([&question["because"]]);
            for text in texts.filter_map(Value::as_str) {
                assert!(json.contains(text), "{number}: {text}");
            }
        }
    }
}
