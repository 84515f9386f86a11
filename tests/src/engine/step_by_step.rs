//! Step by step, nothing happens but the reader's moves, which can be undone and shared.

use crate::support::random_commands::open;
pub(super) use crate::support::random_commands::sandbox;
use faultline_explain::playground;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_lab::log_export;
use faultline_picture::MessageState;
use faultline_scenario::{Input, Scenario, link};
use faultline_session::{Command, Session, describe, saved};
use faultline_sim::Workload;

pub(super) fn apply(session: &mut Session, command: Command) {
    session.apply(command).expect("the command is possible");
    while session.work(100_000) {}
}

pub(super) fn act(session: &mut Session, input: Input) {
    apply(session, Command::Intervene(input));
}

pub(super) fn wait(session: &mut Session, ms: u64) {
    apply(session, Command::RunTo(session.timeline().moment().time + Span::millis(ms)));
}

pub(super) fn press(session: &mut Session, id: &str) {
    let mut buttons =
        playground::narration_of(session, None).expect("it has a playground").buttons.into_iter();
    act(session, buttons.find(|button| button.id == id).expect(id).input);
}

/// Checks that a link and a file give the same run.
pub(super) fn assert_is_shared(session: &Session) {
    let file = Scenario::from_json(&saved::scenario(session.timeline()).to_json());
    for scenario in [link::decode(&saved::fragment(session.timeline())), file] {
        let shared = open(&scenario.expect("it can be read"));
        assert_eq!(
            (log_export::csv(&shared), shared.timeline().notice()),
            (log_export::csv(session), None)
        );
        assert_eq!(playground::inboxes_of(&shared), playground::inboxes_of(session));
        assert_eq!(shared.timeline().absent_nodes(), session.timeline().absent_nodes());
    }
}

fn switch(session: &mut Session) {
    act(session, session.timeline().step_by_step_switch());
}

fn deliver(session: &mut Session, node: usize, label: &str) {
    let messages = playground::inboxes_of(session).swap_remove(node - 1).messages;
    let message = messages.iter().rfind(|message| message.label.starts_with(label));
    let message = message.unwrap_or_else(|| panic!("no {label} in {messages:?}"));
    act(session, message.deliver.clone().expect("it can arrive"));
}

