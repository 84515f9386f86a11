//! Turns the rounds of a plan into timeouts, requests and lost messages, and says what happens.

use super::rules::{Log, Round, rank, shared};
use crate::player::Player;
use crate::state::{Logs, node_id};
use crate::texts::text;
use faultline_kernel::{NodeId, Value};
use faultline_scenario::{Input, Scenario};
use faultline_sim::World;

/// A batch of this size takes any log in one message.
const WHOLE_LOG: u64 = 64;

/// A plan that is being played. Its methods return `None` if the servers do something else.
pub(super) struct Replay {
    player: Player,
    situation: Logs,
    /// The sentences of the steps after the first.
    pub(super) told: Vec<String>,
}

/// A start with the knobs that these rounds need.
pub(super) fn prepared(mut start: Scenario, rounds: &[Round]) -> Scenario {
    let stops_short = |round: &Round| round.sends.iter().any(|it| it.1 < round.log.len());
    let batch = if rounds.iter().any(stops_short) { 1 } else { WHOLE_LOG };
    start.config.insert("batch".to_owned(), batch);
    start.config.insert("skip_no_op".to_owned(), 1);
    start
}

fn log_of(world: &World, node: NodeId) -> Log {
    world.full_strip(node).iter().map(|cell| cell.hue as u32).collect()
}

fn nodes(servers: &[usize]) -> Vec<NodeId> {
    servers.iter().copied().map(node_id).collect()
}

impl Replay {
    pub(super) fn new(situation: &Logs, start: &Scenario, opening: String) -> Option<Self> {
        let mut player = Player::new(start)?;
        player.tell(opening, &[]);
        Some(Self { player, situation: situation.clone(), told: Vec::new() })
    }

    pub(super) fn logs(&self) -> Vec<Log> {
        let world = self.player.world();
        world.members().iter().map(|member| log_of(world, member.id)).collect()
    }

    pub(super) fn shows(&self, server: usize, field: &str, value: impl Into<Value>) -> bool {
        self.player.field(node_id(server), field) == Some(value.into())
    }

    pub(super) fn is_in_term(&self, server: usize, term: u32) -> bool {
        self.shows(server, "current-term", term)
    }

    fn leads(&self, server: usize) -> bool {
        self.shows(server, "leader", node_id(server))
    }

    pub(super) fn tell(&mut self, text: String, on: &[usize]) {
        self.player.tell(text.clone(), &nodes(on));
        self.told.push(text);
    }

    /// Makes a server time out until it has asked a group for votes in a term. Returns the others
    /// that vote for it, whose replies are then in flight.
    fn campaign(&mut self, candidate: usize, term: u32, group: &[usize]) -> Option<Vec<usize>> {
        let restarts = u32::from(self.leads(candidate));
        for times in 1..=term {
            if self.leads(candidate) {
                self.player.restart(node_id(candidate))?;
            }
            // If a reply told it of the term too early, it could no longer be a candidate in it.
            let is_last = self.is_in_term(candidate, term - 1);
            let mut asked = group.to_vec();
            asked.retain(|server| is_last || !self.is_in_term(*server, term));
            self.player.connect(&nodes(&asked))?;
            self.player.fire(node_id(candidate), "election")?;
            self.player.hop(|_, _, _| true)?;
            if is_last {
                let text = text!(
                    "ask-raft-campaigns",
                    server = self.situation.name(candidate),
                    restarts = restarts,
                    times = times,
                    term = term,
                );
                self.tell(text, &[candidate]);
                asked.retain(|it| {
                    *it != candidate && self.shows(*it, "voted-for", node_id(candidate))
                });
                return Some(asked);
            }
        }
        None
    }

    /// An election that leaves only terms and votes behind.
    pub(super) fn lose(&mut self, candidate: usize, term: u32, group: &[usize]) -> Option<()> {
        let voters = self.campaign(candidate, term, group)?;
        self.player.settle(|_, _, kind| kind != "vote")?;
        if !voters.is_empty() {
            let (names, count) = (self.situation.listed(&voters), voters.len());
            self.tell(text!("ask-raft-votes-lost", voters = names, count = count), &voters);
        }
        Some(())
    }

    pub(super) fn elect(&mut self, round: &Round, group: &[usize]) -> Option<()> {
        let voters = self.campaign(round.leader, round.term, group)?;
        self.player.hop(|_, _, _| true)?;
        let logs = self.logs();
        let is_longer = |voter: &usize| logs[*voter].len() > logs[round.leader].len();
        let is_equal = |voter: &usize| rank(&logs[*voter]) == rank(&logs[round.leader]);
        let id = if voters.iter().any(is_longer) {
            "ask-raft-wins-by-term"
        } else if voters.iter().all(is_equal) {
            "ask-raft-wins"
        } else {
            "ask-raft-wins-by-log"
        };
        let (names, count) = (self.situation.listed(&voters), voters.len());
        let leader = self.situation.name(round.leader);
        self.tell(text!(id, server = leader, voters = names, count = count), &[round.leader]);
        self.leads(round.leader).then_some(())
    }

    /// The new leader appends its entries, and each follower receives as much as is planned.
    pub(super) fn replicate(&mut self, round: &Round) -> Option<()> {
        let earlier = self.logs();
        let mut planned = earlier.clone();
        round.apply(&mut planned);
        for _ in earlier[round.leader].len()..round.log.len() {
            self.player.act(Input::request(node_id(round.leader), None))?;
        }
        self.player.settle(|world, message, kind| {
            kind != "append-entries" || log_of(world, message.to) != planned[message.to.index()]
        })?;
        let changed = [round.leader].into_iter().chain(round.sends.iter().map(|it| it.0));
        self.tell(self.describe(round, &earlier), &changed.collect::<Vec<_>>());
        (self.logs() == planned).then_some(())
    }

    fn describe(&self, round: &Round, earlier: &[Log]) -> String {
        let count = round.log.len() - earlier[round.leader].len();
        let leader = self.situation.name(round.leader);
        let mut sentences = vec![text!("ask-raft-appends", server = leader, count = count)];
        let mut say = |id: &str, index: usize, test: &dyn Fn(&(usize, usize)) -> bool| {
            let mut servers: Vec<usize> = (0..earlier.len()).collect();
            servers.retain(|server| round.sends.iter().any(|it| it.0 == *server && test(it)));
            if !servers.is_empty() {
                let names = self.situation.listed(&servers);
                sentences.push(text!(id, servers = names, index = index));
            }
        };
        say("ask-raft-receives-all", 0, &|(_, length)| *length == round.log.len());
        for index in (1..round.log.len()).rev() {
            say("ask-raft-receives", index, &|(_, length)| *length == index);
        }
        let conflicts = |log: &Log| shared(log, &round.log) < log.len();
        say("ask-raft-deletes", 0, &|(follower, _)| conflicts(&earlier[*follower]));
        if round.sends.is_empty() {
            sentences.push(text!("ask-raft-nobody-receives"));
        }
        sentences.join(" ")
    }

    pub(super) fn finish(self) -> Option<Scenario> {
        self.player.finish()
    }
}
