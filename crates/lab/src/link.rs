//! Links: a scenario in the fragment of an address, the part after the `#`.
//!
//! `p=raft&scene=figure-8-lost&n=5&seed=42` is a *library link*: it opens the newest version of
//! that scenario. `s1=…` is a *record*: the JSON of a scenario, compressed with raw deflate and
//! encoded as base64url. It opens exactly this run.

use crate::scene::Moment;
use crate::{Error, Scenario, library, words};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline_kernel::Time;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use serde_json::Value;

/// Some programs cut links with more characters than this.
pub const LENGTH_WARNING: usize = 2_000;
/// With more characters than this a file is better than a link.
pub const LENGTH_MAX: usize = 8_000;
/// How many characters of a link are read at most.
pub const READ_CHARS_MAX: usize = 64 << 10;

const RECORD_PREFIX: &str = "s1=";
/// The parameters: a record may have the first two, a library link all but the first.
const PARAMETERS: [&str; 8] = ["s1", "p", "scene", "n", "seed", "t", "e", "steps"];
/// `scene=none` is a run of the protocol in which nothing has been prepared.
pub const NO_SCENE: &str = "none";
/// The highest one: links should be short, and are made seldom.
const COMPRESSION_LEVEL: u8 = 10;

/// The record of a scenario, without the `#`. If its protocol is not the first one, a parameter
/// names it: what has to be loaded is known before the record is unpacked.
#[must_use]
pub fn encode(scenario: &Scenario) -> String {
    let mut link = encode_json(&scenario.to_json());
    if scenario.protocol != library::first_protocol() {
        link.push_str("&p=");
        link.push_str(&scenario.protocol);
    }
    link
}

/// The record of a scenario's JSON. The JSON is not checked.
#[must_use]
pub fn encode_json(json: &str) -> String {
    let packed = compress_to_vec(json.as_bytes(), COMPRESSION_LEVEL);
    let mut link = String::from(RECORD_PREFIX);
    URL_SAFE_NO_PAD.encode_string(packed, &mut link);
    link
}

/// The protocol that a fragment asks for. The rest of it is not checked, and the protocol may not
/// exist.
pub(crate) fn protocol_of(fragment: &str) -> Option<String> {
    let fragment = fragment.strip_prefix('#').unwrap_or(fragment);
    if fragment.len() > READ_CHARS_MAX {
        return None;
    }
    if let Some(protocol) = fragment.split('&').find_map(|part| part.strip_prefix("p=")) {
        return Some(protocol.to_owned());
    }
    protocol_of_json(&unpack(fragment.strip_prefix(RECORD_PREFIX)?).ok()?)
}

/// The protocol that the JSON of a scenario asks for. The rest of it is not checked.
pub(crate) fn protocol_of_json(json: &str) -> Option<String> {
    let short = json.len() <= crate::scenario::JSON_BYTES_MAX;
    let asked: Value = short.then(|| serde_json::from_str(json).ok())??;
    Some(asked.get("protocol")?.as_str()?.to_owned())
}

/// The link to a scenario of the library, without the `#`.
#[must_use]
pub fn library_link(protocol: &str, id: &str) -> String {
    format!("p={protocol}&scene={id}")
}

/// The same, for a moment. The number of events is needed if more of them happen at that time.
#[must_use]
pub fn library_link_at(protocol: &str, id: &str, time: Time, events: Option<u32>) -> String {
    let mut link = format!("{}&t={}", library_link(protocol, id), time.0);
    if let Some(events) = events {
        link.push_str("&e=");
        link.push_str(&events.to_string());
    }
    link
}

/// Reads a fragment, with or without `#`: a record or a library link. An empty one opens the first
/// scenario of the library.
///
/// # Errors
/// What is wrong with it.
pub fn decode(fragment: &str) -> Result<Scenario, Error> {
    let fragment = fragment.strip_prefix('#').unwrap_or(fragment);
    if fragment.len() > READ_CHARS_MAX {
        return Err(Error::new(format!(
            "the link has {} characters; {READ_CHARS_MAX} are read at most",
            fragment.len()
        )));
    }
    if let Some(format) = unknown_record(fragment) {
        return Err(Error::new(format!(
            "the link is a record of format {format}; this release reads format 1"
        )));
    }
    match fragment.strip_prefix(RECORD_PREFIX) {
        Some(record) => decode_record(record).map_err(|error| error.within("the link")),
        None => decode_library_link(fragment),
    }
}

/// The first parameter of a fragment that is ignored: it does not exist, is there twice, or lacks
/// the parameter that it needs.
#[must_use]
pub fn unknown_param(fragment: &str) -> Option<&str> {
    let fragment = fragment.strip_prefix('#').unwrap_or(fragment);
    let known =
        if fragment.starts_with(RECORD_PREFIX) { &PARAMETERS[..2] } else { &PARAMETERS[1..] };
    let parts = || fragment.split('&').filter(|part| !part.is_empty());
    let has_time = parts().any(|part| part.starts_with("t="));
    let mut seen = 0_u32;
    parts().find(|part| {
        let name = part.split_once('=').map(|(name, _)| name);
        let place = known.iter().position(|known| name == Some(known));
        let before = seen;
        seen |= place.map_or(0, |place| 1 << place);
        seen == before || matches!(name, Some("e" | "steps")) && !has_time
    })
}

