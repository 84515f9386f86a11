//! Random runs through the states of a question.
//!
//! A rare bug needs several faults of one kind and none of the others, so each run draws its own
//! odds (Groce and others, “Swarm testing”, 2012). A run that violates a property which the
//! question does not ask about is often close to an answer, so it is continued in several ways.

use crate::handlers::Trigger;
use crate::successors::{Model, Successor};
use crate::{Ending, Explorer, Path, Setup};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose};

/// In how many ways such a run is continued, and for how many steps.
const BRANCHES: usize = 20;
const BRANCH_STEPS: usize = 12;

/// Plays random runs. They ignore the question's network and budgets, except that a write is
/// interrupted only if the question allows a crash.
pub struct Walks {
    explorer: Explorer,
    setup: Setup,
    /// Runs share the steps that were worked out, until these take [`Setup::bytes_max`].
    model: Model,
}

/// How often things happen in a run, in percent.
#[derive(Clone, Copy)]
struct Odds {
    /// A message is held back when its turn comes.
    delay: u32,
    /// A copy of a delivered message is held back.
    duplicate: u32,
    /// A node crashes while it writes.
    interruption: u32,
    /// Something else happens although messages are waiting. The rest says what.
    haste: u32,
    restart: u32,
    late_message: u32,
    request: u32,
}

struct Walk<'a> {
    model: &'a mut Model,
    rng: KeyedRng,
    odds: Odds,
    cluster: u32,
    queue: VecDeque<u16>,
    held: Vec<u16>,
    requests_made: usize,
    /// The node with the latest timeout or request, unless replies to it may be held back too.
    initiator: Option<NodeId>,
    /// The start of each node, and then the steps.
    taken: Vec<Successor>,
}

impl Walks {
    /// Prepares the runs.
    ///
    /// # Errors
    /// How the knobs contradict each other, or what is wrong with the question.
    pub fn new(explorer: &Explorer, setup: Setup) -> Result<Self, &'static str> {
        Ok(Self { model: Model::new(explorer, &setup)?, explorer: *explorer, setup })
    }

    /// Plays the run of a seed for at most so many steps. [`Ending::Exhausted`] means that this run
    /// violates nothing. After a limit this must not be called again.
    pub fn play(&mut self, seed: u64, steps_max: usize) -> Ending {
        if self.model.clusters.bytes() + self.model.transitions.bytes() > self.setup.bytes_max
            && let Ok(empty) = Model::new(&self.explorer, &self.setup)
        {
            self.model = empty;
        }
        let mut rng = KeyedRng::new(seed, RngPurpose::Chaos, &[]);
        let mut walk = Walk {
            model: &mut self.model,
            odds: Odds::draw(&mut rng),
            rng,
            cluster: 0,
            queue: VecDeque::new(),
            held: Vec::new(),
            requests_made: 0,
            initiator: None,
            taken: Vec::new(),
        };
        walk.play(steps_max).err().unwrap_or(Ending::Exhausted)
    }
}

impl Odds {
    fn draw(rng: &mut KeyedRng) -> Self {
        let mut one_of = |odds: [u32; 3]| odds[rng.below_u32(3) as usize];
        Self {
            delay: one_of([25, 40, 50]),
            duplicate: one_of([0, 0, 20]),
            interruption: one_of([0, 0, 40]),
            haste: one_of([0, 10, 25]),
            restart: one_of([0, 20, 35]),
            late_message: one_of([5, 20, 45]),
            request: one_of([10, 50, 90]),
        }
    }
}

