//! A failure is explained from the reader's move.

use super::{holds, only_remark};
use crate::support::reading::{at_step, intervene, watch};
use faultline_kernel::NodeId;
use faultline_scenario::{Input, Scenario, script};
use faultline_script::RemarkKind;
use faultline_session::{Command, Session, TaskState, describe, open_task, saved};

const ACCEPTS: &str = "paxos proposers P, acceptors A B C\npropose foo at P\nAccept is late\n\
    task Keep foo from being chosen.\ngoal foo is not chosen for 100ms\nwithin 150ms\n\
    solution crash A B\n";

fn at_task(text: &str) -> Session {
    let scenario = holds(text);
    at_step(&scenario, scenario.steps.len() - 1)
}

/// What the reader is told after these moves, which are then taken back.
fn told(session: &mut Session, moves: &[Input]) -> String {
    moves.iter().for_each(|input| intervene(session, input.clone()));
    assert_ne!(watch(session), TaskState::Done);
    let text = session.story().task().unwrap().explanation;
    session.apply(Command::ReturnToStory).unwrap();
    text
}

fn crash(node: u32) -> Input {
    Input::Crash { node: NodeId(node) }
}

#[test]
fn without_a_mistake_the_run_explains_the_failure() {
    let session = &mut at_task(ACCEPTS);
    assert_eq!(told(session, &[crash(1)]), "You crashed A. The value foo was chosen.");
    assert_eq!(
        told(session, &[crash(0), crash(3)]),
        "You crashed P and C. What P had sent was already on its way, and still arrived. The \
         value foo was chosen."
    );
}

#[test]
fn the_first_mistake_that_fits_the_moves_and_the_run_is_shown() {
    let mistakes = "mistake In order.\nafter crash A\nthen crash P\n\
        mistake One acceptor.\nafter crash A or B\nwithout crash P\n\
        mistake One message.\nafter Accept is lost\n\
        mistake Alone.\nafter cut off A or B\n\
        mistake Its state.\nafter any crash\nif C is down\nexample crash C";
    let session = &mut at_task(&[ACCEPTS, mistakes].concat());
    let message = describe::scene(session.timeline())
        .messages
        .iter()
        .find(|it| it.name.to == NodeId(3))
        .unwrap()
        .name;
    for (moves, ending) in [
        (vec![crash(1), crash(0)], "You crashed A and P. In order."),
        (vec![crash(0), crash(1)], "was chosen."),
        (vec![crash(2)], "You crashed B. One acceptor."),
        (vec![Input::Drop { message }], "” from P to C. One message."),
        (vec![Input::Deliver { message }], "was chosen."),
        (vec![Input::cut(&[[0, 1, 3].map(NodeId).into()])], "Alone."),
        (vec![crash(3)], "Its state."),
    ] {
        let text = told(session, &moves);
        assert!(text.ends_with(ending), "{moves:?}: {text}");
    }
}

#[test]
fn a_message_is_named_as_the_picture_of_the_task_names_it() {
    for (line, has_ballot) in [("task", true), ("hide ballots\ntask", false)] {
        let session = &mut at_task(&ACCEPTS.replace("task", line));
        let message = describe::scene(session.timeline()).messages[0].name;
        let text = told(session, &[Input::Drop { message }]);
        assert_eq!(text.contains('1'), has_ballot, "{text}");
    }
}

#[test]
fn a_mistake_is_checked_by_its_example() {
    use RemarkKind::{Error, Fails};
    for (lines, kind, line, words) in [
        ("after crash A\nexample crash A B", Fails, 8, "reaches the goal"),
        ("after crash A\nexample crash B", Fails, 9, "no such move"),
        ("after crash A\nif nothing is chosen", Fails, 10, "foo is chosen"),
        ("after crash A or B\nmistake Later.\nafter crash B", Fails, 10, "of line 8"),
        ("if foo is chosen", Error, 8, "needs an “example”"),
        ("example crash A", Error, 8, "when this applies"),
        ("after no move", Error, 9, "only a slider"),
        ("crash A", Error, 9, "below a mistake"),
    ] {
        let text = only_remark(&format!("{ACCEPTS}mistake Wrong.\n{lines}"), kind, line);
        assert!(text.contains(words), "{lines}: {text}");
    }
}