/// The format of a record that this release cannot read, such as `s2=…`.
fn unknown_record(fragment: &str) -> Option<&str> {
    let (format, _) = fragment.strip_prefix('s')?.split_once('=')?;
    let is_number = !format.is_empty() && format.bytes().all(|byte| byte.is_ascii_digit());
    (is_number && format != "1").then_some(format)
}

/// A record may be followed by the protocol that the page has to load: `&p=paxos`.
fn decode_record(record: &str) -> Result<Scenario, Error> {
    Scenario::from_json(&unpack(record)?)
}

fn unpack(record: &str) -> Result<String, Error> {
    let record = record.split_once('&').map_or(record, |(record, _)| record);
    let packed = URL_SAFE_NO_PAD
        .decode(record)
        .map_err(|_| Error::new("it is damaged: it has characters that no link has"))?;
    let json = decompress_to_vec_with_limit(&packed, crate::scenario::JSON_BYTES_MAX)
        .map_err(|_| Error::new("it is damaged or too large"))?;
    String::from_utf8(json).map_err(|_| Error::new("it is damaged: it does not contain text"))
}

/// Reads `p=raft&scene=figure-8-lost&n=5&seed=42&t=900000&e=120` (t in microseconds, e in events;
/// in place of e, `steps` counts steps). Other parameters are ignored: see [`unknown_param`].
fn decode_library_link(fragment: &str) -> Result<Scenario, Error> {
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
    if !fragment.is_empty() && !fragment.contains('=') {
        return Err(Error::new("the link has neither p=, a protocol, nor s1=, a record"));
    }
    let mut scenario = match (part("p"), part("scene")) {
        (None, None) => library::first()?,
        (Some((_, protocol)), Some((_, NO_SCENE))) => {
            Scenario { title: words::plain("lab-no-story"), ..Scenario::plain(protocol, 1)? }
        }
        (Some((_, protocol)), Some((_, scene))) => library::scenario(protocol, scene)?,
        (Some((_, protocol)), None) => library::first_scenario_of(protocol)?,
        (None, Some((_, scene))) => {
            return Err(Error::new(format!("scene={scene} needs p=, the protocol")));
        }
    };
    if let Some(time) = number("t")?.map(Time) {
        scenario.open_us = Some(time);
        let steps = number("steps")?;
        if steps.is_some() {
            scenario.counting = crate::Counting::Steps;
        }
        let events = match steps.or(number("e")?).map(u32::try_from) {
            Some(Err(_)) => return Err(Error::new("it counts more events than a run may have")),
            events => events.and_then(Result::ok),
        };
        scenario.moment = events.map(|events| Moment { events, time });
    }
    let protocol = crate::protocol_catalogue::protocol(&scenario.protocol)?;
    let before = (scenario.seed, protocol.values(&scenario)?);
    if let Some(seed) = number("seed")? {
        scenario.seed = seed;
    }
    if let Some(size) = number("n")? {
        scenario.config.insert(protocol.knobs[0].id.to_owned(), size);
    }
    if before != (scenario.seed, protocol.values(&scenario)?) {
        scenario.adapt_to_settings()?;
    }
    scenario.check()?;
    Ok(scenario)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_without_a_scene_opens_a_run_in_which_nothing_is_prepared() {
        let scenario = decode("p=paxos&scene=none").expect("the protocol is there");
        let plain = Scenario::plain("paxos", 1).expect("it is there");
        assert_eq!(Scenario { title: String::new(), ..scenario }, plain);
        assert!(decode("p=no-such&scene=none").is_err());
    }

    #[test]
    fn a_record_brings_back_the_same_scenario() {
        let scenario = library::first().expect("the library is not empty");
        let link = encode(&scenario);
        assert_eq!(decode(&link).as_ref(), Ok(&scenario));
        assert_eq!(encode(&decode(&link).expect("as before")), link);
    }

    #[test]
    fn a_library_link_may_change_the_number_of_nodes_and_the_seed() {
        let scenario = decode("#p=echo&n=4&seed=7&utm=ignored").expect("a good name");
        assert_eq!((scenario.seed, scenario.config["nodes"]), (7, 4));
        let later = decode("p=echo&t=5000").expect("a good name");
        assert_eq!((later.open_us, later.moment), (Some(Time(5_000)), None));
        let between = decode("p=echo&t=5000&e=3").expect("a good name");
        assert_eq!(between.moment, Some(Moment { events: 3, time: Time(5_000) }));
        assert_eq!(decode("").as_ref(), library::first().as_ref());
    }

    #[test]
    fn the_first_unknown_parameter_is_found() {
        for (link, unknown) in [
            ("#p=raft&servers=3", Some("servers=3")),
            ("p=raft&rng=3&utm=x", Some("rng=3")),
            ("p=raft&n=3&n=5", Some("n=5")),
            ("p=raft&dark&seed=7", Some("dark")),
            ("p=raft&n&n=5", Some("n")),
            ("p=raft&e=120", Some("e=120")),
            ("s1=AAAA&p=raft&t=5", Some("t=5")),
            ("#p=raft&scene=first-leader&n=5&seed=42&t=900000&e=120", None),
            ("s1=AAAA&p=raft", None),
            ("&p=raft", None),
            ("", None),
        ] {
            assert_eq!(unknown_param(link), unknown, "{link}");
        }
        assert_eq!(decode("p=raft&servers=3"), decode("p=raft"), "it is ignored");
    }

    #[test]
    fn a_library_link_with_another_size_or_seed_has_no_captions_and_no_missing_nodes() {
        let whole = decode("p=raft").expect("a good name");
        assert!(!whole.steps.is_empty() && whole.inputs.len() > 1);
        let small = decode("p=raft&n=3").expect("three servers are enough");
        assert!(small.inputs.len() < whole.inputs.len());
        assert!(small.steps.is_empty() && small.expect.is_empty() && small.library_id.is_empty());
        let seeded = decode("p=raft&seed=99").expect("a good name");
        assert!(seeded.steps.is_empty() && seeded.inputs == whole.inputs);
        let same = decode(&format!("p=raft&n=5&seed={}", whole.seed)).expect("a good name");
        assert_eq!((same.steps, same.library_id), (whole.steps, whole.library_id));
        for row in library::rows() {
            for size in [1, 3, 4] {
                let link = format!("{}&n={size}", library_link(row.protocol, row.id));
                let said = decode(&link).map_or_else(|error| error.to_string(), |_| String::new());
                assert!(!said.contains("there is no"), "{link}: {said}");
            }
        }
    }

    #[test]
    fn a_link_tells_its_protocol_before_it_is_opened() {
        let scenario = decode("p=echo").expect("the protocol is there");
        let record = encode(&scenario);
        for link in ["#p=echo&n=4", &record, &[&record, "&p=echo"].concat()] {
            assert_eq!(protocol_of(link).as_deref(), Some("echo"), "{link}");
        }
        assert_eq!(decode(&[&record, "&p=echo"].concat()), Ok(scenario));
        for link in ["", "n=5", "s1=%%%", "s1=AAAA", &"x".repeat(READ_CHARS_MAX + 1)] {
            assert_eq!(protocol_of(link), None, "{link}");
        }
        assert_eq!(library::missing_protocol("p=echo"), None, "it is loaded");
        assert_eq!(library::missing_protocol("p=chess"), None, "it does not exist");
    }

    #[test]
    fn a_link_of_an_older_version_opens_though_it_has_knobs_that_were_removed() {
        let written = |version: u32, knob: &str| {
            let mut scenario = Scenario::plain("broadcast", 7).expect("the protocol is there");
            scenario.version = version;
            scenario.config = [(knob.to_owned(), 2), ("active".to_owned(), 3)].into();
            encode(&scenario)
        };
        let old = decode(&written(1, "search")).expect("version 1 has this knob");
        let today = Scenario::plain("broadcast", 7).expect("the protocol is there");
        assert_eq!((old.runs_by(), today.runs_by()), (Some(today.version), None));
        let mut session = crate::Session::open(old).expect("it opens");
        while session.work(100_000) {}
        let said = session.notice().expect("it says that the link is old");
        assert!(said.contains("version 1") && said.contains(&today.version.to_string()), "{said}");
        let kept = session.scenario();
        assert_eq!((kept.version, kept.config), (today.version, [("active".to_owned(), 3)].into()));
        let refused = |version, knob| decode(&written(version, knob)).expect_err("it is wrong");
        for (version, knob) in [(1, "sails"), (today.version, "search")] {
            let said = refused(version, knob).to_string();
            assert!(said.contains(&format!("{knob}: broadcast has no such knob")), "{said}");
        }
        for version in [0, today.version + 1] {
            let said = refused(version, "search").to_string();
            assert!(said.contains(&format!("made with version {version}")), "{said}");
        }
    }

    #[test]
    fn a_bad_link_says_what_is_wrong() {
        let said = |link: &str| decode(link).expect_err("it is bad").to_string();
        assert!(said("p=chess").contains("no protocol “chess”"));
        for junk in ["#hello", "javascript:alert(1)"] {
            assert!(said(junk).contains("neither p="), "{junk}");
        }
        assert!(said("p=echo&scene=nope").contains("nope"));
        assert!(said("p=echo&n=99").contains("nodes: 99 is out of range"));
        assert!(said("p=echo&seed=x").contains("seed=x is not a number"));
        assert!(said("s1=%%%").contains("damaged"));
        assert!(said("s9=abc").contains("format 9"));
        assert!(said("s1=AAAA").contains("damaged"));
        assert!(said(&"x".repeat(READ_CHARS_MAX + 1)).contains("65536"));
    }
}
