//! A search whose question, knobs and texts the caller supplies.

use super::counter_example::start_scenario;
use super::question::{explorer, with_requests};
use super::replay::Replay;
use super::{CounterExample, PAGE_BYTES_MAX};
use faultline_explore::{Ending, Path, Search, Walks};
use faultline_kernel::questions::Question;
use faultline_scenario::{Error, Scenario};

/// The memory in which random runs remember their steps.
const WALKS_BYTES_MAX: usize = 8_000_000;
/// How many states an exhaustive search generates in one slice.
const EFFORT: u32 = 500;
/// How many more random runs look for a shorter violation than the first.
const RUNS_FOR_SHORTER: u32 = 300;

/// How a [`Trial`] searches.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Method {
    /// It tries every run within the question's budgets.
    Exhaustive {
        /// The length of the longest.
        steps: usize,
    },
    /// It tries random runs, which are the same each time.
    Random {
        /// How many.
        runs: u32,
        /// The length of each.
        steps: usize,
    },
}

/// A search that is under way or has ended.
pub struct Trial {
    start: Scenario,
    question: Question,
    runs_played: u32,
    stage: Stage,
}

enum Stage {
    Searching { search: Box<Search>, steps: usize },
    Walking { walks: Box<Walks>, runs: u32, steps: usize, shortest: Option<Path> },
    Replaying(Box<Replay>),
    Ended { has_passed: bool },
}

impl Trial {
    /// A search with the protocol, knobs, title and summary of a scenario.
    ///
    /// # Errors
    /// If the protocol cannot be searched, or the knobs contradict each other.
    pub fn start(scenario: &Scenario, question: Question, method: Method) -> Result<Self, Error> {
        let explorer =
            explorer(&scenario.protocol).ok_or_else(|| Error::new("it has no questions"))?;
        let knobs: Vec<_> = scenario.config.iter().map(|(id, it)| (id.as_str(), *it)).collect();
        let mut setup = with_requests(explorer, explorer.setup(question, &knobs, PAGE_BYTES_MAX))?;
        let start = start_scenario(scenario.clone(), &setup.knobs)?;
        let stage = match method {
            Method::Exhaustive { steps } => {
                let search = Box::new(Search::new(explorer, &setup).map_err(Error::new)?);
                Stage::Searching { search, steps }
            }
            Method::Random { runs, steps } => {
                setup.bytes_max = WALKS_BYTES_MAX;
                let walks = Box::new(Walks::new(explorer, setup).map_err(Error::new)?);
                Stage::Walking { walks, runs, steps, shortest: None }
            }
        };
        Ok(Self { start, question, runs_played: 0, stage })
    }

    /// Does one short slice. Returns whether it may be called again.
    pub fn work(&mut self) -> bool {
        let ending = match &mut self.stage {
            // The search is breadth first, so a deeper state shows that no shorter run is left.
            Stage::Searching { search, steps } if search.states_per_depth().len() > *steps + 1 => {
                Some(Ending::Exhausted)
            }
            Stage::Searching { search, .. } => search.work(EFFORT).cloned(),
            Stage::Walking { runs, shortest, .. } if self.runs_played >= *runs => {
                Some(shortest.take().map_or(Ending::Exhausted, Ending::Violation))
            }
            Stage::Walking { walks, runs, steps, shortest } => {
                let seed = self.runs_played;
                self.runs_played += 1;
                match walks.play(seed.into(), *steps) {
                    Ending::Violation(path) => {
                        *runs = (*runs).min(seed + RUNS_FOR_SHORTER);
                        *steps = path.steps.len().saturating_sub(1);
                        *shortest = Some(path);
                        None
                    }
                    Ending::Exhausted => None,
                    limit @ Ending::Limit(_) => {
                        Some(shortest.take().map_or(limit, Ending::Violation))
                    }
                }
            }
            Stage::Replaying(replay) => return replay.work(),
            Stage::Ended { .. } => return false,
        };
        self.stage = match ending {
            None => return true,
            Some(Ending::Violation(path)) => {
                Stage::Replaying(Box::new(Replay::new(self.start.clone(), self.question, path)))
            }
            Some(ending) => Stage::Ended { has_passed: ending == Ending::Exhausted },
        };
        true
    }

    /// About how much of the search is done.
    #[must_use]
    pub fn percent(&self) -> usize {
        let percent = match &self.stage {
            Stage::Searching { search, steps } => {
                search.states_per_depth().len() * 100 / (steps + 2)
            }
            Stage::Walking { runs, .. } => (self.runs_played * 100 / (runs + 1)) as usize,
            Stage::Replaying(_) | Stage::Ended { .. } => 100,
        };
        percent.min(100)
    }

    /// Whether it has tried everything that it should, without a violation.
    #[must_use]
    pub fn has_passed(&self) -> bool {
        matches!(self.stage, Stage::Ended { has_passed: true })
    }

    /// The run that the simulator has replayed. `task` words the puzzle for the id of a property.
    #[must_use]
    pub fn counter_example(&self, task: &dyn Fn(&str) -> String) -> Option<CounterExample> {
        let Stage::Replaying(replay) = &self.stage else { return None };
        let properties = explorer(&self.start.protocol)?.about.properties;
        CounterExample::of(replay, &task(properties[usize::from(replay.path.property)].id))
    }
}
