//! Whatever the real handlers do under random faults, the answers have allowed for it.

use super::{Server, ask, fate, play, possible, servers_of};
use crate::parallel::on_all_cores;
use crate::support::iterations::{all_iterations, print_result};
use faultline_ask::{Question, Verdict};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_protocols::raft::{Node, Raft, Role};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use faultline_sim::Progress;

const LATENCY_MAX: Span = Span::millis(25);

struct RandomRun {
    run: HeadlessRun,
    rng: KeyedRng,
    now: Time,
    nodes: Vec<NodeId>,
}

impl RandomRun {
    /// A run that has had several elections.
    fn new(seed: u64, servers: u32) -> Self {
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
        let mut scenario = Scenario::plain("raft", seed).expect("Raft is there");
        let knobs = [
            ("servers", servers.into()),
            ("election_min_ms", 60_000),
            ("election_max_ms", 60_000),
            ("batch", [1, 1, 8][rng.below(3) as usize]),
            ("window", 1 + rng.below(3)),
            ("skip_no_op", rng.below(2)),
        ];
        scenario.config.extend(knobs.map(|(id, value)| (id.to_owned(), value)));
        scenario.network.latency_us = [1_000, LATENCY_MAX.0];
        scenario.network.loss_ppm = rng.below_u32(200_000);
        scenario.network.duplicate_ppm = 50_000;
        let run = HeadlessRun::begin(&scenario, false).expect("the knobs fit");
        let mut run = Self { run, rng, now: Time(1), nodes: (0..servers).map(NodeId).collect() };
        run.disturb(20 + seed % 41, &mut |_, _| {});
        run
    }

    fn servers(&self) -> Vec<Server> {
        servers_of(self.run.world())
    }

    fn leader(&self, node: NodeId) -> Option<&Node> {
        let memory = self.run.world().storage::<Raft>(node)?.node.as_ref();
        memory.filter(|memory| matches!(memory.role, Role::Leader(_)))
    }

    fn act(&mut self, input: &Input) {
        self.run.intervene(self.now, input).expect("the input fits");
    }

    /// `watch` sees every step of a leader. Many are cut off at once, so that logs diverge.
    fn disturb(&mut self, moves: u64, watch: &mut dyn FnMut(NodeId, &Node)) {
        for _ in 0..moves {
            let end = self.now + Span::millis(1 + self.rng.below(50));
            while self.run.simulation().step(end) == Progress::More {
                let Some(node) = self.run.world().touched() else { continue };
                let Some(leader) = self.leader(node) else { continue };
                watch(node, leader);
                let is_new = leader.log.term_at(leader.commit_index) != Some(leader.current_term);
                if is_new && self.rng.below(4) == 0 {
                    let other = self.any_node();
                    let mut group = vec![node, other];
                    group.dedup();
                    self.act(&Input::cut(&[group]));
                }
            }
            self.now = end;
            self.intervene();
        }
    }

    fn any_node(&mut self) -> NodeId {
        NodeId(self.rng.below_u32(self.nodes.len() as u32))
    }

    fn intervene(&mut self) {
        let node = self.any_node();
        match self.rng.below(10) {
            0..3 => self.act(&Input::Fire {
                node,
                timer: "election".into(),
                about: None,
                skips_wait: false,
            }),
            3 => self.act(&Input::Heal),
            4 => self.act(&Input::cut(&[vec![node]])),
            5 => self.restart(&[node], Span::ZERO),
            _ => {
                for node in self.nodes.clone() {
                    if self.leader(node).is_some_and(|leader| leader.log.last_index() < 12) {
                        self.act(&Input::request(node, None));
                    }
                }
            }
        }
    }

    fn restart(&mut self, nodes: &[NodeId], downtime: Span) {
        nodes.iter().for_each(|&node| self.act(&Input::Crash { node }));
        self.now += downtime;
        self.run.play_until(self.now);
        nodes.iter().for_each(|&node| self.act(&Input::Restart { node }));
    }
}

fn runs() -> u64 {
    all_iterations("FAULTLINE_SITUATIONS", 150)
}

fn size(seed: u64) -> u32 {
    [3, 4, 5, 5, 7][seed as usize % 5]
}

/// Leaves out the votes, or the terms as well, or nothing.
fn partly_known(mut servers: Vec<Server>, seed: u64) -> Vec<Server> {
    for server in &mut servers {
        server.vote.take_if(|_| seed % 3 < 2);
        server.term.take_if(|_| seed % 3 < 1);
    }
    servers
}

