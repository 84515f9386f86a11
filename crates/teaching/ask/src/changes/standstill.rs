//! Looks for faults after which the changed algorithm serves no client, and the original does.
//!
//! Progress depends on time, so these are ordinary runs of the simulator: a few random faults and
//! requests, and then a client that keeps asking while the network works and a majority is up.

use super::plans::{Cluster, Plan};
use super::{Finding, Verdict};
use crate::texts::text;
use faultline_analysis::Shrinker;
use faultline_kernel::{KeyedRng, NodeId, RngPurpose, Span, Time};
use faultline_scenario::base::read_json::parse;
use faultline_scenario::words::span;
use faultline_scenario::{Error, Input, Scenario, Step};
use faultline_session::HeadlessRun;
use faultline_sim::{EventKind, Record, ScheduledInput, Workload};

/// The faults begin when there can be a leader. Each follows the last after one of these gaps.
const FAULTS_START: Time = Time(400_000);
const GAPS: [Span; 4] = [Span::millis(2), Span::millis(10), Span::millis(40), Span::millis(180)];
const FAULTS_MAX: u32 = 6;
/// When the faults are over, and the client begins.
const CALM: Time = Time(1_600_000);
const REQUEST_GAP: Span = Span::millis(250);
/// The original must serve the client within the first time. The second one is a standstill.
const PROMPT: Span = Span::millis(1_000);
const STANDSTILL: Span = Span::millis(10_000);

pub(super) struct StandstillSearch {
    plan: &'static Plan,
    /// For each cluster of the plan, the scenario without faults and its number of nodes.
    starts: Vec<(Scenario, u32)>,
    runs_played: u32,
    /// A run with a standstill, and its cluster.
    found: Option<(Shrinker, &'static Cluster)>,
}

impl StandstillSearch {
    pub(super) fn new(plan: &'static Plan, changed: &Scenario) -> Result<Self, Error> {
        let start = |cluster: &Cluster| {
            let mut start = changed.clone();
            start.config.extend(cluster.knobs.iter().map(|(id, it)| ((*id).to_owned(), *it)));
            let reads_ppm = cluster.only_reads.then_some(1_000_000);
            start.workload =
                Some(Workload { reads_ppm, ..Workload::new(REQUEST_GAP, CALM, u32::MAX) });
            start.until_us = Some(CALM + STANDSTILL);
            let nodes = HeadlessRun::begin(&start, false)?.members().len();
            Ok((start, nodes as u32))
        };
        let starts = plan.clusters.iter().map(start).collect::<Result<_, Error>>()?;
        Ok(Self { plan, starts, runs_played: 0, found: None })
    }

    /// Tries one run. Returns whether there is more to try.
    pub(super) fn work(&mut self) -> bool {
        let plan = self.plan;
        if let Some((shrinker, cluster)) = &mut self.found {
            return shrinker.step(|shorter| stands_still(plan, cluster, shorter));
        }
        let mut runs = plan
            .clusters
            .iter()
            .zip(&self.starts)
            .flat_map(|cluster| std::iter::repeat_n(cluster, cluster.0.runs as usize));
        let Some((cluster, (start, nodes))) = runs.nth(self.runs_played as usize) else {
            return false;
        };
        self.runs_played += 1;
        let mut scenario = Scenario { seed: self.runs_played.into(), ..start.clone() };
        add_faults(&mut scenario, cluster, *nodes);
        if stands_still(plan, cluster, &scenario) {
            self.found = Some((Shrinker::new(scenario), cluster));
        }
        true
    }

    pub(super) fn runs_played(&self) -> u32 {
        self.runs_played
    }

