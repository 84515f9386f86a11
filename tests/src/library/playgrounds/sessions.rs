//! Plays each playground as a reader would: the sessions of a protocol's `playground_tests.toml`.

use super::truth::Auditor;
use super::{check_each, file_of};
use crate::library::pictures::{STAGES, go_to, shape_flaws, text_flaws};
use crate::library::receipts::{grade, receipt};
use faultline_explain::playground::{self, Follower, Narration, SentenceRow, goals_of};
use faultline_explain::settings;
use faultline_kernel::{NodeId, Span, Time};
use faultline_scenario::Scenario;
use faultline_session::picture::Figures;
use faultline_session::{Command, DisplayState, Session, describe, saved};
use faultline_sim::ScheduledInput;
use faultline_teaching::course::{Course, Item, Progress};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Deserialize, Default)]
#[serde(default, deny_unknown_fields)]
pub(super) struct Script {
    /// The goal that is reached at the end.
    goal: Option<String>,
    /// Values for controls, which are set in the order in which the playground shows them.
    set: BTreeMap<String, u64>,
    /// Each is `wait_ms`, `select`, `press`, `says`, or an input without its time.
    pub(super) steps: Vec<Value>,
}

fn open(scenario: Scenario) -> Result<Session, String> {
    let mut session = Session::open(scenario).map_err(|error| error.to_string())?;
    while session.work(100_000) {}
    Ok(session)
}

fn narration(session: &Session, selected: Option<NodeId>) -> Narration {
    playground::narration_of(session, selected).expect("the protocol has a playground")
}

fn told(session: &Session) -> String {
    let sentences = narration(session, None).sentences.into_iter();
    let sentences: String = sentences.map(|it| format!(" [{}] {}", it.id, it.text)).collect();
    let lines = playground::journal_of(session, &DisplayState::default())
        .into_iter()
        .filter_map(|line| Some(line.sentence?.id));
    format!(
        "at {} s:{sentences} after {:?}",
        session.timeline().moment().time,
        Vec::from_iter(lines)
    )
}

/// The sentence about the situation or the latest line of the journal that has this id.
pub(super) fn said(session: &Session, id: &str) -> Option<SentenceRow> {
    let lines = playground::journal_of(session, &DisplayState::default())
        .into_iter()
        .rev()
        .filter_map(|line| line.sentence);
    narration(session, None).sentences.into_iter().chain(lines).find(|sentence| sentence.id == id)
}

pub(super) fn take_step(
    session: &mut Session,
    display: &mut DisplayState,
    step: &Value,
) -> Result<(), String> {
    if let Some(wait) = step["wait_ms"].as_u64() {
        let until = session.timeline().moment().time + Span::millis(wait);
        go_to(session, until);
    } else if let Some(node) = step["select"].as_str() {
        display.selected = NodeId::parse(node);
    } else if let Some(id) = step["says"].as_str() {
        said(session, id).ok_or_else(|| format!("{id} is not said {}", told(session)))?;
    } else {
        let input = match step["press"].as_str() {
            Some(id) => {
                let button =
                    narration(session, display.selected).buttons.into_iter().find(|it| it.id == id);
                button.ok_or_else(|| format!("no button {id} {}", told(session)))?.input
            }
            None => {
                let mut written = step.clone();
                written["at_us"] = 0.into();
                let read = serde_json::from_value::<ScheduledInput<Value>>(written);
                read.map_err(|error| error.to_string())?.input
            }
        };
        session.apply(Command::Intervene(input)).map_err(|error| error.to_string())?;
    }
    Ok(())
}

pub(super) fn scripts(protocol: &str) -> Vec<Script> {
    let file = file_of(protocol, "presentation/playground_tests.toml");
    let file: BTreeMap<String, Vec<Script>> = toml::from_str(&file).expect(protocol);
    file.into_values().flatten().collect()
}

/// The start with the settings of a script.
pub(super) fn begin(start: &Scenario, script: &Script) -> Result<Session, String> {
    let mut session = open(start.clone())?;
    let mut unset = script.set.clone();
    while !unset.is_empty() {
        let mut controls = playground::controls_of(&session).into_iter();
        let next = controls.find_map(|control| Some((unset.remove(control.id)?, control.row)));
        let (value, row) = next.ok_or_else(|| format!("no controls for {unset:?}"))?;
        session = open(
            settings::with_setting(&session, &row, value).map_err(|error| error.to_string())?,
        )?;
    }
    Ok(session)
}

