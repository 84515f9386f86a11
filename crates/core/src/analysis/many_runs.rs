//! The same scenario under many seeds: how the metrics of its runs are distributed.

use crate::analysis::faults_at_leader::{faults_at_leader, move_to_leader};
use crate::analysis::metrics::{MeasuredRun, metrics};
use crate::catalogue::words::{decimal, word};
use crate::forms::settings;
use crate::run::causes::is_fault;
use crate::session::Session;
use crate::sources::script;
use crate::{Error, Scenario};
use faultline_kernel::{NodeId, Span, Time};

/// How many events a call of [`ManyRuns::step`] plays.
const EVENTS_PER_STEP: u32 = 2_000;
/// The longest run.
const LENGTH_MAX: Span = Span::millis(600_000);
/// A histogram has at most this many bars.
const BARS_MAX: f64 = 20.0;

/// Runs of a scenario under the seeds 1, 2, 3 …, and all metrics of each.
pub struct ManyRuns {
    scenario: Scenario,
    until: Time,
    /// What is measured, in the order of the ids.
    metrics: Vec<String>,
    /// The faults that hit the leader: they hit the leader of each run.
    at_leader: Vec<(usize, NodeId)>,
    /// The run that is being played.
    run: Option<MeasuredRun>,
    /// What differs from runs under other settings: names and values.
    pub settings: Vec<(String, String)>,
    /// The numbers of each run that has been played, in the order of the seeds; none if what is
    /// counted from never happened.
    values: Vec<Vec<Option<f64>>>,
    /// How many of them have no numbers because a line of the script cannot happen.
    unplayable: usize,
}

impl ManyRuns {
    /// Prepares runs with the settings and the interventions of a session.
    ///
    /// # Errors
    /// If the runs would be too short or too long.
    pub fn begin(session: &Session, length: Span) -> Result<Self, Error> {
        if length == Span::ZERO || length > LENGTH_MAX {
            return Err(Error::new(format!("1 – {}", LENGTH_MAX.0 / 1_000_000)));
        }
        let mut scenario = settings::scenario_of_branch(session);
        scenario.remove_story();
        scenario.library_id.clear();
        let play = &session.branch_run().play;
        let mut at_leader = faults_at_leader(session.about(), play, &scenario, usize::MAX);
        if scenario.script().is_some() {
            // A script names its own victims, so only the reader's later faults follow the leader.
            let last_planned = play.inputs().iter().rposition(|input| input.after.is_none());
            at_leader.retain(|(index, _)| Some(*index) > last_planned);
        }
        let mut settings = settings::as_text(session);
        settings.push((word(&["setting", "length"]), format!("{} s", length.0 / 1_000_000)));
        let mut metrics: Vec<String> =
            metrics(session.protocol()).iter().map(|metric| metric.id.to_owned()).collect();
        metrics.sort_unstable();
        Ok(Self {
            scenario,
            until: Time::ZERO + length,
            metrics,
            at_leader,
            run: None,
            settings,
            values: Vec::new(),
            unplayable: 0,
        })
    }

    /// Plays on for a moment.
    ///
    /// # Errors
    /// What is wrong with the scenario, or that a run is as long as a run may be.
    pub fn step(&mut self) -> Result<(), Error> {
        let run = match &mut self.run {
            Some(run) => run,
            None => {
                let scenario = match self.scenario(self.values.len() as u64 + 1) {
                    Err(_) if self.scenario.script().is_some() => {
                        self.values.push(vec![None; self.metrics.len()]);
                        self.unplayable += 1;
                        return Ok(());
                    }
                    scenario => scenario?,
                };
                self.run.insert(MeasuredRun::begin(&scenario, self.until, &self.metrics)?)
            }
        };
        if run.advance(EVENTS_PER_STEP)? {
            self.values.push(run.values().into_values().collect());
            self.run = None;
        }
        Ok(())
    }

