//! A gesture on the network changes only its subject, is one move, and is told as it was made.

use super::holds;
use crate::support::random_commands::{open, sandbox, settle};
use crate::support::reading::{at_step, intervene, watch};
use faultline_explain::playground;
use faultline_kernel::{NodeId, Time};
use faultline_scenario::Input;
use faultline_session::moves::Reaction::{self, Complete, Partial, Wrong};
use faultline_session::moves::{self};
use faultline_session::results::{replay_solution, story_result};
use faultline_session::{Command, DisplayState, Session, TaskState, describe};

const LEADER: &str = "raft A B C D E\nA times out\n";

fn node(letter: u8) -> NodeId {
    NodeId(u32::from(letter - b'A'))
}

/// A partition such as `AB|CDE`.
fn sides(text: &str) -> Input {
    Input::cut(&Vec::from_iter(text.split('|').map(|side| side.bytes().map(node).collect())))
}

fn cut_link([from, to]: &[u8; 2], both: bool) -> Input {
    Input::CutLink { from: node(*from), to: node(*to), both }
}

fn gesture(session: &mut Session, inputs: Vec<Input>) {
    session.apply(Command::InterveneAll(inputs)).unwrap();
    settle(session);
}

fn end_partition(session: &mut Session) {
    let inputs = moves::end_partition(session);
    gesture(session, inputs);
}

fn awaiting(before: &str, action: &str) -> Session {
    at_step(&holds(&format!("{LEADER}{before}\nyour move Go.\n{action}")), 0)
}

#[test]
fn a_move_is_checked_by_the_network_that_it_leads_to() {
    let (two, three) = ("cut off A", "partition A | B | C D E");
    type Gestures<'a> = &'a [(&'a str, Reaction)];
    let cases: [(&str, &str, Gestures<'_>); 9] = [
        (two, three, &[("A|C|BDE", Wrong), ("B|A|CDE", Complete)]),
        (two, "partition A B | C D E", &[("AC|BDE", Wrong), ("AB|CDE", Complete)]),
        // The stroke along the new wall leaves the old one.
        (two, "partition A B C | D E", &[("A|BC|DE", Complete)]),
        (two, "partition B | A C D E", &[("A|B|CDE", Complete)]),
        (two, "partition A | B C | D E", &[("A|B|CDE", Partial), ("A|C|BDE", Complete)]),
        ("", "partition A B | C D | E", &[("AB|CDE", Partial), ("CD|ABE", Complete)]),
        (three, "partition A B | C D E", &[("A|BCDE", Wrong), ("AB|CDE", Complete)]),
        (three, "heal", &[("A|B|C|DE", Wrong), ("AB|CDE", Complete)]),
        ("", "crash A", &[("A|BCDE", Wrong)]),
    ];
    for (before, action, gestures) in cases {
        let mut session = awaiting(before, action);
        for (given, reaction) in gestures {
            let outcome = moves::perform(&mut session, &[sides(given)]);
            assert_eq!(outcome, Some(*reaction), "{before}; {action}: {given}");
        }
    }
    assert_eq!(moves::gestures(&awaiting(two, three)), [sides("B")], "A is alone already");
    let heal_all = |before| moves::perform(&mut awaiting(before, "heal A from B"), &[Input::Heal]);
    assert_eq!(heal_all("cut A from B"), Some(Complete));
    assert_eq!(heal_all("cut A from B\ncut C from D"), Some(Wrong));
}

#[test]
fn a_gesture_with_several_inputs_is_one_move_also_in_a_receipt() {
    let scenario = holds(&format!(
        "{LEADER}cut B from C\ncut C to D\ncut off E\ntask Go.\ngoal A is down\n\
         using partitions, crashes\nwithin 4 moves\nsolution crash A"
    ));
    let mut session = at_step(&scenario, 0);
    let left = |session: &Session| session.story().task().unwrap().interventions_left;
    let links = describe::scene(session.timeline()).cut_links;
    end_partition(&mut session);
    assert_eq!(
        (
            describe::scene(session.timeline()).sides.len(),
            describe::scene(session.timeline()).cut_links
        ),
        (0, links)
    );
    assert_eq!(left(&session), Some(3));
    gesture(&mut session, vec![cut_link(b"AB", true), cut_link(b"AC", true)]);
    assert_eq!(left(&session), Some(2));
    session.apply(Command::Undo).unwrap();
    session.apply(Command::Redo).unwrap();
    intervene(&mut session, cut_link(b"AD", true));
    assert_eq!(left(&session), Some(1));
    intervene(&mut session, Input::Crash { node: node(b'A') });
    assert_eq!(watch(&mut session), TaskState::Done);
    let solution = story_result::of_session(&session).unwrap().tasks.remove(0).solution.unwrap();
    assert_eq!(replay_solution(&solution, &scenario, 0, &mut 100_000).err(), None);
}

#[test]
fn the_journal_says_how_the_reader_has_changed_the_sides() {
    let mut session = open(&sandbox("raft"));
    session.apply(Command::RunTo(Time(100_000))).unwrap();
    settle(&mut session);
    let last_line = |session: &Session| {
        playground::journal_of(session, &DisplayState::default()).pop().unwrap().text
    };
    intervene(&mut session, cut_link(b"BC", false));
    for (given, line) in [
        ("CD", "You cut n3 and n4 off from the others."),
        ("E|CD|AB", "You cut n5 off from n1 and n2."),
        ("CD|ABE", "You reconnected n5 with n1 and n2."),
        ("BCD|AE", "You moved n2 to the side of n3 and n4."),
        ("AB|CDE", "The network now has 2 parts: n1 and n2; n3, n4 and n5."),
    ] {
        intervene(&mut session, sides(given));
        assert_eq!(last_line(&session), line);
    }
    end_partition(&mut session);
    assert_eq!(last_line(&session), "You healed the partition.");
    intervene(&mut session, Input::Heal);
    assert_eq!(last_line(&session), "You healed the network.");
}