fn assert_mostly_decided(what: &str, verdicts: &[Verdict]) {
    let count = |verdict| verdicts.iter().filter(|it| **it == verdict).count();
    let [yes, no, undecided] = [Verdict::Yes, Verdict::No, Verdict::Undecided].map(count);
    print_result(&format!("{what}: {yes} yes, {no} no, {undecided} undecided"));
    assert!(20 * undecided < verdicts.len());
}

#[test]
fn no_state_of_a_random_run_is_called_impossible() {
    let verdicts = on_all_cores(runs(), |seed| {
        let servers = partly_known(RandomRun::new(seed, size(seed)).servers(), seed);
        let answer = possible(&servers);
        assert_ne!(answer.verdict, Verdict::No, "seed {seed}: {servers:?} {:?}", answer.reasons);
        answer.verdict
    });
    assert_mostly_decided("states of Raft's runs", &verdicts);
}

/// The change keeps its own log in order, since anything else is too easy to refute.
fn with_one_entry_changed(servers: &[Server], rng: &mut KeyedRng) -> Option<Vec<Server>> {
    let mut changes = Vec::new();
    for (at, Server { log, term, .. }) in servers.iter().enumerate() {
        for index in 0..log.len() {
            let lowest = log[..index].last().copied().unwrap_or(1);
            let terms = lowest..=log.get(index + 1).copied().or(*term)?;
            changes.extend(terms.filter(|term| *term != log[index]).map(|term| (at, index, term)));
        }
    }
    let (at, index, term) = *changes.get(rng.below(changes.len().max(1) as u64) as usize)?;
    let mut servers = servers.to_vec();
    servers[at].log[index] = term;
    Some(servers)
}

#[test]
fn few_situations_of_five_servers_are_undecided() {
    let pairs = on_all_cores(runs() / 2, |seed| {
        let mut run = RandomRun::new(seed, 5);
        let both = [run.servers(), with_one_entry_changed(&run.servers(), &mut run.rng)?];
        Some(both.map(|servers| possible(&partly_known(servers, seed)).verdict))
    });
    let verdicts: Vec<Verdict> = pairs.into_iter().flatten().flatten().collect();
    assert_mostly_decided("five servers, half of them changed", &verdicts);
    assert!(verdicts.contains(&Verdict::No));
}

/// Returns whether a later leader lacked some entry.
fn check_future(seed: u64) -> bool {
    let mut run = RandomRun::new(seed, size(seed));
    let servers = run.servers();
    let [entries, leaders] = [Question::SafeEntries, Question::Leaders].map(|it| ask(&servers, it));
    if let (Verdict::Yes, Some(place)) = (entries.verdict, entries.marked.first()) {
        assert!(!play(&entries)[0].log.starts_with(&servers[place.node.index()].log));
    }
    // Unless the answer warns of them, entries are safe from old leaders and messages too.
    let restarts = seed.is_multiple_of(2) || entries.reasons.concat().contains("deposed");
    if restarts {
        run.restart(&run.nodes.clone(), Span(3 * LATENCY_MAX.0));
    }
    let mut fates = Vec::new();
    for (index, &term) in servers.iter().flat_map(|server| (1..).zip(&server.log)) {
        fates.push((index as u64, term, fate(&entries, index, term)));
    }
    fates.sort_unstable();
    fates.dedup();
    let highest = servers.iter().filter_map(|server| server.term).max();
    let (mut is_first, mut has_lost) = (restarts, false);
    run.disturb(40, &mut |node, leader| {
        if std::mem::take(&mut is_first) {
            assert_eq!(leaders.remarks[node.index()].verdict, Verdict::Yes, "seed {seed}");
        }
        for &(index, term, (can_commit, can_be_lost)) in &fates {
            if leader.log.term_at(index) == Some(term) {
                assert!(can_commit || !restarts, "seed {seed}: {index} of {servers:?}");
            } else if restarts || Some(leader.current_term) > highest {
                assert!(can_be_lost, "seed {seed}: {index} of {servers:?}");
                has_lost = true;
            }
        }
    });
    has_lost
}

#[test]
fn later_leaders_have_every_safe_entry_and_none_that_cannot_commit() {
    let losing = on_all_cores(runs(), check_future).into_iter().filter(|it| *it).count() as u64;
    print_result(&format!("a later leader lacked an entry in {losing} of {} runs", runs()));
    assert!(10 * losing > runs());
}
