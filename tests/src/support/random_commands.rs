//! Sessions that are played to the end of each command, and the random commands of a user.

use super::assert_same_scenario::assert_same_scenario;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Time};
use faultline_picture::Moment;
use faultline_scenario::{Input, Scenario};
use faultline_session::{Command, Session, Tempo, describe, saved};

/// How many commands a random session has.
const COMMANDS_PER_SESSION: u64 = 40;

pub(crate) fn settle(session: &mut Session) {
    while session.work(100_000) {}
}

pub(crate) fn open(scenario: &Scenario) -> Session {
    let mut session = Session::open(scenario.clone()).expect("a sound scenario");
    settle(&mut session);
    session
}

/// Does what is asked; what is refused must leave everything as it was.
pub(crate) fn apply(session: &mut Session, command: Command) {
    let before = saved::scenario(session.timeline());
    if session.apply(command).is_err() {
        assert_same_scenario(
            &saved::scenario(session.timeline()),
            &before,
            "a command was refused",
        );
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
    let end = session.timeline().end();
    let events = u32::try_from(rng.below(u64::from(end.events) + 3)).expect("few events");
    Moment { events, time: Time(rng.below(end.time.0 + 3)) }
}

/// Something that a user can do here: to a node, a message, a link or the network.
pub(crate) fn random_input(session: &Session, rng: &mut KeyedRng) -> Input {
    let node =
        NodeId(u32::try_from(rng.below(session.timeline().nodes() as u64)).expect("few nodes"));
    let other =
        NodeId(u32::try_from(rng.below(session.timeline().nodes() as u64)).expect("few nodes"));
    let messages = describe::scene(session.timeline()).messages;
    let offered = if rng.chance(500_000) && !messages.is_empty() {
        let message = messages[random_index(rng, messages.len())].name;
        describe::message_panel(session.timeline(), &message).map(|panel| panel.actions)
    } else {
        describe::node_panel(session.timeline(), node).map(|panel| panel.actions)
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
    let branches = describe::branches(session.timeline());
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

/// The sandbox of a protocol, or else the first start of its playground.
pub(crate) fn sandbox(protocol: &str) -> Scenario {
    let start = |scene| faultline_scenario::library_scenario(protocol, scene);
    start("sandbox").or_else(|_| start("playground")).expect("it has a playground")
}
