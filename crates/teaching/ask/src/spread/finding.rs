//! What the runs show, as curves and in words.

use super::formula;
use super::gossip::{GOSSIP_ROUNDS_MAX, Gossip};
use crate::texts::text;
use faultline_analysis::metrics::rounded;
use faultline_kernel::Time;
use faultline_scenario::Scenario;
use faultline_scenario::base::typography::group_digits;
use faultline_scenario::words::{span, with_decimal_mark};

/// The share of the sites that the question is about.
const NEARLY_ALL: f64 = 0.99;

/// How long it takes until 99 % of the sites know the rumour, and what that costs.
///
/// A curve has the share of the sites that know the rumour after each round, from round 0.
#[derive(Clone, PartialEq, Debug)]
pub struct Finding {
    /// The answer in one sentence.
    pub sentence: String,
    /// The cost, and how the runs and the formula compare.
    pub details: Vec<String>,
    /// What the answer assumes.
    pub assumptions: String,
    /// The median run. `None` before the first run has ended.
    pub run: Option<Scenario>,
    /// After how many rounds 99 % know in that run, if they ever do.
    pub rounds: Option<usize>,
    /// How many messages it has sent by then.
    pub messages: Option<u64>,
    /// Its curve.
    pub median: Vec<f64>,
    /// The curve of each run. It ends when all sites know.
    pub curves: Vec<Vec<f64>>,
    /// The curve of the formula.
    pub predicted: Vec<f64>,
    /// The formula, with `^` around its exponents.
    pub formula: &'static str,
    /// What its letters mean, and its source.
    pub formula_notes: Vec<String>,
}

/// A run that has ended, with its numbers for each round from round 0.
pub(super) struct Trial {
    pub(super) seed: u64,
    pub(super) shares: Vec<f64>,
    pub(super) sends: Vec<u64>,
}

impl Trial {
    fn rounds(&self) -> Option<usize> {
        rounds_until(&self.shares, NEARLY_ALL)
    }

    /// Orders runs from the fastest to the slowest.
    fn rank(&self) -> (usize, f64) {
        (self.rounds().unwrap_or(usize::MAX), self.shares.iter().map(|share| 1.0 - share).sum())
    }
}

fn rounds_until(curve: &[f64], share: f64) -> Option<usize> {
    curve.iter().position(|reached| *reached >= share)
}

impl Finding {
    pub(super) fn new(gossip: Gossip, scenario: &Scenario, trials: &[Trial]) -> Self {
        let mut finding = Self {
            sentence: text!("ask-spread-waiting"),
            details: Vec::new(),
            assumptions: text!("ask-spread-assumptions"),
            run: None,
            rounds: None,
            messages: None,
            median: Vec::new(),
            curves: trials.iter().map(|trial| trial.shares.clone()).collect(),
            predicted: formula::curve(gossip),
            formula: formula::written(gossip),
            formula_notes: formula::explanation(gossip),
        };
        let mut ranked: Vec<_> = trials.iter().map(|trial| (trial.rank(), trial)).collect();
        ranked.sort_by(|(one, _), (other, _)| one.partial_cmp(other).expect("shares are finite"));
        if let Some((_, median)) = ranked.get(trials.len() / 2) {
            let until_us = Some(Time::ZERO + gossip.duration(median.shares.len() - 1));
            finding.run = Some(Scenario { seed: median.seed, until_us, ..scenario.clone() });
            finding.describe(gossip, median);
            finding.details.push(range_of(trials));
        }
        finding.details.push(match rounds_until(&finding.predicted, NEARLY_ALL) {
            Some(rounds) => text!("ask-spread-predicted", rounds = rounds),
            None => text!("ask-spread-predicted-more", rounds = GOSSIP_ROUNDS_MAX),
        });
        if let Some(last) = median_until_all(trials).filter(|last| Some(*last) > finding.rounds) {
            finding.details.push(text!("ask-spread-last", round = last));
        }
        finding
    }

    fn describe(&mut self, gossip: Gossip, median: &Trial) {
        let rounds = median.rounds().unwrap_or(median.shares.len() - 1);
        let messages: u64 = median.sends[..=rounds].iter().sum();
        let nodes = f64::from(gossip.nodes);
        self.median.clone_from(&median.shares);
        self.rounds = median.rounds();
        self.messages = self.rounds.and(Some(messages));
        self.sentence = text!(
            if self.rounds.is_some() { "ask-spread-reached" } else { "ask-spread-not-reached" },
            nodes = group_digits(gossip.nodes.into()),
            informed = group_digits((median.shares[rounds] * nodes).round() as u64),
            rounds = rounds,
            time = span(gossip.duration(rounds)),
        );
        let each = with_decimal_mark(rounded(messages as f64 / nodes));
        self.details.push(text!("ask-spread-cost", count = group_digits(messages), each = each));
    }
}

/// The median of the rounds until all sites know. The last site is a matter of luck, so the run
/// that is the median for 99 % can be far from it.
fn median_until_all(trials: &[Trial]) -> Option<usize> {
    let lasts: Vec<_> = trials.iter().filter_map(|it| rounds_until(&it.shares, 1.0)).collect();
    let is_enough =
        |round: &usize| lasts.iter().filter(|it| *it <= round).count() > trials.len() / 2;
    lasts.iter().copied().filter(is_enough).min()
}

fn range_of(trials: &[Trial]) -> String {
    let (runs, rounds) = (trials.len(), trials.iter().filter_map(Trial::rounds));
    let count = rounds.clone().count();
    match rounds.clone().min().zip(rounds.max()) {
        Some((min, max)) if count == runs && min == max => text!("ask-spread-equal", runs = runs),
        Some((min, max)) if count == runs => {
            text!("ask-spread-range", runs = runs, min = min, max = max)
        }
        _ => text!("ask-spread-some", runs = runs, count = count, rounds = GOSSIP_ROUNDS_MAX),
    }
}