#[test]
fn ten_moves_make_a_proposer_adopt_its_rivals_value_also_with_slow_disks() {
    for disk_us in [[0, 0], [500_000, 900_000]] {
        let mut scenario = sandbox("paxos");
        scenario.network.disk_us = disk_us;
        let mut session = open(&scenario);
        wait(&mut session, 1_000);
        assert_eq!(
            session.timeline().moment().events,
            5,
            "the nodes start, and wait for a proposal"
        );
        switch(&mut session);
        for (proposer, value) in [(1, "blue"), (2, "green")] {
            press(&mut session, value);
            for acceptor in [3, 4] {
                deliver(&mut session, acceptor, "Prepare");
                deliver(&mut session, proposer, "Promise");
            }
            deliver(&mut session, 3, "Accept");
        }
        let goals = playground::narration_of(&session, None).expect("it has a playground").goals;
        assert!(goals.iter().any(|goal| goal.id == "adopt" && goal.is_reached));
        assert!(saved::scenario(session.timeline()).to_json().contains(r#""do":"step-by-step"}"#));
        assert_is_shared(&session);
    }
}

#[test]
fn two_proposers_that_shut_each_other_out_are_called_a_livelock() {
    let mut session = open(&sandbox("paxos"));
    switch(&mut session);
    for (proposer, value) in [(1, "blue"), (2, "green")] {
        press(&mut session, value);
        for acceptor in [3, 4] {
            deliver(&mut session, acceptor, "Prepare");
        }
        if proposer == 2 {
            deliver(&mut session, 3, "Accept");
        }
        deliver(&mut session, proposer, "Promise");
        deliver(&mut session, proposer, "Promise");
    }
    let retry = playground::inboxes_of(&session).swap_remove(0).timers.swap_remove(0).fire;
    act(&mut session, retry);
    deliver(&mut session, 3, "Prepare");
    let told =
        |session: &Session| playground::narration_of(session, None).and_then(|it| it.explanation);
    assert!(told(&session).is_some_and(|it| !it.text.contains("livelock")));
    deliver(&mut session, 3, "Accept");
    let text = told(&session).expect("a move is explained").text;
    assert!(text.contains("livelock"), "{text}");
}

#[test]
fn timers_and_clients_wait_and_then_go_on_with_the_time_that_they_had_left() {
    let workload = Workload::new(Span::millis(20), Time(40_000), u32::MAX);
    let mut session = open(&Scenario { workload: Some(workload), ..sandbox("raft") });
    wait(&mut session, 105);
    switch(&mut session);
    let remaining =
        |session: &Session| describe::scene(session.timeline()).nodes[1].countdowns[0].remaining;
    let (moment, left) = (session.timeline().moment(), remaining(&session));
    let messages = describe::scene(session.timeline()).messages;
    assert!(!messages.is_empty() && messages.iter().all(|it| it.fate == MessageState::Held));
    apply(&mut session, Command::Play);
    session.tick(100.0);
    assert_eq!((session.timeline().moment(), session.playback().playing()), (moment, false));
    wait(&mut session, 60_000);
    assert_eq!(session.timeline().moment().events, moment.events);
    switch(&mut session);
    assert_eq!((session.timeline().is_step_by_step(), remaining(&session)), (false, left));
    let requests = log_export::csv(&session).matches(" asks ").count();
    wait(&mut session, 1_000);
    assert!(log_export::csv(&session).matches(" asks ").count() >= requests + 49);
    assert_eq!(describe::scene(session.timeline()).nodes[0].role.id, "leader");
    act(&mut session, Input::Crash { node: NodeId(0) });
    wait(&mut session, 2_000);
    assert!(
        describe::scene(session.timeline()).nodes[1..].iter().any(|node| node.role.id == "leader")
    );
}

#[test]
fn a_timer_fires_when_it_is_clicked_and_a_crashed_node_receives_nothing() {
    let mut session = open(&sandbox("raft"));
    wait(&mut session, 300);
    switch(&mut session);
    let fire = playground::inboxes_of(&session)[1].timers[0].fire.clone();
    act(&mut session, fire);
    assert_eq!(describe::scene(session.timeline()).nodes[1].role.id, "candidate");
    act(&mut session, Input::Crash { node: NodeId(2) });
    let inboxes = playground::inboxes_of(&session);
    let can_arrive = |node: usize| inboxes[node].messages.last().map(|it| it.deliver.is_some());
    assert_eq!((inboxes.len(), can_arrive(2), can_arrive(3)), (5, Some(false), Some(true)));
}

#[test]
fn random_moves_in_every_protocol_are_undone_redone_and_shared() {
    for (seed, (about, _)) in (0..).zip(faultline_scenario::protocols()) {
        let mut rng = KeyedRng::new(seed, RngPurpose::Choose, &[]);
        let mut scenario = sandbox(about.id);
        scenario.network.disk_us = [0, 3_000];
        scenario.inputs.retain(|input| input.at < Time(20_000));
        let mut session = open(&scenario);
        wait(&mut session, 20);
        switch(&mut session);
        for _ in 0..25 {
            let node = NodeId(rng.below_u32(2));
            let mut moves =
                vec![session.timeline().step_by_step_switch(), Input::request(node, None)];
            moves.extend([Input::Pause { node }, Input::Resume { node }]);
            for inbox in playground::inboxes_of(&session) {
                moves.extend(inbox.timers.into_iter().map(|timer| timer.fire));
                moves.extend(inbox.messages.into_iter().map(|it| it.deliver.unwrap_or(it.drop)));
            }
            let state = |session: &Session| {
                (session.timeline().moment().events, playground::inboxes_of(session))
            };
            let before = state(&session);
            act(&mut session, moves.swap_remove(rng.below(moves.len() as u64) as usize));
            let after = state(&session);
            apply(&mut session, Command::Undo);
            assert_eq!(state(&session), before, "{}", about.id);
            apply(&mut session, Command::Redo);
            assert_eq!(state(&session), after, "{}", about.id);
        }
        assert_is_shared(&session);
    }
}