fn play(start: &Scenario, script: &Script, auditor: &mut Auditor) -> Result<(), String> {
    let (mut session, mut times) = (begin(start, script)?, Vec::new());
    let mut display = DisplayState::default();
    for step in &script.steps {
        take_step(&mut session, &mut display, step)?;
        times.push(session.timeline().moment().time);
    }
    auditor.check_run("a session", &saved::scenario(session.timeline()), times);
    let journal = playground::point_at_narration(&session, &mut display)
        .expect("the protocol has a playground")
        .journal;
    if journal.is_empty() && session.timeline().can_undo() {
        return Err("the journal is empty".to_owned());
    }
    for picture in STAGES.map(|size| describe::picture_with(&session, &display, Figures::ALL, size))
    {
        if let Some(flaw) = [text_flaws(&picture), shape_flaws(&picture)].concat().first() {
            return Err(format!("on a stage {} wide: {flaw}", picture.size.x));
        }
    }
    let goals = narration(&session, display.selected).goals;
    match &script.goal {
        Some(id) if !goals.iter().any(|goal| goal.id == id && goal.is_reached) => {
            Err(format!("{id} is not reached {}", told(&session)))
        }
        Some(id) => earns_its_point(&session, display.selected, id),
        None => Ok(()),
    }
}

/// In a course, the run that has reached a goal goes into a receipt and is replayed.
fn earns_its_point(session: &Session, selected: Option<NodeId>, goal: &str) -> Result<(), String> {
    let item =
        Item::goal(&format!("{}/{goal}", session.timeline().protocol())).expect("it is listed");
    let course = Course::new("A course", "", vec![item]).expect("it has a title and an item");
    let mut progress = Progress::default();
    progress.note_goal(session, selected, goal);
    let graded = grade(&course, &receipt(&course, "Ann", &progress));
    (graded.score == 1).then_some(()).ok_or(format!("{goal} earns no point: {:?}", graded.notes))
}

#[test]
fn a_reader_can_reach_every_goal_and_is_told_what_happens() {
    check_each(|start| {
        let scripts = scripts(&start.protocol);
        let (mut auditor, mut problems) = (Auditor::new(&start.protocol), Vec::new());
        for (number, script) in (1..).zip(&scripts) {
            let problem = play(start, script, &mut auditor).err();
            problems.extend(problem.map(|problem| format!("session {number}: {problem}")));
        }
        let mut untried = goals_of(&start.protocol);
        untried.retain(|goal| scripts.iter().all(|it| it.goal.as_deref() != Some(goal.id)));
        problems.extend(untried.iter().map(|goal| format!("no session reaches {}", goal.id)));
        [problems, auditor.problems()].concat()
    });
}

#[test]
fn a_start_is_alive_within_three_seconds_and_reaches_no_goal_by_itself() {
    check_each(|start| {
        let mut session = open(start.clone()).expect("the start is sound");
        let (controls, first) = (playground::controls_of(&session), narration(&session, None));
        session.apply(Command::Play).expect("it can play");
        let mut display = DisplayState::default();
        let mut follower = Follower::default();
        let is_alive = (0..60).any(|_| {
            follower.follow(&mut session, &mut display);
            session.tick(50.0);
            !describe::scene(session.timeline()).messages.is_empty()
        });
        let mut reached = Vec::new();
        for part in 1..=20 {
            go_to(&mut session, Time(part * part * 10_000));
            reached.extend(
                narration(&session, display.selected)
                    .goals
                    .into_iter()
                    .filter(|goal| goal.is_reached),
            );
        }
        let unearned = format!("{:?} is reached by waiting", reached.first().map(|goal| goal.id));
        let demands = [
            (is_alive, "no message is sent within three seconds of the reader's time"),
            ((2..=4).contains(&controls.len()), "it needs two to four controls"),
            (controls.iter().all(|it| !it.row.name.contains("-control-")), "a control has no name"),
            ((1..=4).contains(&first.buttons.len()), "it needs one to four buttons"),
            ((2..=4).contains(&first.goals.len()), "it needs about three goals"),
            (reached.is_empty(), &unearned),
            (start.until_us.is_none() && start.steps.is_empty(), "a start has no end and no steps"),
        ];
        demands.iter().filter(|(is_met, _)| !is_met).map(|(_, text)| (*text).to_owned()).collect()
    });
}
