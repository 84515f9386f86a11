//! How stored results know their course, their item and their story. What goes into a digest must
//! not change.
//!
//! The id of a course and the keys of its items follow from its file alone, never from the library.

use faultline_scenario::base::read_json::parse;
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::script::{self, stored};
use faultline_scenario::sources::library;
use faultline_scenario::sources::outline::{
    self, Outline, list, of_all, of_keys, of_run, of_text, of_value,
};
use faultline_scenario::{Scenario, link};
use faultline_sim::Counting;
use serde_json::Value;

/// The parameters of a link that only name a moment.
pub const MOMENT_PARAMETERS: [&str; 3] = ["t", "e", "steps"];
/// Those that decide what it opens, beside the choices of its protocol.
const RUN_PARAMETERS: [&str; 5] = ["s1", "p", "scene", "n", "seed"];

/// Ends the edition of a script's task. It changes when a correction refuses earlier solutions.
fn checker_revision(scenario: &Scenario, step: usize) -> &'static str {
    match scenario.script() {
        None => "",
        Some(_) if scenario.has_open_task(step) => ".2",
        Some(_) => ".3",
    }
}

/// The digest of a course whose items have these keys, as sixteen hexadecimal digits.
pub fn of_course(keys: &[&str]) -> String {
    format!("{:016x}", of_text(&keys.join(" ")))
}

fn own_key(digests: &[u64]) -> String {
    format!("own/{:012x}", of_all(digests) >> 16)
}

/// The title that goes into the key of a story.
pub fn known_title(scenario: &Scenario) -> &str {
    let known_as = &scenario.staging.known_as;
    if known_as.trim().is_empty() { &scenario.title } else { known_as }
}

/// The JSON of a scenario, from which its digests are computed.
pub fn written(scenario: &Scenario) -> Value {
    serde_json::to_value(scenario).expect("a scenario is JSON")
}

/// A story without what a reader has done in it. A run without a story stays as it is.
pub fn unread(mut scenario: Scenario) -> Scenario {
    let Some(first) = scenario.steps.first() else { return scenario };
    let open_us = scenario.open_us.filter(|time| *time <= first.at_us);
    // A story is not told beyond an intervention, so one in the trunk is a reader's too.
    scenario.inputs.retain(|input| input.after.is_none());
    let (branches, branch, end, moment, check) = Default::default();
    let counting = Counting::Events;
    Scenario { open_us, counting, branches, branch, end, moment, check, ..scenario }
}

/// What results need to know of a scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryIdentity {
    /// `own/` and a digest of its run and of the title by which it is known, also if the library
    /// has it.
    pub own_key: String,
    /// The digests of its questions and tasks.
    pub outline: Outline,
    /// For each question the numbers under which its answers are stored: their places in the order
    /// of their digests, which stay when the answers change places.
    pub numbers: Vec<Vec<usize>>,
    /// For each task a digest of the times that bound a solution, one of its goal if only its
    /// script has that, and any revision of its checker. Dots separate them.
    pub editions: Vec<String>,
    /// The version of the protocol that plays it.
    pub version: u32,
}

impl StoryIdentity {
    /// What a reader has done in a story makes no difference.
    pub fn of(scenario: &Scenario) -> Self {
        let title = known_title(scenario).to_owned();
        let mut story = Scenario { title, ..scenario.clone() };
        for (index, step) in story.steps.iter_mut().enumerate() {
            step.task.take_if(|_| !script::has_graded_task(scenario, index));
        }
        let value = written(&unread(story));
        let steps = list(&value, "steps");
        let numbers = |question: &Value| {
            let digests: Vec<(u64, usize)> =
                outline::of_answers(question).into_iter().zip(0..).collect();
            digests.iter().map(|own| digests.iter().filter(|it| *it < own).count()).collect()
        };
        let edition = |(place, step): (usize, &Value)| {
            let next = steps.get(place + 1).unwrap_or(&Value::Null);
            let start = &step.get("exercise")?["start_us"];
            let times = [start, &step["at_us"], &next["at_us"], &value["until_us"]];
            Some(
                outline::short(&times.map(of_value))
                    + &of_open_goal(scenario, place).unwrap_or_default()
                    + checker_revision(scenario, place),
            )
        };
        let protocol = protocol_catalogue::protocol(&scenario.protocol);
        Self {
            own_key: own_key(&[of_run(&value, u64::MAX), of_keys(&value, &["title", "branches"])]),
            outline: Outline::of(&value),
            numbers: steps.iter().filter_map(|step| step.get("question")).map(numbers).collect(),
            editions: steps.iter().enumerate().filter_map(edition).collect(),
            version: protocol.map_or(scenario.version, |protocol| protocol.about.version),
        }
    }
}

/// The part of an edition for a goal that the digest of its task lacks. In a tour, that has it.
fn of_open_goal(scenario: &Scenario, step: usize) -> Option<String> {
    let is_lacking = scenario.has_open_task(step) && !scenario.staging.is_in_tour;
    let script = scenario.script().filter(|_| is_lacking)?;
    let rules = (stored::player().ok()?.task_rules)(script);
    Some([".", &outline::short(&[of_text(&rules)])].concat())
}

/// The name of a parameter of a link.
pub fn name_of(parameter: &str) -> &str {
    parameter.split_once('=').map_or(parameter, |(name, _)| name)
}

/// Of a clean link to this protocol that changes a scenario of the library: the parameters that
/// count, and a key that follows from them. `None` if the link carries its whole scenario.
pub fn of_short_link(fragment: &str, protocol: &str) -> Option<(String, String)> {
    let record = |part: &str| parse(&link::unpack(part.strip_prefix("s1=")?).ok()?).ok();
    if record(fragment).is_some_and(|record| record.get("protocol").is_some()) {
        return None;
    }
    let decides = |part: &&str| {
        let (name, choices) = (name_of(part), library::choices(protocol));
        RUN_PARAMETERS.contains(&name) || choices.iter().any(|(id, _)| *id == name)
    };
    let counts = |part: &&str| decides(part) || MOMENT_PARAMETERS.contains(&name_of(part));
    let parts: Vec<&str> = fragment.split('&').filter(counts).collect();
    // The same record may be compressed in many ways.
    let digest = |part: &str| record(part).map_or_else(|| of_text(part), |it| of_value(&it));
    let digests = parts.iter().copied().filter(decides).map(digest);
    Some((parts.join("&"), own_key(&[digests.fold(0, u64::wrapping_add)])))
}