    /// The scenario of one of the runs. It opens at the first fault, and can be played from there;
    /// without faults at its end, where all that happened is on the timeline.
    ///
    /// # Errors
    /// What is wrong with the scenario.
    pub fn scenario(&self, seed: u64) -> Result<Scenario, Error> {
        let mut scenario = script::replayed(&Scenario { seed, ..self.scenario.clone() })?;
        scenario.remove_story();
        // Under this seed, a script may need more or fewer inputs before those of the reader.
        let (old, new) = (self.scenario.inputs.len(), scenario.inputs.len());
        let moved =
            |&(index, node): &(usize, NodeId)| Some(((index + new).checked_sub(old)?, node));
        move_to_leader(&mut scenario, &Vec::from_iter(self.at_leader.iter().filter_map(moved)))?;
        let fault = scenario.inputs.iter().find(|scheduled| is_fault(&scheduled.input));
        let opens = fault.map_or(self.until, |fault| fault.at.min(self.until));
        Ok(Scenario { open_us: Some(opens), ..scenario })
    }

    /// How many runs have been played.
    #[must_use]
    pub fn played(&self) -> usize {
        self.values.len()
    }

    /// In how many of them a line of the script cannot happen.
    #[must_use]
    pub fn unplayable(&self) -> usize {
        self.unplayable
    }

    /// The numbers of a metric in order, with their seeds.
    #[must_use]
    pub fn sorted(&self, metric: &str) -> Vec<(f64, u64)> {
        let place = self.metrics.iter().position(|known| known == metric);
        let with_seeds = self.values.iter().zip(1..);
        let number = |(run, seed): (&Vec<Option<f64>>, u64)| Some((run[place?]?, seed));
        let mut sorted: Vec<(f64, u64)> = with_seeds.filter_map(number).collect();
        sorted.sort_by(|(one, _), (other, _)| one.total_cmp(other));
        sorted
    }
}

/// How long the runs of [`ManyRuns`] usually are: as long as the scenario, and a second longer
/// than the last intervention.
#[must_use]
pub fn usual_length(session: &Session) -> Span {
    let inputs = session.branch_run().play.inputs();
    let last = inputs.last().map_or(Time::ZERO, |last| last.at + Span::millis(1_000));
    let end = session.opened_scenario().default_end().max(session.moment().time).max(last);
    Span(end.0.div_ceil(1_000_000) * 1_000_000).min(LENGTH_MAX)
}

/// A number of a run as it is read: large ones without decimals.
#[must_use]
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "metrics are not negative, and far below 2^53"
)]
pub fn rounded(value: f64) -> String {
    let thousandths = (value * 1e3).round() as u64;
    match thousandths {
        100_000.. => ((thousandths + 500) / 1_000).to_string(),
        1_000.. => decimal(thousandths, 1_000),
        _ => (thousandths as f64 / 1e3).to_string(),
    }
}

/// The bars of histograms that are compared, all on the same axis.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct HistogramAxis {
    /// Where the first bar begins.
    pub from: f64,
    /// The width of a bar.
    pub width: f64,
    /// The number of bars.
    pub bars: usize,
}

