//! The scenario with which a script starts: its settings, names and disks.

use super::past::Past;
use super::stage::Stage;
use crate::base::report::Remark;
use crate::reading::cast::Cast;
use crate::reading::statement::{Action, Statement, StoryLine};
use crate::reading::{ReadLine, Script};
use serde_json::{Map, Value, json};

/// Whether a line is about the start or the title, so that the fates of the first messages can
/// follow it.
pub(crate) fn is_setup(line: &ReadLine) -> bool {
    matches!(
        line.statement,
        Ok(Statement::Setting
            | Statement::State(..)
            | Statement::Clock(..)
            | Statement::Story(StoryLine::Title(_)))
    )
}

/// The scenario without its inputs and its story, and its run at the start.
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
        scenario["disks"] = with_highest_term(cast, disks.clone()).into();
        run = start(&scenario, line.number)?;
    }
    let mut stage = Stage::new(cast, run, labels, highest_ballot);
    stage.past = Past::for_script(script);
    stage.note_texts(&disks.into());
    // An expectation may speak of a value before the line that requests it.
    for line in script.lines.iter().chain(script.solutions.iter().flat_map(|it| &it.lines)) {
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
    let (mut scenario, mut names) = (cast.bare_scenario(), Map::new());
    let named = cast.nodes().filter(|node| cast.name(*node) != node.to_string());
    names.extend(named.map(|node| (node.to_string(), Value::from(cast.name(node)))));
    scenario["names"] = names.into();
    scenario["network"] = json!({ "latency_us": [super::stage::HOP.0, super::stage::HOP.0] });
    scenario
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
