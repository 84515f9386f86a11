//! Adds advice to a script that was played: the reader's warnings, the nearest valid line to a
//! wrong one, and a line that would help.
//!
//! In a script a leader sends no heartbeats by itself, which authors forget more often than
//! anything else. They are suggested only after the script has been tried with them, and so are
//! the timers that a failing expectation may be waiting for.

use crate::base::lab::Lab;
use crate::base::report::{Remark, RemarkKind};
use crate::helping::nearest_line::Teacher;
use crate::helping::trying::{self, NODE_MICROSECONDS_MAX};
use crate::helping::{idle_settings, numbered_names, stopped_timers};
use crate::playing::{self, Outcome};
use crate::reading::conditions::Claim;
use crate::reading::lines::{self, SourceLine};
use crate::reading::node_tests::NodeTest;
use crate::reading::patterns::as_word;
use crate::reading::statement::Statement;
use crate::reading::{self, ReadLine, Script, prose, variation};
use std::cell::LazyCell;

const HEARTBEATS: &str = "sends heartbeats";
/// How often they are tried. A leader may take entries for lost only at the second.
const REPETITIONS: [&str; 3] = ["", " twice", " three times"];
/// How many wrong lines get their nearest valid line: the first ones.
const TAUGHT_LINES_MAX: usize = 8;

/// Plays a script as far as it can be played.
pub fn play(lab: &dyn Lab, text: &str) -> Outcome {
    let mut script = match reading::read(lab, text) {
        Ok(script) => script,
        Err(error) => return playing::refused(error),
    };
    let settings = variation::knob_lines(&mut script);
    let mut outcome = playing::play(&script);
    let idle_settings = idle_settings::warnings(&script, &outcome, &settings);
    let duration = outcome.lines.last().map_or(0, |line| line.at.0);
    let mut advised_line = None;
    if duration * script.cast.names.len() as u64 <= NODE_MICROSECONDS_MAX
        && let Some(remark) = outcome.remarks.iter_mut().find(|it| may_need_heartbeats(&script, it))
        && let Some(advice) = missing_heartbeats(&script, text, remark.line)
    {
        remark.text += &advice;
        advised_line = Some(remark.line);
    }
    add_stopped_timers(&script, &mut outcome, advised_line);
    add_nearest_lines(&script, text, &mut outcome.remarks);
    let numbers = numbered_names::warning(&script.cast);
    let numbers = numbers.map(|text| Remark::new(script.first_line, RemarkKind::Warning, text));
    for warning in script.warnings.into_iter().chain(numbers).chain(idle_settings) {
        let index = outcome.remarks.partition_point(|remark| remark.line < warning.line);
        outcome.remarks.insert(index, warning);
    }
    outcome
}

/// The same without any advice.
pub fn play_plainly(lab: &dyn Lab, text: &str) -> Outcome {
    reading::read(lab, text).map_or_else(playing::refused, |script| playing::play(&script))
}

/// Looks at the timers where the first line has failed that they could help, because later failures
/// are often its consequences, and where an error has ended the run.
fn add_stopped_timers(script: &Script<'_>, outcome: &mut Outcome, advised_line: Option<usize>) {
    for is_error in [false, true] {
        let needs_advice = |it: &Remark| {
            (it.kind == RemarkKind::Error) == is_error
                && Some(it.line) != advised_line
                && may_wait(script, it)
        };
        let Some(index) = outcome.remarks.iter().position(needs_advice) else { continue };
        let remark = &outcome.remarks[index];
        let run = trying::run_up_to(script.cast.lab, outcome, remark.line);
        let advice = run.and_then(|run| stopped_timers::advice(script, remark, &run));
        outcome.remarks[index].text.extend(advice);
    }
}

/// Whether a timer could bring about what a line misses.
fn may_wait(script: &Script<'_>, remark: &Remark) -> bool {
    let line = script.lines.iter().find(|line| line.number == remark.line);
    match line.map(|line| &line.statement) {
        Some(Ok(Statement::Expect(condition))) => {
            remark.text.starts_with("in fact")
                && match &condition.claim {
                    Claim::Nodes(_, NodeTest::Health(_)) => false,
                    Claim::ClientWaits => !condition.is_wanted,
                    Claim::Nodes(_, NodeTest::Role(_)) => true,
                    // What has happened is seldom undone by waiting.
                    _ => condition.is_wanted,
                }
        }
        Some(Ok(Statement::Fate(_))) => remark.text.starts_with("no "),
        Some(Ok(Statement::Action(action))) => {
            remark.kind == RemarkKind::Error && !action.is_wait()
        }
        _ => false,
    }
}

fn add_nearest_lines(script: &Script<'_>, text: &str, remarks: &mut [Remark]) {
    let teacher = LazyCell::new(|| Teacher::new(&script.cast));
    let errors = remarks.iter_mut().filter(|remark| remark.kind == RemarkKind::Error);
    for remark in errors.take(TAUGHT_LINES_MAX) {
        let is_unreadable = |line: &ReadLine| line.number == remark.line && line.statement.is_err();
        if script.lines.iter().any(is_unreadable)
            && let Some(line) = lines::all(text).find(|line| line.number == remark.line)
            && !is_for_reader(&line)
        {
            remark.text = match reading::wrapping::rest_of_text(text, &line) {
                Some(advice) => [&remark.text, "; ", &advice].concat(),
                None => teacher.explain(&line, &remark.text),
            };
        }
    }
}

/// Whether a line belongs to the story, and no form could be near to it. Its error says enough.
fn is_for_reader(line: &SourceLine) -> bool {
    prose::read(&line.text).is_some()
        || line.list_mark().is_some()
        || ["goal", "using", "within", "show", "hide", "point at", "solution"]
            .iter()
            .any(|it| line.text_after(it).is_some())
}

fn may_need_heartbeats(script: &Script<'_>, remark: &Remark) -> bool {
    let line = script.lines.iter().find(|line| line.number == remark.line);
    let is_about_run = match line.map(|line| &line.statement) {
        Some(Ok(Statement::Expect(_))) => remark.kind == RemarkKind::Fails,
        Some(Ok(Statement::Fate(_))) => remark.text.starts_with("no "),
        _ => false,
    };
    let mut phrases = script.cast.vocabulary.phrases.iter();
    is_about_run
        && script.cast.origin.is_none()
        && phrases.any(|(spellings, _)| spellings.starts_with(HEARTBEATS))
}

/// The end of the remark about a line, if that line works once the leader has sent heartbeats.
fn missing_heartbeats(script: &Script<'_>, text: &str, number: usize) -> Option<String> {
    let mut tried = trying::lines_up_to(text, number);
    let (cast, position) = (&script.cast, tried.len() - 1);
    for times in REPETITIONS {
        tried.insert(position, ["the leader ", HEARTBEATS].concat());
        let text = tried.join("\n");
        let changed = reading::read(cast.lab, &text).ok()?;
        let Outcome { scenario, lines, remarks } = playing::play(&changed);
        let is_fine = |remark: &Remark| remark.line <= position || remark.kind == RemarkKind::Holds;
        if lines.len() == tried.len() && remarks.iter().all(is_fine) {
            let scenario = scenario?;
            let timeout = scenario["inputs"].as_array()?.iter().rfind(|it| it["do"] == "fire")?;
            let leader = cast.nodes().find(|node| timeout["node"] == node.to_string().as_str())?;
            let leader = as_word(cast.name(leader));
            return Some(format!("; add “{leader} {HEARTBEATS}”{times} before this line"));
        }
    }
    None
}