impl HistogramAxis {
    /// An axis for numbers between these two, with bars that begin at round numbers.
    #[must_use]
    pub fn between(least: f64, most: f64) -> Self {
        let mut width = 0.001;
        let mut factors = [2.0, 2.5, 2.0].iter().cycle();
        while (most / width).floor() - (least / width).floor() >= BARS_MAX {
            width *= factors.next().expect("the factors repeat");
        }
        let first = (least / width).floor();
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "there are at most twenty"
        )]
        let bars = ((most / width).floor() - first) as usize + 1;
        Self { from: first * width, width, bars }
    }

    /// In which bar a number is.
    #[must_use]
    pub fn bar(&self, value: f64) -> usize {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "no number is below the axis"
        )]
        let bar = ((value / self.width).floor() - (self.from / self.width).round()) as usize;
        bar.min(self.bars - 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Command, Input, RoleShape};

    #[test]
    fn bars_begin_at_round_numbers_and_hold_all() {
        let axis = HistogramAxis::between(151.0, 1_234.5);
        assert_eq!((axis.from, axis.width, axis.bars), (100.0, 100.0, 12));
        assert_eq!([151.0, 200.0, 1_234.5].map(|value| axis.bar(value)), [0, 1, 11]);
        let equal = HistogramAxis::between(7.0, 7.0);
        assert_eq!((equal.bars, equal.bar(7.0)), (1, 0));
        let none = HistogramAxis::between(0.0, 0.0);
        assert_eq!((none.from, none.bars), (0.0, 1));
    }

    #[test]
    fn small_numbers_keep_their_digits() {
        let texts = [0.0, 0.034, 0.5, 7.25, 99.96, 1_234.5].map(rounded);
        assert_eq!(texts, ["0", "0.034", "0.5", "7.3", "100", "1235"]);
    }

    #[test]
    fn longer_election_timeouts_leave_the_cluster_longer_without_a_leader() {
        let median = |least: u64, most: u64| {
            let mut scenario = crate::library_scenario("raft", "first-leader").expect("it exists");
            scenario.config.insert("election_min_ms".into(), least);
            scenario.config.insert("election_max_ms".into(), most);
            let session = Session::open(scenario).expect("it is valid");
            let length = Span::millis(4_000);
            let mut runs = ManyRuns::begin(&session, length).expect("short");
            while runs.played() < 50 {
                runs.step().expect("it can be played");
            }
            let sorted = runs.sorted("time_to_leader_ms");
            let (slowest, seed) = sorted[49];
            let again = crate::analysis::metrics::measure(
                &runs.scenario(seed).expect("it was played"),
                Time::ZERO + length,
                &["time_to_leader_ms".to_owned()],
            );
            let again = again.expect("it is valid")["time_to_leader_ms"];
            assert_eq!(again, Some(slowest), "its scenario plays the same run");
            sorted[25].0
        };
        assert!(median(600, 1_200) > median(150, 300) + 300.0);
    }

    #[test]
    fn a_crash_of_the_leader_is_one_of_the_leader_in_each_run() {
        let first = crate::library_scenario("raft", "first-leader").expect("it exists");
        let mut session = Session::open(first).expect("it is valid");
        session.apply(Command::RunTo(Time(800_000))).expect("it can be played");
        while session.work(100_000) {}
        let scene = session.scene();
        let leads = |node: &&crate::SceneNode| node.role.shape == RoleShape::Crowned;
        let leader = scene.nodes.iter().find(leads).expect("it was elected").id;
        session.apply(Command::Intervene(Input::Crash { node: leader })).expect("it is up");
        assert!(usual_length(&session) >= Span::millis(1_800));
        let length = Span::millis(3_000);
        let mut runs = ManyRuns::begin(&session, length).expect("short");
        while runs.played() < 40 {
            runs.step().expect("it can be played");
        }
        // A first election and a second one. One alone may take less than half of that.
        let without = runs.sorted("time_without_leader_ms");
        assert!(without[0].0 > 2.0 * 150.0, "{without:?}");
        // Later than any first election with these timeouts: the crash waits for it.
        let mut slow = runs.scenario(1).expect("it is valid");
        slow.config.extend([("election_min_ms".into(), 900), ("election_max_ms".into(), 1_800)]);
        move_to_leader(&mut slow, &[(0, leader)]).expect("it is valid");
        assert!(slow.inputs[0].at > Time(900_000), "{:?}", slow.inputs);
        let crashed = |seed| runs.scenario(seed).expect("it is valid").inputs[0].input.nodes();
        assert!((1..40).any(|seed| crashed(seed) != [leader]), "others lead in other runs");
    }
}
