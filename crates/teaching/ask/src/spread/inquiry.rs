//! Plays one seed after the other, a slice at a time.

use super::finding::{Finding, Trial};
use super::gossip::Gossip;
use faultline_analysis::swarm::{SliceProgress, SwarmRun};
use faultline_scenario::{Error, Scenario};

/// How many seeds are played.
const GOSSIP_RUNS_MAX: usize = 200;
/// A large system gets fewer: after this many runs and this many events, no further run begins.
const GOSSIP_RUNS_MIN: usize = 5;
const EVENTS_BUDGET: u64 = 50_000_000;
/// About how many messages and timers one call handles.
const EVENTS_PER_SLICE: u64 = 20_000;
/// The role of a site that has not heard the rumour.
const SUSCEPTIBLE: usize = 0;

/// The runs for one set of numbers. The same numbers always give the same finding.
pub struct Inquiry {
    gossip: Gossip,
    /// The scenario of the latest run.
    scenario: Scenario,
    /// `None` once all runs are played.
    run: Option<SwarmRun>,
    trials: Vec<Trial>,
    events: u64,
}

impl Inquiry {
    /// Begins the first run.
    ///
    /// # Errors
    /// If a number is out of its range, or the protocol is not loaded.
    pub fn start(gossip: Gossip) -> Result<Self, Error> {
        let scenario = gossip.scenario()?;
        let run = Some(SwarmRun::begin(&scenario)?);
        Ok(Self { gossip, scenario, run, trials: Vec::new(), events: 0 })
    }

    /// Works for about a millisecond, and returns whether there is more to do.
    pub fn work(&mut self) -> bool {
        let is_over = |run: &mut SwarmRun| {
            run.step(EVENTS_PER_SLICE) == SliceProgress::Finished
                || run.slices().last().is_some_and(|round| round.roles[SUSCEPTIBLE] == 0)
        };
        if let Some(run) = self.run.take_if(is_over) {
            self.record(run);
            self.begin_next_run();
        }
        self.run.is_some()
    }

    /// What the runs that have ended so far show.
    #[must_use]
    pub fn finding(&self) -> Finding {
        Finding::new(self.gossip, &self.scenario, &self.trials)
    }

    /// Plays all remaining runs.
    #[must_use]
    pub fn finish(mut self) -> Finding {
        while self.work() {}
        self.finding()
    }

    fn record(&mut self, run: SwarmRun) {
        let mut trial = Trial { seed: self.scenario.seed, shares: Vec::new(), sends: Vec::new() };
        for round in run.slices() {
            let informed = run.count() - round.roles[SUSCEPTIBLE];
            trial.shares.push(f64::from(informed) / f64::from(run.count()));
            trial.sends.push(round.sends.into());
            self.events += u64::from(round.sends) + u64::from(round.timers);
        }
        // Each site has also started.
        self.events += u64::from(run.count());
        self.trials.push(trial);
    }

    fn begin_next_run(&mut self) {
        let wanted = if self.events < EVENTS_BUDGET { GOSSIP_RUNS_MAX } else { GOSSIP_RUNS_MIN };
        if self.trials.len() < wanted {
            self.scenario.seed += 1;
            self.run = Some(SwarmRun::begin(&self.scenario).expect("only the seed has changed"));
        }
    }
}
