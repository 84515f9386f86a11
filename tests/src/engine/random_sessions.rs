//! Random sessions: whatever a user does in whatever order, nothing panics, undo takes everything
//! back, redo does it again, and a link restores all of it.

use crate::library::goldens::scenarios;
use crate::parallel::for_each_on_all_cores;
use crate::support::assert_same_scenario::assert_same_scenario;
use crate::support::iterations::iterations;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time};
use faultline_lab::chaos::chaos;
use faultline_lab::{Command, Input, Moment, Scenario, Session, Tempo, link};

/// How many commands a random session has.
const COMMANDS_PER_SESSION: u64 = 40;

/// How many random sessions each scenario gets; `FAULTLINE_JOURNEYS` asks for more.
fn session_count() -> u64 {
    iterations("FAULTLINE_JOURNEYS", 40)
}

fn settle(session: &mut Session) {
    while session.work(100_000) {}
}

pub(crate) fn open(scenario: &Scenario) -> Session {
    let mut session = Session::open(scenario.clone()).expect("a sound scenario");
    settle(&mut session);
    session
}

/// Does what is asked; what is refused must leave everything as it was.
fn apply(session: &mut Session, command: Command) {
    let before = session.scenario();
    if session.apply(command).is_err() {
        assert_same_scenario(&session.scenario(), &before, "a command was refused");
    }
    settle(session);
}

/// Lets a little time pass.
fn play(session: &mut Session, ticks: u64) {
    apply(session, Command::Tempo(Tempo::Fixed(2.0)));
    apply(session, Command::Play);
    (0..ticks).for_each(|_| {
        session.tick(16.0);
    });
    apply(session, Command::Pause);
}

fn random_index(rng: &mut KeyedRng, n: usize) -> usize {
    usize::try_from(rng.below(n as u64)).expect("it was a usize")
}

fn random_moment(session: &Session, rng: &mut KeyedRng) -> Moment {
    let end = session.end();
    let events = u32::try_from(rng.below(u64::from(end.events) + 3)).expect("few events");
    Moment { events, time: Time(rng.below(end.time.0 + 3)) }
}

/// Something that a user can do here: to a node, a message, a link or the network.
fn random_input(session: &Session, rng: &mut KeyedRng) -> Input {
    let node = NodeId(u32::try_from(rng.below(session.nodes() as u64)).expect("few nodes"));
    let other = NodeId(u32::try_from(rng.below(session.nodes() as u64)).expect("few nodes"));
    let messages = session.scene().messages;
    let offered = if rng.chance(500_000) && !messages.is_empty() {
        let message = messages[random_index(rng, messages.len())].name;
        session.message_panel(&message).map(|panel| panel.actions)
    } else {
        session.node_panel(node).map(|panel| panel.actions)
    };
    let mut acts: Vec<Input> = offered.into_iter().flatten().map(|action| action.input).collect();
    acts.extend([
        Input::cut(&[vec![node], vec![other]]),
        Input::Heal,
        Input::CutLink { from: node, to: other, both: rng.chance(500_000) },
        Input::HealLink { from: node, to: other, both: true },
        Input::Hold { on: rng.chance(500_000) },
        Input::Latency { min_us: 1, max_us: 1 + rng.below(100_000) },
        Input::Disk { min_us: 0, max_us: rng.below(30_000) },
        Input::Loss { ppm: 200_000 },
        Input::Duplication { ppm: 200_000 },
        Input::LoseDisk { node },
        Input::Restart { node },
        // Refused: there is no such node, and nothing arrives before it was sent.
        Input::Crash { node: NodeId(99) },
        Input::Latency { min_us: 0, max_us: 5 },
    ]);
    acts.swap_remove(random_index(rng, acts.len()))
}

/// Applies one random command.
fn apply_random_command(session: &mut Session, rng: &mut KeyedRng) {
    let branches = session.branches();
    let branch = branches[random_index(rng, branches.len())].id;
    let command = match rng.below(16) {
        0 | 1 => return play(session, 1 + rng.below(6)),
        2 => Command::StepForward,
        3 => Command::StepBack,
        4 => Command::NextMark,
        5 => Command::PreviousMark,
        6 => Command::Start,
        7 => Command::End,
        8 => Command::SeekTime(random_moment(session, rng).time),
        9 => Command::Seek(random_moment(session, rng)),
        10 => Command::Branch(branch),
        11 => Command::Undo,
        12 => Command::Redo,
        _ => Command::Intervene(random_input(session, rng)),
    };
    apply(session, command);
}

/// What was done, apart from how far it was played since and the user's position.
fn without_position(session: &Session) -> Scenario {
    let mut scenario = session.scenario();
    for branch in &mut scenario.branches {
        branch.end = None;
    }
    Scenario { end: None, branch: 0, moment: None, check: None, ..scenario }
}

/// A session after the random commands that this number selects.
pub(crate) fn random_session(scenario: &Scenario, number: u64) -> Session {
    let mut session = open(scenario);
    play(&mut session, 4);
    for step in 0..COMMANDS_PER_SESSION {
        let mut rng = KeyedRng::new(scenario.seed, RngPurpose::Chaos, &[number, step]);
        apply_random_command(&mut session, &mut rng);
    }
    session
}

fn check_link_restores_it(id: &str, session: &Session) {
    let canonical = session.scenario();
    let decoded = link::decode(&link::encode(&canonical)).expect("our own link");
    assert_same_scenario(&decoded, &canonical, id);
    let again = open(&decoded);
    // Only the notice of a search that found no milestone is not in a link.
    let said = session.notice().filter(|said| !said.starts_with("No milestone until "));
    assert_eq!(again.notice(), said, "{id}");
    assert_same_scenario(&again.scenario(), &canonical, &format!("{id}: opened again"));
    assert_eq!(again.scene(), session.scene(), "{id}");
}

fn check_undo_and_redo(id: &str, before: &Scenario, mut session: Session) {
    let done = without_position(&session);
    let mut count = 0;
    while session.can_undo() {
        apply(&mut session, Command::Undo);
        count += 1;
    }
    assert_same_scenario(&without_position(&session), before, &format!("{id}: undone"));
    for _ in 0..count {
        apply(&mut session, Command::Redo);
    }
    assert_same_scenario(&without_position(&session), &done, &format!("{id}: done again"));
}

/// In every scenario as it stands, and under chaos.
#[test]
fn a_link_restores_every_random_session_and_all_of_it_can_be_undone_and_done_again() {
    for_each_on_all_cores(&scenarios(), |(id, scenario)| {
        let wild = chaos(scenario, 3, Time(2_000_000)).expect("the scenario is sound");
        let before = [scenario, &wild].map(|scenario| without_position(&open(scenario)));
        for number in 0..session_count() {
            let under_chaos = number % 4 == 0;
            let session = random_session(if under_chaos { &wild } else { scenario }, number);
            let id = format!("{id}, session {number}");
            check_link_restores_it(&id, &session);
            check_undo_and_redo(&id, &before[usize::from(under_chaos)], session);
        }
    });
}