impl Walk<'_> {
    fn play(&mut self, steps_max: usize) -> Result<(), Ending> {
        for node in 0..self.nodes() {
            self.take(NodeId(node as u32), Trigger::Boot, false)?;
        }
        let mut has_branched = false;
        for left in (0..steps_max).rev() {
            self.model.clusters.has_other_violation = false;
            self.step()?;
            if self.model.clusters.has_other_violation && !has_branched {
                (0..BRANCHES).try_for_each(|_| self.branch(left.min(BRANCH_STEPS)))?;
                has_branched = true;
            }
        }
        Ok(())
    }

    /// Continues a copy of this run with other odds.
    fn branch(&mut self, steps: usize) -> Result<(), Ending> {
        let mut copy = Walk {
            model: &mut *self.model,
            odds: Odds::draw(&mut self.rng),
            rng: KeyedRng::new(self.rng.word(), RngPurpose::Chaos, &[]),
            cluster: self.cluster,
            queue: self.queue.clone(),
            held: self.held.clone(),
            requests_made: self.requests_made,
            initiator: self.initiator,
            taken: self.taken.clone(),
        };
        (0..steps).try_for_each(|_| copy.step())
    }

    fn step(&mut self) -> Result<(), Ending> {
        let odds = self.odds;
        if !self.happens(odds.haste) {
            while let Some(message) = self.queue.pop_front() {
                let receiver = self.model.transitions.handlers.receiver(message);
                if self.initiator == Some(receiver) || !self.happens(odds.delay) {
                    return self.deliver(message);
                }
                self.held.push(message);
            }
        }
        if self.happens(odds.restart) {
            // A node that has just acted has the most to forget.
            let recent = self.taken.len() - 1 - self.below(self.nodes());
            let node = self.model.transitions.all[self.taken[recent].transition as usize].node;
            return self.take(node, Trigger::Boot, false);
        }
        if self.happens(odds.late_message) {
            // A message that would change nothing is lost.
            while !self.held.is_empty() {
                let place = self.below(self.held.len());
                let message = self.held.swap_remove(place);
                let receiver = self.model.transitions.handlers.receiver(message);
                if self.has_effect(receiver, Trigger::Message(message))? {
                    return self.deliver(message);
                }
            }
        }
        let mut choices = self.timeouts();
        if choices.is_empty() || self.happens(odds.request) {
            let requests = self.requests()?;
            if !requests.is_empty() {
                self.requests_made += 1;
                choices = requests;
            }
        }
        if choices.is_empty() {
            return Ok(());
        }
        let (node, trigger) = choices[self.below(choices.len())];
        self.initiator = (!self.happens(odds.delay)).then_some(node);
        self.take(node, trigger, false)
    }

    fn timeouts(&self) -> Vec<(NodeId, Trigger)> {
        let locals = self.model.clusters.locals(self.cluster).iter();
        let locals = locals.map(|local| &self.model.transitions.locals[*local as usize]);
        locals.flat_map(|it| it.timers.iter().map(|key| (it.node, Trigger::Timer(*key)))).collect()
    }

    /// The next request, at each node that would do more than turn the client away.
    fn requests(&mut self) -> Result<Vec<(NodeId, Trigger)>, Ending> {
        let (index, nodes) =
            self.model.requests.get(self.requests_made).cloned().unwrap_or_default();
        let mut found = Vec::new();
        for node in nodes {
            if self.has_effect(node, Trigger::Request(index))? {
                found.push((node, Trigger::Request(index)));
            }
        }
        Ok(found)
    }

    fn has_effect(&mut self, node: NodeId, trigger: Trigger) -> Result<bool, Ending> {
        let Model { clusters, transitions, .. } = &mut *self.model;
        let local = clusters.locals(self.cluster)[node.index()];
        let results = transitions.of(local, trigger).map_err(Ending::Limit)?;
        Ok(transitions.all[results.start as usize].local != local)
    }

    fn deliver(&mut self, message: u16) -> Result<(), Ending> {
        let is_duplicate = self.happens(self.odds.duplicate);
        self.held.extend(is_duplicate.then_some(message));
        let node = self.model.transitions.handlers.receiver(message);
        self.take(node, Trigger::Message(message), is_duplicate)
    }

    fn take(&mut self, node: NodeId, trigger: Trigger, is_duplicate: bool) -> Result<(), Ending> {
        let (nodes, may_interrupt) = (self.nodes(), self.happens(self.odds.interruption));
        let Model { clusters, transitions, .. } = &mut *self.model;
        let local = clusters.locals(self.cluster)[node.index()];
        let results = transitions.of(local, trigger).map_err(Ending::Limit)?;
        // The results that interrupt a write come last.
        let is_allowed =
            |it: &u32| may_interrupt || transitions.all[*it as usize].crash_after.is_none();
        let allowed = results.clone().take_while(is_allowed).count();
        let transition = results.start + self.rng.below_u32(allowed as u32);
        self.queue.extend(&transitions.all[transition as usize].sent);
        self.taken.push(Successor { transition, is_duplicate, result: Ok(0..0) });
        let after = clusters.after(self.cluster, transition, transitions);
        self.cluster = after.map_err(|property| {
            let (boots, steps) = self.taken.split_at(nodes.min(self.taken.len()));
            let boots: Vec<u32> = boots.iter().map(|boot| boot.transition).collect();
            Ending::Violation(Path::new(property, &boots, steps, transitions))
        })?;
        Ok(())
    }

    fn nodes(&self) -> usize {
        self.model.clusters.locals(self.cluster).len()
    }

    fn happens(&mut self, percent: u32) -> bool {
        self.rng.below_u32(100) < percent
    }

    fn below(&mut self, count: usize) -> usize {
        self.rng.below_u32(count as u32) as usize
    }
}
