//! Reads a library link, which names a scenario of the library and may change its settings.

use super::{NO_SCENE, PARAMETERS, clean, parameter};
use crate::catalogue::{protocol_names, words};
use crate::scenario::choices::read_choice;
use crate::sources::library;
use crate::{Error, Scenario};
use faultline_kernel::Time;
use faultline_picture::Moment;

/// Refuses a library link that was cut, or is about something else: it would open another run than
/// its sender meant.
pub(super) fn check_names_a_run(fragment: &str) -> Result<(), Error> {
    let value = |name: &str| parameter(fragment, name);
    let last = fragment.rsplit('&').next().unwrap_or(fragment);
    let begins = |start: &str, names: &[&str]| names.iter().any(|name| name.starts_with(start));
    let is_part = |start: &str, names: &[&str]| !names.contains(&start) && begins(start, names);
    let is_cut = match last.split_once('=') {
        None => !last.is_empty() && (begins(last, PARAMETERS) || begins(last, &["amp"])),
        Some((name, _)) if !PARAMETERS.contains(&name) => false,
        Some((_, text)) if text.is_empty() || text.contains(['%', clean::CUT]) => true,
        Some(("scene", NO_SCENE)) => false,
        Some(("p", id)) => is_part(id, &library::protocol_ids()),
        Some(("scene", id)) => is_part(id, &library::scenario_ids(value("p=").unwrap_or_default())),
        Some(_) => false,
    };
    let has = |name: &&str| value(&[name, "="].concat()).is_some();
    if clean::names_a_course(fragment) {
        Err(Error::new("the link leads to a course, not to a scenario"))
    } else if is_cut {
        // The error of a name lists those that there are.
        let more = decode_library_link(fragment).err().map(|error| format!("; {error}"));
        let (last, more) = (crate::base::error::quoted(last), more.unwrap_or_default());
        Err(Error::new(format!("the link is incomplete: it ends in “{last}”{more}")))
    } else if fragment == "map" || has(&"c") && !has(&"p") {
        Err(Error::new("the link leads to a concept, not to a scenario; open it in a browser"))
    } else if has(&"tour") && !PARAMETERS.iter().any(has) {
        Err(Error::new("the link leads to a tour, not to a scenario; open it in a browser"))
    } else if !fragment.is_empty() && !PARAMETERS.iter().any(has) {
        Err(Error::new(
            "the link has neither p= nor s1=; a link to a story ends in #p=PROTOCOL&scene=STORY",
        ))
    } else {
        Ok(())
    }
}

/// Reads `p=raft&scene=figure-8-lost&n=5&seed=42&t=900000&e=120` (t in microseconds, e in events;
/// in place of e, `steps` counts steps), and the choices of the protocol by their ids. Other
/// parameters are ignored: see [`super::unknown_param`].
pub(super) fn decode_library_link(fragment: &str) -> Result<Scenario, Error> {
    let part = |name: &str| {
        fragment.split('&').filter_map(|part| part.split_once('=')).find(|part| part.0 == name)
    };
    let number = |name: &str| -> Result<Option<u64>, Error> {
        let Some((_, text)) = part(name) else {
            return Ok(None);
        };
        let number = text.parse().ok();
        number.map(Some).ok_or_else(|| Error::new(format!("{name}={text} is not a number")))
    };
    let name = part("p").map(|(_, name)| name);
    let mut scenario = match (name.map(protocol_names::id_of), part("scene")) {
        (None, None) => library::first()?,
        (Some(protocol), Some((_, NO_SCENE))) => {
            let title = words::in_english(|| words::plain("lab-no-story"));
            Scenario { title, ..Scenario::plain(protocol, 1)? }
        }
        (Some(protocol), Some((_, scene))) => library::scenario(protocol, scene)?,
        (Some(protocol), None) => library::first_scenario_of(protocol)?,
        (None, Some((_, scene))) => {
            return Err(Error::new(format!("scene={scene} needs p=, the protocol")));
        }
    };
    if let Some(time) = number("t")?.map(Time) {
        scenario.open_us = Some(time);
        let steps = number("steps")?;
        if steps.is_some() {
            scenario.counting = faultline_sim::Counting::Steps;
        }
        let events = match steps.or(number("e")?).map(u32::try_from) {
            Some(Err(_)) => return Err(Error::new("it counts more events than a run may have")),
            events => events.and_then(Result::ok),
        };
        scenario.moment = events.map(|events| Moment { events, time });
    }
    let protocol = crate::catalogue::protocol_catalogue::protocol(&scenario.protocol)?;
    let before = (scenario.seed, protocol.values(&scenario)?);
    scenario.config.extend(library::variant_settings(name.and_then(protocol_names::find))?);
    if let Some(seed) = number("seed")? {
        scenario.seed = seed;
    }
    if let Some(size) = number("n")? {
        scenario.config.insert(protocol.knobs[0].id.to_owned(), size);
    }
    for (id, names) in protocol.choices {
        if let Some((_, text)) = part(id) {
            let number = read_choice(names, text).map_err(|error| error.within(*id))?;
            scenario.config.insert((*id).to_owned(), number);
        }
    }
    let after = (scenario.seed, protocol.values(&scenario)?);
    if before != after {
        let is_resized_story = !scenario.steps.is_empty() && before.1.first() != after.1.first();
        scenario.adapt_to_settings()?;
        if is_resized_story {
            scenario.show_in_graph();
        }
    }
    scenario.check()?;
    Ok(scenario)
}