#[test]
fn the_reader_decides_the_order_of_late_messages() {
    let text = "paxos proposers P Q, acceptors A\npropose foo at P\nAccept is late\n\
        propose bar at Q\nPrepare is late\ntask Get foo chosen.\ngoal foo is chosen\n\
        using deliveries\nwithin 100ms\nsolution deliver Accept\n\
        mistake A has promised.\nafter deliver Prepare\nthen deliver Accept";
    let moves = Vec::from_iter(script::plan(text).mistakes.concat().into_iter().map(|it| it.1));
    assert!(told(&mut at_task(text), &moves).ends_with("from P to A. A has promised."));
}

#[test]
fn a_knob_offers_its_values_and_a_mistake_can_name_one() {
    let start = "raft A B C\ncut off A\nA times out\ntask Keep its term.\ngoal A has term 0\n\
        using pre_vote\nwithin 20ms\nsolution set pre_vote = on\nmistake It counts up.\n";
    for clue in ["after no move", "after set pre_vote = off", "without set pre_vote = 1 to 1"] {
        let session = &mut at_task(&[start, clue].concat());
        assert_eq!(session.story().slider().unwrap().buttons, ["off", "on"]);
        open_task::slide(session, 1).unwrap();
        assert_eq!(watch(session), TaskState::Done);
        open_task::slide(session, 0).unwrap();
        assert_eq!(told(session, &[]), "You chose “off”. It counts up.");
    }
}

#[test]
fn menus_have_the_requests_of_mistakes_and_half_a_solution_is_no_mistake() {
    let text = "raft A B C\nA times out\ntask Read a 2.\ngoal the answer is 2\nwithin 80ms\n\
        solution\nwrite x=2\nread x\nmistake No read.\nwithout read x\nexample write x=1";
    let session = &mut at_task(text);
    let mut actions = describe::node_panel(session.timeline(), NodeId(0)).unwrap().actions;
    open_task::narrow_actions(session, NodeId(0), &mut actions);
    actions.retain(|action| matches!(action.input, Input::Request { .. }));
    assert!(actions.len() == 3 && actions.is_sorted_by_key(|it| &it.label), "{actions:?}");
    assert!(told(session, &[actions[1].input.clone()]).ends_with("No read."));
    assert!(told(session, &[actions[2].input.clone()]).ends_with("A. Now make your next move."));
}

const STAGES: &str = "raft A B C\ntask Reach term 2.\ngoal B has term 2\nwithin 2 moves\n\
    within 50ms\nsolution\nA times out\nwait 50ms\nC times out";

#[test]
fn a_reader_may_go_on_in_their_own_way_if_the_task_has_stages() {
    for (text, may_go_on) in [(STAGES, true), (ACCEPTS, false)] {
        let session = &mut at_task(text);
        intervene(session, crash(2));
        assert_eq!(watch(session), TaskState::NotYet);
        assert_eq!(session.story().task().unwrap().may_go_on, may_go_on);
    }
}

#[test]
fn a_first_move_that_no_mistake_fits_gets_no_verdict() {
    let session = &mut at_task(&[STAGES, "\nhint Hold two elections."].concat());
    for (node, is_halfway) in [(0, true), (2, false)] {
        intervene(session, crash(node));
        watch(session);
        let task = session.story().task().unwrap();
        assert_eq!([task.is_halfway, task.hint.is_empty()], [is_halfway; 2]);
    }
}

