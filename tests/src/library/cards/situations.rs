//! What cards say about faults, disks and clients, and when they predict nothing.

use super::{apply, card, in_flight, verdict};
use crate::support::library_scenarios::scenarios;
use crate::support::random_commands::open;
use crate::support::reading::{at_step, intervene};
use faultline_explain::cards::{self, Foresight};
use faultline_foreign::recording::Recording;
use faultline_guests::recording;
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, DisplayState, Session, describe};
use faultline_sim::MessageId;
use serde_json::json;

/// Plays on until a message of this kind is in flight.
fn next_message(session: &mut Session, kind: &str) -> MessageId {
    for _ in 0..500 {
        if let Some(message) =
            describe::scene(session.timeline()).messages.iter().find(|it| it.kind.id == kind)
        {
            return message.name;
        }
        apply(session, Command::StepForward);
    }
    panic!("no {kind} is sent");
}

/// Raft while its first RequestVote is on its way.
fn election() -> (Session, MessageId) {
    let mut session = open(&Scenario::plain("raft", 1).unwrap());
    let message = next_message(&mut session, "request-vote");
    (session, message)
}

fn text(session: &Session, message: MessageId) -> String {
    let verdict = verdict(session, message);
    let text = [verdict.headline, verdict.reason].join(" ");
    text.replace(&message.to.to_string(), "B").replace(&message.from.to_string(), "A")
}

#[test]
fn the_rule_has_every_line_that_will_apply() {
    let (session, message) = election();
    let rule = verdict(&session, message).rule.unwrap();
    let ids: Vec<&str> = rule.applied_lines().map(|it| rule.lines[it.line].id).collect();
    assert!(["newer-term", "on-request-vote", "vote"].iter().all(|id| ids.contains(id)), "{ids:?}");
    assert!(!ids.contains(&"older-term"), "{ids:?}");
}

#[test]
fn a_message_to_a_crashed_node_is_lost_or_cannot_be_delivered() {
    let (mut session, message) = election();
    intervene(&mut session, Input::Crash { node: message.to });
    assert_eq!(
        text(&session, message),
        "This message will be lost. B will be down when it arrives."
    );
    intervene(&mut session, Input::StepByStep);
    assert!(text(&session, message).starts_with("B cannot receive it now. B is down"));
    intervene(&mut session, Input::Drop { message });
    assert!(text(&session, message).starts_with("This message was lost. It was dropped"));
}

#[test]
fn a_paused_receiver_and_a_distant_arrival_are_named_as_assumptions() {
    let (mut session, message) = election();
    let usual = verdict(&session, message).headline;
    for (input, assumption) in [
        (Input::Pause { node: message.to }, "assumes that B resumes now."),
        (Input::Delay { message, by_us: 600_000_000 }, "assumes that it arrives now."),
    ] {
        intervene(&mut session, input);
        let predicted = verdict(&session, message);
        assert!(predicted.is_conditional && predicted.headline == usual, "{}", predicted.headline);
        assert!(text(&session, message).ends_with(assumption), "{}", predicted.reason);
        apply(&mut session, Command::Undo);
    }
}

#[test]
fn a_reply_waits_for_the_disk_and_is_lost_with_it() {
    let (mut session, message) = election();
    intervene(&mut session, Input::Disk { min_us: 40_000, max_us: 40_000 });
    assert!(text(&session, message).contains("it waits 40 ms for its disk"));
    intervene(&mut session, Input::Deliver { message });
    assert!(text(&session, message).contains("B is still writing"));
    intervene(&mut session, Input::Crash { node: message.to });
    assert!(text(&session, message).contains("But B crashes while it writes"));
}

#[test]
fn a_card_says_when_other_events_reach_the_receiver_first() {
    let (mut session, message) = election();
    assert!(!text(&session, message).contains("other events first"));
    intervene(&mut session, Input::Delay { message, by_us: 500_000 });
    assert!(text(&session, message).contains("B handles other events first"));
}

#[test]
fn a_duplicate_has_its_own_outcome() {
    let (mut session, message) = election();
    let copy = MessageId { copy: true, ..message };
    intervene(&mut session, Input::Duplicate { message });
    intervene(&mut session, Input::Deliver { message });
    intervene(&mut session, Input::Drop { message: copy });
    assert_eq!(card(&session, copy).fields, card(&session, message).fields);
    assert_eq!([message, copy].map(|it| text(&session, it).contains("was lost")), [false, true]);
    let unknown = MessageId { ordinal: 7, ..message };
    assert_eq!(cards::of_message(&session, &unknown, Foresight::Allowed), None);
}

#[test]
fn two_messages_that_are_lost_together_are_told_apart() {
    let (mut session, message) = election();
    intervene(&mut session, Input::Duplicate { message });
    let both = [message, MessageId { copy: true, ..message }];
    let sendings = both.map(|it| describe::sending_of(session.timeline(), &it).unwrap());
    for message in both {
        intervene(&mut session, Input::Drop { message });
    }
    assert_eq!(both.map(|it| describe::past_sending(session.timeline(), &it).unwrap()), sendings);
}

