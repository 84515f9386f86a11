//! Short links, to be typed or scanned: they name a scenario of the library, and carry only what
//! differs from it.

use super::{NO_SCENE, decode, encode, encode_json, library_link};
use crate::Scenario;
use crate::sources::library;
use faultline_sim::Counting;
use serde_json::{Map, Value};

/// The shortest fragment that opens this scenario at its moment: a library link, a record of what
/// differs from a scenario of the library, or else the whole record, as [`encode`] writes it.
#[must_use]
pub fn shortest(scenario: &Scenario) -> String {
    let (mut shortest, wanted) = (encode(scenario), essence(scenario));
    // A program must not come to depend on the library.
    if !scenario.program.is_empty() {
        return shortest;
    }
    for id in library::scenario_ids(&scenario.protocol).into_iter().chain([NO_SCENE]) {
        let name = library_link(&scenario.protocol, id);
        let Ok(base) = decode(&name) else { continue };
        // A story of one's own must not come to depend on the library.
        let has_own_story = !scenario.steps.is_empty() && !scenario.has_steps_of(&base);
        if ![&scenario.title, &scenario.staging.known_as].contains(&&base.title) || has_own_story {
            continue;
        }
        // Each is read again, so that no link is given out that opens something else.
        let named = with_parameters(&name, &base, scenario)
            .filter(|link| decode(link).is_ok_and(|it| unplayed(&it) == unplayed(scenario)));
        let changed =
            changes(&base, scenario).map(|json| [&encode_json(&json), "&", &name].concat());
        let changed = changed.filter(|link| decode(link).is_ok_and(|it| essence(&it) == wanted));
        if let Some(link) = named.or(changed).filter(|link| link.len() < shortest.len()) {
            shortest = link;
        }
    }
    shortest
}

/// A scenario without what only the library and its tests use.
fn essence(scenario: &Scenario) -> Scenario {
    Scenario { library_id: String::new(), expect: Vec::new(), golden_us: None, ..scenario.clone() }
}

/// The same without how far it was played, and where it opens.
fn unplayed(scenario: &Scenario) -> Scenario {
    let (counting, essence) = (Counting::Events, essence(scenario));
    Scenario { counting, open_us: None, end: None, moment: None, check: None, ..essence }
}

/// A library link with the size, the choices, the seed and the moment of a scenario.
fn with_parameters(name: &str, base: &Scenario, scenario: &Scenario) -> Option<String> {
    let knobs = library::protocols().find(|(about, _)| about.id == scenario.protocol)?.1;
    let mut link = name.to_owned();
    let mut add = |key: &str, number: u64| link += &format!("&{key}={number}");
    for (id, value) in scenario.config.iter().filter(|it| base.config.get(it.0) != Some(it.1)) {
        let is_choice = library::choices(&scenario.protocol).iter().any(|it| it.0 == id);
        match knobs.first() {
            Some(size) if size.id == id => add("n", *value),
            _ if is_choice => add(id, *value),
            _ => return None,
        }
    }
    if scenario.seed != base.seed {
        add("seed", scenario.seed);
    }
    let opens_at = scenario.opening_moment().time;
    if let Some(moment) = scenario.moment {
        add("t", moment.time.0);
        add(if scenario.counting == Counting::Steps { "steps" } else { "e" }, moment.events.into());
    } else if opens_at != base.opening_moment().time {
        add("t", opens_at.0);
    }
    Some(link)
}

/// The JSON of the keys in which a scenario differs from another. It always has the version.
fn changes(base: &Scenario, scenario: &Scenario) -> Option<String> {
    let keys = |scenario| serde_json::from_str(&essence(scenario).to_json()).ok();
    let (base, mut changes): (Map<String, Value>, Map<String, Value>) =
        (keys(base)?, keys(scenario)?);
    for (key, value) in base.into_iter().filter(|(key, _)| key != "version") {
        match changes.get(&key) {
            Some(own) if *own == value => changes.remove(&key),
            Some(_) => None,
            None => changes.insert(key, empty_like(&value)),
        };
    }
    Some(Value::Object(changes).to_string())
}

/// The value that stands for a key which is left out.
fn empty_like(value: &Value) -> Value {
    match value {
        Value::Array(_) => Value::Array(Vec::new()),
        Value::String(_) => Value::String(String::new()),
        Value::Object(_) => Value::Object(Map::new()),
        Value::Null | Value::Bool(_) | Value::Number(_) => Value::Null,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STORY: &str = "p=raft&scene=leader-cut-off";

    #[test]
    fn every_scenario_of_the_library_is_named() {
        for row in library::rows() {
            let name = library_link(row.protocol, row.id);
            assert_eq!(shortest(&decode(&name).expect("it is there")), name);
        }
    }

    #[test]
    fn a_story_of_ones_own_is_carried_whole() {
        let mut scenario = decode(STORY).expect("it is there");
        scenario.steps[0].text = "My words.".to_owned();
        assert_eq!(shortest(&scenario), encode(&scenario));
    }
}
