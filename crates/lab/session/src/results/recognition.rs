//! Finds the story of the library that a link or a file carries whole, in the words of any release.

use super::identity::{known_title, unread, written};
use faultline_scenario::Scenario;
use faultline_scenario::catalogue::protocol_catalogue;
use faultline_scenario::sources::library;
use faultline_scenario::sources::listed_story::listed_story;
use faultline_scenario::sources::outline::{Outline, of_keys, of_run, short};
use faultline_sim::ScheduledInput;

/// The keys of a scenario that say how its story is told and shown.
const TELLING_KEYS: [&str; 11] = [
    "title",
    "known_as",
    "summary",
    "view",
    "focus",
    "subject",
    "premise",
    "names",
    "places",
    "moved_from",
    "steps",
];

/// The story of the library in which work on this scenario counts, and its name. It has or had this
/// title, and [is the same story](is_same_story).
pub fn original(scenario: &Scenario) -> Option<(String, Scenario)> {
    let bundle = protocol_catalogue::entry(&scenario.protocol)?.bundle()?;
    let listed = bundle.scenarios.iter().filter(|listed| listed.is_titled(known_title(scenario)));
    let mut stories = listed.filter_map(|it| library::scenario(&scenario.protocol, it.id).ok());
    let found = stories.find(|story| is_same_story(story, scenario))?;
    Some((format!("{}/{}", found.protocol, found.library_id), found))
}

/// The name of the story of the library that this release or an earlier one tells exactly like
/// this. A teacher's copy with other words or other pointing has none.
pub fn unchanged_original(scenario: &Scenario) -> Option<String> {
    let (name, story) = original(scenario)?;
    let edition = edition(scenario);
    let was_released = listed_story(&name).is_some_and(|it| it.editions.contains(&edition));
    (was_released || edition == self::edition(&story)).then_some(name)
}

/// Whether two scenarios have the same run, questions and tasks, however they are told.
pub fn is_same_story(one: &Scenario, other: &Scenario) -> bool {
    one.steps.is_empty() == other.steps.is_empty() && substance(one) == substance(other)
}

/// A digest of all words of a story and of how it is shown. No result is stored under it.
pub fn edition(scenario: &Scenario) -> String {
    let mut told = scenario.clone();
    told.drop_known_as_of_steps();
    short(&[of_keys(&written(&told), &TELLING_KEYS)])
}

/// The digests of the run, the questions and the tasks, spelled as a session writes them into a
/// link.
fn substance(scenario: &Scenario) -> ([u64; 2], Outline) {
    let mut planned = unread(scenario.clone());
    if let Ok(protocol) = protocol_catalogue::protocol(&scenario.protocol)
        && let Ok(members) = protocol.members(scenario)
    {
        planned.config.retain(|id, _| protocol.has_knob(id));
        for ScheduledInput { input, .. } in &mut planned.inputs {
            if let Ok(decoded) = protocol.decode_input(input, members) {
                *input = protocol.encode_input(&decoded);
            }
        }
    }
    let value = written(&planned);
    ([of_run(&value, u64::MAX), of_keys(&value, &["until_us", "branches"])], Outline::of(&value))
}