#[test]
fn the_first_moves_of_a_solution_that_is_not_listed_are_no_mistake() {
    let session = &mut at_task(
        "leaderless n1 n2 n3\nset R = 1\nset W = 1\nset quorums_may_miss\nall: x=0\n\
         task Read an old value.\ngoal fresh-reads is violated\nwithin 3 moves\nwithin 25ms\n\
         solution\ncut off n3\nwrite x=2 at n1\nwait 25ms\nread x at n3\n\
         mistake Nobody has read.\nwithout read x at n1 or n2 or n3\nexample write x=2 at n1",
    );
    let write = script::plan(saved::scenario(session.timeline()).script().unwrap()).mistakes[0][0]
        .1
        .clone();
    let wall = |side: [u32; 2]| Input::cut(&[side.map(NodeId).into()]);
    for (moves, ending) in [
        (vec![wall([1, 0])], "next move."),
        (vec![wall([0, 2])], "next move."),
        (vec![wall([0, 2]), write.clone()], "next move."),
        (vec![write], "Nobody has read."),
    ] {
        let text = told(session, &moves);
        assert!(text.ends_with(ending), "{moves:?}: {text}");
    }
}

#[test]
fn the_moves_of_a_solution_may_come_in_another_order() {
    let text = "dns 4\nset ttl_ms = 60000\nfind www.example.org at n1\ntask Do without two.\n\
        goal n2 n3 are down\ngoal the answer is found\nwithin 70ms\n\
        solution\ncrash n2 n3\nfind ftp.example.org at n1\nmistake No.\nafter crash n3 or n4";
    let session = &mut at_task(text);
    assert!(told(session, &[crash(2)]).ends_with("next move."));
    assert!(told(session, &[crash(3)]).ends_with("No."));
}

#[test]
fn a_move_is_called_as_its_button_is() {
    let text = "blockchain A B\ntask Stop B.\ngoal B is down\nwithin 5ms\nsolution crash B\n\
        mistake No.\nafter A finds a block";
    let input = script::plan(text).mistakes[0][0].1.clone();
    assert_eq!(told(&mut at_task(text), &[input]), "You chose “Find a block” at A. No.");
}

#[test]
fn a_mistake_is_not_blamed_on_a_move_after_the_verdict() {
    let session = &mut at_task(&[ACCEPTS, "mistake C missed it.\nafter crash C"].concat());
    intervene(session, crash(1));
    watch(session);
    assert_eq!(told(session, &[crash(3)]), "You crashed A and C. The value foo was chosen.");
}

#[test]
fn a_solution_is_shown_as_instructions_with_its_waits() {
    let session = &mut at_task(STAGES);
    session.turn_page(true).unwrap();
    assert_eq!(watch(session), TaskState::Done);
    let text = session.story().task().unwrap().shown_moves.unwrap();
    assert!(text.starts_with("Let the timer run out at A. Wait "), "{text}");
    assert!(text.ends_with("ms. Let the timer run out at C."), "{text}");
}

#[test]
fn a_wrong_answer_has_its_own_explanation() {
    let played = holds(
        "raft A B C\nask Who leads?\n- A if A is leader\n- B\nmistake B waits.\n\
         because A is first.\nA times out\n> A leads.",
    );
    let scenario = Scenario::from_json(&played.to_json()).unwrap();
    for (answer, reason) in [(0, "A is first."), (1, "A is first. You chose “B”. B waits.")] {
        let mut session = at_step(&scenario, 0);
        session.apply(Command::Play).unwrap();
        session.apply(Command::Answer(answer)).unwrap();
        for _ in 0..200 {
            session.tick(16.0);
        }
        let question = session.story().view().unwrap().steps.remove(0).question.unwrap();
        assert_eq!(question.outcome, Some((0, reason.to_owned())));
    }
}

#[test]
fn a_renamed_node_is_renamed_in_mistakes_and_may_be_called_like_the_keyword() {
    let text = [ACCEPTS, "mistake A is one.\nafter crash A or B\nif A is down\nexample crash A"];
    let renamed = script::name_node(&text.concat(), NodeId(1), "Oslo").unwrap();
    assert_eq!(told(&mut at_task(&renamed), &[crash(1)]), "You crashed Oslo. Oslo is one.");
    holds(
        "raft mistake B C\ntask Elect it.\ngoal a leader\nwithin 50ms\nsolution\nmistake times out",
    );
}