    pub(super) fn finding(&self) -> Option<Finding> {
        let (shrinker, cluster) = self.found.as_ref()?;
        let mut changed = shrinker.scenario().clone();
        let mut original = original(self.plan, cluster, &changed);
        let served = first_progress(cluster, &original, PROMPT)?;
        let stuck = text!("ask-change-stuck", time = span(STANDSTILL));
        let goes_on = text!("ask-change-original-goes-on", time = span(served.since(CALM)));
        let mut steps =
            tell(self.plan, cluster, &mut changed, Step::new(CALM + STANDSTILL, stuck))?;
        tell(self.plan, cluster, &mut original, Step::new(served, goes_on.clone()))?;
        steps.push(goes_on);
        Some(Finding {
            steps,
            run: Some(with_premise(changed, &original)?),
            original: Some(original),
            ..Finding::new(Verdict::StopsProgress, text!("ask-change-stops"))
        })
    }
}

/// Makes the picture state a change that it would take for an ordinary setting.
fn with_premise(changed: Scenario, original: &Scenario) -> Option<Scenario> {
    if changed.has_premise() {
        return Some(changed);
    }
    let knobs = changed.config.keys().filter(|id| !original.config.contains_key(*id));
    let mut written = parse(&changed.to_json()).ok()?;
    written["premise"] = knobs.cloned().collect();
    Scenario::from_value(&written).ok()
}

/// Adds requests, crashes and restarts. At most one node is down at a time.
fn add_faults(scenario: &mut Scenario, cluster: &Cluster, nodes: u32) {
    let mut rng = KeyedRng::new(scenario.seed, RngPurpose::Chaos, &[]);
    let mut add = |at, input| scenario.inputs.push(ScheduledInput { at, after: None, input });
    let (mut at, mut down) = (FAULTS_START, None);
    for _ in 0..=rng.below_u32(FAULTS_MAX) {
        let node = NodeId(rng.below_u32(nodes));
        if rng.chance(500_000) {
            add(at, Input::request(node, parse(one_of(cluster.requests, &mut rng)).ok()));
        } else if let Some(node) = down.take() {
            add(at, Input::Restart { node });
        } else {
            add(at, Input::Crash { node });
            down = Some(node);
        }
        at += one_of(&GAPS, &mut rng);
    }
    if let Some(node) = down.filter(|_| !cluster.can_spare_a_node) {
        add(at, Input::Restart { node });
    }
}

fn one_of<T: Copy>(all: &[T], rng: &mut KeyedRng) -> T {
    all[rng.below(all.len() as u64) as usize]
}

fn stands_still(plan: &Plan, cluster: &Cluster, changed: &Scenario) -> bool {
    // Shrinking may have left out a restart.
    let mut down = Vec::new();
    for scheduled in &changed.inputs {
        match scheduled.input {
            Input::Crash { node } => down.push(node),
            Input::Restart { node } => down.retain(|other| *other != node),
            _ => {}
        }
    }
    down.len() <= usize::from(cluster.can_spare_a_node)
        && first_progress(cluster, changed, STANDSTILL).is_none()
        && first_progress(cluster, &original(plan, cluster, changed), PROMPT).is_some()
}

/// The same nodes, faults and clients with the original rules.
fn original(plan: &Plan, cluster: &Cluster, changed: &Scenario) -> Scenario {
    let mut original = Scenario { summary: text!("ask-change-original"), ..changed.clone() };
    original.config.retain(|id, _| id == plan.size.0 || cluster.knobs.iter().any(|it| it.0 == id));
    original
}

/// When the cluster first makes progress after the faults, if it does within this time.
fn first_progress(cluster: &Cluster, scenario: &Scenario, within: Span) -> Option<Time> {
    let mut run = HeadlessRun::begin(scenario, false).ok()?;
    let notes = run.about().notes;
    let is_progress = |it: &&Record| {
        it.kind() == EventKind::Note
            && cluster.progress.contains(&notes[usize::from(it.subkind())].id)
    };
    run.play_until(CALM - Span(1));
    (1..=within.0 / REQUEST_GAP.0).find_map(|round| {
        let seen = run.log().len();
        run.play_until(CALM + Span(REQUEST_GAP.0 * round));
        run.log().iter_from(seen).find(is_progress).map(|record| record.time)
    })
}

/// Makes a scenario a story that ends with this page, and returns what happens in it: the faults,
/// and after each of them the first note of each kind that matters.
fn tell(
    plan: &Plan,
    cluster: &Cluster,
    scenario: &mut Scenario,
    last: Step,
) -> Option<Vec<String>> {
    let mut run = HeadlessRun::begin(scenario, false).ok()?;
    run.play_until(last.at_us.min(CALM + PROMPT));
    let (mut pages, mut kinds_told) = (Vec::<Step>::new(), Vec::new());
    for (event, record) in (0..).zip(run.log().iter_from(0)) {
        let is_told = match record.kind() {
            EventKind::Input => {
                kinds_told.clear();
                true
            }
            EventKind::Note if !kinds_told.contains(&record.subkind()) => {
                kinds_told.push(record.subkind());
                plan.told.contains(&run.about().notes[usize::from(record.subkind())].id)
            }
            _ => false,
        };
        if is_told {
            pages.push(Step::new(record.time, run.event_text(event)?));
        }
    }
    let calm = text!(if cluster.only_reads { "ask-change-calm-reads" } else { "ask-change-calm" });
    pages.insert(pages.partition_point(|it| it.at_us < CALM), Step::new(CALM, calm));
    pages.push(last);
    pages.dedup_by(|later, earlier| {
        let is_same_moment = later.at_us == earlier.at_us;
        if is_same_moment {
            earlier.text = format!("{} {}", earlier.text, later.text);
        }
        is_same_moment
    });
    let texts = pages.iter().map(|page| page.text.clone()).collect();
    scenario.steps = [vec![Step::new(Time::ZERO, scenario.summary.clone())], pages].concat();
    Some(texts)
}
