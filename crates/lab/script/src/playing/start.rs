//! The scenario with which a script starts: its settings, names and disks.

use super::past::Past;
use super::stage::Stage;
use crate::base::report::{Remark, RemarkKind};
use crate::reading::cast::Cast;
use crate::reading::statement::{Action, Statement, StoryLine};
use crate::reading::{ReadLine, Script};
use faultline_kernel::Time;
use serde_json::{Map, Value, json};

/// Whether a line is about the start or the title, so that the fates of the first messages can
/// follow it.
pub(crate) fn is_setup(line: &ReadLine) -> bool {
    matches!(
        line.statement,
        Ok(Statement::Setting
            | Statement::State(..)
            | Statement::Clock(..)
            | Statement::Story(
                StoryLine::Title(_)
                    | StoryLine::KnownAs(_)
                    | StoryLine::Summary(_)
                    | StoryLine::Premise(_)
                    | StoryLine::Name(..)
                    | StoryLine::Place(..)
            ))
    )
}

/// The scenario without a story and the inputs of lines, and its run at the start.
pub(super) fn start<'a>(
    script: &'a Script<'a>,
    lines: &[ReadLine],
) -> Result<(Value, Stage<'a>), Remark> {
    let cast = &script.cast;
    let start =
        |scenario: &Value, line| cast.lab.start(scenario).map_err(|it| Remark::error(line, it));
    let mut scenario = settings(cast);
    let mut run = start(&scenario, script.first_line)?;
    let (mut disks, mut labels, mut highest_ballot) = (Map::new(), Vec::new(), 0);
    for line in lines {
        let Ok(Statement::State(nodes, disk)) = &line.statement else { continue };
        for node in nodes {
            if disks.insert(node.to_string(), disk.value.clone()).is_some() {
                let text = format!("{} already has a starting state", cast.name(*node));
                return Err(Remark::error(line.number, text));
            }
        }
        labels.extend_from_slice(&disk.labels);
        highest_ballot = highest_ballot.max(disk.ballot);
        for (node, disk) in with_highest_term(cast, disks.clone()) {
            scenario["disks"][node] = disk;
        }
        run = start(&scenario, line.number)?;
    }
    let mut stage = Stage::new(cast, run, labels, highest_ballot);
    stage.past = Past::for_script(script);
    stage.note_texts(&scenario["disks"]);
    for input in scenario["inputs"].as_array().into_iter().flatten() {
        stage.note_texts(&input["request"]);
        let input = cast.lab.read_input(input);
        stage.inputs.push(input.map_err(|it| Remark::error(script.first_line, it))?);
    }
    // An expectation may speak of a value before the line that requests it.
    for line in script.lines.iter().chain(script.lines_of_attempts()) {
        if let Ok(Statement::Action(action)) = &line.statement
            && let Action::Request { request: Some(it), .. } = action.plain()
        {
            stage.labels.extend_from_slice(&it.labels);
            stage.note_texts(&it.value);
        }
    }
    Ok((scenario, stage))
}

fn settings(cast: &Cast<'_>) -> Value {
    let (mut scenario, mut names) = (unnamed(cast), Map::new());
    let named = cast.nodes().filter(|node| cast.name(*node) != node.to_string());
    names.extend(named.map(|node| (node.to_string(), Value::from(cast.name(node)))));
    scenario["names"] = names.into();
    scenario
}

fn unnamed(cast: &Cast<'_>) -> Value {
    if let Some(origin) = &cast.origin {
        let keys = origin.scenario.as_object().into_iter().flatten();
        let kept = keys.filter(|(key, _)| !["steps", "open_us"].contains(&key.as_str()));
        return kept.map(|(key, value)| (key.clone(), value.clone())).collect();
    }
    let mut scenario = cast.bare_scenario();
    scenario["network"] = json!({ "latency_us": [super::stage::HOP.0, super::stage::HOP.0] });
    if cast.disk.max.0 > 0 {
        scenario["network"]["disk_us"] = json!([cast.disk.min.0, cast.disk.max.0]);
    }
    scenario
}

/// When the scenario after `from` opens.
pub(super) fn opening_time(cast: &Cast<'_>) -> Time {
    Time(cast.origin.as_ref().and_then(|it| it.scenario["open_us"].as_u64()).unwrap_or(0))
}

/// Takes from the scenario after `from` what the script does not say: its title, its view, its
/// story and, unless the script `has_end`, its length. Returns the warnings.
pub(super) fn inherit(script: &Script<'_>, scenario: &mut Value, has_end: bool) -> Vec<Remark> {
    let Some(origin) = script.cast.origin.as_ref().map(|it| &it.scenario) else {
        return Vec::new();
    };
    let is_view = |it: &ReadLine| matches!(it.statement, Ok(Statement::Story(StoryLine::View(_))));
    // Once steps point, an empty focus is no longer the graph.
    if !script.lines.iter().any(is_view) && scenario["steps"][0].is_null() {
        scenario["focus"] = origin["focus"].as_str().unwrap_or_default().into();
    }
    if scenario["title"] == "" && origin["title"].is_string() {
        scenario["title"] = origin["title"].clone();
    }
    let (mut end, mut warnings) = (scenario["golden_us"].as_u64(), Vec::new());
    if scenario["until_us"].as_u64() < end {
        scenario["until_us"] = Value::Null;
    }
    let story = origin["steps"].as_array().filter(|_| scenario["steps"][0].is_null());
    if story.is_some() || !has_end {
        end = end.max(origin["golden_us"].as_u64());
    }
    scenario["golden_us"] = json!(end);
    if let Some(mut steps) = story.cloned() {
        if steps.iter_mut().map(drop_scripted_parts).filter(|has_lost| *has_lost).count() > 0 {
            let text = "this story loses the moves and tasks that need its own script".to_owned();
            warnings.push(Remark::new(script.first_line, RemarkKind::Warning, text));
        }
        scenario["steps"] = steps.into();
    }
    warnings
}

/// Removes a move or an open task from a step, and returns whether it had one.
fn drop_scripted_parts(step: &mut Value) -> bool {
    let has_open_task = step["exercise"]["goal"]["in_script"] == true;
    if has_open_task {
        step["exercise"] = Value::Null;
    }
    !step["your_move"].take().is_null() || has_open_task
}

/// Gives each disk that has a log and no term the highest term of any log.
fn with_highest_term(cast: &Cast<'_>, mut disks: Map<String, Value>) -> Map<String, Value> {
    let Some([term, log]) = cast.vocabulary.highest_term else { return disks };
    let entries = disks.values().filter_map(|disk| disk[log].as_array()).flatten();
    let highest = entries.filter_map(Value::as_u64).max().unwrap_or(0);
    for disk in disks.values_mut().filter(|disk| disk[term].is_null() && disk[log].is_array()) {
        disk[term] = highest.into();
    }
    disks
}
