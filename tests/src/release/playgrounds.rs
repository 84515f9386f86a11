//! Playgrounds: the run with which each starts, its goals, and runs that have reached them.

use crate::event_digests::{events, played};
use crate::records::{Observed, Topic, at_least, number, text};
use crate::sessions::{execute, go_to, opened};
use faultline_explain::playground::{self, goals_of};
use faultline_explain::settings;
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::catalogue::protocol_catalogue::STARTS;
use faultline_scenario::{link, protocols};
use faultline_session::{Command, Session, saved};
use faultline_sim::ScheduledInput;
use faultline_teaching::course::{Course, CourseFile, Gradebook, Item, Progress, Receipt};
use serde_json::{Value, json};
use std::error::Error;
use std::fs;
use std::path::Path;

/// How long the starting run is played.
const START_END: Time = Time(2_000_000);

pub(crate) const PLAYGROUNDS: Topic = Topic { file: "playgrounds", inputs, observe };

fn inputs(_: &Path) -> Vec<(String, Value)> {
    let mut inputs = Vec::new();
    for (about, _) in protocols() {
        let start = format!("p={}&scene=playground", about.id);
        inputs.push((format!("{}/start", about.id), json!({ "start": start })));
        let scripts = scripts(about.id);
        for goal in goals_of(about.id) {
            let name = format!("{}/{}", about.id, goal.id);
            let script = scripts.iter().find(|script| script["goal"] == goal.id).expect(&name);
            let (session, selected) = follow(&start, script).expect(&name);
            let given = handed_in(&session, selected, goal.id).expect(&name);
            inputs.push((name, given));
        }
        inputs.extend(STARTS[1..].iter().flat_map(|scene| newer_inputs(about.id, scene, &scripts)));
    }
    inputs
}

/// A newer start if the protocol has it, and the goals that its scripts also reach from there.
fn newer_inputs(protocol: &str, scene: &str, scripts: &[Value]) -> Vec<(String, Value)> {
    let start = format!("p={protocol}&scene={scene}");
    if link::decode(&start).map_or(true, |scenario| scenario.library_id != scene) {
        return Vec::new();
    }
    let reached = goals_of(protocol).into_iter().filter_map(|goal| {
        let script = scripts.iter().find(|script| script["goal"] == goal.id)?;
        let (session, selected) = follow(&start, script).ok()?;
        let given = handed_in(&session, selected, goal.id).ok()?;
        Some((format!("{protocol}/{scene}-{}", goal.id), given))
    });
    reached.chain([(format!("{protocol}/{scene}"), json!({ "start": start }))]).collect()
}

/// The sessions with which a protocol tests its playground.
fn scripts(protocol: &str) -> Vec<Value> {
    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../crates/protocols/src");
    let path = sources.join(protocol).join("presentation/playground_tests.toml");
    let file = fs::read_to_string(path).expect(protocol);
    let file: Value = toml::from_str(&file).expect("it is TOML");
    file["session"].as_array().expect("it has sessions").clone()
}

/// Does what the reader does in one of those sessions. Also returns the node that is selected.
fn follow(start: &str, script: &Value) -> Result<(Session, Option<NodeId>), Box<dyn Error>> {
    let mut session = opened(link::decode(start)?)?;
    let mut unset = script["set"].as_object().cloned().unwrap_or_default();
    while !unset.is_empty() {
        let mut controls = playground::controls_of(&session).into_iter();
        let next = controls.find_map(|it| Some((unset.remove(it.id)?.as_u64()?, it.row)));
        let (value, row) = next.ok_or("a control is missing")?;
        session = opened(settings::with_setting(&session, &row, value)?)?;
    }
    let mut selected = None;
    for step in script["steps"].as_array().into_iter().flatten() {
        if let Some(wait_ms) = step["wait_ms"].as_u64() {
            let until = session.timeline().moment().time + Span::millis(wait_ms);
            go_to(&mut session, until)?;
        } else if let Some(node) = step["select"].as_str() {
            selected = NodeId::parse(node);
        } else if let Some(id) = step["press"].as_str() {
            let buttons =
                playground::narration_of(&session, selected).ok_or("it has no playground")?.buttons;
            let button = buttons.into_iter().find(|it| it.id == id).ok_or("a button is missing")?;
            execute(&mut session, Command::Intervene(button.input))?;
        } else if step["do"].is_string() {
            let mut written = step.clone();
            written["at_us"] = 0.into();
            let scheduled: ScheduledInput<Value> = serde_json::from_value(written)?;
            execute(&mut session, Command::Intervene(scheduled.input))?;
        }
    }
    Ok((session, selected))
}

/// A course with one goal, the receipt of a session that has reached it, and its short link.
fn handed_in(session: &Session, selected: Option<NodeId>, goal: &str) -> Observed {
    let timeline = session.timeline();
    let item = Item::goal(&format!("{}/{goal}", timeline.protocol()))?;
    let (course, mut progress) = (Course::new("A goal", "", vec![item])?, Progress::default());
    if !progress.note_goal(session, selected, goal) {
        return Err(format!("{goal} is not reached").into());
    }
    Ok(json!({
        "course": course.link(None),
        "receipt": Receipt::new(&course, "Ann", &progress)?.to_text(),
        "link": link::shortest(&link::decode(&saved::fragment(timeline))?),
        "until_us": timeline.moment().time,
    }))
}

fn observe(_: &Path, given: &Value) -> Observed {
    if let Some(start) = given["start"].as_str() {
        let scenario = link::decode(start)?;
        let goals = at_least(goals_of(&scenario.protocol).iter().map(|goal| goal.id));
        return Ok(json!({ "run": events(&played(&scenario, START_END)?), "goals": goals }));
    }
    let course = CourseFile::from_link(text(given, "course"))?.course()?;
    let mut gradebook = Gradebook::new(course.clone())?;
    gradebook.add("receipt.txt", text(given, "receipt").as_bytes());
    let score = gradebook.grades().first().ok_or("the receipt is refused")?.score;
    let run = played(&link::decode(text(given, "link"))?, Time(number(given, "until_us")))?;
    Ok(json!({ "course": course.id(), "score": score, "run": events(&run) }))
}
