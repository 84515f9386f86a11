//! Moments of runs with crashes, partitions and changes of membership. Each answer that is not
//! refused is compared with what the real servers do from that very moment.

use super::fate;
use crate::parallel::on_all_cores;
use crate::support::iterations::{all_iterations, print_result};
use faultline_ask::{Answer, Inquiry, Question, Situation, Verdict};
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_protocols::raft::{Node, Raft, Role};
use faultline_scenario::{Input, Scenario};
use faultline_session::HeadlessRun;
use serde_json::json;

const SERVERS: u32 = 5;
/// Enough for an election, or for every message to arrive.
const SETTLE: Span = Span::millis(120);

/// A run in which no election begins by itself. The same seed gives the same moment.
struct Moment {
    scenario: Scenario,
    run: HeadlessRun,
    now: Time,
}

fn nodes() -> impl Iterator<Item = NodeId> {
    (0..SERVERS).map(NodeId)
}

impl Moment {
    /// In half of the runs, the cluster begins with three servers and its members change.
    fn new(seed: u64) -> Self {
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
        let mut scenario = Scenario::plain("raft", seed).expect("Raft is there");
        let changes_members = seed % 2 == 1;
        let knobs = [
            ("group", if changes_members { 3 + seed / 2 % 3 } else { 0 }),
            ("joint", rng.below(2)),
            ("election_min_ms", 60_000),
            ("election_max_ms", 60_000),
        ];
        scenario.config.extend(knobs.map(|(id, value)| (id.to_owned(), value)));
        let run = HeadlessRun::begin(&scenario, false).expect("the knobs fit");
        let mut moment = Self { scenario, run, now: Time(1) };
        moment.campaign(NodeId(0));
        for _ in 0..3 + seed % 11 {
            let node = NodeId(rng.below_u32(SERVERS));
            match rng.below(if changes_members { 12 } else { 8 }) {
                0 | 1 => moment.campaign(node),
                2 => moment.act(&Input::Crash { node }),
                3 => moment.act(&Input::Restart { node }),
                4 => moment.act(&Input::cut(&[vec![node]])),
                5 => moment.act(&Input::Heal),
                6 | 7 => moment.request(json!({ "put": "x", "value": 1 })),
                8 => moment.request(json!({ "remove": node })),
                _ => moment.request(json!({ "add": NodeId(3 + node.0 / 4) })),
            }
            moment.wait(Span::millis([5, 30, 120, 120][rng.below(4) as usize]));
        }
        // As the answers assume, no server leads and no message is in flight.
        let running: Vec<NodeId> = nodes().filter(|node| moment.node(*node).is_some()).collect();
        running.iter().for_each(|&node| moment.act(&Input::Crash { node }));
        moment.wait(SETTLE);
        running.iter().for_each(|&node| moment.act(&Input::Restart { node }));
        moment.wait(SETTLE);
        moment
    }

    fn act(&mut self, input: &Input) {
        self.run.intervene(self.now, input).expect("the input fits");
    }

    fn wait(&mut self, span: Span) {
        self.now += span;
        self.run.play_until(self.now);
        self.now += Span(1);
    }

    fn node(&self, node: NodeId) -> Option<&Node> {
        self.run.world().storage::<Raft>(node)?.node.as_ref()
    }

    fn leader(&self, node: NodeId) -> Option<&Node> {
        self.node(node).filter(|memory| matches!(memory.role, Role::Leader(_)))
    }

    fn request(&mut self, request: serde_json::Value) {
        if let Some(leader) = nodes().find(|node| self.leader(*node).is_some()) {
            self.act(&Input::request(leader, Some(request)));
        }
    }

    /// The first attempt may only tell the server of the latest term.
    fn campaign(&mut self, node: NodeId) {
        for _ in 0..2 {
            self.act(&Input::Fire {
                node,
                timer: "election".into(),
                about: None,
                skips_wait: false,
            });
            self.wait(SETTLE);
        }
    }

    fn bring_all_back(&mut self) {
        self.act(&Input::Heal);
        nodes().for_each(|node| self.act(&Input::Restart { node }));
        self.wait(SETTLE);
    }
}

fn ask(situation: &Situation, question: Question) -> Answer {
    Inquiry::new(situation, question, None).expect("Raft has the question").finish()
}

/// Whether faults changed the winners, and whether the members had changed. `None` is a refusal.
fn check(seed: u64) -> Option<(bool, bool)> {
    let moment = Moment::new(seed);
    let situation = match Situation::from_world(&moment.scenario, moment.run.world()) {
        Ok(situation) => situation,
        Err(error) => {
            assert!(seed % 2 == 1 && error.to_string().contains("membership"), "{seed}: {error}");
            return None;
        }
    };
    let context = format!("seed {seed}:\n{}", situation.to_text());
    let [leaders, entries] =
        [Question::Leaders, Question::SafeEntries].map(|it| ask(&situation, it));
    for (key, are_all_back) in [("answer", false), ("once_back", true)] {
        let wins = |candidate: &NodeId| {
            let mut sequel = Moment::new(seed);
            if are_all_back {
                sequel.bring_all_back();
            }
            sequel.campaign(*candidate);
            let Some(leader) = sequel.leader(*candidate) else { return false };
            for (index, term) in entries_of(&moment) {
                let (can_commit, can_be_lost) = fate(&entries, index, term);
                let has_it = leader.log.term_at(index as u64) == Some(term);
                assert!(if has_it { can_commit } else { can_be_lost }, "{index} in {context}");
            }
            true
        };
        assert_eq!(
            leaders.facts[key],
            json!(Vec::from_iter(nodes().filter(wins))),
            "{key} of {context}"
        );
    }
    let past = Inquiry::new(&situation, Question::Possible, None).map(Inquiry::finish);
    assert!(!past.as_ref().is_ok_and(|it| it.verdict == Verdict::No), "{context}");
    Some((leaders.facts["answer"] != leaders.facts["once_back"], past.is_err()))
}

/// The index and the term of every entry on any disk.
fn entries_of(moment: &Moment) -> Vec<(usize, u32)> {
    let servers = super::servers_of(moment.run.world());
    servers.into_iter().flat_map(|server| (1..).zip(server.log)).collect()
}

#[test]
fn exactly_the_listed_servers_win_from_a_moment_with_faults_or_other_members() {
    let outcomes = on_all_cores(all_iterations("FAULTLINE_SITUATIONS", 150), check);
    let answered = || outcomes.iter().flatten();
    let refused = outcomes.len() - answered().count();
    let with_faults = answered().filter(|(matter, _)| *matter).count();
    let with_new_members = answered().filter(|(_, have_changed)| *have_changed).count();
    print_result(&format!(
        "{} moments: faults changed the winners in {with_faults}, {with_new_members} had new \
         members, and {refused} were refused",
        outcomes.len()
    ));
    assert!(with_faults > 10 && with_new_members > 0 && refused > 5);
}
