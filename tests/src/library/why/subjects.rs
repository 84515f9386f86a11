//! *Why?* explains the thing that it stands beside.

use super::{END, Played};
use crate::library::tours::{scripts, tours};
use crate::parallel::for_each_on_all_cores;
use crate::support::reading::at_step;
use faultline_explain::playground::narration_at_rest;
use faultline_explain::why::{self, Asks, Subject};
use faultline_kernel::{NodeId, Time};
use faultline_picture::Point;
use faultline_scenario::library_scenario;
use faultline_session::{HeadlessRun, Session, describe};
use faultline_sim::{EventKind, Input};

const SIZE: Point = Point::new(300.0, 150.0);

fn cut_off_at(time: Time) -> Session {
    Played::until(library_scenario("raft", "leader-cut-off").expect("it exists"), time).session
}

fn line_of(session: &Session, subject: &Subject) -> Option<&'static str> {
    let algorithm = why::rule_of(session, subject)?;
    Some(algorithm.lines[algorithm.applied?.line].id)
}

#[test]
fn every_step_of_a_story_has_its_own_subject_with_a_chain_of_causes() {
    let story = library_scenario("raft", "leader-cut-off").expect("it exists");
    let mut asked = Vec::new();
    for step in &story.steps {
        let session = cut_off_at(step.at_us);
        let subject = Subject::of_step(&session);
        let diagram = why::sequence_diagram(&session, &subject.explanation, SIZE);
        assert!(diagram.messages.len() > 1, "{subject:?}");
        asked.push((subject.asks, line_of(&session, &subject)));
    }
    let expected = [
        (Asks::Cause, Some("lead")),
        (Asks::Cause, Some("commit")),
        (Asks::Effect, None),
        (Asks::Wait, Some("append")),
        (Asks::Cause, Some("lead")),
        (Asks::Cause, Some("lead")),
        (Asks::Cause, Some("commit")),
    ];
    assert_eq!(asked[..expected.len()], expected);
}

#[test]
fn a_tour_offers_why_only_with_an_answer_and_never_about_its_own_staging() {
    let offered = for_each_on_all_cores(&tours(), |id| {
        let mut offered = 0;
        for script in scripts(id) {
            let mut run = HeadlessRun::begin(&script, true).expect("the script is valid");
            for (step, at) in script.steps.iter().map(|step| step.at_us).enumerate().skip(1) {
                run.play_until(at);
                let session = at_step(&script, step);
                let subject = Subject::of_step(&session);
                let case = format!("{id}, step {step}: {subject:?}");
                let main = subject.explanation.events.first().and_then(|it| run.log().get(*it));
                let input = main.filter(|record| record.kind() == EventKind::Input);
                let input = input.map(|it| &run.play.run.inputs()[it.other as usize].input);
                let is_staging = matches!(
                    input,
                    Some(Input::Timers { .. } | Input::Hold { .. } | Input::StepByStep)
                );
                assert!(!is_staging && !input.is_some_and(Input::is_preparation), "{case}");
                if why::step_has_causes(&session) {
                    offered += 1;
                    let diagram = why::sequence_diagram(&session, &subject.explanation, SIZE);
                    let has_causes = !diagram.messages.is_empty() || subject.blames_rule;
                    assert!(has_causes || subject.asks == Asks::Wait, "{case}");
                    assert!(!subject.statement.is_empty(), "{case}");
                }
            }
        }
        (offered, id == "raft")
    });
    assert!(offered.iter().all(|(count, is_raft)| !is_raft || *count >= 5), "{offered:?}");
}

#[test]
fn a_caption_keeps_its_subject_when_the_run_goes_on() {
    let [at_step, later] = [511_500, 705_000].map(|time| Subject::of_step(&cut_off_at(Time(time))));
    assert_eq!(at_step, later);
}

#[test]
fn a_card_is_about_what_its_subject_waits_for_or_has_decided() {
    let session = cut_off_at(Time(600_000));
    let client = Subject::of_client(&session, describe::clients(session.timeline())[0].id);
    assert_eq!((client.asks, line_of(&session, &client)), (Asks::Wait, Some("on-accepted")));
    // Its latest events are heartbeats.
    let leader = Subject::of_nodes(&session, &[NodeId(3)]);
    assert_eq!(line_of(&session, &leader), Some("commit"));
    let link = Subject::of_link(&session, [NodeId(0), NodeId(2)]);
    assert!(link.statement.contains("does not receive"), "{link:?}");
}

#[test]
fn a_sentence_is_explained_at_its_own_node() {
    let story = library_scenario("paxos", "adopted-value").expect("it exists");
    for time in (20..200).step_by(20).map(|ms| Time(ms * 1_000)) {
        let played = Played::until(story.clone(), time);
        let narration = narration_at_rest(&played.run);
        for sentence in narration.iter().flat_map(|narration| &narration.sentences) {
            let subject = Subject::of_sentence(&played.session, sentence);
            assert_eq!(subject.statement, sentence.headline_and_reason().0);
            let main = subject.explanation.events.first().and_then(|it| played.run.log().get(*it));
            let node = main.filter(|it| it.caused_by().is_some()).and_then(|it| it.node_id());
            let is_own = node.is_none_or(|node| sentence.nodes.contains(&node));
            assert!(is_own || sentence.nodes.is_empty(), "{subject:?}");
        }
    }
}

#[test]
fn a_violation_shows_the_rule_that_was_broken() {
    let mut playground = super::start("paxos");
    playground.config.insert("ignore_accepted".into(), 1);
    let inputs = serde_json::json!([
        { "at_us": 10_000, "do": "request", "node": "n1", "request": { "propose": "blue" } },
        { "at_us": 300_000, "do": "request", "node": "n2", "request": { "propose": "green" } },
    ]);
    playground.inputs = serde_json::from_value(inputs).expect("these are inputs");
    let Played { session, run } = Played::until(playground, END);
    let is_broken =
        |event: &u32| run.log().get(*event).is_some_and(|it| it.kind() == EventKind::Broken);
    let violations: Vec<u32> = (0..session.timeline().event_count()).filter(is_broken).collect();
    assert!(!violations.is_empty());
    for violation in violations {
        let subject = Subject::of_event(&session, violation);
        assert_eq!(line_of(&session, &subject), Some("adopt"));
    }
}
