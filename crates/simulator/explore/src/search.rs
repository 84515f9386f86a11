//! The breadth-first search, in slices.

use crate::states::States;
use crate::successors::{Model, State, Successor};
use crate::{Explorer, Limit, Path, Setup};
use alloc::vec;
use alloc::vec::Vec;
use core::any::Any;
use core::iter::successors;
use faultline_kernel::NodeId;
use faultline_kernel::questions::{Budgets, Network};

/// In how many ways the random draws of the nodes may start a run.
const STARTS_MAX: usize = 4_096;

/// A search that is under way or has ended.
///
/// With messages in order it makes one pass for each number of delays, from 0 up: each costs many
/// times as much as the one before, and most violations need few delays.
pub struct Search {
    model: Model,
    /// The budgets of this pass.
    budgets: Budgets,
    delays_max: u8,
    bytes_max: usize,
    starts: Vec<Start>,
    states: States,
    /// The next state to expand; `None` before a pass.
    next: Option<u32>,
    /// The depth of that state, and how many of that depth were expanded before it.
    depth: usize,
    expanded: u64,
    states_per_depth: Vec<u64>,
    generated: u64,
    ending: Option<Ending>,
}

/// How a search has ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Ending {
    /// This run violates a property, and no shorter one of the last pass does.
    Violation(Path),
    /// No run within the bounds violates a property.
    Exhausted,
    /// It could not go on.
    Limit(Limit),
}

/// A first state, and the transitions with which the nodes started.
struct Start {
    state: Vec<u16>,
    boots: Vec<u32>,
}

impl Search {
    /// A search that has done nothing yet.
    ///
    /// # Errors
    /// How the knobs contradict each other, or what is wrong with the question.
    pub fn new(explorer: &Explorer, setup: &Setup) -> Result<Self, &'static str> {
        let mut budgets = setup.question.budgets;
        let delays = core::mem::take(&mut budgets.delays);
        Ok(Self {
            model: Model::new(explorer, setup)?,
            budgets,
            delays_max: if setup.question.network == Network::InOrder { delays } else { 0 },
            bytes_max: (setup.bytes_max as u64).min(States::BYTES_MAX) as usize,
            starts: Vec::new(),
            states: States::new(),
            next: None,
            depth: 0,
            expanded: 0,
            states_per_depth: Vec::new(),
            generated: 0,
            ending: None,
        })
    }

    /// Expands and generates about `effort` states, and returns the ending once there is one.
    pub fn work(&mut self, effort: u32) -> Option<&Ending> {
        let mut left = effort.max(1) as usize;
        while self.ending.is_none() && left > 0 {
            let result = match self.next {
                Some(address) => self.expand(address),
                None => self.begin_pass(),
            };
            self.ending = result.err();
            left = left.saturating_sub(1 + self.model.successors.len());
        }
        self.ending.as_ref()
    }

    /// How many states this pass has first reached after 0, 1, 2, … steps.
    #[must_use]
    pub fn states_per_depth(&self) -> &[u64] {
        &self.states_per_depth
    }

    /// How many states all passes have generated, including those that were known already.
    #[must_use]
    pub fn generated(&self) -> u64 {
        self.generated
    }

    /// The memory that it takes. The share of the protocol's own values is an estimate.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.states.bytes() + self.model.clusters.bytes() + self.model.transitions.bytes()
    }

    /// The `NodeStorage`s and the checker in each state of a finished search, for tests.
    pub fn reached(&self) -> impl Iterator<Item = (Vec<&dyn Any>, &dyn Any)> {
        let Model { clusters, transitions, .. } = &self.model;
        successors(Some(0), |address| self.states.after(*address)).map(|address| {
            let cluster = State::unpack(self.states.get(address)).cluster;
            let locals =
                clusters.locals(cluster).iter().map(|it| &transitions.locals[*it as usize]);
            let storages = locals.map(|local| transitions.handlers.storage(local.storage));
            (storages.collect(), transitions.handlers.checker(clusters.checker(cluster)))
        })
    }

    fn begin_pass(&mut self) -> Result<(), Ending> {
        let model = &mut self.model;
        self.starts =
            vec![Start { state: State::before_start(self.budgets).into(), boots: vec![] }];
        for node in (0..model.transitions.handlers.members().len() as u32).map(NodeId) {
            for Start { state, boots } in core::mem::take(&mut self.starts) {
                model.boot(&state, node).map_err(Ending::Limit)?;
                for Successor { transition, result, .. } in model.successors.iter().cloned() {
                    let at_once = |property| Ending::Violation(Path { property, steps: vec![] });
                    let state = model.words[result.map_err(at_once)?].to_vec();
                    self.starts.push(Start { state, boots: [&boots[..], &[transition]].concat() });
                }
                if self.starts.len() > STARTS_MAX {
                    return Err(Ending::Limit(Limit::Handler));
                }
            }
        }
        self.states = States::new();
        let new = self.starts.iter().filter(|start| self.states.insert(&start.state, None));
        self.states_per_depth = vec![new.count() as u64];
        (self.next, self.depth, self.expanded) = (Some(0), 0, 0);
        Ok(())
    }

    fn expand(&mut self, address: u32) -> Result<(), Ending> {
        if self.bytes() > self.bytes_max {
            return Err(Ending::Limit(Limit::Memory));
        }
        self.model.expand(self.states.get(address)).map_err(Ending::Limit)?;
        self.generated += self.model.successors.len() as u64;
        let (mut new, mut violation) = (0, None);
        for successor in &self.model.successors {
            let is_new = match successor.result.clone() {
                Ok(words) => self.states.insert(&self.model.words[words], Some(address)),
                Err(property) => violation.replace((property, successor.clone())).is_none(),
            };
            new += u64::from(is_new);
        }
        if new > 0 {
            self.states_per_depth.resize(self.depth + 2, 0);
            self.states_per_depth[self.depth + 1] += new;
        }
        if let Some((property, last)) = violation {
            return Err(Ending::Violation(self.path(property, address, last)));
        }
        self.expanded += 1;
        if self.expanded == self.states_per_depth[self.depth] {
            (self.depth, self.expanded) = (self.depth + 1, 0);
        }
        self.next = self.states.after(address);
        if self.next.is_none() {
            if self.budgets.delays == self.delays_max {
                return Err(Ending::Exhausted);
            }
            self.budgets.delays += 1;
        }
        Ok(())
    }

    /// A state keeps only its parent, so the step between the two is found by expanding it again.
    fn path(&mut self, property: u8, mut address: u32, last: Successor) -> Path {
        let mut taken = vec![last];
        while let Some(parent) = self.states.parent(address) {
            self.model.expand(self.states.get(parent)).expect("it was expanded before");
            let is_child = |words| self.model.words.get(words) == Some(self.states.get(address));
            let step =
                self.model.successors.iter().find(|it| it.result.clone().is_ok_and(is_child));
            taken.push(step.expect("a state is a successor of its parent").clone());
            address = parent;
        }
        taken.reverse();
        let start = self.starts.iter().find(|start| start.state == self.states.get(address));
        let start = start.expect("only first states have no parent");
        Path::new(property, &start.boots, &taken, &self.model.transitions)
    }
}
