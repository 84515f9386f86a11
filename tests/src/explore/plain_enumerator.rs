//! A second search, which shares nothing with the real one: it clones the simulator's world, gives
//! it every possible input, and compares states by their debug output. It has no reductions.
//!
//! All inputs come at time 0, so the clocks stand still here too. A crash while a node writes can
//! therefore only fall before its first write; `questions.rs` replays one that falls later.

use super::finish;
use faultline_analysis::explore::questions;
use faultline_explore::{Ending, Setup};
use faultline_kernel::questions::{Budgets, Network, Recipient};
use faultline_kernel::{NodeId, NodeStorage, Protocol, Span, SpanRange, Time};
use faultline_protocols::{commit, crdt, fastpaxos, generals, multipaxos, mutex, paxos, raft};
use faultline_sim::{
    ErasedValue, EventKind, FlightView, MessageId, Override, Run, ScheduledInput, SimConfig, World,
};
use faultline_worlds::{self as worlds, WorldConfig, WorldFactory};
use std::collections::BTreeSet;
use std::fmt::Debug;

type Input = faultline_sim::Input<ErasedValue>;

#[derive(Clone)]
struct State {
    world: World,
    left: Budgets,
    requests_made: usize,
    /// The messages that were overtaken or duplicated.
    late: BTreeSet<MessageId>,
    is_broken: bool,
}

impl State {
    fn after(mut self, inputs: &[Input], setup: &Setup) -> Self {
        // A world skips as many inputs as it has had.
        let past = vec![Input::Heal; self.world.inputs_done()];
        let scheduled = |input| ScheduledInput { at: Time::ZERO, after: None, input };
        let inputs = past.iter().chain(inputs).cloned().map(scheduled);
        let mut run = Run::new(self.world, inputs.collect());
        run.advance(Time::ZERO, u32::MAX);
        self.world = run.head().clone();
        for record in run.log().iter_from(0).filter(|it| it.kind() == EventKind::Broken) {
            let property = self.world.about().properties[usize::from(record.subkind())].id;
            self.is_broken |= setup.question.properties.contains(&property);
        }
        self
    }

    fn spend(&self, budget: fn(&mut Budgets) -> &mut u8, amount: usize) -> Option<Self> {
        let mut left = self.left;
        *budget(&mut left) = budget(&mut left).checked_sub(amount as u8)?;
        Some(Self { left, ..self.clone() })
    }

    /// The messages that must keep their order, and the others.
    fn flights(&self, setup: &Setup) -> (Vec<FlightView>, Vec<FlightView>) {
        let mut flights: Vec<FlightView> = self.world.flights().collect();
        flights.sort_by_key(|flight| flight.sent_by);
        let is_in_order = setup.question.network == Network::InOrder;
        flights.into_iter().partition(|flight| is_in_order && !self.late.contains(&flight.name))
    }

    /// Every delivery, timeout and request: the state that has paid for it, its node, its inputs.
    fn triggers(&self, setup: &Setup) -> Vec<(Self, NodeId, Vec<Input>)> {
        let ((queue, free), mut all) = (self.flights(setup), Vec::new());
        let queued = queue.iter().enumerate();
        for (overtaken, flight) in queued.chain(free.iter().map(|flight| (0, flight))) {
            let Some(mut next) = self.spend(|it| &mut it.delays, overtaken) else { continue };
            let message = flight.name;
            next.late.extend(queue[..overtaken].iter().map(|it| it.name).chain([message]));
            if let Some(next) = next.spend(|it| &mut it.duplicates, 1) {
                let copy = Input::Deliver { message: MessageId { copy: true, ..message } };
                all.push((next, message.to, vec![Input::Duplicate { message }, copy]));
            }
            all.push((next, message.to, vec![Input::Deliver { message }]));
        }
        for member in self.world.members() {
            let node = member.id;
            for timer in self.world.armed_timers(node) {
                let id = self.world.about().timers[usize::from(timer.kind)].id;
                if setup.question.timers.contains(&id)
                    && let Some(next) = self.spend(|it| &mut it.timeouts, 1)
                {
                    let fire = Input::Fire {
                        node,
                        timer: id.to_owned(),
                        about: timer.about,
                        skips_wait: false,
                    };
                    all.push((next, node, vec![fire]));
                }
            }
            if let Some((to, _)) = setup.question.requests.get(self.requests_made)
                && [Recipient::AnyNode, Recipient::Member(member.class, member.rank)].contains(to)
                && let Some(mut next) = self.spend(|it| &mut it.requests, 1)
            {
                let request = setup.requests[self.requests_made].clone();
                next.requests_made += 1;
                all.push((next, node, vec![Input::request(node, Some(request))]));
            }
        }
        all
    }

