//! An author who goes back and intervenes is told which interventions the story has lost.

use super::step_by_step::{act, apply, sandbox, wait};
use crate::support::random_commands::open;
use faultline_lab::authoring::{
    has_inputs_on_other_branches, inputs_without_effect, left_out, only_shown_branch,
    with_left_out_inputs,
};
use faultline_lab::{Command, Input, Moment, NodeId, Session, StoryDraft, library_scenario};

const LEADER: NodeId = NodeId(0);

/// A write to the leader, and then four deliveries by hand, to n2 to n5 in turn. Each of the five
/// moves has a step, and its moment is in the list.
fn written() -> (Session, StoryDraft, Vec<Moment>) {
    let mut session = open(&sandbox("raft"));
    wait(&mut session, 300);
    act(&mut session, Input::STEP_BY_STEP);
    let (mut draft, mut moments) = (session.written_story(), Vec::new());
    for node in 0..5 {
        let input = match node {
            0 => Some(Input::request(LEADER, None)),
            _ => session.inboxes()[node].messages.last().and_then(|it| it.deliver.clone()),
        };
        act(&mut session, input.expect("the leader has sent it a message"));
        moments.push(session.moment());
        draft.add_step(session.moment().time);
        draft.steps[node].text = format!("Move {node}.");
    }
    (session, draft, moments)
}

fn missing(session: &Session, draft: &StoryDraft) -> Option<(usize, usize)> {
    left_out(session, draft).map(|it| (it.count, it.step))
}

#[test]
fn interventions_that_a_rewind_leaves_out_are_counted_and_can_be_put_back() {
    let (mut session, draft, moments) = written();
    let whole = session.intervention_count();
    assert_eq!((missing(&session, &draft), has_inputs_on_other_branches(&session)), (None, false));
    assert_eq!(inputs_without_effect(&session, &draft), []);
    // The second rewind leaves out two deliveries more, and the write after the first one.
    for (moment, expected) in [(moments[3], (1, 4)), (moments[1], (4, 2))] {
        apply(&mut session, Command::Seek(moment));
        act(&mut session, Input::request(LEADER, None));
        assert_eq!(missing(&session, &draft), Some(expected));
    }
    let restored = open(&with_left_out_inputs(&session).expect("they are few"));
    assert_eq!((restored.intervention_count(), missing(&restored, &draft)), (whole + 2, None));
    assert_eq!(inputs_without_effect(&restored, &draft), []);
    let without = open(&only_shown_branch(&session));
    assert_eq!((without.intervention_count(), missing(&without, &draft)), (whole - 2, None));

    let mut shorter = draft.clone();
    shorter.steps.truncate(2);
    assert_eq!(missing(&session, &shorter), None, "no step comes after them");
    apply(&mut session, Command::Branch(0));
    assert_eq!((missing(&session, &draft), has_inputs_on_other_branches(&session)), (None, true));
}

#[test]
fn a_planned_delivery_that_an_earlier_intervention_prevents_is_named() {
    let (session, draft, moments) = written();
    let mut told = open(&session.with_story(&draft).expect("it is complete"));
    act(&mut told, Input::Crash { node: NodeId(3) });
    assert_eq!((missing(&told, &draft), has_inputs_on_other_branches(&told)), (None, false));
    let [(time, text)] = &inputs_without_effect(&told, &draft)[..] else { panic!("one fails") };
    assert!(*time == moments[3].time && text.contains("n4"), "{time} {text}");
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
        session.moment().time
    });
    assert!(told <= untold, "{told} and {untold}");
}
