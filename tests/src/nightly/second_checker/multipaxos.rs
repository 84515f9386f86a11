//! The second checker of Multi-Paxos.

use super::ballots::{Ballots, Promise, Proposal, note_promise};
use super::harsh_runs::{Compared, Dice};
use super::history::{Event, Moment, Verdicts, events, first_conflict, previous, verdicts};
use super::variables::{Execution, Variables, first_stale_read, random_operation};
use faultline_kernel::{NodeId, ProtocolRequest};
use faultline_protocols::multipaxos::{
    Command, Config, DiskWrite, Key, KvStore, Message, MultiPaxos, Node, Operation, Vote,
};
use std::collections::BTreeMap;
use std::rc::Rc;

impl Compared for MultiPaxos {
    const LIVENESS: &'static [&'static str] = &["led-in-time", "goes-on-in-time"];
    const TIMER: &'static str = "election";
    const MOVES: u32 = 80;

    fn knobs(rule: &str, dice: &mut Dice) -> Vec<(&'static str, u64)> {
        let (servers, phase1, phase2) = match rule {
            "quorums_may_miss" => dice.pick(&[(3, 1, 2), (3, 2, 1), (4, 2, 2)]),
            _ => dice.pick(&[(3, 0, 0), (3, 0, 0), (3, 0, 0), (4, 3, 2), (5, 0, 0)]),
        };
        vec![
            ("servers", servers),
            ("phase1_quorum", phase1),
            ("phase2_quorum", phase2),
            ("election_min_ms", 40),
            ("election_max_ms", 80),
            ("heartbeat_ms", 20),
            ("window", dice.pick(&[1, 2, 8])),
            ("collect_after", dice.pick(&[0, 0, 1, 3])),
            ("insist", dice.pick(&[0, 0, 1])),
            ("backoff_ms", 30),
            ("lease_ms", if rule == "break_lease" { 400 } else { dice.pick(&[0, 0, 50]) }),
            ("clock_ratio", 1),
            ("parallel_writes", dice.pick(&[0, 0, 1])),
        ]
    }

    fn request(config: &Config, mood: u64, number: u32, dice: &mut Dice) -> Command {
        let operation = random_operation(config.sabotage.apply_twice || mood == 0, number, dice);
        Command::for_operation(&operation).expect("it is a command")
    }

    fn leads(node: &Node) -> bool {
        node.leading().is_some()
    }

    fn violations(config: &Config, history: &[Moment<Self>]) -> Verdicts {
        let mut facts = Ballots::new(0..config.servers, config.phase2_quorum.enough);
        facts.requested.push((0, Command { operation: Operation::NoOp, command_id: None }));
        let proposal = |slot: &u64, vote: &Vote| Proposal {
            slot: *slot,
            ballot: vote.ballot.0,
            value: vote.command,
        };
        for (at, node, event) in events(history) {
            match event {
                Event::Requested(_, command) => facts.requested.push((at, *command)),
                Event::Issued(Message::Accept { slot, vote }) => {
                    facts.propose(at, proposal(slot, vote));
                }
                Event::Saved(DiskWrite::Accept { slot, vote }) => {
                    facts.accepted.push((at, node, proposal(slot, vote)));
                }
                Event::Writing(DiskWrite::AppendChosen { first, votes }) => {
                    let slots = (*first..).zip(votes.iter());
                    facts.learned.extend(slots.map(|(slot, vote)| (at, (slot, vote.command))));
                }
                _ => {}
            }
        }
        for (at, Moment { node, memory, disk, .. }) in history.iter().enumerate() {
            let (in_memory, on_disk) = (memory.as_ref().map(|it| it.promised.0), disk.promised.0);
            note_promise(&mut facts.promises, Promise { at, acceptor: *node, in_memory, on_disk });
        }
        let (executions, wrong_variables) = replay(history);
        let mut noted = events(history);
        let repeated = noted.find(|(.., event)| matches!(event, Event::Noted(REPEATS)));
        let differ = |one: &(u64, Command), two: &(u64, Command)| one.0 == two.0 && one.1 != two.1;
        let mut found = facts.verdicts();
        found.extend(verdicts([
            ("prefixes-agree", first_conflict(&facts.learned, differ)),
            ("applied-once", wrong_variables.into_iter().chain(repeated.map(|it| it.0)).min()),
            ("reads-are-fresh", first_stale_read(history, &executions)),
        ]));
        found
    }
}

/// The note of a server that applies a request again. The variables need not show that.
const REPEATS: &str = "applies-twice";

/// The commands behind each snapshot.
type Snapshots = Vec<(Rc<KvStore>, Vec<Command>)>;

fn commands_in(snapshots: &Snapshots, store: &Rc<KvStore>) -> Option<Vec<Command>> {
    snapshots.iter().find(|(known, _)| Rc::ptr_eq(known, store)).map(|(_, all)| all.clone())
}

/// Follows the commands that each server has applied, through snapshots and restarts. Returns the
/// writes that took effect, and the first moment at which a server had other variables.
fn replay(history: &[Moment<MultiPaxos>]) -> (Vec<Execution>, Option<usize>) {
    let (mut executions, mut wrong) = (Vec::new(), None);
    let mut snapshots = Snapshots::new();
    let mut applied: BTreeMap<NodeId, Vec<Command>> = BTreeMap::new();
    for (at, Moment { node, events, memory, disk }) in history.iter().enumerate() {
        let Some(memory) = memory else { continue };
        let commands = applied.entry(*node).or_default();
        let before = previous(history, at).and_then(|moment| moment.memory.as_ref());
        if before.is_none() {
            *commands = commands_in(&snapshots, &disk.store).unwrap_or_default();
            let slots = disk.log.collected() + 1..=disk.log.chosen();
            commands.extend(slots.filter_map(|slot| disk.log.vote(slot)).map(|vote| vote.command));
        }
        for event in events {
            match event {
                Event::Writing(DiskWrite::AppendChosen { votes, .. }) => {
                    let mut variables = variables_after(commands);
                    for operation in votes.iter().filter_map(|vote| vote.command.operation()) {
                        let written = variables.apply(operation);
                        let node = *node;
                        executions.extend(written.map(|value| Execution {
                            at,
                            node,
                            operation,
                            value,
                        }));
                    }
                    commands.extend(votes.iter().map(|vote| vote.command));
                }
                Event::Writing(DiskWrite::Snapshot { store, .. })
                | Event::Issued(Message::Snapshot { store, .. }) => {
                    match commands_in(&snapshots, store) {
                        Some(received) => *commands = received,
                        None => snapshots.push((Rc::clone(store), commands.clone())),
                    }
                }
                _ => {}
            }
        }
        assert_eq!(commands.len() as u64, memory.log.chosen(), "every applied slot is known");
        let found = |key| memory.store.get(Key::try_from(key).ok()?);
        let is_unchanged =
            before.is_some_and(|it| (&it.store, &it.log) == (&memory.store, &memory.log));
        if !is_unchanged && !variables_after(commands).equal(found) {
            wrong.get_or_insert(at);
        }
    }
    (executions, wrong)
}

fn variables_after(commands: &[Command]) -> Variables {
    let mut variables = Variables::default();
    for operation in commands.iter().filter_map(Command::operation) {
        variables.apply(operation);
    }
    variables
}
