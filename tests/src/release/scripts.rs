//! Scripts: their events, the moments of their lines, their expectations, stories and links.

use crate::event_digests::{Checksum, events, played};
use crate::folders::paths_in;
use crate::records::{Observed, Topic, file_names, root, text};
use crate::scenarios::end_of;
use crate::sessions::{execute, go_to, moment, opened};
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::{Error, Input, Scenario, link, script};
use faultline_script::RemarkKind;
use faultline_session::{Command, describe, saved};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

pub(crate) const SCRIPTS: Topic = Topic { file: "scripts", inputs, observe };
pub(crate) const SCRIPT_LINKS: Topic =
    Topic { file: "script-links", inputs: link_inputs, observe: observe_link };

/// A run is compared for this long after its script, when the timers are running again.
const AFTERWARDS: Span = Span::millis(300);

fn inputs(folder: &Path) -> Vec<(String, Value)> {
    let mut scripts = own_scripts(folder);
    for (name, script) in script::examples() {
        let name = name.split_once('/').map_or("short", |(_, name)| name);
        scripts.push((format!("example/{name}"), (*script).to_owned()));
    }
    let tours = paths_in(&root().join("../../examples/tours"));
    for tour in tours.into_iter().filter(|path| path.is_dir()) {
        let id = tour.file_name().unwrap_or_default().display();
        for file in file_names(&tour) {
            let script = fs::read_to_string(tour.join(&file)).expect("it can be read");
            scripts.push((format!("tour/{id}/{}", file.trim_end_matches(".txt")), script));
        }
    }
    scripts.iter().map(|(name, script)| input(name, script)).collect()
}

/// The name and the input of a script's record.
pub(crate) fn input(name: &str, script: &str) -> (String, Value) {
    (with_protocol(name, script), json!({ "script": script }))
}

fn with_protocol(name: &str, script: &str) -> String {
    format!("{}/{name}", script::protocol(script).expect("a script names its protocol"))
}

/// The scripts in `scripts.txt`, each of which follows a line `=== NAME`.
fn own_scripts(folder: &Path) -> Vec<(String, String)> {
    let file = fs::read_to_string(folder.join("scripts.txt")).unwrap_or_default();
    let sections = file.split("\n=== ").skip(1).filter_map(|section| section.split_once('\n'));
    sections.map(|(name, script)| (name.to_owned(), script.to_owned())).collect()
}

pub(crate) fn observe(_: &Path, given: &Value) -> Observed {
    let script = text(given, "script");
    let outcome = script::play(script);
    let failures = outcome.remarks.iter().filter(|remark| remark.kind == RemarkKind::Fails);
    let failing = Vec::from_iter(failures.filter_map(|it| script.lines().nth(it.line - 1)));
    let mut moments = Vec::from_iter(outcome.lines.iter().map(|line| line.at));
    moments.dedup();
    let mut gives = run_and_story(&outcome.into_scenario()?)?;
    gives["run"]["moments_us"] = json!(moments);
    gives["failing"] = json!(failing);
    Ok(gives)
}

fn run_and_story(scenario: &Scenario) -> Observed {
    let run = played(scenario, end_of(scenario) + AFTERWARDS)?;
    let steps = || scenario.steps.iter();
    let answers = steps().filter_map(|step| Some(run.right_answer(step.question.as_ref()?)));
    let tasks = steps().filter_map(|step| step.task.as_ref());
    let tasks =
        tasks.map(|task| json!({ "goal": task.goal.bare(), "moves": task.interventions_max }));
    let stored: Value = serde_json::from_str(&scenario.to_json())?;
    let stored_steps = stored["steps"].as_array().into_iter().flatten();
    let moves = stored_steps.filter(|step| step["your_move"].is_string());
    Ok(json!({
        "run": { "events": events(&run) },
        "nodes": describe::node_names(opened(scenario.clone())?.timeline()).join(" "),
        "steps_us": Vec::from_iter(steps().map(|step| step.at_us)),
        "moves_us": Vec::from_iter(moves.map(|step| &step["at_us"])),
        "begin_us": stored["steps"][0]["begin_us"],
        "answers": Vec::from_iter(answers),
        "tasks": Vec::from_iter(tasks),
    }))
}

/// The links of those scripts in `scripts.txt` that have captions.
fn link_inputs(folder: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for (name, script) in own_scripts(folder).iter().filter(|(_, text)| text.contains("\n>")) {
        for (form, link) in links(script).expect("the script can be played") {
            let name = with_protocol(&format!("{name}/{form}"), script);
            inputs.push((name, json!({ "link": link })));
        }
    }
    inputs
}

fn links(script: &str) -> Result<[(&'static str, String); 4], Error> {
    let escapes = [(";", "%3B"), ("&", "%26"), ("#", "%23"), (" ", "+"), ("\n", ";")];
    let readable =
        escapes.iter().fold(script.trim().to_owned(), |text, (from, to)| text.replace(from, to));
    let scenario = script::play(script).into_scenario()?;
    let half = Time(scenario.default_end().0 / 2);
    let mut session = opened(scenario)?;
    go_to(&mut session, half)?;
    let at_a_moment = link::shortest(&link::decode(&saved::fragment(session.timeline()))?);
    execute(&mut session, Command::Intervene(Input::Crash { node: NodeId(0) }))?;
    go_to(&mut session, half + AFTERWARDS)?;
    Ok([
        ("readable", format!("script={readable}")),
        ("packed", script::link(script)),
        ("moment", at_a_moment),
        ("crash", saved::fragment(session.timeline())),
    ])
}

fn observe_link(_: &Path, given: &Value) -> Observed {
    let link = text(given, "link");
    let scenario = link::decode(link)?;
    let mut gives = run_and_story(&scenario)?;
    let session = opened(scenario)?;
    gives["run"]["opens"] = moment(&session);
    gives["warns"] = session.timeline().notice().is_some().into();
    gives["script"] = json!(script::in_link(link).as_deref().map(Checksum::of));
    Ok(gives)
}