    fn successors(&self, setup: &Setup) -> Vec<Self> {
        let restart = |node| [Input::Crash { node }, Input::Restart { node }];
        let disk =
            |node, span| [Input::Override(Override::Disk(node, Some(SpanRange::new(span, span))))];
        let mut all = Vec::new();
        for (next, node, inputs) in self.triggers(setup) {
            if let Some(next) = next.spend(|it| &mut it.crashes, 1) {
                let next = next.after(&[&disk(node, Span(1))[..], &inputs].concat(), setup);
                let has_sent = next.world.flights().any(|it| it.sent_by >= self.world.events());
                if has_sent && next.world.writing(node) {
                    all.push(next.after(&disk(node, Span(0)), setup).after(&restart(node), setup));
                }
            }
            all.push(next.after(&inputs, setup));
        }
        for member in self.world.members() {
            let next = self.spend(|it| &mut it.crashes, 1);
            all.extend(next.map(|next| next.after(&restart(member.id), setup)));
        }
        all
    }

    /// Everything but the nodes and the checker, as text.
    fn surroundings(&self, setup: &Setup) -> String {
        let world = &self.world;
        let text = |it: &FlightView| {
            format!("{} {} {} {:?}", it.name.from, it.name.to, it.kind, world.message(it))
        };
        let (queue, free) = self.flights(setup);
        let [queue, mut free] = [queue, free].map(|it| it.iter().map(text).collect::<Vec<_>>());
        free.sort();
        let timers = |node| world.armed_timers(node).map(move |timer| (node, timer.key));
        let timers: BTreeSet<_> = world.members().iter().flat_map(|it| timers(it.id)).collect();
        format!("{}|{}|{timers:?}{:?}", queue.concat(), free.concat(), self.left)
    }
}

/// All combinations of nodes and checker, or the number of steps to the first violation.
fn enumerate(
    world: WorldFactory,
    setup: &Setup,
    describe: fn(&World) -> String,
) -> Result<BTreeSet<String>, usize> {
    let sim = SimConfig { check_properties: true, ..SimConfig::default() };
    let world = world(WorldConfig { setup: sim, knobs: &setup.knobs, disks: &[] });
    let (world, left) = (world.expect("the knobs fit together").0, setup.question.budgets);
    let start = State { world, left, requests_made: 0, late: BTreeSet::new(), is_broken: false };
    let mut level = vec![start.after(&[Input::Hold { on: true }], setup)];
    let (mut seen, mut depth) = (BTreeSet::new(), 0);
    while !level.is_empty() {
        if level.iter().any(|state| state.is_broken) {
            return Err(depth);
        }
        level.retain(|state| seen.insert((describe(&state.world), state.surroundings(setup))));
        level = level.iter().flat_map(|state| state.successors(setup)).collect();
        depth += 1;
    }
    Ok(seen.into_iter().map(|(cluster, _)| cluster).collect())
}

fn describe<'a, P: Protocol<Node: Debug, Disk: Debug, CheckerState: Debug>>(
    storages: impl Iterator<Item = Option<&'a NodeStorage<P>>>,
    checker: Option<&P::CheckerState>,
) -> String {
    let storages = storages.map(|it| it.expect("it is of this protocol"));
    format!("{:?} {checker:?}", storages.map(|it| (&it.node, &it.disk)).collect::<Vec<_>>())
}

