//! The whole link of every scenario of the library, and the scenario that has its id today.

use crate::event_digests::{events, json_values, played, slices};
use crate::records::{Observed, Topic, number, text};
use faultline_kernel::Time;
use faultline_scenario::{Scenario, Staging, library, library_scenario, link};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock};

/// A swarm with more nodes than this is played for its first slices only.
const SMALL_SWARM_MAX: u64 = 10_000;
const LARGE_SWARM_END: Time = Time(400_000);

pub(crate) const WHOLE_LINKS: Topic = Topic { file: "scenarios", inputs, observe };

/// The scenarios of the library with their ids, such as `raft/figure-7`.
pub(crate) fn all() -> Vec<(String, Scenario)> {
    let read = |row: faultline_scenario::LibraryRow| {
        let scenario = library_scenario(row.protocol, row.id).expect("the library is sound");
        (format!("{}/{}", row.protocol, row.id), scenario)
    };
    library().into_iter().map(read).collect()
}

pub(crate) fn is_large_swarm(scenario: &Scenario) -> bool {
    scenario.is_swarm() && scenario.config.get("nodes").is_some_and(|it| *it > SMALL_SWARM_MAX)
}

/// The time by which a scenario has shown all that it is about.
pub(crate) fn end_of(scenario: &Scenario) -> Time {
    if is_large_swarm(scenario) {
        return LARGE_SWARM_END;
    }
    let questions = scenario.steps.iter().filter_map(|step| step.question.as_ref());
    let times = questions.map(faultline_scenario::Question::decided_at);
    let times = times.chain(scenario.expect.iter().map(|expected| expected.at_us));
    times.fold(scenario.default_end(), Time::max)
}

/// The scenarios whose runs no release has yet.
fn inputs(_: &Path) -> Vec<(String, Value)> {
    let key = |given: &Value| run_key(&link::decode(text(given, "link")).expect("it still opens"));
    let recorded: Vec<String> = WHOLE_LINKS.recorded_inputs().iter().map(key).collect();
    let input = |(id, scenario): (String, Scenario)| {
        (id, json!({ "link": link::encode(&scenario), "until_us": end_of(&scenario) }))
    };
    all().into_iter().filter(|(_, it)| !recorded.contains(&run_key(it))).map(input).collect()
}

/// The events of a link that is not from the library, and the right answers to its questions.
pub(crate) fn outcome_of_link(link: &str) -> Observed {
    let scenario = link::decode(link)?;
    let run = played(&scenario, end_of(&scenario))?;
    let questions = scenario.steps.iter().filter_map(|step| step.question.as_ref());
    let answers: Vec<usize> = questions.map(|question| run.right_answer(question)).collect();
    Ok(json!({ "events": events(&run), "answers": answers }))
}

fn observe(_: &Path, given: &Value) -> Observed {
    let scenario = link::decode(text(given, "link"))?;
    let newest = library_scenario(&scenario.protocol, &scenario.library_id)?;
    let until = Time(number(given, "until_us"));
    if scenario.is_swarm() {
        let link = once("slices", &scenario, until, slices)?;
        let library = once("slices", &newest, until, slices)?;
        return Ok(json!({ "run": { "link": link, "library": library["digest"] } }));
    }
    let run = played(&scenario, until)?;
    let link = events(&run);
    let library = match run_key(&newest) == run_key(&scenario) {
        true => link.clone(),
        false => {
            once("events", &newest, until, |newest, until| Ok(events(&played(newest, until)?)))?
        }
    };
    let questions = scenario.steps.iter().filter_map(|step| step.question.as_ref());
    let answers: Vec<usize> = questions.map(|question| run.right_answer(question)).collect();
    Ok(json!({
        "run": {
            "link": link,
            "library": library["digest"],
            "unmet": run.unmet_expectations(&scenario).len(),
            "answers": answers,
        },
        "steps": scenario.steps.len(),
        "json": once("json", &scenario, until, json_values)?,
    }))
}

/// All of a scenario that decides its run. Releases tell the same run in different words.
fn run_key(scenario: &Scenario) -> String {
    let mut bare = Scenario {
        version: 0,
        title: String::new(),
        summary: String::new(),
        view: None,
        open_us: None,
        staging: Staging::default(),
        ..scenario.clone()
    };
    bare.remove_descriptions();
    serde_json::to_string(&bare).expect("a scenario is JSON")
}

/// What `observe` gives for a run. It is called once for each name and run.
fn once(
    name: &str,
    scenario: &Scenario,
    until: Time,
    observe: fn(&Scenario, Time) -> Observed,
) -> Observed {
    type Slot = Arc<OnceLock<Result<Value, String>>>;
    static KNOWN: Mutex<BTreeMap<String, Slot>> = Mutex::new(BTreeMap::new());
    let key = format!("{name} {} {}", until.0, run_key(scenario));
    let slot = Arc::clone(KNOWN.lock().expect("no thread failed").entry(key).or_default());
    Ok(slot.get_or_init(|| observe(scenario, until).map_err(|error| error.to_string())).clone()?)
}
