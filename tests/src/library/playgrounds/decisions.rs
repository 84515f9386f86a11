//! A run is told by its decisions: none is missing, each is brief, and a journal only grows.

use super::check_each;
use super::hostile_runs::hostile_run;
use super::texts::Texts;
use crate::support::iterations::iterations;
use faultline_explain::playground::{Journal, JournalIcon, JournalLine};
use faultline_kernel::illustration::Phrase;
use faultline_kernel::{CellState, NodeId, NodeView, RoleKind, Time};
use faultline_scenario::{Scenario, protocols};
use faultline_session::HeadlessRun;
use faultline_sim::EventKind;
use std::collections::{BTreeMap, BTreeSet};

const UNTIL: Time = Time(1_200_000);
const EVENTS_MAX: u32 = 3_000;
/// A headline has about ten words, and a name or a value may have several.
const HEADLINE_WORDS_MAX: usize = 16;
const LINES_MAX: usize = 100;
/// These roles and marks only say what a node is doing or waiting for, and decide nothing.
const ACTIVITIES: &[&str] = &[
    "busy",
    "empty",
    "hint",
    "holds-back",
    "late",
    "maps",
    "misses",
    "reads",
    "reduces",
    "slow",
    "undecided",
    "waiting",
];

/// In these protocols a value is tentative until it is on disk, which decides nothing.
const TENTATIVE_UNTIL_SAVED: &[&str] = &["antientropy", "leaderless"];

/// Whether a journal has only gained lines or counts, or has lost its oldest lines.
fn only_grows(before: &[JournalLine], now: &[JournalLine]) -> bool {
    let is_kept = |(old, new): (&JournalLine, &JournalLine)| {
        // Several moves by hand share a line, which counts them.
        let is_same =
            (&old.text, old.event) == (&new.text, new.event) && old.repeats <= new.repeats;
        is_same || (old.icon == JournalIcon::Hand && new.icon == JournalIcon::Hand)
    };
    let dropped_max = if now.len() == LINES_MAX { before.len() } else { 0 };
    let mut rests = (0..=dropped_max).map(|dropped| &before[dropped..]);
    rests.any(|rest| rest.len() <= now.len() && rest.iter().zip(now).all(is_kept))
}

/// The changes between two views of a node that need a decision.
fn changes(roles: &[RoleKind], [old, new]: [&NodeView; 2]) -> Option<String> {
    let [from, to] = [old.role, new.role].map(|role| roles[usize::from(role)].id);
    let verdicts = |view: &NodeView| -> Vec<(&str, NodeId)> {
        let marks = view.marks.iter().filter(|mark| !ACTIVITIES.contains(&mark.id));
        marks.filter_map(|mark| Some((mark.id, mark.about?))).collect()
    };
    if from != to {
        let is_activity = ACTIVITIES.contains(&from) || ACTIVITIES.contains(&to);
        return (!is_activity).then(|| format!("{from} becomes {to}"));
    }
    (verdicts(old) != verdicts(new)).then(|| format!("a verdict of {from} changes"))
}

/// The positions in a node's log whose values are tentative, or those whose values are not.
fn positions(view: &NodeView, is_tentative: bool) -> Vec<u64> {
    let cells = (view.strip_before..).zip(&view.strip).filter(|_| !view.strip_is_queue);
    let cells = cells.filter(|(_, cell)| (cell.state == CellState::Tentative) == is_tentative);
    cells.map(|(position, _)| position).collect()
}

/// The positions whose values were tentative, and are final now.
fn newly_final([old, new]: [&NodeView; 2]) -> Vec<u64> {
    let tentative = positions(old, true);
    positions(new, false).into_iter().filter(|it| tentative.contains(it)).collect()
}

/// Plays a run step by step, and adds an example of each kind of problem.
fn check_run(scenario: &Scenario, problems: &mut BTreeMap<String, String>) {
    let mut run = HeadlessRun::begin(scenario, true).expect("it is sound");
    let (mut journal, mut lines) = (Journal::default(), Journal::default().of_run(&run));
    let (mut views, mut decided) = (run.node_views(), BTreeSet::new());
    while let Some(time) = run.run().next_due().filter(|time| *time <= UNTIL)
        && run.log().len() < EVENTS_MAX
    {
        let first = run.log().len();
        run.play_until(time);
        let (before, earlier) = (std::mem::replace(&mut views, run.node_views()), lines);
        lines = journal.of_run(&run);
        let example = format!("seed {} at {time} s with {:?}", scenario.seed, scenario.config);
        let mut add = |problem: String| {
            problems.entry(problem).or_insert(example.clone());
        };
        if !only_grows(&earlier, &lines) {
            add("a line is replaced".to_owned());
        }
        for line in lines.iter().filter(|line| line.event >= first && !line.is_action()) {
            let is_long = line.text.split(' ').count() > HEADLINE_WORDS_MAX;
            let id = line.sentence.as_ref().map_or("event", |sentence| sentence.id);
            if is_long && id != "event" {
                add(format!("the headline of {id} is long"));
            }
        }
        let pairs = || before.iter().zip(&views).map(|(old, new)| [old, new]);
        // A value is decided once, however many nodes learn of that later.
        let has_new_value = pairs().flat_map(newly_final).filter(|it| decided.insert(*it)).count()
            > 0
            && !TENTATIVE_UNTIL_SAVED.contains(&&*scenario.protocol);
        // The tail of a chain has a value as final from the start.
        if scenario.protocol == "chain" {
            decided.extend(views.iter().flat_map(|view| positions(view, false)));
        }
        let has_answer = run.log().iter_from(first).any(|it| {
            matches!(it.kind(), EventKind::Answer | EventKind::Request | EventKind::Boot)
        });
        let repeats = |lines: &[JournalLine]| lines.iter().map(|it| it.repeats).sum::<usize>();
        let has_line = lines.iter().any(|line| line.event >= first);
        if has_answer || has_line || repeats(&lines) != repeats(&earlier) {
            continue;
        }
        let notes = run.log().iter_from(first).filter(|it| it.kind() == EventKind::Note);
        let notes: BTreeSet<_> =
            notes.map(|it| run.about().notes[usize::from(it.subkind())].id).collect();
        let value = has_new_value.then(|| "a value becomes final".to_owned());
        for change in pairs().filter_map(|pair| changes(run.about().roles, pair)).chain(value) {
            add(format!("{change} with only {notes:?}"));
        }
    }
}

#[test]
fn every_change_belongs_to_a_decision_and_a_journal_only_grows() {
    check_each(|start| {
        let mut problems = BTreeMap::new();
        for seed in 0..iterations("FAULTLINE_PLAYGROUND_SEEDS", 4) {
            check_run(&hostile_run(start, seed, UNTIL), &mut problems);
        }
        problems.into_iter().map(|(problem, example)| format!("{problem}: {example}")).collect()
    });
}

#[test]
fn the_words_of_a_decision_use_only_the_arguments_of_its_note() {
    check_each(|start| {
        let (about, _) = protocols().find(|it| it.0.id == start.protocol).expect("it is listed");
        let texts = Texts::of(about.id);
        let worded =
            about.notes.iter().filter(|it| texts.0.contains_key(&format!("decision-{}", it.id)));
        let problem = |note: &faultline_kernel::NoteKind| {
            let names = ["node"].iter().chain(note.args);
            let phrase = names.fold(Phrase::new(note.id), |phrase, name| phrase.with(name, 0_u32));
            texts.problem_of("decision", &phrase)
        };
        worded.filter_map(problem).collect()
    });
}