#[test]
fn a_node_shows_what_the_picture_lacks_and_its_last_decision() {
    let (mut session, message) = election();
    assert_eq!(
        cards::of_node(&session, &DisplayState::default(), message.to).unwrap().verdict,
        None
    );
    intervene(&mut session, Input::Deliver { message });
    let node = cards::of_node(&session, &DisplayState::default(), message.to).unwrap();
    let candidate = message.from.to_string();
    assert!(node.fields.iter().any(|field| field.value == candidate), "{:?}", node.fields);
    assert!(node.fields.iter().all(|field| field.label != "current term"), "{:?}", node.fields);
    let decision = verdict(&session, message).headline + " At that moment:";
    assert!(node.verdict.unwrap().reason.contains(&decision));
    assert_eq!(cards::of_node(&session, &DisplayState::default(), NodeId(999)), None);
}

#[test]
fn a_client_has_waited_since_its_first_attempt() {
    let (mut session, MessageId { from: leader, to: follower, .. }) = election();
    let asked = Time(1_000_000);
    apply(&mut session, Command::RunTo(asked));
    let (request, timeout) = (Some(json!({ "put": "x", "value": 7 })), Some(Span::millis(400)));
    intervene(&mut session, Input::Request { node: follower, request, client: None, timeout });
    let entries = next_message(&mut session, "append-entries");
    assert!(card(&session, entries).fields.iter().any(|field| field.value.contains("x=7")));
    let client = |session: &Session| {
        cards::of_client(session, describe::clients(session.timeline())[0].id).unwrap()
    };
    assert!(client(&session).verdict.unwrap().headline.starts_with("No answer yet"));
    apply(&mut session, Command::RunTo(asked + Span::millis(500)));
    assert_eq!(client(&session).fields[1].value, format!("{follower}, {leader}"));
    let result = client(&session).verdict.unwrap();
    let answer = result.event.unwrap();
    let wait = faultline_scenario::words::span(
        describe::events(session.timeline(), answer..answer + 1)[0].time.since(asked),
    );
    assert_eq!(result.headline, format!("Answered after {wait}."));
}

#[test]
fn graded_mode_keeps_only_the_fields() {
    let (session, message) = election();
    let withheld = cards::of_message(&session, &message, Foresight::Withheld).unwrap();
    assert_eq!((withheld.fields, withheld.verdict), (card(&session, message).fields, None));
}

#[test]
fn nothing_is_predicted_during_a_question_or_a_task() {
    let (mut questions, mut tasks) = (0, 0);
    for (id, story) in scenarios().iter().filter(|(_, story)| story.protocol == "raft") {
        for (index, step) in story.steps.iter().enumerate() {
            if step.question.is_none() && step.task.is_none() {
                continue;
            }
            let session = at_step(story, index);
            let Some(&message) = in_flight(&session).first() else { continue };
            assert_eq!(card(&session, message).verdict, None, "{id}, step {index}");
            questions += usize::from(session.story().waits_for_answer());
            tasks += usize::from(session.story().sets_task());
        }
    }
    assert!(questions > 0 && tasks > 0, "{questions} questions and {tasks} tasks");
}

#[test]
fn a_trace_says_only_what_has_happened() {
    let file = include_str!("../../../release/4c887e09/files/recordings/order.json");
    let mut session = open(&recording::scenario(Recording::from_json(file).unwrap()).unwrap());
    apply(&mut session, Command::Start);
    let message = (0..100).find_map(|_| {
        apply(&mut session, Command::StepForward);
        in_flight(&session).pop()
    });
    let message = message.expect("it has messages");
    let flying = card(&session, message);
    assert!(flying.verdict.is_none() && !flying.fields.is_empty(), "{flying:?}");
    apply(&mut session, Command::RunTo(Time(60_000_000)));
    assert!(text(&session, message).contains("received it at"));
}

#[test]
fn a_message_shows_the_values_that_its_fields_only_count() {
    let mut session = open(&Scenario::plain("antientropy", 1).unwrap());
    apply(&mut session, Command::RunTo(Time(2_000)));
    intervene(&mut session, Input::request(NodeId(0), Some(json!({ "delete": "a" }))));
    let message = next_message(&mut session, "items");
    let fields = card(&session, message).fields;
    assert!(fields.iter().any(|field| field.value == "deleted at 2 ms"), "{fields:?}");
}

#[test]
fn a_message_that_changes_nothing_is_said_to_be_ignored() {
    let mut session = open(&Scenario::plain("commit", 1).unwrap());
    apply(&mut session, Command::RunTo(Time(2_000)));
    intervene(&mut session, Input::request(NodeId(0), None));
    let message = next_message(&mut session, "acknowledge");
    let copy = MessageId { copy: true, ..message };
    intervene(&mut session, Input::StepByStep);
    intervene(&mut session, Input::Duplicate { message });
    assert!(text(&session, copy).contains("will take note"), "{}", text(&session, copy));
    intervene(&mut session, Input::Deliver { message });
    assert!(text(&session, copy).contains("will ignore it."), "{}", text(&session, copy));
}
