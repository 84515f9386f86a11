//! A stored draft opens as a story, and says where it may not fit its run.

use super::step_by_step::{act, apply, sandbox, wait};
use crate::support::random_commands::open;
use faultline_explain::authoring::{OpenedDraft, open_draft, settings_of_story};
use faultline_explain::playground;
use faultline_kernel::NodeId;
use faultline_picture::Moment;
use faultline_scenario::{Input, Scenario, StoryDraft, library, library_scenario};
use faultline_session::{Command, Session, saved};
use serde_json::{Value, json};

const LEADER: NodeId = NodeId(0);

/// A draft about the run of a session, as the form editor has stored it.
fn stored(session: &Session, steps: &Value) -> Value {
    let timeline = session.timeline();
    json!({
        "protocol": timeline.protocol(), "run": timeline.title(), "title": timeline.title(),
        "summary": "", "steps": steps, "settings": settings_of_story(session),
    })
}

/// A write to the leader, and then four deliveries by hand, to n2 to n5 in turn. Each of the five
/// moves has a step, and its moment is in the list.
fn written() -> (Session, Value, Vec<Moment>) {
    let mut session = open(&sandbox("raft"));
    wait(&mut session, 300);
    act(&mut session, Input::StepByStep);
    let (mut steps, mut moments) = (Vec::new(), Vec::new());
    for node in 0..5 {
        let input = match node {
            0 => Some(Input::request(LEADER, None)),
            _ => playground::inboxes_of(&session)[node]
                .messages
                .last()
                .and_then(|it| it.deliver.clone()),
        };
        act(&mut session, input.expect("the leader has sent it a message"));
        moments.push(session.timeline().moment());
        steps.push(
            json!({ "at_us": session.timeline().moment().time, "text": format!("Move {node}.") }),
        );
    }
    let draft = stored(&session, &json!(steps));
    (session, draft, moments)
}

fn reopened(run: &Scenario, draft: &Value) -> OpenedDraft {
    let run = Scenario::from_json(&run.to_json()).expect("it was just written");
    let draft = StoryDraft::from_json(&draft.to_string()).expect("it was just written");
    open_draft(run, &draft).expect("it opens")
}

#[test]
fn a_draft_names_the_first_step_that_a_rewind_has_left_behind() {
    let (mut session, mut draft, moments) = written();
    assert_eq!(reopened(&saved::scenario(session.timeline()), &draft).step_of_other_branch, None);
    for (moment, step) in [(moments[3], 4), (moments[1], 2)] {
        apply(&mut session, Command::Seek(moment));
        act(&mut session, Input::request(LEADER, None));
        let opened = reopened(&saved::scenario(session.timeline()), &draft);
        assert_eq!((opened.step_of_other_branch, opened.scenario.steps.len()), (Some(step), 5));
    }
    draft["steps"].as_array_mut().expect("it is a list").truncate(2);
    assert_eq!(reopened(&saved::scenario(session.timeline()), &draft).step_of_other_branch, None);
}

#[test]
fn a_draft_with_an_empty_step_or_other_settings_opens_and_says_so() {
    let (session, mut draft, _) = written();
    let whole = reopened(&saved::scenario(session.timeline()), &draft);
    assert!(whole.unfinished.is_none() && !whole.has_other_settings);
    assert!(reopened(&Scenario { seed: 99, ..sandbox("raft") }, &draft).has_other_settings);
    draft["steps"][1]["text"] = json!("");
    let opened = reopened(&saved::scenario(session.timeline()), &draft);
    assert!(opened.unfinished.is_some());
    let texts = Vec::from_iter(opened.scenario.steps.into_iter().map(|step| step.text));
    assert_eq!(texts, ["Move 0.", "Move 2.", "Move 3.", "Move 4."]);
}

#[test]
fn a_draft_of_any_protocol_keeps_its_questions_tasks_and_pointers() {
    let mut rows = library();
    rows.dedup_by_key(|row| row.protocol);
    let stories = rows.iter().map(|row| library_scenario(row.protocol, row.id).expect("listed"));
    for story in stories.filter(|story| !story.is_swarm()) {
        let steps = json!(story).get("steps").cloned().unwrap_or_else(|| json!([]));
        let opened = reopened(&story, &stored(&open(&story), &steps)).scenario;
        for (place, (was, is)) in story.steps.iter().zip(&opened.steps).enumerate() {
            assert_eq!((&is.text, &is.question), (&was.text, &was.question));
            assert_eq!((&is.task, opened.pointer(place)), (&was.task, story.pointer(place)));
        }
        assert_eq!(opened.steps.len(), story.steps.len());
    }
}

#[test]
fn a_run_that_has_left_its_story_does_not_get_faster_and_faster() {
    let [told, untold] = [true, false].map(|is_told| {
        let mut session = open(&library_scenario("commit", "blocked").expect("it is there"));
        if is_told {
            session.tell_story();
        }
        act(&mut session, Input::Crash { node: NodeId(0) });
        apply(&mut session, Command::Play);
        for _ in 0..200 {
            session.tick(50.0);
        }
        session.timeline().moment().time
    });
    assert!(told <= untold, "{told} and {untold}");
}