/// Compares the two searches on a protocol's first question. Each change is `bound=value`, or a
/// rule to switch off, which must lead to a violation. Messages are in order if `delays` is set.
fn compare<P: Protocol<Node: Debug, Disk: Debug, CheckerState: Debug>>(
    world: WorldFactory,
    changes: &str,
) {
    let mut question = questions(P::INFO.id).remove(0);
    question.network =
        if changes.contains("delays") { Network::InOrder } else { Network::AnyOrder };
    for change in changes.split(' ') {
        let changed = match change.split_once('=') {
            Some((bound, value)) => question.set_bound(bound, value.parse().expect(change)),
            None => question.switch_off(change),
        };
        changed.expect(change);
    }
    let (explorer, mut setup) = question.setup(usize::MAX).expect(changes);
    setup.downtime = Span::ZERO;
    let (ending, search) = finish(explorer, &setup);
    let (name, states) = (P::INFO.id, search.states_per_depth().iter().sum::<u64>());
    assert!(states < 5_000, "{name} {changes}: {states} states are too many for a quick test");
    let expected = enumerate(world, &setup, |world| {
        let storages = world.members().iter().map(|member| world.storage::<P>(member.id));
        describe(storages, world.checker::<P>())
    });
    match (ending, expected) {
        (Ending::Violation(path), Err(depth)) => assert_eq!(path.steps.len(), depth, "{name}"),
        (Ending::Exhausted, Ok(expected)) => {
            let reached = search.reached().map(|(storages, checker)| {
                describe::<P>(storages.iter().map(|it| it.downcast_ref()), checker.downcast_ref())
            });
            let reached: BTreeSet<String> = reached.collect();
            assert_eq!(expected.difference(&reached).next(), None, "{name} {changes}: missed");
            assert_eq!(reached.difference(&expected).next(), None, "{name} {changes}: invented");
            assert!(reached.len() > 10 && question.rules.iter().all(|it| !it.is_off), "{changes}");
        }
        (ending, expected) => panic!("{name} {changes}: {ending:?}, but {:?}", expected.err()),
    }
}

#[test]
fn in_any_order_both_searches_reach_the_same_nodes_and_checkers() {
    compare::<raft::ThisProtocol>(worlds::raft, "timeouts=1 crashes=0");
    compare::<raft::ThisProtocol>(worlds::raft, "servers=2 timeouts=2 crashes=1");
    compare::<paxos::ThisProtocol>(worlds::paxos, "acceptors=2");
    compare::<commit::ThisProtocol>(worlds::commit, "timeouts=0 crashes=1");
    compare::<commit::ThisProtocol>(worlds::commit, "timeouts=1 crashes=0");
    compare::<mutex::ThisProtocol>(worlds::mutex, "nodes=2 duplicates=1");
    compare::<crdt::ThisProtocol>(worlds::crdt, "replicas=2");
}

#[test]
fn in_order_both_searches_reach_the_same_nodes_and_checkers() {
    compare::<raft::ThisProtocol>(worlds::raft, "timeouts=2 crashes=0 delays=0");
    compare::<commit::ThisProtocol>(worlds::commit, "timeouts=0 crashes=0 duplicates=1 delays=2");
    compare::<multipaxos::ThisProtocol>(worlds::multipaxos, "timeouts=1 delays=1");
    compare::<fastpaxos::ThisProtocol>(worlds::fastpaxos, "timeouts=0 delays=0");
}

#[test]
fn both_searches_need_the_same_number_of_steps_for_a_violation() {
    compare::<raft::ThisProtocol>(worlds::raft, "forget_vote");
    compare::<commit::ThisProtocol>(worlds::commit, "timeouts=1 vote_unsaved");
    compare::<mutex::ThisProtocol>(worlds::mutex, "take_back");
    compare::<crdt::ThisProtocol>(worlds::crdt, "overwrite");
    compare::<generals::ThisProtocol>(worlds::generals, "second_wants=3 messengers=2");
}
