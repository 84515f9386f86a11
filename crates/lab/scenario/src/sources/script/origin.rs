//! The scenario from which a script starts: a playground by its name, or a link.
//!
//! A script has to keep its run. So a link may lean on the start of a playground, which never
//! changes, but not on a story of the library.

use super::{lab, stored};
use crate::base::error::quoted;
use crate::base::read_json::parse;
use crate::catalogue::protocol_catalogue::{self, PLAYGROUND, SANDBOX, STARTS};
use crate::catalogue::protocol_names;
use crate::sources::{library, link};
use crate::{Error, Scenario};
use faultline_script::WORK_MAX;
use serde_json::Value;
use std::cell::RefCell;

thread_local! {
    /// The last one that was read. An editor asks for it several times at each key.
    static LAST: RefCell<Option<(String, Value)>> = const { RefCell::new(None) };
}

/// The JSON of the scenario that is written like this after `from`.
pub(super) fn read(written: &str) -> Result<Value, Error> {
    let known =
        LAST.with_borrow(|last| Some(last.as_ref().filter(|it| it.0 == written)?.1.clone()));
    if let Some(scenario) = known {
        return Ok(scenario);
    }
    let is_link = written.contains(['=', '#', ':']);
    let found = if is_link { in_link(written)? } else { playground(written)? };
    let mut scenario = found.planned_branch(WORK_MAX)?;
    // "Playground" is no title for a story.
    if !is_link {
        scenario.title.clear();
    }
    scenario.library_id.clear();
    scenario.expect.clear();
    scenario.staging.script.clear();
    let scenario = json_of(&scenario);
    LAST.set(Some((written.to_owned(), scenario.clone())));
    Ok(scenario)
}

/// The id of the protocol, if a link follows `from`. It need not be loaded.
pub(super) fn protocol_in_link(written: &str) -> Option<String> {
    link::protocol_of(&link::clean(written).ok()?)
}

/// Whether a link has all of its record, and does not end within a parameter.
pub(super) fn is_whole_link(written: &str) -> bool {
    let is_whole = |part: &str| match part.split_once('=') {
        Some(("s1", record)) => link::unpack(record).is_ok(),
        Some(("p", name)) => protocol_names::find(name).is_some(),
        Some(("scene", scene)) => scene == link::NO_SCENE || STARTS.contains(&scene),
        Some((_, value)) => !value.is_empty(),
        None => false,
    };
    link::clean(written).is_ok_and(|fragment| fragment.split('&').all(is_whole))
}

/// The name of each playground, as the page starts it.
pub(super) fn playgrounds() -> Vec<String> {
    protocol_catalogue::entries().iter().map(|entry| name_of_playground(entry.id)).collect()
}

pub(super) fn resized(scenario: &Value) -> Result<Value, Error> {
    let mut scenario: Scenario = crate::base::read_json::read(scenario)?;
    scenario.adapt_to_settings()?;
    Ok(json_of(&scenario))
}

fn json_of(scenario: &Scenario) -> Value {
    serde_json::to_value(scenario).expect("every part of a scenario has a form in JSON")
}

fn name_of_playground(protocol: &str) -> String {
    [protocol, "/", protocol_catalogue::start_scene(protocol)].concat()
}

fn playground(written: &str) -> Result<Scenario, Error> {
    if written.is_empty() {
        let example = name_of_playground(library::first_protocol());
        return Err(Error::new(format!(
            "a playground or a link is missing, as in “from {example}”"
        )));
    }
    let (name, start) = written.split_once('/').unwrap_or((written, ""));
    let id = protocol_names::id_of(name);
    check_protocol(id)?;
    let (start, known) = (start.to_ascii_lowercase(), library::scenario_ids(id));
    match &*start {
        SANDBOX if !known.contains(&SANDBOX) => library::find(&[name, "/", PLAYGROUND].concat()),
        start if STARTS.contains(&start) && known.contains(&start) => library::find(written),
        _ => Err(no_playground(id, &start)),
    }
}

fn no_playground(protocol: &str, scene: &str) -> Error {
    let name = quoted([protocol, "/", scene].concat().trim_end_matches('/'));
    Error::new(if library::scenario_ids(protocol).contains(&scene) {
        format!(
            "“{name}” is no playground, and a story may change; open it and choose “Write this \
             down”, or call “faultline script”"
        )
    } else {
        format!("“{name}” is no playground; write “from {}”", name_of_playground(protocol))
    })
}

fn check_protocol(id: &str) -> Result<(), Error> {
    if lab::vocabulary(id).is_none() && library::protocol_ids().contains(&id) {
        return Err(Error::new("a script cannot start from a program, a trace or a diagram"));
    }
    protocol_catalogue::protocol(id).map(drop)
}

fn in_link(written: &str) -> Result<Scenario, Error> {
    // Mail programs add a copy of the link, as in `LINK <LINK>`.
    let is_link =
        |word: &str| word.contains("://") || word.contains(['#', '=']) && link::is_in(word);
    if written.contains(' ') && !written.split(' ').all(is_link) {
        return Err(Error::new("only a link can follow “from”, and it has no spaces"));
    }
    let unreadable = |error: Error| Error::new(format!("the link cannot be read: {error}"));
    let fragment = link::clean(written)?;
    let record = fragment.strip_prefix("s1=").map(|record| parse(&link::unpack(record)?));
    let record = record.transpose().map_err(unreadable)?.unwrap_or_default();
    if fragment.starts_with(link::SCRIPT_PREFIX) || stored::text_in(&record).is_some() {
        return Err(Error::new("this link is a script itself; open it, and add your lines there"));
    }
    if let Some(protocol) = link::protocol_of(&fragment) {
        check_protocol(protocol_names::id_of(&protocol))?;
    }
    let scenario = link::decode(written).map_err(|error| Error::new(error.to_string()))?;
    if scenario.is_swarm() {
        return Err(Error::new("a script cannot start from a swarm, which has no single events"));
    }
    let scene = fragment.split('&').find_map(|part| part.strip_prefix("scene="));
    let scene = scene.unwrap_or_default();
    if record["format"].is_null() && scene != link::NO_SCENE && !STARTS.contains(&scene) {
        return Err(no_playground(&scenario.protocol, scene));
    }
    Ok(scenario)
}
